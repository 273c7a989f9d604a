// @ts-check
/** Links to messages, and links whose text differs from their URL. */

/** @param {number} index of a message */
export const linkTo = (index) => `${location.origin}/#/message/${index}`;

/** A forward's last line is the link to its original. A list of such links isn't a forward. */
export const FORWARDED = /(?<=^|\n)(?=http)(?<!#\/message\/[^]*)(https?:\/\/[^\s/#]+)\/?#\/message\/(\d+)$/;

/** Replaces a forward's link where its original can't be shown. @param {string} text */
export const withForwardLabel = (text) => text.replace(FORWARDED, 'Forwarded message');

/** Returns a forward's comment and the index of its original. @param {string} text @param {string[]} urls of the nodes */
export function forwardIn(text, urls) {
  const found = text.match(FORWARDED);
  const isOwn = found && [location.origin, ...urls].includes(found[1]);
  return isOwn ? { comment: text.slice(0, found.index).trimEnd(), index: Number(found[2]) } : null;
}

/**
 * Returns the fragment of a URL that leads to a message or a conversation of this chat, or an empty string.
 *
 * @param {string} url @param {string[]} origins those of this chat
 */
export function placeInChat(url, origins) {
  const [, origin, place] = url.match(/^(https?:\/\/[^/#]+)\/?(#\/.+)$/) ?? [];
  return origins.includes(origin) ? place : '';
}

const LIKE_A_URL = /:\/\/|[\p{L}\p{N}][.。]\p{L}{2}|\d\.\d+\.\d+\.\d/u;

/** @param {string} url */
const withoutScheme = (url) => url.replace(/^(https?:\/\/|mailto:)/i, '');

/**
 * Whether the text of a link looks like a URL, but isn't the beginning of its own.
 *
 * @param {string} text @param {string} url
 */
const isDeceptive = (text, url) =>
  LIKE_A_URL.test(text.normalize('NFKC').replace(/[\p{M}\p{Cf}]/gu, '')) &&
  !`${withoutScheme(url)}/`.startsWith(`${withoutScheme(text).replace(/\/$/, '')}/`);

/** Returns where a link leads if its text suggests another place, or an empty string. @param {string} text @param {string} url */
export function hostBeside(text, url) {
  try {
    return isDeceptive(text, url) ? new URL(url).host || url : '';
  } catch {
    return url;
  }
}
