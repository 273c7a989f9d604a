// @ts-check
/** Offers notifications once on each device, when the first mention or direct message is waiting. */

import { h } from '../preact.js';
import { isWatching, numberOf } from '../state/model.js';
import { keep, recall } from '../storage/storage.js';
import { HOME_SCREEN, isSilent, needsHomeScreen } from './push.js';
/** @import { Actions } from '../app/actions.js' */

/** @import { Model } from '../state/model.js' */

/** Whether to show the offer from now on. @param {Model} before @param {Model} now */
export const isTimeToOffer = (before, now) =>
  !now.offersNotifications &&
  before.chats !== now.chats &&
  ('Notification' in window ? Notification.permission === 'default' : needsHomeScreen()) &&
  Object.values(now.chats).some((chat) => numberOf(now, chat) > 0 && !isWatching(now, chat.key)) &&
  !recall('offered', false) &&
  !isSilent();

/** @param {{model: Model, actions: Actions}} props */
export function NotificationOffer({ model, actions }) {
  if (!model.offersNotifications || !model.me) return null;
  function end() {
    keep('offered', true);
    actions.set({ offersNotifications: false });
  }
  function accept() {
    end();
    actions.notifyMe();
  }
  const possible = 'Notification' in window;
  return h(
    'p',
    { class: 'offer' },
    h('span', null, possible ? 'Get notified of mentions and direct messages?' : HOME_SCREEN),
    possible && h('button', { class: 'main', onClick: accept }, 'Turn on'),
    h('button', { onClick: end }, possible ? 'No thanks' : 'OK'),
  );
}
