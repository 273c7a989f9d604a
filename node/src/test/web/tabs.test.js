import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Tabs } from './api/tabs.js';

/** Two tabs in one browser. */
function browser() {
  const queue = [];
  const tabs = [];
  const locks = { request(_, granted) { queue.push(granted); if (queue.length === 1) granted(); } };
  const open = (cursor, token) => {
    const tab = { model: { cursor, pane: { chat: '@bob' }, chats: {}, me: token && { name: 'ann', token } }, got: [], closed: false };
    const channel = { postMessage: (data) => tabs.filter((other) => other !== tab && !other.closed).forEach((other) => other.channel.onmessage({ data })) };
    tab.channel = channel;
    tab.tabs = new Tabs(() => tab.model, (events) => {
      tab.got.push(...events.map(({ id }) => id));
      tab.model.cursor = events.at(-1)?.id ?? tab.model.cursor;
    }, () => {}, { locks, channel });
    tab.reads = (...ids) => {
      const before = tab.model.cursor;
      tab.model.cursor = ids.at(-1);
      tab.tabs.share(ids.map((id) => ({ type: 'chat', id, data: {} })), before);
    };
    tab.close = () => {
      tab.closed = true;
      queue.shift();
      queue[0]?.();
    };
    tabs.push(tab);
    return tab;
  };
  return open;
}

test('a second tab follows the first one without gaps or repetitions', () => {
  const open = browser();
  const [one, two] = [open(5), open(7)];
  one.reads(6);
  one.reads(7, 8);
  assert.deepEqual([two.tabs.follows, two.got], [true, [8]]);
  one.reads(9);
  assert.deepEqual(two.got, [8, 9]);
});

test('a tab that has missed something, or belongs to someone else, reads its own stream', () => {
  const open = browser();
  const [one, late, other] = [open(5), open(3), open(5, 'token')];
  one.reads(6);
  one.reads(7);
  assert.deepEqual([late.tabs.follows, late.got, other.tabs.follows], [false, [], false]);
});

test('a tab that shows a room which the shared stream leaves out reads its own stream', () => {
  const open = browser();
  const [one, two] = [open(5, 'token'), open(5, 'token')];
  Object.assign(two.model, { pane: { chat: '#ops' }, chats: { '#ops': { kind: 'room', name: 'ops', joined: false } } });
  one.reads(6);
  two.model.cursor = 6;
  one.reads(7);
  assert.deepEqual([two.tabs.follows, two.got], [false, []]);
  one.tabs.share([{ type: 'chat', id: 8, data: {} }], 6, ['ops']);
  assert.deepEqual([two.tabs.follows, two.got], [true, [8]]);
});

test('the next tab takes over when the first one is closed', () => {
  const open = browser();
  const [one, two] = [open(5), open(5)];
  one.reads(6);
  two.reads(6);
  one.reads(7);
  assert.deepEqual([two.tabs.follows, two.tabs.leads], [true, false]);
  one.close();
  assert.deepEqual([two.tabs.follows, two.tabs.leads], [false, true]);
});
