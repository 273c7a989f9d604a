import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Nodes } from './api/nodes.js';
import { playableType } from './files/formats.js';

// Without IndexedDB, nothing is stored.
globalThis.IDBKeyRange = { bound: () => null };
// A real one would keep the process alive.
globalThis.BroadcastChannel = class {};
const { download, downloadWithRetries } = await import('./files/downloads.js');

const turn = () => new Promise((resolve) => setImmediate(resolve));

/** One address that answers all probes, as a load balancer does. Returns the senders of its responses. */
function balancer({ ranges = false, type = 'image/png' } = {}) {
  const senders = [];
  globalThis.fetch = async (url, { signal, headers }) => {
    const range = headers.get('Range');
    const start = (sender) => {
      senders.push(Object.assign(sender, { file: url.split('/files/')[1], range, signal }));
      signal.addEventListener('abort', () => sender.error(signal.reason));
    };
    return new Response(new ReadableStream({ start }), {
      status: ranges && range ? 206 : 200,
      headers: { 'Content-Type': type },
    });
  };
  const watch = () => {
    const controller = new AbortController();
    return { signal: controller.signal, stop: () => controller.abort(), end() {} };
  };
  return { senders, nodes: Object.assign(new Nodes('https://chat.test.example', []), { watch }) };
}

async function pass(timers, seconds) {
  for (let second = 0; second < seconds; second++) {
    await turn();
    timers.tick(1000);
  }
}

const bytes = (text) => new TextEncoder().encode(text);

test('a download that stalls before or within its body begins again', async ({ mock: { timers } }) => {
  timers.enable({ apis: ['setTimeout'] });
  const { senders, nodes } = balancer();
  const content = download(nodes, { id: 'stalled' });
  await pass(timers, 40);
  assert.equal(senders.length, 2);
  senders[1].enqueue(bytes('the'));
  await pass(timers, 40);

  assert.equal(senders.length, 3);
  senders[2].enqueue(bytes('the picture'));
  senders[2].close();
  assert.deepEqual([await (await content).text(), (await content).type], ['the picture', 'image/png']);
});

test('a slow download may take any time', async ({ mock: { timers } }) => {
  timers.enable({ apis: ['setTimeout'] });
  const { senders, nodes } = balancer();
  const content = download(nodes, { id: 'slow' });
  for (const letter of 'picture') {
    await pass(timers, 20);
    senders[0].enqueue(bytes(letter));
  }
  senders[0].close();

  assert.deepEqual([await (await content).text(), senders.length], ['picture', 1]);
});

test('a download continues after any number of failures while it makes progress', async ({ mock: { timers } }) => {
  timers.enable({ apis: ['setTimeout'] });
  const { senders, nodes } = balancer({ ranges: true });
  const content = download(nodes, { id: 'interrupted' });
  await pass(timers, 2);
  for (const letter of 'video') {
    senders.at(-1).enqueue(bytes(letter));
    await turn();
    senders.at(-1).error(new TypeError('network error'));
    await pass(timers, 2);
  }
  senders.at(-1).close();

  assert.deepEqual([await (await content).text(), senders.at(-1).range], ['video', 'bytes=5-']);
});

test('the nearest previews go first, and leaving cancels running and waiting ones', async ({ mock: { timers } }) => {
  timers.enable({ apis: ['setTimeout'] });
  const { senders, nodes } = balancer();
  const room = new AbortController();
  const all = [500, 400, 0, 20, 10].map((away) =>
    download(nodes, { id: `at${away}` }, '', { preview: true, signal: room.signal, distance: () => away }),
  );
  await pass(timers, 2);
  room.abort();
  await pass(timers, 5);

  assert.deepEqual(
    senders.map(({ file }) => file),
    ['at0/preview', 'at10/preview', 'at20/preview'],
  );
  assert.ok(senders.every(({ signal }) => signal.aborted));
  assert.deepEqual(await Promise.all(all), Array(5).fill(null));
});

test('a small picture does not wait for large files', async ({ mock: { timers } }) => {
  timers.enable({ apis: ['setTimeout'] });
  const { senders, nodes } = balancer();
  const room = new AbortController();
  for (const size of [9e6, 8e6, 7e6, 100]) download(nodes, { id: `${size}`, size }, '', { signal: room.signal });
  await pass(timers, 2);
  room.abort();

  assert.deepEqual(
    senders.map(({ file }) => Number(file)),
    [9e6, 8e6, 100],
  );
});

test('saving shares the download of the viewer, and outlasts it', async ({ mock: { timers } }) => {
  timers.enable({ apis: ['setTimeout'] });
  const { senders, nodes } = balancer();
  const viewer = new AbortController();
  download(nodes, { id: 'shared' }, '', { signal: viewer.signal });
  await pass(timers, 2);
  const saved = download(nodes, { id: 'shared' });
  viewer.abort();
  senders[0].enqueue(bytes('video'));
  senders[0].close();

  assert.deepEqual([await (await saved).text(), senders.length], ['video', 1]);
});

test('no file gets a type that runs as a page or script', async ({ mock: { timers } }) => {
  timers.enable({ apis: ['setTimeout'] });
  for (const type of ['text/html', 'image/svg+xml', 'text/javascript', 'video/mp4,text/html', 'video/x+xml', '']) {
    const { senders, nodes } = balancer({ type });
    const content = download(nodes, { id: `as ${type}` });
    await pass(timers, 2);
    senders[0].close();

    assert.equal((await content).type, 'application/octet-stream');
    assert.equal(playableType({ name: 'page.html', type }), '');
    assert.equal(playableType({ name: 'page.MOV', type }), 'video/mp4');
  }
});

test('a half-finished download waits for a load balancer to drop a dead node', async ({ mock: { timers } }) => {
  timers.enable({ apis: ['setTimeout'] });
  const { senders, nodes } = balancer({ ranges: true });
  const content = download(nodes, { id: 'balanced' });
  await pass(timers, 2);
  senders[0].enqueue(bytes('video'));
  await turn();
  const healthy = fetch;
  globalThis.fetch = async () => new Response('', { status: 502 });
  senders[0].error(new TypeError('network error'));
  await pass(timers, 8);
  globalThis.fetch = healthy;
  await pass(timers, 2);

  assert.equal(senders.length, 2);
  senders[1].close();
  assert.equal(await (await content).text(), 'video');
});

test('a download rests while offline, and is repeated until a node answers', async ({ mock }) => {
  mock.timers.enable({ apis: ['setTimeout'] });
  for (const [status, expected] of [
    [200, 'picture'],
    [404, undefined],
  ]) {
    const { nodes } = balancer();
    const link = { phase: 'offline' };
    globalThis.fetch = () => Promise.reject(new TypeError('network error'));
    const content = downloadWithRetries({ nodes, model: () => ({ link }) }, { id: `outage ${status}` });
    await pass(mock.timers, 10);
    globalThis.fetch = mock.fn(async () => new Response('picture', { status }));
    await pass(mock.timers, 60);
    assert.equal(fetch.mock.callCount(), 0);
    link.phase = 'live';
    await pass(mock.timers, 10);
    assert.deepEqual([await (await content)?.text(), fetch.mock.callCount()], [expected, 1]);
  }
});
