import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { sender } from './admin/changes.js';
import { Overview } from './admin/overview.js';
import { checkPolicy } from './admin/policy-questions.js';
import { keysWithoutWords } from './admin/policy-words.js';
import { adminApi } from './api/admin-calls.js';
import { api } from './api/calls.js';
import { localOutcome } from './api/client.js';
import { requests } from './page/requests.js';
import { hashOf, routeOf } from './page/route.js';
import { MEMBER, after, opened, withLoader, wordsIn } from './sample.js';
import { isLooking } from './state/model.js';

const example = (name) => JSON.parse(readFileSync(`${process.env.EXAMPLES}/answers/${name}.json`, 'utf8'));
const answering = (data) => async () => (data ? localOutcome(200, data) : localOutcome(0));

test('each page has a URL, and none of them is that of a room', () => {
  for (const admin of ['admin', 'admin/people', 'admin/people/~gus']) {
    assert.equal(routeOf(hashOf({ ...opened(), admin })).admin, admin);
  }
  assert.deepEqual([routeOf('#/admin/people').chat, routeOf('#/admin/people').admin], ['#admin', undefined]);
});

test('a page outlasts signing in, hides the conversation, and closes when one is opened', () => {
  const model = after({ ...opened(), admin: 'admin/audit' }, { type: 'become', me: MEMBER, id: 'x' });
  assert.equal(model.admin, 'admin/audit');
  assert.equal(isLooking(model), false);
  assert.equal(isLooking(after(model, { type: 'open', chat: '#general' })), true);
});

test('every key of the policy has words', () => {
  assert.deepEqual(keysWithoutWords({ ...example('policy'), later: 1 }), ['later']);
});

const withEmptyPreview = (policy) => (call) => answering(call.path.includes('/preview') ? {} : policy)();

test('removing an admitted group names it and counts the people, or is not sent', async () => {
  const check = (preview) => checkPolicy(answering(preview), 'sso.admit-groups', 'staff,enginering');
  const { question } = await check({ removedGroups: ['engineering'], admitted: 4 });
  assert.equal(question.title, 'Stop admitting engineering?');
  assert.match(question.words, /admitted 4 people\. Those who aren’t in staff,enginering will be signed out/);
  assert.match((await check(null)).reason, /No node answers/);
});

test('a change that lets more people in, or might, needs a question', async () => {
  const asks = async (setting, present, wanted) =>
    Boolean((await checkPolicy(withEmptyPreview(present && { [setting]: present }), setting, wanted)).question);
  for (const [setting, closed, between, open] of [
    ['guests', 'deny', 'read-only', 'allow'],
    ['registration', 'closed', 'invite', 'open'],
    ['sso.admit-domains', 'none', 'a.example', 'a.example, b.example'],
    ['sso.admit-groups', 'none', 'staff', 'guests,staff'],
    ['sso.owners', 'none', 'it', 'it, staff'],
    ['sso.moderators', 'none', 'it', 'it, staff'],
  ]) {
    const opening = [
      [closed, between],
      [closed, open],
      [between, open],
      [undefined, between],
    ];
    const closing = [
      [open, between],
      [between, closed],
      [undefined, closed],
    ];
    for (const change of opening) assert.equal(await asks(setting, ...change), true, `${setting} ${change}`);
    for (const change of closing) assert.equal(await asks(setting, ...change), false, `${setting} ${change}`);
  }
});

test('the question before passwords are turned off says how many people depend on theirs', async () => {
  const { question } = await checkPolicy(answering({ unlinked: 3 }), 'passwords', 'owners');
  assert.match(question.words, /3 people have not linked/);
});

test('a shorter time needs a question if it erases something, and is not sent if that is unknown', async () => {
  const begins = '2027-01-04T08:00:00Z';
  for (const [setting, numbers, words] of [
    ['retention', { messages: 3, people: 1 }, /^3 messages by 1 person will be erased/],
    ['files.keep', { files: 2 }, /^2 files will be erased/],
    ['rooms.keep-deleted', { rooms: 1 }, /^1 deleted room will be erased/],
  ]) {
    const check = (erasures) => checkPolicy(answering(erasures && { erasures }), setting, '1d');
    assert.match((await check([{ setting, begins, ...numbers }])).question.words, words);
    assert.deepEqual(await check([{ setting, begins, messages: 0 }]), { question: undefined });
    assert.match((await check(null)).reason, /No node answers/);
  }
});

test('a change keeps its idempotency key only while its outcome is unknown', async () => {
  const [keys, statuses] = [[], [503, 0, 201, 503, 201]];
  const send = sender(async (call, { key }) => localOutcome(statuses[keys.push(key) - 1]));
  for (const name of ['a', 'a', 'a', 'a', 'b']) await send(adminApi.addBot(name, 'token'));
  assert.deepEqual(
    keys.map((key) => keys.indexOf(key)),
    [0, 0, 0, 3, 4],
  );
});

test('what was read stays while no node answers, but not after a refusal', async () => {
  let model = opened({ me: MEMBER });
  const read = async (status, data) => {
    const world = withLoader({ nodes: { ask: async () => ({ status, data }) }, model: () => model });
    await requests({ ...world, dispatch: (message) => (model = after(model, message)) }).read(adminApi.reports());
    return model.data[adminApi.reports().path];
  };
  await read(200, { reports: [] });
  assert.deepEqual(await read(503, { detail: 'Later.' }), { reports: [], outdated: 'Later.' });
  assert.deepEqual(await read(403, { detail: 'No.' }), { problem: 'No.' });
});

test('the overview asks for a backup until one is known', () => {
  function overview(lastBackup) {
    const data = {
      [api.me().path]: { role: 'owner' },
      [adminApi.health().path]: { state: 'ok', summary: 'Everything works.', matters: [], nodes: [], lastBackup },
      [api.accounts({ limit: 2 }).path]: { names: [] },
      [api.accounts({ limit: 2, role: 'owner' }).path]: { names: [] },
      [api.hooks().path]: { hooks: [] },
    };
    return wordsIn(Overview({ model: { ...opened({ me: { ...MEMBER, role: 'owner' } }), data }, actions: {} }));
  }
  assert.match(overview(null), /Everything works\. No backup is known\..*Back up every night/);
  assert.doesNotMatch(overview(null), /Back up every night.*done/);
  assert.match(overview('2026-11-20T03:00:00Z'), /Back up every night.*done/);
  assert.doesNotMatch(overview('2026-11-20T03:00:00Z'), /No backup/);
});
