// Follows a show's seats through the API's event stream (docs/integrating/api.md, "Live seat maps").

export interface FeedEvents {
  /** All statuses, one letter a seat in the layout's order. */
  snapshot(letters: string): void;
  change(seats: { seat: string; status: string }[]): void;
  /** Whether the map is current. */
  live(isLive: boolean): void;
}

const FIRST_WAIT_MS = 1000;
const LONGEST_WAIT_MS = 30_000;

export interface Feed {
  /** Names the layout that the page has. If the show has or gets another, the feed stops and calls `reload`. */
  expect(layout: string, reload: () => void): void;
  /** Sets the only listener. It begins with a snapshot. */
  listen(listener: FeedEvents): void;
  close(): void;
}

/** Connects immediately, in parallel with loading the layout. */
export function followSeats(showId: string): Feed {
  let listener: FeedEvents | undefined;
  const early: ((listener: FeedEvents) => void)[] = [];
  const emit = (event: (listener: FeedEvents) => void) => (listener ? event(listener) : early.push(event));
  let source: EventSource | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let wait = FIRST_WAIT_MS;
  let expected: [layout: string, reload: () => void] | undefined;
  const seats = `/v1/shows/${encodeURIComponent(showId)}/seats`;

  const open = () => {
    close();
    source = new EventSource(`${seats}/events?format=compact`);
    source.addEventListener('snapshot', event => {
      wait = FIRST_WAIT_MS;
      const { statuses, layout } = JSON.parse(event.data) as { statuses: string; layout: string };
      emit(to => {
        if (!expected || layout === expected[0]) return to.snapshot(statuses);
        close();
        to.live(false);
        // Not all visitors at once. The browser may keep the old layout for a minute.
        const renew = () => void fetch(`${seats}?format=layout`, { cache: 'reload' }).then(expected![1], open);
        timer = setTimeout(renew, wait * (0.5 + Math.random()));
      });
    });
    source.addEventListener('change', event => {
      const change = JSON.parse(event.data) as { seats: { seat: string; status: string }[] };
      emit(to => to.change(change.seats));
    });
    source.addEventListener('open', () => emit(to => to.live(true)));
    source.addEventListener('error', () => {
      emit(to => to.live(false));
      // Browsers reconnect after a lost connection, but not after a response such as 503.
      if (source?.readyState !== EventSource.CLOSED) return;
      timer = setTimeout(open, wait * (0.5 + Math.random()));
      wait = Math.min(wait * 2, LONGEST_WAIT_MS);
    });
  };
  const close = () => {
    clearTimeout(timer);
    source?.close();
    source = undefined;
  };
  // Over HTTP/1.1 browsers allow six connections per server, so hidden pages must not keep theirs.
  const onVisibility = () => (document.hidden ? close() : open());

  document.addEventListener('visibilitychange', onVisibility);
  if (!document.hidden) open();
  return {
    expect(...next) {
      if (expected) open();
      expected = next;
    },
    listen(next) {
      if (listener) open();
      listener = next;
      for (const event of early.splice(0)) event(next);
    },
    close() {
      document.removeEventListener('visibilitychange', onVisibility);
      close();
    },
  };
}
