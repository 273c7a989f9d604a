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
import { NOTHING_UNREAD, chatOf, isFollowed, isWatching, withChat, withoutLines } from '../state/model.js';
import { isOpen, panesOn, withPane } from '../state/panes.js';

/** If more messages arrive between two paintings, some may never get on the screen. */
const BURST = 5;

/** Enough for the messages that arrive while a node's answer is on its way. */
const MAX_RECENT = 200;

/** Asks a node for the counts after something that concerns only this account. */
export const RECOUNT = { do: 'unread', own: true };

/** Returns the index up to which nothing is unread. @param {Chat} chat */
export const readTo = (chat) => Math.max(chat.marker, chat.seenTo, chat.firstUnread - 1);

/** Whether no message between an index and the first loaded one is missing. @param {Chat} chat @param {number} index */
export const covers = (chat, index) => !chat.older || (chat.lines[0]?.index ?? Infinity) <= index + 1;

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
export function withCounts(model, { cursor, rooms, dms, pausedUntil = '' }) {
  if (cursor < model.countedAt) return [model, []];
  /** @type {Map<Key, any>} */
  const entries = new Map(rooms.map((/** @type {any} */ one) => [roomKey(one.room), one]));
  // An account may have the name of a deleted one.
  for (const one of dms) {
    const key = presentKey(model, directKey(one.user));
    if (!one.gone || !entries.has(key)) entries.set(key, one);
  }
  const personal = rooms.some((/** @type {any} */ one) => 'joined' in one);
  const next = { ...model, chats: { ...model.chats }, personal, pausedUntil, countedAt: cursor };
  /** @type {Command[]} */ const commands = [];
  for (const chat of Object.values(model.chats)) {
    const unlisted = personal && chat.kind === 'room' && { joined: false, marker: chat.marker, level: chat.level };
    const entry = entries.get(chat.key) ?? unlisted;
    // Whatever has changed it later has asked again.
    if (!entry || chat.gone || chat.archived || chat.changedAt > cursor) continue;
    const counted = withEntry(next, chat, entry, cursor);
    if (chat.edit && chat.edit.at <= cursor) {
      if (counted.mentions > chat.mentions) commands.push(...notification(next, counted, chat.edit.line, true));
      counted.edit = undefined;
    }
    // The stream has left out this room for a while.
    const isStale = model.started && (counted.joined === false) !== (chat.joined === false);
    if (isStale && counted.joined === false && isOpen(model, chat.key) && chat.lines.length) {
      counted.live = false;
      commands.push({ do: 'load', chat: chat.key, newer: true });
    }
    next.chats[chat.key] = isStale && !isOpen(model, chat.key) ? withoutLines(counted) : counted;
  }
  return [next, commands];
}

/** @param {Model} model @param {Chat} chat @param {any} entry @param {number} cursor @returns {Chat} */
function withEntry(model, chat, entry, cursor) {
  const { unread = 0, marker = 0, joined, starred, level } = entry;
  const { mentions = 0, firstMention = 0 } = model.personal ? entry : unread ? chat : {};
  const stated = { ...chat, marker, firstUnread: 0, mentions, firstMention, unread: joined === false ? 0 : unread };
  const later = chat.recent.filter(({ index }) => index > Math.max(cursor, chat.seenTo));
  const calling = model.personal ? later.filter(({ calls }) => calls) : [];
  // The node doesn't have the latest marker yet.
  const isAhead = chat.seenTo > marker;
  const until = { ...stated, lines: chat.lines.filter(({ index }) => index <= cursor) };
  const then = !isAhead ? stated : chat.seenTo >= cursor ? NOTHING_UNREAD : passed(model, until, marker, chat.seenTo);
  const next = {
    ...stated,
    ...(!chat.saving && { joined, starred, level }),
    unread: then.unread + later.length,
    mentions: then.mentions + calling.length,
    firstUnread: then.unread ? 0 : (later[0]?.index ?? 0),
    firstMention: then.mentions ? firstMention : (calling[0]?.index ?? 0),
    estimated: isAhead && mentions > 0,
    countedTo: Math.max(cursor, chat.countedTo),
    recent: later,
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
  if (isWatching(model, key) && !chat.unread && !isBurst) {
    const read = withChat(model, key, { seenTo: index, estimated: chat.estimated || calls });
    return [{ ...read, marks: { ...read.marks, [key]: index } }, [{ do: 'mark-read', chat: key, index, calm: !calls }]];
  }
  const commands = notification(model, chat, line, calls);
  if (index <= chat.countedTo) return [model, commands];
  const change = {
    recent: [...chat.recent.slice(-MAX_RECENT), { index, calls }],
    ...(isFollowed(model, chat) && { unread: chat.unread + 1 }),
    ...(!chat.unread && { firstUnread: index, newAfter: index - 1 }),
    ...(calls && { mentions: chat.mentions + 1, firstMention: chat.mentions ? chat.firstMention : index }),
  };
  return [withChat(model, key, change), commands];
}

/** A marker has moved, on this device or another one. @param {Model} model @param {Key} key @param {any} event @returns {Result} */
export function withMarker(model, key, { index = 0, marker, back }) {
  const chat = model.chats[key];
  if (!chat) return [model, []];
  if (back) return [withChat(withMarkerBack(model, key, marker), key, { changedAt: index }), [RECOUNT]];
  if (marker < chat.marker) {
    // A resumed stream has only the last move, which may follow one that went back.
    const seenTo = chat.seenTo > chat.marker ? chat.seenTo : 0;
    return [withChat(model, key, { marker, seenTo, changedAt: index }), [RECOUNT]];
  }
  const isKnown = marker <= readTo(chat) || !chat.unread;
  const isExact = chat.live && covers(chat, marker);
  const change = !isKnown && isExact ? countedHere(model, chat, marker) : { marker };
  const isOpenQuestion = (!isKnown && !isExact) || (model.personal && (chat.mentions > 0 || chat.estimated));
  // Counts that are on their way may lack this marker.
  const seenTo = Math.max(marker, chat.seenTo);
  const changedAt = isOpenQuestion ? index : chat.changedAt;
  return [withChat(model, key, { ...change, seenTo, changedAt }), isOpenQuestion ? [RECOUNT] : []];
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
