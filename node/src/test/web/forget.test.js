import assert from 'node:assert/strict';
import { test } from 'node:test';
import { api } from './api/calls.js';
import { effects } from './app/effects.js';
import { update } from './app/update.js';
import { obstacle } from './composer/writing.js';
import { Trouble } from './page/trouble.js';
import { ownPages, pageOf } from './paging/pages.js';
import { remind } from './reminders/remind.js';
import { summaryOf } from './state/lines.js';
import { withChat } from './state/model.js';
import { MEMBER, after, line, opened, receive, texts, typed, withLoader, wordsIn } from './sample.js';

const FILE = { id: 'f', name: 'plan.png' };
const SECRET = line(3, { room: 'ops', text: 'the secret', files: [FILE] });
const REMOVAL = ['room_delete', { index: 9, id: 'room 9', room: 'ops' }];
const DELETION = ['message_delete', { index: 9, room: 'ops', message: 'm3' }];

/** Ann answers the secret in #ops, and has it wherever the page can keep a message. */
function everywhere(open = '#ops') {
  const model = after(
    opened({ me: MEMBER }, ['chat', SECRET]),
    { type: 'open', chat: '#ops' },
    { type: 'about', about: { act: 'reply', line: SECRET } },
    { type: 'attach', chat: '#ops', files: [{ id: 'own' }] },
    typed('my answer', '#ops'),
    { type: 'open', chat: open },
  );
  return {
    ...model,
    search: { ...model.search, text: 'the', found: [SECRET, line(2)] },
    data: { '/v1/saved': { messages: [SECRET, line(2)] }, '/v1/activity': { items: [{ index: 3, message: SECRET }] } },
    dialog: { kind: 'picture', file: FILE, line: SECRET },
    reminders: [{ index: 4, message: SECRET, words: 'Reminder: the secret' }],
    playing: SECRET,
  };
}

function assertForgotten(model) {
  // The journal is only replayed on later responses.
  assert.doesNotMatch(JSON.stringify({ ...model, journal: null }), /secret|plan\.png/);
  assert.deepEqual([model.drafts['#ops'].text, model.drafts['#ops'].files], ['my answer', [{ id: 'own' }]]);
  assert.equal(model.drafts['#ops'].about.line.id, 'm3');
  assert.deepEqual([model.search.found.length, model.data['/v1/saved'].messages.length], [1, 1]);
}

/** Runs the effects against a node that has these messages, and these unread items of Activity. */
function pageWith(context, model, node) {
  context.mock.timers.enable({ apis: ['setTimeout', 'Date'] });
  globalThis.document = { hasFocus: () => false, hidden: true };
  globalThis.navigator ??= {};
  globalThis.window = {};
  globalThis.localStorage = { getItem: () => null, setItem() {} };
  const page = { model, paths: [] };
  function answer(path) {
    const [, index] = path.match(/^\/v1\/messages\/(\d+)/) ?? [];
    const [, room] = path.match(/^\/v1\/rooms\/(\w+)\/messages/) ?? [];
    if (index) return node.messages.find((one) => one.index === Number(index));
    const messages = node.messages.filter((one) => !room || one.room === room);
    const { items = [], pages = [], dms = [] } = node;
    return { messages, items, pages, dms, more: false, rooms: [], cursor: node.cursor ?? 0 };
  }
  async function ask(method, path) {
    page.paths.push(path);
    const data = answer(path);
    return node.isDown
      ? { status: 0, data: null }
      : { status: data ? 200 : 404, data: data ?? {}, applied: node.applied };
  }
  page.dispatch = (message, own) => {
    const [next, commands] = update(page.model, message, own);
    page.model = next;
    commands.filter((one) => one.do !== 'unread').forEach(run);
  };
  const run = effects(
    withLoader({ nodes: { ask, isBusy: () => false }, model: () => page.model, dispatch: page.dispatch }),
  );
  page.pass = async (seconds) => {
    for (let second = 0; second < seconds; second++) {
      context.mock.timers.tick(1000);
      await new Promise(setImmediate);
    }
  };
  page.receive = (type, data) => page.dispatch({ type: 'events', events: [{ type, id: data.index, data }] });
  return page;
}

for (const open of ['#ops', '#general']) {
  for (const event of [REMOVAL, DELETION])
    test(`${event[0]} leaves only the reader's own words, with ${open} open`, () =>
      assertForgotten(receive(everywhere(open), event)[0]));

  for (const [name, data] of Object.entries({ expiry: { messageIndexes: [3] }, erasure: {} }))
    test(`${name} leaves only the reader's own words, with ${open} open`, async (context) => {
      const page = pageWith(context, everywhere(open), { messages: [line(2)] });
      page.receive('erased', { index: 9, ...data });
      await page.pass(30);
      assertForgotten(page.model);
    });
}

test('the confirmation of a reminder goes with the message that it quotes', async (context) => {
  const model = after(opened({ me: MEMBER }, ['chat', SECRET]), { type: 'open', chat: '#ops' });
  model.data = { '/v1/saved': { messages: [] } };
  remind('off', model, { set: (change) => Object.assign(model, change) }, model.chats['#ops']);
  assert.match(model.notice, /the secret/);
  for (const event of [REMOVAL, DELETION]) {
    assert.doesNotMatch(JSON.stringify({ ...receive(model, event)[0], journal: null }), /secret/);
    assert.equal(receive({ ...model, notice: 'Text copied.' }, event)[0].notice, 'Text copied.');
  }
  const page = pageWith(context, model, { messages: [] });
  page.receive('erased', { index: 9 });
  await page.pass(30);
  assert.equal(page.model.notice, '');
});

test('a response that a removal has overtaken brings nothing back', () => {
  const [model] = receive(everywhere(), REMOVAL);
  const messages = [SECRET, line(2)];
  const saved = { type: 'loaded', path: '/v1/saved', answer: { ok: true, since: 3, data: { messages } } };
  assertForgotten(after(model, saved, { type: 'found', text: 'the', found: messages, since: 3 }));
});

test('the expiry of other messages costs no request', async (context) => {
  const page = pageWith(context, everywhere(), { messages: [] });
  page.receive('erased', { index: 9, messageIndexes: [8] });
  await page.pass(30);
  assert.deepEqual(page.paths, []);
});

test('after missed events, only what a node refuses is dropped', async (context) => {
  const node = { messages: [line(1), line(2), SECRET], isDown: true };
  const page = pageWith(context, everywhere(), node);
  const { chats, drafts, dialog } = page.model;
  page.receive('missed', { index: null });
  await page.pass(15);
  node.isDown = false;
  await page.pass(30);
  assert.equal(page.model.chats['#ops'].lines, chats['#ops'].lines);
  assert.deepEqual([page.model.drafts, page.model.dialog], [drafts, dialog]);
  node.messages.pop();
  page.receive('missed', { index: null });
  await page.pass(30);
  assert.deepEqual([texts(page.model, '#ops'), page.model.dialog], [[], null]);
});

const FIRST_CALL = line(1, { page: { id: 1, state: 'unanswered' } });
const pageAbout = (message) => ({ id: 1, state: 'unanswered', mine: true, called: true, message });
const pagedBy = (message) => ({
  ...opened({ me: MEMBER }),
  data: { [api.pages().path]: { pages: [pageAbout(message)] } },
});

test('a page is still shown when only its newest message is deleted', async (context) => {
  const newest = line(5, { thread: FIRST_CALL.id, root: FIRST_CALL });
  const page = pageWith(context, pagedBy(newest), { messages: [], pages: [pageAbout(FIRST_CALL)] });
  page.receive('message_delete', { index: 9, room: 'general', message: newest.id });
  await page.pass(2);
  assert.deepEqual(ownPages(page.model), [pageAbout(FIRST_CALL)]);
});

test('a page is still shown after missed events', async (context) => {
  const node = { messages: [line(1), line(2)], pages: [pageAbout(FIRST_CALL)] };
  const page = pageWith(context, pagedBy(FIRST_CALL), node);
  page.receive('missed', { index: null });
  await page.pass(30);
  assert.deepEqual(ownPages(page.model), [pageAbout(FIRST_CALL)]);
});

test('a page ends with its message if no thread can say so', () => {
  const root = line(3, { page: { id: 3, state: 'waiting' }, threadVersion: 3 });
  const [model] = receive(opened({ me: MEMBER }, ['chat', root]), [
    'message_delete',
    { ...DELETION[1], room: 'general' },
  ]);
  assert.equal(pageOf(model, model.chats['#general'].lines.at(-1)), undefined);
});

test('the messages of a deleted account change in place', async (context) => {
  const page = pageWith(context, opened({ me: MEMBER }), { messages: [line(1), line(2, { authorKind: 'gone' })] });
  const { pane, chats } = page.model;
  page.receive('people', { index: 9, authors: true });
  await page.pass(30);
  const [first, second] = page.model.chats['#general'].lines;
  assert.equal(second.authorKind, 'gone');
  assert.equal(first, chats['#general'].lines[0]);
  assert.equal(page.model.pane, pane);
  assert.equal(page.paths.filter((path) => path.includes('/messages')).length, 1);
});

test('an erased reply leaves the summary of its thread', async (context) => {
  const root = { index: 2, user: 'bob', text: 'line 2', replies: 1, repliedBy: ['dan'], threadVersion: 3 };
  const before = opened({ me: MEMBER }, ['chat', line(3, { thread: 'm2', root })]);
  const page = pageWith(context, before, { messages: [line(1), line(2)] });
  page.receive('erased', { index: 9 });
  await page.pass(30);
  assert.equal(summaryOf(page.model, page.model.chats['#general'].lines[1]).repliedBy, undefined);
});

test('a conversation with an erased person stays in the list, under the new name', async (context) => {
  const dms = [{ user: 'account-17', lastIndex: 3, gone: true }];
  const page = pageWith(context, withChat(opened({ me: MEMBER }), '@dan', {}), { messages: [line(1), line(2)], dms });
  page.receive('erased', { index: 9 });
  await page.pass(30);
  assert.deepEqual([page.model.chats['@dan'], page.model.chats['@account-17']?.lastIndex], [undefined, 3]);
  assert.match(obstacle(after(page.model, { type: 'unread', cursor: 9, rooms: [], dms }), '@account-17'), /deleted/);
});

test('a new account with the name of a deleted partner can be written to', () => {
  const dms = [{ user: 'dan', lastIndex: 3, gone: true }];
  const model = after(opened({ me: MEMBER }), { type: 'unread', cursor: 9, rooms: [], dms });
  assert.equal(obstacle(model, '@dan'), '');
});

test('an open conversation with an erased person leaves the list with its reader', async (context) => {
  const model = after(withChat(opened({ me: MEMBER }), '@dan', { lastIndex: 3 }), { type: 'open', chat: '@dan' });
  const page = pageWith(context, model, { messages: [], dms: [{ user: 'account-17', lastIndex: 3 }], cursor: 9 });
  page.receive('erased', { index: 9 });
  await page.pass(30);
  assert.ok(page.model.chats['@dan']);
  assert.equal(after(page.model, { type: 'open', chat: '#general' }).chats['@dan'], undefined);
});

for (const open of ['@dan', '#general'])
  test(`a draft follows an erased person to the new name, as after a reload, while ${open} is open`, async (context) => {
    const known = withChat(opened({ me: MEMBER }), '@dan', { lastIndex: 3, conversationId: 2 });
    const model = after(known, { type: 'open', chat: open }, { type: 'draft', chat: '@dan', text: 'half' });
    const dms = [{ user: 'account-17', lastIndex: 3, conversationId: 2 }];
    const page = pageWith(context, model, { messages: [], dms, cursor: 9 });
    page.receive('erased', { index: 9 });
    await page.pass(30);
    const { chats, drafts, pane } = page.model;
    assert.deepEqual([chats['@dan'], Object.keys(drafts)], [undefined, ['@account-17']]);
    assert.equal(pane.chat, open.replace('dan', 'account-17'));
  });

test('a draft that is older than its conversation stays listed after an erasure', async (context) => {
  const drafted = after(withChat(opened({ me: MEMBER }), '@dan', {}), { type: 'draft', chat: '@dan', text: 'half' });
  const dms = [{ user: 'account-17', lastIndex: 3, conversationId: 2 }];
  const model = withChat(drafted, '@dan', { lastIndex: 3, conversationId: 2 });
  const page = pageWith(context, model, { messages: [], dms, cursor: 9 });
  page.receive('erased', { index: 9 });
  await page.pass(30);
  assert.deepEqual([page.model.chats['@dan']?.key, page.model.drafts['@dan'].text], ['@dan', 'half']);
});

test('a direct conversation without messages leaves the list with its reader, as after a reload', () => {
  const visiting = after(opened({ me: MEMBER }), { type: 'open', chat: '@dan' });
  const left = (change) => after(withChat(visiting, '@dan', change), { type: 'open', chat: '#general' }).chats['@dan'];
  assert.equal(left({ older: false }), undefined);
  assert.ok(left({ older: false, lines: [line(3)] }));
  assert.ok(left({ older: true }), 'its messages may not be loaded yet');
});

test('a conversation that begins during an erasure stays in the list', async (context) => {
  const model = withChat(opened({ me: MEMBER }), '@eve', { lastIndex: 10 });
  const page = pageWith(context, model, { messages: [line(1), line(2)] });
  page.receive('erased', { index: 9 });
  await page.pass(30);
  assert.equal(page.model.chats['@eve']?.lastIndex, 10);
});

test('a node that lags behind a loaded message has no say about it', async (context) => {
  const ahead = line(50);
  const before = opened({ me: MEMBER });
  const model = { ...withChat(before, '#general', { lines: [ahead] }), dialog: { kind: 'report', line: ahead } };
  const page = pageWith(context, model, { messages: [], applied: 49 });
  page.receive('missed', { index: null });
  await page.pass(30);
  assert.deepEqual([page.model.chats['#general'].lines, page.model.dialog], [[ahead], model.dialog]);
});

test('reminders that are due together are all shown, until another device reads them', async (context) => {
  const page = pageWith(context, opened({ me: MEMBER }), { messages: [line(1), line(2)], items: [{ index: 6 }] });
  const bar = () => wordsIn(Trouble({ model: page.model, actions: {} }));
  page.receive('reminder', { index: 5, messageIndex: 1 });
  page.receive('reminder', { index: 6, messageIndex: 2 });
  await page.pass(1);
  assert.match(bar(), /line 1.*line 2/);
  page.receive('preferences', { index: 7 });
  await page.pass(5);
  assert.match(bar(), /line 2/);
  assert.doesNotMatch(bar(), /line 1/);
});
