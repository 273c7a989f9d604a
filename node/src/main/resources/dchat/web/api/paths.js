// @ts-check
/** Addresses of the API. */

import { conversationOf } from '../state/conversation.js';
/** @import { Key } from '../state/conversation.js' */

/**
 * A template for a path. Each value becomes one segment, whatever it contains: ids may have "#", "?" or "/".
 *
 * @param {TemplateStringsArray} fixed @param {...(string | number)} values
 */
export const path = (fixed, ...values) =>
  fixed.reduce((whole, piece, i) => whole + segment(String(values[i - 1])) + piece);

/** Browsers shorten a path with "." or "..", even if they are encoded, and would ask for something else. @param {string} value */
const segment = (value) => (/^\.{1,2}$/.test(value) ? value.replaceAll('.', '%252E') : encodeURIComponent(value));

/** Leaves out parameters without a value. @param {Record<string, unknown>} parameters */
export const query = (parameters) =>
  Object.entries(parameters).filter(([, value]) => value !== undefined && value !== '')
    .map(([name, value], at) => `${at ? '&' : '?'}${name}=${encodeURIComponent(String(value))}`).join('');

/** The path of a conversation. @param {Key} chat */
export const chatPath = (chat, { kind, name } = conversationOf(chat)) => (kind === 'room' ? path`/v1/rooms/${name}` : path`/v1/dms/${name}`);

/** @param {Key} chat @param {string} id */
export const messagePath = (chat, id) => chatPath(chat) + path`/messages/${id}`;
