// @ts-check
/**
 * Whom a message concerns, and what events change in it. Each change may be applied more than once. Pure.
 *
 * @import { StreamEvent } from '../api/stream.js'
 * @import { Key } from './conversation.js'
 * @import { Line, Model } from './model.js'
 * @import { Summary } from '../threads/threads.js'
 */

import { mentions } from '../messages/text.js';
import { presentKey } from '../rooms/renaming.js';
import { conversationOf, keyIn } from './conversation.js';
import { eventsAfter } from './journal.js';

/** What remains of a deleted message. */
const IN_STUB = /^(index|id|user|at|room|member|authorKind|replyTo|quote|thread|alsoInRoom|root|following|state)$/;
const IN_SUMMARY = /^(replies|lastReply|lastReplyAt|repliedBy|threadVersion|newReplies|page)$/;

/** @param {Model} model @param {any} event */
export const chatIn = (model, event) => presentKey(model, keyIn(event, model.me?.name));

/** @param {Line} line */
export const isInRoom = (line) => !line.thread || line.alsoInRoom;

/** Whether a message can be unread. @param {Model} model @param {Line} line */
export const counts = (model, line) => line.user !== model.me?.name && !line.deleted && !line.imported;

/** Whether a message is meant for the reader. Nodes decide that only for accounts. @param {Model} model @param {Line} line */
export const reaches = (model, line) =>
  counts(model, line) &&
  Boolean(
    (line.cause && line.cause !== 'thread') ||
    (!model.personal && line.room && model.me && mentions(line.text, model.me.name)),
  );

/** A page may arrive after a newer event, so the higher version wins. @param {Model} model @param {Summary & {index: number}} root @returns {Summary} */
export function summaryOf(model, root) {
  const known = model.threads.get(root.index)?.summary;
  return known && (known.threadVersion ?? 0) > (root.threadVersion ?? 0) ? known : root;
}

/** Gives a direct message the fields of those in rooms. @param {any} message @returns {Line} */
export const asLine = (message) => (message.from ? { ...message, user: message.from, member: true } : message);

/** @param {StreamEvent} event */
export const isArrival = ({ type }) => type === 'chat' || type === 'dm';

/** @param {StreamEvent} event */
export const isRevision = ({ type }) => /^(message|dm)_(edit|delete)$/.test(type);

/** @param {Line} line @param {string} emoji @param {string} user @param {boolean} added @returns {Line} */
export function withReaction(line, emoji, user, added) {
  const { [emoji]: names = [], ...others } = line.reactions ?? {};
  const next = [...names.filter((name) => name !== user), ...(added ? [user] : [])];
  return { ...line, reactions: next.length ? { ...line.reactions, [emoji]: next } : others };
}

/** Returns a message after an event of its conversation. @param {Line} line @param {StreamEvent} event @returns {Line} */
export function changedBy(line, event) {
  const { type, data } = event;
  const { message: id, text } = data;
  if (line.id !== id) {
    if (!isRevision(event)) return line;
    const root = line.thread === id && line.root && { root: { ...line.root, text } };
    const quote = line.replyTo === id && line.quote?.text !== undefined && { quote: { ...line.quote, text } };
    return root || quote ? { ...line, ...root, ...quote } : line;
  }
  if (line.deleted) return line;
  if (type === 'message_change') return { ...line, ...data.changes };
  if (type.includes('reaction')) return withReaction(line, data.emoji, data.from ?? data.user, type.endsWith('add'));
  if (!isRevision(event)) return line;
  if (type.endsWith('edit')) return { ...line, text, mentions: data.mentions, cause: data.cause, editedAt: data.at };
  const stub = Object.entries(line).filter(([name]) => IN_STUB.test(name) || IN_SUMMARY.test(name));
  return /** @type {Line} */ ({ ...Object.fromEntries(stub), text: '', deleted: true });
}

/**
 * Brings a page up to date. Returns null if it has to be requested again.
 *
 * @param {Model} model @param {Key} key @param {{lines: Line[], place: string, more: boolean, since?: number}} page
 * @param {(line: Line) => unknown} belongs whether a new message is added to a page that reaches up to now
 */
export function replayed(model, key, { lines, place, more, since }, belongs) {
  const { kind, name } = conversationOf(key);
  const isLast = place === 'latest' || (place === 'after' && !more);
  const later = eventsAfter(model, since, kind === 'room' ? name : key);
  let next = lines;
  for (const event of later ?? []) {
    if (!(isArrival(event) || event.data.message) || chatIn(model, event.data) !== key) continue;
    const line = asLine(event.data);
    if (!isArrival(event)) next = next.map((one) => changedBy(one, event));
    else if (isLast && belongs(line) && line.index > (next.at(-1)?.index ?? 0)) next = [...next, line];
  }
  return later && next;
}
