import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Outbox } from './composer/outbox.js';
import { run } from './composer/slash.js';
import { draftOf, isShownIn, parse } from './composer/writing.js';
import { hashOf, routeOf } from './page/route.js';
import { MEMBER, after, line, opened, receive, sent, shown, snapshot, texts, typed } from './sample.js';
import { calls, mentionsInAll } from './state/model.js';
import { openThread } from './state/panes.js';
import { update } from './app/update.js';
import { itemsOf, withItems } from './storage/keeper.js';
import { IN_THREAD, viewOf } from './threads/replies.js';
import { threadEffects } from './threads/thread-effects.js';
import { alertState, hasNew, isFollowing, summaryOf } from './threads/threads.js';

const PANE = 'thread/m1';
const counts = (cursor, more = {}) => ({
  cursor,
  rooms: [{ room: 'general', joined: true }],
  dms: [],
  activity: 0,
  ...more,
});
const unreadThread = (more = {}) => ({
  threads: [{ root: 1, id: 'm1', room: 'general', unread: 1, mentions: 0, ...more }],
});
const member = () => opened({ me: MEMBER }, snapshot({ unread: counts(2) }));

/** The thread of m1 has all messages from index 3 to this one. */
const summary = (last) => ({ replies: last - 2, lastReply: last, threadVersion: last });
const reply = (index, more = {}) =>
  line(index, { thread: 'm1', root: { index: 1, text: 'line 1', ...summary(index) }, ...more });
const replies = (from, to) => Array.from({ length: to - from + 1 }, (_, i) => reply(from + i));

const tell = (model, message) => update(model, { pane: PANE, ...message }, IN_THREAD);
const inThread = (model, ...messages) => messages.reduce((next, message) => tell(next, message)[0], model);
const page = (last, more = {}) => ({
  type: 'page',
  place: 'latest',
  root: line(1, summary(last)),
  lines: replies(3, last),
  more: false,
  marker: last,
  isKnown: true,
  ...more,
});
const reading = (model, first = page(2)) => inThread(after(model, { type: 'thread', thread: 'm1' }), first);
const indexes = (model) => openThread(model).lines.map(({ index }) => index);
const rootOf = (model) => model.chats['#general'].lines[0];
const sending = (text, more) => sent(text, { who: 'ann', ...more });

/** Runs the thread's commands against a node whose thread ends at `last`. */
function withNode(start, last, { marker = 0, following = false } = {}) {
  const asked = [];
  const running = [];
  let model = start;
  async function ask(method, path) {
    const query = new URL(path, 'http://node').searchParams;
    asked.push(query.toString());
    const all = replies(Number(query.get('after') || 2) + 1, Number(query.get('before') ?? last + 1) - 1).filter(
      ({ index }) => index > 2,
    );
    const messages = query.has('after') ? all.slice(0, 100) : all.slice(-100);
    return {
      status: 200,
      data: { root: line(1, { ...summary(last), following }), messages, more: all.length > 100, marker },
    };
  }
  function dispatch(message, handlers) {
    const [next, commands] = update(model, message, handlers);
    model = next;
    running.push(...commands.map((command) => effects[command.do]?.(command)));
  }
  const effects = threadEffects({ nodes: { ask }, model: () => model, dispatch });
  async function act(message) {
    dispatch({ pane: PANE, ...message }, IN_THREAD);
    while (running.length) await running.shift();
    return model;
  }
  return { act, asked };
}

test('a reply stays out of the room and its numbers, unless it is also sent there', () => {
  const away = after(member(), { type: 'visible', visible: false });
  const [model] = receive(away, ['chat', reply(3, { cause: 'mention' })]);
  assert.deepEqual(
    [texts(model), model.chats['#general'].unread, model.chats['#general'].mentions],
    [['line 1', 'line 2'], 0, 0],
  );
  const [both] = receive(model, ['chat', reply(4, { alsoInRoom: true, cause: 'thread' })]);
  assert.deepEqual(
    [texts(both).at(-1), both.chats['#general'].unread, both.chats['#general'].mentions],
    ['line 4', 1, 0],
  );
  assert.equal(summaryOf(both, rootOf(both)).replies, 2);
});

test('a snapshot that is full of replies leaves the room to a page', () => {
  const [model, commands] = receive(member(), snapshot({ cursor: 9, lines: [line(2), ...replies(3, 9)] }));
  assert.deepEqual(
    [texts(model), model.chats['#general'].older, commands[0]],
    [[], true, { do: 'open', chat: '#general' }],
  );
});

test('an alert’s replies in the room have its present state, until the root is deleted', () => {
  const reports = (index, state, more = {}) => [
    'chat',
    reply(index, { root: { ...reply(index).root, state }, ...more }),
  ];
  const states = (model) =>
    [1, 3].map((index) =>
      alertState(
        model,
        model.chats['#general'].lines.find((one) => one.index === index),
      ),
    );
  const [firing] = receive(member(), reports(3, 'firing', { alsoInRoom: true }));
  const [resolved] = receive(firing, reports(4, 'resolved'));
  const [deleted] = receive(resolved, ['message_delete', { index: 5, room: 'general', message: 'm1' }]);
  assert.deepEqual([firing, resolved, deleted].map(states), [
    ['firing', 'firing'],
    ['resolved', 'resolved'],
    [undefined, undefined],
  ]);
});

test('the summary with the higher version wins, and a deleted root keeps its thread', () => {
  const [model] = receive(member(), ['chat', reply(5, { alsoInRoom: true })]);
  assert.equal(summaryOf(model, line(1, summary(4))).replies, 3);
  assert.equal(summaryOf(model, line(1, summary(6))).replies, 4);
  const root = { index: 1, replies: 2, lastReply: 4, threadVersion: 7 };
  const deletion = (index, message, more) => ['message_delete', { index, room: 'general', message, ...more }];
  const [rest] = receive(model, deletion(6, 'm1'), deletion(7, 'm3', { thread: 'm1', root }));
  assert.deepEqual([rootOf(rest).deleted, summaryOf(rest, rootOf(rest)).replies], [true, 2]);
  assert.equal(rest.chats['#general'].lines.at(-1).root.text, undefined);
});

test('only replies with a cause notify, once, and not at the level "nothing"', () => {
  const notified = (level, more) => {
    const model = after(member(), { type: 'level', chat: '#general', level }, { type: 'visible', visible: false });
    return receive(model, ['chat', reply(3, more)])[1].flatMap((command) =>
      command.do === 'notify' ? command.thread : [],
    );
  };
  assert.deepEqual(notified('all', {}), []);
  assert.deepEqual(notified('mentions', { cause: 'thread' }), ['m1']);
  assert.deepEqual(notified('mentions', { cause: 'thread', alsoInRoom: true }), ['m1']);
  assert.deepEqual(notified('nothing', { cause: 'thread' }), []);
});

test('writing and being named follow a thread, but @here does not', () => {
  const follows = (more) => isFollowing(receive(member(), ['chat', reply(3, more)])[0], line(1));
  const cases = [{}, { cause: 'here' }, { cause: 'mention' }, { user: 'ann', member: true }];
  assert.deepEqual(cases.map(follows), [false, false, true, true]);
});

test('the nodes decide whether a followed thread is new, and the badges include it', () => {
  const [live] = receive(member(), ['chat', reply(3, { cause: 'mention' })]);
  const counted = after(live, { type: 'unread', ...counts(3, { activity: 1, ...unreadThread({ mentions: 1 }) }) });
  const readElsewhere = after(counted, { type: 'unread', ...counts(4, { activity: 0 }) });
  const state = (model) => [hasNew(model, line(1)), calls(model), mentionsInAll(model)];
  assert.deepEqual([live, counted, readElsewhere].map(state), [
    [true, 0, 0],
    [true, 1, 1],
    [false, 0, 0],
  ]);
});

test('what is on the screen is read, also if older counts arrive afterwards', () => {
  const [model] = receive(reading(member()), ['chat', reply(3, { cause: 'thread' })]);
  assert.deepEqual(tell({ ...model, visible: false }, shown(1, 3))[1], []);
  const [read, commands] = tell(model, shown(1, 3));
  assert.deepEqual(commands, [{ do: 'mark-read', chat: '#general', thread: 'm1', index: 3, calm: false }]);
  const late = after(read, { type: 'unread', pending: commands, ...counts(3, { activity: 1, ...unreadThread() }) });
  assert.deepEqual([hasNew(late, line(1)), late.unreadThreads, mentionsInAll(late)], [false, [], 0]);
  const markedElsewhere = after(
    late,
    { type: 'unread', ...counts(4) },
    { type: 'unread', ...counts(5, unreadThread()) },
  );
  assert.equal(hasNew(markedElsewhere, line(1)), true);
});

test('a mention that an edit adds to a thread that was just read is shown', () => {
  const [model] = receive(reading(member()), ['chat', reply(3, { cause: 'thread' })]);
  const read = after(inThread(model, shown(1, 3)), { type: 'thread' });
  const edit = { index: 4, room: 'general', message: 'm3', user: 'bob', text: '@ann look', cause: 'mention' };
  const [edited] = receive(read, ['message_edit', edit]);
  const counted = after(edited, { type: 'unread', ...counts(4, { activity: 1, ...unreadThread({ mentions: 1 }) }) });
  assert.deepEqual([counted.unreadThreads.length, calls(counted), mentionsInAll(counted)], [1, 1, 1]);
});

test('a marker passes neither replies that were skipped nor those that were marked as unread', () => {
  const model = reading(member(), page(30, { marker: 10 }));
  const { start } = openThread(model);
  assert.deepEqual(start, { index: 11 });
  assert.deepEqual(tell(model, shown(20, 30, { started: start }))[1], []);
  const read = inThread(model, shown(10, 30, { started: start }));
  const [held, commands] = tell(read, { type: 'mark-unread', chat: '#general', line: reply(25) });
  assert.deepEqual(
    [commands, tell(held, shown(10, 30))[1]],
    [[{ do: 'mark-unread', chat: '#general', index: 25 }], []],
  );
});

test('a mention in a root is read in its thread, even if that covers the room', () => {
  const unread = counts(2, { rooms: [{ room: 'general', joined: true, mentions: 1, firstMention: 1 }] });
  const phone = after({ ...member(), narrow: true }, { type: 'unread', ...unread });
  const [model, commands] = tell(reading(phone, page(2, { root: line(1, { cause: 'group' }) })), shown(1, 1));
  assert.deepEqual(
    [commands, tell(model, shown(1, 1))[1]],
    [[{ do: 'read-items', chat: '#general', messages: [1] }], []],
  );
});

test('a room that its thread covers is not read', () => {
  const [beside] = receive(reading(member()), ['chat', line(3)]);
  const [covered] = receive(reading({ ...member(), narrow: true }), ['chat', line(3)]);
  assert.deepEqual(
    [beside, covered].map((model) => after(model, shown(1, 3)).chats['#general'].unread),
    [0, 1],
  );
});

test('a thread of 10,000 replies opens at its first unread one, and holds a bounded part', async () => {
  const node = withNode(member(), 10_002, { marker: 5000, following: true });
  let model = await node.act({ type: 'thread', thread: 'm1' });
  assert.deepEqual([indexes(model)[0], indexes(model).at(-1), openThread(model).start], [4901, 5100, { index: 5001 }]);
  for (let i = 0; i < 8; i++) model = await node.act({ type: 'more' });
  assert.deepEqual(
    indexes(model),
    replies(4101, 4600).map(({ index }) => index),
  );
  assert.equal(indexes(await node.act({ type: 'latest' })).at(-1), 10_002);
  model = await node.act({ type: 'first' });
  assert.deepEqual(
    viewOf(model, openThread(model))
      .chat.lines.slice(0, 2)
      .map(({ id }) => id),
    ['m1', 'm3'],
  );
});

test('a long thread that the reader has nothing to do with opens at its end, with one request', async () => {
  const node = withNode(member(), 1000);
  const model = await node.act({ type: 'thread', thread: 'm1' });
  assert.deepEqual([node.asked, openThread(model).atEnd, openThread(model).start], [['limit=100'], true, null]);
});

test('a reply that arrives while a page is on its way leaves no gap', () => {
  const [model] = receive(inThread(after(member(), { type: 'thread', thread: 'm1' }), { type: 'loading' }), [
    'chat',
    reply(5),
  ]);
  const [next, commands] = tell(model, page(4, { since: 4 }));
  assert.deepEqual([indexes(next), openThread(next).live, commands], [[3, 4, 5], true, []]);
});

test('a reader at the end skips to the newest replies, and one further up only the next page', () => {
  const [asking] = receive(inThread(reading(member()), { type: 'loading' }), ['chat', reply(9)]);
  const behind = inThread(asking, page(4), { type: 'loading' });
  const next = page(9, { place: 'after', lines: replies(5, 6), more: true });
  assert.deepEqual(tell(behind, next)[1], [{ do: 'replies', latest: true }]);
  assert.deepEqual(tell(inThread(behind, shown(3, 3, { atEnd: false })), next)[1], []);
});

test('a link to a reply opens its thread there, with the room at the root', () => {
  const linked = after(member(), { type: 'open', chat: '#ops' }, { type: 'link', index: 7 });
  const [model, commands] = update(linked, { type: 'message-found', index: 7, message: reply(7) });
  assert.deepEqual(
    [hashOf(model), model.pane.jump.id, openThread(model).jump],
    ['#/general/thread/m1', 'm1', { id: 'm7', index: 7 }],
  );
  assert.deepEqual(commands.at(-1), { do: 'replies' });
});

test('a URL names any root, in any conversation and beside any panel', () => {
  for (const [chat, thread, panel] of [
    ['#thread', 'a/thread/b #?', null],
    ['@bob,carl', '12-x', 'threads'],
  ]) {
    const route = routeOf(hashOf({ panel, pane: { chat, thread: { id: thread } } }));
    assert.deepEqual([route.chat, route.thread, route.panel ?? null], [chat, thread, panel]);
  }
  assert.equal(routeOf('#/ops/thread/cut%2').thread, 'cut%2');
});

test('edits, reactions and deletions reach the replies and the root of the open thread', () => {
  const event = (index, message, more) => ({ index, room: 'general', user: 'bob', message, ...more });
  const [model] = receive(
    reading(member(), page(4)),
    ['message_edit', event(5, 'm1', { text: 'better' })],
    ['reaction_add', event(6, 'm3', { emoji: '👍' })],
    ['message_delete', event(7, 'm4')],
  );
  const { root, lines } = openThread(model);
  assert.deepEqual(
    [root.text, lines[0].reactions, lines[1].deleted, lines[1].thread],
    ['better', { '👍': ['bob'] }, true, 'm1'],
  );
});

test('each thread keeps its draft and files, also when its room is renamed', () => {
  const typing = inThread(reading(member()), typed('in one'), {
    type: 'attach',
    chat: '#general',
    files: [{ id: 'f' }],
  });
  const other = after(typing, typed('in the room'), { type: 'thread', thread: 'm2' });
  const [model] = receive(other, ['room_change', { index: 3, room: 'hall', renamedFrom: 'general' }]);
  assert.deepEqual(
    ['main', PANE, 'thread/m2'].map((pane) => draftOf(model, '#hall', pane)),
    [{ text: 'in the room' }, { text: 'in one', files: [{ id: 'f' }] }, { text: '' }],
  );
});

test('after a reload, a reply is sent to its thread with the same id', async () => {
  const tick = { type: 'also-in-room', chat: '#general', alsoInRoom: true };
  const before = inThread(reading(member()), tick, sending('done'));
  assert.deepEqual(before.drafts, {});
  const fresh = member();
  let model = { ...fresh, ...withItems(fresh, JSON.parse(JSON.stringify(itemsOf(before))), false) };
  const requests = [];
  const attempt = async (method, path, { body }) =>
    requests.push([path, JSON.stringify(body)]) && { status: 201, data: { index: 3 } };
  const nodes = { attempt, current: '', after: () => '', all: [''] };
  await new Outbox(
    nodes,
    () => model,
    (message) => void (model = after(model, message)),
  ).send(model.outbox[0]);
  assert.deepEqual(requests, [['/v1/rooms/general/messages/x1', '{"text":"done","thread":"m1","alsoInRoom":true}']]);
  assert.deepEqual(receive(model, ['chat', reply(3, { id: 'x1', user: 'ann' })])[0].outbox, []);
});

test('the room shows the unsent replies of a closed thread, and their text comes back even if it is gone', () => {
  const open = inThread(reading(member()), sending('mine'), {
    type: 'delivery',
    id: 'x1',
    change: { state: 'rejected' },
  });
  const closed = after(open, { type: 'thread' });
  const places = (model) => ['main', PANE].filter((id) => isShownIn(model, model.outbox[0], { id, chat: '#general' }));
  assert.deepEqual([places(open), places(closed)], [[PANE], ['main']]);
  const editing = after(closed, typed('other'), { type: 'rewrite', id: 'x1' });
  assert.deepEqual([openThread(editing).id, draftOf(editing, '#general', PANE).text], ['m1', 'mine']);
  const moved = inThread(editing, { type: 'page-failed', gone: true }, { type: 'move-draft' });
  assert.deepEqual(
    [moved.drafts, moved.outbox, openThread(moved)],
    [{ '#general': { text: 'other\nmine' } }, [], null],
  );
});

test('the next person at this browser does not see the replies that were loaded', () => {
  const model = after(reading(member(), page(4)), { type: 'become', me: null, id: 'x' });
  assert.deepEqual([openThread(model), model.threads.size], [null, 0]);
});

test('/leave in a thread does not leave the room, and /unfollow leaves the thread', () => {
  const told = [];
  const actions = { thread: 'm1', dispatch: (message) => void told.push(message) };
  assert.match(run(parse('/leave'), after(member(), { type: 'open', chat: '#ops' }), actions), /unfollow/);
  run(parse('/unfollow'), member(), actions);
  const [model, [command]] = tell(reading(member(), page(3, { root: line(1, { following: true }) })), told[0]);
  assert.deepEqual(
    [told.length, isFollowing(model, line(1)), command.do, command.following],
    [1, false, 'follow', false],
  );
});

test('a reply stays in its thread if the reader may no longer post in the room', () => {
  const ticked = inThread(reading(member()), { type: 'also-in-room', chat: '#general', alsoInRoom: true });
  const chats = { ...ticked.chats, '#general': { ...ticked.chats['#general'], mayPost: false } };
  const [unsent] = inThread({ ...ticked, chats }, sending('done')).outbox;
  assert.deepEqual([unsent.thread, unsent.alsoInRoom], ['m1', undefined]);
});

test('typing in a thread is reported with its root, also where only some may post', () => {
  const model = reading(member());
  const chats = { '#general': { ...model.chats['#general'], mayPost: false } };
  assert.deepEqual(tell({ ...model, chats }, typed('hm'))[1].at(-1), { do: 'typing', chat: '#general', thread: 'm1' });
});

test('who types in a thread is shown only there, until the reply arrives', () => {
  const typing = (user, thread, room = 'general') => ['thread-typing', { user, room, thread }];
  const others = [typing('eve', 'm2'), typing('dan', 'm1', 'ops'), typing('ann', 'm1')];
  const [model] = receive({ ...reading(member()), now: 7 }, typing('bob', 'm1'), ...others);
  const shownIn = (present) => viewOf(present, openThread(present)).chat.typing;
  assert.deepEqual([shownIn(model), model.chats['#general'].typing], [{ bob: 7 }, {}]);
  assert.deepEqual(shownIn(receive(model, ['chat', reply(3)])[0]), { bob: 0 });
});

test('a thread returns to its end if the reader replies while earlier replies are loading', () => {
  const far = reading(member(), page(400, { lines: replies(301, 400), more: true }));
  const replied = inThread(far, { type: 'first' }, { type: 'loading' }, typed('done'), sending('done'));
  const early = page(400, { place: 'around', lines: replies(3, 102), newer: true });
  assert.deepEqual(tell(replied, early)[1], [{ do: 'replies', latest: true }]);
});

test('a thread that the reader leaves is new only after another reply', () => {
  const root = line(1, { ...summary(4), following: true, newReplies: true });
  const loaded = reading({ ...member(), countedAt: 4 }, page(4, { root }));
  for (const model of [loaded, receive(loaded, ['chat', reply(5)])[0]]) {
    const left = inThread(model, { type: 'follow', following: false });
    assert.deepEqual([hasNew(left, root), hasNew(receive(left, ['chat', reply(6)])[0], root)], [false, true]);
  }
});

test('typing a command is not reported, unless it posts here', () => {
  const isReported = (text) => tell(reading(member()), typed(text))[1].some((command) => command.do === 'typing');
  assert.deepEqual(['/', '/d', ' /dm bob hi', '/me waves', '/etc/hosts'].filter(isReported), [
    '/me waves',
    '/etc/hosts',
  ]);
});

test('a reply follows its thread, although an older page arrives afterwards', () => {
  const loading = after(member(), { type: 'thread', thread: 'm1' });
  const [replied] = receive(loading, ['chat', reply(3, { user: 'ann', member: true })]);
  const following = (since) => isFollowing(inThread(replied, page(2, { since })), line(1));
  assert.deepEqual([following(2), following(3)], [true, false]);
});
