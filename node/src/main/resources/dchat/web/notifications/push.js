// @ts-check
/** Notifications for this device while the chat is closed: subscribes the browser, and lets the nodes know. */

import { ONLY_OPEN, SLOW, STILL_WAITING, renew } from './subscription.js';
import { closeNotifications } from './shown.js';
import { endSession } from '../accounts/sign-outs.js';
import { newId } from '../composer/outbox.js';
import { keep, recall } from '../storage/storage.js';
import { send } from '../api/client.js';
import { api } from '../api/calls.js';

/** Lets the page finish its start first. */
const SOON = 1000;

/**
 * What the reader has chosen on this device.
 *
 * @typedef {{who?: string, sent?: string, off?: boolean}} Choice   who: the account; sent: what the nodes know
 */

/** @returns {Choice} */
export const chosen = () => recall('push', {});

/** Whether the reader wants no notifications here, although the browser allows them. */
export const isSilent = () => Boolean(chosen().off);

/**
 * Ends the session that a sign-in has replaced, once the subscription has moved. If it can't move, that session is left
 * to expire, so that this device still gets pages.
 *
 * @param {import('../api/nodes.js').Nodes} nodes @param {import('../state/model.js').Model} model @param {string} former
 */
export async function endReplacedSession(nodes, model, former) {
  const choice = chosen();
  const problem = await renew(nodes, model, choice).catch(() => ONLY_OPEN);
  if (!problem || !choice.sent) await endSession(nodes, former);
}

/**
 * @param {{
 *   nodes: import('../api/nodes.js').Nodes,
 *   model: () => import('../state/model.js').Model,
 *   dispatch: (message: import('../app/update.js').Message) => void,
 * }} world
 */
export function pushes({ nodes, model, dispatch }) {
  /** Whoever uses this browser next must not get the notifications. */
  async function leave() {
    const registration = await navigator.serviceWorker?.getRegistration();
    const subscription = await registration?.pushManager?.getSubscription();
    await subscription?.unsubscribe();
  }

  // The worker reports a lost subscription at once, after a tap, and whenever the page appears.
  navigator.serviceWorker?.addEventListener('message', async ({ data }) => {
    if (![data, ...(data.shown ?? [])].some((one) => one.lapsed)) return;
    const problem = await renew(nodes, model(), chosen()).catch(() => ONLY_OPEN);
    if (problem)
      dispatch({ type: 'set', change: { problem: `This device has lost its push subscription. ${problem}` } });
    else closeNotifications((one) => Boolean(one.lapsed));
  });

  return {
    /** Follows what the nodes have to know. @param {import('../state/model.js').Model} before @param {import('../state/model.js').Model} now */
    follow(before, now) {
      const { who } = chosen();
      if (!who) return;
      if (before.me && before.me !== now.me && (now.me?.name ?? '') !== who) {
        keep('push', null);
        leave().catch(() => {});
      } else if (now.me?.token && before.me?.token !== now.me.token) {
        // A subscription belongs to its session, and the reader may close the page right after signing in.
        renew(nodes, now, chosen()).catch(() => {});
      } else if (now.started && !before.started) {
        setTimeout(() => renew(nodes, model(), chosen()).catch(() => {}), SOON);
      }
    },

    async notifyMe() {
      const { me } = model();
      if ((await Notification.requestPermission()) === 'granted') {
        const choice = me?.token ? { who: me.name } : null;
        const slow = setTimeout(() => dispatch({ type: 'set', change: { problem: STILL_WAITING } }), SLOW);
        // The dialog shows what is kept, so nothing is kept before the nodes have answered.
        const problem = await renew(nodes, model(), choice ?? {}).catch(() => ONLY_OPEN);
        clearTimeout(slow);
        if (model().problem === STILL_WAITING) dispatch({ type: 'set', change: { problem: '' } });
        if (problem || !choice) keep('push', choice);
        if (problem) dispatch({ type: 'set', change: { problem } });
      }
      dispatch({ type: 'dialog', dialog: { switchedAt: Date.now() } });
    },

    async notifyNoMore() {
      const { me } = model();
      keep('push', { off: true });
      dispatch({ type: 'dialog', dialog: { switchedAt: Date.now() } });
      if (me?.token) send(nodes, api.unsubscribe(), { token: me.token, key: newId(Date.now()) });
      await leave().catch(() => {});
    },
  };
}

export const HOME_SCREEN =
  'To get notifications on this device, add the chat to the Home Screen: tap Share, then “Add to Home Screen”.';

/** Safari on iPhones and iPads notifies only for pages that were added there. */
export const needsHomeScreen = () => /** @type {any} */ (navigator).standalone === false;
