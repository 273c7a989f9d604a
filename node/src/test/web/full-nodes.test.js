import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readContent } from './api/content.js';
import { Nodes } from './api/nodes.js';
import { Retry } from './api/retry.js';
import { Watcher } from './cluster/watcher.js';
import { Trouble } from './page/trouble.js';
import { kept } from './sample.js';
import { openPage } from './simulation/transport.js';
import { firstModel } from './state/model.js';

const URLS = ['http://n0', 'http://n1', 'http://n2'];
const TRANSFER_WAIT = 10_000;

/** Nodes on a simulated clock. `isFull` decides each request but probes. A full node lets it wait, and then refuses. */
function network(t, urls, isFull, { wait = TRANSFER_WAIT, body = () => ({}) } = {}) {
  t.mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'Date'], now: 1e6 });
  globalThis.document = { hidden: false };
  const asked = [];
  globalThis.fetch = async (address, { signal }) => {
    const url = new URL(address);
    if (url.pathname === '/health') return new Response('');
    if (!isFull(url.host, asked.push(url.host))) return Response.json(body(url));
    await new Promise((resolve) => setTimeout(resolve, wait));
    signal.throwIfAborted();
    return Response.json({ code: 'overloaded' }, { status: 503, headers: { 'Retry-After': '2' } });
  };
  async function pass(millis) {
    for (let left = millis; left > 0; left -= 100) {
      t.mock.timers.tick(100);
      await new Promise(setImmediate);
    }
  }
  return { nodes: new Nodes(urls[0], urls), asked, pass };
}

test('an export that has waited at two full nodes goes to the third', async (t) => {
  const { nodes, asked, pass } = network(t, URLS, (host) => host !== 'n2');
  const answer = nodes.ask('GET', '/v1/accounts/ann/export', { longest: 600_000 });
  await pass(30_000);
  assert.deepEqual([(await answer).status, asked], [200, ['n0', 'n1', 'n2']]);
});

test('a sign-in outlasts a node that is full for a while', async (t) => {
  const { nodes, pass } = network(t, [URLS[0]], (_, count) => count <= 6, { wait: 0 });
  const answer = nodes.ask('POST', '/v1/session', { key: 'k' });
  await pass(30_000);
  assert.equal((await answer).status, 200);
});

test('a request gives up on a node that stays full, at once if it has no patience', async (t) => {
  const { nodes, asked, pass } = network(t, [URLS[0]], () => true, { wait: 0 });
  const impatient = nodes.ask('GET', '/v1/users/active', { patience: 0 });
  await pass(10_000);
  assert.deepEqual([(await impatient).status, asked.length], [503, 1]);
  const usual = nodes.ask('PUT', '/v1/rooms/ops', { key: 'k' });
  await pass(31_000);
  assert.equal((await usual).data.code, 'overloaded');
  assert.ok(asked.length <= 17, `${asked.length} requests`);
});

test('pages that were refused together return at different times, and never early', (t) => {
  const { nodes } = network(t, [URLS[0]], () => true);
  const pauses = Array.from({ length: 50 }, () => {
    const retry = new Retry(nodes);
    retry.failed({ status: 503, data: { code: 'overloaded' }, wait: 2000, node: URLS[0] });
    return retry.blockedFor();
  });
  assert.ok(pauses.every((pause) => pause >= 2000 && pause <= 3000));
  assert.ok(new Set(pauses).size > 10);
});

test('a picture waits its turn at a full node, and reports no outage', async (t) => {
  const { nodes, pass } = network(t, [URLS[0]], (_, count) => count <= 5, { body: () => 'picture' });
  const content = readContent(nodes, { path: '/v1/files/f1' }, 'token', new AbortController().signal, () => {});
  await pass(80_000);
  assert.equal(await (await content)?.text(), '"picture"');
});

test('uploads that find no room do not cost the page its stream', async (t) => {
  const { nodes, pass } = network(t, URLS, () => true);
  Object.assign(nodes.stream, { node: URLS[0], hasLeader: true, trustedUntil: Infinity });
  for (let i = 0; i < 4; i++) {
    const answer = nodes.attempt('PUT', '/v1/files/f1', { content: new Blob(['x']), longest: 60_000 });
    await pass(TRANSFER_WAIT + 1000);
    assert.deepEqual([(await answer).status, nodes.current], [503, URLS[0]]);
  }
});

test('the cluster page asks another node about a full one', async (t) => {
  const members = URLS.map((http) => ({ id: http.slice(-2), http, suffrage: 'voter' }));
  const state = (node) => ({ node, role: node === 'n0' ? 'leader' : 'follower', leader: 'n0', term: 1, members });
  const body = ({ host, search }) => ({ ...state(host), ...(search && { others: ['n1', 'n2'].map(state) }) });
  let full = '';
  const { nodes, pass } = network(t, URLS, (host) => host === full, { wait: 0, body });
  const model = firstModel(kept);
  const watcher = new Watcher({ nodes, model: () => model, dispatch: ({ change }) => Object.assign(model, change) });
  watcher.watch(true);
  t.after(() => watcher.watch(false));
  await pass(2000);
  full = 'n2';
  await pass(10_000);
  const roles = model.watch.nodes.map(({ role }) => role);
  assert.deepEqual([roles, model.watch.story], [['leader', 'follower', 'follower'], []]);
});

test('a page that finds no room for its stream says that the servers are full', async () => {
  const { net, connection } = await openPage(1);
  globalThis.location = { origin: URLS[0] };
  const shown = () => {
    const parts = Trouble({ model: connection.model(), actions: {}, inPanel: false }).props.children;
    const { type, props } = parts[1];
    return JSON.stringify(type(props), ['props', 'children']);
  };
  net.setAll({ down: true });
  await net.run(30_000);
  assert.match(shown(), /No server answers/);
  net.setAll({ status: 503, streamStatus: 503 });
  await net.run(30_000);
  assert.match(shown(), /The chat is full at the moment/);
});
