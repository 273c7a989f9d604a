// @ts-check
/** Follows the chat: reads the event stream of one node after the other, as long as the page is open. */

import { isProxyLogin, pause } from './nodes.js';
import { Retry, backoff, isFull, jittered, retryAfter, timeoutAfter } from './retry.js';
import { SilenceLimit } from './silence.js';
import { readEvents } from './stream.js';
import { Tabs } from './tabs.js';
import { query } from './paths.js';
import { visitedRooms } from '../state/model.js';
import {
  DEAD_STREAM, FIRST_SEARCH_PAUSE, HEAD_START, LEADERLESS, LONGEST_SEARCH_PAUSE, LONGEST_SPREAD, OPEN_TIMEOUT, QUIET, SETTLING, STABLE_STREAM, WATCH_EVERY,
} from './timings.js';

/** After this much silence, the tab that shares its stream may be asleep. */
const TAB_ASLEEP = 6500;
/** How long a banned guest waits before trying again. */
const BANNED = 15_000;
/** Tells leaving a node from reopening a stream, even behind a load balancer. */
const LEFT = 'left';
/** Stands for a stopping node's refusal, which each of the browser's open connections to it gets once. */
const STOPPING = -1;

/** The position is in a header, so that the URL and its cached preflight stay valid. @param {import('../state/model.js').Model} model */
const streamPath = (model, guest = guestOf(model)) => `/v1/events${query(model.me?.token ? { scope: 'joined', also: visitedRooms(model).join() } : { guest })}`;

/** A ban of this name ends the stream. @param {import('../state/model.js').Model} model */
const guestOf = ({ me }) => (me && !me.token && !me.ended ? me.name : '');

export class Connection {
  /**
   * @param {{
   *   nodes: import('./nodes.js').Nodes,
   *   model: () => import('../state/model.js').Model,
   *   dispatch: (message: import('../app/update.js').Message) => void,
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
    this.askedStandbyAt = 0;
    this.leftAt = 0;
    this.silence = new SilenceLimit();
    /** Since when the node has had no leader, or has been catching up. */
    this.unreadySince = Infinity;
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
    this.guest = '';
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
    this.receivedAt = this.heardAt = now;
    this.openedAt = Math.min(this.openedAt, now);
    if (nodes.settledAt === Infinity) nodes.settledAt = now + SETTLING + 4 * this.stagger();
    const state = events.findLast(({ type }) => type === 'cluster');
    if (state) {
      const spread = Math.min(LONGEST_SPREAD, state.data.reconnectSpreadMillis ?? 0);
      this.wait = spread > 0 ? HEAD_START + Math.random() * spread : 0;
      if (spread > 0) nodes.spread = spread;
      nodes.backwards = this.wait > 0 && Math.random() < 0.5;
      this.silence.heartbeat();
      this.unreadySince = state.data.leader && state.data.behind === undefined ? Infinity : Math.min(this.unreadySince, now);
      if (state.data.leader && !nodes.stream.hasLeader) nodes.recovered();
      Object.assign(nodes.stream, { id: state.data.node, hasLeader: Boolean(state.data.leader) });
    }
    Object.assign(nodes.stream, { node, heardAt: now, trustedUntil: now + this.silence.millis() });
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

  /** Resumes with another stream if the reader has opened a room that it leaves out, or has another name. */
  widen() {
    if (this.guest !== guestOf(this.model()) && this.model().cursor && !this.tabs.follows) this.stream.abort();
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
      const hasLasted = this.heardAt - this.openedAt >= STABLE_STREAM;
      if (wait === null || hasLasted) [retry, this.timeouts] = [new Retry(nodes), 0];
      if (wait === null || (signal.aborted && signal.reason !== LEFT)) continue;
      // Read before the move, which aborts the signal.
      const hasBroken = hasLasted && !signal.aborted;
      nodes.moveOn(node);
      nodes.standby.suspects.add(node);
      if (nodes.current !== node) nodes.queueOf(node).release();
      // Without a crowd, the gap of a failover says nothing about the new node.
      if (nodes.current !== node && !nodes.spread) this.silence = new SilenceLimit();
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
    const isReachable = current === origin || probes.hasAnswered(current);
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
    const { urls } = this.model().link;
    // A page that leaves a silent or leaderless node has waited already, and one that was asleep is in no crowd.
    const turn = Math.min(now, this.unreadySince, this.heardAt + QUIET) + this.wait;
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
    this.guest = guestOf(this.model());
    const response = await fetch(node + streamPath(this.model(), this.guest), {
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
      if (isFull({ data: problem })) {
        this.dispatch({ type: 'set', change: { fullAt: Date.now() } });
        return jittered(retryAfter(response));
      }
      const banned = problem?.code === 'banned';
      if (response.status !== 401 && !banned) return retryAfter(response);
      if (token === this.model().me?.token) await this.refused(problem?.detail ?? '', banned, response.headers.get('X-DChat-Cluster'));
      return null;
    }
    const complete = this.wasOnline && this.model().link.phase !== 'offline' && response.headers.has('X-DChat-Replay');
    this.wasOnline = true;
    this.dispatch({ type: 'connected', node });
    this.connected(complete);
    // As an event, this also reaches the tabs that follow this one.
    const missed = cursor && !response.headers.has('X-DChat-Replay') ? [{ type: 'missed', id: null, data: {} }] : [];
    await readEvents(response, (arrived) => {
      const events = [...missed.splice(0), ...arrived];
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
    if (Date.now() - this.heardAt > DEAD_STREAM) this.dispatch({ type: 'cut' });
    if (silence > TAB_ASLEEP) this.tabs.follow(false);
    const { nodes } = this;
    const timeout = this.openedAt === Infinity ? timeoutAfter(this.timeouts, OPEN_TIMEOUT + 4 * nodes.probes.latency) : DEAD_STREAM;
    if (silence > timeout) {
      this.timeouts++;
      nodes.moveOn(nodes.current);
    } else if (silence > QUIET && !nodes.trusts(nodes.current) && Date.now() - this.checkedAt > QUIET) this.check();
    this.leaveIfCutOff();
  }

  /** Replaces a silent stream: at another node if this one hangs, or here as soon as a connection works. */
  async check() {
    const { nodes, receivedAt } = this;
    const { current, standby } = nodes;
    const isSilent = () => this.receivedAt === receivedAt && nodes.current === current;
    // A crowd notices the silence at the same moment. Until its turn, a page uses only the connections that it has.
    const isEarly = Date.now() - receivedAt < this.silence.millis() + this.wait && this.wait > 0;
    if (isEarly && (!standby.isAt(standby.node) || this.askedStandbyAt > receivedAt)) return;
    const candidates = isEarly ? [standby.node] : nodes.all;
    if (isEarly) this.askedStandbyAt = Date.now();
    else this.checkedAt = Date.now();
    nodes.check(candidates).then(() => {
      // A probe of the common name may reach another server than the stream does.
      const { id = nodes.stream.id } = nodes.probes.healthOf(current);
      const isMisled = nodes.named && current === nodes.origin && id !== nodes.stream.id;
      if (isMisled && isSilent()) nodes.moveToReady(isSilent, 0, candidates);
    });
    const hasOwnStream = this.openedAt < Infinity && !this.tabs.follows;
    if (isEarly || !hasOwnStream || !(await nodes.probes.findLiveConnection(current, isSilent))) return;
    this.expectStream();
    nodes.abandon(current);
    this.stream.abort();
  }

  /** Leaves a node that has no leader or is catching up. Asks less and less often, because without a majority no node is ready. */
  async leaveIfCutOff() {
    // After a move, the phase is still that of the previous node.
    const isCutOff = () => (this.model().link.phase === 'electing' || this.model().link.stale) && this.heardAt > this.leftAt;
    const lasts = Date.now() - this.unreadySince;
    if (lasts < LEADERLESS) this.searches = 0;
    if (!isCutOff() || lasts < LEADERLESS + this.wait || Date.now() < this.askAgainAt) return;
    this.askAgainAt = Infinity;
    await this.nodes.moveToReady(isCutOff, this.searches);
    this.askAgainAt = Date.now() + backoff(this.searches++, FIRST_SEARCH_PAUSE, LONGEST_SEARCH_PAUSE);
  }
}
