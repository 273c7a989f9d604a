import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { runInNewContext } from 'node:vm';

const SOURCE = readFileSync(new URL('./worker.js', import.meta.url), 'utf8').replace('{{files}}', '/web/1/icon.png');

/**
 * A browser: its disk and the notifications on the screen stay when the worker is stopped. In Safari, a tag replaces
 * nothing, and a notification can't be closed during its first 30 seconds.
 */
function browser({ safari = false } = {}) {
  const clock = { time: 0, now: () => clock.time };
  const Notification = { prototype: safari ? {} : { renotify: false } };
  const disk = new Map();
  const shown = new Map();
  const heard = [];
  const pages = [];
  const opened = [];
  const caches = {
    open: async (name) => ({
      match: async (key) => disk.get(name + key)?.clone(),
      put: async (key, response) => void disk.set(name + key, response),
      delete: async (key) => disk.delete(name + key),
    }),
  };
  const appearing = new Set();
  const registration = {
    async showNotification(title, options) {
      appearing.add(options);
      for (let i = 0; i < 20; i++) await new Promise(setImmediate);
      if (!appearing.delete(options)) return;
      const [key, closable] = safari ? [Symbol(), clock.time + 30_000] : [options.tag, 0];
      shown.set(key, { title, ...options, close: () => clock.time >= closable && shown.delete(key) });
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
    clock, badges, navigator, shown, heard, pages, opened, caches, clients, registration,
    /** Starts a worker. Returns how to send it an event, and waits until it is done. */
    start() {
      const listeners = {};
      runInNewContext(SOURCE, { addEventListener: (type, listener) => (listeners[type] = listener), caches, registration, clients, navigator, Response, URL, Notification, Date: class extends Date { static now = clock.now; } });
      return async (type, event) => {
        const work = [];
        listeners[type]({ waitUntil: (promise) => work.push(promise), ...event });
        await Promise.all(work);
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

test('the focused tab decides for the others, and never silences a push', async () => {
  const laptop = browser();
  laptop.pages.push({ id: 'behind', postMessage() {} }, { id: 'front', focused: true, postMessage() {} });
  const send = laptop.start();
  await send('message', { data: { news: news('m1') }, source: laptop.pages[0] });
  assert.equal(laptop.shown.size, 0);
  for (const source of laptop.pages) await send('message', { data: { news: news('m2') }, source });
  await send('push', pushed('m1'));
  assert.deepEqual(laptop.heard, ['ann: text of m2', 'ann: text of m1']);
});

/** Returns the worker's answer to a page that starts or becomes visible. */
async function listed(send, more) {
  const answers = [];
  await send('message', { data: { list: true, ...more }, source: { postMessage: (answer) => answers.push(answer) } });
  return Object.assign({}, ...answers);
}

const bodies = ({ shown }) => [...shown.values()].map(({ body }) => body);

test('Safari keeps one notification per conversation', async () => {
  const phone = browser({ safari: true });
  await phone.start()('push', pushed('other', { chat: '@bob' }));
  for (const index of [1, 2, 3, 3, 2]) {
    phone.clock.time += 35_000;
    await phone.start()('push', pushed(`m${index}`, { index }));
  }
  assert.deepEqual(bodies(phone), ['text of other', 'text of m3']);
});

test('what Safari refused to close goes when it is read, or when a page asks again', async () => {
  const phone = browser({ safari: true });
  const send = phone.start();
  for (const index of [1, 2, 4, 3]) await send('push', pushed(`m${index}`, { index }));
  phone.clock.time += 31_000;
  await send('message', { data: { close: { tag: '@ann', line: { index: 2 } } } });
  assert.deepEqual(bodies(phone), ['text of m4', 'text of m4']);
  const { shown } = await listed(send);
  assert.deepEqual([shown.length, shown[0].line.index, bodies(phone)], [1, 4, ['text of m4']]);
});

test('a page that has missed a tap gets its target, until one has opened it or time has passed', async () => {
  for (const end of [(phone) => phone.start()('message', { data: { opened: true } }), (phone) => (phone.clock.time += 60_000)]) {
    const phone = browser({ safari: true });
    await phone.start()('push', pushed('m1'));
    await phone.start()('notificationclick', { notification: [...phone.shown.values()][0] });
    assert.equal((await listed(phone.start(), { isRetry: true })).open, undefined);
    assert.equal((await listed(phone.start())).open, '@ann');
    await end(phone);
    assert.equal((await listed(phone.start())).open, undefined);
  }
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

test('a tab with the manual neither silences a notification nor gets a tap', async () => {
  const laptop = browser();
  const send = laptop.start();
  const manual = { id: 'manual', url: 'https://chat.example.org/help/using/browser.html', focused: true, postMessage() {}, focus() {} };
  laptop.pages.push(manual);
  await send('message', { data: { news: news('m1') }, source: { id: 'chat' } });
  assert.deepEqual(laptop.heard, ['ann: text of m1']);
  await send('notificationclick', { notification: laptop.shown.get('@ann') });
  assert.deepEqual(laptop.opened, ['/#/@ann/7-m1']);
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

test('without a session, each round rings once, and a tap opens the page', async () => {
  const phone = browser();
  const send = phone.start();
  const text = 'You are being paged. Sign in to DChat.';
  for (const index of [7, 9, 9, 12]) {
    await send('push', { data: { json: () => ({ id: `page-${index}`, index, page: 7, chat: '@dchat', user: 'DChat', text }) } });
  }
  assert.deepEqual(phone.heard, Array(3).fill(`Page from DChat: ${text}`));
  await send('notificationclick', { notification: phone.shown.get('page 7') });
  assert.deepEqual(phone.opened, ['/#/message/12']);
});

for (const safari of [false, true]) {
  test(`a revision silently replaces only an older text of its own message${safari ? ' in Safari' : ''}`, async () => {
    const phone = browser({ safari });
    const send = phone.start();
    const revise = (id, revisedAt, text) => send('message', { data: { revise: { tag: '@ann', line: { id }, revisedAt, text } } });
    await revise('m1', 8, 'dismissed');
    await send('push', pushed('m2'));
    await revise('m2', 10, 'corrected');
    await revise('m2', 9, 'from a lagging tab');
    await revise('m1', 11, 'replaced');
    phone.clock.time += 31_000;
    await listed(send);
    assert.deepEqual([bodies(phone), phone.heard], [['corrected'], ['ann: text of m2']]);
  });
}

test('an edit does not reveal a text that the push has left out', async () => {
  const phone = browser();
  await phone.start()('push', pushed('m1', { text: undefined }));
  await phone.start()('message', { data: { revise: { tag: '@ann', line: { id: 'm1' }, revisedAt: 8, text: 'secret' } } });
  assert.deepEqual(bodies(phone), ['New message']);
});

test('each test notification alerts although a tab has the focus, is reported, and leaves the badge alone', async () => {
  for (const safari of [false, true]) {
    const phone = browser({ safari });
    const reported = [];
    phone.pages.push({ focused: true, postMessage: ({ tested }) => reported.push([tested, phone.heard.length]) });
    const send = phone.start();
    for (const id of ['t1', 't2']) await send('push', { data: { json: () => ({ test: id }) } });
    assert.deepEqual(reported, [['t1', 1], ['t2', 2]]);
    assert.match(phone.heard[1], /test notification/);
    assert.ok([...phone.shown.values()].every((one) => one.renotify));
    assert.deepEqual(phone.badges, []);
  }
});

test('a warning names the date, is silent in quiet hours, and a tap brings up the chat', async () => {
  const phone = browser();
  const send = phone.start();
  const warn = (more) => send('push', { data: { json: () => ({ sessionEnds: '2027-03-17T12:00:00Z', ...more }) } });
  await warn({ renewable: true });
  await warn({ renewable: false, quiet: true });
  assert.equal(phone.heard.length, 1);
  assert.match(phone.heard[0], /^Open DChat.*1[78]/);
  assert.deepEqual([...phone.shown.values()].map(({ title }) => title), ['Sign in to DChat again']);
  await send('notificationclick', { notification: phone.shown.get('session') });
  assert.deepEqual(phone.opened, ['/']);
});

test('a page has one lasting notification, which rings once for each round and opens the thread', async () => {
  const phone = browser();
  const send = phone.start();
  const call = { chat: '#ops', text: 'disk full', page: 7 };
  const round = { ...call, thread: 'm1', index: 9 };
  await send('push', pushed('m1', call));
  await send('message', { data: { news: news('r1', round) } });
  await send('push', pushed('r1', round));
  await send('push', pushed('plain', { chat: '#ops', index: 10 }));
  await send('push', pushed('reply', { chat: '#ops', thread: 'm1', index: 11 }));
  assert.deepEqual(phone.heard.filter((one) => one.startsWith('Page')), Array(2).fill('Page from ann in #ops: disk full'));
  assert.deepEqual([...phone.shown.values()].map(({ requireInteraction }) => requireInteraction), [true, false, false]);
  await send('notificationclick', { notification: phone.shown.get('page 7') });
  assert.deepEqual(phone.opened, ['/#/message/9']);
});

for (const safari of [false, true]) {
  test(`a push that arrives late rings, but leaves the newer message on the screen${safari ? ' in Safari' : ''}`, async () => {
    for (const more of [{}, { chat: '#ops', page: 5 }]) {
      const phone = browser({ safari });
      const push = (id, place) => (phone.clock.time += 35_000) && phone.start()('push', pushed(id, { ...more, ...place }));
      await push('newer', { index: 9 });
      await push('older', { index: 8 });
      assert.deepEqual([bodies(phone), phone.heard.length], [['text of newer'], 2]);
      await push('edited', { index: 6, edit: 11 });
      await push('before the edit', { index: 10 });
      assert.deepEqual(bodies(phone), ['text of edited']);
    }
  });
}

test('after a restore, an old notification does not mask a message with a smaller index', async () => {
  const phone = browser();
  await phone.start()('push', pushed('before', { index: 900 }));
  phone.clock.time += 11 * 60_000;
  await phone.start()('push', pushed('after', { index: 8 }));
  assert.deepEqual(bodies(phone), ['text of after']);
});

test('a lost subscription asks for a visit, and both an open page and the one that a tap opens learn of it', async () => {
  const laptop = browser();
  const told = [];
  const page = { url: 'https://chat.example/', postMessage: (message) => told.push(message) };
  laptop.pages.push(page);
  await laptop.start()('pushsubscriptionchange', {});
  assert.match(laptop.heard.join(), /^Open DChat/);
  assert.equal(told.pop().shown[0].lapsed, true);

  laptop.pages.pop();
  await laptop.start()('notificationclick', { notification: laptop.shown.get('lapsed') });
  await laptop.start()('message', { data: { list: true }, source: page });
  assert.equal(told[0].lapsed, true);
});
