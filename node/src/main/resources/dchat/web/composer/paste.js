// @ts-check
/** Adds markup for the links, lists, bold and code on the clipboard. The words always come from its plain text. */

import { firstLines, parts } from '../messages/text.js';
import { formatsIn } from './rich-text.js';

/** A longer text is sent as a file anyway. */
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

/** Returns what to insert. @param {{value: string, selectionStart: number, selectionEnd: number}} input @param {string} text @param {string} html */
export function pasted({ value, selectionStart, selectionEnd }, text, html) {
  const before = value.slice(0, selectionStart);
  const isLiteral = before.split('`').length % 2 === 0 || /^\s*\/[a-z]|(\]\(|:\/\/)[^\s)]*$/.test(before);
  // Word processors put a tab after a list's markers, which would look like columns.
  const listed = /<li\b|mso-list/.test(html)
    ? text.replace(/^(\t*)(?:[•·◦]|(\d+\.))\t/gm, (_, indent, number) => `${indent}${number ?? '-'} `)
    : text;
  if (isLiteral || text.length > MAX_LENGTH || parts(listed).some(({ kind }) => kind === 'block')) return text;
  const selected = value.slice(selectionStart, selectionEnd);
  const link = named(selected.trim(), text.trim());
  return link ? selected.replace(selected.trim(), () => link) : withMarkup(listed, html);
}
