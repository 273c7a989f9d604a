import assert from 'node:assert/strict';
import { test } from 'node:test';
import { namesFor } from './composer/names.js';
import { line, opened } from './sample.js';

/** These people have written here, the last one first. @param {...string} users */
const room = (...users) => opened({ me: { name: 'me', token: 't' } }, ...users.reverse().map((user, index) => ['chat', line(3 + index, { user })]));

test('who has written last is suggested first, unless a name is complete', () => {
  const model = room('annabel', 'anna', 'ann', 'bob');
  assert.deepEqual(namesFor(model, 'an'), ['annabel', 'anna', 'ann']);
  assert.deepEqual(namesFor(model, 'ann'), ['ann', 'annabel', 'anna']);
  assert.deepEqual(namesFor(model, 'Anna'), ['anna', 'annabel']);
  assert.deepEqual(namesFor(room('anna'), 'ann', ['anna', 'ann']), ['ann', 'anna']);
  assert.deepEqual(namesFor(model, 'bob'), []);
});

test('groups and the whole room are suggested after people, unless their name is complete', () => {
  const model = { ...room('hera', 'allan', 'ona'), data: { '/v1/groups': { groups: [{ name: 'oncall', members: [] }] } } };
  assert.deepEqual(['', 'he', 'on', 'ona', 'al', 'all', 'here'].map((begun) => namesFor(model, begun).join(' ')),
    ['hera allan ona bob here channel oncall', 'hera here', 'ona oncall', '', 'allan', 'all allan', '']);
  assert.deepEqual(namesFor(model, 'ch', [], '@bob'), []);
});

test('a complete name may end a sentence, and may be the reader’s own', () => {
  const model = room('carl.mueller', 'carl', 'meike', 'me');
  assert.deepEqual(['carl.', 'carl.m', 'me', 'm'].map((begun) => namesFor(model, begun)), [[], ['carl.mueller'], ['me', 'meike'], ['meike']]);
});
