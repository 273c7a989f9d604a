import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PEOPLE } from './accounts/directory.js';
import { hintFor } from './composer/audience.js';
import { switched } from './composer/cursor.js';
import { endsInCode, withCodeEnded } from './composer/markup.js';
import { offerFor } from './composer/offers.js';
import { MEMBER, opened } from './sample.js';

const people = Object.entries({
  'a.berg': 'Anna Berg',
  'a.schmidt': 'Anna Maria Schmidt',
  will: 'Will Ng',
  wd: 'Will Dödd',
}).map(([name, displayName]) => ({ name, displayName }));
const base = opened({ me: MEMBER });
const room = (name, more) => ({ [`#${name}`]: { ...base.chats['#ops'], key: `#${name}`, name, ...more } });
const model = {
  ...base,
  data: { [PEOPLE]: { people } },
  chats: { ...base.chats, ...room('dev-ops'), ...room('2024'), ...room('old', { archived: true }) },
};

/** The suggestions. The one that Enter takes is in brackets. */
function offered(text) {
  const { values, sure } = offerFor(model, text, '#general');
  return values.map((value, index) => (sure && !index ? `[${value}]` : value)).join(' ');
}

const check = (act, examples) =>
  assert.deepEqual(Object.fromEntries(Object.keys(examples).map((text) => [text, act(text)])), examples);

test('suggestions after @ go on across spaces, as long as a name does', () =>
  check(offered, {
    'hi @Anna': '[a.berg] a.schmidt',
    'hi @Anna ': '[a.berg] a.schmidt',
    'hi @anna s': '[a.schmidt]',
    '@Anna Maria Sch': '[a.schmidt]',
    '@Anna Berg': '[a.berg]',
    '@Anna Berg look': '',
    '@Anna\nB': '',
    '@ anna': '',
    'me@anna b': '',
  }));

test('after a complete mention, Enter sends', () =>
  check(offered, { '@will ': '', '@will n': '', '@will do': 'wd', '@a.berg ': '', '@Anna Berg @wi': '[will] wd' }));

test('rooms are suggested after #, but Enter keeps numbers, complete names and new names', () =>
  check(offered, {
    'see #o': '[ops] dev-ops',
    'see #ops': 'ops dev-ops',
    'see #general': '',
    'fixes #20': '2024',
    '/create #op': 'ops dev-ops',
    'in C#': '',
    'a.test/#o': '',
    '```\n#o': '',
  }));

test('commands are suggested at the beginning, and Enter runs a complete one', () =>
  check(offered, {
    '/jo': '[join]',
    '/ME': 'me members',
    '/nic': '[nick]',
    '/join ': '',
    'and /jo': '',
    '//jo': '',
    '/usr/b': '',
  }));

/** Presses a key in a text whose selection is in brackets. */
const pressing = (sign) => (marked) => {
  const before = marked.replace(/[[\]]/g, '');
  const { from, to, text, start, end } = switched(before, marked.indexOf('['), marked.indexOf(']') - 1, sign);
  const after = before.slice(0, from) + text + before.slice(to);
  return `${after.slice(0, start)}[${after.slice(start, end)}]${after.slice(end)}`;
};

test('Ctrl B and Ctrl I format the selection, and take the format away again', () => {
  check(pressing('**'), {
    'a [word ]b': 'a **[word]** b',
    'a **[word]** b': 'a [word] b',
    'a [**word**] b': 'a [word] b',
    '**_[both]_**': '_[both]_',
    '[- one\n\n- two]': '- **[one**\n\n- **two]**',
    '[**one**\ntwo]': '**[one**\n**two]**',
  });
  check(pressing('_'), { '**[both]**': '**_[both]_**', '_[a_b]_': '[a_b]' });
});

test('without a selection, they begin and end a format', () =>
  check(pressing('**'), { 'a []': 'a **[]**', 'a **[]**': 'a []', '**b[]**': '**b**[]', '**b []**': '**b** []' }));

test('a code block is open until its second row of backticks, and sending ends it', () => {
  check(endsInCode, {
    '```': true,
    'look: ```sh': true,
    'look:\n```\na\n': true,
    '```a': true,
    '```\na\n```': false,
    '```a```': false,
    '```\na\n```\n```': true,
    'use ``` for code': false,
  });
  check(withCodeEnded, { '```\nls': '```\nls\n```', '```': '```', '```\nls\n```': '```\nls\n```' });
});

test('the note about a display name says what to write', () => {
  const misnamed = [{ typed: 'Anna', accounts: ['a.berg', 'a.schmidt'] }];
  assert.equal(hintFor({ notified: 0, misnamed, confirm: true }), 'To notify Anna, write @a.berg or @a.schmidt.');
});
