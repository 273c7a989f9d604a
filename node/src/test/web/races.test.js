import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Nodes } from './api/nodes.js';
import { scrolledTo } from './reading/screen.js';
import { MEMBER, after, line, opened, receive, snapshot, withLoader } from './sample.js';
import { effects } from './app/effects.js';
import { visitedRooms, withChat } from './state/model.js';
import { withThread } from './state/panes.js';
import { update } from './app/update.js';

test('older messages come from a node that has them, also if the loaded ones are ahead of the stream', (t) => {
  const fetch = t.mock.method(globalThis, 'fetch', async () => Response.json({ root: line(1), messages: [] }));
  globalThis.navigator ??= {};
  const page = { type: 'page', chat: '#general', place: 'latest', lines: [line(400)], more: true };
  const model = withThread(after(opened(), page, { type: 'thread', thread: 'm1' }), {
    root: line(1),
    lines: [line(300)],
  });
  const run = effects({ nodes: new Nodes('http://node.test', []), model: () => model, dispatch() {} });
  run({ do: 'load', chat: '#general' });
  run({ do: 'replies', older: true });
  const demanded = fetch.mock.calls.map(({ arguments: [, { headers }] }) => headers['X-DChat-Min-Index']);
  assert.deepEqual(demanded, ['399', '299']);
});

test('a late answer about a room does not undo a new topic', () => {
  const model = opened({}, ['room_topic', { index: 3, room: 'ops', topic: 'new' }]);
  const found = { type: 'room-found', asked: '#ops', room: { name: 'ops', topic: 'old' }, since: 2 };
  assert.equal(after(model, found).chats['#ops'].topic, 'new');
});

test('people are read again after a snapshot, because it skips the events about them', () => {
  const model = { ...opened({ me: MEMBER }), data: { '/v1/people': { people: [] } } };
  const [, commands] = receive(model, snapshot({ cursor: 9 }));
  assert.ok(commands.some((command) => command.do === 'people'));
});

test('a new stream includes a room until a node has stored that the reader joins it', () => {
  const visiting = withChat(opened({ me: MEMBER, current: '#ops' }), '#ops', { joined: false });
  const joining = after(visiting, { type: 'join', chat: '#ops' });
  assert.deepEqual(visitedRooms(joining), ['ops']);
  assert.deepEqual(visitedRooms(after(joining, { type: 'preferred', chat: '#ops', index: 3 })), []);
});

test('a late page of older messages does not undo a jump to the end', () => {
  const page = (place, first, length) => ({
    type: 'page',
    chat: '#general',
    place,
    lines: Array.from({ length }, (_, at) => line(first + at)),
    more: true,
  });
  const atEnd = after(opened(), page('latest', 1000, 500), { type: 'latest' });
  assert.deepEqual(update(atEnd, page('before', 900, 100))[1], [{ do: 'load', chat: '#general', latest: true }]);
});

test('messages that a flood has pushed out of memory were not on the screen', () => {
  const shown = { from: 200, to: 201 };
  assert.deepEqual(scrolledTo({ screen: { from: 1, to: 6 } }, { shown }, [line(200), line(201)]).screen, shown);
});

test('a jump to the lower edge of the next unread message does not show its words', () => {
  const old = { screen: { from: 1, to: 2 }, top: 1, bottom: 1 };
  const lines = [line(1), line(2), line(3), line(4)];
  assert.deepEqual(scrolledTo(old, { shown: { from: 3, to: 4 }, clipped: true }, lines).screen, { from: 4, to: 4 });
});

for (const command of [{ do: 'rooms' }, { do: 'find-room', chat: '#ops' }])
  test(`a room's settings arrive after an outage: ${command.do}`, async (t) => {
    const timers = [];
    t.mock.method(globalThis, 'setTimeout', (task) => timers.push(task));
    globalThis.navigator ??= {};
    const room = { name: 'ops', topic: 'new' };
    const failures = [{ status: 0 }, { status: 0 }];
    const nodes = { ask: async () => failures.pop() ?? { status: 200, data: { ...room, rooms: [room] } } };
    let model = opened();
    effects(withLoader({ nodes, model: () => model, dispatch: (message) => (model = after(model, message)) }))(command);
    for (let round = 0; round < 3; round++) {
      timers.shift()?.();
      await new Promise(setImmediate);
    }
    assert.equal(model.chats['#ops'].topic, 'new');
  });

test('the open conversation is requested again after no node has answered', async (t) => {
  const timers = [];
  t.mock.method(globalThis, 'setTimeout', (task) => timers.push(task));
  globalThis.navigator ??= {};
  globalThis.document ??= { hidden: true, hasFocus: () => false };
  const failures = [{ status: 0 }, { status: 0 }];
  const nodes = { ask: async () => failures.pop() ?? { status: 200, data: { messages: [line(3)], more: false } } };
  let model = withChat(opened({ current: '#ops' }), '#ops', { lines: [], older: true, live: false });
  effects({ nodes, model: () => model, dispatch: (message) => (model = after(model, message)) })({
    do: 'open',
    chat: '#ops',
  });
  for (let round = 0; round < 4; round++) {
    timers.shift()?.();
    await new Promise(setImmediate);
  }
  assert.deepEqual([model.chats['#ops'].lines.length, timers.length, model.problem], [1, 0, '']);
});
