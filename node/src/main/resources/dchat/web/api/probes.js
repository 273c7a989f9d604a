// @ts-check
/** Tells a node that hangs from a slow connection. Each node gets one health check at a time, however many requests wait. */

import { POOL_SIZE, backoff, pause, timeoutAfter } from './retry.js';
import { LATE_REQUEST, LONGEST_PAUSE, PROBE_HEAD_START, REQUEST_TIMEOUT } from './timings.js';

const MAX_LATENCY = 4000;

/**
 * @typedef {object} Health
 * @prop {number} answeredAt   when the node has last answered any request
 * @prop {number} failures     of probes since then
 * @prop {number} timeouts     how many of these got no answer in time
 * @prop {number} retryAt
 * @prop {number} [latency]    of this node, so that one that is known to be slow doesn't count as frozen
 * @prop {boolean} [wasLate]   whether its last answer was late, or none came on any connection
 * @prop {string | null} [id]  of the node that last answered a probe at this URL
 * @prop {Promise<number | null> | null} probe
 */

export class Probes {
  constructor() {
    /** How long an answer takes on this connection, in milliseconds. */
    this.latency = 0;
    /** @type {Map<string, Health>} */ this.nodes = new Map();
  }

  /** @param {string} node */
  healthOf(node) {
    const health = this.nodes.get(node) ?? { answeredAt: -Infinity, failures: 0, timeouts: 0, retryAt: 0, probe: null };
    this.nodes.set(node, health);
    return health;
  }

  /** Returns whether a node has failed its last probe, or hasn't answered one yet. @param {string} node */
  isSuspect(node) {
    const { failures, probe } = this.healthOf(node);
    return failures > 0 || probe !== null;
  }

  /** @param {string} node */
  hasAnswered(node) {
    return this.healthOf(node).answeredAt > -Infinity;
  }

  /** Returns how long an answer may take before its node is checked. */
  suspiciousAfter() {
    return Math.max(LATE_REQUEST, 2 * this.latency);
  }

  /** Notes an answer. It may have taken long for other reasons, so it can only lower the latency. @param {string} node @param {number} millis */
  answered(node, millis, mayTakeLong = false) {
    const latency = Math.min(this.healthOf(node).latency ?? 0, millis);
    Object.assign(this.healthOf(node), {
      latency,
      wasLate: !mayTakeLong && millis > this.suspiciousAfter(),
      answeredAt: Date.now(),
      failures: 0,
      timeouts: 0,
      retryAt: 0,
    });
    this.latency = Math.min(this.latency, millis);
  }

  /** Sends a probe, or joins the one that is under way. @param {string} node @returns {Promise<number | null>} how long the answer took, if one came */
  probe(node) {
    const health = this.healthOf(node);
    health.probe ??= this.send(node, health).finally(() => {
      health.probe = null;
    });
    return health.probe;
  }

  /** @param {string} node @param {Health} health */
  async send(node, health) {
    if (health.retryAt > Date.now()) await pause(Math.min(LONGEST_PAUSE, health.retryAt - Date.now()));
    const began = Date.now();
    const stop = new AbortController();
    const timer = setTimeout(() => stop.abort(), timeoutAfter(health.timeouts, REQUEST_TIMEOUT + 3 * this.latency));
    try {
      const { headers } = await fetch(`${node}/health`, { signal: stop.signal, cache: 'no-store' });
      health.id = headers.get('X-DChat-Node');
      const millis = Date.now() - began;
      this.answered(node, millis);
      this.latency = health.latency = Math.min(MAX_LATENCY, millis);
      return millis;
    } catch {
      if (stop.signal.aborted) health.timeouts++;
      health.retryAt = Date.now() + backoff(health.failures++, 1000, LONGEST_PAUSE);
      return null;
    } finally {
      clearTimeout(timer);
    }
  }

  /**
   * Returns whether this address answers promptly. After a change of network, the browser keeps using its dead ones.
   * A page can close them only one by one, by aborting a request on each, and gets a new one when none is left.
   *
   * @param {string} node @param {() => boolean} isNeeded
   */
  async findLiveConnection(node, isNeeded) {
    const health = this.healthOf(node);
    // A slow node would lose working connections.
    for (let left = health.wasLate ? 1 : POOL_SIZE; left > 0 && isNeeded(); left--) {
      const began = Date.now();
      const signal = AbortSignal.timeout(this.suspiciousAfter());
      // Requests with cookies would use other connections than the API.
      const response = await fetch(`${node}/health`, { signal, cache: 'no-store', credentials: 'omit' }).catch(
        () => null,
      );
      // The slower the answer, the likelier it is that whatever the caller is waiting for is only late.
      if (response) await pause(2 * (Date.now() - began));
      if (response || !signal.aborted) return Boolean(response) && isNeeded();
      if (left === 1) health.wasLate = true;
    }
    return false;
  }

  /**
   * Returns whether a node fails, or needs more than twice as long as another one. A slow connection delays them all.
   *
   * @param {string} node @param {string[]} others
   */
  async hangs(node, others) {
    const health = this.healthOf(node);
    const began = Date.now();
    if (Math.abs(began - health.answeredAt) < this.suspiciousAfter()) return false;
    const own = this.probe(node);
    const overtaken = async () => {
      const latency = Math.max(this.latency, health.latency ?? 0);
      const late = await Promise.race([
        own.then(() => false),
        pause(PROBE_HEAD_START + latency * 1.5).then(() => true),
      ]);
      if (!late) return;
      const answers = others.map(async (other) => (await this.probe(other)) ?? Promise.reject(other));
      await Promise.any(answers).then(pause, () => own);
    };
    const answeredBefore = health.answeredAt;
    await Promise.race([own, overtaken()]);
    return health.answeredAt === answeredBefore;
  }
}
