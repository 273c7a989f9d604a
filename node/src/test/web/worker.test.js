import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { runInNewContext } from 'node:vm';

const SOURCE = readFileSync(new URL('./worker.js', import.meta.url), 'utf8').replace('{{files}}', '/web/1/icon.png');

/** A browser: its disk and the notifications on the screen stay when the worker is stopped. */
function browser() {
  const disk = new Map();
  const shown = new Map();
  const heard = [];
  const pages = [];
  const opened = [];
  const caches = {
    open: async (name) => ({
      match: async (key) => disk.get(name + key)?.clone(),
      put: async (key, response) => void disk.set(name + key, response),
    }),
  };
  const appearing = new Set();
  const registration = {
    async showNotification(title, options) {
      appearing.add(options);
      for (let i = 0; i < 20; i++) await new Promise(setImmediate);
      if (!appearing.delete(options)) return;
      shown.set(options.tag, { title, ...options, close: () => shown.delete(options.tag) });
      if (!options.silent) heard.push(`${title}: ${options.body}`);
    },
    /** As in Chromium, what isn't on the screen yet is forgotten. */
    async getNotifications({ tag } = {}) {
      appearing.clear();
      return [...shown.values()].filter((one) => !tag || one.tag === tag);
    },
  };
  const clients = { matchAll: async () => pages, openWindow: async (url) => opened.push(url) };
  const badges = [];
  const navigator = { setAppBadge: async (count) => badges.push(count) };
  return {
    badges, navigator, shown, heard, pages, opened, caches, clients, registration,
    /** Starts a worker. Returns how to send it an event, and waits until it is done. */
    start() {
      const listeners = {};
      runInNewContext(SOURCE, { addEventListener: (type, listener) => (listeners[type] = listener), caches, registration, clients, navigator, Response, URL });
      return async (type, event) => {
        let done;
        listeners[type]({ waitUntil: (promise) => (done = promise), ...event });
        await done;
      };
    },
  };
}

const news = (id, more) => ({ chat: '@ann', user: 'ann', text: `text of ${id}`, id, index: 7, ...more });
const pushed = (id, more) => ({ data: { json: () => news(id, more) } });

test('a repeated push notifies once, although the worker was restarted', async () => {
  const phone = browser();
  await phone.start()('push', pushed('m1'));
  await phone.start()('push', pushed('m1'));
  const send = phone.start();
  await Promise.all([send('push', pushed('m2')), send('push', pushed('m2')), send('message', { data: { news: news('m2') } })]);
  assert.deepEqual(phone.heard, ['ann: text of m1', 'ann: text of m2']);
  assert.equal(phone.shown.size, 1);
});

test('a reminder notifies once, although its message has notified before', async () => {
  const phone = browser();
  const send = phone.start();
  await send('push', pushed('m1'));
  await send('message', { data: { news: news('m1', { reminder: 9 }) } });
  await send('push', pushed('m1', { reminder: 9 }));
  assert.deepEqual(phone.heard, ['ann: text of m1', 'Reminder: ann: text of m1']);
  assert.equal(phone.shown.size, 2);
});

test('every push shows a notification, because Safari ends the subscription otherwise', async () => {
  const fail = () => {
    throw new Error('not now');
  };
  const troubles = {
    none() {},
    focus: (phone) => phone.pages.push({ focused: true, postMessage() {} }),
    windows: (phone) => (phone.clients.matchAll = fail),
    notifications: (phone) => (phone.registration.getNotifications = fail),
    badge: (phone) => (phone.navigator.setAppBadge = fail),
    disk: (phone) => (phone.caches.open = fail),
  };
  const unreadable = [{ data: null }, { data: { json: fail } }, { data: { json: () => null } }, { data: { json: () => ({}) } }];
  for (const [name, cause] of Object.entries(troubles)) {
    const phone = browser();
    cause(phone);
    const send = phone.start();
    await send('message', { data: { news: news('m2') } }).catch(() => {});
    for (const push of [pushed('m1'), pushed('m1'), pushed('m2'), ...unreadable]) {
      phone.shown.clear();
      await send('push', push);
      assert.equal(phone.shown.size, 1, name);
    }
  }
});

test('a repetition makes no sound, and leaves a newer message on the screen', async () => {
  const phone = browser();
  const send = phone.start();
  await send('push', pushed('m1'));
  phone.shown.clear();
  await send('push', pushed('m1'));
  await send('push', pushed('m2'));
  await send('push', pushed('m1'));
  assert.deepEqual(phone.heard, ['ann: text of m1', 'ann: text of m2']);
  assert.equal(phone.shown.get('@ann').body, 'text of m2');
});

test('while the chat is being read, a tab shows nothing and a push makes no sound', async () => {
  const laptop = browser();
  laptop.pages.push({ focused: true, postMessage() {} });
  const send = laptop.start();
  await send('message', { data: { news: news('m0') } });
  assert.equal(laptop.shown.size, 0);
  await send('push', pushed('m1'));
  await send('push', pushed('m2'));
  assert.equal(laptop.shown.get('@ann').body, 'text of m2');
  laptop.pages.length = 0;
  await send('push', pushed('m1'));
  assert.deepEqual(laptop.heard, []);
});

test('a page learns of earlier and new pushes, and closes only the notification that it means', async () => {
  const phone = browser();
  await phone.start()('push', pushed('m1'));
  const send = phone.start();
  const known = [];
  phone.pages.push({ postMessage: ({ shown }) => known.push(...shown) });
  await send('message', { data: { list: true }, source: phone.pages[0] });
  await send('push', pushed('m2', { index: 8 }));
  await send('message', { data: { close: known[0] } });
  assert.equal(phone.shown.get('@ann').body, 'text of m2');
  await send('message', { data: { close: known[1] } });
  assert.equal(phone.shown.size, 0);
});

test('a tap on an unreadable push opens the chat', async () => {
  const phone = browser();
  const send = phone.start();
  await send('push', { data: null });
  await send('notificationclick', { notification: [...phone.shown.values()][0] });
  assert.deepEqual(phone.opened, ['/']);
});

test('without the text, a notification says who wrote where', async () => {
  const phone = browser();
  await phone.start()('push', pushed('m1', { chat: '#ops', text: undefined }));
  assert.deepEqual(phone.heard, ['ann in #ops: New message']);
});

test('a tap opens the conversation at the message', async () => {
  const phone = browser();
  const send = phone.start();
  await send('push', pushed('m#1', { chat: '#ops' }));
  await send('notificationclick', { notification: phone.shown.get('#ops') });
  assert.deepEqual(phone.opened, ['/#/ops/7-m%231']);
  assert.equal(phone.shown.size, 0);

  const messages = [];
  await send('push', pushed('m2'));
  phone.pages.push({ postMessage: (message) => messages.push(message), focus: () => messages.push('focus') });
  await send('notificationclick', { notification: phone.shown.get('@ann') });
  assert.deepEqual(JSON.parse(JSON.stringify(messages)), [{ open: '@ann', line: { id: 'm2', index: 7 } }, 'focus']);
});

test('a reply says so, leaves the notification of its room, and opens its thread', async () => {
  const phone = browser();
  const send = phone.start();
  await send('push', pushed('m1', { chat: '#ops' }));
  await send('push', pushed('r1', { chat: '#ops', thread: 'm0', index: 8 }));
  await send('push', pushed('r2', { chat: '#ops', thread: 'm0', index: 9 }));
  await send('push', pushed('r3', { thread: 'd0' }));
  assert.deepEqual([...phone.shown.values()].map(({ title, body }) => `${title}: ${body}`), [
    'ann in #ops: text of m1', 'ann replied in a thread in #ops: text of r2', 'ann replied in a thread: text of r3',
  ]);
  await send('notificationclick', { notification: phone.shown.get('#ops m0') });
  assert.deepEqual(phone.opened, ['/#/message/9']);
});

test('a push adds to the number on the icon if it is a mention or a direct message that no page has counted', async () => {
  const phone = browser();
  await phone.start()('message', { data: { badge: { count: 2, cursor: 7 } } });
  const send = phone.start();
  await send('push', pushed('counted'));
  await send('push', pushed('plain', { index: 8, chat: '#ops' }));
  await send('push', pushed('followed', { index: 9, chat: '#ops', cause: 'thread' }));
  const mention = pushed('mention', { index: 11, chat: '#ops', cause: 'group' });
  await Promise.all([send('push', mention), send('push', mention), send('push', pushed('direct', { index: 10 }))]);
  await send('message', { data: { badge: { count: 0, cursor: 11 } } });
  assert.deepEqual(phone.badges, [2, 3, 4, 0]);
});
