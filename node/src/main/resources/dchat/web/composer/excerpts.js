// @ts-check
/** Repeats the mentions of a file in its message, because nodes don't read files. Mirrors the terminal's `Excerpts`. */

import { inlineParts } from '../messages/text.js';
import { EVERYBODY } from './audience.js';

/** A text with more names is data rather than a request. */
const MAX_NAMES = 50;

/** Leaves room on nodes with a lower limit. */
const MAX_LENGTH = 2000;

export const MAX_LINE = 500;
const CONTEXT = 200;

const MENTION = /(?<![A-Za-z0-9]_{0,3}|@)@[\w.-]{1,38}/g;
const ADDRESS = /^[\w.-]{1,32}[:,](?=\s)/;

/** What logs put before a message: a time, a field, a source or a level. */
const LOG_PREFIX = /[\d:=|<[{]|INFO|WARN|ERROR|DEBUG|TRACE|FATAL|^\s*(?:info|[Ww]arn|[Ee]rror|debug|trace|fatal)/;

/** The same for a first line, where people also write "Urgent:" or a number. */
const LOG_START =
  /^\[? *(?:\d{4}[-/]\d|[\d./-]+[-./]\d{4}|(?:[\d./-]+ )?\d\d?:\d\d|\d+\.\d{3}|[{<]|\w+=|(?:INFO|WARN|DEBUG|TRACE)\b|ERROR\])|\d\d:\d\d:\d\d/;

/** The beginning of a key, a package or a log's level. */
const DATA = /(?<=["'])@|@[\w.-]+\/\w|[A-Z]+[:,]/y;

/** A comment, an annotation with arguments, a statement, a loop, a name in a string or an option, or an assignment. */
const CODE =
  /^(?:\/\/|\/\*|# |-- |\* |<!--|@[\w.]+\(|[^@].*(?:;|\) *\{)$|[^"@]*(?:"[^"]*|(?<![^\s=([{,:])'(?=[^']*'(?!\w))[^']*)(?<!\w)@|for(?:each)?(?: my)?(?: \$\w+)? *\(@all\))| --\w+ @|@\w+ *:?=/;

/** An annotation, a directive or the start of a block, unless it has somebody's name. */
const LIKELY_CODE = /^@[A-Z][\w.]*$|[{;]$/;

/** @typedef {(name: string) => boolean} IsKnown whether a name in lower case mentions somebody */

/** @param {string} text @param {{at: number}} mention */
const isData = (text, { at }) => Object.assign(DATA, { lastIndex: at }).test(text);

/** @param {{typed: string}} mention */
const nameOf = ({ typed }) => typed.replace(/^@|[:,._-]+$/g, '').toLowerCase();

/** Whether a line begins with a name for the whole room. @param {string} text @param {{typed: string, at: number}} mention */
const callsRoom = (text, mention) => text[mention.at - 1] === '\n' && EVERYBODY.includes(nameOf(mention));

/** Returns a mention of each name outside code and links: one that calls the room, or the first that isn't data. @param {string} text */
function mentionsIn(text) {
  /** @type {Map<string, {typed: string, at: number}>} */ const found = new Map();
  let at = 0;
  for (const part of inlineParts(text, {})) {
    for (const { 0: typed, index } of part.kind === 'text' ? part.text.matchAll(MENTION) : []) {
      const name = typed.toLowerCase().replace(/[._-]+$/, '');
      const earlier = found.get(name);
      const later = { typed, at: at + index };
      if (name !== '@' && (!earlier || isData(text, earlier) || callsRoom(text, later))) found.set(name, later);
    }
    at += part.before.length + part.text.length + part.after.length;
  }
  return found;
}

/** Returns a leading name with its colon or comma, or an empty string. A time is none. @param {string} text */
export const addressOf = (text) => text.match(/^[\w.-]+[:,](?!(?<=\d:)\d)/)?.[0] ?? '';

/** Returns the mentions of a text that another text lacks. @param {string} text @param {string} other */
export function missing(text, other) {
  if (!text.includes('@')) return [];
  const kept = mentionsIn(other);
  return [...mentionsIn(text)].filter(([name]) => !kept.has(name)).map(([, mention]) => mention);
}

/** Returns the first line of pasted code if it is addressed to somebody, or an empty string. @param {string} code @param {IsKnown} isKnown */
export function sentenceAbove(code, isKnown) {
  const line = code.trimStart().split('\n', 1)[0].trimEnd();
  if (line.length > MAX_LINE || line.includes('```') || CODE.test(line)) return '';
  const isAddressed = missing(line, '').some((mention) =>
    isKnown(nameOf(mention))
      ? mention.at === 0 || !isData(line, mention)
      : !isData(line, mention) && !LIKELY_CODE.test(line),
  );
  return isAddressed ? line : '';
}

/** Returns a mention's line, or in a long line the words around it. @param {string} text @param {{typed: string, at: number}} mention */
function excerpt(text, { typed, at }) {
  const before = text.slice(text.lastIndexOf('\n', at) + 1, at);
  const [after] = text.slice(at + typed.length).split('\n', 1);
  const line = before + typed + after;
  if (line.length <= MAX_LINE && !line.includes('```')) return line.trim();
  const left = before.length > CONTEXT ? before.slice(-CONTEXT).replace(/^[^ {}[\]`]*/, '') : before;
  const right = after.length > CONTEXT ? `${after.slice(0, CONTEXT).replace(/[^ {}[\]`]*$/, '')}…` : after;
  return (left.replace(/^.*(?:[.!?] |[{}[\]`])/s, '') + typed + right.replace(/[{}[\]`].*/s, '')).trim();
}

/**
 * Whether a name for the whole room may be a variable or quoted in a log. People write it in the first or last line, or
 * in one that begins with a name, and not after a log's prefix.
 *
 * @param {string} text @param {{typed: string, at: number}} mention
 */
function isStray(text, mention) {
  if (!EVERYBODY.includes(nameOf(mention))) return false;
  const before = text.slice(text.lastIndexOf('\n', mention.at) + 1, mention.at);
  const isFirst = !text.slice(0, mention.at).trimStart().includes('\n');
  const isInside = !isFirst && text.slice(mention.at).trimEnd().includes('\n');
  const prefix = isFirst && before.length <= MAX_LINE ? LOG_START : LOG_PREFIX;
  const isQuoted = (isInside && /^\s*[^\s@]/.test(before)) || prefix.test(before.replace(/@[\w.-]+:?/g, ''));
  return isQuoted || isData(text, mention) || CODE.test(excerpt(text, mention));
}

/**
 * Appends an excerpt for each mention of a text that its message lacks. No client knows every account, so unknown names
 * are kept unless they look like data, but are worth no excerpts.
 *
 * @param {string} message @param {string} text @param {IsKnown} isKnown
 */
export function withMentions(message, text, isKnown) {
  const all = missing(text, message);
  const [address] = (!message && text.match(ADDRESS)) || [];
  if (address) all.unshift({ typed: address, at: 0 });
  const isWanted = (/** @type {{typed: string}} */ mention) => isKnown(nameOf(mention));
  const lost = all
    .filter((mention) => !isStray(text, mention) && (!isData(text, mention) || isWanted(mention)))
    .slice(0, MAX_NAMES);
  const names = lost.map(({ typed }) => typed).join(' ');
  const lines = [...new Set(lost.map((mention) => excerpt(text, mention)))].join('\n');
  // Cutting a line can change what is a link or code, and a whole line may contain a stray name.
  const isFaithful =
    !missing(lines, text).length &&
    !missing(names, lines).length &&
    !missing(lines, `${names}\n${message}`).some((mention) => EVERYBODY.includes(nameOf(mention)));
  // A leading word alone, such as "Hi,", would make no sense, and a leading name begins a sentence.
  const needsLines = lost.some((mention) => isWanted(mention) || mention.at === 0);
  const added = needsLines && isFaithful && lines.length <= MAX_LENGTH ? lines : names;
  const result = `${message}\n${added}`.trim();
  // At the start of a message, "tom:" would notify Tom.
  return text.trimStart().startsWith(addressOf(result)) ? result : `… ${result}`;
}
