import assert from 'node:assert/strict';
import { test } from 'node:test';
import { moderationActions } from './moderation/moderation-actions.js';
import { roomActions } from './rooms/room-actions.js';

const listed = (room) => ({ status: 200, data: { rooms: [{ name: 'board', ...room }] } });
const done = (status) => ({ status, data: {} });
const refused = (status, code) => ({ status, data: { code, detail: 'No.' } });

/** Creates the private room "board" at a node that gives these answers. */
async function createPrivate(answers, chats = {}) {
  const seen = { methods: [], opened: false, problem: '' };
  const ask = async (method) => {
    seen.methods.push(method);
    return answers[method];
  };
  const dispatch = (message) => {
    seen.opened ||= message.type === 'open';
    seen.problem = message.dialog?.problem ?? seen.problem;
  };
  const model = () => ({ me: { name: 'ann', token: 't' }, chats });
  await roomActions({ nodes: { ask }, model, dispatch }).createRoom({ name: 'board', access: 'private' });
  return seen;
}

test('a room that was created private is opened unchanged', async () => {
  const seen = await createPrivate({ PUT: done(201) });
  assert.deepEqual(seen, { methods: ['PUT'], opened: true, problem: '' });
});

test('a private room of that name is opened', async () => {
  const seen = await createPrivate({ PUT: done(200), GET: listed({ private: true }) });
  assert.deepEqual(seen, { methods: ['PUT', 'GET'], opened: true, problem: '' });
});

test('a room of that name that may be public is not opened', async () => {
  const seen = await createPrivate({ PUT: done(200), GET: refused(503, 'no-quorum') });
  assert.equal(seen.opened, false);
  assert.match(seen.problem, /#board may be public/);
});

test('a public room of that name is neither opened nor changed', async () => {
  for (const answer of [done(200), refused(409, 'room-exists')]) {
    const seen = await createPrivate({ PUT: answer, GET: listed({}) }, { '#board': {} });
    assert.deepEqual([seen.methods, seen.opened], [['PUT', 'GET'], false]);
    assert.match(seen.problem, /#board exists and is public/);
  }
});

test('a second ban of somebody in the same place replaces the first', async () => {
  const restrictions = [
    { id: 'in-ops', kind: 'ban', account: 'bob', room: 'ops' },
    { id: 'everywhere', kind: 'ban', account: 'bob' },
  ];
  const stored = [];
  const ask = async (method, path) => {
    if (method === 'PUT') stored.push(path);
    return { status: 200, data: { restrictions } };
  };
  const model = () => ({ me: { name: 'ann', token: 't' }, chats: {} });
  await moderationActions({ nodes: { ask }, model, dispatch: () => {} }).restrict({
    kind: 'ban',
    name: 'Bob',
    member: true,
    duration: '1h',
  });
  assert.deepEqual(stored, ['/v1/restrictions/everywhere']);
});
