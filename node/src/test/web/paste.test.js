import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pasted } from './composer/paste.js';

const URL = 'https://a.test/x';
const anchor = (label, url = URL) => `<a style="color: red" href="${url}" target="_blank">${label}</a>`;
const input = (before = '', selected = '') => ({
  value: before + selected,
  selectionStart: before.length,
  selectionEnd: before.length + selected.length,
});

test('rich text keeps its links', () => {
  for (const [text, html, expected] of [
    ['here or\nhere', `<style>here</style><p>here or</p>${anchor('<b>here</b>')}`, `here or\n[here](${URL})`],
    ['Q&A list', anchor('Q&#x26;A&nbsp;list', `${URL}?a&amp;b=(`), `[Q&A list](${URL}?a&b=%28)`],
    ['a a', `${anchor('a')} ${anchor('a', 'mailto:a@a.test')}`, `[a](${URL}) [a](mailto:a@a.test)`],
    ['README.md', anchor('README.md'), `README.md (${URL})`],
    ['#12', anchor('#12'), `[#12](${URL})`],
  ])
    assert.equal(pasted(input(), text, html), expected);
});

test('plain URLs, unsupported links and text from this chat are left alone', () => {
  for (const [text, html] of [
    [URL, anchor(URL)],
    [URL, anchor('The title')],
    [URL, anchor('test')],
    ['run', anchor('run', 'javascript:run()')],
    [`[plan](${URL})`, `[${anchor('plan')}](${URL})`],
    ['#ops', anchor('#ops', 'https://chat.test/#/ops')],
  ])
    assert.equal(pasted(input(), text, html), text);
});

test('a URL links the selected words, but replaces code, arguments and URLs', () => {
  assert.equal(pasted(input('see ', 'the $& plan '), URL, ''), `[the $& plan](${URL}) `);
  assert.equal(pasted(input('', 'plan'), `${URL} and more`, ''), `${URL} and more`);
  for (const [before, selected] of [
    ['```\ncurl ', 'URL'],
    ['/topic ', 'old'],
    ['[plan](', 'url'],
    ['', 'https://a.test'],
    ['', 'two\nlines'],
    ['see ', ''],
  ])
    assert.equal(pasted(input(before, selected), URL, ''), URL);
});
