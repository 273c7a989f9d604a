import assert from 'node:assert/strict';
import { test } from 'node:test';
import { api } from './api/calls.js';
import { deedsFor } from './messages/deeds.js';
import { MEMBER, line, opened } from './sample.js';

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
