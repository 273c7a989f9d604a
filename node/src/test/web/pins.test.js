import assert from 'node:assert/strict';
import { test } from 'node:test';
import { api } from './api/calls.js';
import { PinsPanel } from './app/panels.js';
import { deedsFor } from './messages/deeds.js';
import { MEMBER, line, opened, wordsIn } from './sample.js';

Object.defineProperty(globalThis, 'localStorage', { value: { getItem() {} }, configurable: true });

const actions = { archived: () => false, current: () => '#general', rules: () => false };
const having = (call, data) => ({ ...opened({ me: MEMBER }), data: { [call.path]: data } });

test('where pinning is restricted, only those who may pin are offered it', () => {
  const offers = (restricted, rules) =>
    deedsFor(line(1), having(api.pinning('#general'), { restricted }), { ...actions, rules: () => rules }).some(
      ({ label }) => label === 'Pin',
    );
  assert.deepEqual([offers(false, false), offers(true, true), offers(true, false)], [true, true, false]);
});

test('the empty list names a way to pin that needs no keyboard', () => {
  const model = having(api.messages('#general', { pinned: true, limit: 200 }), { messages: [] });
  assert.match(wordsIn(PinsPanel({ model, actions })), /More > Pin/);
});
