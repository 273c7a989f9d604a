// @ts-check
/**
 * The buttons' markup that is still being written at the cursor, such as "**urgent |**" or an empty item. The input has it as typed,
 * and the draft has it finished, so a preview, a reload and Send all get the same message. Pure.
 *
 * @typedef {{sign: string, words: string}} Span   words: up to the next opening sign, or to the cursor
 * @import { Edit, Sign } from './markup.js'
 */

import { AFTER, BEFORE, piecesOfCell } from '../messages/format.js';
import { blockAt, toggled } from './markup.js';

export const ITEM = /^((?:> )? *)(?:([-*•])|(\d{1,8})\.) /;

/** @param {string} text @param {number} at */
export const lineBefore = (text, at) => text.slice(text.slice(0, at).lastIndexOf('\n') + 1, at);

/** @param {number} from @param {number} to @param {string} text @param {string} [after] follows the cursor @returns {Edit} */
export const edit = (from, to, text, after = '') => ({
  from,
  to,
  text: text + after,
  start: from + text.length,
  end: from + text.length,
});

/** Only code can begin inside a word. @param {string} sign @param {string} before */
const canOpen = (sign, before) => sign === '`' || BEFORE.test(before.replace(/[*_~]+$/, '').slice(-1));

/**
 * Returns the formats whose closing signs follow the cursor, the outermost first.
 *
 * @param {string} text @param {number} at
 */
export function openAt(text, at) {
  const [closing = ''] = text.slice(at, at + 6).match(/^`?(?:\*\*|_|~~)*/) ?? [];
  const to = at + closing.length;
  if (!closing || !(closing === '`' || AFTER.test(text.slice(to, to + 3))) || blockAt(text, at)) return undefined;
  let head = lineBefore(text, at);
  const from = at - head.length;
  // Signs that are closed already, or belong to code or a link, open nothing.
  const free = piecesOfCell(head, {})
    .map((piece) => (piece.kind === 'text' ? piece.text : ' '.repeat(piece.text.length)))
    .join('');
  /** @type {Span[]} */ const spans = [];
  for (const sign of closing.match(/\*\*|~~|./g) ?? []) {
    let index = head.length;
    do index = free.slice(0, index).lastIndexOf(sign);
    while (index >= 0 && !canOpen(sign, free.slice(Math.max(0, index - 6), index)));
    if (index < 0) return undefined;
    spans.unshift({ sign, words: head.slice(index + sign.length) });
    head = head.slice(0, index);
  }
  return { from, to, head, spans };
}

/** Leaves outside what no format can begin or end with, such as a phone's space. @param {string} sign @param {string} words */
const wrapped = (sign, words) =>
  words.replace(sign === '`' ? /\S(?:.*\S)?/ : /(?![\s,;:\p{Pe}]).*[^\s\p{Ps}]/u, (core) => sign + core + sign);

/** Ends all formats at the cursor. @param {string} text @param {number} at */
export function formatsEnded(text, at) {
  const open = openAt(text, at);
  if (!open) return undefined;
  const words = open.spans.reduceRight((inner, span) => wrapped(span.sign, span.words + inner), '');
  return edit(open.from, open.to, open.head + words);
}

/** Ends one format at the cursor, if it is open there. The others go on. @param {string} text @param {number} at @param {string} sign */
export function formatEnded(text, at, sign) {
  const open = openAt(text, at);
  const depth = open?.spans.findIndex((span) => span.sign === sign) ?? -1;
  if (!open || depth < 0) return undefined;
  const { from, to, head, spans } = open;
  // Code can't contain signs, so it ends too.
  const code = spans.length - 1 > depth && spans.at(-1)?.sign === '`' && spans.pop();
  if (code) spans[spans.length - 1].words += wrapped('`', code.words);
  const written = spans.map(
    (span, index) => (index === depth ? '' : span.sign) + (index < depth ? span.words : wrapped(sign, span.words)),
  );
  const closing = spans.filter((_, index) => index !== depth).map((span) => span.sign);
  return edit(from, to, head + written.join(''), closing.reverse().join(''));
}

/** Applies the button or the shortcut of a format. @param {string} text @param {number} start @param {number} end @param {Sign} sign */
export function switched(text, start, end, sign) {
  if (start === end && blockAt(text, start)) return edit(start, end, '');
  return (start === end && formatEnded(text, start, sign)) || toggled(text, start, end, sign);
}

/** Returns what Backspace does after signs: it goes back into a format, removes an empty one, or unlinks words. @param {string} text @param {number} at */
export function deletedBack(text, at) {
  const { sign = '', words } = openAt(text, at)?.spans.at(-1) ?? {};
  if (sign && !words) return edit(at - sign.length, at + sign.length, '');
  if (sign === '`' || !/[*_~`)]/.test(text[at - 1] ?? '') || blockAt(text, at)) return undefined;
  const pieces = piecesOfCell(lineBefore(text, at), {});
  let end = at;
  for (let piece = pieces.pop(); piece?.kind === 'sign'; piece = pieces.pop()) {
    const label = piece.text[0] === ']' && pieces.pop()?.text;
    if (label) return edit(end - piece.text.length - label.length - 1, end, label);
    end -= piece.text.length;
  }
  return end < at ? edit(end - ([...text.slice(end - 2, end)].pop()?.length ?? 1), end, '') : undefined;
}

/** Ends the formats at the cursor, and removes an empty block, item or quote there. @param {string} text @param {number} at */
export function settled(text, at) {
  const line = lineBefore(text, at);
  const ended = formatsEnded(text, at) ?? edit(at - line.length, at, line);
  const block = text.startsWith('\n```', at) && blockAt(text, at);
  if (block && !block.code.trim()) return edit(block.from, block.to + Number(text[block.to] === '\n'), '');
  // A number or a dash may be a whole message.
  const isEmpty =
    /^(?:> +)?(?: *• +)?$/.test(ended.text) ||
    (ended.from > 0 && ended.text === ended.text.match(ITEM)?.[0] && ITEM.test(lineBefore(text, ended.from - 1)));
  return ended.text && isEmpty && !/^./.test(text.slice(ended.to, ended.to + 1)) && !blockAt(text, at)
    ? edit(ended.from, ended.to, '')
    : ended;
}

/** Returns the smallest edit that turns one text into another, and keeps a selection. @param {string} text @param {string} next @param {number} start @param {number} end @returns {Edit} */
export function changeTo(text, next, start, end) {
  let [from, to] = [0, text.length];
  const shift = next.length - text.length;
  while (from < to && text[from] === next[from]) from++;
  while (from < Math.min(to, to + shift) && text[to - 1] === next[to + shift - 1]) to--;
  const moved = (/** @type {number} */ at) => (at <= from ? at : Math.max(at, to) + shift);
  return { from, to, text: next.slice(from, to + shift), start: moved(start), end: moved(end) };
}

/** @param {string} text @param {{from: number, to: number, text: string}} change */
export const applied = (text, change) => text.slice(0, change.from) + change.text + text.slice(change.to);
