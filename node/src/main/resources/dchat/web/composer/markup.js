// @ts-check
/** Writes the signs of formats for the sender: bold, italic, and the fences of a code block. */

import { LANGUAGE } from '../code/languages.js';
import { AFTER, BEFORE } from '../messages/format.js';
import { inlineParts } from '../messages/text.js';
import { FENCE } from '../messages/pasted.js';
import { parse } from './writing.js';

/** Unlike in a message, a block in a draft may lack its end. */
const BLOCKS = new RegExp(
  String.raw`${FENCE}(?<head> ?[\w+#-]* ?\n|[\w+#-]*$)?(?<code>[^]*?)(?<tail>\n?\k<fence>|$)`,
  'g',
);

const HEAD = new RegExp(`^(?:${LANGUAGE}|)$`, 'i');

/** Returns the code blocks of a draft, and where their code starts. @param {string} text */
export const blocksIn = (text) =>
  [...text.matchAll(BLOCKS)].flatMap(({ 0: whole, index: from, groups = {} }) => {
    const { fence, head = '', code, tail } = groups;
    // Backticks in the middle of a sentence begin no block.
    if (!(tail || head || !code || !from || text[from - 1] === '\n')) return [];
    const [label, first] = HEAD.test(head.trim()) ? [head, ''] : ['', head];
    const start = from + fence.length + label.length;
    return { from, to: from + whole.length, fence, code: first + code, language: label.trim(), start, isOpen: !tail };
  });

/** Returns the code block around a position. @param {string} text @param {number} at */
export const blockAt = (text, at) => blocksIn(text).find(({ from, to, isOpen }) => from < at && (at < to || isOpen));

/** Whether a text ends inside a code block. @param {string} text */
export const endsInCode = (text) => Boolean(blockAt(text, text.length));

/** Ends a code block that has lines but no end. @param {string} text */
export function withCodeEnded(text) {
  const block = blockAt(text, text.length);
  return block && text.includes('\n', block.from) ? `${text}\n${block.fence}` : text;
}

/** Replaces a range with a block on separate lines, and selects its code. @param {string} text @param {{from: number, to: number, code: string, language?: string}} block @returns {Edit} */
export function fenced(text, { from, to, code, language = '' }) {
  const fence = '`'.repeat(Math.max(2, ...(code.match(/`{3,}/g) ?? []).map((run) => run.length)) + 1);
  const head = `${from && text[from - 1] !== '\n' ? '\n' : ''}${fence}${language}\n`;
  const start = from + head.length;
  return {
    from,
    to,
    text: `${head}${code}\n${fence}${text[to] === '\n' ? '' : '\n'}`,
    start,
    end: start + code.length,
  };
}

/**
 * Returns a selection without a command's name and, except for /me, its first word.
 * A sign before "/dm bob" would post a private message in the room.
 *
 * @param {string} text @param {number} from @param {number} to
 */
export function afterCommand(text, from, to) {
  const command = 'name' in parse(text) && text.match(/^[^/]*\/(?:me\s|[a-z\d-]+ *\S*\s?)/i);
  return [from, to].map((at) => Math.max(at, command ? command[0].length : 0));
}

/** Makes the selection a code block, or removes the fences around it. @param {string} text @param {number} from @param {number} to @returns {Edit} */
export function toggledBlock(text, from, to) {
  if (from <= text.indexOf('/')) [from, to] = afterCommand(text, from, to);
  const block = blockAt(text, Math.min(from + 1, to));
  if (!block || text.slice(block.to, to).trim()) return fenced(text, { from, to, code: text.slice(from, to) });
  const end = block.from + block.code.length;
  const last = text.slice(block.to) === '\n' ? text.length : block.to;
  return { from: block.from, to: last, text: block.code, start: from === to ? end : block.from, end };
}

/**
 * Replaces the text between `from` and `to`, and then selects from `start` to `end`.
 *
 * @typedef {{from: number, to: number, text: string, start: number, end: number}} Edit
 * @typedef {'**' | '_' | '~~'} Sign
 */

/** The signs of lists or quotes, the signs of formats, the words, and the same signs after them. No format includes the outer parts. */
const LINE = /^(\s*(?:(?:[-*•>]|\d+\.) +)*[\s,;:\p{Pe}]*)([*_~]*)(.*?)([*_~]*)([\s\p{Ps}]*)$/u;

/** Finds the texts that have this format. @param {string} sign */
function spansOf(sign) {
  const signs = sign.replaceAll('*', '\\*');
  return new RegExp(String.raw`(?<![\p{L}\p{N}])${signs}(\S(?:.*?\S)??)${signs}(?![\p{L}\p{N}])`, 'gu');
}

/** Extends a selection to whole words, links and code, because signs inside them would stay visible. @param {string} text @param {number} start @param {number} end @param {string} sign */
export function widened(text, start, end, sign) {
  const selected = text.slice(start, end);
  let from = end - selected.replace(/^[\s,;:]+/, '').length;
  let to = Math.max(from, start + selected.trimEnd().length);
  const include = (/** @type {number} */ at, /** @type {number} */ next) => {
    if (at < to && from < next) [from, to] = [Math.min(from, at), Math.max(to, next)];
  };
  let at = 0;
  for (const { kind, before, text: shown, after } of inlineParts(text, {})) {
    const next = at + (before + shown + after).length;
    if (kind === 'link' || kind === 'code') include(at, next);
    at = next;
  }
  for (const { 0: span, index } of text.matchAll(spansOf(sign))) include(index, index + span.length);
  while (from < to && !BEFORE.test(text[from - 1] ?? '')) from--;
  while (from < to && !AFTER.test(text.slice(to, to + 3))) to++;
  return [from, to];
}

/**
 * Formats the selected words, or takes their format away. Without a selection, begins the format at the cursor.
 *
 * @param {string} text @param {number} start @param {number} end @param {Sign} sign @returns {Edit}
 */
export function toggled(text, start, end, sign) {
  if (start < end || start <= text.indexOf('/')) [start, end] = afterCommand(text, start, end);
  const inside = start + sign.length;
  if (start === end)
    return toggledWord(text, start, sign) ?? { from: start, to: end, text: sign + sign, start: inside, end: inside };
  const [from, to] = widened(text, start, end, sign);
  const blocks = blocksIn(text);
  let next = from;
  // No format spans lines.
  const lines = text
    .slice(from, to)
    .split('\n')
    .map((line) => {
      const at = next;
      next += line.length + 1;
      const isCode = blocks.some((block) => block.from <= at && at < block.to);
      return (!isCode && line.match(LINE)?.slice(1)) || [line, '', '', '', ''];
    });
  // "**a** or **b**" only begins and ends like one bold text.
  const has = (/** @type {string[]} */ [, open, words, close]) =>
    open.includes(sign) && close.includes(sign) && [...(sign + words + sign).matchAll(spansOf(sign))].length < 2;
  const removes = lines.every((line) => !line[2] || has(line));
  const changed = lines.map((line) => {
    const [before, open, words, close, after] = line;
    if (!words || has(line) !== removes) return line;
    if (removes) return [before, open.replace(sign, ''), words, close.replace(sign, ''), after];
    // A format that begins or ends with the same one would show its signs.
    const bare = (open + words + close).replace(spansOf(sign), '$1');
    return bare === open + words + close
      ? [before, open + sign, words, sign + close, after]
      : [before, sign, bare, sign, after];
  });
  const written = changed.map((line) => line.join('')).join('\n');
  const head = changed[0].slice(0, 2).join('').length;
  const tail = changed[changed.length - 1].slice(3).join('').length;
  return { from, to, text: written, start: from + head, end: from + written.length - tail };
}

/** Formats the word at the cursor, inside which signs would stay visible. @param {string} text @param {number} at @param {Sign} sign */
function toggledWord(text, at, sign) {
  const begins = BEFORE.test(text.slice(0, at).match(/([^*_~])[*_~]*$/)?.[1] ?? '');
  const ends = AFTER.test(text.slice(at).replace(/^[*_~]+/, ''));
  const [from, to] = afterCommand(text, begins ? at : at - 1, ends ? at : at + 1);
  if (from === to) return undefined;
  const edit = toggled(text, from, to, sign);
  const moved = at + (edit.text.length - (edit.to - edit.from)) / 2;
  const cursor = Math.min(Math.max(moved, edit.start), edit.end);
  return { ...edit, start: cursor, end: cursor };
}
