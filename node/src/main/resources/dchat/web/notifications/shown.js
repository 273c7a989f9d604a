// @ts-check
/**
 * Closes notifications once their messages have been read, on any device.
 *
 * @import { Key } from '../state/conversation.js'
 * @import { Model } from '../state/model.js'
 * @typedef {{tag: string, chat?: Key, line?: {id: string, index: number}, thread?: string, reminder?: number}} Shown
 */

import { presentKey } from '../rooms/renaming.js';
import { chatOf } from '../state/model.js';
import { openThread } from '../state/panes.js';

/** This browser's notifications, by tag. @type {Map<string, Shown & {close: () => void}>} */
const shown = new Map();

/** @param {object} message */
export const tellWorker = (message) =>
  navigator.serviceWorker?.ready.then(({ active }) => active?.postMessage(message));

/** @param {Shown} one @param {() => void} close */
export const track = (one, close = () => tellWorker({ close: one })) => shown.set(one.tag, { ...one, close });

/** @param {(one: Shown) => boolean} isDone */
export function closeNotifications(isDone) {
  for (const { tag, close } of [...shown.values()].filter(isDone)) {
    shown.delete(tag);
    close();
  }
}

/** Returns whether a notification has served its purpose. A push may be ahead of what this page knows. @param {Model} model @param {Shown} one */
export function isObsolete(model, { chat: key, line, thread, reminder }) {
  if (!model.me) return true;
  if (!model.started) return false;
  if (!key || !line) return model.visible;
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
