// @ts-check
/** Notifications about messages that nobody sees. Phones allow only a service worker to show them. */

import { withForwardLabel } from '../messages/links.js';
import { isSilent } from './push.js';
import { playSound, wantsSound } from './sound.js';
import { isObsolete, revisionOf, tellWorker, track } from './shown.js';
import { noteInput } from '../page/attention.js';
import { isOver } from '../paging/pages.js';
import { conversationOf, isGroup } from '../state/conversation.js';
import { isLooking } from '../state/model.js';
import { isOpen, openThread } from '../state/panes.js';
/** @import { Key } from '../state/conversation.js' */

/** After a laptop has slept, many messages arrive at once. */
const TOGETHER = 400;

/** How long a message on the screen waits for its reader. */
const GRACE = 3000;

/**
 * @typedef {{chat: Key, user: string, text: string, id: string, index: number, thread?: string, reminder?: number, page?: number, revisedAt?: number}} News
 * @typedef {(chat: Key, line: {id: string, index: number, thread?: string}) => void} Open
 */

const mayShow = () => 'Notification' in window && Notification.permission === 'granted' && !isSilent();

/** A notification replaces the one with the same tag. @param {News} news */
function tagOf({ chat, thread, reminder, page }) {
  if (page) return `page ${page}`;
  return reminder || thread ? `${chat} ${reminder ?? thread}` : chat;
}

/** Returns a function that notifies of the latest message in a conversation or a thread. @param {() => import('../state/model.js').Model} model @param {Open} open */
export function notifier(model, open) {
  /** @type {Map<string, News>} */ const latest = new Map();
  /** The last index for each tag, so that a delayed message doesn't replace a later one. @type {Map<string, number>} */
  const announced = new Map();
  navigator.serviceWorker?.addEventListener('message', ({ data }) => data.open && tapped(data.open, { ...data.line, thread: data.thread }));
  return (/** @type {News} */ news) => {
    if (!mayShow() && !wantsSound()) return;
    const tag = tagOf(news);
    if (!latest.has(tag)) setTimeout(() => show(/** @type {News} */ (latest.get(tag))), TOGETHER);
    latest.set(tag, news);
  };

  /** The input comes last, so that it doesn't count for the conversation that was open before. @type {Open} */
  function tapped(chat, line) {
    tellWorker({ opened: true });
    open(chat, line);
    noteInput();
  }

  /** @param {News} news */
  async function show(news, isDelayed = false, due = Date.now() + GRACE) {
    if (!isDelayed) latest.delete(tagOf(news));
    const worker = (await navigator.serviceWorker?.getRegistration())?.active;
    if (isSeen(model(), news) || (isDelayed && Number(announced.get(tagOf(news))) > news.index)) return;
    if (Date.now() < due && isOnScreen(model(), news)) return void setTimeout(() => show(news, true, due), TOGETHER);
    announced.set(tagOf(news), news.index);
    playSound(model(), news);
    if (!mayShow()) return;
    const current = { ...news, ...revisionOf(model(), news.chat, news.id) };
    // The worker knows whether another tab has the focus, and what this browser has shown already.
    if (worker) worker.postMessage({ news: current });
    else showAlone(current, tapped);
  }
}

/** A message on the screen stays unread below skipped ones. A reminder has a banner. @param {import('../state/model.js').Model} model @param {News} news */
function isSeen(model, news) {
  const { chat, index, thread, reminder } = news;
  // Reading doesn't answer a page.
  if (news.page) return isOver(model, news.page, index);
  if (reminder) return isLooking(model);
  const pane = thread ? openThread(model) : isOpen(model, chat) ? model.pane : null;
  const isShown = pane?.screen && (!thread || pane.id === thread) && pane.screen.from <= index && index <= pane.screen.to;
  return (isShown && isLooking(model, thread)) || isObsolete(model, { tag: '', chat, thread, line: news });
}

/** Whether somebody at the page would see a message, at least after the next paint. @type {typeof isSeen} */
function isOnScreen(model, { chat, index, thread, reminder, page }) {
  const pane = thread ? openThread(model) : model.pane;
  if (reminder || page || document.hidden || !pane || !isOpen(model, chat) || (thread && pane.id !== thread)) return false;
  return isLooking({ ...model, visible: true }, thread) && index >= Number(pane.top) && (pane.atEnd || index <= Number(pane.bottom));
}

/** @param {News} news @param {Open} open */
function showAlone(news, open) {
  const { chat, text, id, index, thread } = news;
  const user = (news.reminder ? 'Reminder: ' : '') + (news.page ? 'Page from ' : '') + news.user;
  try {
    const note = new Notification(conversationOf(chat).kind === 'room' || isGroup(conversationOf(chat)) ? `${user} in ${chat}` : user, { body: withForwardLabel(text).slice(0, 200), tag: tagOf(news), ...(news.page && { renotify: true, requireInteraction: true }) });
    track({ tag: note.tag, chat, line: { id, index }, thread, reminder: news.reminder, page: news.page, revisedAt: news.revisedAt }, note);
    note.onclick = function () {
      window.focus();
      open(chat, { id, index, thread });
      this.close();
    };
  } catch {
    // Phones allow this only to service workers, which need a trusted certificate.
  }
}
