import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { PEOPLE } from './accounts/directory.js';
import { ExpiryNote } from './accounts/expiry.js';
import { effects } from './app/effects.js';
import { update } from './app/update.js';
import { questionFor } from './composer/audience.js';
import { offerFor } from './composer/offers.js';
import { run } from './composer/slash.js';
import { parse } from './composer/writing.js';
import { drawLine } from './messages/row.js';
import { isObsolete } from './notifications/shown.js';
import { requests } from './page/requests.js';
import { takenWords } from './paging/commands.js';
import { GROUPS, PAGES, openPages, pagingGroups } from './paging/pages.js';
import { OnCallNote, PageBar, PagesPanel, takeButton } from './paging/views.js';
import { AT, MEMBER, after, line, opened, receive, snapshot, withLoader, wordsIn } from './sample.js';
import { withChat } from './state/model.js';
import { withThread } from './state/panes.js';
import { hasNew, isFollowing } from './threads/threads.js';

globalThis.location = { origin: 'https://chat.test' };

const ONCALL = { name: 'oncall', members: ['ann'], paging: { every: 300, then: 'backup' } };
const loaded = (path, data, applied) => ({ type: 'loaded', path, answer: { ok: true, data, applied } });
const people = (paging) => loaded(PEOPLE, { people: [], paging });
const member = (groups = [ONCALL]) =>
  after(opened({ me: MEMBER }), people(groups.length > 0), loaded(GROUPS, { groups }));
const called = { cause: 'group', paged: true };

const paging = (index, more) =>
  line(index, { text: '@oncall disk full', page: { id: index, state: 'waiting' }, threadVersion: index, ...more });
/** A reply by the cluster in the thread of message 5, whose page is in this state afterwards. */
function reply(index, state, more) {
  const root = { index: 5, user: 'bob', text: '@oncall disk full', threadVersion: index };
  if (state) root.page = { id: 5, state };
  return ['chat', line(index, { user: 'dchat', member: true, text: 'No answer.', thread: 'm5', root, ...more })];
}
const listing = (model, pages, applied = 9) => after(model, loaded(PAGES, { pages, more: false }, applied));
const entry = (id, room, mine) => ({ id, state: 'waiting', mine, called: mine, message: paging(id, { room }) });
const done = (what, model, ...events) => receive(model, ...events)[1].filter((command) => command.do === what);

const SILENCED = {
  'the level "nothing"': (model) => withChat(model, '#general', { level: 'nothing' }),
  'a pause': (model) => ({ ...model, pausedUntil: '2999-01-01T00:00:00Z' }),
  'quiet hours': (model) => ({
    ...model,
    quietHours: { hours: 'always', timeZone: 'UTC', rooms: [], periods: [{ from: 0, to: 7 * 24 * 60 }] },
  }),
};

for (const [name, silence] of Object.entries(SILENCED)) {
  test(`a page and its rounds pass ${name}, and other mentions don't`, () => {
    const events = [
      ['chat', paging(5, called)],
      reply(6, 'waiting', { round: true, ...called }),
      reply(7, 'waiting', { user: 'bob', cause: 'mention' }),
    ];
    const shown = done('notify', silence(member()), ...events).map(({ id, page, text }) => [id, page, text]);
    assert.deepEqual(shown, [
      ['m5', 5, '@oncall disk full'],
      ['m6', 5, '@oncall disk full'],
    ]);
  });
}

test('of rounds and notices, only the notice in the room notifies others, and only at the level "all"', () => {
  const inThread = [reply(6, 'waiting', { round: true }), reply(7, 'unanswered', { pageNotice: true })];
  const inRoom = reply(8, 'unanswered', { pageNotice: true, alsoInRoom: true });
  const notified = (level) =>
    done('notify', withChat(member(), '#general', { level }), ...inThread, inRoom).map(({ id }) => id);
  assert.deepEqual(notified('all'), ['m8']);
  assert.deepEqual(notified('mentions'), []);
});

test('an alarm has its own header, and so has what follows a page’s badges', () => {
  const own = (index, more) => line(index, { user: 'dchat', member: true, ...more });
  const notice = reply(6, 'taken', { pageNotice: true, alsoInRoom: true })[1];
  const round = (index) => reply(index, 'waiting', { round: true })[1];
  const follows = (before, next) =>
    drawLine(next, before, MEMBER, { model: member() }, { current: () => '#general' }).props.class.includes('follows');
  assert.equal(follows(own(6), own(7, { state: 'firing' })), false);
  assert.equal(follows(notice, own(7)), false);
  assert.equal(follows(own(6), own(7)), true);
  assert.equal(follows(round(6), round(7)), true);
});

test('rounds and notices aren’t new replies', () => {
  const root = paging(5, { following: true });
  function isNewAfter(more) {
    const event = reply(6, 'waiting', more);
    Object.assign(event[1].root, { replies: 1, lastReply: 6 });
    return hasNew(receive(member(), ['chat', root], event)[0], root);
  }
  assert.deepEqual([{ round: true }, { pageNotice: true }, { user: 'bob' }].map(isNewAfter), [false, false, true]);
});

test('a round that is read after the answer doesn’t notify', () => {
  for (const state of ['taken', undefined])
    assert.deepEqual(done('notify', member(), reply(6, state, { round: true, ...called })), []);
});

test('a replayed call of an earlier page doesn’t ring for a newer one', () => {
  const round = reply(6, 'waiting', { round: true, ...called });
  round[1].root.page.id = 8;
  assert.deepEqual(done('notify', member(), round), []);
});

test('groups are read unasked only by members of a chat with paging', () => {
  const commands = (model, paging) => update(model, people(paging))[1];
  assert.deepEqual(commands(member([]), true), [{ do: 'groups' }]);
  assert.deepEqual(commands(member([])), []);
  assert.deepEqual(commands(opened(), true), []);
  assert.deepEqual(commands(member()), [{ do: 'groups' }], 'paging has been turned off');
});

test('the paging groups stay known after a failed request', () => {
  const failed = { type: 'loaded', path: GROUPS, answer: { ok: false, reason: 'No.' } };
  assert.deepEqual(
    pagingGroups(after(member(), failed)).map(({ name }) => name),
    ['oncall'],
  );
});

test('an edit of the message that paged doesn’t pass a pause', () => {
  const edit = { ...paging(5, called), index: 6, message: 'm5' };
  const [model] = receive(SILENCED['a pause'](member()), ['message_edit', edit]);
  const rooms = [{ room: 'general', joined: true, mentions: 1, unread: 1, unreadIndexes: [5] }];
  const counts = { type: 'unread', cursor: 6, rooms, dms: [], activity: 0, pausedUntil: model.pausedUntil };
  assert.deepEqual(update(model, counts)[1], []);
});

test('a page’s notification outlasts reading and an older list, and goes with the page', () => {
  const shown = { tag: 'page 5', chat: '#general', line: { id: 'm6', index: 6 }, thread: 'm5', page: 5 };
  const [waiting] = receive(member(), reply(6, 'waiting', { round: true, ...called }));
  assert.equal(isObsolete({ ...waiting, countedAt: 6 }, shown), false);
  assert.equal(isObsolete(listing(waiting, [], 4), shown), false);
  assert.equal(isObsolete(receive(waiting, reply(7, 'unanswered'))[0], shown), false);
  assert.equal(isObsolete(listing(member(), [], 7), shown), true);
  for (const state of ['taken', undefined]) assert.equal(isObsolete(receive(waiting, reply(7, state))[0], shown), true);
});

test('a list that arrives after the answer doesn’t bring the page back', () => {
  const [model] = receive(member(), reply(6, 'taken'));
  assert.deepEqual(openPages(listing(model, [entry(5, 'general', true)])), []);
});

test('the list is requested for news, and never in a chat without paging', () => {
  const others = [['preferences', { index: 3 }], ['chat', line(4)], snapshot()];
  assert.equal(done('pages', member([]), ...others).length, 0);
  assert.equal(done('pages', member(), ...others).length, 2);
  assert.equal(done('pages', member([]), ['chat', paging(5, called)]).length, 1);
  const known = listing(member(), []);
  assert.equal(done('pages', known, reply(6, 'waiting', { round: true })).length, 0);
  assert.equal(done('pages', known, reply(6, 'waiting', { round: true, ...called })).length, 1);
  assert.deepEqual(update(known, loaded(GROUPS, { groups: [{ ...ONCALL, members: [] }] }))[1], [{ do: 'pages' }]);
});

test('a page that doesn’t call the reader is looked up only for the open panel', () => {
  const others = { ...ONCALL, members: ['bob'] };
  const reads = (model) => done('pages', model, ['chat', paging(5)]).length;
  assert.equal(reads(member([others])), 0);
  assert.equal(reads({ ...member([others]), panel: 'pages' }), 1);
  assert.equal(reads(member([others, { name: 'backup', members: ['ann'] }])), 0);
});

test('a storm of 2,000 pages in 100 seconds causes few requests', async ({ mock }) => {
  globalThis.navigator ??= {};
  mock.timers.enable({ apis: ['setTimeout', 'Date'] });
  for (const mine of [true, false]) {
    let [model, sent] = [member(), 0];
    const pages = [];
    const nodes = { ask: async (_, path) => ++sent && answer(pages, path) };
    const dispatch = (message) => (model = after(model, message));
    const perform = effects(withLoader({ nodes, model: () => model, dispatch }));
    for (const page of many(2000, 10, mine)) {
      pages.push(page);
      done('pages', model, ['chat', { ...page.message, ...(mine && called) }]).forEach(perform);
      mock.timers.tick(50);
      await new Promise(setImmediate);
    }
    assert.ok(mine ? sent > 0 && sent <= 50 : sent === 0, `${sent} requests`);
  }
});

test('the bar shows only the pages of the reader’s groups', () => {
  const bar = (...pages) => wordsIn(PageBar({ model: listing(member(), pages), actions: {} }));
  assert.equal(bar(entry(5, 'general', false)), '');
  assert.match(bar(entry(5, 'ops', true), entry(6, 'ops', false)), /#ops.*disk full.*on it/);
  assert.match(bar(entry(5, 'ops', true), entry(6, 'ops', true)), /2 pages/);
});

/** Lists these pages as a node does. */
function answer(pages, path) {
  const { pathname, searchParams: asked } = new URL(path, 'http://node');
  const isHistory = pathname.endsWith('history');
  const found = pages
    .filter(({ state, called }) => (isHistory || state === 'waiting') && (called || !asked.has('called')))
    .filter(({ id }) => id < (asked.get('before') ?? Infinity))
    .sort((a, b) => b.id - a.id);
  const limit = Number(asked.get('limit') ?? 100);
  return { status: 200, data: { pages: found.slice(0, limit), more: found.length > limit } };
}

/** Types a command in #general. Returns the ids that it takes, the paths that it reads, and the model afterwards. */
async function typing(typed, pages, { model = member(), onTake = () => {} } = {}) {
  const [taken, reads] = [[], []];
  async function ask(method, path, { body }) {
    if (method === 'GET') return reads.push(path) && answer(pages, path);
    assert.ok(body.pages.length <= 500);
    taken.push(...body.pages);
    const refusal = onTake();
    return (
      refusal ?? { status: 200, data: { pages: body.pages.map((id) => ({ id, state: 'taken', takenBy: 'ann' })) } }
    );
  }
  const dispatch = (message) => (model = after(model, message));
  const world = withLoader({ nodes: { ask }, model: () => model, dispatch });
  const set = (change) => dispatch({ type: 'set', change });
  const refusal = run(parse(typed), model, { ...requests(world), model: () => model, set });
  await new Promise(setImmediate);
  return { taken, reads, model, said: refusal || model.notice };
}

/** @param {string} whose as in take.json */
function pageFor(id, room, whose) {
  const [, takenBy] = whose.match(/^taken by (.*)/) ?? [];
  const page = takenBy ? { id, state: 'taken', takenBy } : { id, state: 'waiting' };
  if (['resolved', 'firing'].includes(whose)) return { id, message: { ...line(id), state: whose } };
  if (whose === 'stopped') return { id, message: line(id) };
  const times = { startedAt: AT, ...(takenBy && { takenAt: AT }) };
  return { ...page, ...times, mine: whose !== 'other', called: whose === 'mine', message: paging(id, { room, page }) };
}

function inThread(root, lines = []) {
  const model = after(member(), { type: 'open', chat: '#general', thread: root.id });
  return withThread(model, { root, lines });
}

const { cases } = JSON.parse(readFileSync(`${process.env.EXAMPLES}/take.json`, 'utf8'));
for (const { name, thread, here, elsewhere, does, says } of cases) {
  test(`/take with ${name}`, async () => {
    const pages = [
      ...(thread && thread !== 'none' ? [pageFor(5, 'general', thread)] : []),
      ...here.map((whose, at) => pageFor(10 + at, 'general', whose)),
      ...elsewhere.map((whose, at) => pageFor(20 + at, 'ops', whose)),
    ];
    const notices = thread === 'stopped' ? [{ ...line(6), pageNotice: true }] : [];
    const model = thread && inThread(thread === 'none' ? line(5) : pages[0].message, notices);
    const { taken, said, model: next } = await typing('/take', pages, { model });
    const ids = {
      'take thread': [5],
      'take here': [10 + here.indexOf('mine')],
      'take elsewhere': [20 + elsewhere.indexOf('mine')],
    };
    assert.deepEqual(taken, ids[does] ?? []);
    assert.equal(next.panel === 'pages', ['ask', 'explain'].includes(does));
    const words = {
      ask: /\/take all/,
      'name rob': /\brob has/,
      nothing: /^No page is calling you\.$/,
      explain: RegExp(says),
    };
    assert.match(said, words[does] ?? /^You have taken the page/);
  });
}

test('/take all leaves a page that hasn’t called the second group yet', async () => {
  const { taken } = await typing('/take all', [pageFor(5, 'ops', 'mine'), pageFor(6, 'ops', 'not yet')]);
  assert.deepEqual(taken, [5]);
});

test('/take names the taker only of the page that ended last', async () => {
  const [earlier, later] = ['2026-11-20T13:00:00Z', '2026-11-20T14:00:00Z'];
  const robs = (takenAt) => ({ ...pageFor(5, 'ops', 'taken by rob'), takenAt });
  const own = { ...pageFor(6, 'ops', 'taken by ann'), takenAt: '2026-11-20T13:30:00Z' };
  const resolved = { ...pageFor(7, 'ops', 'mine'), state: 'resolved', resolvedAt: later };
  const namesRob = async (...pages) => /rob/.test((await typing('/take', pages)).said);
  assert.equal(await namesRob(robs(later), own), true);
  assert.equal(await namesRob(robs(earlier), own), false);
  assert.equal(await namesRob(robs(earlier), resolved), false);
  assert.equal(await namesRob({ ...robs(later), mine: false }), false);
});

test('/take leaves another group’s page that is only highlighted', async () => {
  const [shown] = receive(member(), ['chat', paging(5)]);
  const model = { ...shown, pane: { ...shown.pane, jump: { id: 'm5' }, top: 0, bottom: 9 } };
  assert.deepEqual((await typing('/take', [entry(5, 'general', false)], { model })).taken, []);
});

test('/take takes no other page while a taken one is highlighted', async () => {
  const [shown] = receive(member(), ['chat', paging(5, { page: { id: 5, state: 'taken', takenBy: 'rob' } })]);
  const model = { ...shown, pane: { ...shown.pane, jump: { id: 'm5' }, top: 0, bottom: 9 } };
  const { taken, said } = await typing('/take', [entry(6, 'ops', true)], { model });
  assert.deepEqual([taken, said], [[], 'rob has already taken this page.']);
});

const many = (count, from, mine) => Array.from({ length: count }, (_, at) => entry(from + at, 'ops', mine));

test('hundreds of other groups’ pages hide none of the reader’s', async () => {
  const pages = [entry(5, 'general', true), ...many(520, 10, false)];
  for (const typed of ['/take', '/take all']) {
    const { taken, model } = await typing(typed, pages);
    assert.deepEqual(taken, [5]);
    assert.match(wordsIn(PageBar({ model, actions: {} })), /#general.*disk full/);
    assert.match(wordsIn(PagesPanel({ model, actions: {} })), /^For your groups #general/);
  }
});

test('/take all takes 2,000 pages, but none that starts meanwhile', async () => {
  const pages = many(2000, 10, true);
  const onTake = () => void pages.push(entry(10 + pages.length, 'ops', true));
  const { taken, said } = await typing('/take all', pages, { onTake });
  assert.deepEqual([new Set(taken).size, Math.max(...taken), said], [2000, 2009, 'You have taken 2000 pages.']);
});

test('in a storm, the bar doesn’t understate it, and the panel stays short', async () => {
  const { model } = await typing('/take', many(2000, 10, true));
  assert.match(wordsIn(PageBar({ model, actions: {} })), /^500\+ pages/);
  assert.equal(wordsIn(PagesPanel({ model, actions: {} })).match(/on it/g).length, 50);
});

test('a refusal to take shows the node’s reason', async () => {
  const onTake = () => ({ status: 403, data: { detail: 'You are muted.' } });
  const { model, said } = await typing('/take', [entry(5, 'general', true)], { onTake });
  assert.deepEqual([model.problem, said], ['You are muted.', '']);
});

test('a limited account gets the button only for its own pages', () => {
  const model = after(member(), loaded(PEOPLE, { people: [{ name: 'ann', limited: true }], paging: true }));
  const button = (model) => wordsIn(takeButton({ model, actions: {} }, { id: 5, state: 'waiting' }));
  assert.equal(button(model), '');
  assert.match(button(listing(model, [entry(5, 'general', true)])), /on it/);
  assert.match(button(member()), /on it/);
});

test('"no page is waiting" goes when one calls', async () => {
  const { model, said } = await typing('/take', []);
  assert.match(said, /^No page/);
  assert.equal(receive(model, ['chat', paging(7, called)])[0].notice, '');
});

test('a new call ends a confirmation', () => {
  const noticeAfter = (notice) =>
    receive({ ...member(), notice, takenNotice: 'Yours.' }, ['chat', paging(7, called)])[0].notice;
  assert.deepEqual(['Yours.', 'Link copied.'].map(noticeAfter), ['', 'Link copied.']);
});

test('a later alert of a waiting page becomes the text of the bar and of the rounds', () => {
  const news = reply(6, 'waiting', { user: 'alerts', member: false, text: 'db down', ...called });
  const known = listing(member(), [entry(5, 'ops', true)]);
  assert.equal(done('pages', known, news).length, 1);
  const model = listing(known, [{ ...entry(5, 'ops', true), message: news[1] }]);
  assert.match(wordsIn(PageBar({ model, actions: {} })), /db down/);
  assert.equal(done('notify', model, reply(7, 'waiting', { round: true, ...called }))[0].text, 'db down');
});

test('a call, a round and an all-clear make nobody follow the thread, but a mention does', () => {
  function follows(more, state) {
    const event = reply(6, 'waiting', { cause: 'group', ...more });
    event[1].root.state = state;
    return isFollowing(receive(member(), event)[0], paging(5));
  }
  assert.deepEqual(
    [follows(called), follows({ round: true, ...called }), follows({}, 'resolved')],
    [false, false, false],
  );
  assert.deepEqual([follows({}), follows({ cause: 'mention' }, 'firing')], [true, true]);
});

test('pages are read if the groups arrive before the people', () => {
  const early = after(opened({ me: MEMBER }), loaded(GROUPS, { groups: [ONCALL] }));
  assert.deepEqual(update(early, people(true))[1], [{ do: 'groups' }, { do: 'pages' }]);
});

test('/take asks a node unless the chat is known to have no paging', async () => {
  const start = opened({ me: MEMBER });
  const reads = async (model) => (await typing('/take', [], { model })).reads.includes(PAGES);
  const models = [start, after(start, people(true)), after(start, people())];
  assert.deepEqual(await Promise.all(models.map(reads)), [true, true, false]);
});

test('the answer names who was faster', () => {
  const [bob, ann] = ['bob', 'ann'].map((takenBy) => ({ state: 'taken', takenBy }));
  assert.match(takenWords(member(), 1, [bob]), /^bob has already/);
  assert.match(takenWords(member(), 1, [{ state: 'waiting' }]), /can’t/);
  assert.match(takenWords(member(), 3, [bob, ann]), /1 of 3/);
});

test('people in a paging group or its second group learn that pages get through', () => {
  const note = (...groups) => wordsIn(OnCallNote({ model: member(groups) }));
  const others = { ...ONCALL, members: ['bob'] };
  assert.match(note(ONCALL), /@oncall/);
  assert.match(note(others, { name: 'backup', members: ['ann'] }), /@oncall/);
  assert.equal(note(others, { name: 'lunch', members: ['ann'] }), '');
});

test('the question names the groups that the node lists, and a large audience too', () => {
  const question = questionFor({ notified: 30, pages: ['oncall'] });
  assert.equal(question.reason, 'This pages @oncall until somebody takes it. This notifies 30 people.');
  assert.equal(questionFor({ notified: 1 }).reason, '');
});

test('the question names those who will be called, or says that nobody will be', () => {
  const ask = (...called) => questionFor({ notified: 2, pages: ['oncall'], called });
  assert.equal(ask('ann', 'bob').reason, 'This pages @oncall until somebody takes it. It calls ann, bob.');
  assert.match(ask(...'abcdefg').reason, /It calls a, b, c, d, e and 2 more\.$/);
  assert.deepEqual(ask(), { reason: 'This pages @oncall, but nobody will be called.', takesEnter: false });
});

test('Enter confirms a large audience, but not a page', async () => {
  Object.assign(globalThis, { CSS: { supports: () => true }, matchMedia: () => ({ matches: false }) });
  const { Composer } = await import('./composer/composer.js');
  function confirms(audience) {
    const question = { ...(audience && questionFor(audience)), reason: 'Other words.' };
    const model = { ...member(), outbox: [{ id: 'x', chat: '#general', who: 'ann', state: 'asking', ...question }] };
    const sent = [];
    const actions = { attached: () => [], dispatch: ({ type }) => sent.push(type) };
    const props = { model, pane: model.pane, chat: model.chats['#general'], actions };
    const completion = { takes: () => false, isInCode: () => false };
    const enter = { key: 'Enter', currentTarget: { value: '' }, preventDefault() {} };
    Composer.prototype.key.call({ props, state: {}, completion, followCursor() {}, send() {} }, enter);
    return sent.includes('confirm');
  }
  assert.equal(confirms({ notified: 30 }), true);
  assert.equal(confirms({ notified: 30, pages: ['oncall'] }), false);
  assert.equal(confirms(null), false, 'a stored question without the field may be about a page');
});

test('the commands of paging complete last', () => {
  const first = (begun) => offerFor(member(), begun, '#general').values[0];
  assert.deepEqual(['/t', '/pa', '/ta', '/pag'].map(first), ['threads', 'part', 'take', 'pages']);
});

test('the offer to sign in again appears at the node’s time, until it is dismissed', () => {
  const session = { warnAt: '2027-03-14T12:00:00Z', expiresAt: '2027-03-17T12:00:00Z' };
  const model = after(member(), loaded('/v1/accounts/me', { session }));
  const note = (more) => wordsIn(ExpiryNote({ model: { ...model, ...more }, actions: {} }));
  const now = Date.parse(session.warnAt);
  assert.match(note({ now }), /Sign in again/);
  for (const more of [{ now: now - 1 }, { now, dismissedExpiry: session.expiresAt }, { now, data: {} }])
    assert.equal(note(more), '');
});
