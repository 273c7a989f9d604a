// @ts-check
/**
 * Closes notifications once their messages have been read, on any device, and updates their texts until then.
 *
 * @import { Key } from '../state/conversation.js'
 * @import { Model } from '../state/model.js'
 * @typedef {{tag: string, chat?: Key, line?: {id: string, index: number}, thread?: string, reminder?: number, page?: number, revisedAt?: number, lapsed?: boolean}} Shown
 */

import { isOver } from '../paging/pages.js';
import { presentKey } from '../rooms/renaming.js';
import { chatIn, isRevision } from '../state/lines.js';
import { chatOf } from '../state/model.js';
import { openThread } from '../state/panes.js';

/** This browser's notifications, by tag. @type {Map<string, {one: Shown, own?: Notification}>} */
const shown = new Map();

/** @param {object} message */
export const tellWorker = (message) =>
  navigator.serviceWorker?.ready.then(({ active }) => active?.postMessage(message));

/** @param {Shown} one @param {Notification} [own] if the page has shown it without a worker */
export function track(one, own) {
  shown.set(one.tag, { one, own });
  if (own) own.onclose = () => shown.get(one.tag)?.own === own && shown.delete(one.tag);
}

/** @param {(one: Shown) => boolean} isDone */
export function closeNotifications(isDone) {
  for (const { one, own } of shown.values()) {
    if (!isDone(one)) continue;
    shown.delete(one.tag);
    if (own) own.close();
    else tellWorker({ close: one });
  }
}

/** Returns the text after a message's latest edit or its deletion. @param {Model} model @param {Key} chat @param {string} id */
export function revisionOf(model, chat, id) {
  const latest = model.journal.events.findLast(
    (event) => event.data.message === id && isRevision(event) && chatIn(model, event.data) === presentKey(model, chat),
  );
  return latest && { text: latest.data.text ?? 'Message deleted', revisedAt: Number(latest.id) };
}

/** A notification also stands for earlier unread messages, so it outlasts the deletion of its own. @param {Model} model */
export function reviseNotifications(model) {
  for (const { one, own } of shown.values()) {
    const revision = one.chat && one.line && revisionOf(model, one.chat, one.line.id);
    if (!revision || revision.revisedAt <= (one.revisedAt ?? 0)) continue;
    one.revisedAt = revision.revisedAt;
    if (own) {
      const next = new Notification(own.title, { body: revision.text.slice(0, 200), tag: one.tag, silent: true });
      track(one, Object.assign(next, { onclick: own.onclick }));
    } else tellWorker({ revise: { ...one, ...revision } });
  }
}

/** Returns whether a notification has served its purpose. A push may be ahead of what this page knows. @param {Model} model @param {Shown} one */
export function isObsolete(model, { chat: key, line, thread, reminder, page, lapsed }) {
  if (!model.me) return true;
  if (!model.started || lapsed) return false;
  if (!key || !line) return model.visible;
  if (page) return isOver(model, page, line.index);
  // Nodes count unread reminders together with threads.
  if (reminder) return reminder <= model.countedAt && !model.threadActivity;
  const chat = chatOf(model, presentKey(model, key));
  if (thread && !chat.lines.some(({ id }) => id === line.id)) {
    const open = openThread(model);
    if (open?.id === thread && line.index <= open.marker) return true;
    return line.index <= model.countedAt && !model.unreadThreads.some(({ id }) => id === thread);
  }
  // An edit can add a mention behind the read marker.
  if (chat.mentions || chat.edit || (model.me.token && !model.countedAt)) return false;
  return line.index <= (chat.unread ? chat.marker : Math.max(model.cursor, model.countedAt));
}
