// @ts-check
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deletingWords, erasingWords, hidingWords, leavingWords } from './rooms/questions.js';

const room = { messages: 12345, people: 12, members: 1, others: 490, keepDeleted: '30d' };

test('a question says how many messages and people are concerned', () => {
  assert.match(hidingWords({ ...room, members: 10 }), /10 people\. 490 other people and all guests lose access/);
  assert.match(deletingWords(room), /^12,345 messages by 12 people disappear.*30 days/);
  assert.match(erasingWords({ setting: 'retention', former: 'forever', begins: '2026-12-23T17:00:00Z', messages: 1, people: 1 }), /^1 message by 1 person will be erased/);
  assert.match(erasingWords({ setting: 'rooms.keep-deleted', former: '30d', begins: '2026-12-23T17:00:00Z', rooms: 2 }), /^2 deleted rooms/);
  assert.match(erasingWords({ setting: 'retention', former: 'forever', begins: '2026-12-23T17:00:00Z', messages: 3, people: 1, attachments: 7 }), /^3 messages by 1 person and 7 attached files will/);
});

test('the last member learns that leaving deletes the room', () => {
  assert.match(leavingWords(room), /last member.*12,345 messages by 12 people are deleted/);
  assert.doesNotMatch(leavingWords({ ...room, members: 2 }), /deleted/);
});
