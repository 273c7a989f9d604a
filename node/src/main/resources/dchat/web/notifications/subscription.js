// @ts-check
/** Subscribes this browser with its push service, and sends the subscription to the nodes. */

import { api } from '../api/calls.js';
import { send } from '../api/client.js';
import { newId } from '../composer/outbox.js';
import { keep } from '../storage/storage.js';

const BLOCKED = 'A VPN or firewall may block it.';
export const ONLY_OPEN = 'This browser can only notify you while the chat is open.';
export const STILL_WAITING = `This browser is still waiting for its push service. ${BLOCKED}`;

/** A browser that can't reach its push service may wait for minutes. */
export const SLOW = 8000;

/**
 * Subscribes again if something has changed. Returns why that isn't possible, or an empty text.
 *
 * @param {import('../api/nodes.js').Nodes} nodes @param {import('../state/model.js').Model} model
 * @param {import('./push.js').Choice} choice
 * @returns {Promise<string>}
 */
export async function renew(nodes, { me }, { who, sent }) {
  if (!me?.token || who !== me.name) return '';
  if (!('PushManager' in window) || !(await navigator.serviceWorker?.getRegistration())) return ONLY_OPEN;
  const state = await send(nodes, api.push(), { token: me.token });
  if (!state.ok) return state.reason;
  const subscription = state.data.key && (await subscribed(state.data.key));
  if (!subscription) {
    keep('push', { who });
    if (!state.data.key)
      return 'An administrator has turned off notifications while the chat is closed. You get them while it is open.';
    const advice = 'brave' in navigator ? 'Allow push messaging in Brave’s privacy settings.' : BLOCKED;
    return `The push service of this browser doesn’t answer. ${advice}`;
  }
  const { endpoint, keys } = subscription.toJSON();
  const body = { address: endpoint, key: keys?.p256dh, secret: keys?.auth };
  if (state.data.on && sent === JSON.stringify(body)) return '';
  const answer = await send(nodes, api.subscribe(body), { token: me.token, key: newId(Date.now()) });
  if (!answer.ok) return answer.reason;
  keep('push', { who, sent: JSON.stringify(body) });
  return '';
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
  btoa(String.fromCharCode(...new Uint8Array(bytes ?? new ArrayBuffer(0))))
    .replace(/\+/g, '-')
    .replace(/\//g, '_')
    .replace(/=+$/, '');
