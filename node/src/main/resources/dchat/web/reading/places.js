// @ts-check
/**
 * Remembers where the reader left a conversation or a thread, and where they were before a jump. Pure.
 *
 * @typedef {{top: number, atEnd: boolean}} Position   top: the first message on the screen
 *
 * @typedef {object} Place
 * @prop {Position[]} trail       the positions before each jump, and then the one that was left. Empty at the end
 * @prop {number} [firstUnread]   once this message is read, the reader has moved on with another device
 * @prop {import('./overlooked.js').Overlooked} [overlooked]   "next unread" has left it for later
 *
 * @import { Key } from '../state/conversation.js'
 * @import { Model } from '../state/model.js'
 * @import { Pane, Thread } from '../state/panes.js'
 * @import { Message, Result } from '../app/update.js'
 */

import { chatOf, whoOf, withChat } from '../state/model.js';
import { MAIN, startAt, threadPane, withPane, withThread } from '../state/panes.js';
import { viewOf } from '../threads/replies.js';
import { goingTo } from './screen.js';

const JUMPS = /^(open|thread|first|first-unread|latest|send)$/;
const MAX_JUMPS = 20;
const SCREENFUL = 50;

/** A room's id outlasts its name. @param {Model} model @param {Key} key */
function idOf(model, key) {
  const { kind, conversationId } = chatOf(model, key);
  return (kind === 'room' && conversationId) || key;
}

/** Returns the unseen messages that "next unread" has yet to visit in a conversation. @param {Model} model @param {Key} key */
export function postponedIn(model, key) {
  const { overlooked } = model.places[idOf(model, key)] ?? {};
  return overlooked && overlooked.after >= model.allReadTo ? overlooked : undefined;
}

/** Returns the positions before a pane's jumps, followed by its current one. @param {Pane | Thread} pane @returns {Position[]} */
function trailOf({ back, start, top, atEnd }) {
  const index = start ? start.exact && start.index : top;
  return index ? [...back, { top: index, atEnd }].slice(-MAX_JUMPS) : back;
}

/** A reader who has marked messages as read or unread expects to return to the first unread one. @param {Pane | Thread} pane */
function trailLeftIn(pane) {
  const { atEnd, held, start, top, doneAt } = pane;
  return atEnd || held || (start ? !start.exact : top === doneAt) ? [] : trailOf(pane);
}

/** Returns the change for a pane that has just opened. With a target, the place is one step back. @param {Position[]} trail @param {unknown} hasTarget */
function resumed(trail, hasTarget) {
  const last = trail.at(-1);
  return last && !hasTarget ? { ...startAt(last.top), back: trail.slice(0, -1) } : { back: trail };
}

/** Returns a pane's `back` after a message. @param {Pane | Thread} old @param {Pane | Thread} now @param {Message} message @param {string} id of the pane */
function backAfter(old, now, { type, pane = MAIN, moved }, id) {
  const hasJumped =
    (now.jump && now.jump !== old.jump) || (now.start && now.start !== old.start) || (now.atEnd && !old.atEnd);
  if (JUMPS.test(type) && hasJumped) return trailOf(old);
  if (pane !== id || !now.back.length) return now.back;
  if (type === 'dismiss' || type === 'catch-up') return [];
  if (type !== 'scrolled' || now.start || (!moved && now.top === old.top)) return now.back;
  const { top = 0, bottom = 0 } = now;
  /** @param {Position} to */
  const isReached = (to) => (to.atEnd ? now.atEnd : top <= to.top && to.top <= (moved ? top : bottom));
  return now.back.some(isReached) ? now.back.filter((to) => !isReached(to)) : now.back;
}

/** @param {Model} model @param {string | number} id @param {Place} place @returns {Model} */
const withPlace = (model, id, place) => ({ ...model, places: { ...model.places, [id]: place } });

/** @param {Model} before @param {Model} after @param {Message} message */
function withConversationChanged(before, after, { type, line, unread }) {
  const { chat: left, overlooked } = before.pane;
  const next = withPlace(after, idOf(before, left), {
    trail: trailLeftIn(before.pane),
    firstUnread: chatOf(before, left).unreadIndexes[0],
    overlooked: unread && !overlooked?.isKnown ? overlooked : undefined,
  });
  if (type !== 'open') return next;
  const { key, marker } = chatOf(next, next.pane.chat);
  const { trail = [], firstUnread = Infinity } = next.places[idOf(next, key)] ?? {};
  const postponed = postponedIn(next, key);
  const there = withPane(next, {
    ...resumed(marker < firstUnread ? trail : [], line || unread),
    overlooked: postponed,
  });
  if (!postponed || !unread || line) return there;
  return withPane(withChat(there, key, { newAfter: postponed.after }), goingTo(postponed));
}

/** @param {Model} before @param {Model} after @param {Message} message */
function followConversation(before, after, message) {
  const [old, now] = [before.pane, after.pane];
  if (old.visit !== now.visit) return withConversationChanged(before, after, message);
  const back = backAfter(old, now, message, MAIN);
  const next = back === now.back ? after : withPane(after, { back });
  const isDone =
    /^(catch-up|mark-read)$/.test(message.type) && chatOf(after, now.chat).unread < chatOf(before, old.chat).unread;
  return isDone ? withPane(next, { doneAt: now.top }) : next;
}

/** @param {Model} before @param {Model} after @param {Message} message */
function followThread(before, after, message) {
  const [old, now] = [before.pane.thread, after.pane.thread];
  if (old && old.id === now?.id) {
    const back = backAfter(old, now, message, threadPane(now.id));
    return back === now.back ? after : withThread(after, { back });
  }
  const next = old ? withPlace(after, threadPane(old.id), { trail: trailLeftIn(old) }) : after;
  const place = now && next.places[threadPane(now.id)];
  return place ? withThread(next, resumed(place.trail, now.jump || message.unread)) : next;
}

/** Compares the models around an update, so that no way of leaving or jumping is missed. @param {Model} before @param {Model} after @param {Message} message */
export const withPlaces = (before, after, message) =>
  (before.pane === after.pane && message.type !== 'scrolled') || whoOf(before.me) !== whoOf(after.me)
    ? after
    : followThread(before, followConversation(before, after, message), message);

/** Returns a pane to where it was before its last jump. @param {Model} model @param {{pane: string}} message @returns {Model | Result} */
export function goBack(model, message) {
  const thread = message.pane !== MAIN && model.pane.thread;
  const { chat, pane } = thread ? viewOf(model, thread) : { chat: chatOf(model, model.pane.chat), pane: model.pane };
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
