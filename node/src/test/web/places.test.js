/** Where a conversation opens after the reader has left it, and the way back from a jump. places.json has more. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nextStop } from './reading/next-unread.js';
import { UnreadBar } from './reading/unread-bar.js';
import { MEMBER, after, line, opened, receive, sent, shown, snapshot, wordsIn } from './sample.js';
import { withChat } from './state/model.js';
import { update } from './app/update.js';
import { IN_THREAD } from './threads/replies.js';

const open = (chat, more) => ({ type: 'open', chat, ...more });
const arrive = (model, from, to, more) =>
  receive(model, ...Array.from({ length: to - from + 1 }, (_, at) => ['chat', line(from + at, more)]))[0];
const land = (model, from, to, atEnd = false) =>
  after(model, shown(from, to, { moved: true, atEnd, started: model.pane.start }));
const bar = (model) =>
  wordsIn(UnreadBar({ model, actions: {}, chat: model.chats['#general'], pane: model.pane })).replace(/ +/g, ' ');

/** All sixty messages are read, and the reader has scrolled up to the twentieth. */
const inMiddle = () => after(land(arrive(opened({ me: MEMBER }), 3, 60), 1, 60, true), shown(20, 29, { atEnd: false }));

/** The reader has opened #general at the first of its unread messages, and hasn't reached its end. */
const catchingUp = () =>
  land(after(arrive(after(opened({ me: MEMBER }), open('#ops')), 3, 60), open('#general')), 3, 9);

test('a mention is one click below a place among new messages', () => {
  const busy = arrive(after(catchingUp(), open('#ops')), 61, 61, { text: '@ann', cause: 'mention' });
  const returned = after(busy, open('#general'));
  assert.deepEqual(returned.pane.start, { index: 3, exact: true });
  const there = land(returned, 3, 9);
  assert.equal(bar(there), '1 mention ↓ 52 unread · Latest ↓');
  assert.equal(after(there, { type: 'first-unread', mention: true }).pane.start.index, 61);
});

test('after a page load, the bar counts the unread messages, although the node lists only the newest', () => {
  const loaded = (first, marker) => {
    const lines = Array.from({ length: 61 - first }, (_, at) => line(first + at));
    const room = { room: 'general', joined: true, marker, unread: 1, unreadIndexes: [60] };
    const unread = { type: 'unread', cursor: 60, rooms: [room], dms: [], activity: 0 };
    const model = opened({ me: MEMBER }, snapshot({ cursor: 60, lines, unread }));
    return withChat(model, '#general', { older: true });
  };
  const reading = land(loaded(11, 20), 21, 39);
  assert.equal(bar(reading), '21 unread · Latest ↓');
  assert.equal(bar(after(reading, shown(30, 50))), '10 unread · Latest ↓');
  assert.match(bar(land(loaded(31, 20), 40, 50)), /^↑ First unread \(30\+\)/);
});

test('a layout that shifts after a lookup does not make it the place', () => {
  const found = land(after(inMiddle(), open('#general', { line: line(8) })), 4, 13);
  const shifted = after(found, shown(6, 11, { moved: false }), shown(6, 11));
  assert.deepEqual(after(shifted, open('#ops'), open('#general')).pane.start, { index: 20, exact: true });
});

test('next unread and a link pass the place, which is then one step back', () => {
  const left = arrive(after(inMiddle(), open('#ops')), 61, 70);
  const [unread, linked] = [nextStop(left), open('#general', { line: line(5) })].map((one) => after(left, one));
  assert.deepEqual([unread.pane.start.index, linked.pane.jump.id], [61, 'm5']);
  for (const model of [unread, linked]) assert.equal(after(model, { type: 'back' }).pane.start.index, 20);
});

test('a conversation that was left at its end opens at the first unread message', () => {
  const left = after(land(after(inMiddle(), { type: 'latest' }), 51, 60, true), open('#ops'));
  assert.deepEqual(after(arrive(left, 61, 70), open('#general')).pane.start, { index: 61 });
});

test('marking as read or unread, and reading on elsewhere, give up the place', () => {
  const startAfter = (model) => after(arrive(model, 61, 70), open('#general')).pane.start;
  const left = after(catchingUp(), open('#ops'));
  assert.deepEqual(startAfter(left), { index: 3, exact: true });
  assert.deepEqual(startAfter(after(left, { type: 'mark-read', chat: '#general' })), { index: 61 });
  assert.deepEqual(startAfter(after(catchingUp(), { type: 'catch-up' }, open('#ops'))), { index: 61 });
  const marked = after(inMiddle(), { type: 'mark-unread', chat: '#general', line: line(25) }, open('#ops'));
  assert.deepEqual(startAfter(marked), { index: 25 });
});

test('each jump is one step back, also sending, and the steps outlast leaving', () => {
  const quoted = land(after(inMiddle(), open('#general', { line: line(8) })), 4, 13);
  const answered = land(after(quoted, sent('yes', { who: 'ann' })), 51, 60, true);
  const once = land(after(answered, { type: 'back' }), 4, 13);
  const returned = land(after(once, open('#ops'), open('#general')), 4, 13);
  assert.equal(after(returned, { type: 'back' }).pane.start.index, 20);
  assert.match(bar(returned), /Go back/);
  assert.doesNotMatch(bar(after(returned, shown(12, 21))), /Go back/);
  assert.doesNotMatch(bar(after(returned, { type: 'catch-up' })), /Go back/);
});

test('going back to the end skips no message that has arrived meanwhile', () => {
  const atEnd = land(after(inMiddle(), { type: 'latest' }), 51, 60, true);
  const quoted = land(after(atEnd, open('#general', { line: line(8) })), 4, 13);
  assert.equal(after(quoted, { type: 'back' }).pane.atEnd, true);
  assert.equal(after(arrive(quoted, 61, 90), { type: 'back' }).pane.start.index, 51);
});

test('a thread reopens at its place, which is one step back after a link to a reply or to what is unread', () => {
  const lines = Array.from({ length: 30 }, (_, at) => line(61 + at, { thread: 'm5', root: { index: 5 } }));
  const inThread = (model, message) => update(model, { pane: 'thread/m5', ...message }, IN_THREAD)[0];
  const page = { type: 'page', place: 'latest', root: line(5), lines, marker: 90, isKnown: true, since: 90 };
  const loaded = inThread(after({ ...inMiddle(), cursor: 90 }, { type: 'thread', thread: 'm5' }), page);
  const left = after(inThread(loaded, shown(70, 75, { atEnd: false })), open('#ops'));
  const fromPanel = open('#general', { line: line(5), thread: 'm5' });
  assert.deepEqual(inThread(after(left, fromPanel), page).pane.thread.start, { index: 70, exact: true });
  const found = { type: 'message-found', index: 90, message: lines.at(-1) };
  for (const messages of [[{ ...fromPanel, unread: true }], [{ type: 'link', index: 90 }, found]]) {
    const { start, back } = inThread(after(left, ...messages), page).pane.thread;
    assert.deepEqual([start, back], [null, [{ top: 70, atEnd: false }]]);
  }
});

test('going back retraces jumps into other conversations', () => {
  const elsewhere = land(after(inMiddle(), open('#ops', { line: line(70, { room: 'ops' }) })), 70, 70, true);
  const further = after(elsewhere, open('@bob', { line: line(71) }));
  const once = after(further, { type: 'back' });
  assert.equal(once.pane.chat, '#ops');
  assert.match(bar(land(once, 70, 70, true)), /Go back/);
  const { chat, start, origin } = after(land(once, 70, 70, true), { type: 'back' }).pane;
  assert.deepEqual([chat, start.index, origin], ['#general', 20, undefined]);
  for (const left of [after(inMiddle(), open('#ops')), after(elsewhere, { type: 'catch-up' })])
    assert.equal(after(left, { type: 'back' }).pane.chat, '#ops');
});

test('going back skips a room that has been deleted since', () => {
  const elsewhere = land(after(inMiddle(), open('#ops', { line: line(70, { room: 'ops' }) })), 70, 70, true);
  const [deleted] = receive(after(elsewhere, open('@bob', { line: line(71) })), [
    'room_delete',
    { index: 72, room: 'ops' },
  ]);
  assert.equal(after(deleted, { type: 'back' }).pane.chat, '#general');
});

test('next unread goes on to the messages below the screen when nothing else is unread', () => {
  assert.equal(after(catchingUp(), nextStop(catchingUp())).pane.start.index, 10);
  assert.equal(nextStop(inMiddle()), undefined);
});
