import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parser } from './api/stream.js';
import { placeInChat } from './messages/links.js';
import { cellsOf } from './messages/pasted.js';
import { clean, initialsOf, mentions, oneLine, parts, timeOf, writable } from './messages/text.js';

const kinds = (text) => parts(text, { mentions: ['bob'] }).map((part) => [part.kind, part.text]);

test('code, links and mentions are recognised, and nothing else', () => {
  assert.deepEqual(kinds('see `a*b`, https://example.org/a_(b). @bob **no**'), [
    ['text', 'see '], ['code', 'a*b'], ['text', ', '], ['link', 'https://example.org/a_(b)'],
    ['text', '. '], ['mention', '@bob'], ['text', ' **no**'],
  ]);
  assert.deepEqual(kinds('```sh\n\tls <b>\n```\nthen'), [['block', '\tls <b>'], ['text', 'then']]);
  assert.deepEqual(kinds('mail ann@example.org'), [['text', 'mail ann@example.org']]);
  assert.deepEqual(kinds('javascript:alert(1)'), [['text', 'javascript:alert(1)']]);
});

test('a link ends where a reader would end it', () => {
  for (const [text, link] of [
    ['https://wiki.test.example/Murphy\'s_law', 'https://wiki.test.example/Murphy\'s_law'],
    ['\'https://a.test.example/x\'', 'https://a.test.example/x'],
    ['(https://wiki.test.example/Mercury_(planet)).', 'https://wiki.test.example/Mercury_(planet)'],
    ['[https://a.test.example/x]', 'https://a.test.example/x'],
    ['请看https://a.test.example/x，谢谢', 'https://a.test.example/x'],
    ['“https://a.test.example/x”', 'https://a.test.example/x'],
    ['„https://a.test.example/x“', 'https://a.test.example/x'],
    ['HTTPS://a.test.example/x', 'HTTPS://a.test.example/x'],
    ['https://a.test.example/straße?q=東京', 'https://a.test.example/straße?q=東京'],
  ]) assert.deepEqual(parts(text).filter((part) => part.kind === 'link').map((part) => part.text), [link], text);
});

test('a star or an underscore at the end belongs to the link, unless it closes a format', () => {
  for (const [text, end] of [
    ['URL_', '_'], ['see URL__.', '__'], ['URL*', '*'], ['(URL_)', '_'],
    ['_see_ URL_', '_'], ['snake_case URL_', '_'], ['_one\nURL_', '_'], ['* URL*', '*'], ['/tmp/*.log URL*', '*'], ['`_` URL_', '_'],
    ['_URL_', ''], ['_see URL_.', ''], ['**see *this* and URL**', ''], ['**URL_**', '_'], ['_URL_ URL_', '_'], ['**_URL_**', ''],
  ]) {
    const links = parts(text.replaceAll('URL', 'https://a.test.example/1aB')).filter((part) => part.kind === 'link');
    assert.equal(links.at(-1).text, 'https://a.test.example/1aB' + end, text);
  }
});

test('a name that ends with a full stop or a dash can be mentioned', () => {
  for (const text of ['@carl. look', 'ask @Carl..', 'carl.: look']) assert.equal(mentions(text, 'carl.'), true, text);
  for (const text of ['@carl look', '@carl.m', '@carl-']) assert.equal(mentions(text, 'carl.'), false, text);
  assert.equal(mentions('@x- look', 'x-'), true);
  assert.equal(mentions('ask @carl.', 'carl'), true);
});

test('times follow the device into another time zone', () => {
  const timeIn = (zone) => {
    process.env.TZ = zone;
    return timeOf('2026-11-20T01:49:00Z').match(/\d+/g).join(':');
  };
  assert.deepEqual(['UTC', 'America/Los_Angeles', 'Asia/Kathmandu'].map(timeIn), ['01:49', '17:49', '07:34']);
});

test('columns stay columns', () => {
  const disks = 'Filesystem      Size  Used Avail\n/dev/sda1        50G   20G   30G\ntmpfs           1.0G     0  1.0G\n';
  assert.deepEqual(kinds(disks), [['block', disks.trimEnd()]]);
  assert.equal(parts('one.  Two.\nthree\nfour').length, 1);
  assert.equal(parts('one.  Two.\nthree\nfour')[0].kind, 'text');
});

test('a text keeps its line ends and its direction marks, and ends what it has opened', () => {
  assert.equal(clean('one\u2028two\r\nthree'), 'one\ntwo\nthree');
  assert.equal(clean('שלום\u200f!'), 'שלום\u200f!');
  assert.equal(clean('\u2067abc'), '\u2067abc\u2069');
  assert.equal(clean('abc\u2069'), 'abc');
});

test('what is pasted from slides and PDFs can be sent', () => {
  assert.equal(writable('a\u000bb\u0007c\r\nd\te\u0000'), 'a\nbc\nd\te');
});

test('invisible characters can’t disguise a text', () => {
  assert.deepEqual(kinds('abc\u202efdp.exe\u0007'), [['text', 'abcfdp.exe']]);
  assert.deepEqual(kinds('👨‍👩‍👧 שלום'), [['text', '👨‍👩‍👧 שלום']]);
});

test('where there is room for one line, only words are left', () => {
  assert.equal(oneLine('> **see** `x*`\n- a\n- b\n```sh\nls  *a*\n```\n2*3*4'), 'see x* - a - b ls *a* 2*3*4');
});

test('links and mentions in pasted output stay what they are', () => {
  const [{ inside }] = parts('ERROR see https://a.test/1\nERROR `ask` @bob', { mentions: ['bob'] });
  assert.deepEqual(inside.map(({ kind, text }) => [kind, text]), [['text', 'ERROR see '], ['link', 'https://a.test/1'], ['text', '\nERROR `ask` '], ['mention', '@bob']]);
});

test('a table has cells, which may be empty or contain a bar', () => {
  assert.deepEqual(cellsOf('| a | b |\n|--|--|\n|| x \\| y | '), [['a', 'b'], ['', 'x | y']]);
});

test('only links to this chat open in place', () => {
  const urls = ['https://chat.test/#/message/7', 'https://chat.test.example/#/message/7', 'https://chat.test/v1/rooms#/x', 'https://chat.test/#invite=abc'];
  assert.deepEqual(urls.map((url) => placeInChat(url, ['https://chat.test'])), ['#/message/7', '', '', '']);
});

test('a guest named ann finds her mentions', () => {
  for (const text of ['@ann look', 'hey @Ann.', 'ann: look', 'Ann, look']) assert.equal(mentions(text, 'ann'), true, text);
  for (const text of ['annual', '@anna', 'ann said', 'mail@ann', '`@ann`']) assert.equal(mentions(text, 'ann'), false, text);
});

test('events are complete wherever the stream is split', () => {
  const stream = 'id: 7\nevent: chat\ndata: {"text":"a: b"}\n\n: beat\n\nevent: cluster\ndata: {}\n\n';
  for (let cut = 0; cut <= stream.length; cut++) {
    const parse = parser();
    const events = [...parse(stream.slice(0, cut)), ...parse(stream.slice(cut))];
    assert.deepEqual(events, [{ type: 'chat', id: 7, data: { text: 'a: b' } }, { type: 'cluster', id: null, data: {} }]);
  }
});

test('people without a picture have initials', () => {
  assert.deepEqual(['ann', 'jo.smith', 'JoSmith', 'mary-ann_lee', 'x1409', '_', 'IT'].map(initialsOf), ['A', 'JS', 'JS', 'ML', 'X', '_', 'I']);
  assert.deepEqual(['Carl Müller', 'élodie d’Arc (Sales)', 'Ronald McDonald', '山田 太郎', 'Zoë 👩‍💻 Ops'].map(initialsOf), ['CM', 'ÉD', 'RM', '山太', 'ZO']);
});
