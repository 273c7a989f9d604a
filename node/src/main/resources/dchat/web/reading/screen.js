// @ts-check
/**
 * Where a conversation opens, and what counts as read. Pure.
 *
 * @import { Key } from '../state/conversation.js'
 * @import { Chat, Model } from '../state/model.js'
 * @import { Pane } from '../state/panes.js'
 * @import { Command, Result } from '../app/update.js'
 */

import { chatOf, isLooking, threadsCalling, withChat } from '../state/model.js';
import { MAIN, draftKey, isOpen, threadPane, withPane, withThread } from '../state/panes.js';
import { withKnown, withoutRead } from '../threads/threads.js';
import { covers, readUpTo, withMarkerBack } from './counts.js';
import { overlookedIn } from './overlooked.js';
import { isOriginal, unreadAfter, unreadSets } from './unread.js';
import { counts, reaches } from '../state/lines.js';

/** The position of a pane or thread that opens at an unread message. @param {number} index */
export const readingFrom = (index) => ({ start: { index }, atEnd: false, jump: null, screen: null, held: false });

/** The position of a pane or thread that goes to overlooked messages. @param {import('./overlooked.js').Overlooked} overlooked */
export const goingTo = ({ after }) => ({ ...readingFrom(after + 1), overlooked: { after, isKnown: true } });

/** Turns a pane to the first mention, or to an earlier unread message. @param {Model} model @returns {Model} */
export function withStart(model, onlyMentions = false) {
  const chat = chatOf(model, model.pane.chat);
  const unread = chat.unread && !onlyMentions ? chat.marker + 1 : Infinity;
  const index = Math.min(unread, chat.firstMention || Infinity);
  if (index === Infinity) return model;
  return withPane(withNewLine(model, chat.key), {
    ...readingFrom(index),
    ...(onlyMentions && { start: { index, mention: true } }),
  });
}

/** Puts the line "New" above what is unread now. @param {Model} model @param {Key} key */
export const withNewLine = (model, key) =>
  model.chats[key]?.unread ? withChat(model, key, { newAfter: model.chats[key].marker, awaitsPaint: false }) : model;

/** Returns the index around which messages have to be loaded before a conversation can open. @param {Model} model @param {Key} key */
export function missingStart(model, key) {
  const chat = chatOf(model, key);
  const isLoaded = (/** @type {number} */ index) =>
    covers(chat, index - 1) && (chat.live || (chat.lines.at(-1)?.index ?? 0) >= index);
  const { start } = model.pane;
  return isOpen(model, key) && start && !isLoaded(start.index) ? start.index : undefined;
}

/** Whether there are unread messages above what a pane has shown. @param {Model} model @param {Chat} chat @param {Pane} pane */
export function hasSkipped(model, chat, { screen }) {
  const read = chat.marker;
  if (!chat.unread || !screen) return false;
  // A mention from before the reader joined lies below the marker.
  if (chat.mentionItems.some((item) => item.index < screen.from && (isOriginal(item) || item.isPlaceholder)))
    return true;
  if (screen.from <= read + 1) return false;
  const isSkipped = (/** @type {Chat['lines'][0]} */ line) =>
    line.index > read && line.index < screen.from && counts(model, line);
  return !covers(chat, read) || chat.lines.some(isSkipped);
}

/** Whether read messages lie between a pane's screen and the unread ones below. @param {Chat} chat @param {Pick<Pane, 'screen'>} pane */
export const hasUnreadFarBelow = ({ unread, marker, live, lines }, { screen }) =>
  Boolean(
    unread &&
    screen &&
    marker > screen.to &&
    (!live || lines.some(({ index }) => index > screen.to && index <= marker)),
  );

/** Whether the first unread mention lies outside of what a pane has shown. @param {Chat} chat @param {Pane} pane */
export function hasMentionAway({ mentions, mentionItems, firstMention }, { screen, noted }) {
  const { from = 0, to = Infinity } = screen ?? {};
  return mentions > 0 && !noted?.includes(mentionItems[0].index) && (firstMention < from || firstMention > to);
}

/**
 * Returns how far the marker may move. It stands for all messages before it, so it never passes a mention or a direct
 * message that wasn't shown. It passes other messages once the reader has reached the end.
 *
 * @param {Model} model @param {Chat} chat @param {Pane} pane
 */
export function readableTo(model, chat, pane) {
  const { from = 0, to = 0 } = pane.screen ?? {};
  if (!hasSkipped(model, chat, pane)) return to;
  // The key or click that has brought the reader back may be about to leave the conversation, and so may a command.
  if (model.returning || isTypingCommand(model)) return 0;
  // Only a room's mentions are known without their messages, and only up to the stream's position.
  const isListed = model.personal && pane.id === MAIN;
  if (chat.kind === 'direct' || !reachesEnd(chat, to) || !(isListed || covers(chat, chat.marker))) return 0;
  const mentions = isListed
    ? chat.mentionItems.filter((item) => isOriginal(item) || item.isPlaceholder)
    : chat.lines.filter((line) => line.index > chat.marker && reaches(model, line));
  return Math.min(to, model.cursor, ...mentions.map(({ index }) => (index < from ? index - 1 : to)));
}

/** @param {Model} model */
const isTypingCommand = ({ drafts, pane }) =>
  [MAIN, threadPane(pane.thread?.id ?? '')].some((id) =>
    /^\/\w*(\s|$)/.test(drafts[draftKey(pane.chat, id)]?.text ?? ''),
  );

/** @param {Chat} chat @param {number} index */
const reachesEnd = (chat, index) => chat.live && index >= (chat.lines.at(-1)?.index ?? 0);

/**
 * Reads the items that a pane shows and no marker has read. Returns the pane's new `noted`, and the request.
 *
 * @param {Model} model @param {Chat} chat @param {Pick<Pane, 'screen' | 'top' | 'bottom' | 'noted'>} pane @returns {[number[], Command] | []}
 */
export function shownItems(model, chat, { screen, top = 0, bottom = 0, noted }) {
  if (!model.personal || !chat.mentions || !screen) return [];
  // A message that the reader has scrolled past may have been edited since.
  const from = Math.max(top, screen.from);
  const shown = chat.lines.filter((line) => line.index >= from && line.index <= bottom && reaches(model, line));
  const messages = shown.map(({ index }) => index);
  const items = chat.mentionItems
    .filter(({ index, messageIndex }) => !messageIndex || (index <= model.cursor && messages.includes(messageIndex)))
    // A placeholder may stand for any shown message, also after another edit.
    .flatMap(({ index, isPlaceholder }) => (isPlaceholder ? [-index, -model.activityAt, ...messages] : index))
    .filter((index) => !noted?.includes(index));
  return items.length ? [[...(noted ?? []), ...new Set(items)], { do: 'read-items', chat: chat.key, messages }] : [];
}

/** @param {Model} model @param {Key} key @param {number} index */
const withRead = (model, key, index) => withChat(model, key, { ...readUpTo(chatOf(model, key), index), seenTo: index });

/** Notes whether a change has read messages that weren't shown. @param {Model} before @param {Result} result @returns {Result} */
export function withOverlooked(before, [next, commands]) {
  const { pane } = before;
  const overlooked = overlookedIn(before, chatOf(before, pane.chat), pane, chatOf(next, pane.chat).marker);
  return [overlooked === pane.overlooked ? next : withPane(next, { overlooked }), commands];
}

/** Marks as read what the reader sees now. @param {Model} model @returns {Result} */
const seen = (model) => (isLooking(model) ? withOverlooked(model, readScreen(model)) : [model, []]);

/** @param {Model} model @returns {Result} */
function readScreen(model) {
  /** @type {Command[]} */ const commands = [];
  let next = model;
  const { pane } = model;
  const chat = model.chats[pane.chat];
  if (!chat || !pane.screen || pane.held || pane.start) return [model, []];
  const { key, awaitsPaint } = chat;
  const to = readableTo(model, chat, pane);
  const isAtEnd = reachesEnd(chat, pane.screen.to);
  const skips = hasSkipped(model, chat, pane);
  if (awaitsPaint && isAtEnd && skips) next = withNewLine(next, key);
  // No event reports that a message has expired.
  const isExpired = isAtEnd && (!skips || (to > 0 && to === pane.screen.to)) && chat.unreadIndexes[0] <= model.cursor;
  const moves = chat.unread > 0 && (to > chat.marker || isExpired) && !chat.added;
  if (moves && (chat.joined === false || chat.joining)) {
    // Another device may have joined this room, and then a stored marker would pass messages that weren't counted.
    const { marker, unreadIndexes } = readUpTo(chat, isExpired ? model.cursor : Math.min(to, model.cursor));
    if (marker > chat.marker || unreadIndexes.length < chat.unread)
      next = withChat(next, key, { marker, ...unreadSets(unreadIndexes, chat.mentionItems) });
  } else if (moves) {
    next = withRead(isExpired ? withChat(next, key, unreadAfter(chat, model.cursor)) : next, key, to);
    commands.push({ do: 'mark-read', chat: key, index: to, ...(awaitsPaint && !chat.mentions && { calm: true }) });
  }
  if (awaitsPaint && isAtEnd && !skips) next = withChat(withNewLine(next, key), key, { awaitsPaint: false });
  if ((moves || !chat.unread) && to > (next.marks[key] ?? 0)) next = { ...next, marks: { ...next.marks, [key]: to } };
  const [noted, request] = shownItems(next, next.chats[key], pane);
  return request ? [withPane(next, { noted }), [...commands, request]] : [next, commands];
}

/**
 * Returns the position after a timeline's report, or null if it is the same. What the reader scrolls past was on the
 * screen, but not what the page or a key such as End has moved over. If the first message is `clipped`, its words
 * begin above the screen, and it counts only if the reader has scrolled across it.
 *
 * @param {Pick<Pane, 'atEnd' | 'screen' | 'start' | 'top' | 'bottom'>} old @param {any} report @param {Chat['lines']} lines
 * @returns {Pick<Pane, 'atEnd' | 'screen' | 'start' | 'top' | 'bottom'> | null}
 */
export function scrolledTo(old, { atEnd = old.atEnd, shown, clipped, moved, started }, lines) {
  const { from = 0, to = 0 } = old.screen ?? {};
  const last = clipped && shown.from > to ? (old.bottom ?? to) : to;
  const isSkipped = (/** @type {{index: number}} */ { index }) =>
    (index > last && index < shown.from) || (index > shown.to && index < from && index !== old.top);
  // A flood of messages can push out those between the two positions.
  const isDropped = shown?.from > to && lines[0]?.index > to;
  const before = moved || isDropped || (shown && lines.some(isSkipped)) ? null : old.screen;
  const { from: top, to: bottom } = shown ?? {};
  const legible = clipped ? { from: top + 1, to: bottom } : (shown ?? null);
  const screen =
    shown && before ? { from: Math.min(legible.from, before.from), to: Math.max(bottom, before.to) } : legible;
  const start = started === old.start ? null : old.start;
  const isSame =
    atEnd === old.atEnd && start === old.start && screen?.from === old.screen?.from && screen?.to === old.screen?.to;
  return isSame && top === old.top && bottom === old.bottom ? null : { atEnd, screen, start, top, bottom };
}

/** @param {Model} model @param {Key} key @returns {Model} */
function withAllRead(model, key) {
  const read = withRead(model, key, model.cursor);
  const { unreadIndexes, mentionItems } = read.chats[key];
  const later = mentionItems.filter(({ index }) => index > model.cursor);
  const next = withChat(read, key, { ...unreadSets(unreadIndexes, later), newAfter: null });
  const released = isOpen(model, key) ? withPane(next, { held: false }) : next;
  return { ...released, marks: { ...released.marks, [key]: model.cursor } };
}

/** @param {Model} model @param {Model['unreadThreads'][0]} thread @returns {Model} */
function withThreadRead(model, { id, root }) {
  const { cursor: index, pane, unreadThreads } = model;
  const next = pane.thread?.id === id ? withThread(model, { marker: index, held: false }) : model;
  return {
    ...withKnown(next, root, { readTo: index }),
    unreadThreads: withoutRead(unreadThreads, { thread: id, index }),
  };
}

/** Marks the open room as read, as far as a marker can go without passing a mention. @param {Model} model @returns {Result} */
export function caughtUp(model) {
  const chat = chatOf(model, model.pane.chat);
  const { key } = chat;
  const index = chat.mentions ? Math.min(model.cursor, chat.firstMention - 1) : model.cursor;
  if (model.fallback || chat.kind === 'direct') return [model, []];
  // Until a node has answered, there may be mentions that aren't counted.
  if (!chat.unread || chat.added || model.pane.held || index <= chat.marker) return [model, []];
  const next = chat.mentions ? withRead(model, key, index) : withAllRead(model, key);
  return [next, [{ do: 'mark-read', chat: key, index }]];
}

/** @param {Model} model */
const dismissed = (model) => withPane(model, { overlooked: undefined, origin: undefined });

/** @type {Record<string, (model: Model, message: any) => Model | Result>} */
export const READING = {
  visible: (model, { visible }) => seen({ ...model, visible }),

  scrolled(model, report) {
    const { pane } = model;
    const position = scrolledTo(
      pane,
      { ...report, moved: report.moved || !isLooking(model) },
      chatOf(model, pane.chat).lines,
    );
    return seen(position ? withPane(model, position) : model);
  },

  latest(model) {
    const chat = chatOf(model, model.pane.chat);
    const next = withPane(model, { atEnd: true, jump: null, start: null, screen: null, skippedTo: model.cursor });
    return chat.live ? next : [next, [{ do: 'load', chat: chat.key, latest: true }]];
  },

  /** While Search is open, the same key closes it. */
  'catch-up': (model) => (model.panel === 'search' ? model : caughtUp(dismissed(model))),

  dismiss: dismissed,

  'first-unread'(model, { mention }) {
    const { chat, overlooked } = model.pane;
    const isBack = overlooked && !mention;
    const next = isBack && withPane(withChat(model, chat, { newAfter: overlooked.after }), goingTo(overlooked));
    return [next || withStart(model, mention), [{ do: 'open', chat }]];
  },

  'mark-unread': (model, { chat, line }) => [
    withMarkerBack(model, chat, line.index - 1),
    [{ do: 'mark-unread', chat, index: line.index }],
  ],

  /** With `threads`, this includes those that add to the conversation's number. */
  'mark-read'(model, { chat, threads }) {
    const { cursor: index } = model;
    const calling = threads ? threadsCalling(model, chatOf(model, chat)) : [];
    return [
      calling.reduce(withThreadRead, withAllRead(isOpen(model, chat) ? dismissed(model) : model, chat)),
      [
        { do: 'mark-read', chat, index },
        ...calling.map(({ id }) => ({ do: 'mark-read', chat, thread: id, index, seen: index })),
        ...(model.personal && chatOf(model, chat).mentions ? [{ do: 'read-items', chat }] : []),
      ],
    ];
  },

  /** For accounts, the badges stay until the nodes have stored that. */
  'mark-all-read'(model) {
    if (model.personal) return [model, [{ do: 'mark-all-read', index: model.cursor }]];
    const keys = Object.values(model.chats)
      .filter((chat) => chat.unread)
      .map((chat) => chat.key);
    const next = keys.reduce(withAllRead, { ...model, allReadTo: model.cursor });
    return [next, keys.map((chat) => ({ do: 'mark-read', chat, index: model.cursor }))];
  },
};
