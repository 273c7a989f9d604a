import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { linesOf, pair } from './messages/format.js';
import { clean } from './messages/text.js';

/** Writes lines as the examples do. */
function written({ kind, depth, pieces, code, language }) {
  if (kind === 'block') return { block: code, ...(language && { language }) };
  const all = [];
  for (const { kind: what, text, looks, url, label } of pieces.filter((piece) => piece.kind !== 'sign')) {
    const name = [...(what === 'text' ? [] : [what]), ...looks].join(' ');
    if (!name && typeof all.at(-1) === 'string') all.push(all.pop() + text);
    else all.push(name ? { [name]: text, ...(url && { url }), ...(label && { label: written({ kind: 'plain', pieces: label }) }) } : text);
  }
  return kind === 'plain' ? all : { [kind]: all, ...(depth && { depth }) };
}

/** What somebody gets who copies the text from the page. */
const copied = (lines) => lines.map(({ sign, pieces }) => sign + pieces.map(({ text }) => text).join('').replace(/\n$/, '')).join('\n');

for (const { rule, text, copied: copy, lines, mentions, found: names, rooms = [], hosts = [] } of JSON.parse(readFileSync(process.env.EXAMPLES + '/texts.json', 'utf8'))) {
  test(rule, () => {
    const found = linesOf(text, { mentions, isRoom: (name) => rooms.includes(name) });
    assert.deepEqual(found.map(written), lines);
    assert.equal(copied(found), copy ?? clean(text));
    assert.deepEqual(found.flatMap(({ pieces }) => pieces).flatMap(({ host }) => host || []), hosts);
    const shown = found.flatMap(({ pieces }) => pieces).filter(({ kind }) => kind === 'mention');
    if (names) assert.deepEqual(shown.map((piece) => piece.text.slice(1)), names);
  });
}

test('finding pairs takes as many steps as there are signs', () => {
  const steps = (count, kinds) => {
    let reads = 0;
    const counting = { get: (run, name) => (reads++, run[name]) };
    pair(Array.from({ length: count }, (_, index) => new Proxy({ left: 1, opened: [], closed: [], ...kinds[index % kinds.length] }, counting)));
    return reads / count;
  };
  const [open, close, both] = [{ opens: true, closes: false }, { opens: false, closes: true }, { opens: true, closes: true }];
  for (const kinds of [[{ sign: '*', ...open }], [{ sign: '*', ...open }, { sign: '_', ...close }], [{ sign: '*', ...both }, { sign: '_', ...both }, { sign: '~', ...open }]]) {
    assert.ok(steps(2000, kinds) <= steps(20, kinds) + 1);
  }
});
