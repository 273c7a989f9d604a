// @ts-check
/** Files on their way to the cluster. Their contents never enter the model, only what it has to show. */

import { Retry } from '../api/retry.js';
import { MOST_STORED, newId } from '../composer/outbox.js';
import { drawn } from './photos.js';
import { read, write } from '../storage/store.js';
import { api } from '../api/calls.js';
import { OBSOLETE, localOutcome, sendOnce } from '../api/client.js';

/**
 * @typedef {object} SharedFile
 * @prop {string} id
 * @prop {string} name
 * @prop {string} type      only pictures that browsers may show have the type of one
 * @prop {number} size
 * @prop {number} [width]   of a picture in pixels
 * @prop {number} [height]
 * @prop {boolean} [preview]  whether it has a small JPEG for conversations
 * @prop {boolean} [pending]  it is still being prepared
 */

/** Sent with one request: a multiple of the part that nodes store, and not much for a slow connection. */
const SLICE = 4 * 128 * 1024;

/** How long a slice may take over a slow connection. */
const LONGEST = 60_000;
const PREVIEW_TIMEOUT = 20_000;

const DAY = 24 * 3600_000;

/** Contents of files that this page has sent or shown, the latest last. @type {Map<string, Blob>} */
const contents = new Map();
const MOST_BYTES = 200e6;

/** Chosen files that the browser doesn't store. They are references to the disk and need hardly any memory. @type {Map<string, Blob>} */
const chosen = new Map();

/** A preview is kept like a file, under this id. @param {string} id */
export const previewKey = (id) => `${id}/preview`;

/** @param {{id: string}} file */
const keysOf = ({ id }) => [id, previewKey(id)];

/** @param {string} id */
export const remembered = (id) => contents.get(id);

/** @param {string} id @param {Blob} content */
export function remember(id, content) {
  contents.delete(id);
  contents.set(id, content);
  let bytes = [...contents.values()].reduce((sum, { size }) => sum + size, 0);
  for (const [oldest, { size }] of contents) {
    if (bytes <= MOST_BYTES || oldest === id) break;
    contents.delete(oldest);
    bytes -= size;
  }
}

/**
 * Prepares a file that the reader has chosen. It is stored until it was sent.
 *
 * @param {File} file
 * @returns {Promise<SharedFile | string>} or why it can't be sent
 */
export async function prepared(file, id = newId(Date.now())) {
  try {
    await file.slice(0, 1).arrayBuffer();
  } catch {
    return `${file.name} can’t be read. To send a folder, pack it into an archive first.`;
  }
  if (!file.size) return `${file.name} is empty.`;
  const ready = await drawn(file).catch(() => null);
  if (!ready) return `${file.name} can’t be checked for location data. To send it as it is, pack it into an archive.`;
  const { content, name, width, height, preview } = ready;
  await keep(id, content);
  if (preview) await keep(previewKey(id), preview);
  return { id, name: name || 'file', type: content.type || 'application/octet-stream', size: content.size, width, height, ...(preview && { preview: true }) };
}

/** @type {Map<string, Promise<SharedFile | string>>} */ const preparations = new Map();

/**
 * Prepares a file after the earlier ones. Its placeholder can be sent at once, because the upload waits for the result.
 * A file that is too large gets no placeholder, only the reason, because it would make its whole message fail.
 *
 * @param {File} file @param {number | undefined} maxMib @param {() => void} onStart
 */
export function enqueue(file, maxMib, onStart) {
  if (file.size > (maxMib ?? Infinity) * 2 ** 20) return `${file.name} is too large. The limit is ${maxMib} MiB per file.`;
  const id = newId(Date.now());
  const ready = Promise.allSettled(preparations.values()).then(onStart).then(() => prepared(file, id));
  preparations.set(id, ready);
  return { placeholder: { id, name: file.name, type: file.type, size: file.size, pending: true }, ready };
}

/** @param {string} id @param {Blob} content */
async function keep(id, content) {
  remember(id, content);
  if (content.size > MOST_STORED || !(await stored(id, content))) chosen.set(id, content);
}

/** WebKit may refuse to store a Blob, but takes its bytes. @param {string} id @param {Blob} content */
const stored = async (id, content) => (await write([[['file', id], content]]))
  || content.arrayBuffer().then((bytes) => write([[['file', id], { bytes, type: content.type }]]), () => false);

/** @param {SharedFile[]} files */
export function forget(files) {
  for (const id of files.flatMap(keysOf)) chosen.delete(id);
  return write(files.flatMap(keysOf).map((id) => [['file', id], undefined]));
}

/** Forgets old files that no message needs, for example because the reader has removed them. */
export async function forgetUnused() {
  const [files, ...texts] = await Promise.all(['file', 'line', 'reply', 'drafts'].map((part) => read(part)));
  const used = new Set(texts.flat().flatMap(([, text]) => (text?.files ?? []).flatMap(keysOf)));
  // Another tab may be about to use a new one. Ids begin with the time.
  const old = newId(Date.now() - DAY);
  const unused = files.filter(([[, id]]) => !used.has(id) && id < old);
  if (unused.length) await write(unused.map(([key]) => [key, undefined]));
}

/** The stored copy stays the same when the file on the disk changes. @param {string} id @returns {Promise<Blob | undefined>} */
export async function contentOf(id) {
  const found = (await read('file', id))[0]?.[1];
  if (!found) return chosen.get(id) ?? contents.get(id);
  return found instanceof Blob ? found : new Blob([found.bytes], { type: found.type });
}

/** @param {SharedFile} file */
const missing = ({ name }) => localOutcome(410, { detail: `This browser can’t read ${name} any more. Choose it again.` });

/**
 * Sends a file in slices, each to whichever node answers. A slice that was stored twice does no harm.
 *
 * @param {import('../api/nodes.js').Nodes} nodes @param {SharedFile} attached
 * @param {() => string | undefined} token   empty to stop
 * @param {(bytes: number) => void} report   how much the cluster has
 * @returns {Promise<import('../api/client.js').Outcome>}
 */
export async function upload(nodes, attached, token, report) {
  const file = (await preparations.get(attached.id)) ?? attached;
  if (typeof file === 'string') return localOutcome(400, { detail: file });
  const content = await contentOf(file.id);
  if (!content) return missing(file);
  for (let sent = 0, retry = new Retry(nodes), began = 0; sent < content.size;) {
    const session = token();
    if (!session) return OBSOLETE;
    // Each slice costs a round trip between the nodes. By default, proxies take 1 MiB.
    const large = sent >= 4 * SLICE && !(sent % (2 * SLICE)) && !retry.failures && Date.now() - began < 2000;
    began = Date.now();
    const slice = await content.slice(sent, sent + (large ? 2 : 1) * SLICE).arrayBuffer().catch(() => null);
    if (!slice) return missing(file);
    const call = sent ? api.continueFile(file.id, sent) : api.beginFile(file.id, file.name, content.size);
    const answer = await sendOnce(nodes, call, { token: session, node: retry.node(), content: new Blob([slice], { type: file.type }), longest: LONGEST });
    if (answer.ok) {
      retry = new Retry(nodes);
      sent = answer.data.received;
      report(sent);
    } else if (answer.code === 'storage-full' || !answer.passing) return answer;
    else await retry.wait(retry.failed(answer));
  }
  const preview = file.preview && (await contentOf(previewKey(file.id)));
  if (!preview) return localOutcome(200);
  // These attempts outlast an election. If they fail, the file is sent without a preview.
  for (const retry = new Retry(nodes), began = Date.now(); token() && retry.failures < nodes.all.length + 7;) {
    const answer = await sendOnce(nodes, api.putPreview(file.id), { token: token(), node: retry.node(), content: preview, longest: PREVIEW_TIMEOUT });
    if (!answer.passing || answer.code === 'upgrade-under-way' || Date.now() - began >= PREVIEW_TIMEOUT) break;
    await retry.wait(retry.failed(answer));
  }
  return localOutcome(200);
}
