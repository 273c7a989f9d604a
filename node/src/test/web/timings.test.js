import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { SilenceLimit } from './api/silence.js';
import * as timings from './api/timings.js';

const examples = JSON.parse(readFileSync(`${process.env.EXAMPLES}/timings.json`, 'utf8'));

test('the page has the times that the terminal and the benchmark are held to', () => {
  assert.deepEqual({ ...timings }, { ...examples.all, ...examples.browserAndBenchmark });
});

for (const { rule, gaps, limit } of examples.silenceLimits) {
  test(`the limit on silence after ${rule}`, (t) => {
    let now = 0;
    t.mock.method(Date, 'now', () => now);
    const silence = new SilenceLimit();
    for (const gap of [0, ...gaps]) {
      now += gap;
      silence.heartbeat();
    }
    assert.equal(silence.millis(), limit);
  });
}
