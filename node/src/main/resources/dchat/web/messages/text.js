// @ts-check
/** The parts of messages: code, links and mentions. format.js finds the others. Also words for times and days. */

import { linesOf, openSigns } from './format.js';

/** An address ends at a space, a quotation mark or any punctuation that isn't ASCII, such as “，” or “”. */
const LINK = /https?:\/\/(?:[!#-;=?-_a-~]|(?![\p{P}\p{Z}\p{C}])[^\x00-\x7f])+/u.source;
const PARTS = new RegExp(
  `\`\`\`(?:[\\w+#-]*\\n)?([\\s\\S]+?)\`\`\`\\n?|\`([^\`\\n]+)\`|(${LINK})|(^|[^\\w@.-])(@[A-Za-z0-9_.-]{1,32})`, 'giu');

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
export const oneLine = (text) =>
  linesOf(text.slice(0, 1000))
    .map(({ kind, sign, pieces }) => (kind === 'item' ? sign : '') + pieces.map((piece) => (piece.kind === 'sign' ? '' : piece.text)).join(''))
    .join(' ').replace(/\s+/g, ' ').trim().slice(0, 200);

/**
 * @typedef {object} Part
 * @prop {'text' | 'code' | 'block' | 'link' | 'mention'} kind
 * @prop {string} text    what is shown
 * @prop {string} before  what was typed around it
 * @prop {string} after
 */

/** Splits a text into its parts. Together, they have all its characters. @param {string} raw @param {string} [me] the reader @returns {Part[]} */
export function parts(raw, me = '') {
  const text = clean(raw);
  if (isTable(text)) return [{ kind: 'block', text, before: '', after: '' }];
  /** @type {Part[]} */ const found = [];
  let end = 0;
  /** @type {Record<string, number>} */ let open = {};
  /** @param {Part['kind']} kind @param {number} from @param {number} to @param {number} [start] where the shown text begins @param {string} [shown] */
  const add = (kind, from, to, start = from, shown = text.slice(from, to)) => {
    if (from > end) found.push({ kind: 'text', text: text.slice(end, from), before: '', after: '' });
    if (shown) found.push({ kind, text: shown, before: text.slice(from, start), after: text.slice(start + shown.length, to) });
    end = to;
  };
  for (const match of text.matchAll(PARTS)) {
    const [whole, block, code, link, before, mention] = match;
    const from = match.index;
    const to = from + whole.length;
    open = openSigns(open, text, end, from + (before?.length ?? 0));
    if (block) add('block', from, to, from + whole.trimEnd().length - 3 - block.length, block.replace(/\n$/, ''));
    else if (code) add('code', from, to, from + 1, code);
    else if (link) add('link', from, from + withoutPunctuation(link, open));
    else add('mention', from + before.length, from + before.length + lengthOfMention(mention, me));
  }
  add('text', text.length, text.length);
  return found;
}

/** A full stop or a dash at the end belongs to the sentence, unless the reader's name ends with it. @param {string} mention @param {string} me */
function lengthOfMention(mention, me) {
  const shortest = mention.replace(/[.-]+$/, '').length;
  return mention.toLowerCase().startsWith('@' + me.toLowerCase()) ? Math.max(shortest, me.length + 1) : shortest;
}

/** Whether most lines have columns, as the output of "df -h". @param {string} text */
export function isTable(text) {
  const lines = text.split('\n').filter((line) => line.trim());
  return lines.length > 2 && !text.includes('```') && lines.filter((line) => /\S(?: {2,}|\t)\S/.test(line)).length * 3 > lines.length * 2;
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
 * Whether a text is addressed to somebody: "@ann" anywhere, or "ann: " at its beginning.
 *
 * @param {string} text @param {string} name
 */
export function mentions(text, name) {
  const small = text.toLowerCase();
  const me = name.toLowerCase();
  return (
    parts(small, me).some((part) => part.kind === 'mention' && part.text === '@' + me) ||
    (small.startsWith(me) && /^[:,]/.test(small.slice(me.length)))
  );
}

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
  return (days > 0 && days < 200 ? weekday : fullDate).format(new Date(at));
}

/** @param {string} at @param {number} now */
export const dayIn = (at, now) => dayWords(at, now).replace(/^(Today|Yesterday)$/, (word) => word.toLowerCase());

/** Tells how a search went, and what it can't find yet. @param {import('../state/model.js').Model['search']} search @param {number} now */
export function searchStatus({ found, more, busy, problem, missingSince }, now) {
  if (problem || busy || !found) return problem || (busy ? 'Searching …' : '');
  const count = `${found.length}${more ? ' or more' : ''} found`;
  return missingSince
    ? `${count}. Messages since ${dayIn(missingSince, now)}, ${timeOf(missingSince)}, can’t be found yet: search is still being prepared.`
    : count;
}

/** "3 s", "4 min", "2 h" @param {number} millis */
export function spanWords(millis) {
  const seconds = Math.max(0, Math.round(millis / 1000));
  if (seconds < 60) return `${seconds} s`;
  return seconds < 3600 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3600)} h`;
}

/** Tells someone about their new role. @param {string} role */
export const roleWords = (role) => ({
  owner: 'You own this chat now. Under Manage you choose its rules; under People, its moderators.',
  moderator: 'You are a moderator now. Reports, bans and invitations are under Manage.',
}[role] ?? `You are a ${role} now.`);
