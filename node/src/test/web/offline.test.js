import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MAX_CHARACTERS, MAX_LINES, MAX_LISTED, MAX_WITH_MESSAGES, bounded, carried } from './offline/copy.js';
import { offline } from './offline/offline.js';
import { presented } from './offline/reading.js';
import { MEMBER, ROOMS, kept, line, sent, shown, snapshot, texts, typed } from './sample.js';
import { firstModel } from './state/model.js';
import { openThread } from './state/panes.js';

const HOUR = 3_600_000;
const settle = () => new Promise(setImmediate);

const START = snapshot({
  cursor: 4,
  rooms: ROOMS.map((room, conversationId) => ({ ...room, conversationId })),
  lines: [line(1), line(2), line(3, { room: 'ops', replies: 1, threadVersion: 4 }), reply(4)],
  unread: {
    rooms: [
      { room: 'general', joined: true, unread: 1, unreadIndexes: [2], marker: 1, mentions: 0 },
      { room: 'ops', joined: true },
    ],
    dms: [],
    activity: 0,
  },
});

function reply(index) {
  return line(index, { room: 'ops', thread: 'm3', root: { index: 3, text: 'line 3', replies: 1, threadVersion: 4 } });
}

/** A browser with a clock, a disk, and a node that has these `lines`. */
function browser() {
  const device = { now: 1000, copy: undefined, me: MEMBER, lines: START[1].lines, ticks: [], isFull: false };
  Object.assign(device, { reads: 0, status: 200 });
  Date.now = () => device.now;
  const localStorage = { getItem: () => JSON.stringify(device.me) };
  Object.defineProperty(globalThis, 'localStorage', { value: localStorage, configurable: true });
  Object.assign(globalThis, { addEventListener() {}, setInterval: (tick) => device.ticks.push(tick) });
  const store = {
    read: async () => (device.copy ? [[[], device.copy]] : []),
    async put(key, value) {
      if (value && device.isFull) return false;
      device.copy = structuredClone(value);
      return true;
    },
  };
  const nodes = {
    isBusy: () => false,
    async ask(method, path) {
      const messages = device.lines.filter(({ room }) => path.includes(`/${room}/`));
      device.reads++;
      const { status, applied, conversationId = path.includes('/ops/') ? 1 : undefined } = device;
      await device.delay;
      return { status, applied, data: { messages, more: false, conversationId }, ...device.answerTo?.(path) };
    },
  };

  device.pass = async (millis, rounds = 1) => {
    for (let round = 0; round < rounds; round++) {
      device.now += millis;
      for (const tick of device.ticks) tick();
      await settle();
    }
  };
  device.stored = () => device.copy?.chats.flatMap(({ lines }) => lines.map(({ text }) => text)).sort();
  device.open = async () => {
    const page = { model: firstModel({ ...kept, me: device.me }), commands: [] };
    function dispatch(message, own) {
      const [next, commands] = copy.update(page.model, message, own);
      page.model = next;
      page.commands.push(...commands.map((command) => command.do));
      copy.follow(message);
    }
    const copy = offline({ nodes, model: () => page.model, dispatch }, store);
    page.tell = async (...messages) => {
      for (const message of messages) dispatch(message);
      for (let round = 0; round < 5; round++) await settle();
    };
    page.receive = (...events) =>
      page.tell({
        type: 'events',
        events: events.map(([type, data]) => ({ type, id: data.index ?? data.cursor ?? null, data })),
      });
    await page.tell({ type: 'visible', visible: true });
    return page;
  };
  return device;
}

/** Returns a browser with a page that is connected. */
async function visited() {
  const device = browser();
  const page = await device.open();
  await page.receive(START);
  await device.pass(1000, 5);
  return { device, page };
}

async function openedOffline(device) {
  device.ticks = [];
  const page = await device.open();
  await page.tell({ type: 'cut' });
  return page;
}

test('without a network, the page shows rooms and threads that were never opened', async () => {
  const page = await openedOffline((await visited()).device);
  assert.deepEqual(onScreen(page), ['line 1', 'line 2']);
  await page.tell({ type: 'open', chat: '#ops', thread: 'm3' });
  assert.deepEqual(onScreen(page, '#ops'), ['line 3']);
  const { root, lines, problem } = openThread(presented(page.model));
  assert.deepEqual([root.text, lines[0].text, problem], ['line 3', 'line 4', '']);
});

/** Returns a page that has started from the copy, and then got a snapshot with only these messages. */
async function returned(device, lines = [], ...before) {
  device.ticks = [];
  const page = await device.open();
  await page.tell(...before);
  await page.receive(snapshot({ ...START[1], cursor: 9, lines }));
  return page;
}

const onScreen = (page, key) => texts(presented(page.model), key);

test('the copy appears before the network answers, and stays until the conversation has arrived', async () => {
  const { device } = await visited();
  assert.deepEqual(onScreen(await device.open()), ['line 1', 'line 2']);
  const page = await returned(device, [line(9)]);
  assert.deepEqual(onScreen(page), ['line 1', 'line 2', 'line 9']);
  await page.tell({ type: 'page', chat: '#general', place: 'latest', lines: [line(2), line(9)], more: false });
  assert.deepEqual([onScreen(page), page.model.fallback], [['line 2', 'line 9'], null]);
});

test('short visits keep all conversations, and take turns in refreshing them', async () => {
  const { device } = await visited();
  await returned(device);
  assert.deepEqual(device.stored(), ['line 1', 'line 2', 'line 3', 'line 4']);
  device.lines = [line(2), line(3, { room: 'ops' })];
  for (let visit = 0; visit < 2; visit++) {
    const page = await returned(device, [], { type: 'open', chat: '@bob' });
    await device.pass(500, 2);
    await page.tell({ type: 'cut' });
  }
  assert.deepEqual(device.stored(), ['line 2', 'line 3']);
});

test('a room keeps its messages if a node that is ahead answers for another room of that name', async () => {
  const { device } = await visited();
  device.conversationId = 12;
  await returned(device);
  await device.pass(1000, 5);
  assert.deepEqual(device.stored(), ['line 1', 'line 2', 'line 3', 'line 4']);
});

test('messages that no visit has refreshed for two weeks leave the copy', async () => {
  const { device } = await visited();
  for (const count of [4, 0]) {
    device.now += 8 * 24 * HOUR;
    await returned(device);
    assert.equal(device.stored().length, count);
  }
});

test('a slow conversation falls back to the copy, which follows deletions, and a failed one is requested again', async () => {
  const { device } = await visited();
  const page = await returned(device, [line(1), line(2)]);
  await page.tell({ type: 'open', chat: '#ops' }, { type: 'loading', chat: '#ops' });
  assert.deepEqual(onScreen(page, '#ops'), []);
  page.commands = [];
  await device.pass(1000);
  assert.deepEqual([onScreen(page, '#ops'), page.commands], [['line 3'], []]);
  await page.tell({ type: 'page-failed', chat: '#ops' });
  await device.pass(1000, 2);
  assert.deepEqual(page.commands, ['open']);
  await page.receive(['message_delete', { index: 10, room: 'ops', message: 'm3' }]);
  assert.deepEqual(onScreen(page, '#ops'), ['']);
});

test('the current messages open at the first unread one, unless the reader has scrolled in the copy', async () => {
  const { device } = await visited();
  const placed = shown(2, 2, { copied: true, moved: true, atEnd: true });
  const startAfter = async (...reports) => (await returned(device, [], ...reports)).model.pane.start;
  assert.deepEqual(await startAfter(placed), { index: 2 });
  assert.deepEqual(await startAfter(placed, shown(1, 1, { copied: true, atEnd: false })), { index: 1, exact: true });
});

test('the view stays in place when the copy extends a short conversation', async () => {
  const page = await browser().open();
  await page.receive(snapshot({ cursor: 9, lines: [line(7), line(8), line(9)] }));
  for (const atEnd of [false, true]) {
    await page.tell(shown(7, 8, { atEnd }));
    const { chats, pane } = presented({ ...page.model, fallback: { lines: [line(1)] } });
    assert.deepEqual([chats['#general'].copied, pane.atEnd], [true, atEnd]);
  }
});

test('the copy marks nothing as read, and what is written there has its conversation’s id', async () => {
  const page = await openedOffline((await visited()).device);
  const started = page.model.pane.start;
  await page.tell(
    shown(1, 2, { started, atEnd: true, copied: true }),
    { type: 'catch-up' },
    { type: 'mark-read', chat: '#general' },
  );
  await page.tell({ type: 'mark-all-read' }, typed('here'), sent('here', { who: 'ann' }));
  assert.deepEqual(
    page.commands.filter((name) => /read/.test(name)),
    [],
  );
  assert.equal(page.model.chats['#general'].unread, 1);
  assert.deepEqual(
    page.model.outbox.map(({ text, conversationId }) => [text, conversationId]),
    [['here', 0]],
  );
});

test('a room that was lost leaves the copy and the screen', async () => {
  const { device } = await visited();
  const page = await openedOffline(device);
  await page.tell({ type: 'open', chat: '#ops' });
  await page.receive(snapshot({ rooms: ROOMS.slice(0, 1) }));
  assert.deepEqual(device.stored(), ['line 1', 'line 2']);
  assert.deepEqual([page.model.fallback, onScreen(page, '#ops')], [null, []]);
});

test('messages that were erased during a long interruption leave the copy', async () => {
  const { device, page } = await visited();
  device.lines = [line(2), line(3, { room: 'ops' })];
  await page.tell({ type: 'cut' });
  await device.pass(HOUR);
  await page.tell({ type: 'connected' });
  await page.receive();
  await device.pass(1000, 15);
  assert.deepEqual(device.stored(), ['line 2', 'line 3']);
});

test('the request to wait for a connection ends with the outage', async () => {
  const page = await openedOffline((await visited()).device);
  await page.tell({ type: 'star', chat: '#ops', starred: true });
  assert.match(page.model.notice, /once the chat is connected/);
  await page.tell({ type: 'connected' });
  await page.receive(START);
  assert.equal(page.model.notice, '');
});

test('a failover causes no reads, and after a long outage they are slow', async () => {
  const { device, page } = await visited();
  async function readsAfter(outage) {
    device.reads = 0;
    await page.tell({ type: 'cut' });
    await device.pass(outage);
    await page.tell({ type: 'connected' });
    await page.receive();
    await device.pass(500, 8);
    return device.reads;
  }
  assert.deepEqual([await readsAfter(2000), await readsAfter(60_000), await readsAfter(HOUR)], [0, 0, 1]);
});

test('the copy leaves nodes alone that are overloaded or have no leader', async () => {
  const device = Object.assign(browser(), { status: 503 });
  const page = await device.open();
  await page.receive(START);
  await device.pass(500);
  device.reads = 0;
  await device.pass(500, 8);
  assert.equal(device.reads, 0);

  device.status = 200;
  await page.receive(['cluster', { leader: null, nodes: [] }]);
  await device.pass(1000, 10);
  assert.equal(device.reads, 0);
  await page.receive(['cluster', { leader: 'n1', nodes: [] }]);
  await device.pass(1000, 10);
  assert.equal(device.reads, ROOMS.length);
});

test('the copy is deleted when its session ends, and another tab doesn’t write it again', async () => {
  for (const me of [null, { name: 'ann', ended: 'This account is deactivated.' }, { name: 'bob', token: 'other' }]) {
    const { device, page } = await visited();
    const other = await device.open();
    await other.receive(START);
    device.me = me;
    await page.tell({ type: 'become', me });
    await other.receive(['chat', line(5)]);
    await device.pass(1000, 5);
    assert.equal(device.copy, undefined);
  }
});

test('a copy is neither shown nor kept for another session, for nobody, or after two weeks', async () => {
  const changes = [
    { me: { name: 'ann', token: 'other' } },
    { me: { name: 'ann' } },
    { me: null },
    { now: 15 * 24 * HOUR },
  ];
  for (const change of changes) {
    const device = Object.assign((await visited()).device, change);
    const page = await openedOffline(device);
    assert.deepEqual([page.model.chats, device.copy], [{}, undefined]);
  }
});

test('signing out without a network clears the screen', async () => {
  const { device } = await visited();
  const page = await openedOffline(device);
  await page.tell({ type: 'become', me: null });
  await device.pass(1000, 10);
  assert.deepEqual([page.model.chats, page.model.copiedAt, device.copy], [{}, 0, undefined]);
});

test('a tab that has slept doesn’t bring back a deleted message', async () => {
  const { device, page } = await visited();
  device.now += HOUR;
  const lines = START[1].lines.filter(({ index }) => index !== 2);
  await (await device.open()).receive(snapshot({ ...START[1], cursor: 5, lines }));
  await page.tell({ type: 'cut' });
  assert.deepEqual(device.stored(), ['line 1', 'line 3', 'line 4']);
});

test('a copy that a full disk can’t update is deleted', async () => {
  const { device, page } = await visited();
  device.isFull = true;
  await page.receive(['message_delete', { index: 5, room: 'general', message: 'm1' }]);
  await device.pass(1000, 5);
  assert.equal(device.copy, undefined);
});

test('the copy is bounded', async () => {
  const many = (length, make) => Array.from({ length }, (_, at) => make(at + 10));
  const busy = bounded([...many(200, line), ...many(200, (at) => reply(at + 200))]);
  assert.deepEqual([busy.length, busy[0].index, busy.at(-1).index], [2 * MAX_LINES, 210 - MAX_LINES, 409]);
  const long = bounded(many(40, (at) => line(at, { text: 'x'.repeat(9000) })));
  assert.ok(JSON.stringify(long).length < MAX_CHARACTERS && long.at(-1).index === 49);

  const device = browser();
  const rooms = many(600, (at) => ({ name: `r${at}` }));
  await (await device.open()).receive(snapshot({ rooms, lines: many(600, (at) => line(at, { room: `r${at}` })) }));
  assert.deepEqual([device.copy.chats.length, device.stored().length], [MAX_LISTED, MAX_WITH_MESSAGES]);
});

test('a room is read again if the reader was out of it for a moment', async () => {
  const { device, page } = await visited();
  const counts = (cursor, joined) => ({
    type: 'unread',
    cursor,
    rooms: [{ room: 'ops', joined }],
    dms: [],
    activity: 0,
  });
  device.lines = [...device.lines, line(6, { room: 'ops' })];
  await page.receive(['preferences', { index: 7 }]);
  await page.tell(counts(5, false), counts(7, true));
  await device.pass(1000, 10);
  assert.ok(device.stored().includes('line 6'));
});

test('a room is read again if it was left and joined between two counts', async () => {
  const { device, page } = await visited();
  device.lines = [...device.lines, line(6, { room: 'ops' })];
  await page.receive(['preferences', { index: 7 }]);
  await page.tell({
    type: 'unread',
    cursor: 7,
    rooms: [{ room: 'ops', joined: true, joinIndex: 7 }],
    dms: [],
    activity: 0,
  });
  await device.pass(1000, 10);
  assert.ok(device.stored().includes('line 6'));
});

test('a late answer about a deleted room leaves the copy of the room that has taken its name', async () => {
  const { device, page } = await visited();
  let answer;
  Object.assign(device, { status: 404, delay: new Promise((resolve) => (answer = resolve)) });
  await page.receive(['room_add', { index: 5, id: 'c5', room: 'pets', user: 'ann', member: true, conversationId: 5 }]);
  await device.pass(1000, 7);
  await page.receive(
    ['room_delete', { index: 6, room: 'pets' }],
    ['room_change', { index: 7, room: 'pets', renamedFrom: 'ops', conversationId: 1 }],
  );
  await device.pass(1000, 3);
  device.delay = new Promise(() => {});
  answer();
  await device.pass(1000, 4);
  assert.ok(device.stored().includes('line 3'));
});

for (const status of [200, 404])
  test(`a lagging node's ${status} leaves the copy as it is, until a current node answers`, async () => {
    const { device } = await visited();
    const stored = device.stored();
    Object.assign(device, { status, applied: 1, lines: [line(1)] });
    await returned(device);
    await device.pass(1000, 10);
    assert.deepEqual(device.stored(), stored);
    Object.assign(device, { status: 200, applied: 9, lines: [...START[1].lines, line(9)] });
    await device.pass(1000, 10);
    assert.deepEqual(device.stored(), [...stored, 'line 9']);
  });

for (const [lagging, reads] of [
  ['first', 2],
  ['second', 4],
])
  test(`a room with many replies is kept and read every five seconds if its ${lagging} page lags`, async () => {
    const { device } = await visited();
    const stored = device.stored();
    device.answerTo = (path) => ({
      applied: path.includes('collapsed') === (lagging === 'second') ? 1 : 9,
      data: { messages: [reply(4)], more: true },
    });
    await returned(device);
    device.reads = 0;
    await device.pass(1000, 10);
    assert.deepEqual([device.stored(), device.reads], [stored, reads]);
  });

test("a lagging node's snapshot keeps the stored messages that are newer than it", () => {
  const chat = { kind: 'room', name: 'general', conversationId: 0 };
  const stored = { lines: [line(1), line(2), line(5)], at: 0, readAt: 0 };
  const lagging = { cursor: 4, rooms: [chat], lines: [line(2)] };
  const { lines } = carried(chat, stored, lagging, HOUR);
  assert.deepEqual(
    lines.map(({ index }) => index),
    [1, 2, 5],
  );
});

test('a room that a node has refused stays out of the copy until it has messages again', () => {
  const chat = { kind: 'room', name: 'ops', conversationId: 1 };
  const isRefused = (lines) =>
    carried(chat, { lines: [], at: 0, isRefused: true }, { ...START[1], lines }, 0).isRefused;
  assert.deepEqual([isRefused([]), isRefused(START[1].lines)], [true, false]);
});
