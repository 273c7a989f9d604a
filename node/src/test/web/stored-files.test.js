import assert from 'node:assert/strict';
import { test } from 'node:test';
import { after, opened, sent as written } from './sample.js';

/** An IndexedDB that refuses a Blob, as WebKit's may. */
const stored = new Map();
const texts = {
  put(value, key) {
    if (value instanceof Blob) throw new DOMException('Error preparing Blob/File data', 'UnknownError');
    stored.set(key, value);
  },
  getAllKeys: () => ({ result: [...stored.keys()] }),
  getAll: () => ({ result: [...stored.values()] }),
};

/** Returns a request or a transaction that succeeds once its sender has added the handler. */
function succeeding(handler, fields) {
  queueMicrotask(() => fields[handler]?.());
  return fields;
}

const result = { transaction: () => succeeding('oncomplete', { objectStore: () => texts }) };
Object.assign(globalThis, {
  indexedDB: { open: () => succeeding('onsuccess', { result }) },
  IDBKeyRange: { bound: () => null },
  BroadcastChannel: class {
    postMessage() {}
  },
});

test('a file that a browser refuses as a Blob is sent from its bytes after a reload', async () => {
  const { prepared } = await import('./files/files.js');
  const file = await prepared(new File(['the prices'], 'prices.txt', { type: 'text/plain' }));

  const { upload } = await import('./files/files.js?reloaded');
  const sent = [];
  async function attempt(method, path, { content }) {
    sent.push(await content.text());
    return { status: 201, data: {} };
  }
  const nodes = { all: ['node'], current: 'node', after: () => 'node', attempt };
  const outcome = await upload(nodes, file, () => 'token', Boolean);

  assert.deepEqual([outcome.ok, sent], [true, ['the prices']]);
});

test('a preview that gets no response delays its message by one timeout', async ({ mock }) => {
  const { prepared, upload } = await import('./files/files.js');
  const file = { ...(await prepared(new File(['a photo'], 'photo'))), preview: true };
  let now = 0;
  mock.method(Date, 'now', () => now);
  async function attempt(method, path, { longest }) {
    if (!path.endsWith('/preview')) return { status: 201, data: {} };
    now += longest;
    return { status: 0, data: null };
  }
  const outcome = await upload(
    { all: ['node'], current: 'node', after: () => 'node', attempt },
    file,
    () => 'token',
    Boolean,
  );

  assert.deepEqual([outcome.ok, now], [true, 20_000]);
});

test('a file above the limit is refused at once, so that no message waits for it', async () => {
  const { enqueue } = await import('./files/files.js');
  const attach = (size) => enqueue(new File([new Uint8Array(size)], 'talk.wav'), 1, () => {});
  const { ready } = attach(2 ** 20);
  assert.equal(attach(2 ** 20 + 1), 'talk.wav is too large. The limit is 1 MiB per file.');
  assert.equal((await ready).size, 2 ** 20);
});

test('a file can be sent while it is being prepared, and a refusal reaches its draft or upload', async () => {
  const { enqueue, upload } = await import('./files/files.js');
  const nodes = {
    all: ['node'],
    current: 'node',
    after: () => 'node',
    attempt: async () => ({ status: 201, data: {} }),
  };
  for (const content of ['a photo', '']) {
    stored.clear();
    const { placeholder, ready } = enqueue(new File([content], 'photo'), 1, () => {});
    const drafted = after(opened(), { type: 'attach', chat: '#general', files: [placeholder] });
    const outcome = await upload(nodes, placeholder, () => 'token', Boolean);
    const done = { type: 'prepared', id: placeholder.id, result: await ready };
    const { outbox } = after(drafted, written('caption'), written('next', { id: 'x2' }), done);
    const { drafts, problem } = after(drafted, done);

    assert.deepEqual([outbox[0].files, outbox[1].files], [[content ? done.result : placeholder], undefined]);
    assert.deepEqual(drafts['#general'].files, content ? [done.result] : []);
    assert.deepEqual([outcome.reason, problem], Array(2).fill(content ? '' : 'photo is empty.'));
  }
});
