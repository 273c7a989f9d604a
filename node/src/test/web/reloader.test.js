import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Reloader, formerPosition } from './page/reloader.js';
import { opened } from './sample.js';
import { withPane } from './state/panes.js';

const MINUTE = 60_000;

/** A tab that has version "a". `served` returns the version of the node that answers next. */
function tabOf(served, model = opened()) {
  const tab = { now: 0, reloads: 0, model, policy: '', forbidden: new Set(), listeners: {}, worker: { update() {} } };
  tab.isBusy = () => false;
  const dataset = { version: 'a' };
  const start = () => new Reloader({ nodes: tab, model: () => tab.model });
  const globals = {
    document: { documentElement: { dataset } },
    navigator: { serviceWorker: { getRegistration: () => tab.worker } },
    localStorage: { setItem() {} },
    history: { replaceState: (state) => (globals.history.state = state) },
    addEventListener: (type, listener) => (tab.listeners[type] = listener),
    setInterval: (tick) => (tab.tick = tick),
    fetch: async () => ({
      headers: new Map([
        ['X-DChat-Page', served(dataset.version)],
        ['Content-Security-Policy', tab.policy],
      ]),
    }),
    location: {
      reload() {
        tab.reloads++;
        dataset.version = served(dataset.version);
        start();
      },
    },
  };
  for (const [name, value] of Object.entries(globals))
    Object.defineProperty(globalThis, name, { value, configurable: true });
  Date.now = () => tab.now;
  tab.reloadsAfter = async (minutes, act = () => {}) => {
    for (let left = minutes; left > 0; left--) {
      tab.now += MINUTE;
      act();
      await tab.tick();
    }
    return tab.reloads;
  };
  start();
  return tab;
}

test('after an upgrade, the page reloads once and keeps its position', async () => {
  const tab = tabOf(() => 'b', withPane(opened(), { atEnd: false, top: 2 }));
  assert.equal(await tab.reloadsAfter(60), 1);
  assert.deepEqual([formerPosition().start, formerPosition()], [{ index: 2, exact: true }, {}]);
});

test('the same version and an answer without a version cause no reload', async () => {
  for (const version of ['a', null]) assert.equal(await tabOf(() => version).reloadsAfter(5), 0);
});

test('a reload waits for the reader, for what is only in memory, and for the new worker', async () => {
  const tab = tabOf(() => 'b');
  assert.equal(await tab.reloadsAfter(3, tab.listeners.keydown), 0);
  assert.equal(await tab.reloadsAfter(3, tab.listeners.visibilitychange), 0);
  for (const change of [
    { dialog: {} },
    { reminders: [{}] },
    { admin: 'admin' },
    { outbox: [{ stored: false }] },
    { drafts: { x: { files: [{}] } } },
  ]) {
    tab.model = { ...opened(), ...change };
    assert.equal(await tab.reloadsAfter(3), 0);
  }
  tab.model = opened();
  tab.worker.installing = {};
  assert.equal(await tab.reloadsAfter(3), 0);
  tab.worker.installing = null;
  assert.equal(await tab.reloadsAfter(1), 1);
});

test('a load balancer that always answers with the other version causes no loop', async () => {
  const tab = tabOf((own) => (own === 'a' ? 'b' : 'a'));
  assert.deepEqual([await tab.reloadsAfter(10), await tab.reloadsAfter(24 * 60)], [1, 8]);
});

test('the page reloads for a blocked member only if a new page may use it', async () => {
  const tab = tabOf(() => 'a');
  tab.forbidden.add('https://n4.chat.test');
  tab.policy = "connect-src 'self' https://n1.chat.test https://*.other.test;";
  assert.equal(await tab.reloadsAfter(3), 0);
  tab.policy = "connect-src 'self' https://n4.chat.test:443;";
  assert.equal(await tab.reloadsAfter(3), 1);
});
