// @ts-check
/** The parts of messages: code, links, rooms and mentions. format.js finds the others. Also words for times and days. */

import { LANGUAGE } from '../code/languages.js';
import { linesOf, openSigns, wordsOf } from './format.js';
import { withForwardLabel } from './links.js';
import { FENCE, pastedIn } from './pasted.js';

/** An address ends at a space, a quotation mark or any punctuation that isn't ASCII, such as “，” or “”. */
const LINK = /(?:https?:\/\/|(?<![a-z0-9@./-])www\.(?=[a-z0-9-]{1,63}\.[a-z]))(?:[!#-;=?-_a-~]|(?![\p{P}\p{Z}\p{C}])[^\x00-\x7f])+/u.source;
const BLOCK = String.raw`${FENCE}(?: ?(?<language>${LANGUAGE}|) ?\n)?(?<block>[\s\S]+?)\k<fence>\n?`;
const CODE = /`(?<code>[^`\n]+)`/.source;
const NAMED_LINK = /\[(?=[^[\]\n]{1,200}\]\()(?<label>[^[\]\n]+)\]\((?<url>(?:https?:\/\/|mailto:)(?:[^\s()]|\([^\s()]*\))+)\)/.source;
/** Only the sign is consumed, because what follows may be no name. */
const NAME = /(?<sign>(?<![A-Za-z0-9]_{0,3}|@)@|(?<![A-Za-z0-9@#&/])#)(?=(?<name>[\w.-]{1,40}))/.source;
const PARTS = new RegExp(`${BLOCK}|${CODE}|${NAMED_LINK}|(?<link>${LINK})|${NAME}`, 'giu');
const CODES = new RegExp(`${BLOCK}|${CODE}`, 'giu');
const PARTS_OF_OUTPUT = new RegExp(`(?<link>${LINK})|${NAME}`, 'giu');

/** Direction overrides and invisible characters could make a text look like another one. */
const DECEPTIVE = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u200b\u202a-\u202e\u2060-\u2065\u206a-\u206f\ufeff]/g;

/** Marks and isolates are part of Hebrew and Arabic texts. An isolate must end with its text. */
const ISOLATES = /[\u2066-\u2069]/g;
const END_OF_ISOLATE = '\u2069';

/** @param {string} text */
export function clean(text) {
  let open = 0;
  const shown = text.replace(/\r\n?|[\u2028\u2029]/g, '\n').replace(DECEPTIVE, '').replace(ISOLATES, (mark) => {
    if (mark !== END_OF_ISOLATE) open++;
    else if (open === 0) return '';
    else open--;
    return mark;
  });
  return shown + END_OF_ISOLATE.repeat(open);
}

/**
 * Removes from typed or pasted text what the cluster refuses, and reads all kinds of line ends.
 *
 * @param {string} text
 */
export const writable = (text) =>
  text.replace(/\r\n?|[\u2028\u2029\u0085\u000b\u000c]/g, '\n').replace(/[\u0000-\u0008\u000e-\u001f\u007f-\u009f]/g, '');

/** The beginning of a message without its formats, where there is only room for one line. @param {string} text */
export const oneLine = (text) => firstLines(text).replace(/\s+/g, ' ').slice(0, 200);

/** The same with its line breaks. @param {string} text */
export const firstLines = (text) =>
  linesOf(withForwardLabel(text).slice(0, 1000))
    .map(({ kind, sign, pieces }) => (kind === 'item' ? sign : '') + wordsOf(pieces))
    .filter(Boolean).join('\n').trim();

/** Replaces the signs around code with characters that `clean` removes, so that positions stay valid. @param {string} text */
export const withoutTicks = (text) =>
  text.replace(CODES, (all, fence, _language, block, code) => {
    if (!fence) return `\0${code}\0`;
    return (' '.padEnd(all.trimEnd().length - fence.length - block.length, '\0') + block + (all.endsWith('\n') ? '\n' : ' ')).padEnd(all.length, '\0');
  });

/**
 * @typedef {object} Part
 * @prop {'text' | 'code' | 'block' | 'link' | 'room' | 'mention'} kind
 * @prop {string} text    what is shown
 * @prop {string} before  what was typed around it
 * @prop {string} after
 * @prop {string} [url]       of a link with another text
 * @prop {Part[]} [inside]    of a block that was pasted without backticks: its links and mentions, and the text between them
 * @prop {string} [language]  of a block
 * @prop {boolean} [table]    the block is a Markdown table
 *
 * @typedef {object} Known    the names that mean something in a message
 * @prop {string[]} [mentions]                  those that the node has resolved, in lower case
 * @prop {(name: string) => boolean} [isRoom]
 */

/** Splits a text into its parts. Together, they have all its characters. @param {string} raw @param {Known} [known] @returns {Part[]} */
export function parts(raw, known = {}) {
  const text = clean(raw);
  /** @type {Part[]} */ const found = [];
  let end = 0;
  for (const { from, to, table, language } of pastedIn(text)) {
    const output = text.slice(from, to);
    const inside = inlineParts(output, known, false, PARTS_OF_OUTPUT);
    found.push(...inlineParts(text.slice(end, from), known, end === 0), { kind: 'block', text: output, before: '', after: text.slice(to, to + 1), inside, table, language });
    end = to + 1;
  }
  return [...found, ...inlineParts(text.slice(end), known, end === 0)];
}

/** The same for a text without pasted output. @param {string} text @param {Known} known @param {boolean} [first] whether it begins the message @returns {Part[]} */
export function inlineParts(text, { mentions: names = [], isRoom = () => false }, first = false, pattern = PARTS) {
  /** @type {Part[]} */ const found = [];
  let end = 0;
  let scanned = 0;
  /** @type {Record<string, number>} */ let open = {};
  /** @param {Part['kind']} kind @param {number} from @param {number} to @param {number} [start] where the shown text begins @param {string} [shown] */
  const add = (kind, from, to, start = from, shown = text.slice(from, to), more = {}) => {
    if (from > end) found.push({ kind: 'text', text: text.slice(end, from), before: '', after: '' });
    if (shown) found.push({ kind, text: shown, before: text.slice(from, start), after: text.slice(start + shown.length, to), ...more });
    end = to;
  };
  const isMentioned = (/** @type {string} */ name) => names.includes(name.toLowerCase());
  const addressed = first && text.match(/^[\w.-]+(?=[:,](?!\/\/))/)?.[0];
  if (addressed && isMentioned(addressed)) add('mention', 0, addressed.length);
  const search = new RegExp(pattern);
  for (let match; (match = search.exec(text));) {
    const { fence, block, language, code, label, url, link, sign, name } = match.groups ?? {};
    const from = match.index;
    const to = search.lastIndex;
    open = openSigns(open, text, Math.max(end, scanned), from);
    scanned = from;
    if (block === '\n') continue;
    if (block) add('block', from, to, from + match[0].trimEnd().length - fence.length - block.length, block.replace(/\n$/, ''), { language: language?.toLowerCase() });
    else if (code) add('code', from, to, from + 1, code);
    else if (link) add('link', from, from + withoutPunctuation(link, open));
    else if (label) {
      // Such a link stays as it was typed, so that the reader sees where it leads.
      if (!label.trim()) search.lastIndex = from + label.length + 2;
      else add('link', from, to, from + 1, label, { url });
    } else {
      const length = lengthOfName(name, sign === '@' ? isMentioned : isRoom);
      if (length) add(sign === '@' ? 'mention' : 'room', from, (search.lastIndex = to + length));
    }
  }
  add('text', text.length, text.length);
  return found;
}

/**
 * A full stop, a dash or an underscore at the end may belong to the sentence or close a format.
 *
 * @param {string} typed @param {(name: string) => boolean} exists @returns {number} 0 if there is no such name
 */
function lengthOfName(typed, exists) {
  for (let name = typed; name; name = name.slice(0, -1)) {
    if (exists(name)) return name.length;
    if (!/[._-]$/.test(name)) break;
  }
  return 0;
}

/**
 * "(see https://example.org/a_(b))." doesn't link the last bracket and the full stop. A star or an underscore at the end is part
 * of the address, unless it closes a format.
 *
 * @param {string} link @param {Record<string, number>} open @returns {number} the length of the address
 */
function withoutPunctuation(link, open) {
  /** @type {Record<string, number>} */ const count = {};
  for (const letter of link) count[letter] = (count[letter] ?? 0) + 1;
  for (let length = link.length; ; length--) {
    const last = link[length - 1];
    const opening = { ')': '(', ']': '[', '}': '{' }[last];
    const lonely = opening && count[last] > (count[opening] ?? 0);
    if (!lonely && !open[last] && !/[.,;:!?']/.test(last)) return length;
    count[last]--;
  }
}

/**
 * Whether a text names a guest. Nodes resolve the mentions of everybody else, but they don't know guests.
 *
 * @param {string} text @param {string} name
 */
export const mentions = (text, name) =>
  parts(text, { mentions: [name.toLowerCase()] }).flatMap((part) => part.inside ?? part).some(({ kind }) => kind === 'mention');

/** Returns a hue for a name, the same on every device. @param {string} name */
export function hueOf(name) {
  let hash = 0x811c9dc5;
  for (const letter of name.toLowerCase()) hash = Math.imul(hash ^ Number(letter.codePointAt(0)), 0x01000193);
  return ((hash >>> 0) % 24) * 15;
}

/** "A" for ann, "JS" for jo.smith and JoSmith, "CM" for Carl Müller (Sales). @param {string} name */
export function initialsOf(name) {
  const between = name.includes(' ') ? /[^\p{L}\p{M}\p{N}’']+/u : /[^\p{L}\p{M}\p{N}]+|(?<=[a-z])(?=[A-Z])/u;
  const words = name.replace(/(.)\(.*/, '$1').split(between).filter(Boolean);
  return (words.length > 1 ? [words[0], words[words.length - 1]] : [words[0] ?? name]).map((word) => [...word][0]).join('').toUpperCase();
}

/** A format keeps the time zone in which it was made, but a Date follows the device when it travels. @param {Intl.DateTimeFormatOptions} options */
function localFormat(options) {
  const utc = new Intl.DateTimeFormat(undefined, { ...options, timeZone: 'UTC' });
  return { format: (/** @type {Date} */ date) => utc.format(date.getTime() - date.getTimezoneOffset() * 60_000) };
}

const clock = localFormat({ hour: '2-digit', minute: '2-digit', hourCycle: 'h23' });
const weekday = localFormat({ weekday: 'long', day: 'numeric', month: 'long' });
const fullDate = localFormat({ dateStyle: 'full' });
const exact = localFormat({ dateStyle: 'full', timeStyle: 'medium' });

/** @typedef {string | number} Moment */

/** @param {Moment} at */
export const timeOf = (at) => clock.format(new Date(at));
/** @param {Moment} at */
export const momentOf = (at) => exact.format(new Date(at));

/** Returns a number that differs between days on this device's calendar. @param {Moment} at */
export const dayOf = (at) => new Date(at).setHours(0, 0, 0, 0);

/** @param {Moment} at @param {number} now */
export function dayWords(at, now) {
  const days = Math.round((dayOf(now) - dayOf(at)) / 86_400_000);
  if (days === 0) return 'Today';
  if (days === 1) return 'Yesterday';
  if (days === -1) return 'Tomorrow';
  return (Math.abs(days) < 200 ? weekday : fullDate).format(new Date(at));
}

/** @param {Moment} at @param {number} now */
export const dayIn = (at, now) => dayWords(at, now).replace(/^(Today|Yesterday|Tomorrow)$/, (word) => word.toLowerCase());

/** Tells how a search went, and what it can't find yet. @param {import('../state/model.js').Model['search']} search @param {number} now */
export function searchStatus({ found, more, busy, problem, missingSince, stoppedEarly }, now) {
  if (problem || busy || !found) return problem || (busy ? 'Searching …' : '');
  const notes = [
    stoppedEarly && 'Older messages haven’t been searched yet.',
    missingSince && `Messages since ${dayIn(missingSince, now)}, ${timeOf(missingSince)}, can’t be found yet: search is still being prepared.`,
  ].filter(Boolean).join(' ');
  const count = `${found.length} ${stoppedEarly ? 'found so far' : more ? 'or more found' : 'found'}`;
  return notes ? `${count}. ${notes}` : count;
}

/** "3 s", "4 min", "2 h" @param {number} millis */
export function spanWords(millis) {
  const seconds = Math.max(0, Math.round(millis / 1000));
  if (seconds < 60) return `${seconds} s`;
  return seconds < 3600 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3600)} h`;
}

/** Tells someone about their new role. @param {string} role */
export const roleWords = (role) => ({
  owner: 'You own this chat now. Your first steps are under Admin.',
  moderator: 'You are a moderator now. Reports, bans and invitations are under Admin.',
}[role] ?? `You are a ${role} now.`);
