import assert from 'node:assert/strict';
import { test } from 'node:test';
import { run } from './composer/slash.js';
import { draftOf, parse } from './composer/writing.js';
import { MEMBER, after, line, opened, receive, sent, shown, snapshot, typed } from './sample.js';
import { update } from './state/update.js';

const side = (message) => ({ ...message, pane: 'side' });
const two = (chat) => after(opened({ me: MEMBER }), side({ type: 'open', chat }));
const drafts = (model) => Object.values(model.panes).map(({ id, chat }) => draftOf(model, chat, id));

test('each pane has its own position, and only one at its end reads new messages', () => {
  const scrolled = after(two('#ops'), { type: 'scrolled', atEnd: false });
  const [arrived] = receive(scrolled, ['chat', line(3)], ['chat', line(4, { room: 'ops' })]);
  const model = after(arrived, side(shown(4, 4)));
  assert.deepEqual([model.chats['#general'].unread, model.chats['#ops'].unread], [1, 0]);
  const jumped = after(model, side({ type: 'open', chat: '#ops', line: line(4) }), { type: 'latest' }, shown(1, 3));
  const { main, side: other } = jumped.panes;
  assert.deepEqual([main.atEnd, main.jump, other.atEnd, other.jump], [true, null, false, { id: 'm4' }]);
  assert.equal(jumped.chats['#general'].unread, 0);
});

test('two panes on one conversation have a draft and an input each', () => {
  const typing = after(two('#general'), typed('left'), side(typed('right')));
  const [replying, commands] = update(typing, side({ type: 'about', about: { act: 'reply', line: line(1) } }));
  assert.deepEqual(commands, [{ do: 'focus', pane: 'side' }]);
  assert.deepEqual(drafts(replying)[0], { text: 'left' });
  const model = after(replying, { type: 'scrolled', atEnd: false }, side(sent('right', { who: 'ann' })));
  assert.deepEqual(drafts(model), [{ text: 'left' }, { text: '' }]);
  assert.deepEqual([model.outbox[0].chat, model.outbox[0].replyTo, model.panes.main.atEnd], ['#general', 'm1', false]);
});

test('a slash command is about the conversation of its pane', () => {
  let model = two('#ops');
  run(parse('/mute'), model, { dispatch: (message) => void (model = after(model, message)) }, model.panes.side);
  assert.deepEqual(model.muted, { '#ops': true });
});

test('the text of a second pane outlasts its room, a new snapshot and the pane itself', () => {
  const typing = after(two('#ops'), side(typed('half a', '#ops')));
  const [gone] = receive(typing, snapshot({ rooms: [{ name: 'general' }] }));
  assert.deepEqual([gone.panes.side.chat, drafts(gone)[1].text], ['#ops', 'half a']);
  const closed = after(gone, side({ type: 'close-pane' }));
  assert.deepEqual(Object.keys(closed.panes), ['main']);
  assert.match(closed.chats['#ops'].gone, /deleted/);
  assert.equal(drafts(after(closed, side({ type: 'open', chat: '#ops' })))[1].text, 'half a');
});
