import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { PEOPLE, pictureOf, shownName } from './accounts/directory.js';
import { onEvent } from './app/events.js';
import { firstModel, roleOf } from './state/model.js';
import { observe } from './cluster/observe.js';
import { deletingWords, erasingWords, hidingWords } from './rooms/questions.js';
import { after, kept, opened } from './sample.js';

const FOLDER = process.env.EXAMPLES + '/events/';
const read = (type) => JSON.parse(readFileSync(FOLDER + type, 'utf8'));
const answer = (name) => JSON.parse(readFileSync(`${process.env.EXAMPLES}/answers/${name}.json`, 'utf8'));
const before = onEvent(firstModel({ ...kept, me: { name: 'bob', token: 't' } }), { type: 'snapshot', id: null, data: read('snapshot.json') })[0];

test('messages appear as nodes send them', () => {
  const { lines, topic } = before.chats['#ops'];
  assert.deepEqual(lines.map((line) => line.text), ['bye', '', 'first', 'second']);
  assert.deepEqual([lines[2].pinned, Object.keys(lines[2].reactions), lines[3].quote.text, lines[3].files[0].name], [true, ['👍'], 'first', 'log.txt']);
  assert.equal(topic, 'what breaks');
});

for (const file of readdirSync(FOLDER)) {
  test(`the client reacts to ${file}`, () => {
    const data = { ...read(file), index: before.cursor + 1 };
    const [next, commands] = onEvent(before, { type: file.replace('.json', ''), id: null, data });
    assert.ok(next !== before || commands.length);
  });
}

test('rooms and unread counts are read as nodes send them', () => {
  const { chats } = after(opened({ me: before.me }), { type: 'rooms', rooms: answer('rooms').rooms }, { type: 'unread', ...answer('unread-in-joined') });
  assert.deepEqual([chats['#ops'].topic, chats['#ops'].unread, chats['#general'].mentions], ['what breaks', 1, 1]);
});

test('people and the own role are read as nodes send them', () => {
  const model = { ...before, data: { [PEOPLE]: answer('people'), '/v1/accounts/me': answer('account') } };
  assert.deepEqual([shownName(model, 'ann'), pictureOf(model, 'ann'), roleOf(model)], ['Ann Lee', 'f3', 'moderator']);
});

test('questions use the previews of nodes', () => {
  assert.match(deletingWords(answer('room-preview')), /^3 messages by 2 people disappear.*30 days/);
  assert.match(hidingWords(answer('room-preview')), /stay: 1 person\. 1 other person and/);
  assert.deepEqual(answer('policy-preview').erasures.map((one) => erasingWords(one).split(' will ')[0]), ['0 files', '0 messages', '0 deleted rooms']);
});

test('the picture of the cluster is made of what nodes send', () => {
  const { nodes, led } = observe({ nodes: [], led: null, ledAt: 0, story: [] }, [answer('cluster')], 0);
  assert.deepEqual([nodes.map(({ id }) => id), led], [['node0', 'node1'], { id: 'node0', term: 1 }]);
});
