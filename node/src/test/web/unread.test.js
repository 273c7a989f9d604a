import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ActivityPanel } from './activity/activity-panel.js';
import { readingEffects } from './reading/reading-effects.js';
import { MEMBER, after, line, opened, receive, sent, shown, snapshot } from './sample.js';
import { calls, isBold, withChat } from './state/model.js';
import { update } from './app/update.js';
import { IN_THREAD, markerIn } from './threads/replies.js';
import { threadEffects } from './threads/thread-effects.js';
import { isFollowing } from './threads/threads.js';

const counts = (room, more) => ({
  type: 'unread',
  cursor: 9,
  rooms: [{ room: 'general', joined: true, marker: 2, ...room }],
  dms: [],
  activity: 0,
  ...more,
});
const lines = [line(2, { cause: 'mention' }), line(5), line(7)];
const started = (room, more) => opened({ me: MEMBER }, snapshot({ cursor: 9, lines, unread: counts(room, more) }));
const general = (model) => model.chats['#general'];
const asks = ([, commands]) => commands.some((command) => command.do === 'unread');
const deletion = (index, message) => ['message_delete', { index, room: 'general', message }];
const JOIN = ['preferences', { index: 12 }];
const REJOINED = counts({ joinIndex: 12 }, { cursor: 12 });
const EDITED = { mentions: 1, mentionItems: [{ index: 8, messageIndex: 2 }] };

test('a marker of another device lowers a badge without loaded messages or a request', () => {
  const model = started({}, { dms: [{ user: 'bob', unread: 3, unreadIndexes: [3, 4, 6] }] });
  const result = receive(model, ['read', { index: 10, user: 'bob', marker: 4 }]);
  assert.deepEqual([calls(result[0]), asks(result)], [1, false]);
});

test('an open Activity panel reloads after a stored marker, but not after an ordinary message', () => {
  const revision = (model) => ActivityPanel({ model, actions: {} }).props.revision;
  const [model] = receive(started(), ['chat', line(10, { cause: 'mention' })]);
  assert.equal(revision(receive(model, ['chat', line(11)])[0]), revision(model));
  assert.notEqual(revision(receive(model, ['read', { index: 11, room: 'general', marker: 10 }])[0]), revision(model));
});

test('mentions beyond the listed ones count, too', () => {
  assert.equal(calls(started({ ...EDITED, mentions: 150, firstMention: 2 })), 150);
});

test('a deleted mention loses its badge at once, also if events repeat or older counts arrive', () => {
  const events = [
    ['chat', line(10, { cause: 'mention' })],
    ['chat', line(11, { cause: 'mention' })],
    deletion(12, 'm10'),
  ];
  const [model] = receive(started(), ...events.flatMap((event) => [event, event]));
  assert.deepEqual([model, after(model, counts())].map(calls), [1, 1]);
});

test('deleting the newest unread message does not hide the older ones', () => {
  const outcome = (marker) => {
    const result = receive(started({ marker, unread: 1, unreadIndexes: [7] }), deletion(10, 'm7'));
    return [general(result[0]).unreadIndexes, asks(result)];
  };
  assert.deepEqual(outcome(2), [[5], false]);
  assert.deepEqual(outcome(0), [[7], true]);
});

test('a message that arrives before the reader is neither read nor bold until it is painted', () => {
  const [model, commands] = receive(started({ marker: 7 }), ['chat', line(10)], ['chat', line(11)]);
  assert.deepEqual([commands, isBold(model, general(model))], [[], false]);
  const [tall, markers] = update(model, shown(11, 11, { moved: true }));
  assert.deepEqual([markers.length, isBold(tall, general(tall)), general(tall).newAfter], [1, false, 9]);
});

test('a mention from an edit outlasts a marker, and is read when it is shown', () => {
  const model = started({ unread: 1, unreadIndexes: [7], ...EDITED });
  const read = after(model, shown(5, 7, { started: model.pane.start }));
  assert.deepEqual([general(read).unread, calls(read)], [0, 1]);
  assert.deepEqual(update(read, shown(2, 7))[1], [{ do: 'read-items', chat: '#general', messages: [2] }]);
});

test('a thread that was read opens at a mention from an edit, and reads it', () => {
  const listed = started({}, { threads: [{ root: 1, id: 'm1', room: 'general', unread: 1, ...EDITED }] });
  const page = { type: 'page', place: 'latest', root: line(1), lines, marker: 7 };
  assert.equal(markerIn(listed, page).marker, 1);
  const tell = (model, message) => update(model, { pane: 'thread/m1', ...message }, IN_THREAD);
  const [open] = tell(after(listed, { type: 'thread', thread: 'm1' }), page);
  assert.deepEqual(tell(open, shown(1, 7))[1], [{ do: 'read-items', chat: '#general', messages: [2] }]);
});

test('a room is loaded again if it was left and joined between two counts', () => {
  const [model, commands] = update(receive(started(), JOIN)[0], REJOINED);
  assert.deepEqual([general(model).lines, commands], [[], [{ do: 'open', chat: '#general' }]]);
});

test('a mention that a node has counted but not listed is read when the reader scrolls to it', () => {
  const model = started({ marker: 7, mentions: 1, firstMention: 2 });
  const below = after(model, shown(5, 7, { started: model.pane.start }));
  assert.deepEqual(update(below, shown(2, 7))[1], [{ do: 'read-items', chat: '#general', messages: [2] }]);
});

const REMOVED = ['room_delete', { index: 10, room: 'general' }];

test('what a deleted room has shown does not count for the room that takes its name', () => {
  const renamed = ['room_change', { index: 11, room: 'general', renamedFrom: 'ops' }];
  assert.equal(receive(after(started(), shown(2, 7)), REMOVED, renamed)[0].pane.screen, null);
});

test('a room that the reader has lost gets no marker, which could arrive after being added again', () => {
  const [model] = receive(started(), REMOVED);
  const markers = new Set();
  readingEffects({ model: () => model, markers })['mark-read']({ chat: '#general', index: 10 });
  assert.equal(markers.size, 0);
});

test('after being added again, a thread opens at the marker that the node has', () => {
  const read = { ...started(), threads: new Map([[1, { readTo: 7 }]]) };
  const [model] = receive(read, REMOVED, ['room_add', { index: 11, id: 'room 11', room: 'general' }]);
  assert.equal(markerIn(model, { root: line(1), marker: 2 }).marker, 2);
});

test('an edit above the screen stays unread, although the reader has scrolled past its message', () => {
  const model = after(started({ marker: 7 }), shown(2, 5), shown(5, 7), counts({ marker: 7, ...EDITED }));
  assert.deepEqual(update(model, shown(5, 7))[1], []);
});

test('a deletion is not counted among messages from before the reader joined', () => {
  const left = withChat(after(started(), { type: 'open', chat: '#ops' }), '#general', { joined: false });
  const [model] = receive(left, ['chat', line(10)], deletion(11, 'm5'));
  const joined = counts({ marker: 9, unread: 1, unreadIndexes: [10] }, { cursor: 10 });
  assert.deepEqual(general(after(model, joined)).unreadIndexes, [10]);
});

test('a conversation loads past a page of own messages to its first unread one', () => {
  const page = { type: 'page', chat: '#general', place: 'after', lines: [line(8, { user: 'ann' })], more: true };
  const [, commands] = update(started({ marker: 7, unread: 1, unreadIndexes: [9] }), page);
  assert.deepEqual(commands, [{ do: 'load', chat: '#general', newer: true }]);
});

test('a post joins its room even if the stream has left that room before it is stored', () => {
  const model = after(started({ joined: false }), sent('hello', { who: 'ann' }), { type: 'open', chat: '#ops' });
  const requests = (change) => update(model, { type: 'delivery', id: 'x1', change })[1].map(({ call }) => call.path);
  assert.deepEqual(requests({ state: 'rejected' }), []);
  assert.deepEqual(requests({ state: 'sent', index: 10 }), ['/v1/rooms/general/members/me']);
});

test('an open thread leaves its root unread after that was marked so, until the conversation is opened again', () => {
  const tell = (model, message) => update(model, { pane: 'thread/m2', ...message }, IN_THREAD);
  const page = { type: 'page', place: 'latest', root: lines[0], lines: [], marker: 2 };
  const [open] = tell(after(started(EDITED), { type: 'thread', thread: 'm2' }), page);
  for (const model of [open, tell(open, shown(2, 2))[0]]) {
    const marked = after(model, { type: 'mark-unread', chat: '#general', line: lines[0] });
    assert.deepEqual(tell(marked, shown(2, 2))[1], []);
    assert.equal(tell(after(marked, { type: 'open', chat: '#general' }), shown(2, 2))[1][0].do, 'read-items');
  }
});

test('a late page from before a join is dropped, because the stream may have left out what followed it', () => {
  const [left] = receive(after(started({ joined: false }), { type: 'open', chat: '#ops' }), JOIN);
  const page = { type: 'page', chat: '#general', place: 'latest', lines, since: 9 };
  for (const join of [{ type: 'join', chat: '#general' }, REJOINED])
    assert.deepEqual(general(after(left, join, page)).lines, []);
});

test('the first unread direct message is read even if what lies between it and the marker is not loaded', () => {
  const listed = started({}, { dms: [{ user: 'bob', marker: 1, unread: 1, unreadIndexes: [7] }] });
  const model = after(withChat(listed, '@bob', { lines: [line(7)] }), { type: 'open', chat: '@bob', line: line(7) });
  assert.equal(calls(after(model, shown(7, 7))), 0);
});

test('a room is loaded again when a lagging stream has passed a rejoin that the counts reported first', () => {
  const page = { type: 'page', chat: '#general', place: 'latest', lines, since: 9 };
  for (const chat of ['#general', '#ops']) {
    const early = after(started(), { type: 'open', chat }, REJOINED, page);
    const [passed] = receive(early, ['chat', line(10)], JOIN);
    assert.deepEqual(general(after(passed, REJOINED, page)).lines, [], chat);
  }
});

test('a rejoin is noticed although the room was left while a setting was being saved', () => {
  const saving = after(started(), { type: 'level', chat: '#general', level: 'all' }, counts({ joined: false }));
  const [saved] = receive(after(saving, { type: 'preferred', chat: '#general' }), JOIN);
  assert.deepEqual(general(after(saved, REJOINED)).lines, []);
});

test('an open thread is read on from where another device has stopped, unless that skips a mention', () => {
  const tell = (model, message) => update(model, { pane: 'thread/m1', ...message }, IN_THREAD);
  const page = { type: 'page', place: 'latest', root: line(1), lines, marker: 1 };
  const [open] = tell(after(started(), { type: 'thread', thread: 'm1' }), page);
  function markers(more) {
    const threads = [{ root: 1, id: 'm1', room: 'general', unread: 1, unreadIndexes: [7], ...more }];
    const report = shown(7, 7, { started: open.pane.thread.start });
    return tell(after(open, counts({}, { threads })), report)[1].map(({ index }) => index);
  }
  assert.deepEqual(markers(), [7]);
  assert.deepEqual(markers({ mentions: 1, mentionItems: [{ index: 2, messageIndex: 2 }] }), []);
});

test('the reader follows a thread once an edit of a reply mentions them by name', () => {
  const reply = ['chat', line(10, { thread: 'm5', alsoInRoom: true, root: { index: 5 } })];
  const edit = (cause) => ['message_edit', { index: 11, room: 'general', message: 'm10', text: 'edited', cause }];
  const follows = (cause) => isFollowing(receive(started(), reply, edit(cause))[0], line(5));
  assert.deepEqual(['mention', 'here', undefined].map(follows), [true, false, false]);
});

test('a room that a post joins amid other events is loaded again, because they may leave it out', () => {
  const left = after(started({ joined: false }), { type: 'open', chat: '#ops' });
  const posting = { ...left, outbox: [{ id: 'm10', chat: '#general' }] };
  const [model] = receive(posting, ['chat', line(10, { user: 'ann' })], ['chat', line(11, { cause: 'reply' })], JOIN);
  assert.deepEqual(general(after(model, REJOINED)).lines, []);
});

test('a visited room gets no marker, because another device may have joined it', () => {
  const [model] = receive(started({ joined: false }), ['chat', line(12, { cause: 'mention' })]);
  const [read, commands] = update(model, shown(12, 12));
  assert.deepEqual([general(read).unread, commands], [0, [{ do: 'read-items', chat: '#general', messages: [12] }]]);
});

test('a thread is requested from a node that has its root, even if the stream is behind', async () => {
  const model = after(withChat(started(), '#general', { lines: [line(20)] }), { type: 'thread', thread: 'm20' });
  const minIndexes = [];
  async function ask(method, path, options) {
    minIndexes.push(options.after);
    return { status: 200, data: { root: line(20), messages: [] } };
  }
  await threadEffects({ nodes: { ask }, model: () => model, dispatch() {} }).replies({});
  assert.deepEqual(minIndexes, [20]);
});

test('a room that this page has joined is loaded again only if another device has left and joined it since', () => {
  const joining = after(started({ joined: false }), { type: 'join', chat: '#general' });
  const answered = (index) => receive(after(joining, { type: 'preferred', chat: '#general', index }), JOIN)[0];
  assert.deepEqual(general(after(answered(10), REJOINED)).lines, []);
  assert.deepEqual(general(after(answered(12), REJOINED)).lines, lines);
});

test('a shown mention is reported again after a snapshot, because the reader may have lost the room meanwhile', () => {
  const first = started(EDITED);
  const reported = after(first, shown(2, 7, { started: first.pane.start }));
  const [regained] = receive(reported, snapshot({ cursor: 9, lines, unread: counts(EDITED) }));
  const [, commands] = update(regained, shown(2, 7, { started: regained.pane.start }));
  assert.deepEqual(commands, [{ do: 'read-items', chat: '#general', messages: [2] }]);
});
