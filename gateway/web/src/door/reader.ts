// Finds QR codes in the camera's picture: with the browser's own detector, else with WebAssembly.

/** `allFormats`: also the barcodes of other systems, which takes longer. */
type Read = (video: HTMLVideoElement, allFormats: boolean) => Promise<string | undefined>;

interface Detector {
  detect(source: HTMLVideoElement): Promise<{ rawValue: string }[]>;
}
declare const BarcodeDetector: {
  new (options: { formats: string[] }): Detector;
  getSupportedFormats(): Promise<string[]>;
};

let reader: Promise<Read> | undefined;
/** A failed download is tried again by the next call. */
export const prepareReader = (): Promise<Read> =>
  (reader ??= createReader().catch(error => {
    reader = undefined;
    throw error;
  }));

async function createReader(): Promise<Read> {
  if ('BarcodeDetector' in globalThis && (await BarcodeDetector.getSupportedFormats()).includes('qr_code')) {
    const detector = new BarcodeDetector({ formats: ['qr_code'] });
    const ofAll = new BarcodeDetector({ formats: await BarcodeDetector.getSupportedFormats() });
    return async (video, allFormats) => (await (allFormats ? ofAll : detector).detect(video))[0]?.rawValue;
  }
  return (await import('./zxing.ts')).readCode;
}

/** Pause between two pictures, so that the device stays cool. */
const PAUSE_MS = 60;

/** Shows the back camera in `video` and reports every code that it sees. Returns a function that stops it. */
export async function watchCamera(
  video: HTMLVideoElement,
  onCode: (text: string) => void,
  needsAllFormats: () => boolean,
): Promise<() => void> {
  const constraints = { video: { facingMode: 'environment', width: { ideal: 1280 } } };
  const [read, stream] = await Promise.all([prepareReader(), navigator.mediaDevices.getUserMedia(constraints)]);
  video.srcObject = stream;
  await video.play();
  let isRunning = true;
  void (async () => {
    while (isRunning) {
      try {
        const text = document.hidden || video.readyState < 2 ? undefined : await read(video, needsAllFormats());
        if (text && isRunning) onCode(text);
      } catch (error) {
        // One damaged picture must not end the scanner.
        console.warn(error);
      }
      await new Promise(done => setTimeout(done, PAUSE_MS));
    }
  })();
  return () => {
    isRunning = false;
    for (const track of stream.getTracks()) track.stop();
  };
}
