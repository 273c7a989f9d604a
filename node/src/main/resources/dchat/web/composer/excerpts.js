// @ts-check
/**
 * Finds the names in a text that becomes a file, and repeats them in its message, because nodes don't read files.
 * Mirrors the terminal's `Excerpts`.
 *
 * @typedef {{typed: string, name: string, at: number}} Mention
 */

import { inlineParts } from '../messages/text.js';
import { EVERYBODY } from './audience.js';

/** Leaves room on nodes with a lower limit. */
const MAX_LENGTH = 2000;

export const MAX_LINE = 500;
const CONTEXT = 200;
const MAX_LISTED = 5;

const MENTION = /(?<![A-Za-z0-9]_{0,3}|@)@[\w.-]{1,38}/g;
const SILENCED = /^(?:`|… )(.+?)`?$/;
const OPENING = /^[\w.-]{1,32}[:,](?!\S)/;

/** Whatever nodes may take for an address, except a time, and clients for a command. */
const LEAD = /^(?:[\w.-]{1,32}[:,](?!\/\/|(?<=\d:)\d)|\/)/;

/** @param {string} typed */
export const nameOf = (typed) => typed.replace(/^@|[:,._-]+$/g, '').toLowerCase();

/** @param {{name: string}} mention */
export const isEverybody = ({ name }) => EVERYBODY.includes(name);

/** @param {string} text */
function mentionsIn(text) {
  /** @type {Mention[]} */ const found = [];
  const [opening] = text.match(OPENING) ?? [];
  if (opening && !EVERYBODY.includes(nameOf(opening))) found.push({ typed: opening, name: nameOf(opening), at: 0 });
  let at = 0;
  for (const part of inlineParts(text.includes('@') ? text : '', {})) {
    const matches = part.kind === 'text' ? part.text.matchAll(MENTION) : [];
    for (const { 0: typed, index } of matches) found.push({ typed, name: nameOf(typed), at: at + index });
    at += part.before.length + part.text.length + part.after.length;
  }
  return found.filter(({ name }) => name);
}

/**
 * Returns the first mention of each name in a text that another text lacks. Code and links have none.
 *
 * @param {string} text
 * @param {string} other
 */
export function missing(text, other) {
  const seen = new Set(mentionsIn(other).map(({ name }) => name));
  return mentionsIn(text).filter(({ name }) => !seen.has(name) && seen.add(name));
}

/** @param {Mention[]} mentions */
export const marked = (mentions) => mentions.map(({ typed }) => typed.replace(/^@?(.*?)[:,]?$/, '@$1')).join(' ');

/** @param {Mention[]} mentions */
export function listed(mentions) {
  const names = mentions.slice(0, MAX_LISTED).map(({ name }) => `@${name}`);
  const others = mentions.length - names.length;
  return names.join(', ') + (others ? ` and ${others} more` : '');
}

/**
 * Keeps a message from beginning with "tom:", which notifies Tom, or with a command, unless its text does too.
 *
 * @param {string} message
 * @param {string} text
 */
export const withLead = (message, text) => (text.startsWith(message.match(LEAD)?.[0] ?? '') ? message : `… ${message}`);

/**
 * Returns a mention's line, or in a long line the words around it.
 *
 * @param {string} text
 * @param {Mention} mention
 */
function excerpt(text, { typed, at }) {
  const before = text.slice(Math.max(0, at - MAX_LINE), at).replace(/^.*\n/s, '');
  const [after] = text.slice(at + typed.length, at + typed.length + MAX_LINE).split('\n', 1);
  // An opening "tom:" notifies only at the start of a message.
  const name = typed.replace(/^@?/, '@');
  const line = before + name + after;
  if (line.length <= MAX_LINE && !line.includes('```')) return line.trim();
  const left = before.length > CONTEXT ? before.slice(-CONTEXT).replace(/^[^ {}[\]`]*/, '') : before;
  const right = after.length > CONTEXT ? `${after.slice(0, CONTEXT).replace(/[^ {}[\]`]*$/, '')}…` : after;
  return (left.replace(/^.*(?:[.!?] |[{}[\]`])/s, '') + name + right.replace(/[{}[\]`].*/s, '')).trim();
}

/**
 * Appends the line of each chosen name to a message, or only the names if that is too much. A line replaces its silenced
 * copy.
 *
 * @param {string} message
 * @param {string} text
 * @param {Mention[]} chosen
 */
export function withMentions(message, text, chosen) {
  const bare = marked(chosen);
  if (bare.length > MAX_LENGTH) return `${message}\n${bare}`.trim();
  const allowed = new Set(mentionsIn(text).map(({ name }) => name));
  const excerpts = chosen.map((mention) => {
    const line = excerpt(text, mention);
    const named = mentionsIn(withLead(line, text));
    // Cutting a line can change what is code or a link.
    const hasWanted = named.some(({ name }) => name === mention.name);
    const hasOthers = named.some((one) => isEverybody(one) || !allowed.has(one.name));
    return hasWanted && !hasOthers ? line : marked([mention]);
  });
  const lines = [...new Set(excerpts)].join('\n');
  const added = lines.length <= MAX_LENGTH ? lines : bare;
  const copy = message.match(SILENCED)?.[1];
  return withLead(copy && added.includes(copy) ? added : `${message}\n${added}`.trim(), text);
}
