import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { foldOf, openingOf, shorten } from './messages/folds.js';
import { linesOf } from './messages/format.js';
import { Dice } from './simulation/dice.js';

const read = (name) => JSON.parse(readFileSync(`${process.env.EXAMPLES}/${name}.json`, 'utf8'));
const EXAMPLES = read('messages');
const LINES = 'x\n'.repeat(30);
const LOG = '12:00:01 ERROR no luck\n'.repeat(24);

const isForAnn = ({ kind, text }) => kind === 'mention' && ['@ann', '@oncall'].includes(text);
const joined = (pieces) => pieces.map(({ text }) => text).join('');
const wordsOf = ({ pieces }) => joined(pieces);
const linesIn = (text) => linesOf(text, { mentions: ['ann', 'ann.lee', 'bob', 'oncall'] });
const folded = (text) => foldOf(linesIn(text), isForAnn);

/** Stands in for the page, with rows that never wrap and blocks without frames. BrowserExamplesIT has the real one. */
function shownOn(pane, text) {
  const lines = linesIn(text);
  const fold = foldOf(lines, isForAnn);
  if (!fold) return { shown: text, isCut: false };
  const rowsOf = (line) => (line.code ?? wordsOf(line)).split('\n').filter((row) => !row.startsWith('|---'));
  const mentionsIn = (rows) => rows.flatMap((row, at) => (/@(ann|oncall)(?!\.lee)/.test(row) ? at : [])).slice(0, 3);
  const blocks = lines.filter(({ code }) => code);
  const measured = blocks.map(rowsOf).map((rows) => ({ rows: rows.length, scale: 1, mentions: mentionsIn(rows) }));
  const { kept, isCut } = shorten(measured, lines.flatMap(rowsOf).length, pane);
  const rows = lines.flatMap((line) => {
    const { start, end } = kept[blocks.indexOf(line)] ?? {};
    return [...rowsOf(line).slice(0, start), ...(end ? joined(fold.endOf(line)).split('\n').slice(-end) : [])];
  });
  const body = isCut ? [...rows.slice(0, openingOf(mentionsIn(rows))), joined(fold.end)] : rows;
  return { shown: [...body, ...fold.excerpts.map(wordsOf)].join('\n'), isCut };
}

function expanded(part) {
  if (part.times) return Array.from({ length: part.times }, (_, at) => part.line.replace('{n}', at + 1));
  return part.line?.padEnd(part.length, ' and so on') ?? part;
}

for (const { name, screens, text, visible, hidden, hidesText } of read('folds').cases) {
  test(name, () => {
    for (const screen of screens) {
      const { shown, isCut } = shownOn(screen, text.flatMap(expanded).join('\n'));
      const found = [...visible, ...hidden].filter((words) => shown.includes(words));
      assert.deepEqual([found, isCut], [visible, hidesText], `on ${screen} rows`);
    }
  });
}

test('an excerpt is the line of a mention and three more, or begins shortly before it in a long line', () => {
  const excerpts = (text) => folded(text).excerpts.map(wordsOf);
  assert.deepEqual(excerpts(`${LINES}@bob and **@ann**:\n- a\n- b\n${LINES}`), ['@bob and @ann:\n- a\n- b\nx']);
  assert.deepEqual(excerpts(`${LOG}12:00:02 INFO paged @ann twice`), ['12:00:02 INFO paged @ann twice']);
  assert.deepEqual(excerpts(`${'words '.repeat(500)}@ann?`), [`${'words '.repeat(6)}@ann?`]);
});

test('each name that may stand for the reader has an excerpt, and no two repeat a line', () => {
  const excerpts = (text) => {
    const lines = linesOf(LINES + text, { mentions: ['design', 'sales', 'ops', 'devs'] });
    return foldOf(lines, ({ kind }) => kind === 'mention').excerpts.map((one) => wordsOf(one).trim());
  };
  assert.deepEqual(excerpts('@design @sales\n@ops or @ops'), ['@design @sales', '@ops or @ops']);
  assert.deepEqual(excerpts('@design\n@sales\n@ops\n@ops\n@devs go').slice(2), ['@ops\n@ops', '@devs go']);
  assert.equal(excerpts(`@ops ${'words '.repeat(20)}@devs go`).at(-1), `${'words '.repeat(6)}@devs go`);
});

test('the end has the last four lines, without those of an excerpt, and whole characters', () => {
  assert.equal(joined(folded(`${LINES}a\nb\nc\nd\n`).end), 'a\nb\nc\nd');
  assert.equal(joined(folded(`${LINES}@ann\na\nb\nc\nd\ne`).end), 'd\ne');
  assert.equal(joined(folded(`${'🙂'.repeat(900)}!`).end), `${'🙂'.repeat(599)}!`);
});

test('the end of a block has no blank lines below it, and nothing from outside', () => {
  const ends = (text) => {
    const lines = linesIn(LINES + text);
    return lines.filter(({ code }) => code).map((line) => joined(foldOf(lines, isForAnn).endOf(line)));
  };
  assert.deepEqual(ends('```\na\nb\nc\nd\ne\n\n\n```\nor\n```sh\nf\n```\nBye'), ['b\nc\nd\ne', 'f']);
});

test('a few lines are folded on no screen', () => {
  assert.equal(folded('- a\n- @ann\n- b\n```\nc\n```'), undefined);
  assert.equal(folded('x\n'.repeat(19) + 'x'), undefined);
});

test('a block stays whole if its label and excerpts would take as much room', () => {
  const keptOf = (rows, mentions) =>
    shorten([{ rows, scale: 1, mentions }], 100, 20).kept.map(({ start, end }) => start + end);
  assert.deepEqual([keptOf(5, []), keptOf(9, []), keptOf(9, [6])], [[5], [4], [9]]);
});

test('any combination of the examples has excerpts of its first mentions, and ends as its text does', () => {
  for (let seed = 0; seed < 150; seed++) {
    const dice = new Dice(seed);
    const chosen = EXAMPLES[seed] ? [EXAMPLES[seed]] : Array.from({ length: 3 }, () => dice.pick(EXAMPLES));
    const text = `${chosen.map((example) => example.text).join('\n')}\nThe end`;
    const fold = folded(text);
    assert.ok(fold || (text.split('\n').length <= 20 && text.length < 420), `seed ${seed}`);
    if (!fold) continue;
    const mentions = linesIn(text).flatMap(({ pieces }) => pieces.filter(isForAnn));
    const cited = fold.excerpts.flatMap(({ pieces }) => pieces.filter(isForAnn));
    assert.ok(cited.length >= Math.min(3, mentions.length) && fold.excerpts.length <= 3, `seed ${seed}`);
    assert.ok(joined(fold.end).endsWith('The end'), `seed ${seed}`);
  }
});
