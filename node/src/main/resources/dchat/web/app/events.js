// @ts-check
/** What an event from a node changes. Pure: returns the next model and the commands to run. */

import { MOST_LINES, MOST_LINES_IN_BACKGROUND, NO_SEARCH, aboutRoom, chatOf, isFollowed, isModerator, newChat, numberOf, reloaded, withChat, withoutThreads } from '../state/model.js';
import { quotesAfter } from '../messages/quotes.js';
import { roleWords } from '../messages/text.js';
import { RECOUNT, countedHere, withArrival, withChange, withCounts } from '../reading/counts.js';
import { withStart } from '../reading/screen.js';
import { joined, withLocalSaved, withReturned } from '../rooms/preferences.js';
import { findMissing, goneWords, hasText, lost, placed, withConfirmation } from '../composer/writing.js';
import { GENERAL, conversationOf, roomKey } from '../state/conversation.js';
import { forget, singleCopies } from '../state/forget.js';
import { recorded } from '../state/journal.js';
import { asLine, changedBy, chatIn, isInRoom } from '../state/lines.js';
import { isOpen, openThread, turned, withPane, withThread } from '../state/panes.js';
import { api } from '../api/calls.js';
import { followRenames, withNameTaken, withRenamed } from '../rooms/renaming.js';
import { withArchived } from '../rooms/archiving.js';
import { withEditedReply, withReply, withSummary } from '../threads/threads.js';
import { PEOPLE } from '../accounts/directory.js';
import { PAGES, pagesAfter, reloadPages, withoutTakenNotice } from '../paging/pages.js';
import { homeOf } from '../accounts/limited.js';
/** @import { Key } from '../state/conversation.js' */
/** @import { StreamEvent } from '../api/stream.js' */

/**
 * @typedef {import('../state/model.js').Model} Model
 * @typedef {import('../state/model.js').Chat} Chat
 * @typedef {import('../state/model.js').Line} Line
 * @typedef {import('./update.js').Result} Result
 */

/** So many messages fill a screen. */
const SCREENFUL = 40;

/** @param {Model} model @param {StreamEvent} event @returns {Result} */
export function onEvent(model, event) {
  const result = HANDLERS[event.type]?.(model, event.data, event) ?? model;
  const [next, commands] = Array.isArray(result) ? result : [result, []];
  return [event.id === null ? next : { ...next, cursor: event.id, journal: recorded(next.journal, event), quotes: quotesAfter(next.quotes, event) }, commands];
}

/** @type {Record<string, (model: Model, data: any, event: StreamEvent) => Model | Result>} */
const HANDLERS = {
  snapshot,
  cluster,
  chat: arrived,
  dm: arrived,
  room_add(model, { id, index, room, user, member, conversationId: stated }) {
    const key = roomKey(room);
    const known = chatOf(model, key);
    // A room that was restored, or to which the reader was added, may belong to someone else, or be archived.
    const isNew = !id.startsWith('room ');
    // A resumed stream lacks the id of a room that was erased since. No other room has this one.
    const conversationId = stated ?? (isNew && model.chats[GENERAL]?.conversationId !== undefined ? index : undefined);
    const isSame = !known.gone && (known.conversationId ?? conversationId) === conversationId;
    // Whether others are in a new room is the chat's policy, which the next counts reveal.
    const own = isNew && member && user === model.me?.name;
    const chat = {
      ...(isSame ? known : newChat(key)),
      conversationId,
      ...(model.personal && { joined: own || (known.joined ?? false), added: !own || index <= model.countedAt }),
      ...(isNew && { owner: member ? user : `~${user}` }),
    };
    const [freed, earlier] = withNameFreed(model, room);
    const [next, commands] = reloaded({ ...freed, chats: { ...freed.chats, [key]: chat }, ...(!isNew && index && { preferencesAt: index }) }, key);
    // Nodes have refused markers while the room was deleted.
    const isRestored = known.gone && conversationId !== undefined && known.conversationId === conversationId;
    return recounted([next, [...earlier, ...commands, ...(isRestored ? unconfirmed(known, index) : []), ...(isNew ? [] : [{ do: 'rooms' }, { do: 'find-room', chat: key }])]]);
  },
  room_change(model, { index, room, renamedFrom, archived, conversationId }, event) {
    const key = roomKey(room);
    if (!renamedFrom && archived === undefined) return recounted(changedRoom(model, key));
    const [freed, earlier] = renamedFrom ? withNameFreed(model, room, renamedFrom) : [model, []];
    const named = renamedFrom ? withRenamed(freed, renamedFrom, room) : model;
    // A node that was ahead of the stream may have denied that there is a room with the former name.
    if (renamedFrom && (named.chats[key]?.gone || !named.chats[key])) {
      const [found, commands] = /** @type {Result} */ (HANDLERS.room_add(named, { id: 'room ', room, conversationId }, event));
      return [found, [...earlier, ...commands]];
    }
    // A page that is on its way has the former name, and a pane may still show a deleted room with the new one.
    const [current, loads] = renamedFrom && (named.chats[key].loading || isOpen(model, key)) ? reloaded(named, key) : [named, []];
    // So has a marker. After this index, the name and what was read under it may belong to another room.
    const markers = renamedFrom ? unconfirmed(chatOf(current, key), index) : [];
    const next = archived === undefined ? current : withArchived(current, key, archived);
    return [next, [...earlier, ...loads, ...markers, { do: 'rooms' }, ...(model.personal || archived === false ? [{ do: 'unread' }] : [])]];
  },
  room_delete: (model, { room }) => recounted([lost(model, roomKey(room), goneWords(roomKey(room))), []]),
  room_topic: (model, { room, topic }) => withChat(model, roomKey(room), { topic }),
  message_delete: revised,
  message_edit: revised,
  message_change: withRevisedLines,
  reaction_add: withLines,
  reaction_delete: withLines,
  dm_delete: revised,
  dm_edit: revised,
  dm_reaction_add: withLines,
  dm_reaction_delete: withLines,
  erased: (model, { messageIndexes: indexes }) =>
    [model, [{ do: 'recheck', indexes }, ...(indexes ? recountAfter(model, indexes) : [{ do: 'rooms' }, { do: 'people' }, { do: 'unread' }])]],
  /** The stream has resumed without the events that nodes don't store. */
  missed: (model) => [model, [{ do: 'recheck', isMissed: true }]],
  read(model, data, event) {
    const [next, commands] = withChange(model, data, event);
    return [next, [...commands, ...checkReminders(model)]];
  },
  preferences: (model, { index }) => [{ ...model, preferencesAt: index }, [RECOUNT, ...reloadPages(model), ...checkReminders(model)]],
  reminder: (model, event) => [model, [{ do: 'remind', ...event }, RECOUNT]],
  typing(model, event) {
    const user = event.from ?? event.user;
    const key = chatIn(model, event);
    const chat = model.chats[key];
    if (!chat || user === model.me?.name) return model;
    return withChat(model, key, { typing: { ...chat.typing, [user]: model.now } });
  },
  'thread-typing'(model, event) {
    const thread = openThread(model);
    const isHere = thread?.id === event.thread && chatIn(model, event) === model.pane.chat;
    if (!isHere || event.user === model.me?.name) return model;
    return withThread(model, { typing: { ...thread?.typing, [event.user]: model.now } });
  },
  role: (model, { role }) => [{
    ...model,
    notice: roleWords(role),
    data: { ...model.data, [api.me().path]: { ...model.data[api.me().path], role } },
  }, rights(model)],
  people: (model, { authors }) => [model, [{ do: 'people' }, ...rights(model), ...(authors ? [{ do: 'recheck', keepsTexts: true }, { do: 'unread' }] : [])]],
  reports: (model, { index, added }) => ({ ...model, reportsAt: index, ...(added && isModerator(model) && { notice: 'A message was reported. See Admin > Reports.' }) }),
  access: (model) => [model, [{ do: 'policy' }]],
  // A banned guest keeps the name, so that the next stream is refused.
  'session-ended': (model, { code, detail }) =>
    [model, [code === 'banned' && !model.me?.token ? { do: 'restart' } : { do: 'end-session', detail }]],
};

/** Another device may have read a reminder. @param {Model} model */
const checkReminders = (model) => (model.reminders.length ? [{ do: 'check-reminders' }] : []);

/** Unread messages expire, too. @param {Model} model @param {number[]} indexes */
const recountAfter = (model, indexes) =>
  (Object.values(model.chats).some((chat) => indexes.some((index) => chat.unreadIndexes.includes(index))) ? [{ do: 'unread' }] : []);

/** Sends a marker again that no node has confirmed. @param {Chat} chat @param {number} upTo */
const unconfirmed = ({ key, conversationId, seenTo }, upTo) =>
  (seenTo ? [{ do: 'mark-read', chat: key, conversationId, index: Math.min(seenTo, upTo) }] : []);

/** Roles and groups decide who may post in some rooms. @param {Model} model */
const rights = (model) => (Object.values(model.chats).some((chat) => chat.mayPost !== undefined) ? [{ do: 'rooms' }] : []);

/** A room's change may change who is in it. @param {Result} result @returns {Result} */
const recounted = ([model, commands]) => [model, model.personal ? [...commands, { do: 'unread' }] : commands];

/**
 * A room takes a name. If that was another room's former name, responses for that room may have gone astray.
 *
 * @param {Model} model @param {string} name @param {string} [taker] the room's name until now @returns {Result}
 */
function withNameFreed(model, name, taker) {
  const former = Object.values(model.chats).find((chat) => chat.formerNames?.includes(name) && chat.name !== taker);
  return former ? reloaded(withNameTaken(model, name), former.key) : [model, []];
}

/** Settings have changed, or old messages were imported, which the stream doesn't send. @param {Model} model @param {Key} key @returns {Result} */
function changedRoom(model, key) {
  const chat = model.chats[key];
  if (!chat) return [model, [{ do: 'rooms' }]];
  const next = withChat(model, key, chat.lines.length ? { live: false } : { older: true });
  const load = { do: 'load', chat: key, ...(chat.lines.length ? { newer: true } : { latest: true }) };
  return [next, [{ do: 'rooms' }, ...(isOpen(model, key) ? [load] : [])]];
}

/**
 * Everything from one moment: the beginning of a stream, or a change of the reader's limit.
 *
 * @param {Model} model @param {any} data @returns {Result}
 */
function snapshot(model, { cursor, clusterId, rooms, lines, unread }) {
  /** @type {Record<string, Chat>} */ const chats = {};
  const marks = { ...model.marks };
  for (const room of rooms) {
    const { name } = room;
    const key = roomKey(name);
    const all = lines.filter((/** @type {any} */ line) => line.type === 'chat' && line.room === name);
    const own = all.filter(isInRoom);
    const chat = { ...newChat(key), ...aboutRoom(room), lines: own, lastIndex: own.at(-1)?.index ?? 0 };
    // Guests' read positions are only known in this browser. What was there before the first visit isn't new.
    chats[key] = unread ? chat : { ...chat, ...countedHere(model, chat, (marks[key] ??= cursor)) };
    // Replies have taken the place of the room's messages, so a page is read when it is opened.
    if (own.length < Math.min(all.length, SCREENFUL)) chats[key].lines = [];
  }
  // Only a copy of the chat, such as a restored backup, knows this session. So the texts were meant for it.
  const same = model.me?.token && model.cluster && model.cluster !== clusterId;
  const outbox = same ? model.outbox.map((line) => (line.cluster === model.cluster ? { ...line, cluster: clusterId } : line)) : model.outbox;
  // The account may have been limited. Search results are dropped, and saved messages are read again.
  const hasLostRoom = model.started && Object.values(model.chats).some(({ kind, key, gone, archived }) => kind === 'room' && !gone && !archived && !chats[key]);
  const lists = hasLostRoom && { search: { ...NO_SEARCH, text: model.search.text }, preferencesAt: cursor };
  const kept = forget(model, (key) => key[0] === '#' && model.chats[key] && !model.chats[key].archived && !chats[key]);
  const fresh = { ...withoutThreads(kept), ...lists, chats, marks, cursor, quotes: new Map(), journal: { from: cursor, events: [] }, outbox, cluster: clusterId, countedAt: 0, copiedAt: 0, started: false };
  const [counted] = unread ? withCounts(fresh, { cursor, ...unread }) : [fresh];
  const next = followRenames({ ...counted, started: true });
  const listed = placed(next.chats[next.pane.chat] ? next : withUnlisted(next, next.pane.chat, model));
  const { chat, start, atEnd } = listed.pane;
  const reset = withPane(listed, { screen: null, noted: null, called: numberOf(listed, chatOf(listed, chat)) > 0 });
  const whole = start?.exact ? reset : withStart(withPane(reset, { start: null, atEnd: atEnd || Boolean(start) }));
  const opening = { do: whole.chats[chat] ? 'open' : 'find-room', chat };
  const linked = model.linked ? [{ do: 'find-message', index: model.linked }] : [];
  // The list may be older than the snapshot, and no event reports what has changed in between.
  const people = model.data[PEOPLE] ? [{ do: 'people' }] : [];
  const indexes = singleCopies(whole).flatMap(({ message }) => message.index ?? []);
  const copies = indexes.length ? [{ do: 'recheck', indexes }] : [];
  return withLocalSaved([
    withoutKnown(whole, lines),
    [opening, ...findMissing(whole), { do: 'know-cluster', id: clusterId }, { do: 'deliver' }, ...linked, ...people, ...copies, ...reloadPages(model)],
  ]);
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
  if (!direct && chat !== GENERAL) return next;
  const home = homeOf(next);
  return turned(withChat(next, home, {}), home);
}

/** @param {Model} model @param {any} data @returns {Result} */
function cluster(model, { leader, term, node, nodes: members, publicNodes, clusterId, commitIndex = Infinity, behind, atRisk }) {
  // A node that has restarted without its peers knows only its own name.
  const nodes = publicNodes ? [...new Set([...(leader ? [] : model.link.urls), ...publicNodes])] : members;
  const phase = leader ? 'live' : 'electing';
  const stale = behind !== undefined;
  const since = phase === model.link.phase && stale === model.link.stale ? model.link.since : model.now;
  const other = model.started && clusterId && clusterId !== model.cluster;
  return [
    { ...model, ...('banned' in model.link && { notice: '' }), link: { phase, since, node, leader: leader ?? '', term, urls: nodes, stale, ...(atRisk && { atRisk }) } },
    [
      { do: 'know-nodes', nodes, ...(publicNodes && { named: true }) },
      ...(other ? [{ do: 'restart' }] : []),
      // This node may be late, or the chat was restored from a backup.
      ...(leader && commitIndex < model.cursor ? [{ do: 'check-position' }] : []),
    ],
  ];
}

/** A new message, from someone else or from the reader. @param {Model} model @param {any} message @returns {Result} */
function arrived(model, message) {
  const [key, line] = [chatIn(model, message), asLine(message)];
  const [next, commands] = withReply(isInRoom(line) ? arrivedInRoom(model, key, line) : [withoutKnown(model, [line]), []], key, line);
  return [withReturned(withoutTakenNotice(next, line), key, line.index), [...commands, ...pagesAfter(next, line)]];
}

/** @param {Model} model @param {Key} key @param {Line} line @returns {Result} */
function arrivedInRoom(model, key, line) {
  const chat = chatOf(model, key);
  if (line.index <= Math.min(chat.lastIndex, chat.lines.at(-1)?.index ?? 0)) return [withoutKnown(model, [line]), []];
  // It may have been read from the history a moment ago.
  const grows = chat.live && isFollowed(model, chat) && line.index > (chat.lines.at(-1)?.index ?? 0);
  const most = isOpen(model, key) ? MOST_LINES : MOST_LINES_IN_BACKGROUND;
  const lines = grows ? trimmed([...chat.lines, line], most) : chat.lines;
  const change = {
    typing: { ...chat.typing, [line.user]: 0 },
    lines,
    older: chat.older || (grows && lines.length <= chat.lines.length),
    lastIndex: line.index,
    // A resumed stream has a private room's messages before the event that adds the reader again.
    gone: line.room && chat.gone,
    ...(line.room && model.personal && (!model.chats[key] || chat.gone) && { added: true }),
  };
  const next = withoutKnown(withChat(model, key, change), [line]);
  if (line.user !== model.me?.name || !model.outbox.some(({ id }) => id === line.id)) return withArrival(next, key, line);
  // Writing in a room joins it. The rest of this batch may still leave it out, so the real join has to reload it.
  return joined(isFollowed(model, chat) ? next : withChat(next, key, { joinIndex: line.index }), key);
}

/** @param {Line[]} lines @param {number} most */
const trimmed = (lines, most) => (lines.length > most * 1.2 ? lines.slice(-most) : lines);

/** A line that everybody sees needn't wait in the outbox. @param {Model} model @param {{id: string}[]} lines @returns {Model} */
export function withoutKnown(model, lines) {
  const ids = new Set(lines.map((line) => line.id));
  const known = model.outbox.filter((line) => ids.has(line.id));
  return known.length
    ? { ...known.reduce(withConfirmation, model), outbox: model.outbox.filter((line) => !ids.has(line.id)) }
    : model;
}

/** @param {Model} model @param {any} data @param {StreamEvent} event @returns {Model} */
function withLines(model, data, event) {
  const key = chatIn(model, data);
  const change = (/** @type {Line} */ line) => changedBy(line, event);
  const thread = key === model.pane.chat && openThread(model);
  const next = thread && thread.root ? withThread(model, { root: change(thread.root), lines: thread.lines.map(change) }) : model;
  return model.chats[key] ? withChat(next, key, { lines: model.chats[key].lines.map(change) }) : next;
}

/** The same for a change that the list of pins may show, even if the message isn't loaded. @type {typeof withLines} */
function withRevisedLines(model, data, event) {
  const chat = model.chats[chatIn(model, data)];
  return chat ? withChat(withLines(model, data, event), chat.key, { revision: (chat.revision ?? 0) + 1 }) : model;
}

/** Corrects a search result, or drops all copies of a message that has no text. @param {Model} model @param {Key} key @param {string} id @param {string} [text] @returns {Model} */
function withHit(model, key, id, text) {
  if (text === undefined) return forget(model, (chat, message) => chat === key && message.id === id);
  const isMeant = (/** @type {any} */ hit) => hit.id === id && key === chatIn(model, hit);
  if (!model.search.found?.some(isMeant)) return model;
  const found = model.search.found.map((hit) => (isMeant(hit) ? { ...hit, text } : hit));
  return { ...model, search: { ...model.search, found } };
}

/** A message was edited or deleted. @param {Model} model @param {any} data @param {StreamEvent} event @returns {Result} */
function revised(model, data, event) {
  const key = chatIn(model, data);
  const next = withSummary(withEditedReply(model, key, data), data.root);
  const [after, commands] = withChange(withRevisedLines(withHit(next, key, data.message, data.text), data, event), data, event);
  // A page has left the list with its newest message, but an earlier one may keep it open.
  return [after, after.data[PAGES] === model.data[PAGES] ? commands : [...commands, { do: 'pages', own: true }]];
}
