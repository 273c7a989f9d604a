// @ts-check
/**
 * The weekdays and times at which somebody wants notifications.
 *
 * @import { TimeWindow } from './schedule.js'
 */

import { h } from '../preact.js';
import { DAYS, windowsWords } from './schedule.js';

const OFFICE_HOURS = { days: [0, 1, 2, 3, 4], from: '09:00', to: '18:00' };
const WEEKEND = { days: [5, 6], from: '10:00', to: '18:00' };

/** @param {string} label @param {boolean} checked @param {() => void} onChange */
const checkbox = (label, checked, onChange) =>
  h('label', null, h('input', { type: 'checkbox', checked, onChange }), label);

/** @param {{windows: TimeWindow[] | null, set: (windows: TimeWindow[] | null) => void}} props null stands for always */
export function ScheduleFields({ windows, set }) {
  const add = () => set(windows?.length ? [...windows, WEEKEND] : [OFFICE_HOURS]);
  return h(
    'div',
    { class: 'schedule' },
    checkbox('Notify me only at certain times', Boolean(windows), () => (windows ? set(null) : add())),
    windows?.map((one, at) => row(one, at, (next) => set(windows.flatMap((old, i) => (i === at ? next : old))))),
    windows && h('button', { type: 'button', onClick: add }, 'Add times'),
    h('output', null, windows ? windowsWords(windows) : 'You are notified at any time.'),
  );
}

/** @param {TimeWindow} one @param {number} at @param {(next: TimeWindow[]) => void} replace */
function row(one, at, replace) {
  const { days } = one;
  const toggle = (/** @type {number} */ day) =>
    replace([{ ...one, days: days.includes(day) ? days.filter((other) => other !== day) : [...days, day] }]);
  /** @param {string} label @param {'from' | 'to'} end */
  function time(label, end) {
    const onInput = (/** @type {any} */ { target }) => replace([{ ...one, [end]: target.value }]);
    return h('input', { type: 'time', required: true, 'aria-label': label, value: one[end], onInput });
  }
  const remove = h(
    'button',
    { type: 'button', class: 'quiet', 'aria-label': 'Remove', onClick: () => replace([]) },
    '×',
  );
  const boxes = DAYS.map((name, day) => checkbox(name, days.includes(day), () => toggle(day)));
  return h(
    'fieldset',
    { 'aria-label': `Period ${at + 1}` },
    h('p', null, boxes),
    h('p', null, time('From', 'from'), 'to', time('Until', 'to'), remove),
  );
}
