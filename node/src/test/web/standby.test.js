import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Nodes } from './api/nodes.js';

const urls = ['a', 'b', 'c'].map((name) => `https://${name}.test.example`);
const common = 'https://test.example';

/** Lets a page follow node a for 100 seconds. Returns its standby, and where it has sent requests. */
async function follow(
  t,
  { origin = urls[0], named = false, hidden = false, phone = false, random = 0, ready = true, spread = 0 },
) {
  let now = 0;
  t.mock.method(Date, 'now', () => now);
  t.mock.method(Math, 'random', () => random);
  Object.assign(globalThis, { document: { hidden }, matchMedia: () => ({ matches: phone }) });
  const asked = [];
  t.mock.method(globalThis, 'fetch', async (url) => {
    asked.push(url);
    return new Response('', { headers: ready ? { 'X-DChat-Node': new URL(url).host[0] } : {} });
  });
  const { standby } = Object.assign(new Nodes(origin, urls), { named });
  standby.nodes.spread = spread;
  standby.reset();
  for (; now < 100_000; now += 2000) await standby.refresh(() => '', { node: 'a', urls });
  return { node: urls.find((url) => standby.isAt(url)), asked };
}

test('a hidden tab keeps one random node warm', async (t) => {
  assert.deepEqual(await follow(t, { hidden: true, random: 0.9 }), { node: urls[2], asked: [urls[2], urls[2]] });
});

test('a large crowd takes longer to open its standby connections, and a small one does not', async (t) => {
  assert.deepEqual((await follow(t, { spread: 8000, random: 0.9 })).asked, []);
  assert.equal((await follow(t, { spread: 8000, random: 0.5 })).asked.length, 1);
  assert.equal((await follow(t, { spread: 1000, random: 0.9 })).asked.length, 2);
});

test('a node that is catching up is not a standby', async (t) => {
  assert.equal((await follow(t, { ready: false })).node, undefined);
});

test('a hidden phone has no standby', async (t) => {
  assert.deepEqual((await follow(t, { hidden: true, phone: true })).asked, []);
});

test('a page behind a load balancer has no standby', async (t) => {
  assert.deepEqual((await follow(t, { origin: common })).asked, []);
});

test('the server behind the common name is not its own standby', async (t) => {
  const { node, asked } = await follow(t, { origin: common, named: true });
  assert.deepEqual([node, asked[0]], [undefined, urls[0]]);
});
