import assert from 'node:assert/strict';
import { test } from 'node:test';
import { observe } from './cluster/observe.js';
import { rowsOf } from './cluster/round-trips.js';

test('each node that measures round trips has a row', () => {
  const reply = (node, times, electionTimeoutMs) => ({
    node,
    electionTimeoutMs,
    members: ['a', 'b', 'c'].map((id, i) => ({ id, roundTripMs: times[i] })),
  });
  const replies = [reply('a', [null, 0.3, 79.6], { min: 440, max: 640 }), reply('b', []), null];
  const { nodes } = observe({ nodes: [], led: null, ledAt: 0, story: [] }, replies, 0);
  assert.deepEqual(rowsOf(nodes), [['from a', '–', '<1 ms', '80 ms', '440–640 ms']]);
});
