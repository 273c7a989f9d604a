import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PEOPLE, POLICY } from './accounts/directory.js';
import { EXTERNAL_DIALOGS } from './accounts/external-dialogs.js';
import { nameTag, nameWithAccount } from './accounts/faces.js';
import { externalWords, externalsAmong } from './accounts/limited.js';
import { RoomChoice, openPolicyWarning, readableWords } from './admin/limits.js';
import { offerFor } from './composer/offers.js';
import { run } from './composer/slash.js';
import { copyOf } from './offline/copy.js';
import { MEMBER, after, kept, line, opened, receive, snapshot, typed, wordsIn } from './sample.js';
import { chatOf, firstModel } from './state/model.js';
import { update } from './app/update.js';

const OPS = { name: 'ops', topic: '', conversationId: 7 };
const GUS = { name: 'gus', displayName: 'Gus', limited: true, conversationIds: [7] };
const only = (...rooms) => snapshot({ cursor: 9, rooms, lines: [] });
const withPeople = (model, ...people) => ({ ...model, data: { [PEOPLE]: { people } } });
const limitedTo = (...rooms) =>
  withPeople(receive(firstModel({ ...kept, me: MEMBER }), only(...rooms))[0], { name: 'ann', limited: true });

test('without #general, the page opens another room, or else the notes', () => {
  assert.equal(limitedTo(OPS).pane.chat, '#ops');
  const model = limitedTo();
  assert.deepEqual([model.pane.chat, Object.keys(model.chats)], ['@ann', ['@ann']]);
  assert.match(externalWords(model, model.chats['@ann']), /aren’t in any room/);
});

test('closing a conversation never leads to a missing #general', () => {
  const direct = after(limitedTo(OPS), { type: 'open', chat: '@bob' });
  for (const type of ['close', 'leave']) assert.equal(after(direct, { type, chat: '@bob' }).pane.chat, '#ops');
});

test('a new limit keeps the draft, and empties the search and the offline copy', () => {
  const before = after(opened({ me: MEMBER }), typed('half'));
  const [model] = receive({ ...before, search: { ...before.search, text: 'line', found: [line(1)] } }, only(OPS));
  assert.equal(model.drafts['#general'].text, 'half');
  // A new text would move the focus to the search field.
  assert.deepEqual([model.search.text, model.search.found], ['line', null]);
  assert.deepEqual(
    copyOf(model, new Map(), 0).chats.map(({ key }) => key),
    ['#ops'],
  );
});

test('colleagues see who is external and where, offline too', () => {
  const model = withPeople(limitedTo(OPS), GUS, { ...GUS, name: 'old', deactivated: true });
  for (const tag of [nameTag, nameWithAccount]) assert.match(wordsIn(tag(model, 'gus')), /external/);
  assert.doesNotMatch(wordsIn(nameTag(model, 'gus', false)), /external/);
  const offline = { ...model, ...copyOf(model, new Map(), 0).rest };
  assert.deepEqual(
    ['#ops', '@bob,gus', '#other', '@bob'].map((key) => externalWords(offline, chatOf(model, key))),
    ['External member here: Gus', 'External member here: Gus', '', ''],
  );
});

test('a limited account is offered no command that it can’t use', () => {
  assert.deepEqual(offerFor(limitedTo(OPS), '/cre', '#ops').values, []);
  assert.match(run({ name: 'invite', what: 'bob' }, limitedTo(OPS), {}), /can’t use/);
});

test('a limited account leaves a public room only after a question', () => {
  const model = { ...limitedTo(OPS), personal: true };
  const dialogs = [];
  run({ name: 'leave', what: '' }, model, { dialog: (one) => void dialogs.push(one.kind) });
  assert.deepEqual(dialogs, ['leave-room']);
  assert.doesNotMatch(JSON.stringify(update(model, { type: 'close', chat: '#ops' })[1]), /members/);
});

test('the filter keeps chosen rooms in the form, and private ones are marked', () => {
  const model = limitedTo(OPS, { name: 'pay', topic: '', private: true }, { name: 'pets', topic: '' });
  const choice = new RoomChoice({ model, chosen: ['ops'] });
  choice.state.filter = 'pay';
  assert.equal(wordsIn(choice.render()), 'Rooms #pay private #ops includes everybody Chosen: #ops');
});

test('the administration warns unless both ways in are closed', () => {
  const warning = (guests, registration) =>
    wordsIn(openPolicyWarning({ model: { data: { [POLICY]: { guests, registration } } } }));
  assert.match(warning('read-only', 'invite'), /without signing in/);
  assert.match(warning('deny', 'open'), /by registering/);
  assert.equal(warning('deny', 'invite'), '');
});

test('another room’s customer is completed only in commands', () => {
  const model = withPeople(limitedTo(OPS), GUS, { name: 'guy', limited: true, conversationIds: [8] });
  assert.deepEqual(offerFor(model, 'hi @gu', '#ops', ['guy']).values, ['gus']);
  assert.deepEqual(offerFor(model, '/invite @gu', '#ops', ['guy']).values, ['gus', 'guy']);
});

test('an external person is recognized however the name is typed', () => {
  assert.deepEqual(externalsAmong([GUS, { name: 'bob' }], ['bob', 'GUS']), [GUS]);
});

test('the note says who added an external person', () => {
  const model = withPeople(limitedTo(OPS), { ...GUS, added: [{ conversationId: 7, by: 'bob' }] });
  assert.equal(externalWords(model, model.chats['#ops']), 'External member here: Gus (added by bob)');
});

test('only a limited account is offered the rooms of an invitation', () => {
  const words = (...people) =>
    wordsIn(EXTERNAL_DIALOGS['accept-invitation']({ model: withPeople(limitedTo(OPS), ...people) }));
  assert.match(words({ ...GUS, name: MEMBER.name }), /Join its rooms/);
  assert.doesNotMatch(words(GUS), /Join its rooms/);
});

test('an owner sees all that a customer reads', () => {
  assert.equal(
    readableWords({ rooms: ['ops'], privateRooms: ['acme'], hiddenRooms: 2 }),
    '#ops, #acme (private), 2 private rooms that you aren’t in, and their direct messages',
  );
});
