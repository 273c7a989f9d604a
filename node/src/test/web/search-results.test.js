import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MEMBER, opened } from './sample.js';
import { api } from './api/calls.js';
import { excerpt } from './search/excerpt.js';
import { suggestions } from './search/filters.js';

/** Returns the excerpt for the first occurrence of a word, which is in brackets. */
function shown(text, word) {
  const start = text.indexOf(word);
  const parts = excerpt(text, [[start, start + word.length]]);
  return parts.map((part) => (part.match ? `[${part.text}]` : part.text)).join('');
}

test('a match is marked at its place, although invisible characters and fences are left out', () => {
  assert.equal(shown('\u202e👍 ```js\nred fish```', 'red'), '👍  [red] fish ');
  assert.deepEqual(excerpt('no words', []), [{ text: 'no words', match: false }]);
});

test('a result hides the backticks of inline code, but keeps those in a block, and its first word', () => {
  assert.equal(shown('run `git push` now', 'push'), 'run git [push] now');
  assert.equal(shown('```SELECT\n`a` FROM b```', 'FROM').trim(), 'SELECT\n`a` [FROM] b');
});

test('a match in a log is within the three lines that a result shows', () => {
  assert.equal(shown('a\nb\nc\nd error\ne', 'error'), '… d [error]\ne');
  assert.equal(shown('Hi\n\nan error', 'error'), 'Hi\nan [error]');
});

test('a long text is shown around its first match, without half a character', () => {
  assert.equal(shown(`${'word '.repeat(100)}error`, 'error'), `… ${'word '.repeat(5)}[error]`);
  assert.equal(shown(`error${'👍'.repeat(400)}`, 'error'), `[error]${'👍'.repeat(295)} …`);
});

test('filters are suggested, and then their values', () => {
  const after = (typed) => suggestions(opened({ me: MEMBER }), typed, '#general').map(({ text }) => text);
  assert.deepEqual(after('fish').slice(0, 3), ['fish from:', 'fish in:', 'fish has:file ']);
  assert.deepEqual(after('fish In:GEN'), ['fish In:#general ']);
  assert.deepEqual(after('from:m'), ['from:me ']);
  assert.deepEqual(after('on:y'), ['on:yesterday ']);
  assert.equal(after('login:')[0], 'login: from:');
});

test('only a search with a date has a time zone, which a node may not know', () => {
  assert.doesNotMatch(api.search('fish from:ann').path, /timeZone/);
  assert.match(api.search('fish Before:2026').path, /&timeZone=\w/);
});
