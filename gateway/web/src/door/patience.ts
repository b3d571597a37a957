/** The longest acceptable wait at the door. */
export const PATIENCE_MS = 700;
/** Before a visitor is turned away because the device does not know the code. */
export const SEARCH_MS = 3000;

/** The result of `work`; undefined if it fails or is late. It goes on all the same. */
export const within = <T>(milliseconds: number, work: Promise<T>): Promise<T | undefined> =>
  Promise.race([work.catch(() => undefined), new Promise<undefined>(done => setTimeout(done, milliseconds))]);
