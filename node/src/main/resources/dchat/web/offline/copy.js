// @ts-check
/**
 * What this browser keeps of the chat for reading without a network. Pure.
 *
 * @typedef {object} Part          the latest messages of a conversation, replies in threads included
 * @prop {Line[]} lines
 * @prop {number} [conversationId]
 * @prop {number} [joinIndex]      that of the room when it was read
 * @prop {number} since            the position in the stream up to which events were applied
 * @prop {number} readAt           when it was last read from a node, or 0
 * @prop {number} at               when it was up to date
 * @prop {boolean} isStale         it has missed events, and has to be read again
 * @prop {boolean} [isRefused]     a node has denied that there is such a conversation
 *
 * @typedef {object} Copy
 * @prop {string} owner            see ownerOf
 * @prop {number} at               when it was up to date
 * @prop {Chat[]} chats            their lines include replies
 * @prop {Record<string, Pick<Part, 'at' | 'readAt'>>} [times]   of the parts, since 0.6.0
 * @prop {Pick<Model, 'data' | 'membersOnly' | 'personal' | 'unreadThreads' | 'threadActivity'>} rest
 *
 * @import { Chat, Line, Model } from '../state/model.js'
 */

import { PEOPLE, guestsWrite } from '../accounts/directory.js';
import { isInRoom, replayed } from '../state/lines.js';
import { conversations, isOther, numberOf } from '../state/model.js';
import { inLines } from '../state/pages.js';
import { isOpen } from '../state/panes.js';
import { isFollowing, summaryOf } from '../threads/threads.js';

/** Changes when an earlier release's copy can't be shown any more. */
const FORMAT = 1;

/** By default, a session that wasn't used for so long has expired. */
export const MAX_AGE = 14 * 86_400_000;

export const MAX_LISTED = 500;
export const MAX_WITH_MESSAGES = 50;

/** For the messages of one conversation, and again for the replies in its threads. */
export const MAX_LINES = 50;
export const MAX_CHARACTERS = 40_000;

/** Recognizes the session, without being a second copy of its token. @param {Model} model */
export const ownerOf = ({ me }) => `${FORMAT} ${me?.name} ${me?.token?.slice(-8)}`;

/** Returns the reader's conversations, those that matter most first. @param {Model} model */
export function listed(model) {
  const { rooms, directs } = conversations(model);
  const rank = (/** @type {Chat} */ chat) =>
    isOpen(model, chat.key) ? 2 : Number(Boolean(chat.starred || numberOf(model, chat)));
  const latest = (/** @type {Chat} */ chat) => Math.max(chat.lastIndex, chat.marker);
  return [...rooms, ...directs]
    .filter((chat) => !chat.gone && !chat.archived)
    .map((chat) => ({ chat, rank: rank(chat) }))
    .sort((a, b) => b.rank - a.rank || latest(b.chat) - latest(a.chat))
    .slice(0, MAX_LISTED)
    .map(({ chat }) => chat);
}

/** Returns those whose messages are kept. The stream doesn't report edits in other rooms. @param {Model} model */
export const copied = (model) =>
  listed(model)
    .filter((chat) => chat.joined !== false)
    .slice(0, MAX_WITH_MESSAGES);

/** @param {Line[]} lines */
function newest(lines) {
  let left = MAX_CHARACTERS;
  const last = lines.slice(-MAX_LINES);
  return last.slice(last.findLastIndex((line) => (left -= JSON.stringify(line).length) < 0) + 1);
}

/** Sorts messages and keeps the newest. A busy thread doesn't push out the rest of its room. @param {Line[]} lines */
export function bounded(lines) {
  const all = [...new Map(lines.map((line) => [line.index, line])).values()].sort((a, b) => a.index - b.index);
  const kept = new Set([...newest(all.filter(isInRoom)), ...newest(all.filter((line) => line.thread))]);
  return all.filter((line) => kept.has(line));
}

/** Applies the events since. Returns null for another conversation's part. @param {Model} model @param {Chat} chat @param {Part} [part] @returns {Part | null} */
export function advanced(model, chat, part) {
  if (!part || isOther(chat, part)) return null;
  if (part.since >= model.cursor) return part;
  const lines = replayed(model, chat.key, { ...part, place: 'latest', more: false }, () => true);
  if (!lines) return { ...part, since: model.cursor, isStale: true };
  return { ...part, lines: lines === part.lines ? lines : bounded(lines), since: model.cursor };
}

/**
 * Merges a snapshot's few messages with the stored ones.
 *
 * @param {Chat} chat @param {Part | null} old @param {{cursor: number, rooms: any[], lines: Line[]}} snapshot @param {number} now @returns {Part}
 */
export function carried({ kind, name, conversationId }, old, { cursor, rooms, lines }, now) {
  // Later events may have passed the name to another room.
  const isListed =
    kind === 'room' && rooms.some((room) => room.name === name && room.conversationId === conversationId);
  const own = inLines(lines.filter(({ room }) => isListed && room === name));
  const first = own[0]?.index ?? cursor + 1;
  // A lagging node's snapshot may be older than some of the stored messages.
  const kept = old && now - old.at < MAX_AGE ? old.lines.filter(({ index }) => index < first || index > cursor) : [];
  const times = { at: old && kept.length ? old.at : now, readAt: old?.readAt ?? 0 };
  const isRefused = old?.isRefused && !own.length;
  return { lines: bounded([...kept, ...own]), conversationId, since: cursor, isStale: true, isRefused, ...times };
}

/** @param {Copy} copy @returns {Map<string, Part>} */
export const partsOf = ({ chats, at, times }) =>
  new Map(
    chats.map(({ key, lines, conversationId }) => [
      key,
      { lines, conversationId, since: 0, isStale: true, at, readAt: 0, ...times?.[key] },
    ]),
  );

/** @param {Model} model @param {Line} line @returns {Line} */
function withLatestSummary(model, line) {
  const { replies, lastReply, lastReplyAt, repliedBy, state, page, threadVersion } = summaryOf(
    model,
    line.root ?? line,
  );
  const summary = { replies, lastReply, lastReplyAt, repliedBy, state, page, threadVersion };
  if (line.root) return { ...line, root: { ...line.root, ...summary } };
  return threadVersion ? { ...line, ...summary, following: isFollowing(model, line) } : line;
}

/** @param {Model} model @param {Map<string, Part>} parts by the keys of conversations @param {number} at @returns {Copy} */
export function copyOf(model, parts, at) {
  const chats = listed(model)
    .filter(({ key }) => !parts.get(key)?.isRefused)
    .map((chat) => ({
      ...chat,
      lines: (parts.get(chat.key)?.lines ?? []).map((line) => withLatestSummary(model, line)),
      // This has the text of a message.
      edit: undefined,
      typing: {},
    }));
  const names = new Set([
    model.me?.name,
    ...chats.flatMap((chat) => [...(chat.kind === 'direct' ? chat.people : []), ...chat.lines.map(({ user }) => user)]),
  ]);
  const people = model.data[PEOPLE]?.people?.filter(
    (/** @type {{name: string, limited?: boolean}} */ { name, limited }) => limited || names.has(name),
  );
  const data = people ? { [PEOPLE]: { people } } : {};
  // This tells webhooks from guests.
  const membersOnly = !guestsWrite(model);
  const { personal, unreadThreads, threadActivity } = model;
  const times = Object.fromEntries([...parts].map(([key, part]) => [key, { at: part.at, readAt: part.readAt }]));
  return {
    owner: ownerOf(model),
    at,
    times,
    chats,
    rest: { data, membersOnly, personal, unreadThreads, threadActivity },
  };
}
