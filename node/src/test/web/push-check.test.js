import assert from 'node:assert/strict';
import { test } from 'node:test';
import { caveats, checkPush } from './notifications/push-check.js';
import { MEMBER, opened } from './sample.js';

const model = opened({ me: MEMBER });
const provide = (name, value) => Object.defineProperty(globalThis, name, { value, configurable: true });
const sent = (outcome, more) => ({
  status: 200,
  data: { outcome, id: 't1', service: 'push.example.org', node: 'node1', leader: 'node1', ...more },
});

/** A browser with notifications turned on, and a node that gives this answer to a test. */
function device(t, answer) {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const storage = new Map([['dchat.push', JSON.stringify({ who: MEMBER.name })]]);
  const calls = [];
  const subscription = { options: {}, toJSON: () => ({}), unsubscribe: async () => calls.push('unsubscribe') };
  let present = null;
  const pushManager = { getSubscription: async () => present, subscribe: async () => (present = subscription) };
  const serviceWorker = Object.assign(new EventTarget(), {
    getRegistration: async () => ({ pushManager }),
    ready: { pushManager },
  });
  provide('window', globalThis);
  provide('isSecureContext', true);
  provide('PushManager', {});
  provide('Notification', { permission: 'granted' });
  provide('navigator', { serviceWorker });
  provide('localStorage', { getItem: (key) => storage.get(key), setItem: (key, value) => storage.set(key, value) });
  const state = { on: false, key: 'key' };
  const nodes = {
    ask: async (method) => calls.push(method) && { status: 200, data: state },
    attempt: async () => calls.push('test') && answer,
  };
  const controller = new AbortController();
  const it = { calls, state, storage, nodes, pushManager, controller };
  it.receive = (tested) => serviceWorker.dispatchEvent(new MessageEvent('message', { data: { tested } }));
  it.run = () => checkPush(nodes, model, (report) => (it.report = report), controller.signal);
  return it;
}

/** The browser has yet to ask for permission, and gets this answer. */
function asking(answer) {
  const requestPermission = async () => (globalThis.Notification.permission = answer);
  provide('Notification', { permission: 'default', requestPermission });
}

const OBSTACLES = [
  ['no HTTPS', () => provide('isSecureContext', false), /HTTPS/],
  ['an iPhone’s browser', () => (navigator.standalone = false), /Home Screen/],
  ['no Notification API', () => delete globalThis.Notification, /doesn’t support/],
  ['a denied permission', () => (globalThis.Notification.permission = 'denied'), /site settings/],
  ['a dismissed question', () => asking('default'), /needs your permission/],
  ['a refused question', () => asking('denied'), /site settings/],
  ['no service worker', () => (navigator.serviceWorker.getRegistration = async () => {}), /certificate/],
  ['the policy', (it) => delete it.state.key, /administrator has turned off/],
  ['a failed subscription', (it) => (it.pushManager.subscribe = () => Promise.reject(new Error())), /firewall/],
  ['a browser’s error', (it) => (it.pushManager.getSubscription = () => Promise.reject(new Error('Oops'))), /Oops/],
];

for (const [name, arrange, expected] of OBSTACLES) {
  test(`nothing is sent because of ${name}`, async (t) => {
    const it = device(t, sent('accepted'));
    arrange(it);
    await it.run();
    assert.match(it.report.text, expected);
    assert.equal(it.report.state, 'failed');
    assert.ok(!it.calls.includes('test'));
  });
}

test('a newcomer’s first click asks for permission, subscribes and sends the test', async (t) => {
  const it = device(t, sent('accepted'));
  it.storage.clear();
  asking('granted');
  await it.run();
  assert.deepEqual([it.calls, it.report.state], [['GET', 'PUT', 'test'], 'waiting']);
  assert.equal(JSON.parse(it.storage.get('dchat.push')).who, MEMBER.name);
});

test('a subscription that hangs is reported, and the button works again', async (t) => {
  const it = device(t, sent('accepted'));
  await new Promise((asked) => {
    it.pushManager.subscribe = () => new Promise(() => asked());
    it.run();
  });
  t.mock.timers.runAll();
  assert.equal(it.report.state, 'failed');
  assert.match(it.report.text, /still waiting/);
});

test('a failed subscription no longer counts as sent, and only Brave gets advice for Brave', async (t) => {
  const it = device(t, sent('accepted'));
  it.storage.set('dchat.push', JSON.stringify({ who: MEMBER.name, sent: 'earlier' }));
  it.pushManager.subscribe = () => Promise.reject(new Error());
  await it.run();
  assert.deepEqual(JSON.parse(it.storage.get('dchat.push')), { who: MEMBER.name });
  assert.doesNotMatch(it.report.text, /Brave/);
  navigator.brave = {};
  await it.run();
  assert.match(it.report.text, /Brave/);
});

const FAILURES = [
  [sent('off'), /turned off/],
  [sent('not-subscribed'), /no subscription/],
  [sent('unreachable', { reason: 'Connection refused' }), /can’t reach push.example.org/],
  [sent('refused', { reason: 'HTTP 403: BadJwtToken' }), /rejected/],
  [sent('busy', { reason: 'HTTP 406' }), /Try again/],
  [sent('from-a-later-version'), /from-a-later-version/],
  [{ status: 429, data: { code: 'too-many-attempts', detail: 'Too many tests.' } }, /Too many tests/],
  [{ status: 0, data: null }, /No node answers/],
];

for (const [answer, expected] of FAILURES) {
  test(`the page explains ${answer.data?.outcome ?? answer.status}`, async (t) => {
    const it = device(t, answer);
    await it.run();
    assert.match(it.report.text, expected);
    assert.deepEqual([it.report.state, it.report.result?.reason], ['failed', answer.data?.reason]);
  });
}

test('an expired subscription is replaced', async (t) => {
  const it = device(t, sent('expired'));
  await it.run();
  assert.deepEqual(it.calls.slice(2, 4), ['test', 'unsubscribe']);
  assert.equal(it.calls.at(-1), 'PUT');
  assert.match(it.report.text, /expired/);
});

test('an accepted test counts only once it arrives, however late', async (t) => {
  const it = device(t, sent('accepted'));
  await it.run();
  it.receive('an earlier test');
  assert.equal(it.report.state, 'waiting');
  t.mock.timers.runAll();
  assert.match(it.report.text, /hasn’t arrived/);
  it.receive('t1');
  assert.equal(it.report.state, 'received');
});

test('a test may arrive before the node’s response', async (t) => {
  const it = device(t);
  it.nodes.attempt = async () => it.receive('t1') && sent('accepted');
  await it.run();
  t.mock.timers.runAll();
  assert.equal(it.report.state, 'received');
});

test('a test that was replaced reports nothing more', async (t) => {
  const it = device(t, sent('accepted'));
  await it.run();
  it.controller.abort();
  t.mock.timers.runAll();
  it.receive('t1');
  assert.equal(it.report.state, 'waiting');
});

test('a pause, quiet hours and a follower are mentioned', () => {
  const quietHours = { hours: 'always', timeZone: 'UTC', rooms: [], periods: [{ from: 0, to: 7 * 24 * 60 }] };
  assert.deepEqual(caveats(model, sent('accepted').data), []);
  assert.match(caveats({ ...model, pausedUntil: '2999-01-01T00:00:00Z' }).join(), /paused/);
  assert.match(caveats({ ...model, quietHours }).join(), /quiet hours/);
  assert.match(caveats(model, sent('accepted', { leader: 'node2' }).data).join(), /node1.*node2/);
});
