// @ts-check
/** Notifications for this device while the chat is closed: subscribes the browser, and lets the nodes know. */

import { h } from '../preact.js';
import { newId } from '../composer/outbox.js';
import { keep, recall } from '../storage/storage.js';
import { send } from '../api/client.js';
import { api } from '../api/calls.js';

/** Several conversations may be muted in a row. */
const SOON = 1000;

/**
 * What the reader has chosen on this device.
 *
 * @typedef {{who?: string, sent?: string, off?: boolean}} Choice   who: the account; sent: what the nodes know
 */

/** @returns {Choice} */
const chosen = () => recall('push', {});

/** Whether the reader wants no notifications here, although the browser allows them. */
export const isSilent = () => Boolean(chosen().off);

/**
 * @param {{
 *   nodes: import('../api/nodes.js').Nodes,
 *   model: () => import('../state/model.js').Model,
 *   dispatch: (message: import('../state/update.js').Message) => void,
 * }} world
 */
export function pushes({ nodes, model, dispatch }) {
  /** @type {any} */ let waiting = 0;

  /** Subscribes again if something has changed. Returns why that isn't possible, or an empty text. @returns {Promise<string>} */
  async function renew() {
    const { me, muted } = model();
    const { who, sent } = chosen();
    if (!me?.token || who !== me.name) return '';
    if (!('PushManager' in window) || !(await navigator.serviceWorker?.getRegistration())) {
      return 'This browser can only notify you while the chat is open.';
    }
    const state = await send(nodes, api.push(), { token: me.token });
    if (!state.ok) return state.reason;
    if (!state.data.key) return 'An administrator has turned off notifications while the chat is closed. You get them while it is open.';
    const subscription = await subscribed(state.data.key);
    if (!subscription) return 'The push service of this browser doesn’t answer. You get notifications while the chat is open.';
    const { endpoint, keys } = subscription.toJSON();
    const body = { address: endpoint, key: keys?.p256dh, secret: keys?.auth, muted: Object.keys(muted).sort().slice(0, 1000) };
    if (state.data.on && sent === JSON.stringify(body)) return '';
    const answer = await send(nodes, api.subscribe(body), { token: me.token, key: newId(Date.now()) });
    if (!answer.ok) return answer.reason;
    keep('push', { who, sent: JSON.stringify(body) });
    return '';
  }

  /** Whoever uses this browser next must not get the notifications. */
  async function leave() {
    const registration = await navigator.serviceWorker?.getRegistration();
    const subscription = await registration?.pushManager?.getSubscription();
    await subscription?.unsubscribe();
  }

  return {
    /** Follows what the nodes have to know. @param {import('../state/model.js').Model} before @param {import('../state/model.js').Model} now */
    follow(before, now) {
      const { who } = chosen();
      if (!who) return;
      if (before.me && before.me !== now.me && (now.me?.name ?? '') !== who) {
        keep('push', null);
        leave().catch(() => {});
      } else if (now.started && (!before.started || before.muted !== now.muted)) {
        clearTimeout(waiting);
        waiting = setTimeout(() => renew().catch(() => {}), SOON);
      }
    },

    async notifyMe() {
      const { me } = model();
      if ((await Notification.requestPermission()) === 'granted') {
        keep('push', me?.token ? { who: me.name } : null);
        const problem = await renew().catch(() => 'This browser can only notify you while the chat is open.');
        if (problem) dispatch({ type: 'set', change: { problem } });
      }
      dispatch({ type: 'dialog', dialog: {} });
    },

    async notifyNoMore() {
      const { me } = model();
      keep('push', { off: true });
      dispatch({ type: 'dialog', dialog: {} });
      if (me?.token) send(nodes, api.unsubscribe(), { token: me.token, key: newId(Date.now()) });
      await leave().catch(() => {});
    },
  };
}

/** Subscribes this browser. A chat that was set up again has other keys. @param {string} key @returns {Promise<PushSubscription | null>} */
async function subscribed(key) {
  const { pushManager } = await navigator.serviceWorker.ready;
  const old = await pushManager.getSubscription();
  if (old && textOf(old.options.applicationServerKey) !== key) await old.unsubscribe();
  return pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key }).catch(() => null);
}

/** Base64 for URLs. @param {ArrayBuffer | null} bytes */
const textOf = (bytes) =>
  btoa(String.fromCharCode(...new Uint8Array(bytes ?? new ArrayBuffer(0)))).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '');

export const HOME_SCREEN = 'To get notifications on this device, add the chat to the Home Screen: tap Share, then “Add to Home Screen”.';

/** Safari on iPhones and iPads notifies only for pages that were added there. */
export const needsHomeScreen = () => /** @type {any} */ (navigator).standalone === false;

/** Lets the reader turn notifications on and off, and pause them. @param {{model: import('../state/model.js').Model, actions: any}} props */
export const NotificationChoice = ({ model, actions }) => [
  h(DeviceChoice, { model, actions }),
  model.personal && h('p', null, h('button', { onClick: () => actions.dialog({ kind: 'pause' }) }, 'Pause notifications …')),
];

/** @param {{model: import('../state/model.js').Model, actions: any}} props */
function DeviceChoice({ model, actions }) {
  if (!('Notification' in window)) return needsHomeScreen() && h('p', { class: 'faint' }, HOME_SCREEN);
  const { permission } = Notification;
  if (permission === 'denied') return h('p', { class: 'faint' }, 'This browser blocks notifications of the chat. You can allow them in its settings for this site.');
  const { who, off } = chosen();
  const on = permission === 'granted' && !off && (!model.me?.token || who === model.me.name);
  return on
    ? h('p', null, 'This device notifies you of mentions and direct messages. ', h('button', { onClick: actions.notifyNoMore }, 'Turn off'))
    : [
        h('p', null, h('button', { onClick: actions.notifyMe }, 'Notify me on this device')),
        h('p', { class: 'faint' }, model.me?.token ? 'Of mentions and direct messages, even while the chat is closed.' : 'Of mentions, while the chat is open.'),
      ];
}
