import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { beforeEach, test } from 'node:test';
import { hintFor, questionFor } from './composer/audience.js';
import { chatOf } from './state/model.js';
import { MEMBER, opened, snapshot } from './sample.js';

// The store's channel to other tabs would keep this process alive.
globalThis.BroadcastChannel = class {};
const { Away } = await import('./composer/notes.js');
const { commandsFor, run } = await import('./composer/slash.js');
const { EmailOffer } = await import('./notifications/email.js');

const stored = new Map();
const localStorage = { getItem: (key) => stored.get(key), setItem: (key, value) => stored.set(key, value) };
Object.defineProperty(globalThis, 'localStorage', { value: localStorage });
beforeEach(() => stored.clear());

const START = opened({ me: MEMBER }, snapshot({}));
const knowing = (email) => ({ ...START, data: { '/v1/accounts/me/email': email } });
const childrenOf = (node) => [node.props.children].flat(Infinity).filter(Boolean);
const textOf = (node) => (node?.props ? childrenOf(node).map(textOf).join('|') : node || '');

async function lineAbove(model, key, audience) {
  const ask = async () => ({ data: audience ?? { code: 'invalid-request' } });
  const node = Away({ model, chat: chatOf(model, key), actions: { ask } });
  if (!node) return '';
  const line = Object.assign(new node.type(), { props: node.props, state: {} });
  line.setState = (state) => Object.assign(line.state, state);
  await line.componentDidMount();
  return textOf(line.render());
}

for (const row of JSON.parse(readFileSync(`${process.env.EXAMPLES}/away.json`, 'utf8')).cases) {
  test(`in ${row.in}, ${JSON.stringify(row.audience)} is told once and never asked`, async () => {
    const audience = { notified: 1, ...row.audience };
    const all = `${await lineAbove(START, row.in, row.audience)} ${hintFor(audience, row.in.startsWith('@'))}`;
    const said = all.replace(/@\w+ can’t read[^.]*\./, '').trim();
    assert.equal(said, row.says && `${row.says.replace("'", '’')}.`);
    assert.equal(questionFor(audience).reason, '');
  });
}

test('the line goes when the person connects', async () => {
  const model = { ...START, people: { ...START.people, connected: ['bob'] } };
  assert.equal(await lineAbove(model, '@bob', { away: ['bob'] }), '');
});

test('nothing mentions e-mail unless the chat sends it', () => {
  const isListed = (model) => commandsFor(model).some(({ names }) => names.includes('email'));
  for (const model of [START, knowing({ problem: 'No such route.' })]) {
    assert.equal(isListed(model), false);
    assert.equal(EmailOffer({ model, actions: {} }), null);
  }
  assert.ok(isListed(knowing({ status: 'none' })));
});

test('e-mail is offered once, and only to those without an address', () => {
  const offer = (status) => EmailOffer({ model: knowing({ status }), actions: { set() {} } });
  for (const status of ['unconfirmed', 'confirmed', 'stopped']) assert.equal(offer(status), null);
  childrenOf(offer('none')).at(-1).props.onClick();
  assert.equal(offer('none'), null);
});

test('a refused address is pointed out even after the offer was dismissed', () => {
  stored.set('dchat.offered-email', 'true');
  const model = knowing({ status: 'refused', address: 'ann@exmaple.org' });
  assert.match(textOf(EmailOffer({ model, actions: {} })), /refused ann@exmaple.org.*Change\|Remove/);
});

test('/email reports the status that the node has answered', async () => {
  async function noticeAfter(what, outcome, later = 'unconfirmed') {
    let notice = '';
    const model = () => ({ ...knowing({ status: later }), notice });
    const actions = { change: async () => outcome, read() {}, model, set: (change) => (notice = change.notice) };
    run({ name: 'email', what }, START, actions);
    await new Promise(setImmediate);
    return notice;
  }
  const done = (status) => ({ ok: true, data: { address: 'a@b.org', status } });
  assert.match(await noticeAfter('a@b.org', done('unconfirmed')), /^To confirm a@b.org, open the link/);
  assert.equal(await noticeAfter('a@b.org', done('confirmed')), 'E-mail notifications go to a@b.org.');
  assert.equal(await noticeAfter('a@b.org', done('unconfirmed'), 'refused'), '', 'an outdated notice goes');
  assert.equal(await noticeAfter('off', { ok: true }), 'You get no e-mails.');
  assert.equal(await noticeAfter('a@b.org', { ok: false }), '');
});
