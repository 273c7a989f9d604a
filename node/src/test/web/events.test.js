import assert from 'node:assert/strict';
import { test } from 'node:test';
import { calls, conversations, firstModel, hasUnread, isModerator } from './state/model.js';
import { AT, MEMBER, after, kept, line, opened, receive, sent, shown, snapshot, texts } from './sample.js';
import { update } from './app/update.js';

test('a line that arrives again appears once', () => {
  const [model] = receive(opened(), ['chat', line(3)], ['chat', line(3)], ['chat', line(2)]);
  assert.deepEqual(texts(model), ['line 1', 'line 2', 'line 3']);
});

test('messages on screen are marked as read, and all others are counted', () => {
  const [arrived] = receive(opened(), ['chat', line(3)], ['chat', line(4, { room: 'ops' })]);
  const [model, commands] = update(arrived, shown(1, 3));
  assert.equal(model.chats['#general'].unread, 0);
  assert.equal(model.chats['#ops'].unread, 1);
  assert.deepEqual(commands, [{ do: 'mark-read', chat: '#general', index: 3, calm: true }]);
});

test('messages that arrive while the page is hidden begin below a marker', () => {
  const hidden = update(opened(), { type: 'visible', visible: false })[0];
  const [model] = receive(hidden, ['chat', line(3)], ['chat', line(4)]);
  assert.equal(model.chats['#general'].newAfter, 2);
  const [back] = update(after(model, shown(1, 4)), { type: 'visible', visible: true });
  assert.equal(back.chats['#general'].unread, 0);
  assert.equal(back.chats['#general'].newAfter, 2);
});

test('a mention notifies the reader, but never in their own message', () => {
  const [, commands] = receive(opened(), ['chat', line(3, { room: 'ops', text: 'hey @ann' })], ['chat', line(4, { room: 'ops', user: 'ann', text: '@ann' })]);
  assert.deepEqual(commands.map((command) => command.do), ['notify']);
});

test('a message leaves the outbox when the event stream has it', () => {
  const model = after(opened(), sent('line 3', { id: 'm3' }));
  assert.equal(model.outbox.length, 1);
  assert.deepEqual(receive(model, ['chat', line(3, { user: 'ann' })])[0].outbox, []);
});

test('a reader who has scrolled far up gets the missing lines without a gap', () => {
  const away = { ...opened(), chats: { '#general': { ...opened().chats['#general'], live: false } } };
  const [missed] = receive(away, ['chat', line(9)]);
  assert.deepEqual(texts(missed), ['line 1', 'line 2']);
  const [whole, commands] = update(missed, { type: 'page', chat: '#general', place: 'after', lines: [line(3)], more: false, since: 3 });
  assert.deepEqual([texts(whole).slice(2), whole.chats['#general'].live, commands], [['line 3', 'line 9'], true, []]);
});

test('edits, deletions and reactions that overtake a page are replayed on it, also if it has them already', () => {
  const about = (index, message, more) => ({ index, room: 'ops', user: 'bob', message, ...more });
  const [model] = receive(opened(), ['message_edit', about(5, 'm3', { text: 'meet at 5' })], ['message_delete', about(6, 'm4')], ['reaction_add', about(7, 'm3', { emoji: '👍' })]);
  for (const first of [line(3), line(3, { text: 'meet at 5', reactions: { '👍': ['bob'] } })]) {
    const next = after(model, { type: 'page', chat: '#ops', place: 'latest', lines: [first, line(4)], more: false, since: 4 });
    assert.deepEqual([texts(next, '#ops'), next.chats['#ops'].lines[0].reactions], [['meet at 5', ''], { '👍': ['bob'] }]);
  }
});

test('a page is requested again if too many events have overtaken it', () => {
  const [model] = receive(opened(), ...Array.from({ length: 2001 }, (_, at) => ['chat', line(3 + at)]));
  const [next, commands] = update(model, { type: 'page', chat: '#general', place: 'latest', lines: [line(1)], more: false, since: 2 });
  assert.deepEqual([texts(next), commands], [[], [{ do: 'open', chat: '#general' }]]);
});

test('a reader at the end skips to the newest page, and one further up only the next', () => {
  const behind = { ...opened(), chats: { '#general': { ...opened().chats['#general'], live: false } } };
  const page = { type: 'page', chat: '#general', place: 'after', lines: [line(3)], more: true };
  assert.deepEqual(update(behind, page)[1], [{ do: 'load', chat: '#general', latest: true }]);
  assert.deepEqual(update(behind, { ...page, more: false })[1], []);
  assert.deepEqual(update(after(behind, shown(1, 1, { atEnd: false })), page)[1], []);
});

test('a changed message gets whatever has changed, in rooms and between two people', () => {
  const direct = { from: 'bob', to: 'ann' };
  const [model] = receive(opened(),
    ['dm', { index: 3, id: 'd1', text: 'psst', at: AT, ...direct }],
    ['message_change', { room: 'general', user: 'bob', message: 'm1', changes: { pinned: true } }],
    ['message_change', { ...direct, message: 'd1', changes: { pinned: true, later: 7 } }]);
  assert.deepEqual(model.chats['#general'].lines.map((one) => one.pinned), [true, undefined]);
  assert.deepEqual([model.chats['@bob'].lines[0].pinned, model.chats['@bob'].lines[0].later], [true, 7]);
  const [after] = receive(model, ['message_delete', { room: 'general', message: 'm1' }],
    ['message_change', { room: 'general', user: 'bob', message: 'm1', changes: { pinned: true } }]);
  assert.equal(after.chats['#general'].lines[0].pinned, undefined);
});

test('edits, reactions and deletions change a line, even when they are repeated', () => {
  const edit = ['message_edit', { room: 'general', user: 'bob', message: 'm1', text: 'better', at: AT }];
  const like = ['reaction_add', { room: 'general', user: 'ann', message: 'm1', emoji: '👍' }];
  const [model] = receive(opened(), edit, like, edit, like);
  const [first] = model.chats['#general'].lines;
  assert.deepEqual([first.text, first.reactions], ['better', { '👍': ['ann'] }]);
  const [after] = receive(model, ['reaction_delete', like[1]], ['message_delete', { room: 'general', message: 'm1' }], edit);
  assert.equal(after.chats['#general'].lines[0].text, '');
  assert.equal(after.chats['#general'].lines[0].deleted, true);
});

test('another chat at the same address, or an older state of this one, begins with a new snapshot', () => {
  const cluster = { clusterId: 'c1', leader: 'n1', term: 1, node: 'n1', nodes: [], commitIndex: 5 };
  const does = (change) => receive(opened(), ['cluster', { ...cluster, ...change }])[1].map((command) => command.do);
  assert.deepEqual(does({}), ['know-nodes']);
  assert.deepEqual(does({ clusterId: 'c2' }), ['know-nodes', 'restart']);
  assert.deepEqual(does({ commitIndex: 1 }), ['know-nodes', 'check-position']);
  assert.deepEqual(does({ commitIndex: 1, leader: null }), ['know-nodes']);
});

test('a node that is catching up is shown as stale', () => {
  const cluster = { clusterId: 'c1', leader: 'n1', term: 1, node: 'n2', nodes: [], commitIndex: 815 };
  const [stale, commands] = receive(opened(), ['cluster', { ...cluster, behind: 810 }]);
  assert.deepEqual([stale.link.stale, commands.map((command) => command.do)], [true, ['know-nodes']]);
  assert.equal(receive(stale, ['cluster', cluster])[0].link.stale, false);
});

test('a muted room isn’t bold, but a mention there shows and notifies', () => {
  const [quiet] = receive(after(opened(), { type: 'mute', chat: '#ops', muted: true }), ['chat', line(3, { room: 'ops' })]);
  assert.deepEqual([hasUnread(quiet), hasUnread(after(quiet, { type: 'mute', chat: '#ops', muted: false }))], [false, true]);
  const [model, commands] = receive(quiet, ['chat', line(4, { room: 'ops', text: 'hey @ann' })]);
  assert.deepEqual([commands.map((command) => command.do), calls(model)], [['notify'], 1]);
});

test('after a reload, a left conversation has returned for a message, but not for a reaction', () => {
  const isListed = (lastMessage) => {
    const unread = { activity: 0, rooms: [], dms: [{ user: 'bob', lastIndex: 9, lastMessage, unread: 0, marker: 9 }] };
    const left = after(opened({ me: MEMBER }), { type: 'kept', kept: { closed: { '@bob': 5 } } });
    const [model] = receive(left, snapshot({ cursor: 9, unread }));
    return conversations(model).directs.length > 0;
  };
  assert.deepEqual([isListed(4), isListed(9)], [false, true]);
});

test('a closed conversation returns when it mentions the reader', () => {
  const rooms = (model) => conversations(model).rooms.map((chat) => chat.key);
  const [there] = update(opened(), { type: 'open', chat: '#ops' });
  const [closed] = update(there, { type: 'close', chat: '#ops' });
  assert.equal(closed.pane.chat, '#general');
  assert.deepEqual(rooms(closed), ['#general']);
  const [talk] = receive(closed, ['chat', line(3, { room: 'ops' })]);
  assert.deepEqual(rooms(talk), ['#general']);
  const [called] = receive(talk, ['chat', line(4, { room: 'ops', text: '@ann?' })]);
  assert.deepEqual(rooms(called), ['#general', '#ops']);
  const [open] = update(called, { type: 'open', chat: '#ops' });
  assert.deepEqual(rooms(update(open, { type: 'open', chat: '#general' })[0]), ['#general', '#ops']);
});

test('where guests can’t read, the page asks for an account, but leaves an invitation open', () => {
  const guest = firstModel({ ...kept, me: null });
  const ended = { ...guest, me: { name: 'ann', ended: 'Expired.' } };
  const [waiting] = update(ended, { type: 'refused', detail: '' });
  assert.equal(waiting.dialog, null);
  const signIn = { kind: 'sign-in', name: 'ann' };
  assert.deepEqual(update(waiting, { type: 'link', index: 7 })[0].dialog, signIn, 'a tap while the page is open');
  assert.deepEqual(update({ ...ended, linked: 7 }, { type: 'refused', detail: '' })[0].dialog, signIn, 'a tap opens it');
  const [asked] = update(guest, { type: 'refused', detail: 'Sign in first.' });
  assert.deepEqual([asked.membersOnly, asked.dialog], [true, { kind: 'sign-in' }]);
  const invited = { ...guest, dialog: { kind: 'register', invitation: 'abc' } };
  assert.deepEqual(update(invited, { type: 'refused', detail: '' })[0].dialog, invited.dialog);
});

/** @param {object} direct its unread count and last index */
const withDirect = (direct) =>
  receive(firstModel({ ...kept, me: MEMBER, current: '@bob' }), snapshot({ cursor: 9, lines: [], unread: { rooms: [], dms: [{ user: 'bob', ...direct }] } }))[0];

test('a direct conversation that ends with a reaction is read only once', () => {
  const [asked] = update(withDirect({ unread: 0, lastIndex: 9 }), { type: 'loading', chat: '@bob' });
  const [model, commands] = update(asked, { type: 'page', chat: '@bob', place: 'latest', lines: [line(5)], more: false });
  assert.deepEqual([model.chats['@bob'].live, commands], [true, []]);
});

test('typing in a new direct conversation doesn’t open one', () => {
  const [model] = receive(withDirect({ unread: 0, lastIndex: 9 }), ['typing', { user: 'bob' }], ['typing', { user: 'eve' }]);
  assert.deepEqual(Object.keys(model.chats['@bob'].typing), ['bob']);
  assert.deepEqual(conversations(model).directs.map((chat) => chat.key), ['@bob']);
});

test('a message that is already in the history isn’t shown twice', () => {
  const page = { type: 'page', chat: '#general', place: 'latest', lines: [line(1), line(2), line(3)], more: false };
  assert.deepEqual(after(opened(), sent('line 3', { id: 'm3' }), page).outbox, []);
  const late = after(opened(), page, sent('line 3', { id: 'm3' }));
  assert.deepEqual(receive(late, ['chat', line(3)])[0].outbox, []);
});

test('what was deleted isn’t unread any more', () => {
  const there = opened({}, ['chat', line(3, { room: 'ops', text: '@ann?' })], ['chat', line(4, { room: 'ops' })]);
  const without = (...ids) => receive(there, ...ids.map((message) => ['message_delete', { room: 'ops', message }]))[0].chats['#ops'];
  assert.deepEqual([there.chats['#ops'].unread, there.chats['#ops'].mentions], [2, 1]);
  assert.deepEqual([without('m4').unread, without('m4').mentions], [1, 1]);
  assert.deepEqual([without('m3').unread, without('m3').mentions], [1, 0]);
  assert.equal(without('m3', 'm4').unread, 0);
});

test('a node counts what this page hasn’t loaded', () => {
  const bob = withDirect({ unread: 3, unreadIndexes: [3, 5, 9], lastIndex: 9 });
  const away = after(bob, { type: 'open', chat: '#general' });
  assert.deepEqual(receive(away, ['read', { user: 'bob', marker: 3 }])[0].chats['@bob'].unread, 2);
  assert.deepEqual(receive(away, ['dm_delete', { from: 'bob', to: 'ann', message: 'm5' }])[1], [{ do: 'unread' }]);
  const counted = after(away, { type: 'unread', cursor: 11, rooms: [], dms: [{ user: 'bob', unread: 0, gone: true }, { user: 'bob', unread: 3, unreadIndexes: [3, 9, 10] }] });
  assert.equal(counted.chats['@bob'].unread, 3);
  const dm = (index) => ['dm', { index, id: 'd' + index, from: 'bob', to: 'ann', text: 'x', at: AT }];
  assert.equal(receive(counted, dm(10), dm(12))[0].chats['@bob'].unread, 4);
});

test('a new account with the name of a deleted one keeps its unread messages', () => {
  const dms = [{ user: 'bob', unread: 3, unreadIndexes: [3, 5, 9], lastIndex: 9 }, { user: 'bob', unread: 0, lastIndex: 2, gone: true }];
  for (const order of [dms, [...dms].reverse()]) {
    const [model] = receive(firstModel({ ...kept, me: MEMBER }), snapshot({ unread: { rooms: [], dms: order } }));
    assert.equal(model.chats['@bob'].unread, 3);
  }
});

test('a guest who comes back sees what is new', () => {
  const left = opened();
  assert.equal(left.chats['#ops'].unread, 0);
  const [model] = receive(firstModel({ ...kept, marks: left.marks }), snapshot({ cursor: 9, lines: [line(1), line(2), line(8), line(9, { room: 'ops', text: '@ann' })] }));
  assert.deepEqual([model.chats['#general'].unread, model.chats['#ops'].unread, model.chats['#ops'].mentions], [1, 1, 1]);
});

test('a room to which the reader was added keeps its owner', () => {
  const added = { id: 'room 3', room: 'plans', user: 'bob', member: true };
  const [model, commands] = receive(opened(), ['room_add', added]);
  assert.deepEqual([model.chats['#plans'].owner, commands], [undefined, [{ do: 'rooms' }, { do: 'find-room', chat: '#plans' }]]);
  assert.equal(receive(opened(), ['room_add', { ...added, id: 'x' }])[0].chats['#plans'].owner, 'bob');
});

test('a room is read again after old messages were imported, which the stream does not send', () => {
  const [model, commands] = receive(opened(), ['room_change', { room: 'general' }]);
  assert.equal(model.chats['#general'].live, false);
  assert.deepEqual(commands, [{ do: 'rooms' }, { do: 'load', chat: '#general', newer: true }]);
  const empty = { ...opened(), chats: { '#general': { ...opened().chats['#general'], lines: [], older: false } } };
  assert.deepEqual(receive(empty, ['room_change', { room: 'general' }])[1][1], { do: 'load', chat: '#general', latest: true });
});

test('an edit also changes the quotes of a message', () => {
  const answer = line(3, { replyTo: 'm1', quote: { user: 'bob', text: 'line 1' } });
  const [model] = receive(opened(), ['chat', answer], ['message_edit', { room: 'general', user: 'bob', message: 'm1', text: 'better', at: AT }]);
  assert.equal(model.chats['#general'].lines[2].quote.text, 'better');
});

test('a banned guest reads why, and isn’t asked to sign in', () => {
  const [model] = update(firstModel({ ...kept, me: null }), { type: 'refused', detail: 'You are banned.', banned: true });
  assert.deepEqual([model.notice, model.dialog, model.membersOnly], ['You are banned.', null, false]);
});

test('a new moderator is told, and gets the tools at once', () => {
  const [model] = receive(opened({ me: MEMBER }), ['role', { index: 3, role: 'moderator' }]);
  assert.match(model.notice, /moderator/);
  assert.ok(isModerator(model));
});

test('pins and search results follow changes of messages, even of those that aren’t loaded', () => {
  const model = after(opened(), { type: 'set', change: { search: { text: 'line', found: [line(0), line(0, { room: 'ops' })] } } });
  const changed = (type, more) => receive(model, [type, { room: 'general', message: 'm0', ...more }])[0];
  const all = [changed('message_edit', { text: 'new' }), changed('message_delete'), changed('message_change', { changes: { pinned: true } })];
  assert.deepEqual(all.map(({ chats }) => chats['#general'].revision), [1, 1, 1]);
  assert.deepEqual(all.map(({ search }) => search.found.map(({ text }) => text)), [['new', 'line 0'], ['line 0'], ['line 0', 'line 0']]);
});
