import assert from 'node:assert/strict';
import { test } from 'node:test';
import './composer/format-buttons.js';
import { TOOLS } from './composer/format-row.js';
import { formatEnded, nextItem } from './composer/markup.js';
import { parse } from './composer/writing.js';
import { linesOf } from './messages/format.js';

const { FORMATS } = globalThis.formatButtons(TOOLS);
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
  return { text: text.slice(0, edit.from) + edit.text + text.slice(edit.to), start: edit.start, end: edit.end };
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
  // Somebody types the rest of the link.
  const text = after.text.replace('(https://)', '(https://example.org)');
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
  // A list has at least two items.
  if (label === 'List') assert.ok(rows.length < 2 || count('item') >= rows.length);
  else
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
    ['**urgent |**', '**urgent**'],
    ['a **_b c |_**\nd', 'a **_b c_**\nd'],
    ['word~~|~~', 'word'],
  ])
    assert.equal(edited(formatEnded, marked), expected);
  for (const marked of ['**a **|', '2 |**', '**a*|*', '__init_|_', '`_a |_`', '**a |** b', '```\n**a |**\n```'])
    assert.equal(edited(formatEnded, marked), marked.replace('|', ''));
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
    ['List', '«one\n\ntwo\n»three', '- one\n\n- two\nthree'],
    ['Bold', '/me «really» agrees', '/me **really** agrees'],
    ['Bold', '«/me agrees»', '/me **agrees**'],
    ['List', '«»', '- '],
    ['Link', '«https://example.org»', '[https://example.org](https://example.org)'],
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

const finished = (label, text) => globalThis.formatButtons(TOOLS).FINISHERS[label](text);

test('a link is sent with its scheme, or as words if it has no URL', () => {
  for (const [text, expected] of [
    ['see [docs](wiki.test/x).', 'see [docs](https://wiki.test/x).'],
    ['[docs](wiki.test/a_(b) )', '[docs](https://wiki.test/a_(b))'],
    ['[Ann](ann@wiki.test)', '[Ann](mailto:ann@wiki.test)'],
    ['[a](https://) [b]()', 'a b'],
  ])
    assert.equal(finished('Link', text), expected);
  for (const text of ['[a](http://b.test)', '[a](ftp://b.test)', 'f[0](x)', '`[a](b.test)`', '```\n[a](b.test)\n```'])
    assert.equal(finished('Link', text), text);
});

test('a list of one item gets its bullet, and an empty item is dropped', () => {
  for (const [text, expected] of [
    ['- eggs', '• eggs'],
    ['Buy:\n- eggs\n- ', 'Buy:\n• eggs\n'],
    ['- eggs\n- milk\n- ', '- eggs\n- milk\n'],
    ['- eggs\nor\n- tea\n- milk', '• eggs\nor\n- tea\n- milk'],
  ])
    assert.equal(finished('List', text), expected);
  for (const text of ['- a\n\n- b', '- a\n  more\n- b', '- a\n  * b', '1. a\n- b', '```\n- a\n```'])
    assert.equal(finished('List', text), text);
});
