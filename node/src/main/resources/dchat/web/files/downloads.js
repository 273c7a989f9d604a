// @ts-check
/**
 * The queue of downloads. Requests for the same file share a download, which is cancelled when the last one leaves.
 *
 * @typedef {object} Options
 * @prop {boolean} [preview] reads the file's preview
 * @prop {AbortSignal} [signal]
 * @prop {() => number} [distance] from the screen, by default 0; the lowest goes first
 * @prop {(bytes: number) => void} [onProgress]
 * @prop {() => void} [onOutage] no node answers, so the download will be repeated later
 *
 * @typedef {Options & {resolve: (content?: Blob | null) => void}} Waiter
 * @typedef {{waiters: Set<Waiter>, large: boolean, running?: AbortController, run: (signal: AbortSignal) => void}} Job
 */

import { api } from '../api/calls.js';
import { readContent } from '../api/content.js';
import { backoff, pause } from '../api/retry.js';
import { contentOf, previewKey, remember, remembered } from './files.js';
import { inert } from './formats.js';
import { MAX_AUTOMATIC_BYTES } from './previews.js';

/** As many as a node's queue runs at once. The others wait here, where the nearest goes first. */
const MAX_RUNNING = 3;
const MAX_BACKOFF = 30_000;

/** @type {Map<string, Job>} */ const jobs = new Map();

/** @param {Job} job */
const distanceOf = ({ waiters }) => Math.min(...[...waiters].map(({ distance }) => distance?.() ?? 0));

function startNearest() {
  const running = [...jobs.values()].filter((job) => job.running);
  if (running.length === MAX_RUNNING) return;
  for (const job of [...jobs.values()].sort((a, b) => distanceOf(a) - distanceOf(b))) {
    // Large files leave a connection for previews.
    if (job.running || (job.large && running.filter(({ large }) => large).length === MAX_RUNNING - 1)) continue;
    job.running = new AbortController();
    job.run(job.running.signal);
    if (running.push(job) === MAX_RUNNING) return;
  }
}

/**
 * @param {import('../api/nodes.js').Nodes} nodes @param {import('./files.js').SharedFile} file @param {string} [token]
 * @param {Options} [options]
 * @returns {Promise<Blob | null | undefined>} null if it was refused or cancelled, undefined if no node could answer
 */
export async function download(nodes, { id, size }, token, options = {}) {
  const [key, call] = options.preview ? [previewKey(id), api.preview(id)] : [id, api.file(id)];
  const known = remembered(key);
  if (known) return inert(known);
  /** @type {Job} */ const job = jobs.get(key) ?? {
    waiters: new Set(),
    large: !options.preview && size > MAX_AUTOMATIC_BYTES,
    async run(signal) {
      const report = (/** @type {number} */ bytes) => job.waiters.forEach(({ onProgress }) => onProgress?.(bytes));
      const content = (await contentOf(key)) ?? (await readContent(nodes, call, token, signal, report));
      if (content) remember(key, content);
      job.waiters.forEach((waiter) => leave(waiter, content && inert(content)));
    },
  };
  /** @param {Waiter} waiter @param {Blob | null} [content] */
  function leave(waiter, content) {
    waiter.resolve(content);
    if (!job.waiters.delete(waiter) || job.waiters.size) return;
    if (!content) job.running?.abort();
    jobs.delete(key);
    setTimeout(startNearest);
  }
  jobs.set(key, job);
  // By then, all pictures of this frame are in the queue.
  setTimeout(startNearest);
  return new Promise((resolve) => {
    const waiter = { ...options, resolve };
    job.waiters.add(waiter);
    options.signal?.addEventListener('abort', () => leave(waiter, null));
  });
}

/**
 * Downloads a file, and waits out any outage.
 *
 * @param {Pick<import('../page/requests.js').World, 'nodes' | 'model'>} world
 * @param {import('./files.js').SharedFile} file @param {Options} [options]
 */
export async function downloadWithRetries({ nodes, model }, file, options = {}) {
  for (let tries = 0; !options.signal?.aborted; tries++) {
    const content = await download(nodes, file, model().me?.token, options);
    if (content !== undefined) return content;
    options.onOutage?.();
    await pause(backoff(tries, 1000, MAX_BACKOFF));
    while (model().link.phase === 'offline' && !options.signal?.aborted) await pause(500);
  }
  return null;
}
