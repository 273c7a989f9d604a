// @ts-check
/**
 * What the reader sees outside of the page: its title, the icons of the tab and the app, and notifications. None of it may
 * wait for an animation frame, because a hidden window gets none.
 *
 * @import { Model } from '../state/model.js'
 */

import { titleOf } from '../accounts/directory.js';
import { conversationOf } from '../state/conversation.js';
import { calls, hasUnread } from '../state/model.js';
import { closeNotifications, isObsolete, reviseNotifications, tellWorker, track } from './shown.js';
import { watchSound } from './sound.js';

/** A message that arrives on the screen is read a frame later, and shouldn't flash in the title. */
const DELAY = 100;

/** Safari refuses to close a notification during its first 30 seconds. */
const RETRY = 31_000;

/** Returns the function to call after each change of the model. @param {() => Model} current */
export function indicators(current) {
  /** @type {ReturnType<typeof setTimeout> | undefined} */ let timer;
  function refresh() {
    timer = undefined;
    const model = current();
    const place = model.admin ? 'Administration' : titleOf(model, conversationOf(model.pane.chat));
    document.title = `${calls(model) ? `(${calls(model)}) ` : hasUnread(model) ? '· ' : ''}${place} – DChat`;
    showDot(calls(model) > 0);
    showBadge(model);
    closeNotifications((one) => isObsolete(model, one));
    reviseNotifications(model);
  }
  navigator.serviceWorker?.addEventListener('message', ({ data }) => {
    for (const one of data.shown ?? []) track(one);
    if (data.shown?.length && !data.isRetry) setTimeout(() => tellWorker({ list: true, isRetry: true }), RETRY);
    refresh();
  });
  watchSound();
  tellWorker({ list: true });
  // A suspended page may have missed the worker's reports.
  for (const type of ['visibilitychange', 'focus'])
    addEventListener(type, () => document.hidden || tellWorker({ list: true }));
  return () => {
    if (current().visible) timer ??= setTimeout(refresh, DELAY);
    else refresh();
  };
}

/** A pinned tab has no title. @param {boolean} isWanted */
function showDot(isWanted) {
  const icon = document.querySelector('link[rel=icon]');
  const url = icon?.getAttribute(isWanted ? 'data-unread' : 'data-read');
  if (url && url !== icon?.getAttribute('href')) icon?.setAttribute('href', url);
}

let shown = '';

/** The service worker sets the number, and adds pushes to it while the page is closed. @param {Model} model */
function showBadge(model) {
  const isMember = model.me?.token;
  // Until a node has counted, the worker's number is the better one.
  if (isMember && !model.started) return;
  const count = model.started ? calls(model) : 0;
  // A push may have raised the number for a message that this page doesn't count, so new counts set it again.
  const state = `${count} ${model.countedAt} ${model.visible}`;
  if (state === shown) return;
  shown = state;
  tellWorker({ badge: { count, cursor: Math.max(model.cursor, model.countedAt) } });
}
