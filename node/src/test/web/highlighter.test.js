import assert from 'node:assert/strict';
import { test } from 'node:test';
import { wrapsWell } from './code/code.js';
import { diffTokens } from './code/diff.js';
import { Highlighter } from './code/highlighter.js';
import { languageOf, languageOfFile } from './code/languages.js';

/** A highlighter whose workers answer when the test says so. */
function setUp({ mock }) {
  mock.timers.enable({ apis: ['setTimeout'] });
  const [workers, sent, shown] = [[], [], []];
  const highlighter = new Highlighter(() => {
    workers.push({ postMessage: ({ code }) => sent.push(code), terminate: () => sent.push('terminated') });
    return workers.at(-1);
  });
  const pass = (time) => {
    mock.timers.tick(time);
    return new Promise(setImmediate);
  };
  const answer = (data = [['x', 'keyword']]) => {
    workers.at(-1).onmessage({ data });
    return pass(0);
  };
  const ask = (code) => highlighter.request('go', code, (tokens) => shown.push(`${code}: ${tokens.length}`));
  return { highlighter, workers, sent, shown, pass, answer, ask };
}

test('a slow block goes last, is stopped, and isn’t tried again', async (context) => {
  const { sent, shown, pass, answer, ask } = setUp(context);
  ['very slow', 'a', 'very slow'].forEach(ask);
  await answer('ready');
  await answer();
  ask('b');
  await pass(1000);
  await answer('ready');
  await answer();
  ask('very slow');
  assert.deepEqual(sent, ['a', 'very slow', 'terminated', 'b']);
  assert.deepEqual(shown, ['a: 1', 'very slow: 0', 'very slow: 0', 'b: 1', 'very slow: 0']);
});

test('a block gets its colours after a failed and a slow download', async (context) => {
  const { workers, shown, pass, answer, ask } = setUp(context);
  ask('a');
  workers[0].onerror();
  await pass(29_000);
  assert.equal(workers.length, 1);
  await pass(1000);
  await pass(60_000);
  await answer('ready');
  await answer();
  assert.deepEqual(shown, ['a: 1']);
});

test('cancelled blocks are skipped, and the cache is bounded', async (context) => {
  const { highlighter, sent, shown, answer, ask } = setUp(context);
  ask('')();
  for (let block = 0; block < 150; block++) ask(String(block));
  await answer('ready');
  for (let block = 0; block < 150; block++) await answer();
  assert.deepEqual([sent[0], shown.length, highlighter.cache.size], ['0', 150, 100]);
});

test('a diff keeps its text, and a removed SQL comment is no header', () => {
  const diff = '--- a/x.sql\n+++ b/x.sql\n@@ -1 +1 @@\n--- old\n+-- new\n - same\n\n-';
  const tokens = diffTokens(diff);
  assert.equal(tokens.map(([text]) => text).join(''), diff);
  assert.equal(tokens.flatMap(([, colour]) => colour || []).join(), 'comment,function,removed,added,removed');
});

test('languages are found by alias and by file name', () => {
  assert.deepEqual(['C++', 'yml', 'constructor', ''].map(languageOf), ['cpp', 'yaml', '', '']);
  const files = ['a.b.JSON', 'Dockerfile', 'go', 'chat.sqlite', 'dump.sql.gz'];
  assert.deepEqual(files.map(languageOfFile), ['json', 'docker', '', '', '']);
});

test('code and logs wrap, but columns and minified lines don’t', () => {
  assert.ok(['if x:\n    y()', '12:00:01 INFO  up', '-    old\n+\tnew', '/*\n *   note'].every(wrapsWell));
  assert.ok(!['NAME   READY', 'CONTAINER ID   IMAGE', ' a | b\n---+---', 'x'.repeat(1000)].some(wrapsWell));
});
