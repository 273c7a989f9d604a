// @ts-check
/** Writes the signs of formats for the sender: bold, italic, and the fences of a code block. */

import { LANGUAGE } from '../code/languages.js';
import { FENCE } from '../messages/pasted.js';
import { parse } from './writing.js';

/** Unlike in a message, a block in a draft may lack its end. */
const BLOCKS = new RegExp(String.raw`${FENCE}(?<head>[\w+#-]*(?:\n|$))?(?<code>[^]*?)(?<tail>\n?\k<fence>|$)`, 'g');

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

/** Makes the selection a code block, or removes the fences around it. @param {string} text @param {number} from @param {number} to @returns {Edit} */
export function toggledBlock(text, from, to) {
  // A fence before "/dm bob" would post a private message in the room.
  const command = 'name' in parse(text) && text.match(/\/[a-z\d-]+ *\S*\s?/i);
  if (command && from <= text.indexOf('/')) {
    from = text.indexOf('/') + command[0].length;
    to = Math.max(from, to);
  }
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
 */

/** The sign of a list or quote, the signs of formats, the words, and the same signs and spaces after them. */
const LINE = /^(\s*(?:(?:[-*>]|\d+\.) +)?)([*_]*)(.*?)([*_]*)(\s*)$/;

/**
 * Formats the selected words, or takes their format away. Without a selection, begins or ends the format at the cursor.
 *
 * @param {string} text @param {number} start @param {number} end @param {'**' | '_'} sign @returns {Edit}
 */
export function toggled(text, start, end, sign) {
  if (start === end) return toggledAt(text, start, sign);
  let [from, to] = [start, end];
  while (/[*_]/.test(text[from - 1] ?? '')) from--;
  while (/[*_]/.test(text[to] ?? '')) to++;
  // No format spans lines.
  const lines = text
    .slice(from, to)
    .split('\n')
    .map((line) => line.match(LINE)?.slice(1) ?? ['', '', line, '', '']);
  const has = (/** @type {string[]} */ [, open, , close]) => open.includes(sign) && close.includes(sign);
  const removes = lines.every((line) => !line[2] || has(line));
  const changed = lines.map((line) => {
    const [before, open, words, close, after] = line;
    if (!words || has(line) !== removes) return line;
    return removes
      ? [before, open.replace(sign, ''), words, close.replace(sign, ''), after]
      : [before, open + sign, words, sign + close, after];
  });
  const written = changed.map((line) => line.join('')).join('\n');
  const head = changed[0].slice(0, 2).join('').length;
  const tail = changed[changed.length - 1].slice(3).join('').length;
  return { from, to, text: written, start: from + head, end: from + written.length - tail };
}

/** @param {string} text @param {number} at @param {string} sign @returns {Edit} */
function toggledAt(text, at, sign) {
  /** @param {number} from @param {number} to @param {string} written @param {number} cursor */
  const edit = (from, to, written, cursor) => ({ from, to, text: written, start: cursor, end: cursor });
  const before = text.slice(0, at);
  const next = at + sign.length;
  if (!text.startsWith(sign, at)) return edit(at, at, sign + sign, next);
  if (before.endsWith(sign)) return edit(at - sign.length, next, '', at - sign.length);
  // A sign after a space would close nothing.
  const spaces = before.match(/ *$/)?.[0] ?? '';
  return edit(at - spaces.length, next, sign + spaces, next);
}
