import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Markers } from './messages/markers.js';

const TOKEN = 'a token of ann';
const READ = { chat: '#ops', conversationId: 7, index: 20, seen: 20 };

/** Returns the markers of a new page, whose requests the test answers. */
function page(stored = new Map()) {
  const listeners = {};
  globalThis.addEventListener = (type, listener) => (listeners[type] = listener);
  const value = {
    getItem: (key) => stored.get(key),
    setItem: (key, text) => stored.set(key, text),
    removeItem: (key) => stored.delete(key),
  };
  Object.defineProperty(globalThis, 'localStorage', { value, configurable: true });
  const requests = [];
  const ask = (method, path, { body }) => new Promise((answer) => requests.push({ body, answer }));
  return { markers: new Markers({ ask }), requests, stored, close: () => listeners.pagehide() };
}

const settled = () => new Promise(setImmediate);

test('a marker from scrolling does not cancel a request to read the mentions of edits', () => {
  const { markers, requests } = page();
  markers.add(READ, TOKEN);
  markers.add({ ...READ, index: 25, seen: 0 }, TOKEN);
  markers.send();
  assert.deepEqual(
    requests.map(({ body }) => body),
    [{ index: 25, conversationId: 7, seen: 20 }],
  );
});

test('after a reload, the stream starts when a node has the last marker', async () => {
  const first = page();
  first.markers.add(READ, TOKEN);
  first.close();
  const [own, other] = [new Map(first.stored), new Map(first.stored)];
  const started = [];

  page(other).markers.resume('a token of bob', () => started.push('bob'));
  const { markers, requests } = page(own);
  markers.resume(TOKEN, () => started.push('ann'));
  assert.deepEqual([started, requests[0].body], [['bob'], first.requests[0].body]);
  requests[0].answer({ status: 200, data: {} });
  await settled();
  assert.deepEqual([started, own.size, other.size], [['bob', 'ann'], 0, 0]);
});

test('a marker for a conversation that has changed is dropped, and the page learns of it', async () => {
  const { markers, requests } = page();
  let changes = 0;
  markers.onChanged = () => changes++;
  markers.add(READ, TOKEN);
  markers.send();
  requests[0].answer({ status: 409, data: { code: 'conversation-changed' } });
  await settled();
  assert.deepEqual([changes, requests.length, markers.waiting.size], [1, 1, 0]);
});

test('a marker applies to counts until they include it, or a node has refused it', async () => {
  const { markers, requests } = page();
  let changes = 0;
  markers.onChanged = () => changes++;
  markers.add(READ, TOKEN);
  markers.add({ ...READ, thread: 'm1' }, TOKEN);
  assert.equal(markers.after(30).length, 2);
  markers.send();
  assert.equal(markers.after(30).length, 2);
  requests[0].answer({ status: 200, data: { index: 30 } });
  requests[1].answer({ status: 404, data: { code: 'unknown-thread' } });
  await settled();
  assert.deepEqual([markers.after(29).length, markers.after(30).length, changes], [1, 0, 1]);
});
