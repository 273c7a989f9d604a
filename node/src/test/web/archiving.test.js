import assert from 'node:assert/strict';
import { test } from 'node:test';
import { run } from './composer/slash.js';
import { draftOf, obstacle, parse } from './composer/writing.js';
import { MEMBER, after, kept, line, opened, receive, sent, snapshot, typed } from './sample.js';
import { firstModel } from './state/model.js';
import { update } from './app/update.js';

const open = (chat, more) => ({ type: 'open', chat, ...more });
const archived = (value) => ['room_change', { room: 'ops', archived: value }];
const found = (asked, room) => ({ type: 'room-found', asked, room: { archived: true, ...room } });
const listed = (model) => Object.keys(model.chats);

test('an archived room leaves the list once nobody looks at it, and comes back', () => {
  assert.deepEqual(listed(receive(opened(), archived(true))[0]), ['#general']);
  const [there] = receive(after(opened(), open('#ops')), archived(true));
  assert.match(obstacle(there, '#ops'), /#ops is archived/);
  const left = after(there, open('#general'), { type: 'page', chat: '#ops', place: 'latest', lines: [] });
  assert.deepEqual(listed(left), ['#general']);
  const byCommand = after(there, typed('/join general', '#ops'), open('#general'), typed('', '#ops'));
  assert.deepEqual(listed(byCommand), ['#general']);
  const [back] = receive(left, archived(false));
  assert.deepEqual([listed(back), obstacle(back, '#ops')], [['#general', '#ops'], '']);
});

test('a text stays in a room that is archived, and can be sent when the room is back', () => {
  const [model] = receive(after(opened(), typed('half a', '#ops')), archived(true));
  const send = sent('half a', { chat: '#ops' });
  const tried = after(model, open('#ops'), send, open('#general'));
  assert.deepEqual([listed(tried), tried.outbox, draftOf(tried, '#ops').text], [['#general', '#ops'], [], 'half a']);
  assert.equal(after(receive(tried, archived(false))[0], send).outbox.length, 1);
});

test('a search result or a link leads into an archived room, also by a former name', () => {
  const [, commands] = update(opened(), open('#old', { line: line(1) }));
  assert.deepEqual(
    commands.map((command) => command.do),
    ['load', 'find-room'],
  );
  const [first, asks] = receive(firstModel({ ...kept, current: '#older' }), snapshot());
  assert.deepEqual(asks[0], { do: 'find-room', chat: '#older' });
  const [model, next] = update(first, found('#older', { name: 'old', formerNames: ['older'] }));
  assert.deepEqual(
    [model.pane.chat, model.chats['#old'].archived, next],
    ['#old', true, [{ do: 'open', chat: '#old' }]],
  );
});

test('a page that has missed the archiving doesn’t take the room for deleted, and reads its last messages', () => {
  const typing = after(opened({}, ['chat', line(3, { room: 'ops' })]), open('#ops'), typed('half a', '#ops'));
  const [missed, commands] = receive(typing, snapshot({ rooms: [{ name: 'general' }] }));
  assert.ok(commands.some((command) => command.do === 'find-room' && command.chat === '#ops'));
  const [model, next] = update(missed, found('#ops', { name: 'ops' }));
  assert.match(obstacle(model, '#ops'), /is archived/);
  assert.deepEqual([draftOf(model).text, next], ['half a', [{ do: 'open', chat: '#ops' }]]);
});

test('commands for renaming and archiving work, or say why not', () => {
  const type = (text, current, room = { owner: 'ann' }) => {
    let done;
    const actions = new Proxy(
      {},
      {
        get:
          (_, name) =>
          (...given) =>
            void (done = [name, ...given]),
      },
    );
    const model = opened({ me: MEMBER, current });
    Object.assign(model.chats['#ops'], room);
    return run(parse(text), model, actions) || done;
  };
  assert.deepEqual(type('/rename #sre', '#ops'), ['renameRoom', 'ops', 'sre']);
  assert.match(type('/rename two words', '#ops'), /without spaces/);
  assert.match(type('/rename x', '#general'), /Nobody can rename #general/);
  assert.match(type('/archive', '@bob'), /only archive rooms/);
  assert.match(type('/archive', '#ops', { owner: 'bob' }), /owner and moderators/);
  assert.match(type('/archive other', '#ops'), /without “other”/);
  assert.deepEqual(type('/unarchive', '#ops', { archived: true }), ['unarchiveRoom', 'ops']);
  assert.deepEqual(type('/unarchive #old', '#ops'), ['unarchiveRoom', 'old']);
  assert.match(type('/unarchive', '#ops'), /Write \/unarchive ROOM/);
  assert.match(type('/me waves', '#ops', { archived: true }), /is archived/);
});
