// Follows a mouse, a pen or a finger from the press to the release.

/** A smaller movement is a click. */
const DRAG_PX = 5;
/** Near the edge of the window the page scrolls. */
const EDGE_PX = 48;
const SCROLL_PX = 10;

export interface Drag {
  move: (event: PointerEvent) => void;
  /** `event` is undefined if the drag was given up. It is not called after a click. */
  end: (event: PointerEvent | undefined) => void;
}

export function follow(press: PointerEvent, drag: Drag): void {
  if (press.button !== 0 || !press.isPrimary) return;
  const listening = new AbortController();
  const { signal } = listening;
  let last: PointerEvent | undefined;
  let isGivenUp = false;

  const scroll = () => {
    if (signal.aborted || isGivenUp) return;
    const way = last!.clientY < EDGE_PX ? -1 : last!.clientY > innerHeight - EDGE_PX ? 1 : 0;
    if (way) scrollBy(0, way * SCROLL_PX);
    requestAnimationFrame(scroll);
  };
  const onMove = (event: PointerEvent) => {
    if (isGivenUp || event.pointerId !== press.pointerId) return;
    if (!last && Math.hypot(event.clientX - press.clientX, event.clientY - press.clientY) < DRAG_PX) return;
    if (!last) requestAnimationFrame(scroll);
    drag.move((last = event));
  };
  const onRelease = (event: PointerEvent) => {
    if (event.pointerId !== press.pointerId) return;
    listening.abort();
    if (!last) return;
    // The browser may send a click for the release.
    const swallow = (click: Event) => click.stopPropagation();
    addEventListener('click', swallow, true);
    setTimeout(() => removeEventListener('click', swallow, true));
    if (!isGivenUp) drag.end(event.type === 'pointerup' ? event : undefined);
  };
  const onKey = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || !last || isGivenUp) return;
    event.stopPropagation();
    isGivenUp = true;
    drag.end(undefined);
  };
  addEventListener('pointermove', onMove, { signal });
  addEventListener('pointerup', onRelease, { signal });
  addEventListener('pointercancel', onRelease, { signal });
  addEventListener('keydown', onKey, { signal, capture: true });
  addEventListener('scroll', () => last && !isGivenUp && drag.move(last), { signal });
}
