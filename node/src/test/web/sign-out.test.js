import assert from 'node:assert/strict';
import { test } from 'node:test';
import { endSession, endPendingSessions } from './accounts/sign-outs.js';

test('a sign-out is repeated until a node has answered, and then its token is forgotten', async () => {
  const stored = {};
  globalThis.localStorage = Object.defineProperties(stored, {
    getItem: { value: (key) => stored[key] ?? null },
    setItem: { value: (key, value) => (stored[key] = value) },
    removeItem: { value: (key) => delete stored[key] },
  });
  const statuses = [0, 0, 503, 401, 200];
  const sent = [];
  const ask = async (method, path, { token }) => {
    sent.push(token);
    return { status: statuses.shift(), data: null };
  };
  await endSession({ ask }, 'ann');
  await endSession({ ask }, 'bob');
  for (let round = 0; round < 3; round++) await endPendingSessions({ ask });
  assert.deepEqual(sent, ['ann', 'bob', 'ann', 'bob', 'ann']);
  assert.deepEqual(Object.keys(stored), []);
});
