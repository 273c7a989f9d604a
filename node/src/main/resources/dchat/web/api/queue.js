// @ts-check
/**
 * Limits the parallel requests to a slow node, because the browser would open a connection for each of them.
 *
 * @typedef {keyof typeof LIMITS} Lane
 */

/** Uploads are `bulk`. They and searches take long anyway, so they never count as late. */
const LIMITS = { message: 1, normal: 2, bulk: 2, search: 1 };
const isSlow = (/** @type {Lane} */ lane) => lane === 'bulk' || lane === 'search';

export class Queue {
  /** @type {Set<{lane: Lane, lateAt: number}>} */ running = new Set();
  /** @type {Set<{lane: Lane, start: () => void}>} */ waiting = new Set();
  /** Keeps the waiting requests from starting all at once when a late one ends. */
  wasLate = false;

  isLate() {
    return [...this.running].some(({ lateAt }) => Date.now() > lateAt);
  }

  /** @param {Lane} lane */
  isFull(lane) {
    return [...this.running].filter((request) => request.lane === lane).length >= LIMITS[lane];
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
      if (this.isFull(next.lane) && (isSlow(next.lane) || this.wasLate || this.isLate())) continue;
      this.waiting.delete(next);
      next.start();
    }
  }
}
