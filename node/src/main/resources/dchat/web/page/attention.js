// @ts-check
/**
 * Tracks whether a person is at this page. On a computer, loading it or giving it the focus proves nothing: pages reload
 * themselves, browsers restore them, and laptops wake up unattended.
 *
 * @import { Model } from '../state/model.js'
 */

const IDLE_AFTER = 2 * 60_000;

/** The model is updated every second, so a longer gap means that the device was asleep. */
const SLEEP = 10_000;

/** How long scrolling stands in for the focus. */
const GLANCE = 3000;

/** A tapped notification first brings up the conversation that was open before, which must stay unread. */
const OPENING = 1000;

/** The time for the click or shortcut with which a returning reader may go to another conversation. */
const RETURN = 1000;

let returnedAt = -Infinity;
let scrolledAt = -Infinity;
let inputAt = -Infinity;
let checkedAt = 0;
let hasSlept = false;

/** Returns the milliseconds since the last input. The clock may have been set back. */
export const idleTime = () => Math.abs(Date.now() - inputAt);

export function noteInput() {
  inputAt = checkedAt = Date.now();
  hasSlept = false;
}

/** Whether the page has recent input, and has the focus or is being scrolled. Beside an editor, it would be visible all day. */
export function isAttended() {
  hasSlept ||= Date.now() - checkedAt > SLEEP;
  checkedAt = Date.now();
  const isInUse = document.hasFocus() || Math.abs(Date.now() - scrolledAt) < GLANCE;
  return !hasSlept && idleTime() < IDLE_AFTER && !document.hidden && isInUse;
}

/** Call this before every update, because messages can arrive before any timer runs after sleep. @param {Model} model */
export function withAttention(model) {
  const visible = isAttended();
  if (visible && !model.visible) returnedAt = Date.now();
  const returning = Math.abs(Date.now() - returnedAt) < RETURN;
  return visible === model.visible && returning === model.returning ? model : { ...model, visible, returning };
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
  /** @type {ReturnType<typeof setTimeout> | undefined} */ let opening;
  /** On a phone or tablet, only a person brings an app to the front. */
  function onOpened() {
    clearTimeout(opening);
    if (!document.hidden && matchMedia('(pointer: coarse)').matches) opening = setTimeout(onInput, OPENING);
  }
  addEventListener('visibilitychange', onOpened);
  const [load] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  if (load?.type === 'navigate') onOpened();
  addEventListener('wheel', () => (scrolledAt = Date.now()), { capture: true, passive: true });
  addEventListener('blur', () => (scrolledAt = -Infinity));
  // Alt Tab delivers only its keyup, dictation only input, and a screen reader only clicks.
  for (const type of ['keydown', 'keyup', 'input', 'pointerdown', 'click', 'wheel'])
    addEventListener(type, onInput, { capture: true, passive: true });
  addEventListener('pointermove', onMove);
  for (const type of ['visibilitychange', 'focus', 'blur']) addEventListener(type, report);
  inputAt = scrolledAt = -Infinity;
  report();
}
