// @ts-check
/**
 * Decides where "next unread" leads: to direct messages and mentions, then to what the reader has missed in the open
 * conversation, then to other rooms and threads, and last to what is unread below the screen. Pure.
 *
 * @import { Model } from '../state/model.js'
 * @import { Message } from '../app/update.js'
 */

import { following, nextUnread, panesToRead, unseenAbove } from '../rooms/sections.js';
import { keyIn } from '../state/conversation.js';
import { chatOf, numberOf, threadsCalling } from '../state/model.js';
import { MAIN } from '../state/panes.js';
import { hasMentionAway } from './screen.js';

/** Returns the message for `update`, unless nothing is unread. @param {Model} model @returns {Message | undefined} */
export function nextStop(model, step = 1) {
  const { pane } = model;
  const here = chatOf(model, pane.chat);
  const behind = unseenAbove(model);
  const missed = behind ? { type: 'first-unread', pane: behind } : undefined;
  // A thread's bar wouldn't outlast leaving.
  if (missed && (here.kind === 'direct' || (behind !== MAIN && pane.thread?.overlooked))) return missed;
  const direct = following(model, step).find((chat) => chat.kind === 'direct' && chat.unread && numberOf(model, chat));
  if (direct) return { type: 'open', chat: direct.key, unread: true };
  if (
    here.mentionItems[0]?.messageIndex &&
    model.personal &&
    !pane.held &&
    !pane.thread?.covers &&
    hasMentionAway(here, pane)
  )
    return { type: 'first-unread', pane: MAIN, mention: true };

  /** @param {Model['unreadThreads']} threads */
  function toThread(threads) {
    const root = threads.find(({ id }) => id !== pane.thread?.id);
    const line = root && { ...root, index: root.root };
    return line && { type: 'open', chat: keyIn(line, model.me?.name), line, thread: line.id, unread: true };
  }
  const next = nextUnread(model, step);
  const toNext = next && { type: 'open', chat: next.key, unread: true };
  if (next?.mentions) return toNext;
  const calling = [next ? threadsCalling(model, next) : [], threadsCalling(model, here)].flat();
  const rest = panesToRead(model).find((view) => view.chat.unread && !view.pane.atEnd && !view.pane.start);
  const below = rest && { type: 'first-unread', pane: rest.pane.id };
  return toThread(calling) ?? missed ?? toNext ?? toThread(model.unreadThreads) ?? below;
}
