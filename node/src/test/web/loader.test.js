import assert from 'node:assert/strict';
import { test } from 'node:test';
import { api } from './api/calls.js';
import { requests } from './page/requests.js';
import { MEMBER, after, opened, withLoader } from './sample.js';
import { effects } from './app/effects.js';

globalThis.navigator ??= {};
const SAVED = api.saved();
const FAILURE = { status: 0 };
const version = (applied) => ({ status: 200, applied, data: { version: applied } });

function openPage(t, current = '#general') {
  const page = { model: opened({ me: MEMBER, current }), pending: [], timers: [] };
  t.mock.method(globalThis, 'setTimeout', (task) => page.timers.push(task));
  const world = withLoader({
    nodes: { ask: (method, path, options) => new Promise((resolve) => page.pending.push({ ...options, resolve })) },
    model: () => page.model,
    dispatch: (message) => (page.model = after(page.model, message)),
  });
  async function answer(...answers) {
    for (const one of answers) {
      page.pending.shift().resolve(one);
      await new Promise(setImmediate);
    }
    return page.model.data[SAVED.path]?.version;
  }
  return Object.assign(page, requests(world), { answer, run: effects(world) });
}

test('reads that are made during a request share the next one', async (t) => {
  const page = openPage(t);
  for (let left = 3; left > 0; left--) page.read(SAVED);
  assert.equal(page.pending.length, 1);
  assert.deepEqual([await page.answer(version(2)), await page.answer(version(3)), page.pending], [2, 3, []]);
});

test('a change voids an earlier read, and the next one demands its index', async (t) => {
  const page = openPage(t);
  page.read(SAVED);
  page.read(SAVED, { written: 9 });
  page.read(SAVED);
  assert.deepEqual([await page.answer(version(2)), page.pending[0].after], [undefined, 9]);
});

test('a lagging node does not replace newer data, and the request is repeated', async (t) => {
  const page = openPage(t);
  page.refresh(SAVED);
  page.refresh(SAVED);
  assert.equal(await page.answer(version(2), version(1)), 2);
  page.timers.pop()();
  assert.equal(await page.answer(version(3)), 3);
});

test('a node that always lags a little still updates the page', async (t) => {
  const page = openPage(t);
  page.model = { ...page.model, cursor: 9 };
  page.read(SAVED);
  page.read(SAVED);
  assert.equal(await page.answer(version(7), version(8)), 8);
});

test('retries end with the session, or when nobody needs the data', async (t) => {
  const page = openPage(t);
  for (const isNeeded of [false, true]) {
    page.read(SAVED, { retryWhile: () => isNeeded });
    await page.answer(FAILURE, FAILURE);
    if (isNeeded) page.model = { ...page.model, me: null };
    page.timers.pop()();
    assert.deepEqual([page.pending, page.timers], [[], []]);
  }
});

test('only a current node can say that a room does not exist', async (t) => {
  const page = openPage(t, '#archived');
  page.run({ do: 'find-room', chat: '#archived' });
  for (const answer of [FAILURE, { status: 404, applied: 1 }]) {
    await page.answer(FAILURE, answer);
    assert.equal(page.model.pane.chat, '#archived');
    page.timers.pop()();
  }
  await page.answer({ status: 404, applied: 2 });
  assert.equal(page.model.pane.chat, '#general');
});

test('an error page from a proxy does not replace the list that says who is external', async (t) => {
  const page = openPage(t);
  const people = [{ name: 'gus', limited: true }];
  async function listAfter(answer) {
    page.refresh(api.people());
    await page.answer(answer);
    return page.model.data[api.people().path];
  }
  assert.equal(await listAfter({ status: 404 }), undefined, 'the offline copy can still provide one');
  await listAfter({ status: 200, data: { people } });
  assert.deepEqual((await listAfter({ status: 404 })).people, people);
});

test('a rate limit is not answered with another request at once', async (t) => {
  const page = openPage(t);
  page.refresh(SAVED);
  await page.answer({ status: 429, wait: 5000 });
  assert.deepEqual([page.pending.length, page.timers.length], [0, 1]);
});
