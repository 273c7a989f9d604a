import assert from 'node:assert/strict';
import { test } from 'node:test';

// Without IndexedDB, nothing is stored.
globalThis.IDBKeyRange = { bound: () => null };
// A real one would keep the process alive.
globalThis.BroadcastChannel = class {};
const { download } = await import('./files/files.js');

const turn = () => new Promise((resolve) => setImmediate(resolve));

/** One address that answers all probes, as a load balancer does. Returns the senders of its responses. */
function balancer() {
  const senders = [];
  globalThis.fetch = async (url, { signal }) => {
    const start = (sender) => {
      senders.push(sender);
      signal.addEventListener('abort', () => sender.error(signal.reason));
    };
    return new Response(new ReadableStream({ start }), { headers: { 'Content-Type': 'image/png' } });
  };
  const watch = () => {
    const controller = new AbortController();
    return { signal: controller.signal, stop: () => controller.abort(), end() {} };
  };
  return { senders, nodes: { all: ['https://chat.test.example'], after: () => 'https://chat.test.example', watch } };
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
