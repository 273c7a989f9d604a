// @ts-check
/** Tells a node that hangs from a slow connection. Each node gets one health check at a time, however many requests wait. */

import { backoff, pause, timeoutAfter } from './retry.js';

/** On a fast connection, a node that doesn't answer within this time may hang. */
const SUSPICIOUS_AFTER = 400;
const HEAD_START = 300;
const TIMEOUT = 20_000;
const MAX_LATENCY = 4000;
const MAX_BACKOFF = 4000;

/**
 * @typedef {object} Health
 * @prop {number} answeredAt   when the node has last answered any request
 * @prop {number} failures     of probes since then
 * @prop {number} timeouts     how many of these got no answer in time
 * @prop {number} retryAt
 * @prop {number} [latency]    of this node, so that one that is known to be slow doesn't count as frozen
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

  /** Returns how long an answer may take before its node is checked. */
  suspiciousAfter() {
    return Math.max(SUSPICIOUS_AFTER, 2 * this.latency);
  }

  /** Notes an answer. It may have taken long for other reasons, so it can only lower the latency. @param {string} node @param {number} millis */
  answered(node, millis) {
    const latency = Math.min(this.healthOf(node).latency ?? 0, millis);
    Object.assign(this.healthOf(node), { latency, answeredAt: Date.now(), failures: 0, timeouts: 0, retryAt: 0 });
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
    if (health.retryAt > Date.now()) await pause(Math.min(MAX_BACKOFF, health.retryAt - Date.now()));
    const began = Date.now();
    const stop = new AbortController();
    const timer = setTimeout(() => stop.abort(), timeoutAfter(health.timeouts, TIMEOUT + 3 * this.latency));
    try {
      const { headers } = await fetch(`${node}/health`, { signal: stop.signal, cache: 'no-store' });
      health.id = headers.get('X-DChat-Node');
      const millis = Date.now() - began;
      this.answered(node, millis);
      this.latency = health.latency = Math.min(MAX_LATENCY, millis);
      return millis;
    } catch {
      if (stop.signal.aborted) health.timeouts++;
      health.retryAt = Date.now() + backoff(health.failures++, 1000, MAX_BACKOFF);
      return null;
    } finally {
      clearTimeout(timer);
    }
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
      const late = await Promise.race([own.then(() => false), pause(HEAD_START + latency * 1.5).then(() => true)]);
      if (!late) return;
      const answers = others.map(async (other) => (await this.probe(other)) ?? Promise.reject(other));
      await Promise.any(answers).then(pause, () => own);
    };
    const answeredBefore = health.answeredAt;
    await Promise.race([own, overtaken()]);
    return health.answeredAt === answeredBefore;
  }
}
