import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PEOPLE, knownAccounts } from './accounts/directory.js';
import { Proof } from './accounts/provider-dialogs.js';
import { api } from './api/calls.js';
import { signInApi } from './api/sign-in-calls.js';
import { MESSAGE_DIALOGS } from './messages/message-dialogs.js';
import { drawLine } from './messages/row.js';
import { localTimeWords } from './notifications/quiet-dialog.js';
import { AT, MEMBER, after, line, opened, receive, wordsIn } from './sample.js';

globalThis.location = { origin: 'https://chat.test' };

const parts = (node) => [node].flat(9).flatMap((one) => (one?.props ? [one, ...parts(one.props.children)] : []));
const knowing = (data) => ({ ...opened(), me: MEMBER, data });

test('only those who may read earlier texts get a button for them', () => {
  const mark = (role, fields) => {
    const model = knowing({ [api.me().path]: { role } });
    const row = drawLine(line(1, { editedAt: AT, member: true, ...fields }), null, MEMBER, { model }, {});
    return parts(row).find(({ props }) => props.class === 'edited').type;
  };
  assert.equal(mark('member', { user: MEMBER.name }), 'button');
  assert.equal(mark('member', { user: 'bob' }), 'small');
  assert.equal(mark('moderator', { user: 'bob' }), 'button');
  assert.equal(mark('moderator', { user: 'bob', room: undefined }), 'small');
});

test('an unlinked member confirms with the password, even if it no longer signs in', () => {
  const kind = (linked) => {
    const model = knowing({ [signInApi.link().path]: { linked, hasPassword: true, mayUsePassword: false } });
    return parts(Proof({ model, actions: {} })).find(({ type }) => type === 'input').props.type;
  };
  assert.deepEqual([kind(false), kind(true)], ['password', 'text']);
});

test('the question about deleting shows no Markdown', () => {
  const dialog = MESSAGE_DIALOGS['delete-message']({ line: line(1, { text: 'a **bold** word' }) });
  assert.match(wordsIn(dialog), /a bold word/);
});

test('DChat itself is not offered as a member', () => {
  const model = knowing({ [PEOPLE]: { people: [{ name: 'dchat' }, { name: 'bob' }] } });
  assert.deepEqual(knownAccounts(model), ['bob', MEMBER.name]);
});

test('a profile has the same clock as messages', () => {
  const now = Date.parse('2027-01-09T16:47:00Z');
  assert.match(localTimeWords({ timeZone: 'UTC', localTime: '2027-01-09T16:47:00Z' }, now), /16.47/);
});

test('the notice of a ban goes when the stream is accepted again', () => {
  const banned = after({ ...opened(), me: { name: 'gus' } }, { type: 'refused', detail: 'Banned.', banned: true });
  assert.equal(banned.notice, 'Banned.');
  assert.equal(receive(banned, ['cluster', { leader: 'node1', nodes: [] }])[0].notice, '');
});
