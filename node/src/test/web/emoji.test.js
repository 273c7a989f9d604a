import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Completion } from './composer/completion.js';
import { opened } from './sample.js';
import { matching, namedAtEnd, read, suggested, withEmoji } from './emoji/emoji.js';

const all = read(readFileSync(process.env.EXAMPLES + '/../../main/resources/dchat/web/emoji.txt', 'utf8'));

test('names become emoji, except in code, in columns and where they are something else', () => {
  for (const [typed, sent] of [
    ['good :smile: :+1:!', 'good 😄 👍!'],
    ['(:tada:)', '(🎉)'],
    ['`:smile:` :smile:', '`:smile:` 😄'],
    ['```\n:smile:\n```\n:smile:', '```\n:smile:\n```\n😄'],
  ]) assert.equal(withEmoji(all, typed), sent);
  for (const typed of ['10:30:45', '10:100:20', ':)', ':nothing_like_that:', 'std::key::x', 'https://a.test/:key:/', 'a  :key:  b\na  b\nc  d']) {
    assert.equal(withEmoji(all, typed), typed);
  }
});

test('the closing colon completes a name', () => {
  assert.deepEqual(namedAtEnd(all, 'good :smile:'), { typed: ':smile:', emoji: '😄' });
  for (const typed of ['good :smile', ':smile: x', '`:smile:', '```\n:smile:', '10:100:', ':nope:']) assert.equal(namedAtEnd(all, typed), null);
});

test('the emoji that somebody means comes first', () => {
  const first = (typed) => matching(all, typed)[0]?.emoji;
  assert.deepEqual(['smile', ':+1:', 'thumbs', 'party', 'thanks', 'shrug', 'heart', 'flag de', 'germany'].map(first), ['😄', '👍', '👍', '🥳', '🙏', '🤷', '❤️', '🇩🇪', '🇩🇪']);
  assert.deepEqual(matching(all, 'xyzzy'), []);
  assert.deepEqual(suggested(all, ':sm').slice(0, 2).map(({ emoji, names }) => emoji + names), ['😄smile', '😏smirk']);
  assert.deepEqual(suggested(all, ':thu').map(({ names }) => names[0]), ['thumbsup', 'thumbsdown', 'thunder_cloud_and_rain']);
});

test('only a name that was typed becomes an emoji when it is sent', () => {
  const props = { model: opened(), chat: { key: '#general' }, actions: { namesLike: async () => [] } };
  const completion = Object.assign(new Completion({ props, setState() {} }), { emojis: all, suggestEmoji() {} });
  completion.suggest({ value: ':tada:', selectionStart: 6 });
  assert.equal(completion.finished(':tada: :smile:'), '🎉 :smile:');
});
