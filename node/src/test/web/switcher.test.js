import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PEOPLE } from './accounts/directory.js';
import { Switcher } from './page/switcher.js';
import { MEMBER, ROOMS, opened, snapshot } from './sample.js';
import { withChat } from './state/model.js';

const GROUP = '@omar.haddad,peter.novak';
const people = [{ name: 'omar.haddad', displayName: 'Omar Haddad' }];
const chat = opened(
  { me: MEMBER },
  snapshot({ rooms: [...ROOMS, { name: 'proj-search' }, { name: 'proj-checkout' }] }),
);
const model = { ...withChat(chat, GROUP, { unread: 1, lastIndex: 2 }), data: { [PEOPLE]: { people } } };

function found(text) {
  const switcher = new Switcher({ model });
  switcher.state.text = text;
  return switcher.choices().flatMap(({ key }) => key ?? []);
}

test('a person ranks above an unread group that contains them', () => {
  for (const text of ['omar', '@omar', 'Omar Haddad', 'haddad'])
    assert.deepEqual(found(text), ['@omar.haddad', GROUP], text);
  assert.deepEqual(found('peter'), ['@peter.novak', GROUP]);
});

test('each word may match another part of a name', () => {
  assert.deepEqual(['proj check', '#Check  proj', 'peter, omar'].map(found), [
    ['#proj-checkout'],
    ['#proj-checkout'],
    [GROUP],
  ]);
});
