import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ACCOUNT_DIALOGS } from './accounts/account-dialogs.js';
import { ROOM_DIALOGS } from './rooms/room-dialogs.js';
import { opened, wordsIn } from './sample.js';

function words(hostname, kind, more = {}) {
  globalThis.location = { hostname };
  return wordsIn(ACCOUNT_DIALOGS[kind]({ model: opened(), actions: {}, ...more }));
}

test('signing in and an invitation name the chat, unless it has only an address', () => {
  assert.match(words('chat.example.com', 'sign-in'), /This is the chat at chat\.example\.com/);
  assert.match(words('chat.example.com', 'register', { invitation: 'x' }), /invited to the chat at chat\.example\.com/);
  for (const host of ['localhost', '192.0.2.1', '[::1]']) assert.doesNotMatch(words(host, 'sign-in'), /chat at/);
});

test('a phone’s keyboard doesn’t capitalize the name of a room', () => {
  const parts = (node) => [node].flat(9).flatMap((one) => (one?.props ? [one, ...parts(one.props.children)] : []));
  for (const kind of ['new-room', 'rename-room', 'restore-room']) {
    const input = parts(ROOM_DIALOGS[kind]({ model: opened(), actions: { member() {} } })).find(
      ({ type }) => type === 'input',
    );
    assert.equal(input.props.autocapitalize, 'off', kind);
  }
});
