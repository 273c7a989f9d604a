import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { outcomeOf } from './api/client.js';
import { Nodes } from './api/nodes.js';
import { firstModel } from './state/model.js';
import { Outbox, aheadOf } from './composer/outbox.js';
import { AT, MEMBER, after, kept, line, opened, receive, sent, snapshot, typed, wordsIn } from './sample.js';
import { UnsentNote } from './composer/notes.js';
import { itemsOf, withItems } from './storage/keeper.js';
import { update } from './app/update.js';

// A sender that is still waiting mustn't keep this process alive, or wake up in a later test with mocked timers.
const { setTimeout: realTimeout } = globalThis;
const pending = [];
globalThis.setTimeout = (...given) => {
  pending.push(realTimeout(...given).unref());
  return pending.at(-1);
};
afterEach(() => pending.splice(0).forEach(clearTimeout));

const ok = { status: 200, data: {}, wait: 0 };
const problem = (status, code, wait = 0) => ({ status, data: { code, detail: code }, wait });

/** Sends with prepared answers; returns the requests and what is left. */
async function deliver(model, answers, until = (now) => !now.outbox.length, upload = async () => outcomeOf(ok), locks = undefined) {
  let page = model;
  const requests = [];
  const nodes = {
    all: ['n0'], current: 'n0', after: () => 'n0', ask: Nodes.prototype.ask, recovery: new Promise(() => {}),
    async attempt(method, path, { body, key }) {
      requests.push({ method, path, body, key });
      return answers(requests.length, path, body);
    },
  };
  // On a page, an effect ends the session.
  const dispatch = (message) => (page = update(page, message.type === 'refused' ? { type: 'become', me: { name: 'ann', ended: 'Expired.' } } : message)[0]);
  const outbox = new Outbox(nodes, () => page, dispatch, { upload, forget: async () => true }, locks);
  outbox.deliver();
  for (let tries = 0; tries < 500 && !until(page); tries++) await new Promise((resolve) => realTimeout(resolve, 2));
  return { requests, page };
}

const file = (id, size) => ({ id, name: `${id}.txt`, type: 'text/plain', size });
const texts = (requests) => requests.map(({ body }) => body.text);

test('messages wait when the chat asks for it, and keep their order', async () => {
  const model = after(firstModel(kept), ...['a', 'b', 'c'].map((text, i) => sent(text, { id: 'x' + i })));
  const { requests } = await deliver(model, (count) => (count === 2 ? problem(429, 'too-many-commands', 10) : count === 3 ? problem(429, 'slow-mode', 10) : ok));
  assert.deepEqual(texts(requests), ['a', 'b', 'b', 'b', 'c']);
});

test('a long wait is explained by its real reason', async () => {
  const reasons = [];
  for (const answer of [problem(429, 'slow-mode', 60_000), problem(503, 'The disk is full.', 60_000), { status: 503, data: null, wait: 60_000 }]) {
    const { page } = await deliver(after(firstModel(kept), sent('a')), () => answer, (now) => now.outbox[0].reason);
    reasons.push(page.outbox[0].reason);
  }
  const soon = 'This message is sent as soon as possible.';
  assert.deepEqual(reasons, ['Slow mode: this is sent in 60 s.', `The disk is full. ${soon}`, `The chat is unavailable. ${soon}`]);
});

test('a message that may be stored stays in doubt during a long wait', async () => {
  const answers = (count) => (count === 1 ? problem(504, 'outcome-unknown') : problem(429, 'slow-mode', 60_000));
  const { page } = await deliver(after(firstModel(kept), sent('a')), answers, (now) => now.outbox[0].reason);
  assert.deepEqual([page.outbox[0].state, page.outbox[0].reason], ['unknown', 'Slow mode: this is sent in 60 s.']);
});

test('a text keeps the id of the room in which it was begun, and stays with its writer if that is refused', async () => {
  const room = (conversationId) => ['room_add', { index: conversationId, id: 'c', room: 'pricing', conversationId }];
  const begun = after(opened({}, room(3)), typed('secret', '#pricing'));
  const [replaced] = receive(begun, ['room_delete', { index: 4, room: 'pricing' }], room(5));
  const model = after(replaced, sent('secret', { chat: '#pricing' }));
  const { requests, page } = await deliver(model, () => problem(409, 'conversation-changed'), (now) => now.outbox[0].reason);
  assert.deepEqual([requests[0].body.conversationId, page.outbox[0].state, page.outbox[0].text], [3, 'rejected', 'secret']);
  assert.equal(after(page, { type: 'retry', id: 'x1' }).outbox[0].conversationId, 5);
});

test('a room in slow mode doesn’t hold up another one', async () => {
  const model = after(firstModel(kept), sent('slow', { id: 'x0', chat: '#slow' }), sent('quick', { id: 'x1' }));
  const { page } = await deliver(model, (_, path, body) => (body.room === 'slow' ? problem(429, 'slow-mode', 60_000) : ok),
    (now) => now.outbox.length === 1 && now.outbox[0].reason);
  assert.equal(page.outbox[0].reason, 'Slow mode: this is sent in 60 s.');
});

test('messages keep their order while the page knows a renamed room by both names', () => {
  const model = after(firstModel(kept), sent('first', { id: 'x0', chat: '#old' }), sent('second', { chat: '#new' }));
  const lines = model.outbox.map((one) => ({ ...one, conversationId: 3 }));
  const outbox = new Outbox(null, () => ({ ...model, outbox: lines }));
  const started = [];
  outbox.run = ({ text }) => started.push(text);
  outbox.deliver();
  assert.deepEqual(started, ['first']);
});

test('edits, reactions and deletions are repeated with the same key until a node answers', async () => {
  const at = { chat: '#general', at: AT };
  const mine = line(3, { id: 'a/b#c', user: 'ann', member: true });
  const model = after(firstModel({ ...kept, me: MEMBER }), { type: 'about', about: { act: 'edit', line: mine } }, sent('better', { who: 'ann', id: 'k1' }),
    { type: 'react', ...at, line: mine, emoji: '👍', id: 'k2' }, { type: 'remove', ...at, target: 'm9', id: 'k3' });
  const { requests } = await deliver(model, (count) => (count < 3 ? problem(0) : ok));
  const place = '/v1/rooms/general/messages/';
  assert.deepEqual(new Set(requests.map(({ method, path, key }) => `${method} ${path} ${key}`)), new Set([
    `PATCH ${place}a%2Fb%23c k1`, `PUT ${place}a%2Fb%23c/reactions/%F0%9F%91%8D k2`, `DELETE ${place}m9 k3`,
  ]));
  assert.equal(requests.length, 5);
});

test('a message is already deleted if a repeated request doesn’t find it', async () => {
  const model = after(firstModel({ ...kept, me: MEMBER }), { type: 'remove', chat: '#general', at: AT, target: 'm9', id: 'k3' });
  assert.equal((await deliver(model, () => problem(404, 'unknown-message'))).page.problem, '');
});

test('an answer to a deleted message can be sent without it', async () => {
  const reply = after(firstModel(kept), { type: 'about', about: { act: 'reply', line: line(1) } }, sent('yes'));
  const { page } = await deliver(reply, () => problem(404, 'unknown-message'), (now) => now.outbox[0].state === 'rejected');
  const { requests } = await deliver(after(page, { type: 'retry', id: 'x1' }), () => ok);
  assert.equal(requests[0].body.replyTo, undefined);
});

test('a message that another tab is sending is left to it, unless that tab is gone', async () => {
  const at = new Date().toISOString();
  const written = (text, more) => ({ id: text, chat: '#' + text, who: '~ann', user: 'ann', cluster: 'c1', text, at, state: 'waiting', foreign: true, ...more });
  const aMinuteAgo = new Date(Date.now() - 60_000).toISOString();
  const outbox = [
    written('new'),
    written('old', { at: AT }),
    // A slow connection needs minutes for the first file, and only the other tab has the second one.
    written('large', { at: aMinuteAgo, files: [file('f1', 20e6)] }),
    written('not stored', { at: AT, files: [file('f2', 101e6)] }),
  ];
  const { requests } = await deliver(firstModel({ ...kept, outbox }), () => ok, (now) => now.outbox.length === 3);
  assert.deepEqual(texts(requests), ['old']);
});

const queued = (...all) => after(firstModel({ ...kept, me: MEMBER }), ...all.map((text, i) => sent(text, { who: 'ann', id: 'x' + i })));
const audience = (data) => (_, path) => (path.endsWith('/audience') ? { ...ok, data } : ok);
const asks = (now) => now.outbox[0]?.state === 'asking';
const posted = (requests) => texts(requests.filter(({ path }) => !path.endsWith('/audience')));

test('a message that notifies many waits for its sender, and so do the later ones', async () => {
  const many = audience({ notified: 34, unreachable: [], confirm: true });
  const { page, requests } = await deliver(queued('@channel lunch', 'later'), many, asks);
  assert.deepEqual([page.outbox[0].reason, posted(requests)], ['This notifies 34 people.', []]);
  assert.deepEqual(posted((await deliver(page, many, () => true)).requests), []);
  assert.deepEqual(posted((await deliver(after(page, { type: 'confirm', id: 'x0' }), many)).requests), ['@channel lunch', 'later']);
  const taken = after(page, { type: 'rewrite', id: 'x0' });
  assert.deepEqual([taken.drafts['#general'].text, posted((await deliver(taken, many)).requests)], ['@channel lunch', ['later']]);
});

test('a mention of somebody who can’t read it is sent, and its sender gets a note', async () => {
  const unreachable = audience({ notified: 20, unreachable: ['bob'], confirm: true });
  const { page, requests } = await deliver(queued('@bob look', 'it is urgent'), unreachable);
  assert.deepEqual(posted(requests), ['@bob look', 'it is urgent']);
  assert.equal(page.hints.get('x0').hint, '@bob can’t read this conversation and won’t be notified.');
  const elsewhere = await deliver(after(queued('@bob look'), { type: 'open', chat: '#ops' }), unreachable);
  assert.match(elsewhere.page.notice, /^Your message to #general: @bob can’t read/);
});

test('only a text with a mention is checked', async () => {
  const { requests } = await deliver(queued('@bob look', 'no name'), audience({ notified: 1, unreachable: [], confirm: false }));
  assert.deepEqual([requests.length, posted(requests)], [3, ['@bob look', 'no name']]);
});

test('a slow answer about a mention is awaited', async (t) => {
  t.mock.method(globalThis, 'setTimeout', (expire) => queueMicrotask(expire));
  const answer = audience({ notified: 21, unreachable: [], confirm: true });
  const slow = (count, path) => new Promise((resolve) => realTimeout(() => resolve(answer(count, path))));
  const { page, requests } = await deliver(queued('@bob look'), slow, asks);
  assert.deepEqual([posted(requests), page.outbox[0]?.state], [[], 'asking']);
});

test('if a node fails, the next one is asked about a mention', async () => {
  const answer = audience({ notified: 21, unreachable: [], confirm: true });
  const { page, requests } = await deliver(queued('@bob look'), (count, path) => (count === 1 ? problem(0) : answer(count, path)), asks);
  assert.deepEqual([posted(requests), page.outbox[0]?.state], [[], 'asking']);
});

const offline = (until, then) => (count, path) => (count <= until ? problem(0) : then(count, path));
/** Makes the pauses between attempts pass at once, and the clock with them. */
function withoutPauses(t) {
  t.mock.timers.enable({ apis: ['Date'] });
  t.mock.method(globalThis, 'setTimeout', (expire, millis) => realTimeout(() => { t.mock.timers.tick(millis); expire(); }));
}
const editOf = (text) => after(firstModel({ ...kept, me: MEMBER }),
  { type: 'about', about: { act: 'edit', line: line(3, { user: 'ann', member: true }) } }, sent(text, { who: 'ann' }));

test('a mention that was written offline is sent once a node answers, with what follows it', async (t) => {
  withoutPauses(t);
  const few = offline(30, audience({ notified: 2 }));
  assert.deepEqual(posted((await deliver(queued('@here flood', 'b', 'c'), few)).requests), ['@here flood', 'b', 'c']);
  assert.deepEqual(posted((await deliver(editOf('@here flood'), few)).requests), ['@here flood']);
});

test('a page that was written offline is asked about once a node answers', async (t) => {
  withoutPauses(t);
  const pages = offline(30, audience({ notified: 2, pages: ['oncall'] }));
  const { page, requests } = await deliver(queued('@oncall help'), pages, asks);
  assert.deepEqual([posted(requests), page.outbox[0].reason], [[], 'This pages @oncall until somebody takes it.']);
  assert.deepEqual(posted((await deliver(editOf('@oncall help'), pages)).requests), ['@oncall help'], 'an edit never pages');
});

test('without an answer, a mention waits, can be discarded, and is checked after a reload', async () => {
  const { page, requests } = await deliver(queued('@here flood'), () => problem(503, 'busy', 60_000), (now) => now.outbox[0].reason);
  const [{ state, tried, confirmed }] = page.outbox;
  assert.deepEqual([state, tried, confirmed, posted(requests)], ['waiting', undefined, undefined, []]);
});

test('a node’s refusal to check a mention is shown, and an ended session only delays the check', async () => {
  const refused = await deliver(queued('@oncall help'), () => problem(404, 'unknown-room'), (now) => now.outbox[0].reason);
  const ended = await deliver(queued('@oncall help'), () => problem(401, 'session-ended'), (now) => now.me.ended);
  assert.deepEqual([refused, ended].map(({ page: { outbox }, requests }) => [outbox[0].state, outbox[0].confirmed, posted(requests)]),
    [['rejected', undefined, []], ['waiting', undefined, []]]);
});

test('every conversation says that a message elsewhere needs its sender', () => {
  const stopped = (change, ...more) => after(opened({ me: MEMBER }), sent('@here', { who: 'ann' }), { type: 'delivery', id: 'x1', change }, ...more);
  const note = (model) => wordsIn(UnsentNote({ model, actions: {} }));
  for (const state of ['asking', 'rejected']) {
    const change = { state, reason: 'Why.' };
    assert.equal(note(stopped(change)), '');
    assert.equal(UnsentNote({ model: stopped(change, { type: 'open', chat: '#ops' }) }).props.class, 'trouble', 'a note is green');
    assert.match(note(stopped(change, { type: 'open', chat: '#ops' })), /Your message to #general isn’t sent\. Why\./);
  }
  assert.equal(note(stopped({ state: 'unknown' }, { type: 'open', chat: '#ops' })), '');
});

test('stored messages keep their order if the clock steps back between them', () => {
  const earlier = new Date(Date.parse(AT) - 120_000).toISOString();
  const model = after(firstModel(kept), sent('one', { id: 'x9' }), sent('two', { id: 'x1', at: earlier }), sent('three', { id: 'x2', at: earlier }));
  const { outbox } = withItems(firstModel(kept), itemsOf(model).reverse(), false);
  assert.deepEqual(outbox.map(({ text }) => text), ['one', 'two', 'three']);
});

const withFile = (id, size) => after(firstModel({ ...kept, me: MEMBER }),
  { type: 'attach', chat: '#general', files: [file(id, size)] }, sent('', { who: 'ann', id: 'x1' }), sent('later', { who: 'ann', id: 'x2' }));

test('text waits behind an upload of any size', async () => {
  for (const size of [10, 3e6]) assert.deepEqual(texts((await deliver(withFile('f1', size), () => ok)).requests), ['', 'later']);
});

test('Send now passes an upload but no earlier text, also after a reload', async () => {
  const more = ['urgent', 'last'].map((text, i) => sent(text, { who: 'ann', id: `y${i}` }));
  const model = after(withFile('f1', 3e6), ...more, { type: 'send-now', id: 'y0' });
  const reloaded = { ...model, outbox: itemsOf(model).map(([, value]) => value) };
  const { requests } = await deliver(reloaded, () => ok, (now) => now.outbox.length <= 2, () => new Promise(() => {}));
  assert.deepEqual(texts(requests), ['later', 'urgent']);
});

test('the upload of another tab holds up text, and continues here when that tab closes', async ({ mock: { timers } }) => {
  timers.enable({ apis: ['Date'] });
  const model = withFile('f1', 19e6);
  Object.assign(model.outbox[0], { foreign: true, at: new Date().toISOString() });
  await deliver(model, () => ok, () => true, undefined, { request: () => assert.fail('The other tab must get the lock first.') });
  timers.tick(5000);
  const open = await deliver(model, () => ok, () => true, undefined, { request() {} });
  assert.deepEqual(open.requests, []);
  const closed = await deliver(model, () => ok, undefined, undefined, { request: (name, grant) => queueMicrotask(grant) });
  assert.deepEqual(texts(closed.requests), ['', 'later']);
});

test('a refused file says why, holds up later text, and can be sent again', async () => {
  const { page, requests } = await deliver(withFile('f1', 10), () => ok, (now) => now.outbox[0].reason, async () => outcomeOf(problem(507, 'The disk is full.')));
  assert.deepEqual([page.outbox[0].state, page.outbox[0].reason, requests.length], ['rejected', 'The disk is full.', 0]);
  for (const choice of [{ type: 'drop', id: 'x1' }, { type: 'send-now', id: 'x2' }]) {
    assert.deepEqual(texts((await deliver(after(page, choice), () => ok, (now) => now.outbox.every(({ files }) => files))).requests), ['later']);
  }
  const again = await deliver(after(page, { type: 'retry', id: 'x1' }), () => ok);
  assert.deepEqual(again.requests[0].body.files, ['f1']);
});

test('a message that may be stored is sent again after a reload, even if its files are refused now', async () => {
  const { page } = await deliver(withFile('f1', 10), () => new Promise(() => {}), (now) => now.outbox[0].uploaded);
  const reloaded = { ...page, outbox: [itemsOf(page)[0][1]] };
  const again = await deliver(reloaded, () => ok, undefined, async () => outcomeOf(problem(507, 'The disk is full.')));
  assert.deepEqual(again.page.outbox, []);
});

test('texts that belong to no room wait only for those under the same name', () => {
  const outbox = ['#ops', '#pets'].map((chat) => ({ who: 'ann', chat, conversationId: Number.MAX_SAFE_INTEGER, state: 'waiting' }));
  assert.deepEqual(aheadOf(outbox, outbox[1]), []);
});

test('a refusal after an attempt without an answer says that the message may still arrive', async () => {
  const refusedAfter = async (first) => {
    const answers = (count) => (count === 1 ? first : problem(403, 'muted'));
    const { page } = await deliver(after(firstModel(kept), sent('a')), answers, (now) => now.outbox[0].state === 'rejected');
    return page.outbox[0].reason;
  };
  assert.match(await refusedAfter(problem(504, 'timeout')), /^muted .*may still arrive/);
  assert.equal(await refusedAfter(problem(503, 'no-leader')), 'muted');
});

const discarded = (page) => after(page, { type: 'drop', id: 'x1' });
const reloaded = (page) => ({ ...page, ...withItems({ ...page, outbox: [] }, itemsOf(page), false) });

test('discarding warns only if a request may have reached a node, also after a reload', async (t) => {
  const hasFailed = ({ outbox: [{ state, reason }] }) => state !== 'sending' || reason;
  const failing = async (answer) => (await deliver(after(firstModel(kept), sent('a')), () => answer, hasFailed)).page;
  const silence = { status: 0, data: null, wait: 0 };
  const lost = await failing(silence);
  const limited = await failing(problem(429, 'slow-mode', 60_000));
  navigator.onLine = false;
  t.after(() => delete navigator.onLine);
  const grounded = await failing(silence);
  assert.deepEqual([lost, grounded].map(({ outbox }) => outbox[0].state), ['unknown', 'waiting']);
  for (const page of [lost, reloaded(lost)]) assert.match(discarded(page).notice, /may have arrived/);
  for (const page of [grounded, reloaded(grounded), limited]) assert.equal(discarded(page).notice, '');
});

test('a message that an earlier version has stored may have arrived', () => {
  const page = after(firstModel(kept), sent('a'));
  const [[key, { tried, ...earlier }]] = itemsOf(page);
  assert.match(discarded({ ...page, ...withItems(page, [[key, earlier]], false) }).notice, /may have arrived/);
});
