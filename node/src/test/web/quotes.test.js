import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FORWARD_DIALOGS } from './messages/forward.js';
import { linkedBy } from './messages/quotes.js';
import { copyOf } from './offline/copy.js';
import { AT, MEMBER, after, line, opened, receive, snapshot, wordsIn } from './sample.js';
import { withChat } from './state/model.js';
import { update } from './state/update.js';

globalThis.location = { origin: 'https://chat.test' };

const link = (index) => `https://chat.test/#/message/${index}`;
const SECRET = line(1, { room: 'ops', text: 'secret' });
const REMOVAL = ['room_delete', { index: 3, id: 'room 3', room: 'ops' }];
const EDIT = ['message_edit', { index: 3, room: 'ops', message: 'm1', text: 'corrected', at: AT }];
const DELETION = ['message_delete', { index: 3, room: 'ops', message: 'm1' }];

const shown = (...indexes) => ({ type: 'links-shown', indexes });
const answered = (answer = { ok: true, data: SECRET }, index = 1) => ({ type: 'quoted', index, since: 2, answer });
const start = opened({ me: MEMBER });
const asking = after(start, shown(1));
const quoting = after(asking, answered());
const textIn = (model) => model.quotes.get(1)?.line?.text;

test('only the first three links to this chat count, and none in code', () => {
  const others = `https://other.test/#/message/8 \`${link(9)}\``;
  const text = `${others} [this](${link(1)}) ${[1, 2, 3, 4].map(link).join(', ')}`;
  assert.deepEqual(linkedBy({ text }, start), [1, 2, 3]);
});

test('events change a quote, even if they overtake its response', () => {
  assert.equal(textIn(quoting), 'secret');
  for (const [event, text] of [
    [EDIT, 'corrected'],
    [DELETION, ''],
    [REMOVAL, undefined],
    [snapshot({ cursor: 3 }), undefined],
    [['message_edit', { ...EDIT[1], room: 'general' }], 'secret'],
  ]) {
    assert.equal(textIn(receive(quoting, event)[0]), text, event[0]);
    assert.equal(textIn(after(receive(asking, event)[0], answered())), text, event[0]);
  }
});

test('a removal counts after a rename', () => {
  const rename = ['room_change', { index: 3, room: 'sre', renamedFrom: 'ops' }];
  assert.equal(textIn(receive(quoting, rename, ['room_delete', { index: 4, room: 'sre' }])[0]), undefined);
});

test('neither the offline copy nor the next person gets a quote', () => {
  assert.doesNotMatch(JSON.stringify(copyOf(quoting, new Map(), 0)), /secret|quotes/);
  assert.equal(textIn(after(quoting, { type: 'become', me: null }, answered())), undefined);
});

test('a quote is checked each minute, and outlasts an outage but not a refusal', () => {
  assert.deepEqual(update({ ...quoting, now: 59_000 }, shown(1))[1], []);
  const [later, commands] = update({ ...quoting, now: 60_000 }, shown(1));
  assert.deepEqual(commands, [{ do: 'quote', index: 1 }]);
  assert.equal(textIn(after(later, answered({ passing: true }))), 'secret');
  assert.equal(textIn(after(later, answered({ status: 404 }))), undefined);
});

test('a screen full of links causes twenty lookups, three at a time', () => {
  const screen = shown(...Array.from({ length: 90 }, (_, at) => at + 1));
  let model = start;
  const rounds = Array.from({ length: 8 }, () => {
    const [next, commands] = update(model, screen);
    assert.deepEqual(update(next, screen)[1], []);
    model = after(next, ...commands.map(({ index }) => answered({ status: 404 }, index)));
    return commands.length;
  });
  assert.deepEqual(rounds, [3, 3, 3, 3, 3, 3, 2, 0]);
});

test('nothing is forwarded to a room that has taken the name of the chosen one', () => {
  const model = withChat(start, '#ops', { conversationId: 9 });
  const props = { model, chat: '#general', line: line(1), target: { key: '#ops', conversationId: 5 } };
  assert.match(wordsIn(FORWARD_DIALOGS['forward-to'](props)), /#ops is a different conversation now/);
});
