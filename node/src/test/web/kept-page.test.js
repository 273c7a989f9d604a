import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { runInNewContext } from 'node:vm';

const SOURCE = readFileSync(new URL('./worker.js', import.meta.url), 'utf8').replace('{{version}}', 'a');
const ORIGIN = 'https://chat.test';

const page = (body, version = 'a') => new Response(body, { headers: { 'X-DChat-Page': version } });

/** Starts a worker that has kept a page. Its node answers with `answer`. */
function workerWith(answer, setTimeout = () => {}) {
  let kept = page('kept');
  const listeners = {};
  const cache = { addAll() {}, put: (key, response) => (kept = response) };
  runInNewContext(SOURCE, {
    ...{ Response, URL, setTimeout, fetch: async () => answer(), location: { origin: ORIGIN }, skipWaiting() {} },
    addEventListener: (type, listener) => (listeners[type] = listener),
    caches: { open: () => cache, match: () => kept.clone() },
  });
  const worker = {
    install: () => new Promise((waitUntil) => listeners.install({ waitUntil })),
    async open(mode = 'default') {
      const request = { url: `${ORIGIN}/`, mode: 'navigate', cache: mode };
      const waitUntil = (done) => (worker.done = done);
      return (await new Promise((respondWith) => listeners.fetch({ request, respondWith, waitUntil }))).text();
    },
  };
  return worker;
}

test('a visit gets the kept page at once, and renews it for the next one', async () => {
  assert.equal(await workerWith(() => new Promise(() => {})).open(), 'kept');
  const worker = workerWith(() => page('more members'));
  assert.equal(await worker.open(), 'kept');
  await worker.done;
  assert.equal(await worker.open(), 'more members');
});

test('a reload gets a new version, which is never kept with the old script', async () => {
  const worker = workerWith(() => page('upgraded', 'b'));
  assert.deepEqual([await worker.open('no-cache'), await worker.open()], ['upgraded', 'kept']);
  await assert.rejects(worker.install(), /another version/);
});

test('a reload gets the kept page if the response stalls after its headers', async () => {
  assert.equal(await workerWith(() => page(new ReadableStream()), setImmediate).open('no-cache'), 'kept');
});
