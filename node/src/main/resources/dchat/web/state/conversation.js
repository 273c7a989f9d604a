// @ts-check
/**
 * Conversations as values. Only this file knows how their keys are written.
 *
 * @typedef {`#${string}` | `@${string}`} Key   identifies a conversation in the model, the store and notifications
 * @typedef {{kind: 'room' | 'direct', name: string, key: Key}} Conversation
 */

/** @param {string} name @returns {Key} */
export const roomKey = (name) => `#${name}`;

/** @param {string} name @returns {Key} */
export const directKey = (name) => `@${name}`;

export const GENERAL = roomKey('general');

/** @param {Key} key @returns {Conversation} */
export const conversationOf = (key) => ({ kind: key.startsWith('#') ? 'room' : 'direct', name: key.slice(1), key });

/** Returns the conversation of a message or an event. @param {any} event @param {string} [me] */
export const keyIn = ({ room, from, to, user }, me) =>
  room ? roomKey(room) : directKey(from === me ? to : (from ?? user));
