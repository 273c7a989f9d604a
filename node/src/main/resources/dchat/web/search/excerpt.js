// @ts-check
/**
 * Cuts the text of a search result into the parts that match and those between them.
 *
 * @typedef {[number, number][]} Ranges   start and end of each match, in order
 * @typedef {{text: string, match: boolean}} Part
 */

import { clean, withoutTicks } from '../messages/text.js';

const MAX_CHARACTERS = 300;

/** Three lines of a result are visible, so a later match needs the text before it to be left out. */
const VISIBLE_CHARACTERS = 80;
const CHARACTERS_BEFORE_MATCH = 30;

/** @param {string} text @param {Ranges} ranges @param {number} [from] @param {number} [to] @returns {Part[]} */
export function parts(text, ranges, from = 0, to = text.length) {
  const inside = ranges.flat().map((at) => Math.min(Math.max(at, from), to));
  const cuts = [from, ...inside, to];
  return cuts
    .slice(1)
    .map((end, i) => ({ text: clean(text.slice(cuts[i], end)), match: i % 2 === 1 }))
    .filter((part) => part.text);
}

/** Returns the parts around the first match. @param {string} text @param {Ranges} ranges @returns {Part[]} */
export function excerpt(text, ranges) {
  const from = startOf(text, ranges[0] ?? [0, 0]);
  const to = from + [...text.slice(from, from + 2 * MAX_CHARACTERS)].slice(0, MAX_CHARACTERS).join('').length;
  const shown = parts(withoutTicks(text), ranges, from, to).map((part) => ({
    ...part,
    text: part.text.replace(/\n\s+/g, '\n'),
  }));
  const gap = (/** @type {boolean} */ isThere, /** @type {string} */ sign) =>
    isThere ? [{ text: sign, match: false }] : [];
  return [...gap(from > 0, '… '), ...shown, ...gap(to < text.length, ' …')];
}

/** @param {string} text @param {[number, number]} first */
function startOf(text, [start, end]) {
  const isEarly = end <= VISIBLE_CHARACTERS || start <= CHARACTERS_BEFORE_MATCH;
  if (isEarly && text.slice(0, start).split(/\n+/).length <= 2) return 0;
  const earliest = start - CHARACTERS_BEFORE_MATCH;
  const line = text.lastIndexOf('\n', start) + 1;
  if (line > earliest) return line;
  const blank = text.slice(earliest, start).search(/\s/);
  return blank < 0 ? start : earliest + blank + 1;
}
