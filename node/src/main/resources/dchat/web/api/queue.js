// @ts-check
/**
 * Limits the parallel requests to a node, because the browser would open a connection for each of them, and has only six.
 *
 * @typedef {keyof typeof LIMITS} Lane
 */

import { POOL_SIZE } from './retry.js';

/** Uploads are `bulk`. They, downloads and searches take long anyway, so they never count as late. */
const LIMITS = { message: 1, copy: 2, normal: 2, bulk: 2, download: 3, search: 1 };
const isTransfer = (/** @type {Lane} */ lane) => lane === 'bulk' || lane === 'download';
const isSlow = (/** @type {Lane} */ lane) => isTransfer(lane) || lane === 'search';
const isShared = (/** @type {Lane} */ lane) => lane !== 'message' && lane !== 'copy';

/** The stream and messages keep one connection each. Files leave one of the others to reads. */
const MAX_SHARED = POOL_SIZE - 2;
const MAX_TRANSFERS = MAX_SHARED - 1;

export class Queue {
  /** @type {Set<{lane: Lane, lateAt: number}>} */ running = new Set();
  /** @type {Set<{lane: Lane, start: () => void}>} */ waiting = new Set();
  /** Keeps the waiting requests from starting all at once when a late one ends. */
  wasLate = false;

  isLate() {
    return [...this.running].some(({ lateAt }) => Date.now() > lateAt);
  }

  /** @param {(lane: Lane) => boolean} matches */
  count(matches) {
    return [...this.running].filter(({ lane }) => matches(lane)).length;
  }

  /** @param {Lane} lane */
  hasRoom(lane) {
    if (isShared(lane) && this.count(isShared) >= MAX_SHARED) return false;
    if (isTransfer(lane) && this.count(isTransfer) >= MAX_TRANSFERS) return false;
    return this.count((other) => other === lane) < LIMITS[lane] || !(isSlow(lane) || this.wasLate || this.isLate());
  }

  /** Waits for room, and returns the function that frees it. @param {Lane} lane @returns {Promise<() => void>} */
  reserve(lane) {
    return new Promise((granted) => this.run(lane, Infinity, () => new Promise((free) => granted(() => free(null)))));
  }

  /** @template T @param {Lane} lane @param {number} lateAfter @param {() => Promise<T>} send @returns {Promise<T>} */
  run(lane, lateAfter, send) {
    return new Promise((resolve) => {
      const start = () => {
        const request = { lane, lateAt: isSlow(lane) ? Infinity : Date.now() + lateAfter };
        this.running.add(request);
        const end = () => {
          this.running.delete(request);
          this.wasLate = Date.now() > request.lateAt || this.waiting.size > 0;
          this.advance();
        };
        resolve(send().finally(end));
      };
      this.waiting.add({ lane, start });
      this.advance();
    });
  }

  /** Lets the waiting requests notice that the page has left this node. */
  release() {
    for (const next of this.waiting) next.start();
    this.waiting.clear();
  }

  advance() {
    for (const next of this.waiting) {
      if (!this.hasRoom(next.lane)) continue;
      this.waiting.delete(next);
      next.start();
    }
  }
}
