// @ts-check
/**
 * Unread messages and mentions. Nodes count them, and the page adds what has arrived or was read since. Guests' counts
 * exist only here. Pure.
 *
 * @import { Key } from '../state/conversation.js'
 * @import { Chat, ChatState, Line, Model } from '../state/model.js'
 * @import { Command, Result } from '../state/update.js'
 */

import { mentions } from '../messages/text.js';
import { notification } from '../notifications/levels.js';
import { presentKey } from '../rooms/renaming.js';
import { directKey, roomKey } from '../state/conversation.js';
import { eventsAfter } from '../state/journal.js';
import { asLine, chatIn, isArrival, isInRoom, isRevision } from '../state/lines.js';
import {
  NOTHING_UNREAD,
  chatOf,
  isFollowed,
  isOther,
  isWatching,
  newChat,
  reloaded,
  withChat,
  withoutLines,
} from '../state/model.js';
import { isOpen, panesOn, withPane } from '../state/panes.js';
import { withThreadCounts } from '../threads/threads.js';

/** If more messages arrive between two paintings, some may never get on the screen. */
const BURST = 5;

/** Asks a node for the counts after something that concerns only this account. */
export const RECOUNT = { do: 'unread', own: true };

/** Returns the index up to which nothing is unread. @param {Chat} chat */
export const readTo = (chat) => Math.max(chat.marker, chat.seenTo, chat.firstUnread - 1);

/** Whether no message between an index and the first loaded one is missing. @param {Chat} chat @param {number} index */
export const covers = (chat, index) => !chat.older || (chat.lines[0]?.index ?? Infinity) <= index + 1;

/** Whether a node has answered since the last event that may have added a mention. @param {Chat} chat */
export const isCounted = (chat) => !chat.edit && !chat.added;

/** Whether a message can be unread. @param {Model} model @param {Line} line */
export const counts = (model, line) => line.user !== model.me?.name && !line.deleted && !line.imported;

/** Whether a message is meant for the reader. Nodes decide that only for accounts. @param {Model} model @param {Line} line */
export const reaches = (model, line) =>
  counts(model, line) &&
  Boolean(
    (line.cause && line.cause !== 'thread') ||
    (!model.personal && line.room && model.me && mentions(line.text, model.me.name)),
  );

/** @param {Model} model @param {Chat} chat @param {number} after @returns {Line[]} those that can be unread */
const between = (model, chat, after, upTo = Infinity) =>
  chat.lines.filter((line) => line.index > after && line.index <= upTo && counts(model, line));

/** Counts among the loaded messages. @param {Model} model @param {Chat} chat @param {number} marker @returns {Partial<ChatState>} */
export function countedHere(model, chat, marker) {
  const unread = between(model, chat, marker);
  const calling = unread.filter((line) => reaches(model, line));
  return {
    marker,
    unread: unread.length,
    firstUnread: 0,
    ...(!model.personal && { mentions: calling.length, firstMention: calling[0]?.index ?? 0 }),
  };
}

/**
 * Returns the counts after the reader has read from one index to another.
 *
 * @param {Model} model @param {Chat} chat @param {number} after @param {number} upTo
 * @param {number[]} [noted] messages whose mentions were reported as read one by one
 */
export function passed(model, chat, after, upTo, noted = []) {
  const read = between(model, chat, after, upTo);
  const left = between(model, chat, upTo).length;
  const calling = read.filter(
    (line) => reaches(model, line) && line.index >= chat.firstMention && !noted.includes(line.index),
  );
  const isExact = chat.live && covers(chat, upTo);
  return {
    unread: chat.unread && (isExact ? left : Math.max(1, left, chat.unread - read.length)),
    mentions: Math.max(0, chat.mentions - calling.length),
    estimated: chat.estimated || calling.length > 0,
  };
}

/** Takes over an answer of /v1/unread. @param {Model} model @param {any} answer @returns {Result} */
export function withCounts(model, answer) {
  const { cursor, rooms, dms, pausedUntil = '' } = answer;
  if (cursor < model.countedAt) return [model, []];
  const later = eventsAfter(model, cursor);
  if (!later) return [model, [RECOUNT]];
  /** @type {Map<any, any>} */
  const entries = new Map(rooms.map((/** @type {any} */ one) => [one.conversationId ?? roomKey(one.room), one]));
  // An account may have the name of a deleted one.
  for (const one of dms) {
    const key = presentKey(model, directKey(one.user));
    if (!one.gone || !entries.has(key)) entries.set(key, one);
  }
  const personal = rooms.some((/** @type {any} */ one) => 'joined' in one);
  /** @type {Model} */
  let next = {
    ...withThreadCounts(model, answer),
    chats: { ...model.chats },
    personal,
    pausedUntil,
    quietHours: answer.quietHours,
    countedAt: cursor,
  };
  /** @type {Command[]} */ const commands = [];
  // The answer may be ahead of the first message of a direct conversation.
  for (const [key, { user, unread }] of entries) if (user && unread) next.chats[key] ??= newChat(key);
  for (const chat of Object.values(next.chats)) {
    const unlisted = personal && chat.kind === 'room' && { joined: false, marker: chat.marker, level: chat.level };
    // The answer may be ahead of a rename.
    const isNamed = (/** @type {any} */ one) => roomKey(one.room) === chat.key;
    const named = chat.conversationId === undefined && rooms.find(isNamed);
    const entry = entries.get(chat.conversationId) ?? entries.get(chat.key) ?? (named || unlisted);
    if (!entry || chat.gone || chat.archived) continue;
    // The name has passed to another account, whose messages a page brings.
    if (chat.kind === 'direct' && isOther(chat, entry)) commands.push({ do: 'load', chat: chat.key, latest: true });
    const own = later.filter(({ data }) => (data.room || data.user || data.from) && chatIn(model, data) === chat.key);
    // Only a node knows what a marker, an edit or a deletion does to its counts.
    const hasCounts = entry.unread || entry.mentions || answer.threads?.length;
    const isRead = own.some(({ type }) => type === 'read');
    if (isRead || (hasCounts && own.some(isRevision))) commands.push({ do: 'unread', own: isRead });
    if (isRead) continue;
    const arrivals = own.filter(isArrival).map(({ data }) => asLine(data));
    const counted = withEntry(next, chat, entry, cursor, arrivals);
    if (chat.edit && chat.edit.at <= cursor) {
      if (counted.mentions > chat.mentions) commands.push(...notification(next, counted, chat.edit.line, true));
      counted.edit = undefined;
    }
    // The stream has left out this room for a while.
    const isStale = model.started && (counted.joined === false) !== (chat.joined === false);
    next.chats[chat.key] = isStale && !isOpen(model, chat.key) ? withoutLines(counted) : counted;
    if (isStale && counted.joined === false && isOpen(model, chat.key) && (chat.lines.length || chat.loading)) {
      const [emptied, loads] = reloaded(next, chat.key);
      next = emptied;
      commands.push(...loads);
    }
  }
  return [next, commands];
}

/** @param {Model} model @param {Chat} chat @param {any} entry @param {number} cursor @param {Line[]} arrivals since then @returns {Chat} */
function withEntry(model, chat, entry, cursor, arrivals) {
  const { unread = 0, marker = 0, joined, starred, level } = entry;
  const { mentions = 0, firstMention = 0 } = model.personal ? entry : unread ? chat : {};
  const stated = { ...chat, marker, firstUnread: 0, mentions, firstMention, unread: joined === false ? 0 : unread };
  const later = arrivals.filter((line) => line.index > chat.seenTo && isInRoom(line) && counts(model, line));
  const calling = model.personal ? later.filter((line) => reaches(model, line)) : [];
  // The node doesn't have the latest marker yet.
  const isAhead = chat.seenTo > marker;
  const until = { ...stated, lines: chat.lines.filter(({ index }) => index <= cursor) };
  const then = !isAhead ? stated : chat.seenTo >= cursor ? NOTHING_UNREAD : passed(model, until, marker, chat.seenTo);
  const next = {
    ...stated,
    ...(chat.kind === 'direct' && { conversationId: chat.conversationId ?? entry.conversationId }),
    ...(!chat.saving && { joined, starred, level }),
    unread: then.unread + later.length,
    mentions: then.mentions + calling.length,
    firstUnread: then.unread ? 0 : (later[0]?.index ?? 0),
    firstMention: then.mentions ? firstMention : (calling[0]?.index ?? 0),
    estimated: isAhead && mentions > 0,
    added: false,
  };
  return next.unread && !chat.unread ? { ...next, newAfter: readTo(next) } : next;
}

/** Counts a new message, or marks it as read if the reader is watching. @param {Model} before @param {Key} key @param {Line} line @returns {Result} */
export function withArrival(before, key, line) {
  if (!counts(before, line)) return [before, []];
  const { index } = line;
  const calls = reaches(before, line);
  const model = calls ? { ...before, activityAt: index } : before;
  const chat = chatOf(model, key);
  // It was loaded and read before the stream brought it.
  if (index <= Math.max(chat.marker, chat.seenTo)) return [model, []];
  const isBurst = panesOn(model, key).some(
    ({ screen }) => screen && (chat.lines.at(-BURST - 1)?.index ?? 0) > screen.to,
  );
  // A mention is read only once the timeline has shown it.
  const isPlain = !calls && !chat.unread && !chat.mentions && isCounted(chat);
  if (isWatching(model, key) && isPlain && !isBurst) {
    const read = withChat(model, key, { seenTo: index });
    // Commands run after all events that came together, and those may edit the message or pass the name on.
    const marker = { do: 'mark-read', chat: key, conversationId: chat.conversationId, index, seen: index, calm: true };
    return [{ ...read, marks: { ...read.marks, [key]: index } }, [marker]];
  }
  const commands = notification(model, chat, line, calls);
  // A node has counted it, but what this page has subtracted since didn't allow for it.
  const isKnown = index <= model.countedAt;
  if (isKnown && (chat.seenTo > chat.marker || !chat.unread)) commands.push(RECOUNT);
  if (isKnown && chat.unread) return [model, commands];
  const change = {
    ...(isFollowed(model, chat) && { unread: chat.unread + 1 }),
    ...(!chat.unread && { firstUnread: index, newAfter: index - 1 }),
    ...(calls && !isKnown && { mentions: chat.mentions + 1, firstMention: chat.mentions ? chat.firstMention : index }),
  };
  return [withChat(model, key, change), commands];
}

/** A marker has moved, on this device or another one. @param {Model} model @param {Key} key @param {any} event @returns {Result} */
export function withMarker(model, key, { marker, back }) {
  const chat = model.chats[key];
  if (!chat) return [model, []];
  if (back) return [withMarkerBack(model, key, marker), [RECOUNT]];
  if (marker < chat.marker) {
    // A resumed stream has only the last move, which may follow one that went back.
    const seenTo = chat.seenTo > chat.marker ? chat.seenTo : 0;
    return [withChat(model, key, { marker, seenTo }), [RECOUNT]];
  }
  // Without the messages after this page's own marker, their number was only a guess.
  const wasCounted =
    marker === readTo(chat) && !chat.live && covers(chat, marker) && between(model, chat, marker).length > 0;
  const isKnown = marker < readTo(chat) || wasCounted || !chat.unread;
  const isExact = chat.live && covers(chat, marker);
  const change = !isKnown && isExact ? countedHere(model, chat, marker) : { marker };
  const isOpenQuestion = (!isKnown && !isExact) || (model.personal && (chat.mentions > 0 || chat.estimated));
  // Counts that are on their way may lack this marker.
  const seenTo = Math.max(marker, chat.seenTo);
  return [withChat(model, key, { ...change, seenTo }), isOpenQuestion ? [RECOUNT] : []];
}

/** Makes messages unread again. A pane that shows them must not read them at once. @param {Model} model @param {Key} key @param {number} marker */
export function withMarkerBack(model, key, marker) {
  const chat = chatOf(model, key);
  const counted = countedHere(model, chat, marker);
  const next = withChat(model, key, { ...counted, unread: counted.unread || 1, seenTo: 0, newAfter: marker });
  const held = panesOn(model, key).reduce((rest, { id }) => withPane(rest, id, { held: true, noted: null }), next);
  return { ...held, marks: { ...held.marks, [key]: marker } };
}

/** Corrects the counts after an edit or a deletion. @param {Model} model @param {Key} key @param {any} event @returns {Result} */
export function withRevision(model, key, event) {
  const chat = model.chats[key];
  if (!chat) return [model, []];
  const isDeleted = event.text === undefined;
  const isExact = chat.live && covers(chat, readTo(chat));
  const isLoaded = chat.lines.some(({ id }) => id === event.message);
  const isCountable = isExact || (!model.me?.token && isLoaded);
  const counted = chat.unread &&
    !(event.index <= model.countedAt) &&
    isCountable && { ...countedHere(model, chat, readTo(chat)), marker: chat.marker, firstUnread: chat.firstUnread };
  // Only the node knows whether the message has reached the reader before this edit.
  const line = { ...event, id: event.message, user: event.from ?? event.user, member: true };
  const edit = event.cause && event.cause !== 'thread' && { edit: { at: event.index, line } };
  const inThreads = model.threadActivity + model.unreadThreads.length;
  const isOpenQuestion =
    edit || (model.personal && chat.mentions + inThreads > 0) || (isDeleted && chat.unread && !isCountable);
  const next = withChat(model, key, { ...counted, ...edit });
  return [
    { ...next, activityAt: event.cause || isDeleted ? event.index : next.activityAt },
    isOpenQuestion ? [{ do: 'unread' }] : [],
  ];
}
