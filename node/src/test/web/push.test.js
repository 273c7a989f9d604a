import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pushes } from './notifications/push.js';
import { closeNotifications, isObsolete, track } from './notifications/shown.js';
import { MEMBER, opened } from './sample.js';

const provide = (name, value) => Object.defineProperty(globalThis, name, { value, configurable: true });
const settled = () => new Promise(setImmediate);

/** A page with notifications turned on. */
async function device() {
  const [storage, disk, calls, told, problems] = [new Map(), new Map(), [], [], []];
  const pushManager = { getSubscription: async () => null, subscribe: async () => ({ toJSON: () => ({}) }) };
  const serviceWorker = Object.assign(new EventTarget(), {
    getRegistration: async () => ({ pushManager }),
    ready: Promise.resolve({ pushManager, active: { postMessage: (message) => told.push(message) } }),
  });
  provide('window', globalThis);
  provide('PushManager', {});
  provide('Notification', { requestPermission: async () => 'granted' });
  provide('navigator', { serviceWorker });
  provide('localStorage', {
    getItem: (key) => storage.get(key),
    setItem: (key, value) => storage.set(key, value),
    removeItem: (key) => storage.delete(key),
  });
  provide('caches', {
    open: async (name) => ({
      put: async (key, response) => disk.set(name + key, response),
      delete: async (key) => disk.delete(name + key),
    }),
  });
  const model = opened({ me: MEMBER });
  const nodes = { ask: async (method) => calls.push(method) && { status: 200, data: { on: false, key: 'key' } } };
  const dispatch = ({ change }) => change && problems.push(change.problem);
  await pushes({ nodes, model: () => model, dispatch }).notifyMe();
  calls.length = 0;
  async function hear(data) {
    data.shown?.forEach((one) => track(one));
    serviceWorker.dispatchEvent(new MessageEvent('message', { data }));
    closeNotifications((one) => isObsolete({ ...model, started: true, visible: true }, one));
    await settled();
  }
  return { disk, calls, told, problems, pushManager, hear };
}

const LAPSED = { tag: 'lapsed', lapsed: true };

test('the cache gets no copy of the session’s token', async () => {
  assert.equal((await device()).disk.size, 0);
});

test('a page replaces a lost subscription, and then closes the notification about it', async () => {
  const { calls, told, hear } = await device();
  await hear({ shown: [] });
  await hear({ shown: [LAPSED] });
  assert.deepEqual([calls, told], [['GET', 'PUT'], [{ close: LAPSED }]]);
});

test('if that fails, the notification stays and the page says why, also after a tap', async () => {
  for (const data of [{ shown: [LAPSED] }, { lapsed: true }]) {
    const { told, problems, pushManager, hear } = await device();
    pushManager.subscribe = () => Promise.reject(new Error('not now'));
    await hear(data);
    assert.deepEqual(told, []);
    assert.match(problems.join(), /push service of this browser doesn’t answer/);
  }
});
