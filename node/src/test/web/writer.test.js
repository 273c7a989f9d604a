/** Whoever writes only with words, spaces, line breaks and the buttons gets exactly those words and formats. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { update } from './app/update.js';
import { linesOf } from './messages/format.js';
import { MEMBER, opened } from './sample.js';
import { writing } from './writer.js';

Object.assign(globalThis, { CSS: { supports: () => true }, document: {}, matchMedia: () => ({ matches: false }) });
const { Composer } = await import('./composer/composer.js');
const { TOOLS } = await import('./composer/format-row.js');
await import('./composer/format-buttons.js');
const buttons = globalThis.formatButtons(TOOLS);
const { FORMATS, FormatRow, linked, urlOf } = buttons;

/** The real composer and buttons around a stand-in for the input. `stored` is what a reload and the preview get. */
function page(draft = '') {
  const model = opened({ me: MEMBER });
  const composer = new Composer();
  const own = { stored: draft, sent: undefined };
  const actions = {
    dispatch: ({ text }) => (own.stored = text),
    send: (_, text) => (own.sent = text),
    attached: () => [],
    draft: () => '',
  };
  Object.assign(composer, {
    props: { model, actions, chat: model.chats['#general'], pane: model.pane },
    setState() {},
  });
  Object.assign(composer.completion, { suggest() {}, close() {} });
  composer.state.formats = buttons;
  const input = (composer.input = {
    value: draft,
    selectionStart: draft.length,
    selectionEnd: draft.length,
    focus() {},
    setSelectionRange: (selectionStart, selectionEnd) => Object.assign(input, { selectionStart, selectionEnd }),
    setRangeText(text, from = input.selectionStart, to = input.selectionEnd) {
      input.value = input.value.slice(0, from) + text + input.value.slice(to);
      input.setSelectionRange(from + text.length, from + text.length);
    },
    dispatchEvent: () => composer.editing || composer.typed(input, false),
  });
  const row = Object.assign(new FormatRow(), { props: { composer } });
  function insert(text, from) {
    input.setRangeText(text, from);
    input.dispatchEvent();
  }
  function byDefault(handler, more, text) {
    let isPrevented = false;
    composer[handler]({ currentTarget: input, preventDefault: () => (isPrevented = true), ...more });
    if (!isPrevented) insert(text);
  }
  function move(start, end = start) {
    input.setSelectionRange(start, end);
    composer.followCursor();
  }
  const keys = {
    Backspace: () => composer.deleteBack() || insert('', input.selectionStart - 1),
    ArrowLeft: () => move(input.selectionStart - 1),
    ArrowRight: () => move(input.selectionStart + 1),
    End: () => move(`${input.value}\n`.indexOf('\n', input.selectionEnd)),
    'Shift+Enter': () => byDefault('breakLine', {}, '\n'),
  };
  return Object.assign(own, {
    composer,
    input,
    type: (text) =>
      [...text].forEach((data) => {
        composer.beforeInput({ inputType: 'insertText', data });
        insert(data);
      }),
    paste: (text) =>
      byDefault('paste', { clipboardData: { getData: (type) => (type === 'text/plain' ? text : '') } }, text),
    key: (name) => keys[name](),
    select: (length) => move(input.selectionEnd - length, input.selectionEnd),
    press: (label) => row.apply(FORMATS.find(([name]) => name === label)[2]),
    link: (address, label = '') => row.apply((...at) => linked(...at, urlOf(address), label)),
  });
}

function after(steps) {
  let now = page();
  for (const [action, ...details] of steps) {
    if (action === 'reload') now = page(now.stored);
    else now[action](...details);
  }
  return now;
}

/** Writes a message as `writing` does. A word whose letters differ in format falls apart. */
const read = (text) =>
  linesOf(text).map(({ kind, pieces }) => [
    kind,
    ...pieces
      .filter((piece) => piece.kind !== 'sign')
      .flatMap((piece) =>
        (piece.text.match(/\S+/g) ?? []).map((word) => [
          word,
          ...piece.looks,
          piece.kind === 'code' && 'code',
          piece.url,
        ]),
      )
      .map((parts) => parts.filter(Boolean).join('|')),
  ]);

test('readers get the words and formats that the writer chose, and so do a preview and a reload', () => {
  const wrong = [];
  for (let seed = 1; seed <= Number(process.env.DRAFTS ?? 1000); seed++) {
    const { steps, lines } = writing(seed);
    const written = after(steps);
    const reloaded = page(written.stored);
    written.composer.send();
    reloaded.composer.send();
    try {
      assert.deepEqual(read(written.sent), lines);
      assert.equal(reloaded.sent, written.sent);
    } catch {
      wrong.push(`seed ${seed}: ${JSON.stringify([written.sent, lines, steps])}`);
    }
  }
  assert.equal(wrong.length, 0, `${wrong.length} wrong, such as ${wrong.sort((a, b) => a.length - b.length)[0]}`);
});

test('no buttons alone make a message', () => {
  const labels = FORMATS.map(([label]) => label).filter((label) => label !== 'Link');
  for (const first of labels)
    for (const rest of [[], ...labels.map((second) => [['press', second]])]) {
      const written = after([['press', first], ...rest]);
      const { value } = written.input;
      written.composer.send();
      assert.deepEqual([written.sent, written.stored.trim()], [undefined, ''], JSON.stringify(value));
    }
});

test('texts that only look unfinished are sent as typed', () => {
  for (const text of ['42. ', '- ', '>', '**a **', 'f(**a, **b)', 'handlers[name]()', '__init__', 'a `` b']) {
    const written = after([['type', text]]);
    written.composer.send();
    assert.equal(written.sent, text.trimEnd());
  }
});

test('signs that the writer has typed stay, wherever the cursor is', () => {
  for (const marked of ['for _,|_ in x', '2 ** 3|** 2', 'split on `,|`', '1. How many?\n42.|']) {
    const written = page(marked.replace('|', ''));
    written.input.setSelectionRange(marked.indexOf('|'), marked.indexOf('|'));
    written.type(' ');
    written.key('End');
    assert.deepEqual([written.input.value, written.stored], Array(2).fill(marked.replace('|', ' ')));
  }
});

test('a list that was typed by hand leaves the code in it alone', () => {
  const written = after([
    ['type', '- a'],
    ['key', 'Shift+Enter'],
    ['type', '`cut -d x`'],
  ]);
  written.input.setSelectionRange(written.input.value.length - 1, written.input.value.length - 1);
  written.key('Backspace');
  assert.equal(written.stored, '- a\n- `cut -d `');
});

test('a draft remembers that the buttons have written into it', () => {
  const model = update(opened({ me: MEMBER }), { type: 'draft', chat: '#general', text: '**a**', hasMarkup: true })[0];
  const written = page();
  written.composer.props.model = model;
  written.composer.take(written.input);
  written.input.setSelectionRange(3, 3);
  written.type(' ');
  assert.equal(written.stored, '**a** ');
});

test('a button that was pressed twice has written nothing', () => {
  const written = after(Array(2).fill(['press', 'Bold']));
  written.type('use `x` here');
  written.input.setSelectionRange(6, 6);
  written.key('Backspace');
  assert.equal(written.stored, 'use `` here');
});

test('Backspace deletes letters, never half of a format', () => {
  const back = (times) => Array(times).fill(['key', 'Backspace']);
  const inside = (label, text) => [
    ['press', label],
    ['type', text],
    ['press', label],
  ];
  for (const [steps, expected] of [
    [[...inside('Bold', 'Tuesdya '), ...back(3), ['type', 'ay ']], 'a **Tuesday** '],
    [[...inside('Code', 'updte '), ...back(3), ['type', 'ate ']], 'a `update` '],
    [[...inside('Italic', 'b'), ...back(2), ['type', 'c']], 'a c'],
    [[['press', 'Bold'], ...back(2), ['type', 'll']], 'all'],
    [[['press', 'Bold'], ['link', 'a.test', 'plan'], ['press', 'Bold'], ...back(1), ['type', 's']], 'a **plans**'],
    [[['press', 'Code'], ['type', 'rm *old*'], ...back(1)], 'a `rm *old`'],
    [[['press', 'List'], ['type', '`lx`'], ...back(2), ['type', 's`']], '• a `ls`'],
    [
      [['press', 'List'], ['type', '[a](https://a.test/plam)'], ...back(2), ['type', 'n)']],
      '• a [a](https://a.test/plan)',
    ],
    [[['type', '[x] 2*3 '], ...inside('Bold', 'bold'), ...back(1)], 'a [x] 2*3 **bol**'],
    [[['press', 'List'], ['type', '_b_'], ...back(1)], '• a _b'],
    [[['press', 'List'], ['type', '**b**'], ...back(2)], '• a **b'],
  ])
    assert.equal(after([['type', 'a '], ...steps]).stored, expected);
});

test('a correction inside an open format leaves it open', () => {
  const corrected = [
    ['press', 'Bold'],
    ['type', 'one tw '],
    ['key', 'ArrowLeft'],
    ['type', 'o'],
  ];
  assert.equal(after(corrected).stored, '**one two** ');
  assert.equal(after([...corrected, ['key', 'ArrowRight'], ['type', 'three']]).stored, '**one two three**');
});

test('a link keeps the space that a phone adds to its text', () => {
  assert.equal(
    after([
      ['link', 'a.test', 'plan '],
      ['type', 'now'],
    ]).stored,
    '[plan](https://a.test) now',
  );
});

test('an empty block stays while the cursor goes to its language', () => {
  const written = after([['press', 'Code']]);
  written.input.setSelectionRange(0, 0);
  written.composer.followCursor();
  assert.equal(written.input.value, '```\n\n```\n');
});

test('a list goes on with its numbers, and with the dash that the writer types', () => {
  const line = (text) => [
    ['type', text],
    ['key', 'Shift+Enter'],
  ];
  assert.equal(after([...line('9. a'), ...line('b')]).input.value, '9. a\n10. b\n11. ');
  assert.equal(after([...line('9. a'), ...line('b')]).stored, '9. a\n10. b\n');
  assert.equal(after([...line('- a'), ['type', '- b']]).stored, '- a\n- b');
  assert.equal(after([...line('1. a'), ['type', '2. b']]).stored, '1. a\n2. b');
  assert.equal(
    after([
      ['press', 'List'],
      ['type', '3. Mai'],
    ]).stored,
    '• 3. Mai',
  );
});
