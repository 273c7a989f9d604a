import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { update } from './app/update.js';
import { MEMBER, opened, snapshot } from './sample.js';

// The store's channel to other tabs would keep this process alive.
globalThis.BroadcastChannel = class {};
globalThis.CSS = { supports: () => true };
const { Composer } = await import('./composer/composer.js');
const { actionsOf } = await import('./app/actions.js');

const { cases } = JSON.parse(readFileSync(`${process.env.EXAMPLES}/commands.json`, 'utf8'));
const JOINED = ['general', 'ops', 'dev'];

/** Names the change that a call asks for, in the words of the table. */
function effectOf({ method, path, body }) {
  const [, room, part] = path.match(/^\/v1\/rooms\/(\w+)\/.*?(\w+)$/) ?? [];
  const isPut = method === 'PUT';
  const [, group] = path.match(/^\/v1\/groups\/(\w+)\/paging$/) ?? [];
  if (group)
    return `paging @${group} ${isPut ? `every ${body.every}${body.then ? ` then @${body.then}` : ''}` : 'off'}`;
  if (path === '/v1/accounts/me/email') return `email ${isPut ? body.address : 'off'}`;
  if (part === 'me') return `${isPut ? 'join' : 'leave'} #${room}`;
  if (part === 'star') return `${isPut ? 'star' : 'unstar'} #${room}`;
  return part === 'notifications' ? `level #${room} ${body.level}` : `${method} ${path}`;
}

const GROUPS = [{ name: 'dba', members: [], paging: { every: 600, then: 'backup' } }];

async function effectsOf(typed) {
  const rooms = [...JOINED, 'random'].map((name) => ({ name, topic: '' }));
  const unread = { cursor: 2, rooms: JOINED.map((room) => ({ room, joined: true })), dms: [], activity: 0 };
  let model = opened({ me: MEMBER, current: '#ops' }, snapshot({ rooms, unread }));
  model = { ...model, data: { '/v1/accounts/me': { role: 'moderator' }, '/v1/people': { people: [] } } };
  const calls = [];
  function dispatch(message) {
    const [next, commands] = update(model, message);
    model = next;
    calls.push(...commands.flatMap(({ call }) => call ?? []));
  }
  const actions = actionsOf({ model: () => model, dispatch });
  const change = async (call) => calls.push(call) && {};
  const ask = async () => ({ ok: true, data: { groups: GROUPS } });
  const composer = Object.assign(new Composer(), {
    props: { model, actions: { ...actions, change, ask }, chat: model.chats['#ops'], pane: model.pane },
    input: { value: typed },
    setState: (state) => Object.assign(composer.state, state),
  });
  composer.send();
  const asks = Boolean(composer.state.unconfirmed);
  if (asks) {
    composer.send();
    assert.deepEqual(model.outbox, [], 'a second Enter is no yes');
    composer.send(composer.state.unconfirmed);
  }
  await new Promise(setImmediate);
  return [
    ...(asks ? ['ask'] : []),
    ...(composer.state.problem ? ['refuse'] : []),
    ...(model.pane.chat === '#ops' ? [] : [`open ${model.pane.chat}`]),
    ...model.outbox.map(({ chat, text }) => `post ${chat}: ${text}`),
    ...calls.map(effectOf),
  ];
}

// Opening a conversation moves the focus afterwards.
globalThis.document = { querySelector: () => null, getElementById: () => null, activeElement: null };
globalThis.matchMedia = () => ({ matches: false });

for (const { typed, does, browser = does } of cases) {
  test(`typing ${JSON.stringify(typed)} has its listed effects`, async () =>
    assert.deepEqual(await effectsOf(typed), browser));
}
