// @ts-check
/** Sends requests to the nodes, and moves on to another one when one fails or hangs. */

import { Hedge } from './hedge.js';
import { Probes } from './probes.js';
import { Queue } from './queue.js';
import { Retry, isFull, pause, retryAfter, timeoutAfter } from './retry.js';
import { Standby } from './standby.js';
import { CHANGE_TIMEOUT, FAILING, LONGEST_TIMEOUT, PATIENCE, READY_TIMEOUT, REQUEST_TIMEOUT } from './timings.js';

export { pause };

const LONGEST_UNWATCHED = 3000;

/** A node whose stream works is left only after this many failed requests in a row. */
const MAX_FAILURES = 3;

/**
 * @typedef {object} Answer
 * @prop {number} status      0 if no node answered
 * @prop {any} data           the JSON body
 * @prop {number} wait        how long the node asks to wait, in milliseconds
 * @prop {string} node        the node that answered
 * @prop {number} [applied]   the last log entry that this node has applied
 */

/**
 * @typedef {{token?: string, body?: any, content?: Blob, longest?: number, key?: string, node?: string, lasting?: boolean, after?: number, lane?: import('./queue.js').Lane, signal?: AbortSignal, isWanted?: () => unknown}} Options
 *     after: the node must know at least this position in the log; content: instead of a JSON body; longest: how long it may take; key: makes a repeated request take effect once;
 *     lasting: it goes on when the page closes; isWanted: asked before a queued request or a copy leaves
 */

export class Nodes {
  /** What the stream tells about its node, which needs no probes until `trustedUntil`. */
  stream = { node: '', id: '', heardAt: 0, trustedUntil: 0, hasLeader: false };
  /** After a move, optional requests are skipped until this time, or until another request has opened a connection. */
  settledAt = 0;
  /** The last reconnect spread above 0. A stopping node sends 0, but its crowd still exists after an outage. */
  spread = 0;
  hedge = new Hedge(this);
  timeouts = 0;
  /** The failures of the last request that gave up. Until a success, the next one continues its backoff. */
  failures = 0;
  /** When the current node's requests have failed since its last success. @type {number[]} */ failedAt = [];
  /** The nodes that the page has left, the latest first. @type {string[]} */ left = [];
  /** @type {Map<string, Queue>} */ queues = new Map();
  /** The requests under way. @type {Set<{node: string, stop: () => void}>} */ watched = new Set();
  /** @type {(recovered: boolean) => void} */ wake = () => {};
  recovery = new Promise((resolve) => (this.wake = resolve));
  /** Each is called once, after the next definite answer. @type {(() => void)[]} */ onAnswer = [];

  /**
   * @param {string} origin   the node that sent the page
   * @param {string[]} known  nodes from an earlier visit
   * @param {number} [longest]  how long a change may take
   */
  constructor(origin, known, longest = CHANGE_TIMEOUT) {
    this.longest = longest;
    this.origin = origin;
    this.all = [origin];
    this.current = origin;
    /** Whether the members have public names, besides the common one. */
    this.named = false;
    /** Half of a crowd goes through the nodes in reverse order, so that no node gets all of it. */
    this.backwards = false;
    /** Addresses that this page may not use. @type {Set<string>} */
    this.forbidden = new Set();
    /** @type {() => void} */ this.onLeave = () => {};
    this.probes = new Probes();
    this.standby = new Standby(this);
    this.learn(known);
  }

  /** Takes over the members' addresses. @param {string[]} urls @returns {boolean} whether any is new */
  learn(urls) {
    const usable = urls
      .map((url) => new URL(url).origin)
      // A page that came over HTTPS may not use plain HTTP.
      .filter((url) => (url.startsWith('https:') || this.origin.startsWith('http:')) && !this.forbidden.has(url));
    const next = [...new Set([this.origin, ...usable])];
    const changed = next.join() !== this.all.join();
    this.all = next;
    return changed;
  }

  /** @param {string} url */
  forbid(url) {
    if (url === this.origin) return;
    this.forbidden.add(url);
    this.moveOn(url);
    this.all = this.all.filter((node) => node !== url);
  }

  /** Ends the pauses of all retries, because the network or a leader is back. */
  recovered() {
    this.failedAt = [];
    this.left = [];
    this.failures = 0;
    this.wake(true);
    this.recovery = new Promise((resolve) => (this.wake = resolve));
  }

  /** Repeats the requests under way, because their connections may be dead. @param {string} at */
  abandon(at) {
    this.standby.reset();
    this.recovered();
    for (const { node, stop } of this.watched) if (node === at) stop();
  }

  /** @param {string} node */
  trusts(node) {
    return node === this.stream.node && Date.now() < this.stream.trustedUntil;
  }

  /** Whether to skip optional requests, such as typing notices and polls. */
  isBusy() {
    return Date.now() < this.settledAt || this.queueOf(this.current).isLate();
  }

  /** @param {string} node */
  queueOf(node) {
    const queue = this.queues.get(node) ?? new Queue();
    this.queues.set(node, queue);
    return queue;
  }

  /** Leaves a node that failed, unless that has happened already. @param {string} failed */
  moveOn(failed) {
    if (this.current !== failed) return;
    // Every node gets its turn, because the least likely one may be the only one that works.
    this.left = [failed, ...this.left].slice(0, this.all.length - 1);
    this.current = this.all.map((_, steps) => this.after(failed, steps)).find((node) => !this.left.includes(node)) ?? failed;
    this.onLeave();
  }

  /**
   * Leaves a node that is catching up or has no leader, if another one is ready. Behind a load balancer, that one answers at
   * the same address.
   *
   * @param {() => boolean} [isNeeded] asked before moving
   * @param {number} [failures] of earlier searches
   */
  async moveToReady(isNeeded = () => true, failures = 0, candidates = this.all) {
    const stale = this.current;
    const answers = candidates.filter((node) => node !== stale || this.all.length === 1).map((node) => this.ifReady(node, failures));
    const ready = await Promise.any(answers).catch(() => null);
    if (!ready || this.current !== stale || !isNeeded()) return;
    this.current = ready;
    this.onLeave();
  }

  /** Returns the node if it is ready, and rejects otherwise. @param {string} node */
  async ifReady(node, failures = 0) {
    const signal = AbortSignal.timeout(timeoutAfter(failures, READY_TIMEOUT + 4 * this.probes.latency));
    const { ok } = await fetch(`${node}/ready`, { signal, cache: 'no-store' });
    return ok ? node : Promise.reject(node);
  }

  /**
   * Returns the node that comes so many steps after this one. Suspects come last, because the chat's common name and a
   * node's own may lead to the same server.
   *
   * @param {string} node @param {number} steps
   */
  after(node, steps) {
    const at = Math.max(0, this.all.indexOf(node));
    const others = [...this.all.slice(at + 1), ...this.all.slice(0, at)];
    if (this.backwards) others.reverse();
    others.sort((a, b) => Number(this.standby.suspects.has(a)) - Number(this.standby.suspects.has(b)));
    others.sort((a, b) => Number(this.standby.isAt(b)) - Number(this.standby.isAt(a)));
    others.sort((a, b) => Number(this.probes.isSuspect(a)) - Number(this.probes.isSuspect(b)));
    const isSameServer = (/** @type {string} */ url) => this.probes.healthOf(url).id === this.stream.id;
    others.sort((a, b) => Number(isSameServer(a)) - Number(isSameServer(b)));
    return [this.all[at], ...others][steps % this.all.length];
  }

  /** @param {string} node */
  async hangs(node, candidates = this.all) {
    // After a failover, the stream's node may be the only one left to compare with.
    const others = candidates.filter((other) => other !== node && (this.standby.suspects.has(node) || !this.trusts(other)));
    // The stream may deliver while the probes are under way.
    return !this.trusts(node) && (await this.probes.hangs(node, others)) && !this.trusts(node);
  }

  /**
   * Watches a node while it is used, less often the longer it takes. The signal tells when it hangs.
   *
   * @param {string} node @param {boolean} [probed] false if nobody depends on the answer
   */
  watch(node, probed = true) {
    const controller = new AbortController();
    const stop = () => controller.abort();
    /** @type {any} */ let timer;
    let ended = false;
    /** @param {number} millis */
    const checkAfter = (millis) => {
      timer = setTimeout(async () => {
        const hangs = await this.hangs(node);
        if (ended) return;
        if (hangs) stop();
        else checkAfter(Math.max(this.probes.suspiciousAfter(), this.trusts(node) ? 0 : Math.min(LONGEST_UNWATCHED, 2 * millis)));
      }, millis);
    };
    if (probed) checkAfter(this.probes.suspiciousAfter());
    const entry = { node, stop };
    this.watched.add(entry);
    const end = () => {
      this.watched.delete(entry);
      ended = true;
      clearTimeout(timer);
    };
    return { signal: controller.signal, stop, end };
  }

  /** Checks the current node, for example because nothing has come from it for a while. */
  async check(candidates = this.all) {
    const node = this.current;
    if (await this.hangs(node, candidates)) this.moveOn(node);
  }

  /**
   * Sends one request when its node has room for it. A late message may also go to a second node.
   *
   * @param {string} method @param {string} path @param {Options} [options]
   * @returns {Promise<Answer>}
   */
  attempt(method, path, options = {}) {
    const { node: first = this.current, content, lane = content ? 'bulk' : 'normal', lasting, longest = REQUEST_TIMEOUT, isWanted = () => true } = options;
    const [began, from] = [Date.now(), this.current];
    const send = (/** @type {string} */ node, isNeeded = () => true, /** @type {Options} */ more = {}) =>
      this.queueOf(node).run(more.lane ?? lane, this.probes.suspiciousAfter(), async () => {
        const isObsolete = !isNeeded() || !isWanted() || Date.now() - began > longest || (node === from && node !== this.current);
        if (isObsolete) return { status: 0, data: null, wait: 0, node };
        const answer = await this.request(method, path, { ...options, ...more, node }, node === first);
        // A node without room for transfers may have plenty for messages, and the next one may have none for the stream.
        return more.signal?.aborted || (options.longest && isFull(answer)) ? answer : this.noted(answer);
      });
    // A page that is closing can't wait.
    if (lasting && globalThis.document?.hidden) return this.request(method, path, options);
    return lane === 'message' ? this.hedge.send(JSON.stringify([path, options.key, options.body]), first, send) : send(first);
  }

  /** Leaves the current node after a failure, or after several if its stream works. @param {Answer} answer */
  noted(answer) {
    const { node, status } = answer;
    if (!isPassing(answer)) this.failures = 0;
    if (!isPassing(answer)) this.onAnswer.splice(0).forEach((call) => call());
    if (node !== this.current) return answer;
    if (!isPassing(answer) && this.stream.hasLeader) this.settledAt = 0;
    this.failedAt = (!status || status >= 500) && this.stream.hasLeader && this.all.length > 1 ? [...this.failedAt, Date.now()] : [];
    const keepsFailing = this.failedAt.length >= MAX_FAILURES && Date.now() - this.failedAt[0] >= FAILING;
    if (this.trusts(node) ? keepsFailing : !status) this.moveOn(node);
    return answer;
  }

  /** @param {string} method @param {string} path @param {Options} options @returns {Promise<Answer>} */
  async request(method, path, { token, body, content, lane, longest, key, node = this.current, lasting = false, after = 0, signal: cancelled }, probed = true) {
    /** @type {Record<string, string>} */ const headers = {};
    if (token) headers.Authorization = `Bearer ${token}`;
    if (key) headers['Idempotency-Key'] = key;
    if (after) headers['X-DChat-Min-Index'] = String(after);
    if (method !== 'GET') headers.Prefer = 'dchat-not-leader=forward';
    const { signal, stop, end } = this.watch(node, probed);
    cancelled?.addEventListener('abort', stop);
    // A new connection and a preflight request take round trips of their own.
    const timeout = (longest ?? timeoutAfter(this.timeouts, method === 'GET' ? REQUEST_TIMEOUT : this.longest)) + 4 * this.probes.latency;
    const limit = setTimeout(() => {
      this.timeouts++;
      stop();
    }, timeout);
    const began = Date.now();
    try {
      const response = await fetch(node + path, {
        method,
        headers,
        body: content ?? (body === undefined ? undefined : JSON.stringify(body)),
        signal,
        keepalive: lasting,
        // Browsers hide the target of a redirect, and would drop the token.
        redirect: 'manual',
        // Changes are never cached, and with no-store, Chromium would repeat their preflights.
        cache: method === 'GET' ? 'no-store' : 'default',
        credentials: 'omit',
      });
      this.probes.answered(node, Date.now() - began, Boolean(content) || lane === 'search');
      if (response.ok && Date.now() - began < this.longest) this.timeouts = 0;
      // This 401 says nothing about the session.
      if (isProxyLogin(response)) return { status: 502, data: { detail: PROXY_LOGIN }, wait: 0, node };
      const hidden = response.type === 'opaqueredirect';
      const data = parsed(hidden ? '' : await response.text());
      const applied = Number(response.headers.get('X-DChat-Applied-Index') ?? 0);
      return { status: hidden ? 302 : response.status, data, wait: retryAfter(response), node, applied };
    } catch {
      return { status: 0, data: null, wait: 0, node };
    } finally {
      clearTimeout(limit);
      end();
    }
  }

  /**
   * Asks one node after the other until one has a definite answer.
   *
   * @param {string} method @param {string} path
   * @param {Options & {patience?: number}} [options]
   * @returns {Promise<Answer>} the last answer if patience runs out
   */
  async ask(method, path, { patience, ...options } = {}) {
    const began = Date.now();
    let usual = PATIENCE;
    const retry = new Retry(this, this.failures);
    for (let isFirst = true; ; isFirst = false) {
      const answer = await this.attempt(method, path, { ...options, node: retry.node() });
      if (!isPassing(answer)) return answer;
      const wait = retry.failed(answer);
      // Each full node may let a transfer wait for ten seconds. Other reads are many, and would add to its load.
      if (isFull(answer) && (options.longest || options.key)) usual = LONGEST_TIMEOUT;
      // A busy node may need longer than one timeout to hash a password. The next timeout is longer.
      const isWorthRepeating = options.key && !answer.status && isFirst;
      if (!isWorthRepeating && Date.now() - began + Math.max(wait, retry.blockedFor()) > (patience ?? usual)) {
        this.failures = retry.failures;
        return answer;
      }
      await retry.wait(wait);
    }
  }
}

export const PROXY_LOGIN = 'A proxy in front of this chat asks for a password of its own. DChat can’t work behind it, because its sessions '
  + 'need the same HTTP header. Ask the administrator to turn off the proxy’s authentication.';

/** Whether a proxy asks for HTTP authentication. Nodes only ask for tokens. @param {Response} response */
export const isProxyLogin = ({ status, headers }) => status === 401 && /^(?!Bearer)./i.test(headers.get('WWW-Authenticate') ?? '');

/** A proxy may answer with a page instead. @param {string} text */
function parsed(text) {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

/** Whether the same request may succeed in a moment. @param {{status: number, data?: any}} answer */
export function isPassing({ status, data }) {
  // Too many wrong passwords are for a person to think about. All other limits end soon.
  if (status === 429) return data?.code !== 'too-many-attempts';
  // Another node wouldn't get a better answer from the OpenID provider.
  if (data?.code?.startsWith('sso-')) return false;
  return status === 0 || status === 302 || status === 408 || status >= 500 || data?.code === 'redirected-as-get';
}

export const NO_ANSWER = 'No node answers. Try again in a moment.';

/** Returns what a person should read about a refusal. @param {Answer} answer */
export function reasonOf({ status, data }) {
  if (status === 0 && !data) return NO_ANSWER;
  return data?.detail ?? data?.title ?? `The node answered ${status}.`;
}
