import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Connection } from './api/connection.js';
import { Nodes } from './api/nodes.js';
import { MEMBER, after, kept, line, snapshot } from './sample.js';
import { firstModel } from './state/model.js';

// No other tabs.
Object.defineProperty(globalThis, 'navigator', { value: {} });
globalThis.BroadcastChannel = class {};

const [first, second, third] = ['a', 'b', 'c'].map((name) => `https://${name}.test.example`);

/** Lets the first node send its state and fail. Returns the page's pauses, and how it connects again. */
function failOver(t, state, { link = { phase: 'live' }, silence = 0, standby = '', headers = {} } = {}) {
  const pauses = [];
  let now = 0;
  const dispatch = ({ type }) => (now += type === 'events' ? silence : 0);
  t.mock.method(Date, 'now', () => now);
  t.mock.method(Math, 'random', () => 0.25);
  t.mock.method(globalThis, 'setInterval', () => {});
  t.mock.method(globalThis, 'setTimeout', (task, millis) => pauses.push(millis) && task());
  const frame = `event: cluster\ndata: ${JSON.stringify(state)}\n\n`;
  t.mock.method(
    globalThis,
    'fetch',
    async (url) => new Response(url.startsWith(first) ? frame : new ReadableStream(), { headers }),
  );
  const nodes = new Nodes(first, [second, third]);
  if (standby) Object.assign(nodes.standby, { node: standby, answeredAt: 1 });
  const model = () => ({ cursor: 1, chats: {}, pane: { chat: '@bob' }, link });
  return new Promise((resolve) => {
    const connection = new Connection({ nodes, model, dispatch }, (complete) => {
      if (nodes.current !== first) resolve({ pauses, node: nodes.current, ...(complete && { complete }) });
    });
    connection.run();
  });
}

test('tabs that share a stream learn once that it may have missed an erasure', async (t) => {
  t.mock.method(globalThis, 'fetch', async () => new Response('event: cluster\ndata: {}\n\n'));
  const model = () => ({ cursor: 1, chats: {}, pane: { chat: '@bob' }, link: {} });
  const [leader, follower] = [[], []].map((got) => {
    const dispatch = ({ events = [] }) => got.push(...events.map(({ type }) => type));
    return { got, connection: new Connection({ nodes: new Nodes(first, []), model, dispatch }, () => {}) };
  });
  const channel = { postMessage: (news) => follower.connection.tabs.take(news) };
  Object.assign(leader.connection.tabs, { leads: true, channel });
  await leader.connection.read(first);
  assert.deepEqual(follower.got, ['missed', 'cluster']);
  assert.deepEqual(leader.got, follower.got);
});

test('a page of a small team moves to the next node at once', async (t) => {
  assert.deepEqual(await failOver(t, {}), { pauses: [], node: second });
});

test('a page in a crowd waits for its turn, and may take the other node', async (t) => {
  assert.deepEqual(await failOver(t, { reconnectSpreadMillis: 2000 }), { pauses: [1000], node: third });
});

test('a node can’t make a page wait without end', async (t) => {
  assert.deepEqual((await failOver(t, { reconnectSpreadMillis: 1e15 })).pauses, [2500]);
});

test('a page ignores a spread that is no positive number', async (t) => {
  assert.deepEqual(await failOver(t, { reconnectSpreadMillis: -1 }), { pauses: [], node: second });
});

test('a page that wakes up is in no crowd', async (t) => {
  const { pauses } = await failOver(t, { reconnectSpreadMillis: 2000 }, { silence: 60_000 });
  assert.deepEqual({ pauses }, { pauses: [] });
});

test('the time that a page has waited for a leader counts as its pause', async (t) => {
  const link = { phase: 'electing', since: 0 };
  assert.deepEqual((await failOver(t, { reconnectSpreadMillis: 2000 }, { link, silence: 300 })).pauses, [700]);
});

test('a page in a crowd moves to its standby at once, with a URL whose preflight is cached', async (t) => {
  assert.deepEqual(await failOver(t, { reconnectSpreadMillis: 2000 }, { standby: second }), {
    pauses: [],
    node: second,
  });
  const [url, { headers, cache }] = fetch.mock.calls.at(-1).arguments;
  assert.deepEqual([url, headers, cache], [`${second}/v1/events`, { 'Last-Event-ID': '1' }, 'default']);
});

test('a complete replay spares the other requests, unless the page was offline', async (t) => {
  const headers = { 'X-DChat-Replay': 'complete' };
  assert.ok((await failOver(t, {}, { headers })).complete);
  assert.ok(!(await failOver(t, {}, { headers, link: { phase: 'offline' } })).complete);
});

test('a stream resumes from its snapshot if an unjoined room was opened before it arrived', async (t) => {
  let model = firstModel({ ...kept, me: MEMBER });
  const dispatch = (message) => {
    model = after(model, message);
    connection.widen();
  };
  const openRoom = () => dispatch({ type: 'open', chat: '#ops' });
  const connection = new Connection({ nodes: new Nodes(first, []), model: () => model, dispatch }, openRoom);
  const frames = [snapshot({ unread: { rooms: [{ room: 'ops', joined: false }], dms: [] } }), ['chat', line(9)]].map(
    ([type, data]) => `id: ${data.cursor ?? data.index}\nevent: ${type}\ndata: ${JSON.stringify(data)}\n\n`,
  );
  t.mock.method(globalThis, 'fetch', async () => new Response(frames.join('')));
  await connection.read(first);
  assert.deepEqual([model.cursor, connection.stream.signal.aborted], [2, true]);
});
