import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pushes } from './notifications/push.js';
import { MEMBER, opened } from './sample.js';

const provide = (name, value) => Object.defineProperty(globalThis, name, { value, configurable: true });
const settled = () => new Promise(setImmediate);

/** A page with notifications turned on. `subscriber` returns what its worker can read. */
async function device() {
  const [storage, disk, calls] = [new Map(), new Map(), []];
  const pushManager = { getSubscription: async () => null, subscribe: async () => ({ toJSON: () => ({}) }) };
  const serviceWorker = Object.assign(new EventTarget(), {
    getRegistration: async () => ({ pushManager }),
    ready: { pushManager },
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
  const push = pushes({ nodes, model: () => model, dispatch() {} });
  await push.notifyMe();
  return { push, model, calls, serviceWorker, subscriber: () => disk.get('shown/subscriber')?.clone().json() };
}

test('the worker can subscribe again in the latest session', async () => {
  const { push, model, subscriber } = await device();
  assert.deepEqual(await subscriber(), { token: MEMBER.token, key: 'key' });
  push.follow(model, { ...model, me: { ...MEMBER, token: 'next' } });
  await settled();
  assert.equal((await subscriber()).token, 'next');
});

test('the worker loses the token when its user signs out or turns notifications off', async () => {
  for (const end of [
    ({ push }) => push.notifyNoMore(),
    ({ push, model }) => push.follow(model, { ...model, me: null }),
  ]) {
    const it = await device();
    await end(it);
    await settled();
    assert.equal(await it.subscriber(), undefined);
  }
});

test('an open page subscribes again if the worker has failed to', async () => {
  const { calls, serviceWorker } = await device();
  calls.length = 0;
  for (const one of [{ tag: '@ann' }, { tag: 'lapsed', lapsed: true }])
    serviceWorker.dispatchEvent(new MessageEvent('message', { data: { shown: [one] } }));
  await settled();
  assert.deepEqual(calls, ['GET', 'PUT']);
});
