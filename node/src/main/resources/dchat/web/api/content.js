// @ts-check
/** Reads the bytes of a file. If a node fails, the next one continues where it stopped. */

import { isPassing } from './nodes.js';
import { Retry, isFull, retryAfter } from './retry.js';

/** How long a download may receive nothing. Probes can't detect that behind a load balancer, where another node answers them. */
const STALL_TIMEOUT = 30_000;

/** More chunks are merged into a Blob, which the browser can move to the disk. */
const MAX_CHUNKS = 256;

/**
 * @param {import('./nodes.js').Nodes} nodes @param {import('./calls.js').Call} call @param {string | undefined} token
 * @param {AbortSignal} cancelled @param {(bytes: number) => void} onProgress
 * @returns {Promise<Blob | null | undefined>} null if a node refused, undefined if none could answer
 */
export async function readContent(nodes, { path }, token, cancelled, onProgress) {
  /** @type {BlobPart[]} */ let chunks = [];
  let received = 0;
  let furthest = 0;
  let wasFull = false;
  // A load balancer needs seconds to notice that a node has died, and a full node is no outage.
  const maxFailures = () => 3 * nodes.all.length + (received || wasFull ? 15 : 0);
  const retry = new Retry(nodes);
  for (let tries = 0; retry.failures < maxFailures() && !cancelled.aborted; tries++) {
    const node = retry.node();
    let [wait, data] = [0, null];
    const from = nodes.current;
    const free = await nodes.queueOf(node).reserve('download');
    if (node === from && node !== nodes.current) {
      free();
      continue;
    }
    const { signal, stop, end } = nodes.watch(node);
    cancelled.addEventListener('abort', stop);
    let stalled = setTimeout(stop, STALL_TIMEOUT);
    try {
      cancelled.throwIfAborted();
      const headers = new Headers(token ? { Authorization: `Bearer ${token}` } : {});
      if (received) headers.set('Range', `bytes=${received}-`);
      const cache = received ? 'no-store' : 'default';
      const response = await fetch(node + path, { headers, signal, cache, credentials: 'omit' });
      if (response.ok && response.body) {
        // A proxy may ignore the range.
        if (response.status !== 206) [chunks, received] = [[], 0];
        const reader = response.body.getReader();
        for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
          clearTimeout(stalled);
          stalled = setTimeout(stop, STALL_TIMEOUT);
          if (chunks.push(chunk.value) > MAX_CHUNKS) chunks = [new Blob(chunks)];
          onProgress((received += chunk.value.length));
        }
        return new Blob(chunks, { type: response.headers.get('Content-Type') ?? '' });
      }
      // After a failover, the next node may not have the file yet.
      if (!isPassing(response) && !(tries && response.status === 404)) return null;
      wait = retryAfter(response);
      data = await response.json();
      wasFull ||= isFull({ data });
    } catch {
      if (cancelled.aborted) return null;
      if (received > furthest) [furthest, retry.failures] = [received, 0];
    } finally {
      clearTimeout(stalled);
      end();
      free();
    }
    await retry.wait(retry.failed({ status: 0, data, wait, node }));
  }
  return undefined;
}
