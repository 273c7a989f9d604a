// @ts-check
/** What the reader's actions and the nodes' answers change. Pure, like events.js and writing.js. */

import { onEvent, withoutKnown } from './events.js';
import { forgetAfter } from '../state/forget.js';
import { eventsAfter } from '../state/journal.js';
import { counts, isInRoom, replayed } from '../state/lines.js';
import { aboutRoom, chatOf, isOther, numberOf, reloaded, withChat, withPage, withoutPast, withoutSecrets } from '../state/model.js';
import { WRITING, lost, withoutLeft, withoutPassed } from '../composer/writing.js';
import { conversationOf, isGroup, keyIn, roomKey } from '../state/conversation.js';
import { MAIN, isOpen, openThread, startAt, turned, withPane } from '../state/panes.js';
import { followRenames, presentKey, withNameTaken } from '../rooms/renaming.js';
import { RECOUNT, withCounts } from '../reading/counts.js';
import { READING, withNewLine, withStart } from '../reading/screen.js';
import { goBack, withPlaces } from '../reading/places.js';
import { PREFERENCES, withLocalSaved, withoutLocal } from '../rooms/preferences.js';
import { roomFound, roomMissing } from '../rooms/archiving.js';
import { QUOTES } from '../messages/quotes.js';
import { withOpened, withoutErasedReplies } from '../threads/threads.js';
import { homeOf, isLimited } from '../accounts/limited.js';
import { PEOPLE } from '../accounts/directory.js';
import { GROUPS, PAGES, hasPaging, pagingGroups, reloadPages } from '../paging/pages.js';
import { adminApi } from '../api/admin-calls.js';

/**
 * @typedef {import('../state/model.js').Model} Model
 * @typedef {import('../state/model.js').Line} Line
 * @typedef {{do: string, [more: string]: any}} Command   run by effects.js
 * @typedef {[Model, Command[]]} Result
 * @typedef {{type: string, [more: string]: any}} Message
 * @typedef {Record<string, (model: Model, message: any) => Model | Result>} Handlers
 */

/** @param {Model} model @param {Message} message @param {Handlers} [own] those of a thread's pane, which come first @returns {Result} */
export function update(model, message, own) {
  const result = (own?.[message.type] ?? HANDLERS[message.type])(model, { pane: MAIN, ...message, chat: message.chat && presentKey(model, message.chat) });
  const [next, commands] = Array.isArray(result) ? result : [result, []];
  const [placed, loads] = withPlaces(model, next, message);
  return [placed, [...commands, ...loads]];
}

/** An invitation may already have opened a dialog. @param {Model} model @returns {Model} */
const withSignIn = (model) => ({ ...model, dialog: model.dialog ?? { kind: 'sign-in', ...(model.me?.ended && { name: model.me.name }) } });

/** @type {Handlers} */
const HANDLERS = {
  ...WRITING,
  ...READING,
  ...PREFERENCES,
  ...QUOTES,

  kept: (model, message) => withLocalSaved(/** @type {Result} */ (WRITING.kept(model, message))),
  become: (model, message) =>
    ({ .../** @type {Model} */ (WRITING.become(model, message)), newcomer: Boolean(message.me?.token) && model.dialog?.kind === 'register' }),

  set: (model, { change }) => ({ ...model, ...change }),

  events(model, { events }) {
    /** @type {Command[]} */ const commands = [];
    let next = model;
    for (const event of events) {
      const [after, more] = onEvent(next, event);
      next = after;
      commands.push(...more);
    }
    // A later event may have renamed the room that is to be read.
    const present = (/** @type {Command} */ command) => (/^(open|load)$/.test(command.do) ? { ...command, chat: presentKey(next, command.chat) } : command);
    return [withoutPassed(next), commands.map(present)];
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
    if (banned) return { ...withoutSecrets(model), notice: detail, dialog: model.dialog?.line ? null : model.dialog, link: { ...model.link, phase: 'connecting', banned } };
    // Nobody who is writing wants a dialog, unless they have followed a link.
    const next = { ...model, membersOnly: true };
    return model.me?.ended && !model.linked ? next : withSignIn(next);
  },

  cut: (model, { now }) =>
    model.link.phase === 'offline' ? model : { ...model, link: { ...model.link, phase: 'offline', since: now } },

  /** Retraces the jumps in a pane, and then the one that has led to its conversation. */
  back(model, message) {
    const { back, origin } = model.pane;
    if (message.pane !== MAIN || back.length || !origin) return goBack(model, message);
    const [there, commands] = update(model, { type: 'open', chat: origin.chat, thread: origin.thread });
    return [withPane(there, { origin: origin.origin, ...(origin.top && startAt(origin.top)) }), commands];
  },

  /** Opens a conversation, perhaps with a thread. A reply opens in its thread, with the conversation at the root. With `unread`, the reader's former place doesn't count. */
  open(model, message) {
    const { line, thread = line?.thread } = message;
    const reply = line?.thread ? line : null;
    const root = reply ? { id: reply.thread, index: reply.root?.index ?? reply.index } : line;
    const [next, commands] = shown(model, { ...message, line: root });
    if (!thread) return [openThread(next)?.covers ? withPane(next, { thread: null }) : next, commands];
    const [both, more] = withOpened(root ? withPane(next, { jump: { id: root.id, quiet: true } }) : next, thread, reply);
    return [both, [...commands, ...more]];
  },

  /** Opens a thread of the main pane's conversation, which stays where it is, or closes it. */
  thread(model, { thread, line, panel = model.panel }) {
    const next = { ...model, panel, admin: null, drawer: false };
    return thread ? withOpened(next, thread, line) : withPane(next, { thread: null });
  },

  /** Follows a link to a message. Before the first snapshot, that waits for it. */
  link(model, { index }) {
    const next = { ...model, linked: index };
    return model.membersOnly && !model.me?.token ? withSignIn(next) : [next, model.started ? [{ do: 'find-message', index }] : []];
  },

  'message-found'(model, { index, message, reason }) {
    if (index !== model.linked) return model;
    if (message) return update(model, { type: 'open', chat: keyIn(message, model.me?.name), line: message, thread: message.thread ?? (message.page && message.id), panel: model.panelCovers ? null : model.panel });
    if (reason || model.me?.token) return { ...model, linked: 0, notice: reason || 'That message was deleted, or you can’t read its conversation.' };
    // The link is followed again after signing in.
    return { ...withSignIn(model), notice: 'Sign in to read that message. It may also have been deleted.' };
  },

  'room-found'(model, { asked, room, since }) {
    const isCurrent = [conversationOf(asked).name, room?.name].every((name) => !name || eventsAfter(model, since, name)?.every(({ type }) => type !== 'room_topic'));
    if (!isCurrent) return [model, [{ do: 'find-room', chat: asked }]];
    return room ? roomFound(model, asked, room) : roomMissing(model, asked);
  },
  'room-created': (model, { name }) => withNameTaken(model, name),

  /** Takes a conversation off the list, where a number would keep it. */
  close(model, { chat }) {
    const known = chatOf(model, chat);
    const [read, markers] = /** @type {Result} */ (model.started && numberOf(model, known) ? READING['mark-read'](model, { chat, threads: true }) : [model, []]);
    const [next, commands] = chat === model.pane.chat ? update(read, { type: 'open', chat: homeOf(model, chat) }) : [read, []];
    /** @type {Model['closed']} */
    const closed = { ...next.closed, [chat]: Math.max(model.cursor, known.lastIndex) || true };
    return withLocalSaved([{ ...next, closed }, [...markers, ...commands]]);
  },

  loading: (model, { chat }) => withChat(model, chat, { loading: true }),

  /** A part of a conversation has been read. */
  page(model, page) {
    const { chat, place, more, edge } = page;
    const old = model.chats[chat];
    // The reader has left an archived room meanwhile.
    if (!old) return model;
    const lines = replayed(model, chat, page, isInRoom);
    // The stream leaves out a room that is neither open nor joined.
    const hasGap = model.personal && old.kind === 'room' && page.since < (old.joinIndex ?? (isOpen(model, chat) ? 0 : Infinity));
    if (!lines || hasGap || (edge && !old.lines.some(({ index }) => index === edge))) return reloaded(model, chat);
    const known = old.kind === 'direct' && page.conversationId ? withChat(model, chat, { conversationId: page.conversationId }) : model;
    // The stream reports when a room's name changes hands, but not when an account's does.
    if (isOther(old, page)) {
      if (old.kind === 'room') return model;
      // Nodes have refused the markers with the former id.
      const [next, commands] = reloaded(known, chat);
      return [next, [...commands, RECOUNT]];
    }
    const changed = withoutKnown(withChat(withoutErasedReplies(known, lines, page.since), chat, { ...withPage(old, place, lines, more), loading: false }), lines);
    if (!isOpen(model, chat)) return changed;
    const { start, atEnd } = model.pane;
    // A whole page of the reader's own messages may come before the first unread one.
    const isOpening = place === 'after' && more && start && !start.exact;
    if (isOpening && !lines.some((line) => counts(model, line))) return [changed, [{ do: 'load', chat, newer: true }]];
    // What a pane has shown isn't next to these lines.
    const replaced = place === 'latest' || place === 'around';
    // A reader at the end stays there. Page by page, a busy room would never be caught up with.
    const behind = place !== 'around' && !changed.chats[chat].live && atEnd;
    return [replaced ? withPane(changed, { screen: null }) : changed, behind ? [{ do: 'load', chat, latest: true }] : []];
  },

  /** There may be no such conversation, for example after a step back in the browser. */
  'page-failed'(model, { chat, gone, reason, since }) {
    const wanted = conversationOf(chat);
    if (gone && !eventsAfter(model, since, wanted.name)) return reloaded(model, chat);
    if (gone) return lost(model, chat, isGroup(wanted) ? reason : missingWords(model, wanted));
    return model.chats[chat] ? withChat(model, chat, { loading: false }) : model;
  },

  more(model, { newer = false }) {
    const chat = chatOf(model, model.pane.chat);
    const useful = newer ? !chat.live : chat.older;
    return chat.loading || chat.gone || !useful ? model : [model, [{ do: 'load', chat: chat.key, newer }]];
  },

  /** The rooms with their settings. */
  rooms(model, { rooms, since }) {
    if (eventsAfter(model, since)?.some(({ type }) => type.startsWith('room_')) ?? true) return [model, [{ do: 'rooms' }]];
    const listed = rooms.filter((/** @type {any} */ room) => presentKey(model, roomKey(room.name)) === roomKey(room.name) && !isOther(chatOf(model, roomKey(room.name)), room));
    const next = listed.reduce((/** @type {Model} */ rest, /** @type {any} */ room) => withChat(rest, roomKey(room.name), aboutRoom(room)), model);
    return [followRenames(next), Object.keys(next.chats).filter((key) => !model.chats[key]).map((chat) => ({ do: 'find-room', chat }))];
  },

  /** While no node answers, a form stays on the screen with what was typed. */
  loaded(model, { path, answer: { ok, data, passing, reason, isOlder, applied, since } }) {
    const known = model.data[path];
    // Without the list of people, nobody would be marked as external.
    const lacksPeople = path === PEOPLE && !ok;
    // Without the groups, nobody would be known to be on call.
    const lacksGroups = path === GROUPS && !ok && pagingGroups(model).length > 0;
    if (lacksPeople && !known) return model;
    // Health isn't part of the log, and matters most when nodes lag.
    const keeps = known && !known.problem && (passing || lacksPeople || lacksGroups || (isOlder && path !== adminApi.health().path));
    const found = keeps ? { ...known, outdated: reason || 'The node is catching up.' } : ok ? data : { problem: reason };
    const next = forgetAfter({ ...model, data: { ...model.data, [path]: path === PAGES && found === data ? { ...data, asOf: applied } : found } }, since);
    // A change of shift changes whose pages they are.
    if (path === GROUPS && JSON.stringify(found.groups) !== JSON.stringify(known?.groups)) return [next, reloadPages(next)];
    const readsGroups = path === PEOPLE && ok && (hasPaging(next) || pagingGroups(next).length > 0);
    const told = known?.people && !isLimited(model) && isLimited(next) ? { ...next, notice: 'Your account is now limited to the rooms in your list.' } : next;
    // The groups may have arrived first, and then won't change.
    const lacksPages = readsGroups && !hasPaging(model) && pagingGroups(model).length > 0;
    return [told, readsGroups ? [{ do: 'groups' }, ...(lacksPages ? reloadPages(next) : [])] : []];
  },

  /** Unread messages, as a node has counted them. */
  unread: withCounts,

  /** Opens a dialog, changes the open one, or closes it with null. */
  dialog: (model, { dialog }) => ({
    ...model,
    problem: dialog && !dialog.kind ? model.problem : '',
    dialog: dialog && !dialog.kind ? model.dialog && { ...model.dialog, ...dialog } : dialog,
  }),

  found(model, { text, found, more, append, problem = '', missingSince, stoppedEarly, since }) {
    if (text !== model.search.text) return model;
    // The cursor stays, so that the reader can try again.
    if (append && problem) return { ...model, search: { ...model.search, problem, busy: false } };
    const all = append ? [...(model.search.found ?? []), ...found] : found;
    return forgetAfter({ ...model, search: { ...model.search, found: all, more, problem, busy: false, missingSince, stoppedEarly } }, since);
  },

  search: (model, { text, more }) => {
    const search = { ...model.search, text, busy: text !== '', problem: '' };
    if (text === '') search.found = null;
    return [{ ...model, search }, text ? [{ do: 'search', text, before: more }] : []];
  },
};

/** @param {Model} model @param {import('../state/conversation.js').Conversation} conversation */
function missingWords(model, { kind, key, name }) {
  if (isLimited(model)) return kind === 'room' ? `You aren’t in a room ${key}.` : 'You can only write to people in your rooms.';
  return kind === 'room' ? `There is no room ${key}.` : `There is no account ${name}.`;
}

/** Shows a conversation: its first unread message, its end, or a given message. @param {Model} model @param {any} message @returns {Result} */
function shown(model, { chat, panel = model.panel, line = null, admin = null, unread = false }) {
  const same = isOpen(model, chat);
  const there = same ? model : withPane(entered(model, chat, line), { origin: line && !unread ? originOf(model.pane) : undefined });
  const listed = { ...withoutLocal(there, 'closed', chat), panel, admin, drawer: false, linked: 0 };
  const position = { jump: line && { id: line.id }, atEnd: !line && there.pane.atEnd, held: false, ...(line && { start: null, screen: null, top: line.index }) };
  const placed = withPane(listed, position);
  const opened = line || (same && !chatOf(model, chat).unread && !chatOf(model, chat).mentions) ? placed : withStart(placed);
  const known = !line || chatOf(there, chat).lines.some((other) => other.id === line.id);
  const commands = known ? (same && chatOf(model, chat).lines.length && !opened.pane.start ? [] : [{ do: 'open', chat }]) : [{ do: 'load', chat, around: line.index }];
  if (model.chats[chat]) return [opened, commands];
  return conversationOf(chat).kind === 'room' ? [opened, [...commands, { do: 'find-room', chat }]] : [withChat(opened, chat, {}), commands];
}

/** A page that starts at a link hasn't shown another conversation. @param {Model['pane']} pane */
const originOf = ({ chat, thread, top, atEnd, origin }) =>
  top === undefined ? undefined : { chat, thread: thread?.id, top: atEnd ? undefined : top, origin };

/** Turns a pane to another conversation. @param {Model} model @param {import('../state/conversation.js').Key} key @param {Line | null} line */
function entered(model, key, line) {
  const chat = chatOf(model, key);
  const { chat: left } = model.pane;
  const current = line && chat.joined !== false ? model : withoutPast(model, key);
  const there = withNewLine(withoutLeft(turned(current, key), left), key);
  const next = withPane(there, { called: numberOf(model, chat) > 0 });
  // A notice or a problem was about the conversation that is left.
  return next.chats[key] ? { ...withChat(next, key, { visit: next.pane.visit }), notice: '', problem: '' } : next;
}
