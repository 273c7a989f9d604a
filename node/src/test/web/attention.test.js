import assert from 'node:assert/strict';
import { test } from 'node:test';
import { run } from './composer/slash.js';
import { parse } from './composer/writing.js';
import { indicators } from './notifications/indicators.js';
import { isQuiet, pauseEnd } from './notifications/levels.js';
import { localTimeWords, proposal } from './notifications/quiet-dialog.js';
import { quietText, windowsOf, windowsWords } from './notifications/schedule.js';
import { isObsolete } from './notifications/shown.js';
import { hasSkipped, missingStart } from './reading/screen.js';
import { roomsLike } from './rooms/directory-dialog.js';
import { FOLDABLE, inOrder, likeliest, nextUnread, sections } from './rooms/sections.js';
import { AT, MEMBER, after, kept, line, receive, sent, shown, snapshot } from './sample.js';
import { calls, firstModel, isBold, visitedRooms } from './state/model.js';
import { update } from './app/update.js';

const ROOMS = ['general', 'ops', 'pets', 'alerts'].map((name) => ({
  name,
  topic: name === 'pets' ? 'Cats and dogs' : '',
}));
const entry = (room, more) => ({
  room,
  joined: true,
  level: 'mentions',
  unread: 0,
  marker: 1000,
  mentions: 0,
  ...more,
});
const item = (messageIndex, index = messageIndex) => ({ index, messageIndex });
const AWAY = { unread: 1, unreadIndexes: [161], marker: 100, mentions: 1, mentionItems: [item(130)] };
const counts = (ops, more) => ({
  cursor: 1000,
  rooms: [entry('general'), entry('alerts'), entry('ops', ops)],
  dms: [],
  activity: 0,
  ...more,
});
const start = (unread, more) =>
  receive(
    { ...firstModel({ ...kept, me: MEMBER }), ...more },
    snapshot({ cursor: 1000, rooms: ROOMS, lines: [], unread }),
  );
const signedIn = (ops, more) => start(counts(ops, more))[0];
const inOps = (index, more) => line(index, { room: 'ops', ...more });
const open = (chat, more) => ({ type: 'open', chat, ...more });
const keys = (chats) => chats.map(({ key }) => key);
const done = ([, commands]) => commands.map((command) => command.do);
const requests = ([, commands]) => commands.flatMap(({ call }) => (call ? `${call.method} ${call.path}` : []));

/** #ops with 61 unread messages, of which the 30th is a mention, before the timeline has shown any. */
function backFromLeave(how) {
  const lines = Array.from({ length: 71 }, (_, at) => inOps(91 + at, at === 39 ? { cause: 'mention' } : {}));
  return after(signedIn(AWAY), open('#ops', how), { type: 'page', chat: '#ops', place: 'latest', lines, more: true });
}
const arrivedAt = (model, from, to) => update(model, shown(from, to, { moved: true, started: model.pane.start }));

test('a mention has its badge although the snapshot has no message of its room', () => {
  const model = signedIn(AWAY);
  assert.deepEqual([calls(model), keys(sections(model).calling)], [1, ['#ops']]);
});

test('a room opens at its first unread message or mention, which is loaded however old it is', () => {
  const startOf = (ops) => missingStart(after(signedIn(ops), open('#ops')), '#ops');
  assert.equal(startOf(AWAY), 101);
  assert.equal(startOf({ ...AWAY, mentionItems: [item(40)] }), 40);
  assert.equal(startOf({ ...AWAY, joined: false }), 130);
  assert.equal(startOf({}), undefined);
  assert.equal(missingStart(backFromLeave(), '#ops'), undefined);
});

test('only what was on the screen is read', () => {
  const [first, commands] = arrivedAt(backFromLeave(), 99, 112);
  assert.deepEqual(commands, [{ do: 'mark-read', chat: '#ops', index: 112 }]);
  assert.deepEqual([first.chats['#ops'].marker, calls(first)], [112, 1]);
  const [scrolled, more] = update(first, shown(113, 161));
  assert.deepEqual([scrolled.chats['#ops'].unread, calls(scrolled), more.length], [0, 0, 1]);
});

test('what a key or the scrollbar skips stays unread until the end is reached', () => {
  const [model, commands] = update(arrivedAt(backFromLeave(), 99, 112)[0], shown(150, 160));
  assert.deepEqual([model.chats['#ops'].marker, calls(model), commands], [112, 1, []]);
});

test('reaching the end reads a room up to its first unseen mention, and the rest once that is read', () => {
  const [model] = arrivedAt(backFromLeave(), 150, 161);
  assert.deepEqual([model.chats['#ops'].marker, calls(model)], [129, 1]);
  const read = after(model, { type: 'unread', ...counts({ ...AWAY, mentions: 0, mentionItems: [] }) });
  assert.equal(arrivedAt(read, 150, 161)[0].chats['#ops'].unread, 0);
});

test('writing at the end, or Esc, reads the room up to its first unseen mention', () => {
  const atEnd = (model) => after(model, { type: 'latest' });
  const markers = (model, message) => update(model, message)[1].flatMap((command) => command.index ?? []);
  const calm = after(atEnd(backFromLeave()), { type: 'unread', ...counts({ ...AWAY, mentions: 0, mentionItems: [] }) });
  const writing = sent('hi', { chat: '#ops', who: 'ann' });
  for (const message of [writing, { type: 'catch-up' }]) {
    assert.deepEqual([markers(calm, message), markers(atEnd(backFromLeave()), message)], [[1000], [129]]);
    assert.equal(after(calm, message).chats['#ops'].unread, 0);
  }
  assert.deepEqual(markers(arrivedAt(backFromLeave(), 99, 112)[0], writing), []);
});

test('the Esc that closes Search reads nothing', () => {
  const searching = after(backFromLeave(), { type: 'set', change: { panel: 'search' } });
  assert.deepEqual(update(searching, { type: 'catch-up' }), [searching, []]);
});

test('no marker passes a mention right before the loaded messages', () => {
  const [called] = receive(signedIn({ joined: false }), ['chat', inOps(1001, { cause: 'mention' })]);
  const waiting = after(called, open('#ops'), { type: 'latest' });
  const [model] = receive(waiting, ['chat', inOps(1002)]);
  assert.deepEqual(arrivedAt(model, 1002, 1002)[1], []);
});

test('no marker passes a mention from before the reader joined', () => {
  const edited = after(backFromLeave(), { type: 'unread', ...counts({ ...AWAY, marker: 140 }) });
  assert.deepEqual(arrivedAt(edited, 140, 150)[1], []);
});

test('a mention in a thread numbers its room, and is counted again when the access ends', () => {
  const model = signedIn({}, { threads: [{ root: 5, id: 'm5', room: 'ops', unread: 3, mentions: 1 }], activity: 2 });
  assert.deepEqual([calls(model), keys(sections(model).calling)], [1, ['#ops']]);
  assert.ok(done(receive(model, ['room_delete', { index: 1001, room: 'ops' }])).includes('unread'));
});

test('nothing is read in a hidden page, or behind the list or a panel of a phone', () => {
  for (const change of [{ visible: false }, { narrow: true, drawer: true }, { narrow: true, panel: 'activity' }])
    assert.deepEqual(arrivedAt({ ...backFromLeave(), ...change }, 99, 112)[1], []);
});

test('a jump reads the mention that it shows, and leaves the messages above unread', () => {
  const [model, commands] = arrivedAt(backFromLeave({ line: inOps(130) }), 125, 135);
  assert.deepEqual(commands, [{ do: 'read-items', chat: '#ops', messages: [130] }]);
  assert.ok(hasSkipped(model, model.chats['#ops'], model.pane));
  assert.deepEqual(update(model, shown(126, 136))[1], []);
  assert.deepEqual(arrivedAt(after(model, { type: 'latest' }), 150, 161)[1], [
    { do: 'mark-read', chat: '#ops', index: 129 },
  ]);
});

test('opening a public room reads the item about being added to it, once', () => {
  for (const lines of [
    [inOps(90), inOps(91)],
    [inOps(90), inOps(140, { user: MEMBER.name, member: true })],
  ]) {
    const added = signedIn({ marker: 0, mentions: 1, firstMention: 130 });
    const opened = after(added, open('#ops'), { type: 'page', chat: '#ops', place: 'latest', lines, more: false });
    const [model, commands] = arrivedAt(opened, 90, lines[1].index);
    assert.deepEqual(commands, [{ do: 'read-items', chat: '#ops', messages: [] }]);
    assert.deepEqual(update(model, shown(90, 90))[1], []);
  }
});

test('a flood of messages is read at its end, and keeps the line above it', () => {
  const [watching] = receive(signedIn({}), ['chat', line(1001)]);
  const flood = Array.from({ length: 50 }, (_, at) => ['chat', line(1002 + at)]);
  const [model] = receive(after(watching, shown(1001, 1001)), ...flood);
  const { unread, newAfter } = arrivedAt(model, 1040, 1051)[0].chats['#general'];
  assert.deepEqual([model.chats['#general'].unread, unread, newAfter], [50, 0, 1001]);
});

test('counts that lack the latest marker or the latest message are brought up to date', () => {
  const [read] = arrivedAt(backFromLeave(), 99, 135);
  assert.equal(calls(after(read, { type: 'unread', ...counts(AWAY), pending: [{ chat: '#ops', index: 135 }] })), 0);
  const [called] = receive(signedIn(AWAY), ['chat', inOps(1005, { cause: 'reply' })]);
  assert.equal(calls(after(called, { type: 'unread', ...counts(AWAY, { cursor: 1004 }) })), 2);
  const counted = after(called, { type: 'unread', ...counts({ ...AWAY, mentions: 2 }, { cursor: 1005 }) });
  assert.equal(calls(counted), 2);
  assert.equal(calls(after(counted, { type: 'unread', ...counts({}, { cursor: 1001 }) })), 2);
});

test('counts from before a marker of another device don’t make a room bold again', () => {
  const events = [
    ['chat', inOps(1001)],
    ['read', { index: 1002, room: 'ops', marker: 1001 }],
  ];
  const [read] = receive(signedIn({}), ...events);
  const late = after(read, { type: 'unread', ...counts({ unread: 1, unreadIndexes: [1001] }, { cursor: 1001 }) });
  assert.equal(late.chats['#ops'].unread, 0);
});

test('whatever may change a number asks the node', () => {
  for (const event of [
    ['read', { room: 'ops', marker: 120, back: true }],
    ['message_delete', { room: 'ops', message: 'm130' }],
    ['message_edit', { room: 'ops', message: 'm130', text: 'never mind' }],
    ['message_edit', { room: 'pets', message: 'm7', text: '@ann', cause: 'mention' }],
    ['room_add', { id: 'room 1', room: 'plans', user: 'bob' }],
    ['room_change', { room: 'ops' }],
    ['preferences', {}],
  ])
    assert.ok(done(receive(signedIn(AWAY), [event[0], { index: 1001, ...event[1] }])).includes('unread'), event[0]);
});

test('an edit notifies only if it adds a mention', () => {
  const edit = { index: 1001, room: 'ops', user: 'bob', message: 'm7', text: '@ann', cause: 'mention' };
  const [model] = receive(signedIn({}), ['message_edit', edit]);
  const answered = (ops) => done(update(model, { type: 'unread', ...counts(ops, { cursor: 1001 }) }));
  assert.deepEqual([answered({ mentions: 1, firstMention: 7 }), answered({})], [['notify'], []]);
});

test('a message that was marked as unread, here or elsewhere, stays unread on the screen', () => {
  const read = after(arrivedAt(backFromLeave(), 99, 112)[0], shown(113, 161));
  const here = update(read, { type: 'mark-unread', chat: '#ops', line: inOps(155) });
  assert.deepEqual(here[1], [{ do: 'mark-unread', chat: '#ops', index: 155 }]);
  for (const [model] of [here, receive(read, ['read', { index: 1001, room: 'ops', marker: 154, back: true }])]) {
    const [later, commands] = update(model, shown(150, 161));
    assert.deepEqual([later.chats['#ops'].unread, commands], [7, []]);
    assert.deepEqual(after(later, open('#general'), open('#ops')).pane.start, { index: 155 });
  }
});

test('the level and the pause decide what notifies, and a mention always has a number', () => {
  const outcome = (level, more, pausedUntil) => {
    const result = receive(signedIn({ level }, { pausedUntil }), ['chat', inOps(1001, { text: '@ann', ...more })]);
    return [done(result).includes('notify'), calls(result[0]), isBold(result[0], result[0].chats['#ops'])];
  };
  const cause = { cause: 'mention' };
  assert.deepEqual(outcome('all'), [true, 0, true]);
  assert.deepEqual(outcome('mentions'), [false, 0, true]);
  assert.deepEqual(outcome('muted'), [false, 0, false]);
  assert.deepEqual(outcome('muted', cause), [true, 1, true]);
  assert.deepEqual(outcome('nothing', cause), [false, 1, true]);
  assert.deepEqual(outcome('all', cause, AT), [false, 1, true]);
});

const SATURDAY_NIGHT = {
  timeZone: 'Europe/Berlin',
  hours: 'sat 22:00-07:00',
  periods: [{ from: 5 * 1440 + 22 * 60, to: 6 * 1440 + 7 * 60 }],
  rooms: [{ room: 'former', conversationId: 7 }],
};

test('quiet hours follow the clock of their zone, past midnight and when it changes', () => {
  const at = (time, more) =>
    isQuiet({ quietHours: { ...SATURDAY_NIGHT, ...more }, now: Date.parse(`2023-${time}:00Z`) });
  const quiet = ['03-25T21:00', '03-25T23:30', '03-26T04:59', '10-28T20:00', '10-29T05:59'];
  const loud = ['03-25T20:59', '03-26T05:00', '10-28T19:59', '10-29T06:00', '10-29T23:30'];
  assert.deepEqual(
    [...quiet, ...loud].filter((time) => at(time)),
    quiet,
  );
  assert.equal(at(quiet[0], { timeZone: 'Mars/Olympus' }), false);
});

test('in quiet hours only a chosen room notifies, also after a rename, and numbers stay', () => {
  const quietHours = { ...SATURDAY_NIGHT, periods: [{ from: 0, to: 7 * 1440 }] };
  const outcome = (conversationId) => {
    const model = { ...signedIn({}, { quietHours }), now: Date.parse(AT) };
    model.chats['#ops'] = { ...model.chats['#ops'], conversationId };
    const result = receive(model, ['chat', inOps(1001, { text: '@ann', cause: 'mention' })]);
    return [done(result).includes('notify'), calls(result[0])];
  };
  assert.deepEqual(
    [outcome(9), outcome(7)],
    [
      [false, 1],
      [true, 1],
    ],
  );
});

test('/quiet proposes a change of what is stored, and at first the zone of the device', () => {
  const model = signedIn({}, { quietHours: SATURDAY_NIGHT });
  const stored = { zone: 'Europe/Berlin', hours: 'sat 22:00-07:00', rooms: ['#former'] };
  assert.deepEqual(proposal(model, 'mon-fri'), { ...stored, hours: 'mon-fri' });
  assert.deepEqual(proposal(model, 'OFF'), { ...stored, hours: '' });
  assert.equal(proposal(signedIn({}), 'off').zone, '');
  assert.deepEqual(proposal(model, 'zone new york'), { ...stored, zone: 'new york' });
  assert.deepEqual(proposal(model, 'allow', '#ops').rooms, ['#former', '#ops']);
  assert.deepEqual(proposal(model, 'deny former', '#ops').rooms, []);
  assert.match(proposal(model, 'allow', '@bob').problem, /^Only rooms/);
  assert.equal(proposal(signedIn({})).zone, Intl.DateTimeFormat().resolvedOptions().timeZone);
});

test('a profile has the local time, even in a zone that the browser lacks', () => {
  const found = { timeZone: 'Mars/Olympus', localTime: '2023-03-25T08:15:00+05:45' };
  assert.match(localTimeWords(found, Date.parse('2023-03-25T02:31:00Z')), /8.16.* \(Mars\/Olympus\)$/);
});

test('a room that isn’t joined is listed for a mention, streamed while it is open, and joined by writing', () => {
  assert.deepEqual(keys(sections(signedIn({})).rooms), ['#general', '#alerts', '#ops']);
  const [called] = receive(signedIn({}), ['chat', line(1001, { room: 'pets', cause: 'mention' })]);
  assert.deepEqual([keys(sections(called).calling), called.chats['#pets'].lines], [['#pets'], []]);
  const visiting = after(called, open('#pets'), sent('hi', { chat: '#pets', who: 'ann', id: 'm1002' }));
  assert.deepEqual(visitedRooms(visiting), ['pets']);
  const written = receive(visiting, ['chat', line(1002, { room: 'pets', user: 'ann' })]);
  assert.deepEqual(requests(written), ['PUT /v1/rooms/pets/members/me']);
  const [streamed] = receive(visiting, ['chat', line(1003, { room: 'pets' })]);
  assert.deepEqual(after(streamed, open('#general'), open('#pets')).chats['#pets'].lines, []);
});

test('what this browser has muted or hidden moves to the account once, and no private room is left', () => {
  const local = { muted: { '#alerts': true }, closed: { '#ops': true } };
  const moving = start(counts({}), local);
  assert.deepEqual(requests(moving), ['DELETE /v1/rooms/ops/members/me', 'PUT /v1/rooms/alerts/notifications']);
  const stored = (chat, part) => ({ type: 'preferred', chat, index: 1001, local: part });
  const model = after(moving[0], stored('#ops', 'closed'), stored('#alerts', 'muted'));
  assert.deepEqual([model.muted, model.closed, model.chats['#alerts'].level], [{}, {}, 'muted']);
  const closed = after(signedIn({}), { type: 'rooms', rooms: [{ name: 'ops', private: true }] });
  const hidden = update(closed, { type: 'kept', kept: { closed: local.closed } });
  assert.deepEqual(requests(hidden), ['PUT /v1/rooms/ops/notifications']);
});

test('folded sections keep what is open, unread or unsent, and Ctrl K still offers the rest', () => {
  const folded = { ...signedIn({ starred: true }), folded: FOLDABLE };
  assert.deepEqual([keys(inOrder(folded)), sections(folded).hasStarred], [['#general'], true]);
  assert.deepEqual(keys(likeliest(folded)), ['#ops', '#alerts']);
  assert.deepEqual(keys(inOrder(after(folded, open('#alerts')))), ['#alerts']);
  assert.deepEqual(keys(inOrder(after(folded, { type: 'draft', chat: '#ops', text: 'so' }))), ['#ops', '#general']);
  const news = ['chat', inOps(1001)];
  assert.deepEqual(keys(inOrder(receive(folded, news)[0])), ['#ops', '#general']);
  const muted = { ...signedIn({ level: 'muted' }), folded: FOLDABLE };
  assert.deepEqual(keys(inOrder(receive(muted, news)[0])), ['#general']);
});

test('numbers come first for next unread and Ctrl K, and the open conversation keeps its place', () => {
  const [model] = receive(signedIn(AWAY), ['chat', line(1001, { room: 'alerts' })]);
  assert.deepEqual([nextUnread(model).key, keys(likeliest(model))], ['#ops', ['#ops', '#alerts']]);
  const read = after(model, open('#ops'), { type: 'mark-read', chat: '#ops' });
  assert.deepEqual([keys(sections(read).calling), nextUnread(read).key], [['#ops'], '#alerts']);
  assert.deepEqual(sections(after(read, open('#alerts'))).calling, []);
  assert.deepEqual(keys(roomsLike(model, 'DOGS cat')), ['#pets']);
});

test('a link to a message waits until the reader has signed in', () => {
  const guest = after(firstModel({ ...kept, me: null }), { type: 'link', index: 130 });
  const asked = after(receive(guest, snapshot())[0], { type: 'message-found', index: 130 });
  assert.equal(asked.dialog.kind, 'sign-in');
  const [member, commands] = receive(after(asked, { type: 'become', me: MEMBER }), snapshot({ unread: counts({}) }));
  assert.deepEqual(commands.at(-1), { do: 'find-message', index: 130 });
  const { pane, linked } = after(member, { type: 'message-found', index: 130, message: inOps(130) });
  assert.deepEqual([pane.chat, pane.jump, linked], ['#ops', { id: 'm130' }, 0]);
  assert.match(after(member, { type: 'message-found', index: 130 }).notice, /deleted, or you can’t read/);
});

test('commands change the account, or say what is wrong', () => {
  const type = (text) => {
    let result = [after(signedIn({}), open('#ops')), []];
    const dispatch = (message) => void (result = update(result[0], message));
    return (
      run(parse(text), result[0], { dispatch, open() {}, set() {} }) || requests(result).join() || done(result).join()
    );
  };
  assert.equal(type('/join #pets'), 'PUT /v1/rooms/pets/members/me');
  assert.equal(type('/leave'), 'DELETE /v1/rooms/ops/members/me');
  assert.equal(type('/star'), 'PUT /v1/rooms/ops/star');
  assert.equal(type('/mute'), 'PUT /v1/rooms/ops/notifications');
  assert.equal(type('/notify ALL'), 'PUT /v1/rooms/ops/notifications');
  assert.equal(type('/read all'), 'mark-all-read');
  assert.equal(type('/pause off'), 'pause');
  for (const wrong of ['/notify loud', '/read everything', '/pause 2 years']) assert.match(type(wrong), /^Write /);
  assert.match(type('/leave general'), /Nobody can leave/);
});

test('a pause ends after a duration, at a time or on a date, within a year', () => {
  const local = (text) => new Date(text).toISOString();
  const end = (text) => pauseEnd(text, new Date('2027-01-04T12:00').getTime());
  assert.deepEqual(
    ['2h', '17:00', '9:00', '2027-02-01'].map(end),
    ['2027-01-04T14:00', '2027-01-04T17:00', '2027-01-05T09:00', '2027-02-01T00:00'].map(local),
  );
  for (const wrong of ['0m', '53w', '25:00', '2027-02-30', '2026-12-01', '2027', '1M'])
    assert.equal(end(wrong), '', wrong);
});

const notified = (index, more) => ({ tag: '#ops', chat: '#ops', line: { id: `m${index}`, index }, ...more });

test('a notification stays until its message is read, even if later ones are not', () => {
  assert.equal(isObsolete(signedIn(AWAY), notified(130)), false);
  assert.equal(isObsolete(signedIn({ ...AWAY, marker: 140 }), notified(130)), false);
  assert.equal(isObsolete(signedIn({ unread: 1, unreadIndexes: [161], marker: 129 }), notified(130)), false);
  assert.equal(isObsolete(signedIn({ unread: 1, unreadIndexes: [161], marker: 130 }), notified(130)), true);
  assert.equal(isObsolete(after(signedIn(AWAY), { type: 'become', me: null }), notified(130)), true);
});

test('a push that is ahead of the page stays', () => {
  for (const one of [notified(1001), notified(1001, { thread: 'm1' }), notified(1, { reminder: 1001 })]) {
    assert.equal(isObsolete(signedIn({}), one), false);
    assert.equal(isObsolete(firstModel({ ...kept, me: MEMBER }), one), false);
  }
});

test('reading a room leaves the notifications of its threads and reminders', () => {
  const unread = { activity: 2, threads: [{ root: 1, id: 'm1', room: 'ops', unread: 1, mentions: 0 }] };
  for (const one of [notified(130, { thread: 'm1' }), notified(1, { reminder: 130 })]) {
    assert.deepEqual([isObsolete(signedIn({}, unread), one), isObsolete(signedIn({}), one)], [false, true]);
  }
});

test('the title of a hidden page changes without a frame or a timer', (t) => {
  globalThis.navigator ??= {};
  globalThis.document = { querySelector() {} };
  globalThis.addEventListener ??= () => {};
  t.after(() => delete globalThis.document);
  indicators(() => ({ ...signedIn(AWAY), visible: false }))();
  assert.equal(globalThis.document.title, '(1) #general – DChat');
});

test('notifications during office hours leave every night quiet', () => {
  assert.equal(
    quietText([{ days: [0, 1, 2, 3, 4], from: '09:00', to: '18:00' }]),
    'mon tue wed thu fri 00:00-09:00; mon tue wed thu fri 18:00-00:00; sat sun all day',
  );
  assert.equal(quietText([{ days: [0, 1, 2, 3, 4, 5, 6], from: '00:00', to: '00:00' }]), '');
});

test('a night shift on Sunday ends on Monday', () => {
  const shift = [{ days: [6], from: '22:00', to: '06:00' }];
  assert.equal(quietText(shift), 'mon 06:00-00:00; tue wed thu fri sat all day; sun 00:00-22:00');
  assert.equal(windowsWords(shift), 'You are notified Mon 00:00–06:00; Sun 22:00–24:00.');
});

test('stored hours show their gap after Sunday', () => {
  const periods = [
    [18, 33],
    [42, 57],
    [66, 81],
    [90, 105],
    [114, 168],
  ].map(([from, to]) => ({ from: from * 60, to: to * 60 }));
  assert.equal(windowsWords(windowsOf(periods)), 'You are notified Mon 00:00–18:00; Tue, Wed, Thu, Fri 09:00–18:00.');
});

test('a new room is not marked as read until the counts say whether the reader is in it', () => {
  const created = ['room_add', { index: 1001, id: 'c1', room: 'plans', user: 'bob', member: true }];
  const inPlans = (index) => ['chat', line(index, { room: 'plans' })];
  const [missed] = receive({ ...signedIn(), visible: true }, created, inPlans(1002));
  const [model, onArrival] = receive(after(missed, open('#plans')), inPlans(1003));
  const [, onShown] = update(model, shown(1003, 1003));
  const markers = [...onArrival, ...onShown].filter((command) => command.do === 'mark-read');
  assert.deepEqual(markers, []);
});

test('a room whose messages come before the event that adds the reader is not marked as read yet', () => {
  const [model] = receive({ ...signedIn(), visible: true }, ['chat', line(1002, { room: 'plans' })]);
  const opened = after(model, open('#plans'));
  assert.deepEqual(update(opened, shown(1002, 1002, { started: opened.pane.start }))[1], []);
});

test('an open room that another device leaves is read again, because the stream has skipped its edits', () => {
  const page = { type: 'page', chat: '#ops', place: 'latest', lines: [inOps(900)], more: false };
  const reading = after(signedIn(), open('#ops'), page);
  const [model, commands] = update(reading, { type: 'unread', ...counts({ joined: false }, { cursor: 1005 }) });
  assert.deepEqual([model.chats['#ops'].lines, commands], [[], [{ do: 'open', chat: '#ops' }]]);
});

test('an empty direct conversation loses its star and its level when another device removes them', () => {
  const chosen = { user: 'bob', conversationId: -7, unread: 0, lastIndex: 0, starred: true, level: 'muted' };
  const model = signedIn({}, { dms: [chosen] });
  assert.deepEqual([model.chats['@bob'].starred, model.chats['@bob'].level], [true, 'muted']);
  const [later, commands] = update(model, { type: 'unread', ...counts({}) });
  assert.deepEqual([later.chats['@bob'].starred, later.chats['@bob'].level, commands], [undefined, undefined, []]);
});
