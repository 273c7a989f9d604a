import assert from 'node:assert/strict';
import { test } from 'node:test';
import { firstModel } from './state/model.js';
import { Nodes } from './api/nodes.js';
import { kept } from './sample.js';
import { Watcher } from './cluster/watcher.js';

const URLS = ['http://n0', 'http://n1', 'http://n2'];
const REFUSED = -1;
const members = URLS.map((http) => ({ id: http.slice(-2), http, suffrage: 'voter' }));

/** Three nodes on a simulated clock. `delayOf` gives the time for an answer: Infinity if none comes, or REFUSED. */
function network(t, delayOf) {
  t.mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'Date'], now: 1e6 });
  // Pauses have a random length. A run of short ones would add probes.
  t.mock.method(Math, 'random', () => 0.5);
  globalThis.document = { hidden: false };
  const net = { delayOf, leader: 'n0', sent: [], open: {}, maxOpen: 0, nodes: new Nodes(URLS[0], URLS) };
  globalThis.fetch = (url, { signal }) => {
    const { origin, host, pathname } = new URL(url);
    net.sent.push(url);
    net.open[url] = (net.open[url] ?? 0) + 1;
    if (/health|cluster/.test(pathname)) net.maxOpen = Math.max(net.maxOpen, net.open[url]);
    const delay = net.delayOf(origin, pathname);
    const reply = {
      node: host,
      role: host === net.leader ? 'leader' : 'follower',
      leader: net.leader,
      term: 1,
      lastLogIndex: 5,
      commitIndex: 5,
      members,
    };
    return new Promise((resolve, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason));
      if (delay === REFUSED) reject(new TypeError('Failed to fetch'));
      else if (delay < Infinity) setTimeout(() => resolve(new Response(JSON.stringify(reply))), delay);
    }).finally(() => net.open[url]--);
  };
  net.count = (path) => net.sent.filter((url) => url.endsWith(path)).length;
  net.pass = async (millis) => {
    for (let left = millis; left > 0; left -= 50) {
      t.mock.timers.tick(50);
      await new Promise(setImmediate);
    }
  };
  return net;
}

/** Opens the cluster page. Returns a function that gives what it shows. */
function watching(t, { nodes }) {
  const model = firstModel(kept);
  const watcher = new Watcher({ nodes, model: () => model, dispatch: ({ change }) => Object.assign(model, change) });
  watcher.watch(true);
  t.after(() => watcher.watch(false));
  return () => ({
    roles: model.watch.nodes.map(({ role }) => role),
    story: model.watch.story.map(({ text }) => text),
    slow: model.watch.slow,
  });
}

test('on a slow connection, all requests share a few probes and stay with their node', async (t) => {
  // The page's own node answers later, because other requests use its connections.
  const net = network(t, (node) => (node === URLS[0] ? 2900 : 2000));
  const answers = [];
  for (let i = 0; i < 20; i++) {
    net.nodes.attempt('GET', `/v1/rooms/r${i}`).then(({ status }) => answers.push(status));
    net.nodes.check();
    await net.pass(1000);
  }
  // They take turns on two connections.
  await net.pass(11_000);
  assert.deepEqual(answers, Array(20).fill(200));
  assert.deepEqual([net.nodes.current, net.maxOpen], [URLS[0], 1]);
  assert.ok(net.count('/health') <= 6, `${net.count('/health')} probes`);
});

for (const [latency, within] of [
  [50, 1000],
  [2000, 6000],
]) {
  test(`with a latency of ${latency} ms, a node that hangs is left`, async (t) => {
    const net = network(t, (node) => (node === URLS[0] ? Infinity : latency));
    net.nodes.attempt('POST', '/chat', { body: {} });
    await net.pass(within);
    assert.equal(net.nodes.current, URLS[1]);
  });
}

test('nodes that are down are probed less and less often, and found again', async (t) => {
  const net = network(t, () => REFUSED);
  for (let i = 0; i < 200; i++) {
    net.nodes.check();
    await net.pass(100);
  }
  assert.ok(net.count('/health') <= 30, `${net.count('/health')} probes`);
  net.delayOf = (node) => (node === URLS[2] ? 50 : REFUSED);
  for (let i = 0; i < 20; i++) {
    net.nodes.check();
    await net.pass(1000);
  }
  assert.equal(net.nodes.current, URLS[2]);
});

test('the cluster page shows a slow connection as such, and no outage', async (t) => {
  const net = network(t, () => 50);
  const shown = watching(t, net);
  await net.pass(1000);
  assert.equal(shown().slow, false);
  for (const latency of [800, 2000, 5000]) {
    net.delayOf = (node) => latency * (node === URLS[0] ? 1 : 1.5);
    await net.pass(20_000);
    assert.deepEqual(shown(), { roles: ['leader', 'follower', 'follower'], story: [], slow: true });
  }
  assert.equal(net.maxOpen, 1);
});

test('the cluster page notices nodes that hang, and a lost majority only when the leader is gone', async (t) => {
  const net = network(t, () => 50);
  const shown = watching(t, net);
  await net.pass(1000);
  net.delayOf = (node) => (node === URLS[0] ? 50 : Infinity);
  await net.pass(4000);
  assert.deepEqual(shown().story, ['n2 stopped answering', 'n1 stopped answering']);
  net.leader = null;
  await net.pass(2000);
  assert.match(shown().story[0], /^No majority is left/);
});

test('a device that is offline announces no lost majority', async (t) => {
  const net = network(t, () => 50);
  const shown = watching(t, net);
  await net.pass(1000);
  net.delayOf = () => REFUSED;
  await net.pass(4000);
  assert.match(shown().story[0], /^No node answers/);
  assert.doesNotMatch(shown().story.join(), /majority/);
});
