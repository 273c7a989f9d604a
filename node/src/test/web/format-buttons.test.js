import assert from 'node:assert/strict';
import { test } from 'node:test';
import { applied, formatsEnded } from './composer/cursor.js';
import './composer/format-buttons.js';
import { TOOLS } from './composer/format-row.js';
import { parse } from './composer/writing.js';
import { linesOf } from './messages/format.js';

const { FORMATS, linked, nextItem, pressedAt, urlOf } = globalThis.formatButtons(TOOLS);
const LOOKS = { Bold: 'bold', Italic: 'italic', Strikethrough: 'struck' };
const WORDS = [
  'ann',
  'deploy',
  'well-known',
  'größe',
  'it’s',
  'done.',
  'why?',
  '(soon)',
  'a_b',
  '日本',
  '@bob',
  '3.5',
  'yes,',
];

function press(label, { text, start, end }) {
  const edit = FORMATS.find(([name]) => name === label)[2](text, start, end);
  if (edit) return { text: applied(text, edit), start: edit.start, end: edit.end };
  // The writer answers Link's question, and then clicks into the link.
  const link = linked(text, start, end, 'https://example.org', 'plan');
  return { text: applied(text, link), start: link.end - 1, end: link.end - 1 };
}

/** Presses a button on a text whose selection is between « and ». */
const pressed = (label, marked) =>
  press(label, { text: marked.replace(/[«»]/g, ''), start: marked.indexOf('«'), end: marked.indexOf('»') - 1 }).text;

const piecesOf = (text) => linesOf(text).flatMap(({ pieces }) => pieces.filter(({ kind }) => kind !== 'sign'));
const joined = (pieces) => pieces.map(({ text }) => text).join('');
const letters = (text) => text.replace(/[^\p{L}\p{N}]/gu, '');

function selectionOf(seed) {
  let state = seed * 7919;
  const below = (limit) => (state = (state * 48271) % 2147483647) % limit;
  const some = (most, make) => Array.from({ length: 1 + below(most) }, make);
  const text = some(3, () => some(5, () => WORDS[below(WORDS.length)]).join(' ')).join('\n');
  const start = below(text.length);
  return { text, start, end: start + 1 + below(text.length - start) };
}

function checkRendering(label, before, after) {
  const selected = before.text.slice(before.start, before.end).trim();
  const rows = selected.split('\n');
  const { text } = after;
  const having = (wanted) => letters(joined(piecesOf(text).filter(wanted)));
  const count = (kind) => linesOf(text).filter((line) => line.kind === kind).length;
  if (LOOKS[label]) assert.ok(having(({ looks }) => looks.includes(LOOKS[label])).includes(letters(selected)));
  if (label === 'Code') assert.ok(having(({ kind }) => kind === 'code').includes(letters(selected)));
  if (label === 'Link')
    assert.equal(
      having(({ url }) => url),
      letters(rows[0]),
    );
  if (label === 'Quote') assert.ok(count('quote') >= rows.length);
  if (label === 'List') assert.ok(count('item') >= rows.length);
  assert.equal(joined(piecesOf(text)).replaceAll('\n', ''), before.text.replaceAll('\n', ''), 'no sign is visible');
}

for (const [label] of FORMATS) {
  test(`${label} renders as meant, and a second press restores the text`, () => {
    for (let seed = 1; seed <= 500; seed++) {
      const before = selectionOf(seed);
      if (!letters(before.text.slice(before.start, before.end))) continue;
      const after = press(label, before);
      try {
        checkRendering(label, before, after);
        assert.equal(press(label, after).text, before.text);
      } catch (error) {
        assert.fail(`seed ${seed}: ${JSON.stringify([before, after])} ${error.message}`);
      }
    }
  });

  test(`${label} leaves a direct message a command`, () => {
    for (const marked of ['«/dm bob secret»', '«»/dm bob secret', '/d«m bob sec»ret', '/dm bob «one\ntwo»'])
      assert.match(parse(pressed(label, marked)).what, /^bob\s/, marked);
  });
}

/** Returns a text after an edit at its cursor, which is at the bar. */
function edited(editAt, marked) {
  const text = marked.replace('|', '');
  const edit = editAt(text, marked.indexOf('|'));
  return edit ? text.slice(0, edit.from) + edit.text + text.slice(edit.to) : text;
}

test('an open format ends without spaces, and other signs stay as typed', () => {
  for (const [marked, expected] of [
    ['**urgent |**', '**urgent** '],
    ['** a |** b', ' **a**  b'],
    ['a **_b c |_**\nd', 'a **_b c_** \nd'],
    ['word ~~|~~', 'word '],
  ])
    assert.equal(edited(formatsEnded, marked), expected);
  for (const marked of ['**a **|', '2 |**', '**a*|*', '__init_|_', '`_a |_`', '**a** |**"b"**', '```\n**a |**\n```'])
    assert.equal(edited(formatsEnded, marked), marked.replace('|', ''));
});

test('a new line continues a list, and an empty item ends it', () => {
  for (const [marked, expected] of [
    ['- eggs|', '- eggs\n- '],
    ['a\n  * eggs|milk', 'a\n  * eggs\n  * milk'],
    ['- eggs\n- |', '- eggs\n'],
  ])
    assert.equal(edited(nextItem, marked), expected);
  for (const marked of ['|- eggs', '- |eggs', 'a - b|', '- a\nb|', '```\n- a|'])
    assert.equal(edited(nextItem, marked), marked.replace('|', ''));
});

test('formats respect the markup that is there', () => {
  for (const [label, marked, expected] of [
    ['Bold', '«word »next', '**word** next'],
    ['Bold', '**one «two» three**', 'one two three'],
    ['Bold', '«**one** two»', '**one two**'],
    ['Bold', 'see https://«example».org/a', 'see **https://example.org/a**'],
    ['Bold', '«a\n```\nb\n```»', '**a**\n```\nb\n```'],
    ['Strikethrough', '**«one»**', '**~~one~~**'],
    ['Bold', '«**one** or **two**»', '**one or two**'],
    ['Bold', '~~**«one»**~~', '~~one~~'],
    ['Italic', '«> - one\n> - two»', '> - _one_\n> - _two_'],
    ['List', '«one\n\ntwo\n»three', '• one\n\n• two\nthree'],
    ['List', '«1. one\n2. two»', '• one\n• two'],
    ['Bold', '/me «really» agrees', '/me **really** agrees'],
    ['Bold', '«/me agrees»', '/me **agrees**'],
    ['List', '«»', '• '],
    ['Link', '«https://example.org»', '[https://example.org](https://example.org)'],
    ['Link', 'see«»', 'see [plan](https://example.org)'],
    ['Link', '«• a **b**»', '• [a **b**](https://example.org)'],
    ['Link', '**a «b** c»', '[**a b** c](https://example.org)'],
    ['Code', 'run «»', 'run ``'],
    ['List', '/dm bob«»', '/dm bob • '],
    ['Link', '```\na«»\n```', '```\na\n```'],
    ['Link', '`a«»b`', '`ab`'],
    ['Code', '«»', '```\n\n```\n'],
  ])
    assert.equal(pressed(label, marked), expected, marked);
});

test('a format that begins inside a word takes the whole word, and the cursor stays at its letter', () => {
  for (const [label, marked, expected] of [
    ['Strikethrough', 'un|', '~~un|~~'],
    ['Bold', 'so ha|ppy now', 'so **ha|ppy** now'],
    ['Italic', '|happy', '_|happy_'],
    ['Bold', '**ha|ppy**', 'ha|ppy'],
    ['Italic', '**|**', '**_|_**'],
    ['Bold', '日本|', '日本**|**'],
  ]) {
    const at = marked.indexOf('|');
    const { text, start, end } = press(label, { text: marked.replace('|', ''), start: at, end: at });
    assert.equal(`${text.slice(0, start)}|${text.slice(end)}`, expected);
  }
});

test('an address gets its scheme, or is refused', () => {
  for (const [typed, url] of [
    [' wiki.test/x\n', 'https://wiki.test/x'],
    ['wiki:8080/a b', 'https://wiki:8080/a%20b'],
    ['http://wiki.test/a_(b)', 'http://wiki.test/a_%28b%29'],
    ['ann@wiki.test', 'mailto:ann@wiki.test'],
  ])
    assert.equal(urlOf(typed), url);
  for (const typed of [' ', 'https://', 'the plan', 'javascript:alert(1)', 'ftp://a.test', 'https://https://a.test'])
    assert.equal(urlOf(typed), undefined, typed);
});

test('buttons show the formats at the cursor', () => {
  for (const [marked, expected] of [
    ['> • **_a |_**', 'Bold Italic List Quote'],
    ['**a** |b', ''],
    ['~~a [b|c](https://a.test)~~', 'Strikethrough Link'],
    ['a `b|`', 'Code'],
    ['```\n**a|**\n```', 'Code'],
  ]) {
    const at = marked.indexOf('|');
    assert.equal([...new Set(pressedAt(marked.replace('|', ''), at, at))].filter(Boolean).join(' '), expected, marked);
  }
});
