// @ts-check
/**
 * Conversations as values. Only this file knows how their keys are written.
 *
 * @typedef {`#${string}` | `@${string}`} Key   identifies a conversation in the model, the store and notifications
 * @typedef {{kind: 'room', name: string, key: Key}} Room
 * @typedef {{kind: 'direct', name: string, key: Key, people: string[]}} Direct
 *     people: the other participants, or the reader in notes to themselves
 * @typedef {Room | Direct} Conversation
 */

/** @param {string} name @returns {Key} */
export const roomKey = (name) => `#${name}`;

/** @param {string} name @returns {Key} */
export const directKey = (name) => `@${name}`;

export const GENERAL = roomKey('general');

/** Of a direct conversation, the reader included. */
export const MAX_PARTICIPANTS = 9;

/** Returns the key of a direct conversation as nodes name it. @param {string[]} names @param {string} [me] */
export function directWith(names, me = '') {
  const others = new Map(names.map((name) => [name.toLowerCase(), name]));
  others.delete(me.toLowerCase());
  const sorted = [...others.keys()].sort().map((name) => others.get(name));
  return directKey(sorted.join() || me);
}

/** @param {Key} key @returns {Conversation} */
export function conversationOf(key) {
  const name = key.slice(1);
  return key.startsWith('#') ? { kind: 'room', name, key } : { kind: 'direct', name, key, people: name.split(',') };
}

/** @param {Conversation} chat */
export const isGroup = (chat) => chat.kind === 'direct' && chat.people.length > 1;

/** Whether these are the reader's notes. @param {Conversation} chat @param {string | undefined} me */
export const isNotes = (chat, me) => chat.kind === 'direct' && chat.name === me;

/** Returns the conversation of a message or an event. @param {any} event @param {string} [me] */
export const keyIn = ({ room, participants, from, to, user }, me) =>
  room ? roomKey(room) : directWith(participants ?? (from ? `${from},${to}` : user).split(','), me);
