import assert from 'node:assert/strict';
import { test } from 'node:test';
import { liftedWords, restrictionWords } from './moderation/restrictions.js';
import { MEMBER, after, opened } from './sample.js';
import { COMMANDS, run } from './composer/slash.js';
import { parse } from './composer/writing.js';
import { withoutSecrets } from './state/model.js';

test('commands are never posted, and paths and quotes are texts', () => {
  assert.deepEqual(parse('/ban bob'), { name: 'ban', what: 'bob' });
  for (const before of [' ', '\u00a0', '\u200b', '\ufeff\t']) {
    assert.deepEqual(parse(before + '/dm bob secret'), { name: 'dm', what: 'bob secret' });
  }
  assert.deepEqual(parse('  // a comment'), { text: '  // a comment' });
  for (const text of ['// retry twice', '//', '/// docs', '//host/share', '/* x */']) assert.deepEqual(parse(text), { text });
  assert.deepEqual(parse('//TODO fix', '//TODO'), { text: '//TODO fix' });
  assert.deepEqual(parse('/dm@bob secret'), { name: 'dm', what: '@bob secret' });
  assert.deepEqual(parse('/nonsense'), { name: 'nonsense', what: '' });
  assert.deepEqual(parse('/home/ann/app.log is full'), { text: '/home/ann/app.log is full' });
  assert.deepEqual(parse('//ban is a command'), { text: '/ban is a command' });
});

test('a command works, or says why not', () => {
  const done = [];
  const actions = new Proxy({}, { get: (_, name) => (...given) => void done.push([name, ...given]) });
  const type = (text) => run(parse(text), opened({ me: MEMBER }), actions);
  assert.equal(type('/join ops'), '');
  assert.deepEqual(done, [['open', '#ops']]);
  assert.match(type('/join nowhere'), /There is no room #nowhere/);
  assert.match(type('/ban bob'), /Only moderators/);
  assert.match(type('/search'), /missing/);
  assert.match(type('/frobnicate'), /no command \/frobnicate/);
  assert.equal(done.length, 1);
  assert.equal(type('/msg @bob Can you\ncall me?'), '');
  assert.deepEqual(done.slice(1), [['open', '@bob', { unread: true }], ['tell', '@bob', 'Can you\ncall me?']]);
  assert.match(type('/msg bob, hi'), /isn’t the name/);
});

test('no command ignores an argument', () => {
  const model = { ...opened({ me: MEMBER, current: '#ops' }), personal: true, data: { '/v1/accounts/me': { role: 'owner' } } };
  const ignoring = COMMANDS.flatMap(({ names }) => names).filter((name) => {
    const done = [];
    const actions = new Proxy({ thread: '' }, { get: (own, key) => own[key] ?? ((...given) => void done.push(given)) });
    const problem = run({ name, what: 'zebra' }, model, actions);
    return problem ? done.length : !JSON.stringify(done).includes('zebra');
  });
  assert.deepEqual(ignoring, []);
});

test('a room’s name is not a topic, and a dash clears a topic or status', () => {
  assert.match(moderate('/topic #general hello'), /open room/);
  assert.equal(moderate('/topic #1 priority').dialog.wanted, '#1 priority');
  assert.equal(moderate('/topic -').dialog.wanted, '');
  assert.equal(moderate('/status -').change.method, 'DELETE');
});

test('right after signing in, a command for accounts doesn’t blame the server', () => {
  const model = withoutSecrets(opened({ me: MEMBER }));
  assert.match(run(parse('/activity'), model, {}), /still loading/);
});

/** Returns why a moderator's command is refused, or the argument of the action that it calls. */
function moderate(text, current = '#ops') {
  let given;
  const actions = new Proxy({}, { get: (_, name) => (argument) => { given = { [name]: argument }; } });
  const model = { ...opened({ me: MEMBER, current }), data: { '/v1/accounts/me': { role: 'moderator' } } };
  const problem = run(parse(text), model, actions);
  assert.notEqual(Boolean(problem), Boolean(given));
  return problem || given;
}

test('/mute and /unmute set a state, however often they are typed', () => {
  const muted = (...texts) => after(opened(), ...texts.map((text) => moderate(text).dispatch)).muted;
  assert.deepEqual([muted('/unmute'), muted('/mute', '/mute'), muted('/mute', '/unmute')], [{}, { '#ops': true }, {}]);
});

test('a ban, kick or mute is confirmed with its duration and place', () => {
  for (const [text, words, reason] of [
    ['/ban carl', 'banned everywhere, permanently', ''],
    ['/ban carl 1w spam', 'banned everywhere, for 1 week', 'spam'],
    ['/ban carl 1d12h spam', 'banned everywhere, for 1 day 12 hours', 'spam'],
    ['/mute @carl 1h here', 'muted in #ops, for 1 hour', ''],
    ['/mute carl Here 30m posted 3 ads here', 'muted in #ops, for 30 minutes', 'posted 3 ads here'],
    ['/kick carl', 'kicked out everywhere, for 1 minute', ''],
    ['/kick carl 2h heresy', 'kicked out everywhere, for 2 hours', 'heresy'],
  ]) {
    const { restriction } = moderate(text).dialog;
    assert.deepEqual([restriction.name, restriction.member, restrictionWords(restriction), restriction.reason], ['carl', true, words, reason], text);
  }
  assert.equal(moderate('/ban ~gus').dialog.restriction.member, false);
});

test('a duration or a place that isn’t understood is refused', () => {
  for (const time of ['1y', '2 days', '1.5h', '.5h', '-1h', '1h30', '0m', '1M', '999999w', 'here 10']) assert.match(moderate(`/ban carl ${time}`), /isn’t a duration/, time);
  assert.match(moderate('/ban carl 1h 30m'), /one duration/);
  assert.match(moderate('/ban carl for 2 hours'), /without “for”/);
  assert.match(moderate('/ban carl #general'), /go there/);
  assert.match(moderate('/mute carl here', '@carl'), /only in a room/);
  assert.match(moderate('/ban carl, spam'), /isn’t the name/);
  assert.match(moderate('/unmute carl 1h'), /Write \/unmute NAME/);
});

test('/unmute and /unban with a name lift, and say what is left', () => {
  const everywhere = [{ kind: 'mute', account: 'Carl' }];
  assert.equal(liftedWords(moderate('/unmute carl').lift, everywhere), 'carl is no longer muted.');
  assert.match(liftedWords(moderate('/unmute carl here').lift, everywhere), /still muted everywhere/);
  assert.equal(liftedWords(moderate('/unban carl').lift, everywhere), 'carl isn’t banned.');
  assert.equal(liftedWords(moderate('/unmute ~carl').lift, everywhere), '~carl isn’t muted.');
});

test('/invite adds people to a room, and /status shows how it was read', () => {
  const done = [];
  const actions = new Proxy({}, { get: (_, name) => (...given) => void done.push([name, ...given]) });
  const open = opened({ me: MEMBER });
  const closed = { ...open, chats: { '#general': { ...open.chats['#general'], private: true } } };
  assert.match(run(parse('/invite @ravi'), open, actions), /All full members are in #general/);
  assert.equal(run(parse('/invite tom'), open, actions, { chat: '#ops' }), '');
  assert.equal(run(parse('/members'), open, actions, { chat: '#ops' }), '');
  for (const text of ['/invite @ravi, bob', '/invite', '/status 2h at the dentist', '/status 2 days off']) assert.equal(run(parse(text), closed, actions), '');
  assert.deepEqual(done, [
    ['addPeople', 'ops', ['tom']],
    ['dialog', { kind: 'members', room: 'ops' }],
    ['addPeople', 'general', ['ravi', 'bob']],
    ['dialog', { kind: 'add-people', room: 'general' }],
    ['dialog', { kind: 'status', text: 'at the dentist', until: 7_200_000 }],
    ['dialog', { kind: 'status', text: '2 days off' }],
  ]);
});
