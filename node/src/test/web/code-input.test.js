import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { languageOf } from './composer/code-detection.js';
import { withoutBlock } from './composer/long-text.js';
import { endsInCode, toggledBlock, withCodeEnded } from './composer/markup.js';
import { fenceFor, formsOf, switchOf } from './composer/paste.js';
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

test('code, diffs and stack traces get a fence, and other pastes get none', () => {
  for (const { text, language } of JSON.parse(readFileSync(`${process.env.EXAMPLES}/pastes.json`, 'utf8'))) {
    if (language === undefined) assert.equal(paste(input(), text).value, text);
    else assert.equal(languageOf(text), language, text);
  }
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

test('removing the fences keeps a first word that is no language', () => {
  assert.equal(toggle(input('```SELECT\n1', '\n```')).value, 'SELECT\n1');
  assert.equal(toggle(input('```SQL\n1', '\n```')).value, '1');
});

test('the shortcut doesn’t turn a private message into a public block', () => {
  for (const command of ['/dm bob ', ' /dm @bob,@cy ', '/dm@bob ', '/dm bob\n']) {
    const field = toggle({ ...input(command + CODE), selectionStart: 0 });
    assert.equal(parse(field.value).name, 'dm');
    assert.equal(field.value.slice(field.selectionStart, field.selectionEnd), CODE);
    assert.equal(parse(toggle(input('', command)).value).name, 'dm');
  }
  assert.deepEqual(sentBlocks(toggle({ ...input('/bin/ls -l'), selectionStart: 0 })), ['/bin/ls -l']);
});

test('a paste of many lines gets a fence', () => {
  const code = 'f();\n'.repeat(500);
  assert.deepEqual(sentBlocks(paste(input(), code)), [code]);
});

test('fences may share a line with words', () => {
  for (const value of ['see ```\nls``` there', '```ls```']) assert.deepEqual(sentBlocks({ value }), ['ls']);
});

test('only the block becomes a file, and the sentences around it stay a message', () => {
  const divided = (text) => (({ message, file }) => ({ message, file }))(withoutBlock(text));
  assert.deepEqual(divided(paste(input(), `${CODE}\n`).value.trim()), { message: '', file: `${CODE}\n` });
  for (const long of ['no code at all\n'.repeat(3000), 'x'.repeat(17_000)]) {
    const { value } = paste(input('@omar roll back:'), long);
    assert.deepEqual(divided(`${value}ok?`), { message: '@omar roll back:\nok?', file: long });
  }
  const log = '12:00:01 ERROR no luck\n'.repeat(200).trim();
  assert.deepEqual(divided(`see\n${log}\n@omar?`), { message: 'see\n@omar?', file: log });
  assert.equal(
    withoutBlock(paste(input(), `@omar see\n${log}\n`.padEnd(17_000, ' x')).value).message.slice(0, 5),
    '@omar',
  );
  const told = paste(input(), `Hi @omar please:\n${log}\n`.padEnd(17_000, ' x')).value;
  assert.match(withoutBlock(told).message, /^Hi @omar please:/);
  assert.equal(withoutBlock(`\`\`\`\n${'x'.repeat(3500)}\n\`\`\`\n`.repeat(5)).message, '');
  const prose = `@omar read this\n${'word '.repeat(4000)}`;
  assert.deepEqual(divided(prose), { message: '@omar read this', file: prose });
});

test('any paste of several lines switches between code and text, until the input changes', () => {
  for (const text of ['select *\nfrom a', CODE]) {
    const field = input('try ', ' ok?');
    const forms = formsOf(field, text, text, fenceFor(field, text)?.text);
    const other = (now) => edited(now, switchOf(forms, now.value));
    const first = paste(field, text);
    assert.deepEqual([first, other(first)].flatMap(sentBlocks), [text]);
    assert.equal(other(other(first)).value, first.value);
    assert.equal(switchOf(forms, `${first.value}x`), undefined);
  }
  for (const [before, text] of [
    ['', 'one line\n'],
    ['```\n', CODE],
    ['', '/dm bob a\nb'],
  ])
    assert.equal(formsOf(input(before), text, text), undefined);
});

test('a paste after an opening fence begins a new line', () => {
  for (const fence of ['```', '```yaml']) assert.deepEqual(sentBlocks(paste(input(fence), 'pool\n  a')), ['pool\n  a']);
});
