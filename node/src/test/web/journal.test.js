// @ts-check
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { after, line, opened, receive, texts } from './sample.js';
import { update } from './app/update.js';

/** A response from the time of the snapshot. */
const PAGE = { type: 'page', chat: '#general', place: 'latest', lines: [line(1), line(2)], more: false, since: 2 };

/** @param {string} type @param {object} [more] */
const about = (type, more) => [type, { index: 3, room: 'general', user: 'bob', message: 'm1', ...more }];

test('a page gets the edits, deletions and messages that have overtaken it', () => {
  const events = [about('message_edit', { text: 'new' }), about('message_delete', { index: 4, message: 'm2' })];
  assert.deepEqual(texts(after(opened({}, ...events, ['chat', line(5)]), PAGE)), ['new', '', 'line 5']);
});

test('an event of a later version leaves the messages of a page as they are', () => {
  assert.deepEqual(texts(after(opened({}, about('message_translate')), PAGE)), ['line 1', 'line 2']);
});

test('old events are forgotten, and a page from before them is requested again', () => {
  const events = Array.from({ length: 2001 }, (_, at) => ['chat', line(3 + at, { room: 'ops' })]);
  const [model] = receive(opened(), ...events);
  assert.equal(model.journal.events.length, 2000);
  assert.deepEqual(update(model, PAGE)[1], [{ do: 'open', chat: '#general' }]);
  assert.deepEqual(update(model, { ...PAGE, since: 3 })[1], []);
});
