import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { PEOPLE } from './accounts/directory.js';
import { isTooLong, warningFor, withoutBlock } from './composer/long-text.js';
import { TooLong } from './composer/notes.js';
import { fenceFor } from './composer/paste.js';
import { writable } from './messages/text.js';
import { MEMBER, opened, wordsIn } from './sample.js';

const examples = (name) => JSON.parse(readFileSync(`${process.env.EXAMPLES}/${name}.json`, 'utf8'));

/** A piece is a text, or a text and how often it is repeated. */
const joined = (pieces) => pieces.map((piece) => (Array.isArray(piece) ? piece[0].repeat(piece[1]) : piece)).join('');

/** The people of the examples, except "quiet". */
const isKnown = (name) => /^(ann|omar|eva|tom|here|all|u0|u5\d)$/.test(name);

/** Returns the input after a paste. */
function afterPaste(before, clipboard, after) {
  const text = writable(clipboard);
  const value = before + text + after;
  const input = { value: before + after, selectionStart: before.length, selectionEnd: before.length };
  const edit = fenceFor(input, text, isKnown);
  return edit ? value.slice(0, edit.from) + edit.text + value.slice(edit.to) : value;
}

/** Whom a node would notify. It shares no code with the client. */
function notified(text) {
  const prose = text.replace(/(`{3,})[^]+?\1|`[^`\n]+`|https:\S+/g, ' ');
  return [...new Set(prose.match(/(?<!\w)@(?:ann|omar|eva|tom|here)\b/g))].sort();
}

function assertSurvives(text, name) {
  for (const input of [text, afterPaste('', text, ''), afterPaste('Look:\n', text, '')]) {
    const parts = withoutBlock(input);
    assert.deepEqual(notified(parts.message), notified(text), name);
    assert.ok(!isTooLong(parts.message), name);
    const lines = new Set(`${parts.message}\n${parts.file}`.split('\n').map((line) => line.trim()));
    const lost = text.split('\n').filter((line) => line.trim() && !line.startsWith('```') && !lines.has(line.trim()));
    assert.deepEqual(lost, [], name);
  }
}

for (const { name, before = '', paste, after = '', message, file = paste, warning = '' } of examples('long-texts')) {
  test(`a long paste: ${name}`, () => {
    const parts = withoutBlock(afterPaste(before, joined(paste), after), isKnown);
    assert.equal(parts.message, message);
    assert.ok(parts.file.trimEnd() === writable(joined(file)).trimEnd(), 'the file');
    assert.equal(warningFor(parts, isKnown).replace('’', "'"), warning);
  });
}

test('the note above the input warns only about names that would notify somebody', () => {
  const data = { [PEOPLE]: { people: [{ name: 'Tom' }] }, '/v1/groups': { groups: [{ name: 'devs' }] } };
  const model = { ...opened({ me: MEMBER }), data };
  const note = (code) =>
    wordsIn(TooLong({ model, text: `\`\`\`\n${code}\n${'int a;\n'.repeat(3000)}\`\`\``, onClick: () => {} }));
  assert.doesNotMatch(note('@Override @Test'), /notify/);
  assert.match(note('@Override @tom. @devs @here'), /It won’t notify @tom and 2 more\.$/);
});

const MESSAGES = examples('messages');
const FILLERS = [`${'{"a":1},'.repeat(2100)}{}`, 'Copied a file.\n'.repeat(1200), '12:00:01 INFO ok\n'.repeat(1000)];

test('each example message notifies the same people when it is part of a long text', () => {
  for (const [index, { name, text }] of MESSAGES.entries()) {
    const filler = FILLERS[index % FILLERS.length];
    assertSurvives(`${text}\n${filler}`, name);
    assertSurvives(`${filler}\n${text}`, name);
  }
});

test('so do combinations of them', () => {
  for (let seed = 1; seed <= 50; seed++) {
    let state = seed;
    const below = (limit) => (state = (state * 48_271) % 2_147_483_647) % limit;
    let text = '';
    while (!isTooLong(text)) {
      const next = MESSAGES[below(MESSAGES.length)].text;
      // Joined to a line of a log, @here stays silent, as the examples show.
      text += `${next.includes('```') || below(3) || next.includes('@here') ? next : next.replaceAll('\n', ' ')}\n`;
    }
    assertSurvives(text, `seed ${seed}`);
  }
});
