import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readContent } from './api/content.js';
import { BALANCER, COMMON, NODES } from './simulation/sockets.js';
import { openPage } from './simulation/transport.js';

/** Runs a scenario with several seeds. All times are virtual. */
function scenario(name, setting, check) {
  test(name, async () => {
    for (let seed = 1; seed <= 10; seed++) await check(await openPage(seed, setting));
  });
}

const atMost = (value, limit) => assert.ok(value <= limit, `${value} is above ${limit}`);
const untilStored = (net, text) => net.run(60_000, () => net.stored.has(text));
const to = (requests, pattern) => requests.filter(({ path }) => pattern.test(path));

for (const slow of [[0], [0, 1, 2]]) {
  scenario(`late answers of ${slow.length} nodes add no load, and the stream stays`, {}, async (page) => {
    page.chat();
    const usual = await page.during(30_000);
    assert.ok(to(usual.requests, /typing/).length);
    for (const at of slow) page.net.set(at, { delay: 2500 });
    const { requests, connections, streams } = await page.during(30_000);
    assert.deepEqual(streams, []);
    atMost(requests.length, 1.5 * usual.requests.length);
    atMost(connections, 6);
    atMost(5, page.net.stored.size);
  });
}

scenario('behind a late request, reads queue, typing is skipped, and a message goes first', {}, async (page) => {
  const { net, nodes } = page;
  net.setAll({ delay: 2500 });
  nodes.ask('GET', '/v1/saved');
  await net.run(500);
  const before = net.connections.length;
  const reads = Array.from({ length: 8 }, () => nodes.ask('GET', '/v1/saved'));
  page.type();
  atMost(await untilStored(net, page.say()), 2600);
  await net.run(12_000);
  atMost(net.connections.length - before, 2);
  assert.deepEqual(to(net.requests, /typing/), []);
  for (const read of reads) assert.equal((await read).status, 200);
});

scenario('uploads and slow searches hold up neither messages nor typing', {}, async (page) => {
  const { net, nodes } = page;
  net.setAll({ slowPath: /files|search/ });
  for (const text of 'abc') {
    nodes.attempt('PUT', `/v1/files/${text}`, { content: new Blob([text]), longest: 60_000 });
    page.run({ do: 'search', text });
  }
  await net.run(1000);
  page.type();
  atMost(await untilStored(net, page.say('#ops')), 50);
  assert.equal(to(net.requests, /typing/).length, 1);
});

for (const fault of [{ deaf: true }, { status: 503 }]) {
  scenario(`a node whose stream works is left in the end: ${JSON.stringify(fault)}`, {}, async (page) => {
    page.chat();
    page.net.set(0, fault);
    assert.equal((await page.during(12_000)).streams.length, 0);
    assert.equal(page.net.stored.size, 1);
    assert.equal((await page.during(40_000)).streams.length, 1);
  });
}

scenario('a node that is catching up is left', {}, async ({ net, during }) => {
  net.set(0, { behind: 800 });
  assert.equal((await during(1200)).streams.length, 1);
});

scenario('a message bypasses a node that refuses new connections', { origin: COMMON }, async (page) => {
  page.net.set(0, { stopping: true });
  const text = page.say();
  assert.deepEqual((await page.during(100)).streams, []);
  assert.equal(to(page.net.requests, /chat/).length, 2);
  assert.ok(page.net.stored.has(text));
});

scenario('after an outage, the page also tries the server that failed first', { origin: COMMON }, async (page) => {
  page.net.setAll({ down: true });
  await page.net.run(30_000);
  const began = page.net.now;
  page.net.set(0);
  atMost(await page.net.run(60_000, () => page.isLiveSince(began)), 16_000);
});

scenario('a copy that is stuck at a frozen standby holds up no retry', {}, async ({ net, nodes, say }) => {
  net.set(NODES.indexOf(nodes.standby.node), { frozen: true });
  net.set(0, { delay: 900, status: 504, retryAfter: 0 });
  setTimeout(() => net.set(0), 910);
  atMost(await untilStored(net, say()), 1000);
});

scenario('a message is not rejected while its copy may be stored', {}, async ({ net, nodes }) => {
  net.setAll({ delay: 1000 });
  net.set(0, { delay: 1000, status: 403 });
  const answer = nodes.attempt('POST', '/chat', { body: { text: 'hi' }, lane: 'message' });
  await net.run(2000);
  assert.equal((await answer).status, 200);
});

scenario('a node that is known to be slow gets time to answer', {}, async ({ net, nodes }) => {
  net.set(1, { delay: 1300 });
  nodes.probes.probe(NODES[1]);
  await net.run(3000);
  nodes.attempt('GET', '/v1/saved');
  await net.run(100);
  const answer = nodes.attempt('GET', '/v1/saved', { node: NODES[1] });
  await net.run(2000);
  assert.equal((await answer).status, 200);
});

scenario('a page stays with a node whose heartbeats are known to be late', {}, async ({ net, during }) => {
  net.setAll({ heartbeat: 4500, delay: 2500 });
  await net.run(15_000);
  net.set(1);
  assert.deepEqual((await during(60_000)).streams, []);
});

scenario('timeouts grow until a very slow node can answer', {}, async ({ net, say }) => {
  net.setAll({ delay: 12_000 });
  atMost(await untilStored(net, say()), 30_000);
});

scenario('a handshake keeps its place in a queue', {}, async ({ net, during, isLiveSince }) => {
  const began = net.now;
  net.setAll({ down: true });
  for (const at of [1, 2]) net.set(at, { handshake: 8000 });
  assert.equal((await during(8000)).connections, 1);
  await net.run(100);
  assert.ok(isLiveSince(began));
});

scenario('a page that has just moved opens no connection for typing', { spread: 4000 }, async (page) => {
  page.net.set(0, { down: true });
  await page.net.run(1);
  setInterval(page.type, 500);
  assert.equal((await page.during(4900)).connections, 0);
  assert.ok(to((await page.during(20_000)).requests, /typing/).length);
});

scenario('a page that has used its standby waits for its turn', { spread: 4000 }, async ({ net, nodes, during }) => {
  net.set(0, { down: true });
  assert.equal((await during(3000)).streams.length, 1);
  net.set(NODES.indexOf(nodes.current), { down: true });
  assert.equal((await during(499)).streams.length, 0);
  assert.equal((await during(4100)).streams.length, 1);
});

const CROWDED = { spread: 8000, age: 1000 };

/** Lets the stream run for a while without a standby, and then breaks the page's connections. */
async function disconnect({ net, nodes }, fault) {
  nodes.standby.dueAt = Infinity;
  await net.run(10_000);
  net.set(0, { down: true });
  net.set(0, fault);
  return net.now;
}

scenario('a page whose own connection broke waits for no crowd', CROWDED, async (page) => {
  const began = await disconnect(page, {});
  atMost(await page.net.run(60_000, () => page.isLiveSince(began)), 100);
  assert.equal(page.nodes.current, NODES[0]);
});

for (const fault of [{ down: true }, { frozen: true }, { leader: null }, { streamStatus: 503 }]) {
  scenario(`asking the lost node doesn't change a page's turn: ${JSON.stringify(fault)}`, CROWDED, async (page) => {
    const began = await disconnect(page, fault);
    const { requests } = await page.during(499);
    assert.deepEqual(new Set(requests.map(({ node }) => node)), new Set(['n0']));
    atMost(await page.net.run(60_000, () => page.isLiveSince(began)), 8100);
  });
}

scenario('a crowd does not ask a shared address before its turn', { ...CROWDED, origin: COMMON }, async (page) => {
  await disconnect(page, {});
  assert.deepEqual((await page.during(499)).requests, []);
});

scenario('behind a balancer, a hand-over is no outage', { ...CROWDED, origin: BALANCER }, async (page) => {
  const { net, nodes, connection } = page;
  for (const node of NODES) nodes.forbid(node);
  for (let i = 0; i < 4; i++) nodes.ask('GET', '/v1/saved');
  await net.run(10_000);
  const { dispatch } = connection;
  const types = [];
  connection.dispatch = (message) => types.push(message.type) && dispatch(message);
  net.spread = 0;
  net.set(0, { stopping: true, retryAfter: 0 });
  await net.run(1);
  const began = net.now;
  [...net.sockets].find(({ announce }) => announce).close();
  atMost(await net.run(60_000, () => page.isLiveSince(began)), 200);
  assert.ok(!types.includes('cut'));
});

scenario('a leader that was replaced is no standby', {}, async ({ net, nodes }) => {
  const { node } = nodes.standby;
  net.setAll({ leader: 'n0' });
  await net.run(1);
  assert.equal(nodes.standby.isAt(node), node !== NODES[2]);
});

scenario('Retry-After holds for the node that sent it', {}, async ({ net, say, during }) => {
  net.setAll({ down: true });
  net.setAll({ status: 503, streamStatus: 503, retryAfter: 5 });
  say();
  const { streams } = await during(4900);
  for (const sent of [streams, to(net.requests, /chat/)])
    assert.deepEqual(sent.map(({ node }) => node).sort(), ['n0', 'n1', 'n2']);
});

scenario('a Retry-After of an hour holds a message for half a minute', {}, async ({ net, say }) => {
  for (const status of [429, 503]) {
    net.setAll({ status, retryAfter: 3600 });
    const text = say();
    await net.run(1000);
    net.setAll();
    atMost(await untilStored(net, text), 30_000);
  }
});

scenario('the longest heartbeat interval causes only a few reconnects', {}, async ({ net, during }) => {
  net.setAll({ heartbeat: 10_000 });
  atMost((await during(300_000)).streams.length, 4);
});

scenario('pictures, uploads and reads together leave a connection for a message', {}, async ({ net, nodes, say }) => {
  net.setAll({ slowPath: /files|saved/ });
  for (const id of 'abc') readContent(nodes, { path: `/v1/files/${id}` }, 't', new AbortController().signal, () => {});
  for (const id of 'de') nodes.attempt('PUT', `/v1/files/${id}`, { content: new Blob([id]), longest: 60_000 });
  for (let i = 0; i < 6; i++) nodes.ask('GET', '/v1/saved');
  await net.run(1000);
  atMost(await untilStored(net, say()), 50);
  assert.equal(to(net.requests, /saved/).length, 1);
});

scenario('a crowd without standbys probes a silent node only at its turn', CROWDED, async ({ net, during }) => {
  net.set(0);
  net.set(0, { frozen: true });
  assert.deepEqual((await during(3099)).requests, []);
});

scenario('a waiting message leaves as soon as there is a leader again', {}, async ({ net, say }) => {
  net.setAll({ leader: null });
  const text = say();
  await net.run(60_000);
  net.setAll();
  atMost(await untilStored(net, text), 50);
});

test('a crowd returns from an outage gradually', async () => {
  const delays = [];
  for (let seed = 1; seed <= 40; seed++) {
    const { net, isLiveSince } = await openPage(seed, { spread: 8000, age: 1000 });
    net.setAll({ down: true });
    await net.run(60_000);
    const began = net.now;
    net.setAll();
    delays.push(await net.run(60_000, () => isLiveSince(began)));
  }
  atMost(delays.filter((delay) => delay < 2000).length, 24);
  atMost(Math.max(...delays), 8100);
});

scenario('addresses that have never answered get little patience', {}, async ({ net, nodes, isLiveSince }) => {
  net.setAll({ down: true });
  net.setAll({ frozen: true });
  net.set(0);
  for (const node of NODES.slice(1)) nodes.probes.nodes.delete(node);
  const began = net.now;
  atMost(await net.run(90_000, () => isLiveSince(began)), 8000);
});

scenario('a tab moves with the tab that it follows', {}, ({ nodes, connection }) => {
  connection.tabs.follows = true;
  connection.deliver([], NODES[1]);
  assert.equal(nodes.current, NODES[1]);
});

scenario('reads leave a frozen node although only one other works', {}, async ({ net, nodes }) => {
  net.setAll({ frozen: true });
  net.set(NODES.indexOf(nodes.standby.node));
  const statuses = [];
  for (let i = 0; i < 5; i++) {
    nodes.ask('GET', '/v1/saved').then(({ status }) => statuses.push(status));
    await net.run(450);
  }
  await net.run(3000);
  assert.deepEqual(statuses, Array(5).fill(200));
});

scenario('uploads do not hold up a search', {}, async ({ net, nodes, run, during }) => {
  net.setAll({ slowPath: /files|search/ });
  for (const id of 'ab') nodes.attempt('PUT', `/v1/files/${id}`, { content: new Blob([id]), longest: 60_000 });
  run({ do: 'search', text: 'a' });
  await during(1000);
  assert.equal(to(net.requests, /search/).length, 1);
});
