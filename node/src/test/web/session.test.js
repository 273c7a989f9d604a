import assert from 'node:assert/strict';
import { test } from 'node:test';
import { adminApi } from './api/admin-calls.js';
import { requests } from './page/requests.js';
import { MEMBER, after, line, opened, withLoader } from './sample.js';

globalThis.addEventListener = () => {};
globalThis.navigator ??= {};
const { effects } = await import('./app/effects.js');

const SECRETS = {
  messages: [line(9, { text: 'secret' })],
  rooms: [{ name: 'secret' }],
  code: 'secret',
  link: 'secret',
};

const REQUESTS = {
  'direct messages': (world) => effects(world)({ do: 'load', chat: '@bob', latest: true }),
  rooms: (world) => effects(world)({ do: 'rooms' }),
  names: (world) => effects(world)({ do: 'people' }),
  'the audit log': (world) => requests(world).read(adminApi.audit()),
  'an invitation': async (world) => {
    const { data } = await requests(world).ask(adminApi.invite(1, '1d'));
    world.dispatch({ type: 'set', change: { notice: data.link } });
  },
};

/** Returns the model after a request whose answer comes after some messages. */
async function answeredAfter(request, ...messages) {
  let model = opened({ me: MEMBER });
  const dispatch = (message) => {
    model = after(model, message);
  };
  await new Promise((asked) => {
    const ask = async () => {
      messages.forEach(dispatch);
      asked();
      return { status: 200, data: SECRETS };
    };
    request(withLoader({ nodes: { ask }, model: () => model, dispatch }));
  });
  await new Promise(setImmediate);
  return JSON.stringify(model);
}

for (const [what, request] of Object.entries(REQUESTS)) {
  test(`${what}: an answer that comes after signing out is dropped`, async () => {
    assert.match(await answeredAfter(request), /secret/);
    for (const me of [null, { name: 'carl', token: 'other' }]) {
      assert.doesNotMatch(await answeredAfter(request, { type: 'become', me, id: 'x' }), /secret|@bob/);
    }
  });
}
