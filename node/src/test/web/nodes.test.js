import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Nodes } from './api/nodes.js';

test('a request on a dead connection ends, although the same name leads to a server that answers', async () => {
  globalThis.fetch = (url, { signal }) => new Promise((resolve, reject) => {
    if (url.endsWith('/health')) resolve(new Response('{}'));
    else signal.addEventListener('abort', () => reject(signal.reason));
  });
  const answer = await new Nodes('https://chat.test.example', [], 20).attempt('POST', '/chat', { body: {} });
  assert.equal(answer.status, 0);
});

test('the page leaves a node that is catching up, but only for one that is ready', async () => {
  const [first, second, third] = ['https://a.test.example', 'https://b.test.example', 'https://c.test.example'];
  const nodes = new Nodes(first, [second, third]);
  let left = 0;
  nodes.onLeave = () => left++;
  globalThis.fetch = async () => new Response('', { status: 503 });
  await nodes.moveToReady();
  assert.deepEqual([nodes.current, left], [first, 0]);
  globalThis.fetch = async (url) => new Response('', { status: url === `${third}/ready` ? 200 : 503 });
  await nodes.moveToReady();
  assert.deepEqual([nodes.current, left], [third, 1]);
});

test('a proxy that asks for a password is named, and ends no session', async () => {
  const challenged = (challenge) => {
    globalThis.fetch = async () => new Response('', { status: 401, headers: { 'WWW-Authenticate': challenge } });
    return new Nodes('https://chat.test.example', []).attempt('GET', '/v1/rooms', { token: 't' });
  };
  const { status, data } = await challenged('Basic realm="staff"');
  assert.equal(status, 502);
  assert.match(data.detail, /proxy/);
  assert.equal((await challenged('Bearer error="invalid_token"')).status, 401);
});

test('the page skips the own name of the frozen server that the common name has led to', async () => {
  const [common, ...named] = ['chat', 'n1.chat', 'n2.chat'].map((name) => `https://${name}.test.example`);
  const frozen = new AbortController();
  globalThis.fetch = (url, { signal }) => new Promise((resolve, reject) => {
    if (url.startsWith(named[1])) resolve(new Response('{}'));
    else for (const end of [signal, frozen.signal]) end.addEventListener('abort', () => reject(end.reason));
  });
  const nodes = new Nodes(common, named);
  await nodes.attempt('POST', '/chat', { body: {} });
  assert.equal(nodes.current, named[1]);
  frozen.abort();
});

test('behind a load balancer, the page connects again if its node still has no leader and another is ready', async () => {
  const nodes = new Nodes('https://chat.test.example', []);
  let left = 0;
  nodes.onLeave = () => left++;
  globalThis.fetch = async () => new Response('');
  await nodes.moveToReady(() => false);
  assert.equal(left, 0);
  await nodes.moveToReady(() => true);
  assert.equal(left, 1);
});

test('a change with a key gets a second attempt, even if the first has used up the time', async () => {
  async function statusAfter(unanswered, key) {
    globalThis.fetch = async () => (unanswered-- > 0 ? Promise.reject(new Error('timeout')) : new Response('{}'));
    return (await new Nodes('https://chat.test.example', []).ask('POST', '/v1/accounts', { key, patience: 0 })).status;
  }
  assert.deepEqual([await statusAfter(1, 'k'), await statusAfter(2, 'k'), await statusAfter(1)], [200, 0, 0]);
});

test('a rejection is not final if the answer to its copy was lost, but the next one is', async () => {
  const { hedge, current } = new Nodes('https://chat.test.example', []);
  hedge.copies.set('m1', [Promise.resolve({ status: 0 })]);
  const status = async () => (await hedge.send('m1', current, async () => ({ status: 403 }))).status;
  assert.deepEqual([await status(), await status()], [0, 403]);
});

test('a rejection waits for a copy, even if another copy was sent since', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout', 'Date'], now: 1_000_000 });
  const nodes = new Nodes('https://chat.test.example', []);
  nodes.trusts = () => true;
  const replies = { m1: [], m2: [] };
  async function sendLate(id) {
    const answer = nodes.hedge.send(id, nodes.current, () => new Promise((reply) => replies[id].push(reply)));
    t.mock.timers.tick(1100);
    await new Promise(setImmediate);
    return { answer };
  }
  nodes.probes.findLiveConnection = async () => false;
  const { answer } = await sendLate('m1');
  await sendLate('m2');
  assert.deepEqual([replies.m1.length, replies.m2.length], [2, 2]);
  replies.m1[0]({ status: 403 });
  await new Promise(setImmediate);
  replies.m1[1]({ status: 200 });
  assert.equal((await answer).status, 200);
});
