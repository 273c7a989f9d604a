// @ts-check
/** Turns the links on the clipboard into `[text](URL)`. The page's policy forbids parsing HTML, so it is only scanned. */

import { parts } from '../messages/text.js';

const HIDDEN = /<!--[^]*?-->|<(style|script|title)\b[^]*?<\/\1>/gi;
const ANCHOR = /<a\s(?:[^<>]*?\s)?href=(["'])(.*?)\1[^<>]*>([^]*?)<\/a>/gi;
/** @type {Record<string, string>} */
const ENTITIES = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", nbsp: ' ' };
/** A longer text is sent as a file anyway. */
const MAX_LENGTH = 20_000;

/** @param {string} html */
const textOf = (html) =>
  html
    .replace(/<[^<>]*>/g, '')
    .replace(/&(?:#(x[\da-f]{1,5}|\d{1,6})|(amp|lt|gt|quot|apos|nbsp));/gi, (all, code, name) =>
      code ? String.fromCodePoint(Number(`0${code}`)) : (ENTITIES[name] ?? all),
    )
    .replace(/\s+/g, ' ');

/** Returns the markup, or nothing if it wouldn't be shown as a link. @param {string} label @param {string} url */
function named(label, url) {
  const markup = `[${label}](${url.replaceAll('(', '%28').replaceAll(')', '%29')})`;
  const [link, ...rest] = parts(markup);
  return link.url && !rest.length && !/^(https?:|www\.)/i.test(label) ? markup : '';
}

/** @param {string} text @param {string} html the same text with its formats */
function withLinks(text, html) {
  let [result, end] = ['', 0];
  for (const { 2: href, 3: inner, index } of html.matchAll(ANCHOR)) {
    const [label, url] = [textOf(inner).trim(), textOf(href)];
    // Text from this chat has its own markup, and Edge adds the title to a copied URL.
    const isWritten = label.startsWith('#') ? url.endsWith(`#/${label.slice(1)}`) : text.includes(url);
    if (!label || isWritten || /^(https?:|www\.)/i.test(label) || !named('link', url)) continue;
    // The same words may occur earlier without a link.
    const nth = textOf(html.slice(0, index)).split(label).length;
    const at = text.replace(/\s/g, ' ').split(label, nth).join(label).length;
    if (at < end || at === text.length) continue;
    result += text.slice(end, at) + (named(label, url) || `${label} (${url})`);
    end = at + label.length;
  }
  return result + text.slice(end);
}

/** Returns what to insert. @param {{value: string, selectionStart: number, selectionEnd: number}} input @param {string} text @param {string} html */
export function pasted({ value, selectionStart, selectionEnd }, text, html) {
  const before = value.slice(0, selectionStart);
  const isLiteral = before.split('`').length % 2 === 0 || /^\s*\/[a-z]|(\]\(|:\/\/)[^\s)]*$/.test(before);
  if (isLiteral || text.length > MAX_LENGTH || parts(text).some(({ kind }) => kind === 'block')) return text;
  const selected = value.slice(selectionStart, selectionEnd);
  const link = named(selected.trim(), text.trim());
  return link ? selected.replace(selected.trim(), () => link) : withLinks(text, html.replace(HIDDEN, ''));
}
