import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sectionsOf } from './messages/folds.js';
import { linesOf } from './messages/format.js';

const LINES = 'x\n'.repeat(30);
const LOG = '12:00:01 ERROR no luck\n'.repeat(24);

/** Returns the number of lines of each folded part, and 0 for the parts between them. */
const folds = (text, isCalled = true) =>
  sectionsOf(linesOf(text, { mentions: ['ann'] }), isCalled).map(({ count }) => count);

test('a fold hides neither the sentences around a block nor a mention', () => {
  assert.deepEqual(folds(`see\n\`\`\`\n${LINES}\`\`\`\nwhy?`), [0, 30, 0]);
  assert.deepEqual(folds(`${LOG}@ann can you roll back?`), [24, 0]);
  assert.deepEqual(folds(`${LINES}@ann why?\n${LINES}`.trim()), [30, 0, 30]);
  assert.deepEqual(folds(`${LOG}12:00:02 INFO paged @ann`), [0]);
  assert.deepEqual(folds(`${LOG}12:00:02 INFO paged @ann`, false), [25]);
});

test('short parts stay together, and long prose is folded even without line breaks', () => {
  assert.deepEqual(folds('- a\n- @ann\n- b\n```\nc\n```'), [0]);
  assert.deepEqual(folds('word '.repeat(3000)), [1]);
});
