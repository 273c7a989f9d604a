import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { listed, marked } from './composer/excerpts.js';
import { candidatesIn, isTooLong, offerFor, withoutBlock } from './composer/long-text.js';
import { FileOffer, FormatOffer } from './composer/notes.js';
import { fenceFor, formsOf, offerOf } from './composer/paste.js';
import { writable } from './messages/text.js';
import { wordsIn } from './sample.js';

const examples = (name) => JSON.parse(readFileSync(`${process.env.EXAMPLES}/${name}.json`, 'utf8'));

/** A piece is a text, or a text and how often it is repeated. */
const joined = (pieces) => pieces.map((piece) => (Array.isArray(piece) ? piece[0].repeat(piece[1]) : piece)).join('');

/** Returns the input after a paste. */
function afterPaste(before, clipboard, after) {
  const text = writable(clipboard);
  const value = before + text + after;
  const input = { value: before + after, selectionStart: before.length, selectionEnd: before.length };
  const edit = fenceFor(input, text);
  return edit ? value.slice(0, edit.from) + edit.text + value.slice(edit.to) : value;
}

/** Whom a node would notify. It shares no code with the client. */
function notified(text) {
  const prose = text.replace(/(`{3,})[^]+?\1|`[^`\n]+`|https:\S+/g, ' ').toLowerCase();
  const names = prose.match(/(?<=(?<!\w)@)(?:ann|omar|eva|tom|oncall|here)\b|^(?:ann|omar|eva|tom)(?=[:,])/g);
  return [...new Set(names)].sort();
}

const answered = (parts) => offerFor(parts, notified(marked(candidatesIn(parts))));

for (const example of examples('long-texts')) {
  const { name, before = '', paste, after = '', message, offered = '', silent = '' } = example;
  test(`a long paste: ${name}`, () => {
    const parts = withoutBlock(afterPaste(before, joined(paste), after));
    const offer = example.unanswered ? offerFor(parts) : answered(parts);
    assert.equal(parts.message, message);
    assert.ok(parts.file.trimEnd() === writable(joined(paste)).trimEnd(), 'the file is the paste');
    assert.deepEqual([listed(offer.people), listed(offer.silent)], [offered, silent]);
    assert.equal(offer.message, example.notifying ?? message);
  });
}

test('names that no message could hold are listed as silent', () => {
  const names = Array.from({ length: 3000 }, (_, at) => `@user${at}`);
  const offer = offerFor(withoutBlock(afterPaste('see', names.join('\n'), '')));
  assert.deepEqual([offer.people.length, offer.silent.length, offer.message], [0, 3000, 'see']);
});

test('a long paste that is shortened to fit warns that its names are silent, and its fences can be removed', () => {
  globalThis.matchMedia = () => ({ matches: true });
  const filler = 'Copied a file.\n'.repeat(1200);
  for (const words of ['Notes\n@tom please check', 'Notes\n(@Tom)', 'tom: please check']) {
    const text = `${words}\n${filler}Bye`;
    const whole = afterPaste('', text, '');
    const lastPaste = formsOf({ value: '', selectionStart: 0, selectionEnd: 0 }, text, text, whole);
    const short = whole.replace(filler, '');
    // The closing fence may be deleted too, and a reload forgets the paste.
    for (const [forms, value] of [
      [lastPaste, short],
      [lastPaste, short.replace(/\n```\n$/, '')],
      [undefined, short],
    ]) {
      const offer = offerOf(forms, value);
      assert.match(wordsIn(FormatOffer({ offer })), /Mentions in code notify nobody/);
      assert.equal((value.slice(0, offer.from) + offer.text + value.slice(offer.to)).trim(), `${words}\nBye`);
    }
    assert.equal(offerOf(lastPaste, `${whole}more`), undefined);
  }
  for (const value of ['```plain\nNo names\n```', '```\n@tom\n```']) assert.equal(offerOf(undefined, value), undefined);
});

const DRAFT = afterPaste('see', `@Override\n@tom.\n@here\n${'int a;\n'.repeat(3000)}`, '');

const sentenceIn = (element) => wordsIn(element).replace(/ +/g, ' ').trim();

/** Returns an offer whose lookups wait in `asked`. */
function offering(onChoose = assert.fail) {
  const asked = [];
  const ask = (call) => new Promise((resolve) => asked.push({ call, resolve }));
  const offer = new FileOffer();
  offer.props = { text: DRAFT, chat: '#ops', actions: { ask }, label: 'Attach', verb: 'Attach', onChoose };
  offer.state = {};
  offer.setState = (state) => (offer.state = state);
  return { offer, asked };
}

test('the offer waits for a node, and only its second button notifies', async () => {
  const chosen = [];
  const { offer, asked } = offering((choose) => chosen.push(choose(`@eva ${DRAFT}`).message));
  assert.match(wordsIn(offer.render()), /^Looking up/);
  await asked[0].resolve({ data: { mentions: ['tom'] } });
  const [message, note, ...buttons] = offer.render();
  assert.equal(sentenceIn(message), 'The message will say: “see”');
  assert.match(wordsIn(note), /won’t notify @here\./);
  assert.deepEqual(buttons.map(wordsIn), ['Attach', 'Attach and notify @tom']);
  buttons.forEach(({ props }) => props.onClick());
  assert.deepEqual(chosen, ['@eva see', '@eva see\n@tom.']);
  assert.equal(asked.length, 1);
});

test('without an answer, or with an incomplete one, the offer lists all names', async () => {
  for (const answer of [{ data: null }, { data: { notified: 1 } }]) {
    const { offer, asked } = offering();
    offer.render();
    await asked[0].resolve(answer);
    assert.match(wordsIn(offer.render()), /notify @override, @tom$/);
  }
});

test('the offer shows what stays of a paste, so that the writer notices a question that goes into the file', () => {
  const log = '12:00:01 INFO ok\n'.repeat(1000);
  const shown = (before, paste) => {
    const { offer } = offering();
    offer.props.text = afterPaste(before, paste, '');
    return sentenceIn(offer.render()[0]);
  };
  assert.equal(shown('', `${log}Bob, why does this fail?`), 'The message will say: “12:00:01 INFO ok”');
  assert.equal(shown('', `Hi Bob,\nwhy does this fail?\n${log}`), 'The message will say: “Hi Bob,”');
  assert.equal(shown('x'.repeat(300), log), `The message will say: “${'x'.repeat(200)}…”`);
  assert.equal(shown('', 'x'.repeat(17_000)), 'The message will have no text.');
});

function assertInvariant(text, name) {
  for (const before of ['', 'Look:\n']) {
    const parts = withoutBlock(afterPaste(before, text, ''));
    const offer = answered(parts);
    const [written, kept] = [notified(before + text), notified(parts.message)];
    const namesOf = (mentions) => mentions.map((one) => one.name);
    assert.deepEqual([...kept, ...namesOf(offer.people), ...namesOf(offer.silent)].sort(), written, name);
    assert.deepEqual(notified(offer.message), [...kept, ...namesOf(offer.people)].sort(), name);
    assert.ok(!namesOf(offer.people).includes('here') && !isTooLong(offer.message), name);
    if (before) assert.equal(parts.message, 'Look:', name);
    const lines = new Set(`${parts.message}\n${parts.file}`.split('\n').map((line) => line.trim()));
    const lost = text.split('\n').filter((line) => line.trim() && !line.startsWith('```') && !lines.has(line.trim()));
    assert.deepEqual(lost, [], name);
  }
}

const MESSAGES = examples('messages');
const FILLERS = [`${'{"a":1},'.repeat(2100)}{}`, 'Copied a file.\n'.repeat(1200), '12:00:01 INFO ok\n'.repeat(1000)];

test('a long text loses nothing, and notifies only those who stay in its message or were chosen', () => {
  for (const [index, { name, text }] of MESSAGES.entries()) {
    const filler = FILLERS[index % FILLERS.length];
    assertInvariant(`${text}\n${filler}`, name);
    assertInvariant(`${filler}\n${text}`, name);
  }
});

test('so do combinations of the example messages', () => {
  for (let seed = 1; seed <= 50; seed++) {
    let state = seed;
    const below = (limit) => (state = (state * 48_271) % 2_147_483_647) % limit;
    let text = '';
    while (!isTooLong(text)) {
      const next = MESSAGES[below(MESSAGES.length)].text;
      text += `${next.includes('```') || below(3) ? next : next.replaceAll('\n', ' ')}\n`;
    }
    assertInvariant(text, `seed ${seed}`);
  }
});
