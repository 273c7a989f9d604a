// @ts-check
/** Follows the chat: reads the event stream of one node after the other, as long as the page is open. */

import { isProxyLogin, pause } from './nodes.js';
import { MAX_TIMEOUT, Retry, backoff, retryAfter, timeoutAfter } from './retry.js';
import { readEvents } from './stream.js';
import { Tabs } from './tabs.js';
import { query } from './paths.js';
import { visitedRooms } from '../state/model.js';

/** The stream sends something every 2 seconds. After this time, its node is checked. */
const QUIET = 2600;

/** Replaces QUIET for a while after a late heartbeat, so that a page doesn't hop between busy nodes. */
const SILENCE = 6500;
const TOLERANT_FOR = 30_000;

/** An election is over sooner, so a node without a leader may be cut off from the others. */
const LEADERLESS = 600;
const WATCH_EVERY = 500;

/** A stream that ends sooner wasn't a success. */
const LASTING = 5000;
/** A busy node queues handshakes, and a page that gives up loses its place. */
const OPEN_TIMEOUT = 10_000;
const SETTLING = 5000;

/** A crowd leaves this time to the election, and to those who need a new connection for a message. */
const HEAD_START = 500;
const LONGEST_SPREAD = 8000;
/** After this much silence, a page waits no longer: it would report an outage, or it was asleep and is in no crowd. */
const LATEST_TURN = 11_000;
/** How long a banned guest waits before trying again. */
const BANNED = 15_000;
/** Tells leaving a node from reopening a stream, even behind a load balancer. */
const LEFT = 'left';
/** Stands for a stopping node's refusal, which each of the browser's open connections to it gets once. */
const STOPPING = -1;

/** The position is in a header, so that the URL and its cached preflight stay valid. @param {import('../state/model.js').Model} model */
const streamPath = (model) => `/v1/events${query(model.me?.token ? { scope: 'joined', also: visitedRooms(model).join() } : {})}`;

export class Connection {
  /**
   * @param {{
   *   nodes: import('./nodes.js').Nodes,
   *   model: () => import('../state/model.js').Model,
   *   dispatch: (message: import('../state/update.js').Message) => void,
   * }} world
   * @param {(complete: boolean) => void} connected learns whether the stream replays every change that the page has missed
   */
  constructor({ nodes, model, dispatch }, connected) {
    this.nodes = nodes;
    this.model = model;
    this.dispatch = dispatch;
    this.connected = connected;
    this.receivedAt = Date.now();
    /** When a node has sent something, whatever was tried since. */
    this.heardAt = Date.now();
    this.askAgainAt = 0;
    this.checkedAt = 0;
    this.leftAt = 0;
    this.lateAt = -Infinity;
    this.searches = 0;
    /** When this stream first delivered. */
    this.openedAt = Infinity;
    this.timeouts = 0;
    /** How long this page lets others go first if its node fails and it has no standby. */
    this.wait = 0;
    /** Whether the page was online before this stream, so that its other data is current. */
    this.wasOnline = false;
    this.stream = new AbortController();
    /** The rooms that the stream includes although they aren't joined. @type {string[]} */
    this.also = [];
    nodes.onLeave = () => {
      this.leftAt = Date.now();
      this.stream.abort(LEFT);
    };
    this.tabs = new Tabs(model, (events, node) => this.deliver(events, node), () => this.stream.abort());
  }

  /** @param {import('./stream.js').StreamEvent[]} events @param {string} node */
  deliver(events, node) {
    const { nodes } = this;
    const now = Date.now();
    if (this.tabs.follows && nodes.all.includes(node)) nodes.current = node;
    // Without a crowd, the gap of a failover says nothing about the new node.
    if (now - this.heardAt > QUIET && (nodes.spread || this.openedAt < now)) this.lateAt = now;
    this.receivedAt = this.heardAt = now;
    this.openedAt = Math.min(this.openedAt, now);
    if (nodes.settledAt === Infinity) nodes.settledAt = now + SETTLING + 4 * this.stagger();
    const state = events.findLast(({ type }) => type === 'cluster');
    if (state) {
      const spread = Math.min(LONGEST_SPREAD, state.data.reconnectSpreadMillis ?? 0);
      this.wait = spread > 0 ? HEAD_START + Math.random() * spread : 0;
      if (spread > 0) nodes.spread = spread;
      nodes.backwards = this.wait > 0 && Math.random() < 0.5;
      if (state.data.leader && !nodes.stream.hasLeader) nodes.recovered();
      Object.assign(nodes.stream, { id: state.data.node, hasLeader: Boolean(state.data.leader) });
    }
    Object.assign(nodes.stream, { node, heardAt: now, trustedUntil: now + (now - this.lateAt < TOLERANT_FOR ? SILENCE : QUIET) });
    if (events.length) this.dispatch({ type: 'events', events });
    // Timers of hidden tabs are slow.
    this.leaveIfCutOff();
  }

  /** Returns a random delay for something that a whole crowd is about to do. */
  stagger() {
    return Math.random() * this.nodes.spread;
  }

  /** Begins with a new snapshot, for example for another person. */
  restart() {
    this.dispatch({ type: 'set', change: { cursor: 0 } });
    this.tabs.follow(false);
    this.stream.abort();
  }

  /** Resumes with a wider stream if the reader has opened a room that it leaves out. */
  widen() {
    const also = this.tabs.follows ? this.tabs.also : this.also;
    if (!this.model().cursor || visitedRooms(this.model()).every((room) => also.includes(room))) return;
    this.tabs.follow(false);
    this.stream.abort();
  }

  async run() {
    setInterval(() => this.watch(), WATCH_EVERY);
    const { nodes } = this;
    for (let retry = new Retry(nodes); ;) {
      while (this.tabs.follows) await pause(100);
      const node = nodes.current;
      const { signal } = (this.stream = new AbortController());
      this.receivedAt = Date.now();
      this.openedAt = Infinity;
      // A page that starts from its cache has to find out quickly whether its node is frozen.
      if (this.wasOnline) this.expectStream();
      const wait = await this.read(node).catch(() => 0);
      const hasLasted = this.heardAt - this.openedAt >= LASTING;
      if (wait === null || hasLasted) [retry, this.timeouts] = [new Retry(nodes), 0];
      if (wait === null || (signal.aborted && signal.reason !== LEFT)) continue;
      // Read before the move, which aborts the signal.
      const hasBroken = hasLasted && !signal.aborted;
      nodes.moveOn(node);
      nodes.standby.suspects.add(node);
      if (nodes.current !== node) nodes.queueOf(node).release();
      if (this.wasOnline) this.expectStream();
      nodes.stream.hasLeader = false;
      nodes.queueOf(nodes.current).wasLate = true;
      // Until the next attempt, there is no stream that could be silent.
      this.receivedAt = nodes.settledAt = Infinity;
      if (this.wait && !nodes.standby.isAt(nodes.current)) await this.awaitTurn(hasBroken ? node : '');
      if (wait === STOPPING && retry.excuse()) continue;
      const millis = retry.failed({ status: 0, data: null, wait, node });
      const isOutage = retry.failures >= Math.max(2, nodes.all.length);
      if (isOutage) this.dispatch({ type: 'cut' });
      const turn = retry.failures > nodes.all.length + 1 ? this.stagger() : 0;
      await retry.wait(isOutage ? Math.max(millis, turn) : 0, nodes.current);
    }
  }

  /** Spares the current node all probes until its stream delivers or times out, unless this browser may be unable to reach it. */
  expectStream() {
    const { current, origin, probes, stream } = this.nodes;
    const isReachable = current === origin || probes.healthOf(current).answeredAt > -Infinity;
    Object.assign(stream, { node: current, trustedUntil: isReachable ? Infinity : 0 });
  }

  /**
   * All clients of a node lose it at the same moment. Messages are sent without this pause. If that node is still ready, only
   * this page's connection broke, and it returns at once.
   *
   * @param {string} lost the node, unless the page has left it on purpose
   */
  async awaitTurn(lost) {
    const now = Date.now();
    const { phase, since, stale, urls } = this.model().link;
    // A page that leaves a node without a leader has waited already.
    const turn = Math.min((phase === 'electing' || stale ? since : now) + this.wait, this.heardAt + LATEST_TURN);
    const left = Math.max(0, turn - now);
    // A shared address would lead the whole crowd to the survivors.
    const isOwnAddress = new Set(urls).size > 1 && urls.some((url) => new URL(url).origin === lost);
    const ready = left && (await Promise.any([pause(left), ...(isOwnAddress ? [this.nodes.ifReady(lost)] : [])]));
    if (ready !== lost) this.wait = 0;
    else {
      this.nodes.current = lost;
      this.nodes.standby.suspects.delete(lost);
    }
  }

  /** @param {string} node @returns {Promise<number | null>} how long to avoid the node, STOPPING, or null if it has only refused this reader */
  async read(node) {
    const { me, cursor } = this.model();
    const token = me?.token;
    const also = (this.also = visitedRooms(this.model()));
    const { signal } = this.stream;
    const { standby } = this.nodes;
    const isStandby = standby.isAt(node);
    if (isStandby) standby.reset();
    const response = await fetch(node + streamPath(this.model()), {
      headers: { ...(token && { Authorization: `Bearer ${token}` }), ...(cursor && { 'Last-Event-ID': String(cursor) }) },
      signal,
      // With no-store, Chromium ignores the cached preflight. Without it, several tabs may wait for one cache entry.
      cache: isStandby ? 'default' : 'no-store',
      credentials: 'omit',
    });
    if (isProxyLogin(response)) {
      this.dispatch({ type: 'set', change: { proxyLogin: true } });
      return 0;
    }
    if (!response.ok) {
      const problem = await response.json().catch(() => null);
      if (problem?.code === 'not-ready' && !retryAfter(response)) return STOPPING;
      const banned = problem?.code === 'banned';
      if (response.status !== 401 && !banned) return Math.min(MAX_TIMEOUT, retryAfter(response));
      if (token === this.model().me?.token) await this.refused(problem?.detail ?? '', banned, response.headers.get('X-DChat-Cluster'));
      return null;
    }
    const complete = this.wasOnline && this.model().link.phase !== 'offline' && response.headers.has('X-DChat-Replay');
    this.wasOnline = true;
    this.dispatch({ type: 'connected', node });
    this.connected(complete);
    await readEvents(response, (events) => {
      if (signal.aborted || this.tabs.follows || token !== this.model().me?.token) return;
      const before = this.model().cursor;
      this.deliver(events, node);
      if (events.length) this.tabs.share(events, before, also, node);
      // Timers of hidden tabs are too slow for this.
      if (this.tabs.leads && this.model().link.phase === 'live') standby.refresh(() => streamPath(this.model()), this.model().link);
    });
    return 0;
  }

  /**
   * The session has ended, guests can't read this chat, or the reader is banned. Without a session, waits until someone has
   * signed in, or until the ban may be over.
   *
   * @param {string} detail @param {boolean} banned @param {string | null} cluster
   */
  async refused(detail, banned, cluster) {
    const hadSession = Boolean(this.model().me?.token);
    this.dispatch({ type: 'refused', detail, banned, cluster });
    const until = banned ? Date.now() + BANNED : Infinity;
    // Until then there is no stream that could be silent.
    this.receivedAt = this.heardAt = Infinity;
    this.nodes.stream.trustedUntil = 0;
    while (!hadSession && !this.model().me?.token && Date.now() < until) await pause(200);
    this.heardAt = Date.now();
  }

  watch() {
    const silence = Date.now() - this.receivedAt;
    if (Date.now() - this.heardAt > 2 * SILENCE) this.dispatch({ type: 'cut' });
    // The other tab may be asleep.
    if (silence > SILENCE) this.tabs.follow(false);
    const { nodes } = this;
    const timeout = this.openedAt === Infinity ? timeoutAfter(this.timeouts, OPEN_TIMEOUT + 4 * nodes.probes.latency) : 2 * SILENCE;
    // After a change of networks, the node may answer although this connection to it is dead.
    if (silence > timeout) {
      this.timeouts++;
      nodes.moveOn(nodes.current);
    } else if (silence > QUIET && !nodes.trusts(nodes.current) && Date.now() - this.checkedAt > QUIET) this.check();
    this.leaveIfCutOff();
  }

  check() {
    const { nodes, receivedAt } = this;
    this.checkedAt = Date.now();
    // A probe of the common name may reach another server than the stream does.
    if (nodes.named && nodes.current === nodes.origin) nodes.moveToReady(() => this.receivedAt === receivedAt);
    nodes.check();
  }

  /** Leaves a node that has no leader or is catching up. Asks less and less often, because without a majority no node is ready. */
  async leaveIfCutOff() {
    // After a move, the phase is still that of the previous node.
    const isCutOff = () => (this.model().link.phase === 'electing' || this.model().link.stale) && this.heardAt > this.leftAt;
    const lasts = Date.now() - this.model().link.since;
    if (lasts < LEADERLESS) this.searches = 0;
    if (!isCutOff() || lasts < LEADERLESS + this.wait || Date.now() < this.askAgainAt) return;
    this.askAgainAt = Infinity;
    await this.nodes.moveToReady(isCutOff, this.searches);
    this.askAgainAt = Date.now() + backoff(this.searches++, 200, SILENCE);
  }
}
