import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Outbox } from './composer/outbox.js';
import { draftOf } from './composer/writing.js';
import { readingEffects } from './reading/reading-effects.js';
import { MEMBER, after, line, opened, receive, sent, snapshot, texts, typed, withLoader } from './sample.js';
import { update } from './app/update.js';

const open = (chat) => ({ type: 'open', chat });
const renamed = (renamedFrom, room) => ['room_change', { room, renamedFrom }];
const missed = snapshot({ rooms: [{ name: 'general' }, { name: 'sre', formerNames: ['ops'] }] });
const busy = () =>
  after(
    opened({ me: MEMBER }, ['chat', line(3, { room: 'ops' })]),
    open('#ops'),
    sent('waits', { chat: '#ops', who: 'ann' }),
    typed('half a', '#ops'),
    { type: 'mute', chat: '#ops', muted: true },
  );

for (const [how, event] of [
  ['its event', renamed('ops', 'sre')],
  ['a snapshot', missed],
]) {
  test(`the pane, the draft, unsent messages and muting follow a new name from ${how}`, () => {
    const [model] = receive(busy(), event);
    assert.deepEqual(Object.keys(model.chats), ['#general', '#sre']);
    assert.deepEqual(model.pane, { ...busy().pane, chat: '#sre' });
    assert.deepEqual(
      [model.drafts, model.muted, model.outbox[0].chat],
      [{ '#sre': { text: 'half a' } }, { '#sre': true }, '#sre'],
    );
  });
}

test('what the store has under a former name is added to what was typed since', () => {
  const [model] = receive(opened({ current: '#ops' }), missed);
  const stored = (there) =>
    after(model, { type: 'kept', kept: { drafts: { '#ops': { text: 'old' }, '#sre': there } } });
  assert.deepEqual(stored({ text: 'new' }).drafts, { '#sre': { text: 'old\nnew' } });
  assert.deepEqual(stored({ text: 'older' }).drafts, { '#sre': { text: 'older' } });
  const edit = { text: 'fix', about: { act: 'edit', line: line(1) }, aside: '' };
  assert.deepEqual(stored(edit).drafts, { '#sre': { ...edit, aside: 'old' } });
});

test('links and late answers with a former name lead to the room until another one takes it', () => {
  const [model] = receive(opened(), renamed('ops', 'sre'), renamed('sre', 'infra'));
  const late = after(
    model,
    open('#ops'),
    { type: 'page', chat: '#sre', place: 'latest', lines: [line(3)] },
    { type: 'rooms', rooms: [{ name: 'ops' }] },
  );
  assert.deepEqual(
    [Object.keys(late.chats), late.pane.chat, texts(late, '#infra')],
    [['#general', '#infra'], '#infra', ['line 3']],
  );
  const [taken] = receive(model, ['room_add', { id: 'x', room: 'ops', user: 'bob' }], ['room_delete', { room: 'ops' }]);
  for (const one of [taken, after(model, { type: 'room-created', name: 'ops' })])
    assert.equal(after(one, open('#ops')).pane.chat, '#ops');
});

test('two rooms that swap their names keep their drafts', () => {
  const both = after(
    opened({}, ['room_add', { id: 'x', room: 'dev', user: 'bob' }]),
    typed('o', '#ops'),
    typed('d', '#dev'),
  );
  const [model] = receive(both, renamed('ops', 'tmp'), renamed('dev', 'ops'), renamed('tmp', 'dev'));
  assert.deepEqual([draftOf(model, '#dev').text, draftOf(model, '#ops').text], ['o', 'd']);
});

test('a message doesn’t overtake one that was on its way during the renaming', () => {
  let model = after(busy(), sent('second', { chat: '#ops', who: 'ann', id: 'x2' }));
  const posted = [];
  const attempt = (method, path, { body }) => new Promise(() => posted.push(body.text));
  const outbox = new Outbox(
    { all: ['n0'], current: 'n0', after: () => 'n0', attempt },
    () => model,
    (message) => (model = after(model, message)),
  );
  outbox.deliver();
  [model] = receive(model, renamed('ops', 'sre'));
  outbox.deliver();
  assert.deepEqual(posted, ['waits']);
});

test('a message for another chat doesn’t follow its id to a room of this one', () => {
  const withIds = (clusterId, general, ops) =>
    snapshot({
      clusterId,
      rooms: [
        { name: general, conversationId: 0 },
        { name: ops, conversationId: 7 },
      ],
    });
  const [first] = receive(opened(), withIds('c1', 'general', 'ops'));
  const [model] = receive(after(first, sent('waits', { chat: '#ops' })), withIds('c2', 'general', 'pets'));
  assert.deepEqual([model.outbox[0].chat, model.outbox[0].state], ['#ops', 'rejected']);
});

test('the answer to a setting reaches its room after another room has taken the name', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const rooms = ['general', 'ops'].map((name, conversationId) => ({ name, conversationId }));
  const start = opened({ me: MEMBER }, snapshot({ rooms }));
  const [saving, [command]] = update(start, { type: 'level', chat: '#ops', level: 'all' });
  let [model] = receive(saving, renamed('ops', 'sre'), ['room_add', { id: 'c9', room: 'ops', conversationId: 9 }]);
  const nodes = { ask: async () => ({ status: 200, data: { index: 10 } }) };
  const dispatch = (message) => (model = after(model, message));
  readingEffects(withLoader({ nodes, model: () => model, dispatch }), () => 0).prefer(command);
  await new Promise(setImmediate);
  assert.equal(model.chats['#sre'].saving, 0);
});
