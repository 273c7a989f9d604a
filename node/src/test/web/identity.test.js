import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MEMBER, after, line, opened, receive, sent, shown, snapshot, texts, typed } from './sample.js';
import { update } from './app/update.js';

const rooms = [
  { name: 'general', conversationId: 0 },
  { name: 'ops', conversationId: 7 },
];
const counts = (conversationId) => ({ cursor: 9, rooms: [], dms: [{ user: 'bob', lastIndex: 8, conversationId }] });
const started = () => opened({ me: MEMBER }, snapshot({ cursor: 9, rooms, unread: counts(3) }));
const page = (chat, conversationId, more) => ({
  ...{ type: 'page', chat, place: 'latest', lines: [line(8)], more: false, since: 9, conversationId },
  ...more,
});

test('a page of another room that has taken the name is dropped', () => {
  assert.deepEqual(texts(after(started(), page('#ops', 5)), '#ops'), []);
  assert.deepEqual(texts(after(started(), page('#ops', 7)), '#ops'), ['line 8']);
  assert.deepEqual(texts(after(started(), page('#ops', undefined)), '#ops'), ['line 8']);
});

test('a direct message keeps the id under which it was begun when the name passes to another account', () => {
  const begun = after(started(), { type: 'open', chat: '@bob' }, page('@bob', 3), typed('secret', '@bob'));
  const [, commands] = update(begun, { type: 'unread', ...counts(12) });
  assert.deepEqual(commands, [{ do: 'load', chat: '@bob', latest: true }]);

  const model = after(begun, page('@bob', 12), sent('secret', { chat: '@bob', who: 'ann' }));
  assert.deepEqual([model.chats['@bob'].conversationId, texts(model, '@bob')], [12, []]);
  assert.equal(model.outbox[0].conversationId, 3);
  assert.equal(after(model, { type: 'retry', id: 'x1' }).outbox[0].conversationId, undefined);
});

test('a jump survives when its page has to be requested again', () => {
  const jumping = after(started(), { type: 'open', chat: '#ops', line: line(4) }, { type: 'loading', chat: '#ops' });
  const [renamed] = receive(jumping, ['room_change', { index: 10, room: 'sre', renamedFrom: 'ops' }]);
  assert.deepEqual([renamed.pane.start.index, renamed.pane.jump.id], [4, 'm4']);
});

test('a restored room gets the marker that nodes have refused meanwhile, but another room does not', () => {
  const reading = after(started(), { type: 'open', chat: '#ops' });
  const read = after(receive(reading, ['chat', line(10, { room: 'ops' })])[0], shown(10, 10));
  const [deleted] = receive(read, ['room_delete', { index: 11, room: 'ops' }]);
  const markers = (conversationId) =>
    receive(deleted, ['room_add', { index: 12, id: 'room 12', room: 'ops', conversationId }])[1].filter(
      (command) => command.do === 'mark-read',
    );
  assert.deepEqual(markers(7), [{ do: 'mark-read', chat: '#ops', conversationId: 7, index: 10 }]);
  assert.deepEqual(markers(5), []);
});

test('a room is read under its new name if a later event of the same batch renames it', () => {
  const reading = after(started(), { type: 'open', chat: '#ops' });
  const renamed = ['room_change', { index: 11, room: 'sre', renamedFrom: 'ops' }];
  const [, commands] = receive(reading, ['room_change', { index: 10, room: 'ops' }], renamed);
  assert.equal(commands.find((command) => command.do === 'load').chat, '#sre');
});

test('a guessed number of unread messages is corrected when a node confirms the marker', () => {
  const dms = [{ user: 'bob', unread: 1, unreadIndexes: [8], marker: 0, conversationId: 3 }];
  const guessed = after(started(), { type: 'mark-read', chat: '@bob' }, { type: 'unread', cursor: 10, rooms: [], dms });
  const own = { index: 10, id: 'd10', from: 'ann', to: 'bob', text: 'hello' };
  const [model] = receive(guessed, ['dm', own], ['read', { index: 11, user: 'bob', marker: 9 }]);
  assert.deepEqual([guessed.chats['@bob'].unread, model.chats['@bob'].unread], [1, 0]);
});

test('what was read under the former id of a direct conversation is marked again under the new one', () => {
  const open = after(started(), { type: 'open', chat: '@bob' }, page('@bob', 3), { type: 'visible', visible: true });
  const [arrived] = receive(open, ['dm', { index: 13, id: 'd13', from: 'bob', to: 'ann', text: 'I am new' }]);
  const read = after(arrived, shown(8, 13));
  assert.equal(read.chats['@bob'].seenTo, 13);

  const fresh = page('@bob', 12, { lines: [line(13)], since: 13 });
  const [changed, commands] = update(read, fresh);
  const dms = [{ user: 'bob', unread: 1, unreadIndexes: [13], marker: 0, conversationId: 12 }];
  const counted = after(changed, fresh, { type: 'unread', cursor: 13, rooms: [], dms });
  assert.deepEqual(update(counted, shown(13, 13))[1], [{ do: 'mark-read', chat: '@bob', index: 13 }]);
  assert.ok(commands.some((command) => command.do === 'unread'));
});
