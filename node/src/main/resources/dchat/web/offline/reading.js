// @ts-check
/**
 * Shows the offline copy in place of messages that haven't arrived. Only views get its messages: it may lack edits and
 * have gaps, so neither counts nor read markers may depend on it. Pure.
 *
 * @import { Copy } from './copy.js'
 * @import { Line, Model } from '../state/model.js'
 * @import { Handlers, Message, Result } from '../app/update.js'
 */

import { withPlaces } from '../reading/places.js';
import { missingStart, withStart } from '../reading/screen.js';
import { followRenames } from '../rooms/renaming.js';
import { isInRoom } from '../state/lines.js';
import { NOTHING_UNREAD, chatOf, isOutage, isShort, numberOf, withChat, withoutLines } from '../state/model.js';
import { MAIN, openThread, startAt, threadOf, withPane, withThread } from '../state/panes.js';
import { update } from '../app/update.js';

const NEEDS_SNAPSHOT = new Set(['load', 'replies', 'find-room', 'find-quoted', 'unread']);

/** This browser doesn't store these changes, so closing the page during an outage would lose them. */
const NEEDS_CONNECTION = /^(mark-.*read|follow|star|level|pause)$/;

const WAIT = 'You can do that once the chat is connected.';

/** @param {Model} model */
const isCutOff = (model) => model.copiedAt || (model.personal && isOutage(model));

/** Muting and leaving are stored, and can be undone until a node has them. @param {Model} model @param {Message} message */
const needsConnection = (model, { type, chat, muted }) =>
  NEEDS_CONNECTION.test(type) ||
  // Leaving clears the number, which isn't stored.
  (type === 'close' && numberOf(model, chatOf(model, chat)) > 0) ||
  (type === 'join' && !model.closed[chat]) ||
  (type === 'mute' && !muted && !model.muted[chat]);

/** Lists the stored conversations until the first snapshot replaces them. @param {Model} model @param {Copy} copy @returns {Model} */
export function withCopy(model, copy) {
  const idle = { loading: false, saving: 0, newAfter: null };
  const chats = Object.fromEntries(
    copy.chats.map((chat) => [chat.key, { ...NOTHING_UNREAD, ...withoutLines(chat), ...idle }]),
  );
  const data = { ...copy.rest.data, ...model.data };
  const next = followRenames({ ...model, ...copy.rest, data, chats, copiedAt: copy.at, problem: '' });
  return next.pane.start ? next : withStart(next);
}

/** Whether the open conversation is waiting for its first screen. @param {Model} model @param {Line[]} stored */
export function lacksMessages(model, stored) {
  const chat = chatOf(model, model.pane.chat);
  const first = chat.lines[0]?.index ?? Infinity;
  const hasMore = isShort(chat) && stored.some((line) => line.index < first && isInRoom(line));
  return hasMore || Boolean(missingStart(model, chat.key));
}

/** @param {Model} model */
export const lacksReplies = (model, thread = openThread(model)) => Boolean(thread && !thread.root && !thread.gone);

/** Returns the model for views. @param {Model} model @returns {Model} */
export function presented(model) {
  if (!model.fallback) return model;
  const { lines } = model.fallback;
  const next = lacksMessages(model, lines) ? withMessages(model, lines) : model;
  return lacksReplies(model) ? withReplies(next, lines) : next;
}

/** @param {Model} model @param {Line[]} stored */
function withMessages(model, stored) {
  const { chat: key, jump, start, atEnd, inCopy } = model.pane;
  const chat = chatOf(model, key);
  const current = chat.live ? chat.lines : [];
  const lines = [
    ...stored.filter((line) => isInRoom(line) && line.index < (current[0]?.index ?? Infinity)),
    ...current,
  ];
  const target = lines.some(({ id }) => id === jump?.id) ? jump : null;
  const isScrolledUp = current.length > 0 && !atEnd;
  // The pane keeps its start for the current messages, but the copy goes there only once.
  const hasGoneToStart = start && start === inCopy?.start;
  const position = hasGoneToStart
    ? { start: null, atEnd: inCopy.atEnd }
    : { atEnd: !(start || target || isScrolledUp) };
  const next = withChat(model, key, { lines, older: true, live: true, loading: false, copied: true });
  return withPane(next, { ...position, jump: target });
}

/** @param {Model} model @param {Line[]} stored */
function withReplies(model, stored) {
  const thread = openThread(model)?.id;
  const root = stored.find(({ id }) => id === thread) ?? null;
  const lines = stored.filter((line) => line.thread === thread);
  const isWhole = root && lines.filter(({ deleted }) => !deleted).length >= (root.replies ?? 0);
  const lack = `This device has ${lines.length ? 'only the latest' : 'no'} replies of this thread.`;
  const problem = !isWhole && model.link.phase === 'offline' ? lack : '';
  const marker = lines.at(-1)?.index ?? root?.index ?? 0;
  return withThread(model, { root, lines, older: !root, marker, problem, start: null, loading: false, copied: true });
}

/** If the reader scrolls in the copy, the current messages open at that place. @param {Model} model @param {Message} report */
function scrolledInCopy(model, { pane, shown: { from: top }, atEnd, moved, started }) {
  if (threadOf(pane ?? MAIN)) return atEnd === openThread(model)?.atEnd ? model : withThread(model, { atEnd });
  const { inCopy } = model.pane;
  if (!started && top === inCopy?.top && atEnd === inCopy?.atEnd) return model;
  if (moved || !inCopy) return withPane(model, { inCopy: { top, atEnd, start: started ?? inCopy?.start } });
  const position = atEnd ? { atEnd, start: null } : startAt(top);
  return withPane(model, { ...position, jump: null, inCopy: { top, atEnd, start: position.start } });
}

/** Wraps `update`. @param {Model} model @param {Message} message @param {Handlers} [own] @returns {Result} */
export function updateWithCopy(model, message, own) {
  if (message.copied) return withPlaces(model, model.fallback ? scrolledInCopy(model, message) : model, message);
  if (isCutOff(model) && needsConnection(model, message)) {
    return [{ ...model, [model.dialog ? 'problem' : 'notice']: WAIT }, []];
  }
  const [updated, commands] = update(model, message, own);
  const next = updated.notice === WAIT && !isCutOff(updated) ? { ...updated, notice: '' } : updated;
  if (!next.copiedAt) return [next, commands];
  const around = commands.find((command) => command.do === 'load')?.around;
  return [around ? withPane(next, startAt(around)) : next, commands.filter((one) => !NEEDS_SNAPSHOT.has(one.do))];
}
