// @ts-check
/** Adds markup for the links, lists, bold and code on the clipboard. The words always come from its plain text. */

import { firstLines, parts } from '../messages/text.js';
import { languageOf } from './code-detection.js';
import { missing } from './excerpts.js';
import { LONG_PASTE, isTooLong } from './long-text.js';
import { blockAt, blocksIn, fenced } from './markup.js';
import { formatsIn } from './rich-text.js';
import { parse } from './writing.js';

/** A longer text isn't searched for links and formats, because it can't be a message. */
const MAX_LENGTH = 20_000;

/** Returns the markup, or nothing if it wouldn't be shown as a link. @param {string} label @param {string} url */
function named(label, url) {
  const markup = `[${label}](${url.replaceAll('(', '%28').replaceAll(')', '%29')})`;
  const [link, ...rest] = parts(markup);
  return link.url && !rest.length && !/^(https?:|www\.)/i.test(label) ? markup : '';
}

/** Returns what to write before and after a link's label. @param {string} text @param {string} label @param {string} url */
function aroundLink(text, label, url) {
  // Text from this chat has its own markup, and Edge adds the title to a copied URL.
  const isWritten = label.startsWith('#') ? url.endsWith(`#/${label.slice(1)}`) : text.includes(url);
  if (isWritten || /^(https?:|www\.)/i.test(label) || !named('link', url)) return null;
  return named(label, url) ? ['[', named(label, url).slice(label.length + 1)] : ['', ` (${url})`];
}

/** Returns the formats with their positions in the plain text. @param {string} text @param {string} html */
function located(text, html) {
  const { letters, formats } = formatsIn(html);
  const plain = text.replace(/\s/g, '');
  const positions = [...text.matchAll(/\S/g)].map(({ index }) => index);
  return formats.flatMap(({ from, to, ...format }) => {
    const words = letters.slice(from, to);
    // Either side may have additional text, and the same words may occur earlier without a format.
    const at =
      plain === letters ? from : plain.split(words, letters.slice(0, from).split(words).length).join(words).length;
    return at < plain.length ? { ...format, from: positions[at], to: positions[at + words.length - 1] + 1 } : [];
  });
}

/** @param {string} text @param {string} html the same text with its formats */
function withMarkup(text, html) {
  const formats = located(text, html);
  const items = formats.filter(({ kind }) => kind === 'item');
  // Items of one level that are indented differently are lines of code.
  const indents = items
    .filter(({ value }) => value[0] !== ' ')
    .map(({ from }) => text.slice(text.lastIndexOf('\n', from) + 1).search(/\S/));
  const isList = items.length > 1 && new Set(indents).size === 1;
  const result = text.split('');
  for (const { kind, from, to, value } of formats) {
    const start = text.lastIndexOf('\n', from) + 1;
    const [before, words, after] = [
      result.slice(start, from).join(''),
      result.slice(from, to).join(''),
      text.slice(to).split('\n', 1)[0],
    ];
    const isPart = words !== text.trim();
    let signs = null;
    if (kind === 'link') signs = aroundLink(text, words, value);
    else if (kind === 'item') {
      if (!isList || before.trim() || /^([-*]|\d+\.)\s/.test(words)) continue;
      result.fill('', start, from);
      signs = [value, ''];
    } else if (kind === 'block') {
      if (!(isPart || words.includes('\n')) || (before + after).trim()) continue;
      result.fill('', start, from);
      signs = ['```\n' + before, '\n```'];
    } else if (isPart && !before.endsWith('*') && !(before + words + after).trim().includes('\t')) {
      const sign = kind === 'code' ? '`' : '**';
      // Signs that would stay visible, as in the middle of a word, are left out.
      const shown = (/** @type {string} */ inner) => firstLines(before.slice(-200) + inner + after.slice(0, 200));
      const bare = kind === 'code' ? words.replace(/[*_~]/g, 'x') : words;
      if (shown(sign + bare + sign) === shown(bare)) signs = [sign, sign];
    }
    result[from] = (signs?.[0] ?? '') + result[from];
    result[to - 1] += signs?.[1] ?? '';
  }
  return result.join('');
}

/** Whether a position is in code, a command or a URL. @param {string} value @param {number} at */
function isLiteral(value, at) {
  const before = value.slice(0, at);
  const ticks = before.slice(before.lastIndexOf('\n') + 1).match(/(?<!`)`(?!`)/g) ?? [];
  return Boolean(blockAt(value, at)) || ticks.length % 2 === 1 || /^\s*\/[a-z]|(\]\(|:\/\/)[^\s)]*$/.test(before);
}

/**
 * Returns the edit that fences pasted code once it has been inserted, or null. A block around it may need longer fences.
 *
 * @param {{value: string, selectionStart: number, selectionEnd: number}} input before the paste @param {string} text
 */
export function fenceFor({ value, selectionStart: from, selectionEnd: to }, text) {
  if (/`{16}/.test(text)) return null;
  const result = value.slice(0, from) + text + value.slice(to);
  const block = blockAt(value, from);
  if (block && text.includes(block.fence) && from >= block.start && to <= block.start + block.code.length) {
    const upToCursor = value.slice(block.start, from) + text;
    const code = upToCursor + block.code.slice(to - block.start);
    const edit = fenced(result, { ...block, to: block.to + result.length - value.length, code });
    return { ...edit, start: edit.start + upToCursor.length, end: edit.start + upToCursor.length };
  }
  // Directly after an opening fence, the first word would become part of the language.
  if (block && /^`+[\w+#-]*$/.test(value.slice(block.from, from)) && /^.+\n/.test(text))
    return { from, to: from, text: '\n', start: from + text.length + 1, end: from + text.length + 1 };
  // A fence before "/dm" would post a private message in the room.
  if (isLiteral(value, from) || 'name' in parse(result)) return null;
  // Whatever such a paste is, fences keep it apart from the sentence when it becomes a file.
  const isFile = isTooLong(result) && text.length > value.length;
  const language = isFile ? LONG_PASTE : languageOf(text);
  if (language === null) return null;
  const edit = fenced(result, { from, to: from + text.length, code: text, language });
  return { ...edit, start: from + edit.text.length, end: from + edit.text.length };
}

/**
 * Returns both forms of the input after a paste of several lines, or nothing if it can't become a block.
 *
 * @param {{value: string, selectionStart: number, selectionEnd: number}} input before the paste
 * @param {string} text @param {string} formatted the same as prose @param {string} [block] the same with its fences
 */
export function formsOf({ value, selectionStart: from, selectionEnd: to }, text, formatted, block) {
  const [before, after] = [value.slice(0, from), value.slice(to)];
  const isCommand = !before.trim() && 'name' in parse(text + after);
  if (blockAt(value, from) || isCommand || !(block || text.trim().includes('\n'))) return undefined;
  // The clipboard's own formats may have made it a block.
  if (formatted.includes('```') && !text.includes('```')) return { before, after, prose: text, block: formatted };
  block ??= fenced(before + text + after, { from, to: from + text.length, code: text }).text;
  return { before, after, prose: formatted, block };
}

/**
 * Returns the edit that removes the fences of a long paste that was shortened to fit, if they silence names.
 *
 * @param {string} value
 */
function unfenced(value) {
  if (isTooLong(value.trim())) return undefined;
  const block = blocksIn(value).find(({ language, code }) => language === LONG_PASTE && missing(code, '').length);
  if (!block) return undefined;
  const end = block.from + block.code.length;
  return { from: block.from, to: block.to, text: block.code, start: end, end, isCode: true, hasNames: true };
}

/** Returns the edit that gives a paste its other form, until the input has changed. @param {ReturnType<typeof formsOf>} forms @param {string} value */
export function switchOf(forms, value) {
  if (!forms) return undefined;
  const { before, after, prose, block } = forms;
  const isCode = value === before + block + after;
  if (!isCode && value !== before + prose + after) return undefined;
  const text = isCode ? prose : block;
  const end = before.length + text.length;
  return { from: before.length, to: value.length - after.length, text, start: end, end, isCode };
}

/** Returns the edit that the note above the input offers. @param {ReturnType<typeof formsOf>} forms @param {string} value */
export const offerOf = (forms, value) => switchOf(forms, value) ?? unfenced(value);

/** Returns what to insert. @param {{value: string, selectionStart: number, selectionEnd: number}} input @param {string} text @param {string} html */
export function pasted({ value, selectionStart, selectionEnd }, text, html) {
  // Word processors put a tab after a list's markers, which would look like columns.
  const listed = /<li\b|mso-list/.test(html)
    ? text.replace(/^(\t*)(?:[•·◦]|(\d+\.))\t/gm, (_, indent, number) => `${indent}${number ?? '-'} `)
    : text;
  if (
    isLiteral(value, selectionStart) ||
    text.length > MAX_LENGTH ||
    parts(listed).some(({ kind }) => kind === 'block')
  )
    return text;
  const selected = value.slice(selectionStart, selectionEnd);
  const link = named(selected.trim(), text.trim());
  return link ? selected.replace(selected.trim(), () => link) : withMarkup(listed, html);
}
