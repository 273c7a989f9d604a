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
    ['README.md', anchor('README.md'), `[README.md](${URL})`],
    ['a[0]', anchor('a[0]'), `a[0] (${URL})`],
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

test('rich text keeps lists, bold and code', () => {
  for (const [text, html, expected] of [
    ['a\nb\nc', '<ol start="3"><li>a<ul><li><b>b</b></li></ul></li><li><p>c</p></li></ol>', '3. a\n  - **b**\n4. c'],
    ['    a\n    b', '<ul>\n<li>a</li>\n<li>b</li></ul>', '- a\n- b'],
    ['1. a\n2. b', '<ol><li>a</li><li><b>b</b></li></ol>', '1. a\n2. **b**'],
    ['·\ta\n·\tb\n·\tc', "<p style='mso-list:l0'>·a</p><p>·b</p><p>·c</p>", '- a\n- b\n- c'],
    ['🙂 not not now', '🙂 not <strong>not </strong>now', '🙂 not **not** now'],
    ['run ls *a* <b', 'run <code>ls *a* &lt;b</code>', 'run `ls *a* <b`'],
    ['a b', '<b style="font-weight:normal"><span style="font-weight:700">a</span> b</b>', '**a** b'],
    ['Run:\n  if a\n  b', '<p>Run:</p><pre><code>  <b>if</b> a\n  b</code></pre>', 'Run:\n```\n  if a\n  b\n```'],
    ['a b', `a ${anchor('<span style="font-weight:700">b</span>')}`, `a [b](${URL})`],
    ['a\n b', '<pre>a</pre><pre> b</pre>', '```\na\n b\n```'],
    ['see map', `see <code>${anchor('map')}</code>`, `see [map](${URL})`],
  ])
    assert.equal(pasted(input(), text, html), expected);
});

test('source code, single values and existing markup get no signs', () => {
  for (const [text, html] of [
    ['int a', '<div style="white-space: pre;"><span style="font-weight: bold;">int</span> a</div>'],
    ['git push', '<span style="font-family: &quot;Hack&quot;, monospace; font-weight: bold">git</span> push'],
    ['a()\nb()', '<ol style="font-family: Consolas"><li>a()</li><li>b()</li></ol>'],
    ['if a:\n    b', '<ol><li>if a:</li><li>&nbsp; &nbsp; b</li></ol>'],
    ['a\tb\n1\t2', '<tr><td><b>a</b></td><td><b>b</b></td></tr><tr><td>1</td><td>2</td></tr>'],
    ['ls -l', '<pre>ls -l</pre>'],
    ['db-2', '<ul><li><b>db-2</b></li></ul>'],
    ['restarted', '<b>restart</b>ed'],
    ['**a** `b`', '**<strong>a</strong>** `<code>b</code>`'],
    ['- a\n- b', '<ul><li>- a</li><li>- b</li></ul>'],
  ])
    assert.equal(pasted(input(), text, html), text);
});
