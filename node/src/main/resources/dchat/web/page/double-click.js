// @ts-check
/**
 * Makes a double click or double tap do one thing. Its second click would undo the first, or hit whatever has moved
 * under the pointer. A button that people press several times in a row, such as "Next", has `data-repeats`.
 */

import { usesFinger } from './focus.js';

/** Clicks on these toggle or step, as they do on every other page. */
const REPEATING = '[data-repeats], label, input, select, audio, video';
const CONTROL = `${REPEATING}, button, a, summary, [role=option], [tabindex]`;

/** Safari doesn't count taps, and Android also counts those on neighbouring buttons. */
const DOUBLE_TAP_MILLIS = 400;
const DOUBLE_TAP_PIXELS = 30;

/** @type {{control: Element | undefined, x: number, y: number, timeStamp: number} | undefined} */ let previous;

/** A label repeats its click on its field, so the two are one control. @param {EventTarget | null} target */
const controlOf = (target) =>
  target instanceof Element ? (target.closest('label') ?? target.closest(CONTROL) ?? target) : undefined;

/** Whether a press only continues the previous click. @param {MouseEvent} event */
function isSecondHalf({ target, detail, clientX, clientY, timeStamp }) {
  if (!previous || !detail) return false;
  const { control, x, y } = previous;
  const isNear = Math.hypot(clientX - x, clientY - y) < DOUBLE_TAP_PIXELS;
  if (usesFinger() ? !isNear || timeStamp - previous.timeStamp > DOUBLE_TAP_MILLIS : detail < 2) return false;
  if (control === controlOf(target)) return !control?.matches(REPEATING);
  const isStillThere = control === controlOf(document.elementFromPoint(x, y));
  // A tap on a message shows its buttons. Any other control beside an unmoved one is a new choice.
  return !isStillThere || Boolean(control?.contains(/** @type {Node} */ (target)));
}

/** @param {MouseEvent} event */
function clicked(event) {
  // A keyboard's clicks have no count.
  if (!event.detail) return;
  const { target, clientX: x, clientY: y, timeStamp } = event;
  if (isSecondHalf(event)) {
    event.preventDefault();
    event.stopPropagation();
  } else {
    previous = { control: controlOf(target), x, y, timeStamp };
  }
}

/** Keeps the focus where the first click has put it. Text that hasn't moved is still selected. @param {MouseEvent} event */
function pressed(event) {
  const control = controlOf(event.target);
  if (isSecondHalf(event) && (control !== previous?.control || control?.matches('button'))) event.preventDefault();
}

export function watchDoubleClicks() {
  addEventListener('mousedown', pressed, true);
  addEventListener('click', clicked, true);
  // Shift and the like repeat while they are held.
  addEventListener('keydown', ({ repeat }) => repeat || (previous = undefined), true);
}
