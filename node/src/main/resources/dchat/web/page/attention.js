// @ts-check
/**
 * Tracks whether a person is at this page. Loading it or giving it the focus proves nothing: pages reload themselves,
 * browsers restore them, and laptops wake up unattended.
 *
 * @import { Model } from '../state/model.js'
 */

const IDLE_AFTER = 2 * 60_000;

/** The model is updated every second, so a longer gap means that the device was asleep. */
const SLEEP = 10_000;

let inputAt = -Infinity;
let checkedAt = 0;
let hasSlept = false;

/** Returns the milliseconds since the last input. The clock may have been set back. */
export const idleTime = () => Math.abs(Date.now() - inputAt);

export function noteInput() {
  inputAt = checkedAt = Date.now();
  hasSlept = false;
}

/** Whether the page has the focus and recent input. Beside an editor, it would be visible all day. */
export function isAttended() {
  hasSlept ||= Date.now() - checkedAt > SLEEP;
  checkedAt = Date.now();
  return !hasSlept && idleTime() < IDLE_AFTER && !document.hidden && document.hasFocus();
}

/** Call this before every update, because messages can arrive before any timer runs after sleep. @param {Model} model */
export function withAttention(model) {
  const visible = isAttended();
  return visible === model.visible ? model : { ...model, visible };
}

/** @param {Pick<import('./requests.js').World, 'model' | 'dispatch'>} world */
export function watchAttention({ model, dispatch }) {
  const report = () => isAttended() !== model().visible && dispatch({ type: 'visible', visible: isAttended() });
  function onInput() {
    noteInput();
    report();
  }
  let pointer = '';
  /** Browsers may also report a move when the page scrolls under a resting pointer. @param {PointerEvent} event */
  function onMove({ screenX, screenY }) {
    const before = pointer;
    pointer = `${screenX} ${screenY}`;
    if (before && before !== pointer) onInput();
  }
  // Alt Tab delivers only its keyup, dictation only input, and a screen reader only clicks.
  for (const type of ['keydown', 'keyup', 'input', 'pointerdown', 'click', 'wheel'])
    addEventListener(type, onInput, { capture: true, passive: true });
  addEventListener('pointermove', onMove);
  for (const type of ['visibilitychange', 'focus', 'blur']) addEventListener(type, report);
  inputAt = -Infinity;
  report();
}
