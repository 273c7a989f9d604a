// @ts-check
/**
 * Remembers the reader's place in each conversation and thread, and where they were before a jump. What is new comes
 * first: a place wins only if it is among new messages, or if nothing is new. The cases are in places.json. Pure.
 *
 * @typedef {{top: number, atEnd: boolean}} Position   top: the first message on the screen
 * @typedef {{chat: Chat, pane: Pane}} View
 *
 * @typedef {object} Place
 * @prop {Position[]} trail        the positions before each jump, and then the place itself
 * @prop {number} bottom           the last message on the screen
 * @prop {boolean} isAmongNew
 * @prop {number} skippedAfter     later messages were skipped, and are new until the reader reaches the end again
 * @prop {{cursor: number, marker: number, firstUnread?: number}} [left]   the state when the reader left
 *
 * @import { Key } from '../state/conversation.js'
 * @import { Chat, Model } from '../state/model.js'
 * @import { Pane, Thread } from '../state/panes.js'
 * @import { Message, Result } from '../app/update.js'
 */

import { chatOf, isMuted, whoOf, withChat } from '../state/model.js';
import { MAIN, startAt, threadPane, withPane, withThread } from '../state/panes.js';
import { viewOf } from '../threads/replies.js';
import { newIn } from './overlooked.js';
import { goingTo, hasUnreadFarBelow, withStart } from './screen.js';

/** The reader's own jumps. A snapshot or a page also moves a pane. */
const JUMPS = new Set(['open', 'thread', 'first', 'first-unread', 'latest', 'send']);
const MAX_JUMPS = 20;
const SCREENFUL = 50;

/** A room's id outlasts its name. @param {Model} model @param {Key} key */
function idOf(model, key) {
  const { kind, conversationId } = chatOf(model, key);
  return (kind === 'room' && conversationId) || key;
}

/** Returns the unseen messages that "next unread" has yet to visit in a conversation. @param {Model} model @param {Key} key */
export const postponedIn = (model, key) => model.postponed[idOf(model, key)];

/** Returns the positions before a pane's jumps, followed by its current one. @param {Pane | Thread} pane @returns {Position[]} */
function trailOf({ back, start, top, atEnd }) {
  const index = start ? start.exact && start.index : top;
  return index ? [...back, { top: index, atEnd }].slice(-MAX_JUMPS) : back;
}

/** Returns a pane's `back` after a message. @param {Pane | Thread} old @param {Pane | Thread} now @param {Message} message @param {string} id of the pane */
function backAfter(old, now, { type, pane = MAIN, moved }, id) {
  const hasJumped =
    (now.jump && now.jump !== old.jump) || (now.start && now.start !== old.start) || (now.atEnd && !old.atEnd);
  if (JUMPS.has(type) && hasJumped) return trailOf(old);
  if (pane !== id || !now.back.length) return now.back;
  if (type === 'dismiss' || type === 'catch-up') return [];
  if (type !== 'scrolled' || now.start || (!moved && now.top === old.top)) return now.back;
  const { top = 0, bottom = 0 } = now;
  /** @param {Position} to */
  const isReached = (to) => (to.atEnd ? now.atEnd : top <= to.top && to.top <= (moved ? top : bottom));
  return now.back.some(isReached) ? now.back.filter((to) => !isReached(to)) : now.back;
}

/** @param {Model} model @param {string | number} id @param {Place} [place] @returns {Model} */
const withPlace = (model, id, place) =>
  place === model.places[id] ? model : { ...model, places: { ...model.places, [id]: place } };

/** Whether the new messages go on directly below a screen. @param {View} view @param {Pick<Place, 'bottom' | 'skippedAfter'>} place */
const reachesNew = ({ chat }, { bottom, skippedAfter }) =>
  bottom > skippedAfter || (chat.unread > 0 && !hasUnreadFarBelow(chat, { screen: { from: 0, to: bottom } }));

/**
 * Returns the place after a message. It follows the reader's scrolling, but not a lookup.
 *
 * @param {Place | undefined} place @param {View} before @param {View} after @param {Message} message
 * @returns {Place | undefined}
 */
function placeAfter(place, before, after, { type, pane: id = MAIN, moved }) {
  const [old, now] = [before.pane, after.pane];
  const hasCaughtUp = type === 'catch-up' && after.chat.unread < before.chat.unread;
  if (now.atEnd || now.held || (id === now.id && (type === 'mark-read' || hasCaughtUp))) return undefined;

  // A report has `moved` if a painting has caused it, and not the reader.
  const isShifted = type === 'scrolled' && !moved && (now.top !== old.top || now.bottom !== old.bottom);
  const hasScrolled = isShifted && (moved === undefined || place?.trail.at(-1)?.top === old.top);
  const arrivedAt = now.start || now.jump ? null : old.start;
  // The bar for skipped messages goes when the reader arrives at the first of them.
  const reached = now.overlooked ? undefined : old.overlooked;
  const skippedAfter = Math.min(place?.skippedAfter ?? Infinity, reached?.after ?? Infinity);
  const here = { trail: trailOf(now), bottom: now.bottom ?? 0, skippedAfter };
  const isAmongNew = reachesNew(after, here);
  const hasOpenedAtNew = arrivedAt && !arrivedAt.mention && isAmongNew;
  const isOnlyLooking = (now.jump || arrivedAt?.exact) && place?.isAmongNew && !isAmongNew;
  return (hasScrolled || arrivedAt?.exact || hasOpenedAtNew) && !isOnlyLooking ? { ...here, isAmongNew } : place;
}

/**
 * @param {Model} model @param {string | number} id @param {View} view that the reader leaves
 * @param {number} readTo what this page has marked as read. An open thread's own marker may be further
 */
function withLeft(model, id, view, readTo = view.chat.marker) {
  const place = model.places[id];
  if (!place) return model;
  const { marker, unread } = view.chat;
  const firstUnread = unread ? (newIn(model, view.chat, marker)[0]?.index ?? marker + 1) : undefined;
  const isAmongNew = place.isAmongNew && reachesNew(view, place);
  return withPlace(model, id, { ...place, isAmongNew, left: { cursor: model.cursor, marker: readTo, firstUnread } });
}

/**
 * Returns a place, unless the reader has read on elsewhere or marked messages as unread since they left it. A marker
 * also passes replies and own messages, so only the messages of others show that.
 *
 * @param {Model} model @param {Chat} chat @param {Place} [place]
 */
function unlessOutdated(model, chat, place) {
  if (!place?.left) return place;
  const { cursor, marker, firstUnread } = place.left;
  const unloaded = chat.live || chat.unread ? Infinity : cursor + 1;
  const next = firstUnread ?? newIn(model, chat, cursor)[0]?.index ?? unloaded;
  const hasReadOn = chat.marker >= Math.max(next, place.bottom);
  const isUnreadAgain = chat.unread > 0 && chat.marker < Math.min(marker, place.bottom);
  return hasReadOn || isUnreadAgain ? undefined : place;
}

/** In a muted conversation, only mentions are new. @param {Place} place @param {Chat} chat */
const wins = ({ isAmongNew }, { unread, mentions }, muted = false) =>
  muted ? !mentions : isAmongNew || !(unread || mentions);

/** @param {Model} model @param {Thread | null | false} [thread] @returns {View} */
function viewIn(model, thread) {
  if (!thread) return { chat: chatOf(model, model.pane.chat), pane: model.pane };
  const { chat, pane } = viewOf(model, thread);
  return { chat, pane: { ...pane, top: thread.top, bottom: thread.bottom } };
}

/** @param {Model} before @param {Model} after @param {Message} message */
function withConversationChanged(before, after, { type, line, unread }) {
  const { chat: left, overlooked } = before.pane;
  const later = { [idOf(before, left)]: unread && !overlooked?.isKnown ? overlooked : undefined };
  const next = { ...withLeft(after, idOf(before, left), viewIn(before)), postponed: { ...after.postponed, ...later } };
  if (type !== 'open') return next;
  const { key } = chatOf(next, next.pane.chat);
  // Opening drops the loaded messages unless they reach the end.
  const chat = chatOf(before, key);
  const place = unlessOutdated(next, chat, next.places[idOf(next, key)]);
  const postponed = postponedIn(next, key);
  const back = place?.trail ?? [];
  const there = withPane(withPlace(next, idOf(next, key), place), { back, overlooked: postponed });
  if (postponed && unread && !line)
    return withPane(withChat(there, key, { newAfter: postponed.after }), goingTo(postponed));
  if (!place || line || unread) return there;
  const muted = isMuted(next, chat);
  if (!wins(place, chat, muted)) return withStart(there, muted);
  return withPane(there, { ...startAt(back[back.length - 1].top), back: back.slice(0, -1) });
}

/** @param {Model} before @param {Model} after @param {Message} message */
function followConversation(before, after, message) {
  if (before.pane.visit !== after.pane.visit) return withConversationChanged(before, after, message);
  const back = backAfter(before.pane, after.pane, message, MAIN);
  const next = back === after.pane.back ? after : withPane(after, { back });
  const id = idOf(next, next.pane.chat);
  return withPlace(next, id, placeAfter(next.places[id], viewIn(before), viewIn(next), message));
}

/** Only a thread's first page shows what is new there. @param {Model} model @param {Thread} thread @returns {Model | Result} */
function withThreadLoaded(model, thread) {
  const pane = threadPane(thread.id);
  const { chat } = viewOf(model, thread);
  const place = unlessOutdated(model, chat, model.places[pane]);
  const next = withThread(withPlace(model, pane, place), {
    back: thread.back.length ? thread.back : (place?.trail ?? []),
  });
  return place && thread.mayResume && wins(place, chat) ? goBack(next, { pane }) : next;
}

/** @param {Model} before @param {Model} after @param {Message} message @returns {Model | Result} */
function followThread(before, after, message) {
  const [old, now] = [before.pane.thread, after.pane.thread];
  if (!old || old.id !== now?.id) {
    const readTo = (old?.root && before.threads.get(old.root.index)?.readTo) || 0;
    const next = old?.root ? withLeft(after, threadPane(old.id), viewIn(before, old), readTo) : after;
    return withThread(next, { mayResume: !now?.jump && !message.unread });
  }
  if (now.root && !old.root) return withThreadLoaded(after, now);
  const id = threadPane(now.id);
  const back = backAfter(old, now, message, id);
  const next = back === now.back ? after : withThread(after, { back });
  if (!now.root) return next;
  return withPlace(next, id, placeAfter(next.places[id], viewIn(before, old), viewIn(next, { ...now, back }), message));
}

/**
 * Compares the models around an update, so that no way of leaving or jumping is missed.
 *
 * @param {Model} before @param {Model} after @param {Message} message
 * @returns {Result}
 */
export function withPlaces(before, after, message) {
  if (after.allReadTo > before.allReadTo) return [{ ...after, places: {}, postponed: {} }, []];
  if ((before.pane === after.pane && message.type !== 'scrolled') || whoOf(before.me) !== whoOf(after.me))
    return [after, []];
  const result = followThread(before, followConversation(before, after, message), message);
  return Array.isArray(result) ? result : [result, []];
}

/** Returns a pane to where it was before its last jump. @param {Model} model @param {{pane: string}} message @returns {Model | Result} */
export function goBack(model, message) {
  const thread = message.pane !== MAIN && model.pane.thread;
  const { chat, pane } = viewIn(model, thread);
  const to = pane.back.at(-1);
  if (!to) return model;
  // Messages that have arrived meanwhile aren't skipped.
  const atEnd = to.atEnd && !chat.unread;
  const position = {
    ...(atEnd ? { atEnd, start: null } : startAt(to.top)),
    jump: null,
    screen: null,
    back: pane.back.slice(0, -1),
  };
  // A message can only be at the top with a screenful below it.
  const reachable = chat.live ? chat.lines : chat.lines.slice(0, -SCREENFUL);
  const isLoaded = !chat.loading && (atEnd ? chat.live : reachable.some(({ index }) => index === to.top));
  const load = { do: thread ? 'replies' : 'load', chat: chat.key, ...(atEnd ? { latest: true } : { around: to.top }) };
  return [(thread ? withThread : withPane)(model, position), isLoaded ? [] : [load]];
}
