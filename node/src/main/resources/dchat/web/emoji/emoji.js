// @ts-check
/** Emoji and their names, which are loaded when somebody first needs them. */

import { pageVersion } from '../page/version.js';
import { keep, recall } from '../storage/storage.js';
import { FENCE, pastedIn } from '../messages/pasted.js';

/** The same as in the terminal client, with the same keys. */
export const REACTIONS = ['👍', '❤️', '😂', '🎉', '👀', '✅'];

const MOST_SUGGESTED = 6;
const MOST_RECENT = 24;

/** A name between colons, but not a part of a time or of an address. */
const NAMED = /(?<![\w:]):([a-z0-9_+-]+):(?!\w)/g;

/** Nothing in code or in an address is an emoji, even if the code isn't finished. */
const CODE = `${FENCE}[^]*?(?:\\k<fence>|$)|${/`[^`\n]+(?:`|$)|https?:\/\/\S+/.source}`;
const CODE_OR_NAMED = new RegExp(`${CODE}|${NAMED.source}`, 'gi');

/**
 * @typedef {object} Emoji
 * @prop {string} emoji
 * @prop {string[]} names   the usual one first
 * @prop {string[]} words   others to find it by
 * @prop {string} group
 */

/** @param {string} text @returns {Emoji[]} */
export function read(text) {
  /** @type {Emoji[]} */ const all = [];
  let group = '';
  for (const line of text.split('\n')) {
    if (line.startsWith('# ')) group = line.slice(2);
    else if (line && !line.startsWith('//')) {
      const [[emoji, ...names], words = []] = line.split(' | ').map((part) => part.split(' '));
      all.push({ emoji, names, words, group });
    }
  }
  return all;
}

/** @type {Promise<Emoji[]> | null} */ let loading = null;

/** Returns all emoji, or only the usual reactions if no node answers. @returns {Promise<Emoji[]>} */
export function emojis() {
  return (loading ??= fetch(`/web/emoji.txt?${pageVersion()}`, { signal: AbortSignal.timeout(30_000) })
    .then((answer) => (answer.ok ? answer.text() : Promise.reject(answer.status)))
    .then(read)
    .catch(() => {
      loading = null;
      return REACTIONS.map((emoji) => ({ emoji, names: [''], words: [], group: 'Usual' }));
    }));
}

/** Returns the emoji that somebody may mean, the likeliest first. @param {Emoji[]} all @param {string} typed @returns {Emoji[]} */
export function matching(all, typed) {
  const text = typed.trim().toLowerCase().replace(/^:|:$/g, '').replace(/[ -]+/g, '_');
  /** @param {Emoji} emoji */
  const rank = ({ names, words }) => {
    const alike = names.map((name) => name.replaceAll('-', '_'));
    if (alike.includes(text)) return 0;
    if (alike.some((name) => name.startsWith(text))) return 1;
    if (alike.some((name) => name.includes('_' + text))) return 2;
    return words.some((word) => word.startsWith(text)) ? 3 : 4;
  };
  return Array.from({ length: 4 }, (_, wanted) => all.filter((emoji) => rank(emoji) === wanted)).flat();
}

/** Returns the name that begins like this, or the usual one. @param {Emoji} emoji @param {string} begun */
const nameOf = ({ names }, begun) => names.find((name) => name.startsWith(begun)) ?? names[0];

/** Returns what to offer after a colon and the beginning of a name: what was used before, and short names first. @param {Emoji[]} all @param {string} begun @returns {Emoji[]} */
export const suggested = (all, begun) => {
  const used = recent();
  const name = begun.replaceAll(':', '');
  /** @param {Emoji} emoji */
  const order = (emoji) => (used.includes(emoji.emoji) ? 0 : 100) + nameOf(emoji, name).length;
  const found = matching(all, name).filter(({ names }) => names.some((other) => other.startsWith(name)));
  return found.sort((a, b) => order(a) - order(b)).slice(0, MOST_SUGGESTED).map((emoji) => ({ ...emoji, names: [nameOf(emoji, name)] }));
};

/** Writes emoji for their names, but not in code. @param {Emoji[]} all @param {string} text */
export function withEmoji(all, text) {
  if (!text.match(NAMED) || pastedIn(text).some(({ table }) => !table)) return text;
  return text.replace(CODE_OR_NAMED, (typed, _fence, name) => (name && all.find(({ names }) => names.includes(name))?.emoji) ?? typed);
}

/** Returns the name with its colons at the end of a text, and its emoji. @param {Emoji[]} all @param {string} text */
export function namedAtEnd(all, text) {
  const typed = text.match(/:[a-z0-9_+-]+:$/)?.[0] ?? '';
  const emoji = typed && withEmoji(all, typed);
  return emoji !== typed && !withEmoji(all, text).endsWith(typed) ? { typed, emoji } : null;
}

/** What the reader has chosen before on this device, the last one first. @returns {string[]} */
export const recent = () => recall('emoji', []);

/** @param {string} emoji */
export const remember = (emoji) => keep('emoji', [emoji, ...recent().filter((other) => other !== emoji)].slice(0, MOST_RECENT));
