import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PEOPLE } from './accounts/directory.js';
import { FORWARD_DIALOGS } from './messages/forward.js';
import { linkedBy } from './messages/quotes.js';
import { drawLine } from './messages/row.js';
import { copyOf } from './offline/copy.js';
import { AT, MEMBER, after, line, opened, receive, snapshot, wordsIn } from './sample.js';
import { withChat } from './state/model.js';
import { update } from './app/update.js';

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

const FORWARD = line(2, { text: `look\n${link(1)}` });

test('a forward shows its original or the reason why not, but never its URL', () => {
  const words = (model) => wordsIn(drawLine(FORWARD, null, MEMBER, { model }, { current: () => '#general' }));
  assert.match(words(quoting), /look ~bob.* secret$/);
  assert.match(words(after(asking, answered({ passing: true }))), /look Forwarded message$/);
  assert.match(
    words(after(asking, answered({ status: 404 }))),
    /look This forwarded message is gone, or you can’t read it/,
  );
});

/** Goes through both dialogs. Returns the second one's words, and the text that is sent. */
function forward(t, model, message, fields) {
  let props, text;
  const actions = { dialog: (next) => (props = next), tell: (chat, told) => (text = told) };
  FORWARD_DIALOGS.forward({ model, actions, chat: `#${message.room}`, line: message }).props.pick({ key: '#general' });
  const form = FORWARD_DIALOGS['forward-to']({ ...props, model, actions });
  t.mock.method(FormData.prototype, Symbol.iterator, () => Object.entries({ comment: '', ...fields }).values());
  form.props.onSubmit({ preventDefault() {} });
  return { words: wordsIn(form), text };
}

test('forwarding a forward passes on the original, and offers a copy if that is private', (t) => {
  assert.equal(forward(t, quoting, FORWARD).text, link(1));
  assert.equal(forward(t, quoting, line(2, { text: `${link(7)}\n${link(1)}` })).text, link(2));
  assert.doesNotMatch(forward(t, quoting, FORWARD).words, /copy/);
  assert.match(forward(t, withChat(quoting, '#ops', { private: true }), FORWARD).words, /members of #ops.*a copy/);
});

test('a copy is offered if a recipient is limited to other rooms', (t) => {
  const model = withChat(withChat(start, '#general', { conversationId: 0 }), '#ops', { conversationId: 5 });
  const offersCopy = (conversationIds) => {
    const data = { [PEOPLE]: { people: [{ name: 'eve', limited: true, conversationIds }] } };
    return forward(t, { ...model, data }, SECRET).words.includes('a copy');
  };
  assert.deepEqual([[0], [0, 5], [7]].map(offersCopy), [true, false, false]);
});

test('a copy mentions nobody again, and keeps code intact', (t) => {
  for (const [text, copy] of [
    ['carl: @here\nto a@b.test', '> carl: @\u2060here\n> to a@b.test'],
    ['```\nls\n```', '```\nls\n```'],
  ]) {
    const sent = forward(t, start, { ...SECRET, member: true, text }, { as: 'copy', comment: '@dana' });
    assert.equal(sent.text, `@dana\n> Forwarded from bob:\n${copy}`);
  }
});

test('a forward is confirmed only once it is stored', () => {
  const told = after(start, { type: 'tell', chat: '#ops', text: link(1), id: 'm3', at: AT, forwardedTo: '#ops' });
  const noticeAfter = (change) => after(told, { type: 'delivery', id: 'm3', change }).notice;
  assert.equal(noticeAfter({ state: 'unknown' }), 'Forwarding to #ops …');
  assert.equal(noticeAfter({ state: 'sent', index: 3 }), 'Forwarded to #ops.');
  assert.equal(receive(told, ['chat', line(3, { room: 'ops', user: 'ann' })])[0].notice, 'Forwarded to #ops.');
  assert.equal(noticeAfter({ state: 'rejected', reason: 'You are muted.' }), 'Not forwarded to #ops. You are muted.');
});
