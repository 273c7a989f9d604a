import assert from 'node:assert/strict';
import { test } from 'node:test';
import { languageOf } from './composer/code-detection.js';
import { endsInCode, toggledBlock, unfenced, withCodeEnded } from './composer/markup.js';
import { fenceFor } from './composer/paste.js';
import { parse } from './composer/writing.js';
import { withEmoji } from './emoji/emoji.js';
import { linesOf } from './messages/format.js';
import { writable } from './messages/text.js';

const CODE = 'if (a) {\n\tb();\n}';
const SMILE = [{ emoji: '😄', names: ['smile'] }];

const input = (before = '', after = '') => ({
  value: before + after,
  selectionStart: before.length,
  selectionEnd: before.length,
});
const edited = ({ value }, { from, to, text, start, end }) => ({
  value: value.slice(0, from) + text + value.slice(to),
  selectionStart: start,
  selectionEnd: end,
});
const toggle = (field) => edited(field, toggledBlock(field.value, field.selectionStart, field.selectionEnd));

function paste(field, clipboard) {
  const text = writable(clipboard);
  const plain = input(field.value.slice(0, field.selectionStart) + text, field.value.slice(field.selectionEnd));
  const fence = fenceFor(field, text);
  return fence ? edited(plain, fence) : plain;
}

const sentBlocks = ({ value }) =>
  linesOf(parse(withEmoji(SMILE, withCodeEnded(value.trimEnd()))).text).flatMap(({ code }) => code ?? []);

test('pasted code arrives with the same characters', () => {
  const bits = [...'\t `*_\\é𝄞', '```', '````', '- ', '+ ', '> ', ' :smile: ', '@ann', '[a](https://a.test)', 'sh'];
  for (let seed = 1; seed <= 500; seed++) {
    let state = seed * 7919;
    const pick = (from) => from[(state = (state * 48271) % 2147483647) % from.length];
    const noise = () => pick(bits) + pick(bits) + pick(bits);
    const lines = (line) =>
      pick(['', '\n', '\t']) + [line(), line(), line()].join(pick(['\n', '\r\n', ' \n\n'])) + pick(['', '\n', '  ']);
    const field = input(pick(['', 'see ', '`a`\n']), pick(['', ' ok?', '\nok?']));
    const [code, anything] = [lines(() => `f("${noise()}");`), lines(noise)];
    for (const [into, text] of [
      [field, code],
      [toggle(field), anything],
    ])
      assert.deepEqual(sentBlocks(paste(into, text)), [text.replaceAll('\r', '')], `seed ${seed}`);
  }
});

test('code, diffs and stack traces are recognized', () => {
  for (const [text, language = ''] of [
    [CODE],
    ['def f(a):\n    return a'],
    ['spec:\n  replicas: 3\n  image: a:1'],
    ['SELECT *\nFROM users\nWHERE id = 1'],
    ['curl -s \\\n  -d x'],
    ['<p>\n<b>a</b>\n</p>'],
    ['java.io.IOException: no space left\n\tat a.B.c(B.java:1)'],
    ['Traceback (most recent call last):\n  File "a.py", line 1\nKeyError: the key is gone'],
    ['{\n  "a": 1\n}', 'json'],
    ['@@ -1,2 +1 @@\n ```\n- a\n', 'diff'],
  ])
    assert.equal(languageOf(text), language, text);
});

test('prose, lists, URLs, single lines and existing blocks get no fence', () => {
  for (const text of [
    'Hi all,\nthe deploy is done (finally);\nthanks :(',
    'oh no :(\nit broke again :(',
    'We pay the fee (net);\nyou send the goods (insured);',
    '- call f();\n- call g();',
    '1. a = 1\n2. b = 2',
    '+ fast\n- costly',
    'Name: Ann\nTeam: ops',
    'Meet\n  at 10:30:00\n  at 11:00:00',
    'https://a.test/?a=1;\nhttps://a.test/?b=(2);',
    'f(x);\n',
    `@ann why?\n${CODE}`,
    `\`\`\`\n${CODE}\n\`\`\``,
    `/dm bob\n${CODE}`,
  ])
    assert.equal(paste(input(), text).value, text);
});

test('a paste into code or a command gets no fence', () => {
  for (const before of ['```\n', '````\n```\n', '```\n`\n', 'see `a = ', '/dm bob '])
    assert.equal(paste(input(before), CODE).value, before + CODE);
});

test('a second paste gets a second block, and Enter then sends', () => {
  const field = paste(paste(input(), `${CODE} // \`\nf();`), CODE);
  assert.equal(sentBlocks(field).length, 2);
  assert.ok(!endsInCode(field.value.slice(0, field.selectionStart)));
});

test('the shortcut adds fences and removes them again', () => {
  const selected = { value: 'a ``` b', selectionStart: 0, selectionEnd: 7 };
  assert.equal(toggle(selected).value, '````\na ``` b\n````\n');
  for (const field of [selected, input()]) assert.deepEqual(toggle(toggle(field)), field);
});

test('fences may share a line with words', () => {
  for (const value of ['see ```\nls``` there', '```ls```']) assert.deepEqual(sentBlocks({ value }), ['ls']);
});

test('a block that is sent as a file loses only its fences', () => {
  assert.equal(unfenced(paste(input(), `${CODE}\n`).value.trim()), `${CODE}\n`);
  for (const text of ['see\n```\na\n```', '```\na\n```\nok?']) assert.equal(unfenced(text), text);
});
