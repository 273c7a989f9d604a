// @ts-check
/** What the reader's actions and the nodes' answers change. Pure, like events.js and writing.js. */

import { onEvent, withoutKnown } from './events.js';
import { MOST_LINES, aboutRoom, chatOf, isWatching, withChat, withoutPast } from './model.js';
import { WRITING, lost, withoutLeft, withoutPassed } from '../composer/writing.js';
import { GENERAL, conversationOf, directKey, isGroup, roomKey } from './conversation.js';
import { MAIN, turned, withPane } from './panes.js';
import { followRenames, presentKey, withNameTaken } from '../rooms/renaming.js';
import { roomFound, roomMissing } from '../rooms/archiving.js';

/**
 * @typedef {import('./model.js').Model} Model
 * @typedef {import('./model.js').Line} Line
 * @typedef {{do: string, [more: string]: any}} Command   run by effects.js
 * @typedef {[Model, Command[]]} Result
 * @typedef {{type: string, [more: string]: any}} Message
 */

/** @param {Model} model @param {Message} message @returns {Result} */
export function update(model, message) {
  const result = HANDLERS[message.type](model, { pane: MAIN, ...message, chat: message.chat && presentKey(model, message.chat) });
  return Array.isArray(result) ? result : [result, []];
}

/** @type {Record<string, (model: Model, message: any) => Model | Result>} */
const HANDLERS = {
  ...WRITING,

  set: (model, { change }) => ({ ...model, ...change }),

  events(model, { events }) {
    /** @type {Command[]} */ const commands = [];
    let next = model;
    for (const event of events) {
      const [after, more] = onEvent(next, event);
      next = after;
      commands.push(...more);
    }
    return [withoutPassed(next), commands];
  },

  connected: (model, { node }) => ({
    ...model,
    membersOnly: false,
    proxyLogin: false,
    link: model.link.phase === 'offline' ? { ...model.link, phase: 'connecting', node } : model.link,
  }),

  /** A node sends no events: the session has ended, guests can't read this chat, or the reader is banned. */
  refused(model, { detail, banned = false, cluster = null }) {
    // Another chat at the same address has never known this session.
    const other = cluster && model.cluster && cluster !== model.cluster;
    if (model.me?.token) return [model, [{ do: 'end-session', detail: other ? '' : detail }]];
    if (banned) return { ...model, notice: detail };
    // An invitation has already opened a dialog. Nobody who is writing wants one.
    return { ...model, membersOnly: true, dialog: model.dialog ?? (model.me?.ended ? null : { kind: 'sign-in' }) };
  },

  cut: (model, { now }) =>
    model.link.phase === 'offline' ? model : { ...model, link: { ...model.link, phase: 'offline', since: now } },

  visible: (model, { visible }) => seen({ ...model, visible }),
  scrolled: (model, { pane, atEnd }) => (atEnd === model.panes[pane].atEnd ? model : seen(withPane(model, pane, { atEnd }))),

  /** Shows a conversation in a pane, which may be a new one: its end, or the line to which a search has led. */
  open(model, { pane, chat, panel = model.panel, line = null }) {
    const left = model.panes[pane]?.chat;
    const same = chat === left;
    const { [chat]: reopened, ...closed } = model.closed;
    const there = same ? model : withoutLeft(turned(line ? model : withoutPast(model, chat), pane, chat), left);
    const opened = withPane({ ...there, closed, panel, drawer: false, problem: '' }, pane, { jump: line && { id: line.id }, atEnd: !line && there.panes[pane].atEnd });
    const known = !line || chatOf(model, chat).lines.some((other) => other.id === line.id);
    const commands = known ? (same && chatOf(model, chat).lines.length ? [] : [{ do: 'open', chat }]) : [{ do: 'load', chat, around: line.index }];
    if (model.chats[chat]) return [opened, commands];
    return conversationOf(chat).kind === 'room' ? [opened, [...commands, { do: 'find-room', chat }]] : [withChat(opened, chat, {}), commands];
  },

  'room-found': (model, { asked, room }) => (room ? roomFound(model, asked, room) : roomMissing(model, asked)),
  'room-created': (model, { name }) => withNameTaken(model, name),

  'close-pane'(model, { pane }) {
    const { [pane]: closed, ...panes } = model.panes;
    return withoutLeft({ ...model, panes }, closed.chat);
  },

  mute(model, { chat, muted }) {
    const { [chat]: before, ...others } = model.muted;
    return { ...model, muted: muted ? { ...others, [chat]: true } : others };
  },

  /** Takes a conversation off the list. */
  close(model, { chat }) {
    const [next, commands] = chat === model.panes[MAIN].chat ? update(model, { type: 'open', chat: GENERAL }) : [model, []];
    return [{ ...next, closed: { ...next.closed, [chat]: true } }, commands];
  },

  loading: (model, { chat }) => withChat(model, chat, { loading: true, askedAt: chatOf(model, chat).lastIndex }),

  /** A part of a conversation has been read. */
  page(model, { chat, place, lines, more }) {
    const old = model.chats[chat];
    // The reader has left an archived room meanwhile.
    if (!old) return model;
    let next;
    if (place === 'before') {
      const first = old.lines[0]?.index ?? Infinity;
      const joined = [...lines.filter((/** @type {Line} */ line) => line.index < first), ...old.lines];
      const kept = joined.slice(0, Math.max(MOST_LINES, lines.length * 2));
      next = { lines: kept, older: more, live: old.live && kept.length === joined.length };
    } else if (place === 'after') {
      const last = old.lines.at(-1)?.index ?? 0;
      const joined = [...old.lines, ...lines.filter((/** @type {Line} */ line) => line.index > last)];
      const kept = joined.slice(-MOST_LINES);
      next = { lines: kept, older: old.older || kept.length < joined.length, live: !more };
    } else {
      next = { lines, older: more, live: place === 'latest' };
    }
    // Lines that arrived while the answer was on its way would leave a gap. The last index alone doesn't reveal one,
    // because in direct conversations it may belong to a reaction or a deleted message.
    const gap = next.live && old.lastIndex > old.askedAt && (next.lines.at(-1)?.index ?? 0) < old.lastIndex;
    const changed = withoutKnown(withChat(model, chat, { ...next, live: next.live && !gap, loading: false }), lines);
    return gap ? [changed, [{ do: 'load', chat, newer: true }]] : seen(changed);
  },

  /** There may be no such conversation, for example after a step back in the browser. */
  'page-failed': (model, { chat, gone, reason }) =>
    gone && chat !== GENERAL
      ? lost(model, chat, isGroup(conversationOf(chat)) ? reason : missingWords(conversationOf(chat)))
      : model.chats[chat] ? withChat(model, chat, { loading: false }) : model,

  more(model, { pane, newer = false }) {
    const chat = chatOf(model, model.panes[pane].chat);
    const useful = newer ? !chat.live : chat.older;
    return chat.loading || chat.gone || !useful ? model : [model, [{ do: 'load', chat: chat.key, newer }]];
  },

  latest: (model, { pane }) => {
    const chat = chatOf(model, model.panes[pane].chat);
    const next = withPane(model, pane, { atEnd: true, jump: null });
    return chat.live ? seen(next) : [next, [{ do: 'load', chat: chat.key, latest: true }]];
  },

  /** The rooms with their settings. The list may be older than an event that has renamed or archived one of them. */
  rooms(model, { rooms }) {
    const listed = rooms.filter((/** @type {any} */ { name }) => presentKey(model, roomKey(name)) === roomKey(name));
    const next = listed.reduce((/** @type {Model} */ rest, /** @type {any} */ room) => withChat(rest, roomKey(room.name), aboutRoom(room)), model);
    return [followRenames(next), Object.keys(next.chats).filter((key) => !model.chats[key]).map((chat) => ({ do: 'find-room', chat }))];
  },

  /** Unread messages, as a node has counted them. */
  unread: (model, { cursor, rooms, dms }) =>
    [...rooms.map((/** @type {any} */ one) => [roomKey(one.room), one]), ...dms.filter((/** @type {any} */ one) => !one.gone).map((/** @type {any} */ one) => [presentKey(model, directKey(one.user)), one])]
      .reduce((next, [key, { unread }]) => {
        const chat = next.chats[key];
        if (!chat) return next;
        const later = chat.lines.filter((/** @type {Line} */ line) => line.index > cursor && line.user !== model.me?.name && !line.deleted).length;
        return withChat(next, key, { unread: unread + later, countedTo: Math.max(cursor, chat.countedTo), mention: chat.mention && unread + later > 0 });
      }, model),

  mentioned: (model, { chat }) => (chatOf(model, chat).unread > 0 ? withChat(model, chat, { mention: true }) : model),

  /** Opens a dialog, changes the open one, or closes it with null. */
  dialog: (model, { dialog }) => ({
    ...model,
    problem: dialog && !dialog.kind ? model.problem : '',
    dialog: dialog && !dialog.kind ? model.dialog && { ...model.dialog, ...dialog } : dialog,
  }),

  found(model, { text, found, more, append, problem = '', missingSince }) {
    if (text !== model.search.text) return model;
    const all = append ? [...(model.search.found ?? []), ...found] : found;
    return { ...model, search: { ...model.search, found: all, more, problem, busy: false, missingSince } };
  },

  search: (model, { text, more }) => {
    const search = { ...model.search, text, busy: text !== '', problem: '' };
    if (text === '') search.found = null;
    return [{ ...model, search }, text ? [{ do: 'search', text, before: more }] : []];
  },
};

/** @param {import('./conversation.js').Conversation} conversation */
const missingWords = ({ kind, key, name }) => (kind === 'room' ? `There is no room ${key}.` : `There is no account ${name}.`);

/** Whatever the reader sees now is read. @param {Model} model @returns {Result} */
function seen(model) {
  /** @type {Command[]} */ const commands = [];
  let next = model;
  for (const pane of Object.values(model.panes)) {
    const chat = chatOf(next, pane.chat);
    const index = chat.lines.at(-1)?.index ?? chat.lastIndex;
    // An empty conversation whose messages haven't come yet isn't read.
    if (!isWatching(next, chat.key) || !chat.lines.length && chat.older !== false) continue;
    if (index > (next.marks[chat.key] ?? 0)) next = { ...next, marks: { ...next.marks, [chat.key]: index } };
    if (chat.unread === 0) continue;
    next = withChat(next, chat.key, { unread: 0, mention: false });
    commands.push({ do: 'mark-read', chat: chat.key, index });
  }
  return [next, commands];
}
