import assert from 'node:assert/strict';
import { test } from 'node:test';
import { after, line, opened, receive, sent, shown, texts } from './sample.js';
import { update } from './app/update.js';

const open = (chat, more = {}) => ({ type: 'open', chat, ...more });
const page = (place, ...lines) => ({ type: 'page', chat: '#general', place, lines, more: true });

/** Whether effects.js reads the newest lines of a room that is opened. */
const isRead = ({ lines, older, gone }) => !lines.length && older && !gone;

test('a room where the reader was in the past is read again, with what waits to be sent', () => {
  const past = after(opened(), sent('waits'), open('#general', { line: line(1) }), page('around', line(1)), open('#ops'));
  assert.equal(past.chats['#general'].live, false);
  const [missed] = receive(past, ['chat', line(900)]);
  const [back, commands] = update(missed, open('#general'));
  assert.ok(isRead(back.chats['#general']));
  assert.deepEqual([commands, back.chats['#general'].live, back.outbox.length], [[{ do: 'open', chat: '#general' }], true, 1]);
  const read = after(back, page('latest', line(900)), shown(900, 900, { started: back.pane.start }));
  assert.deepEqual([texts(read), read.chats['#general'].unread], [['line 900'], 0]);
});

test('a room that has changed while it was closed is read again, also after another one was left for good', () => {
  const [changed] = receive(after(opened(), open('#ops')), ['room_change', { room: 'general' }]);
  assert.ok(isRead(after(changed, open('#general')).chats['#general']));
  assert.ok(isRead(after(changed, { type: 'leave', chat: '#ops' }).chats['#general']));
});

test('a room that reaches up to now, or leads to a known line, keeps its lines', () => {
  const away = after(opened(), open('#ops'));
  assert.deepEqual(texts(after(away, open('#general'))), ['line 1', 'line 2']);
  const past = after(opened(), page('around', line(1)), open('#ops'), open('#general', { line: line(1) }));
  assert.deepEqual([texts(past), past.pane.atEnd], [['line 1'], false]);
});

test('new messages below an old part are read once the reader has asked for the latest', () => {
  const [missed] = receive(after(opened(), page('around', line(1)), { type: 'scrolled', atEnd: false }), ['chat', line(900)]);
  assert.equal(missed.chats['#general'].unread, 1);
  const [read, commands] = update(after(missed, { type: 'latest' }, page('latest', line(900))), shown(900, 900));
  assert.deepEqual([read.chats['#general'].unread, commands], [0, [{ do: 'mark-read', chat: '#general', index: 900 }]]);
});
