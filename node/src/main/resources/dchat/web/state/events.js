// @ts-check
/** What an event from a node changes. Pure: returns the next model and the commands to run. */

import { MOST_LINES, MOST_LINES_IN_BACKGROUND, aboutRoom, chatOf, isWatching, newChat, withChat } from './model.js';
import { shownName } from '../accounts/directory.js';
import { mentions, roleWords } from '../messages/text.js';
import { goneWords, hasText, lost, placed, withReaction } from '../composer/writing.js';
import { GENERAL, conversationOf, directKey, keyIn, roomKey } from './conversation.js';
import { isOpen, panesOn, turned } from './panes.js';
import { api } from '../api/calls.js';
import { followRenames, presentKey, withNameTaken, withRenamed } from '../rooms/renaming.js';
import { findMissing, withArchived } from '../rooms/archiving.js';
/** @import { Key } from './conversation.js' */

/**
 * @typedef {import('./model.js').Model} Model
 * @typedef {import('./model.js').Chat} Chat
 * @typedef {import('./model.js').Line} Line
 * @typedef {import('./update.js').Result} Result
 */

/** @param {Model} model @param {import('../api/stream.js').StreamEvent} event @returns {Result} */
export function onEvent(model, event) {
  const result = HANDLERS[event.type]?.(model, event.data) ?? model;
  const [next, commands] = Array.isArray(result) ? result : [result, []];
  return [event.id === null ? next : { ...next, cursor: event.id }, commands];
}

/** @type {Record<string, (model: Model, data: any) => Model | Result>} */
const HANDLERS = {
  snapshot,
  cluster,
  chat: (model, line) => arrived(model, chatIn(model, line), line),
  dm: (model, line) => arrived(model, chatIn(model, line), { ...line, user: line.from, member: true }),
  room_add: (model, { id, room, user, member }) => {
    const there = withChat(withNameTaken(model, room), roomKey(room), { gone: undefined });
    // A room that was restored, or to which the reader was added, may belong to someone else.
    // Messages may have been written before that.
    return id.startsWith('room ')
      ? addedTo(there, roomKey(room))
      : withChat(there, roomKey(room), { owner: member ? user : `~${user}` });
  },
  room_change(model, { room, renamedFrom, archived }) {
    const key = roomKey(room);
    if (!renamedFrom && archived === undefined) return changedRoom(model, key);
    const named = renamedFrom ? withRenamed(model, renamedFrom, room) : model;
    const next = archived === undefined ? named : withArchived(named, key, archived);
    return [next, [{ do: 'rooms' }, ...(archived === false ? [{ do: 'unread' }] : [])]];
  },
  room_delete: (model, { room }) => lost(model, roomKey(room), goneWords(roomKey(room))),
  room_topic: (model, { room, topic }) => withChat(model, roomKey(room), { topic }),
  message_delete: deleted,
  message_edit: edited,
  reaction_add: (model, event) => reacted(model, event, true),
  reaction_delete: (model, event) => reacted(model, event, false),
  message_change: (model, event) =>
    revised(model, chatIn(model, event), (line) =>
      line.id === event.message && !line.deleted ? { ...line, ...event.changes } : line),
  dm_delete: deleted,
  dm_edit: edited,
  dm_reaction_add: (model, event) => reacted(model, event, true),
  dm_reaction_delete: (model, event) => reacted(model, event, false),
  read: (model, event) => readElsewhere(model, chatIn(model, event), event.marker),
  typing(model, event) {
    const user = event.from ?? event.user;
    const key = chatIn(model, event);
    const chat = model.chats[key];
    if (!chat || user === model.me?.name) return model;
    return withChat(model, key, { typing: { ...chat.typing, [user]: model.now } });
  },
  role: (model, { role }) => ({
    ...model,
    notice: roleWords(role),
    data: { ...model.data, [api.me().path]: { ...model.data[api.me().path], role } },
  }),
  people: (model) => [model, [{ do: 'people' }]],
  'session-ended': (model, { detail }) => [model, [{ do: 'end-session', detail }]],
};

/** The reader may be added to an archived room. @param {Model} model @param {Key} key @returns {Result} */
function addedTo(model, key) {
  const [next, commands] = changedRoom(model, key);
  return [next, [...commands, { do: 'find-room', chat: key }]];
}

/** Settings have changed, or old messages were imported, which the stream doesn't send. @param {Model} model @param {Key} key @returns {Result} */
function changedRoom(model, key) {
  const chat = model.chats[key];
  if (!chat) return [model, [{ do: 'rooms' }]];
  const next = withChat(model, key, chat.lines.length ? { live: false } : { older: true });
  const load = { do: 'load', chat: key, ...(chat.lines.length ? { newer: true } : { latest: true }) };
  return [next, [{ do: 'rooms' }, ...(isOpen(model, key) ? [load] : [])]];
}

/** @param {Model} model @param {any} event */
const chatIn = (model, event) => presentKey(model, keyIn(event, model.me?.name));

/**
 * Everything from one moment: the beginning of a stream.
 *
 * @param {Model} model @param {any} data @returns {Result}
 */
function snapshot(model, { cursor, clusterId, rooms, lines, unread }) {
  /** @type {Record<string, Chat>} */ const chats = {};
  const marks = { ...model.marks };
  for (const room of rooms) {
    const { name } = room;
    const key = roomKey(name);
    const own = lines.filter((/** @type {any} */ line) => line.type === 'chat' && line.room === name);
    // Guests' read positions are only known in this browser. What was there before the first visit isn't new.
    if (!unread) marks[key] ??= cursor;
    const known = unread?.rooms.find((/** @type {any} */ one) => one.room === name);
    const count = unread
      ? known?.unread ?? 0
      : own.filter((/** @type {Line} */ line) => line.index > marks[key]).length;
    chats[key] = { ...newChat(key), ...aboutRoom(room), lines: own, lastIndex: own.at(-1)?.index ?? 0, countedTo: cursor, ...newSince(model, own, count, unread ? known?.marker : marks[key]) };
  }
  for (const direct of livingFirst(unread?.dms ?? [])) {
    chats[directKey(direct.user)] ??= { ...newChat(directKey(direct.user)), unread: direct.unread, lastIndex: direct.lastIndex, countedTo: cursor, newAfter: direct.unread ? direct.marker : null };
  }
  // Only a copy of the chat, such as a restored backup, knows this session. So the texts were meant for it.
  const same = model.me?.token && model.cluster && model.cluster !== clusterId;
  const outbox = same ? model.outbox.map((line) => (line.cluster === model.cluster ? { ...line, cluster: clusterId } : line)) : model.outbox;
  const next = followRenames({ ...model, chats, marks, cursor, outbox, cluster: clusterId, started: true });
  const whole = placed(Object.values(next.panes).reduce((rest, { chat }) => (next.chats[chat] ? rest : withUnlisted(rest, chat, model)), next));
  const opening = Object.values(whole.panes).map(({ chat }) => ({ do: whole.chats[chat] ? 'open' : 'find-room', chat }));
  return [
    withoutKnown(whole, lines),
    [...opening, ...findMissing(whole), { do: 'know-cluster', id: clusterId }, { do: 'deliver' }, ...earlierMentions(whole, unread)],
  ];
}

/**
 * A pane's conversation isn't in the snapshot. Readers stay in it, so that the rest of their sentence goes nowhere else.
 *
 * @param {Model} next @param {Key} chat @param {Model} before @returns {Model}
 */
function withUnlisted(next, chat, { chats, me }) {
  const direct = conversationOf(chat).kind === 'direct';
  if (direct && me?.token) return withChat(next, chat, {});
  const stays = chats[chat] ?? (me?.ended || hasText(next, chat) ? newChat(chat) : null);
  if (stays) return lost({ ...next, chats: { ...next.chats, [chat]: stays } }, chat, goneWords(chat));
  // A room may be archived, which only a node can tell.
  return direct ? panesOn(next, chat).reduce((rest, { id }) => turned(rest, id, GENERAL), next) : next;
}

/** An account may have the name of a deleted one. @param {any[]} directs */
const livingFirst = (directs) => [...directs].sort((a, b) => Number(a.gone ?? false) - Number(b.gone ?? false));

/** The snapshot has only the newest lines. A mention may be above them. @param {Model} model @param {any} unread */
const earlierMentions = (model, unread) => {
  const rooms = (unread?.rooms ?? []).filter((/** @type {any} */ { room, marker, unread: count }) => {
    const chat = model.chats[roomKey(room)];
    return marker !== undefined && !chat?.mention && count > 0 && (chat?.lines[0]?.index ?? 0) > marker + 1;
  });
  return rooms.length ? [{ do: 'find-mentions', since: Object.fromEntries(rooms.map((/** @type {any} */ { room, marker }) => [roomKey(room), marker])) }] : [];
};

/**
 * Finds the last line before the unread ones.
 *
 * @param {Model} model @param {Line[]} lines @param {number} unread
 * @param {number} [marker]   the last message that was read, which may be above these lines
 * @returns {Partial<import('./model.js').ChatState>}
 */
function newSince(model, lines, unread, marker = 0) {
  if (unread === 0) return {};
  let left = unread;
  let at = lines.length;
  while (at > 0 && left > 0) if (counts(model, lines[--at])) left--;
  return { unread, newAfter: at > 0 ? lines[at - 1].index : marker, mention: lines.slice(at).some((line) => callsMe(model, line)) };
}

/** Whether a message can be unread. @param {Model} model @param {Line} line */
const counts = (model, line) => line.user !== model.me?.name && !line.deleted;
/** @param {Model} model @param {Line} line */
const callsMe = (model, line) => counts(model, line) && model.me !== null && mentions(line.text, model.me.name);

/** @param {Model} model @param {any} data @returns {Result} */
function cluster(model, { leader, term, node, nodes, clusterId, commitIndex = Infinity }) {
  const phase = leader ? 'live' : 'electing';
  const since = phase === model.link.phase ? model.link.since : model.now;
  const other = model.started && clusterId && clusterId !== model.cluster;
  return [
    { ...model, link: { phase, since, node, leader: leader ?? '', term, urls: nodes } },
    [
      { do: 'know-nodes', nodes },
      ...(other ? [{ do: 'restart' }] : []),
      // This node may be late, or the chat was restored from a backup.
      ...(leader && commitIndex < model.cursor ? [{ do: 'check-position' }] : []),
    ],
  ];
}

/** A new message, from someone else or from the reader. @param {Model} model @param {Key} key @param {Line} line @returns {Result} */
function arrived(model, key, line) {
  const chat = chatOf(model, key);
  // It may have been read from the history a moment ago.
  if (line.index <= (chat.lines.at(-1)?.index ?? 0)) return [withoutKnown(model, [line]), []];
  const own = line.user === model.me?.name;
  const seen = own || isWatching(model, key);
  const called = !seen && (chat.kind === 'direct' || callsMe(model, line));
  const most = isOpen(model, key) ? MOST_LINES : MOST_LINES_IN_BACKGROUND;
  const lines = chat.live ? trimmed([...chat.lines, line], most) : chat.lines;
  const change = {
    typing: { ...chat.typing, [line.user]: 0 },
    lines,
    older: chat.older || lines.length <= chat.lines.length,
    lastIndex: line.index,
    unread: seen || line.index <= chat.countedTo ? chat.unread : chat.unread + 1,
    mention: chat.mention || (called && chat.kind === 'room'),
    newAfter: seen || chat.unread > 0 ? chat.newAfter : line.index - 1,
    gone: undefined,
  };
  const next = withoutKnown(withChat(model, key, change), [line]);
  const commands = [];
  if (called && !model.muted[key]) commands.push({ do: 'notify', chat: key, user: shownName(model, line.user, Boolean(line.member)), text: line.text, id: line.id, index: line.index });
  if (seen && !own) commands.push({ do: 'mark-read', chat: key, index: line.index, calm: true });
  return [seen ? { ...next, marks: { ...next.marks, [key]: line.index } } : next, commands];
}

/** @param {Line[]} lines @param {number} most */
const trimmed = (lines, most) => (lines.length > most * 1.2 ? lines.slice(-most) : lines);

/** A line that everybody sees needn't wait in the outbox. @param {Model} model @param {{id: string}[]} lines @returns {Model} */
export function withoutKnown(model, lines) {
  const ids = new Set(lines.map((line) => line.id));
  return model.outbox.some((line) => ids.has(line.id))
    ? { ...model, outbox: model.outbox.filter((line) => !ids.has(line.id)) }
    : model;
}

/** @param {Model} model @param {Key} key @param {(line: Line) => Line} change @returns {Model} */
const withLines = (model, key, change) =>
  model.chats[key] ? withChat(model, key, { lines: model.chats[key].lines.map(change) }) : model;

/** The same for a change that the list of pins may show, even if the message isn't loaded. @type {typeof withLines} */
const revised = (model, key, change) =>
  model.chats[key] ? withChat(withLines(model, key, change), key, { revision: (model.chats[key].revision ?? 0) + 1 }) : model;

/** Corrects a search result, or removes it if there is no text. @param {Model} model @param {Key} key @param {string} id @param {string} [text] @returns {Model} */
function withHit(model, key, id, text) {
  const isMeant = (/** @type {any} */ hit) => hit.id === id && key === chatIn(model, hit);
  if (!model.search.found?.some(isMeant)) return model;
  const found = model.search.found.flatMap((hit) => (!isMeant(hit) ? hit : text === undefined ? [] : { ...hit, text }));
  return { ...model, search: { ...model.search, found } };
}

/** What remains of a deleted message, without any of its other properties. @param {Line} line @returns {Line} */
const stubOf = ({ index, id, user, at, room, member, replyTo, quote }) =>
  ({ index, id, user, at, room, member, replyTo, quote, text: '', deleted: true });

/** @param {Model} model @param {any} event @returns {Model | Result} */
function deleted(model, event) {
  const [key, id] = [chatIn(model, event), event.message];
  const next = revised(withHit(model, key, id), key, (line) => {
    if (line.id === id) return stubOf(line);
    return line.replyTo === id ? { ...line, quote: { user: line.quote?.user ?? '' } } : line;
  });
  const chat = model.chats[key];
  if (!chat?.unread) return next;
  const at = chat.lines.findIndex((line) => line.id === id);
  if (at < 0) return [next, [{ do: 'unread' }]];
  const newer = chat.lines.slice(at + 1).filter((line) => counts(model, line)).length;
  if (!counts(model, chat.lines[at]) || newer >= chat.unread) return next;
  const { mention } = newSince(next, next.chats[key].lines, chat.unread - 1);
  return withChat(next, key, { unread: chat.unread - 1, mention: callsMe(model, chat.lines[at]) ? Boolean(mention) : chat.mention });
}

/** @param {Model} model @param {any} event */
function edited(model, event) {
  const { message, text, at } = event;
  const key = chatIn(model, event);
  return revised(withHit(model, key, message, text), key, (line) => {
    if (line.id === message) return line.deleted ? line : { ...line, text, editedAt: at };
    return line.replyTo === message && line.quote?.text ? { ...line, quote: { ...line.quote, text } } : line;
  });
}

/** @param {Model} model @param {any} event @param {boolean} added */
const reacted = (model, event, added) =>
  withLines(model, chatIn(model, event), (line) => (line.id === event.message ? withReaction(line, event.emoji, event.from ?? event.user, added) : line));

/** The reader has read these messages on another device. @param {Model} model @param {Key} key @param {number} marker @returns {Model | Result} */
function readElsewhere(model, key, marker) {
  const chat = chatOf(model, key);
  if (!chat.unread) return model;
  const loaded = chat.live && (!chat.older || (chat.lines[0]?.index ?? Infinity) <= marker + 1);
  if (!loaded && (chat.lines.at(-1)?.index ?? Infinity) > marker) return [model, [{ do: 'unread' }]];
  const left = chat.lines.filter((line) => line.index > marker && counts(model, line));
  return withChat(model, key, { unread: left.length, mention: left.some((line) => callsMe(model, line)) });
}
