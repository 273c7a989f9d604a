import assert from 'node:assert/strict';
import { test } from 'node:test';
import { conversations, firstModel } from './state/model.js';
import { AT, GUEST, MEMBER, after, kept, line, opened, receive, sent, shown, snapshot, typed } from './sample.js';
import { update } from './app/update.js';
import { form } from './page/forms.js';
import { attachedTo, changed, changesIn, draftOf, obstacle } from './composer/writing.js';

const rooms = (model) => conversations(model).rooms.map((chat) => chat.key);
const deleteOps = ['room_delete', { room: 'ops' }];
const ended = { type: 'become', me: { name: 'ann', ended: 'Signed out on another device.' }, id: 'i' };

test('a sentence stays in a room that disappears, and is sent nowhere', () => {
  const typing = after(opened(), { type: 'open', chat: '#ops' }, typed('the password is', '#ops'));
  const [model] = receive(typing, deleteOps);
  assert.deepEqual([model.pane.chat, draftOf(model).text], ['#ops', 'the password is']);
  assert.match(obstacle(model, '#ops'), /deleted/);
  const tried = after(model, typed('the password is 1234', '#ops'), sent('the password is 1234', { chat: '#ops' }));
  assert.deepEqual([tried.outbox, draftOf(tried).text], [[], 'the password is 1234']);
  const away = after(tried, { type: 'open', chat: '#general' });
  assert.deepEqual(rooms(away), ['#general', '#ops']);
  assert.equal(draftOf(away).text, '');
  assert.deepEqual(rooms(after(away, { type: 'leave', chat: '#ops' })), ['#general']);
  assert.equal(obstacle(receive(away, ['room_add', { id: 'room 9', room: 'ops', user: 'bob', member: true }])[0], '#ops'), '');
});

test('a room that disappears while nobody writes there leaves the list', () => {
  assert.deepEqual(rooms(receive(opened(), deleteOps)[0]), ['#general']);
  const there = receive(after(opened(), { type: 'open', chat: '#ops' }), deleteOps)[0];
  assert.deepEqual(rooms(after(there, { type: 'open', chat: '#general' })), ['#general']);
});

test('a room that was deleted while the page was offline keeps its text', () => {
  const typing = after(opened(), { type: 'open', chat: '#ops' }, typed('half a', '#ops'));
  const [model] = receive(typing, snapshot({ rooms: [{ name: 'general', topic: '' }] }));
  assert.deepEqual([model.pane.chat, draftOf(model).text], ['#ops', 'half a']);
  assert.ok(obstacle(model, '#ops'));
});

test('a refused message for a deleted room is still there', () => {
  const outbox = [{ id: 'x', chat: '#plan', who: '~ann', user: 'ann', cluster: 'c1', text: 'old', at: AT, state: 'rejected' }];
  assert.deepEqual(rooms(opened({ outbox })), ['#general', '#ops', '#plan']);
});

test('the first visit opens #general if the last room is gone', () => {
  assert.equal(after(opened({ current: '#gone' }), { type: 'room-found', asked: '#gone', room: null }).pane.chat, '#general');
});

test('a session that ends while someone writes stops only the sending', () => {
  const there = after(opened({ me: MEMBER, current: '@bob' }), typed('my salary is', '@bob'), ended);
  const [model] = receive(there, snapshot());
  assert.deepEqual([model.pane.chat, draftOf(model).text, model.dialog], ['@bob', 'my salary is', null]);
  assert.equal(after(model, sent('my salary is 4000', { chat: '@bob', who: 'ann' })).outbox.length, 0);
  const again = after(model, { type: 'become', me: { name: 'ann', token: 't2' }, id: 'i' });
  assert.deepEqual([again.pane.chat, draftOf(again).text, obstacle(again, '@bob')], ['@bob', 'my salary is', '']);
});

test('nobody sees or sends what someone else has written here', () => {
  const ann = after(opened({ me: MEMBER, current: '@bob' }), typed('secret', '@bob'), sent('refused', { chat: '@bob', who: 'ann' }));
  const bob = after(ann, { type: 'become', me: { name: 'carl', token: 'c' }, id: 'i', elsewhere: true });
  assert.deepEqual([bob.drafts, bob.outbox, bob.pane.chat, bob.chats], [{}, [], '#general', {}]);
  assert.match(bob.notice, /You are now carl.*kept for ann/);
  // The screen still shows ann's input for a moment.
  assert.deepEqual(after(bob, sent('secret', { who: 'ann' })).outbox, []);
});

test('a guest’s unsent texts wait for a decision after a change of the name', () => {
  const una = after(opened({ me: { name: 'una' } }), typed('half a'), sent('offline', { who: '~una' }), typed('half a'));
  const ann = after(una, { type: 'become', me: MEMBER, id: 'i' });
  assert.deepEqual(ann.outbox.map(({ text, who }) => [text, who]), [['offline', '~una'], ['half a', '~una']]);
  const [again] = update(ann, { type: 'retry', id: 'x1' });
  assert.deepEqual([again.outbox[0].who, again.outbox[0].state], ['ann', 'waiting']);
});

test('a guest who registers the name goes on writing', () => {
  const model = after(opened(), typed('half a'), { type: 'become', me: MEMBER, id: 'i' });
  assert.equal(draftOf(model).text, 'half a');
});

test('a line for another chat at the same address isn’t sent to this one', () => {
  const outbox = [{ id: 'x', chat: '#general', who: '~ann', user: 'ann', text: 'old', at: AT, cluster: 'c0', state: 'waiting' }];
  assert.equal(opened({ outbox }).outbox[0].state, 'rejected');
});

test('a restored chat knows the session, and gets what was written for it', () => {
  const waiting = after(opened({ me: MEMBER }), sent('wait', { who: 'ann' }));
  const restored = snapshot({ clusterId: 'c2', unread: { rooms: [], dms: [] } });
  assert.deepEqual(receive(waiting, restored)[0].outbox.map(({ state, cluster }) => [state, cluster]), [['waiting', 'c2']]);
  assert.equal(receive(after(opened(), sent('wait')), restored)[0].outbox[0].state, 'rejected');
});

const mine = line(3, { user: 'ann', member: true, text: 'lunch at ona?' });
const edit = { type: 'about', about: { act: 'edit', line: mine } };
const member = () => opened({ me: MEMBER }, ['chat', mine]);

test('an edit waits for a node without touching the input', () => {
  const typing = after(member(), typed('half a'), edit);
  assert.equal(draftOf(typing).text, 'lunch at ona?');
  const saved = after(typing, typed('lunch at one?'), sent('lunch at one?', { who: 'ann' }));
  assert.equal(draftOf(saved).text, 'half a');
  assert.deepEqual([saved.outbox[0].kind, saved.outbox[0].target, saved.outbox[0].text], ['edit', 'm3', 'lunch at one?']);
  assert.equal(changed(mine, changesIn(saved.outbox).get('m3')).text, 'lunch at one?');
  const [done] = receive(after(saved, { type: 'delivery', id: 'x1', change: { state: 'sent', index: 4 } }), ['message_edit', { index: 4, room: 'general', user: 'ann', message: 'm3', text: 'lunch at one?', at: AT }]);
  assert.deepEqual([done.outbox, done.chats['#general'].lines[2].text], [[], 'lunch at one?']);
});

test('a refused edit can be sent again, edited or discarded, and never looks saved', () => {
  const refused = after(member(), edit, sent('$100', { who: 'ann' }), { type: 'delivery', id: 'x1', change: { state: 'rejected', reason: 'no' } }, typed('next mess'));
  assert.equal(changed(mine, changesIn(refused.outbox).get('m3')).text, 'lunch at ona?');
  assert.equal(draftOf(refused).text, 'next mess');
  const again = after(refused, { type: 'rewrite', id: 'x1' });
  assert.deepEqual([draftOf(again).text, draftOf(again).about.act, draftOf(again).aside], ['$100', 'edit', 'next mess']);
  assert.equal(after(again, sent('$100', { who: 'ann', id: 'x2' })).outbox.length, 1);
});

test('an edit without a change is no edit', () => {
  assert.deepEqual(after(member(), edit, sent('lunch at ona?', { who: 'ann' })).outbox, []);
});

test('an edit or a reply stays while the reader looks into another room', () => {
  const there = after(member(), typed('half a'), edit, typed('lunch at two'), { type: 'open', chat: '#ops' });
  assert.equal(draftOf(there).text, '');
  const back = after(there, { type: 'open', chat: '#general' });
  assert.deepEqual([draftOf(back).text, draftOf(back).about.act], ['lunch at two', 'edit']);
  assert.equal(draftOf(after(back, { type: 'about', about: null })).text, 'half a');
});

test('a reaction is shown at once, and a second click takes it back', () => {
  const react = (id) => ({ type: 'react', chat: '#general', line: line(1), emoji: '👍', id, at: AT });
  const shown = (model) => changed(line(1), changesIn(model.outbox).get('m1')).reactions;
  const once = after(opened({ me: MEMBER }), react('r1'));
  assert.deepEqual(shown(once), { '👍': ['ann'] });
  assert.deepEqual(after(once, react('r2')).outbox, []);
  const unsure = after(once, { type: 'delivery', id: 'r1', change: { state: 'unknown', tried: true } }, react('r2'));
  assert.deepEqual(unsure.outbox.map(({ kind }) => kind), ['react', 'unreact']);
  assert.deepEqual(shown(unsure), {});
});

test('a refused reaction says why', () => {
  const model = after(opened({ me: MEMBER }), { type: 'react', chat: '#general', line: line(1), emoji: '👍', id: 'r1', at: AT }, { type: 'delivery', id: 'r1', change: { state: 'rejected', reason: 'Too many.' } });
  assert.deepEqual([model.outbox, model.problem], [[], 'Too many.']);
});

test('a reaction that is refused in another room names that room', () => {
  const model = after(opened({ me: MEMBER }), { type: 'react', chat: '#general', line: line(1), emoji: '👍', id: 'r1', at: AT }, { type: 'open', chat: '#ops' }, { type: 'delivery', id: 'r1', change: { state: 'rejected', reason: 'This room is archived.' } });
  assert.equal(model.problem, 'Your change in #general isn’t sent. This room is archived.');
});

test('a message that an earlier visit had already sent leaves the outbox', () => {
  const outbox = [{ id: 'x', chat: '#general', who: '~ann', user: 'ann', text: 'old', at: AT, cluster: 'c1', state: 'waiting' }];
  const delivered = (index) => after(opened({ outbox }), { type: 'delivery', id: 'x', change: { state: 'sent', index } });
  assert.deepEqual(delivered(1).outbox, []);
  assert.equal(delivered(3).outbox[0].state, 'sent');
});

test('a refused message returns to the input without replacing the draft', () => {
  const outbox = [{ id: 'x', chat: '#general', who: '~ann', user: 'ann', text: 'refused', at: AT, state: 'rejected' }];
  const model = after(opened({ outbox }), typed('half a'), { type: 'rewrite', id: 'x' });
  assert.deepEqual([draftOf(model).text, model.outbox], ['refused\nhalf a', []]);
});

test('files belong to the next message of their conversation, and an edited message keeps its own', () => {
  const attach = (id) => ({ type: 'attach', chat: '#general', files: [{ id, name: id, type: 'a/b', size: 1 }] });
  const ids = (files) => files?.map(({ id }) => id);
  const model = after(opened({ me: MEMBER }), attach('f1'), attach('f2'), { type: 'detach', chat: '#general', id: 'f1' }, typed('look'),
    { type: 'about', about: { act: 'edit', line: line(1) } }, sent('edited', { who: 'ann', id: 'e' }));
  assert.deepEqual([ids(model.outbox[0].files), ids(attachedTo(model, '#general'))], [undefined, ['f2']]);
  const next = after(model, sent('look', { who: 'ann', id: 'x' }));
  assert.deepEqual([ids(next.outbox[1].files), next.drafts], [['f2'], {}]);
  const again = after(next, { type: 'delivery', id: 'x', change: { state: 'rejected' } }, attach('f3'), { type: 'rewrite', id: 'x' });
  assert.deepEqual([draftOf(again).text, ids(attachedTo(again, '#general'))], ['look', ['f2', 'f3']]);
});

test('a message whose files were ready late doesn’t move the conversation that is open now', () => {
  const reading = after(opened({ me: MEMBER }, ['chat', line(3)]), shown(1, 3), { type: 'attach', chat: '#general', files: [{ id: 'f', name: 'f', type: 'a/b', size: 1 }] },
    { type: 'open', chat: '#ops' }, { type: 'scrolled', atEnd: false });
  const [model] = receive(reading, ['chat', line(4)]);
  const late = after(model, sent('look', { who: 'ann' }));
  assert.deepEqual([late.outbox[0].files.length, late.pane.atEnd, late.chats['#general'].unread], [1, false, 1]);
});

test('an answer leads to the end, and reads only what is shown there', () => {
  const up = after(opened({ me: MEMBER }), { type: 'scrolled', atEnd: false });
  const [model, commands] = update(receive(up, ['chat', line(3)])[0], sent('yes', { who: 'ann' }));
  assert.deepEqual([model.pane.atEnd, model.chats['#general'].unread, commands], [true, 1, [{ do: 'deliver' }]]);
  assert.deepEqual(update(model, { type: 'scrolled', shown: { from: 1, to: 3 } })[1], [{ do: 'mark-read', chat: '#general', index: 3 }]);
});

test('nothing private stays on the page after signing out', () => {
  const model = { ...after(opened({ me: MEMBER }), typed('secret')), data: { '/v1/sessions': {} }, search: { found: [line(1)] } };
  const out = after(model, { type: 'become', me: null, id: 'i' });
  assert.deepEqual([out.chats, out.data, out.search.found, out.drafts], [{}, {}, null, {}]);
});

test('a conversation that doesn’t exist says so', () => {
  const model = after(firstModel({ ...kept, me: GUEST }), { type: 'open', chat: '#gone' }, { type: 'page-failed', chat: '#gone', gone: true });
  assert.equal(obstacle(model, '#gone'), 'There is no room #gone.');
});

test('after a sign-out, the page no longer shows where the account was', () => {
  const model = after(opened({ me: MEMBER }), { type: 'open', chat: '#ops', admin: 'admin/rooms/ops' }, { type: 'become', me: null, id: 'x' });
  assert.deepEqual([model.pane.chat, model.admin], ['#general', null]);
});

const uploading = () =>
  after(opened({ me: MEMBER }), { type: 'attach', chat: '#general', files: [{ id: 'f' }] }, sent('the log', { who: 'ann' }));
const about = (act, index) => ({ type: 'about', about: { act, line: line(index) } });
const cancel = { type: 'cancel-upload', id: 'x1' };

test('a cancelled upload returns its text, and the draft keeps its quote', () => {
  const model = after(uploading(), about('reply', 1), typed('next'), cancel);
  const draft = draftOf(model);
  assert.deepEqual([model.outbox, draft.text, draft.files, draft.about.line.id], [[], 'the log\nnext', [], 'm1']);
});

test('an unsaved edit survives a cancelled upload, a reply and another edit', () => {
  const editing = after(uploading(), about('edit', 1), typed('corrected'), cancel, about('reply', 2), about('edit', 2));
  assert.deepEqual([draftOf(editing).text, draftOf(editing).about.line.id], ['corrected', 'm1']);
  assert.equal(draftOf(after(editing, { type: 'about', about: null })).text, 'the log');
});

test('a refused edit that is back in the input counts as unsaved', () => {
  const refused = after(member(), edit, sent('$100', { who: 'ann' }), { type: 'delivery', id: 'x1', change: { state: 'rejected' } });
  assert.equal(draftOf(after(refused, { type: 'rewrite', id: 'x1' }, about('reply', 1))).text, '$100');
});

test('holding Enter doesn’t confirm the dialog that it opened', (t) => {
  const [confirm] = form({ done: 'Delete', submit() {} }).props.children.at(-1).props.children;
  const isIgnored = (key, repeat) => {
    const preventDefault = t.mock.fn();
    confirm.props.onKeyDown?.({ key, repeat, preventDefault });
    return preventDefault.mock.callCount() > 0;
  };
  assert.deepEqual([isIgnored('Enter', true), isIgnored('Enter', false), isIgnored('Tab', true)], [true, false, false]);
});
