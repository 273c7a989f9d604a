// @ts-check
/** The rule for all retries: pauses and timeouts grow until a success, and `Retry-After` is honoured. */

import { FIRST_PAUSE, LONGEST_PAUSE, LONGEST_RETRY_AFTER, LONGEST_TIMEOUT } from './timings.js';

/** A browser's connections to one address. */
export const POOL_SIZE = 6;

/** @param {number} millis */
export const pause = (millis) => new Promise((resolve) => setTimeout(resolve, millis));

/** Returns a pause with jitter, because pages fail together. @param {number} failures before the latest one */
export const backoff = (failures, first = FIRST_PAUSE, max = LONGEST_PAUSE) =>
  Math.min(max, first * 1.4 ** failures) * (0.5 + Math.random() / 2);

/** Returns the pause before a background request starts over, after it has failed on all nodes. */
export const longBackoff = (failures = 0) => backoff(failures, 5000, LONGEST_TIMEOUT);

/** @param {number} timeouts how many there were in a row @param {number} first */
export const timeoutAfter = (timeouts, first) => Math.min(LONGEST_TIMEOUT, first * 2 ** timeouts);

/** @param {Response} response */
export const retryAfter = ({ headers }) => Number(headers.get('Retry-After')) * 1000 || 0;

/** Whether a node has no room at the moment. @param {{data?: any}} answer */
export const isFull = ({ data }) => data?.code === 'overloaded';

/** Otherwise the pages that were refused together would return together. @param {number} wait */
export const jittered = (wait) => wait * (1 + Math.random() / 2);

/** Chooses the node and the time for each attempt at one request. Make a new one after a success. */
export class Retry {
  steps = 0;
  excused = 0;
  /** @type {Map<string, number>} */ notBefore = new Map();

  /** @param {import('./nodes.js').Nodes} nodes */
  constructor(nodes, failures = 0) {
    this.nodes = nodes;
    this.failures = failures;
    this.start = nodes.current;
  }

  /** Begins an attempt, and returns its node. */
  node() {
    this.recovery = this.nodes.recovery;
    return this.next();
  }

  /** When the page moves, the attempts start over at its new node. @returns {string} */
  next() {
    if (this.start !== this.nodes.current) [this.start, this.steps] = [this.nodes.current, 0];
    const order = this.nodes.all.map((_, more) => this.nodes.after(this.start, this.steps + more));
    const [node] = order.sort((a, b) => this.blockedFor(a) - this.blockedFor(b));
    // Don't queue behind a message's copy, because its node may be frozen.
    return node !== this.start && this.nodes.queueOf(node).count((lane) => lane === 'message' || lane === 'copy')
      ? this.start
      : node;
  }

  /** Notes a failure, and returns the pause. @param {import('./nodes.js').Answer} answer */
  failed({ status, data, wait, node }) {
    const { all } = this.nodes;
    if (isFull({ data })) wait = jittered(wait);
    // An election is over sooner than the header can express. Rate limits hold on every node.
    if (wait > 1000 || data?.code !== 'no-quorum')
      for (const one of status === 429 ? all : [node])
        this.notBefore.set(one, Date.now() + Math.min(LONGEST_RETRY_AFTER, wait));
    this.steps++;
    return ++this.failures < all.length ? 20 : backoff(this.failures - all.length - 1);
  }

  /** Returns whether to overlook a failure that says nothing about the next connection. */
  excuse() {
    return this.excused++ < POOL_SIZE;
  }

  /** Returns what is left of a node's `Retry-After`. */
  blockedFor(node = this.next()) {
    return Math.max(0, (this.notBefore.get(node) ?? 0) - Date.now());
  }

  /** Waits for the next attempt. A recovery since the last one began ends the pause. @param {number} millis @param {string} [node] */
  async wait(millis, node) {
    if (millis && (await Promise.race([pause(millis), this.recovery ?? this.nodes.recovery]))) this.steps = 0;
    while (this.blockedFor(node)) await pause(this.blockedFor(node));
  }
}
