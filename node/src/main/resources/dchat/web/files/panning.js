// @ts-check
/** A hand that clicks also moves by a few pixels. */
const MIN_DRAG = 5;

/** Lets the mouse drag the content of a scrolling element. Releasing it isn't a click. @param {HTMLElement} frame */
export function panWithMouse(frame) {
  /** @type {PointerEvent | null} */ let last = null;
  let dragged = false;
  frame.addEventListener('pointerdown', (event) => {
    last = event.pointerType === 'mouse' && event.target instanceof HTMLImageElement ? event : null;
    dragged = false;
  });
  frame.addEventListener('pointermove', (event) => {
    if (event.buttons !== 1) last = null;
    if (!last || (!dragged && Math.hypot(last.x - event.x, last.y - event.y) < MIN_DRAG)) return;
    frame.setPointerCapture(event.pointerId);
    frame.scrollBy(last.x - event.x, last.y - event.y);
    [last, dragged] = [event, true];
  });
  frame.addEventListener('click', (event) => dragged && event.stopImmediatePropagation(), true);
  frame.addEventListener('dragstart', (event) => event.preventDefault());
}
