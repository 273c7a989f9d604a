// @ts-check
/** Follows the chat: reads the event stream of one node after the other, as long as the page is open. */

import { isProxyLogin, pause } from './nodes.js';
import { readEvents } from './stream.js';
import { Tabs } from './tabs.js';
import { query } from './paths.js';
import { visitedRooms } from '../state/model.js';

/** The stream sends something every 2 seconds. After this time, its node is checked. */
const QUIET = 2600;

/** Nodes before 0.5.0 send something every 5 seconds. */
const SILENCE = 6500;

/** An election is over sooner, so a node without a leader may be cut off from the others. */
const LEADERLESS = 600;
const WATCH_EVERY = 500;

/** A stream that ends sooner wasn't a success. */
const LASTING = 2000;

/** A crowd leaves this time to the election, and to those who need a new connection for a message. */
const HEAD_START = 500;
const LONGEST_SPREAD = 8000;
/** After this much silence, a page waits no longer: it would report an outage, or it was asleep and is in no crowd. */
const LATEST_TURN = 11_000;
/** How long a banned guest waits before trying again. */
const BANNED = 15_000;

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
    /** How long this page lets others go first if its node fails and it has never had a standby. */
    this.wait = 0;
    /** Whether the page was online before this stream, so that its other data is current. */
    this.wasOnline = false;
    this.stream = new AbortController();
    /** The rooms that the stream includes although they aren't joined. @type {string[]} */
    this.also = [];
    nodes.onLeave = () => {
      this.leftAt = Date.now();
      this.stream.abort();
    };
    this.tabs = new Tabs(model, (events) => this.deliver(events), () => this.stream.abort());
  }

  /** @param {import('./stream.js').StreamEvent[]} events */
  deliver(events) {
    this.receivedAt = this.heardAt = Date.now();
    const state = events.findLast(({ type }) => type === 'cluster');
    if (state) {
      const spread = Math.min(LONGEST_SPREAD, state.data.reconnectSpreadMillis ?? 0);
      this.wait = spread > 0 ? HEAD_START + Math.random() * spread : 0;
      this.nodes.backwards = this.wait > 0 && Math.random() < 0.5;
    }
    if (events.length) this.dispatch({ type: 'events', events });
    // Timers of hidden tabs are slow.
    this.leaveIfCutOff();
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
    for (let failures = 0; ; failures++) {
      while (this.tabs.follows) await pause(100);
      const { nodes } = this;
      const node = nodes.current;
      this.stream = new AbortController();
      const began = (this.receivedAt = Date.now());
      try {
        if (await this.read(node)) failures = -1;
      } catch {
        // The node has failed. Another one has the same messages.
      }
      if (Date.now() - began > LASTING) failures = 0;
      if (failures < 0 || (this.stream.signal.aborted && nodes.current === node)) continue;
      if (nodes.current === node) nodes.moveOn(node);
      nodes.standby.suspects.add(node);
      // Where standbys work, too few pages lack one to form a crowd.
      if (this.wait && !nodes.standby.answeredAt) await this.awaitTurn();
      if (failures >= nodes.all.length - 1) {
        this.dispatch({ type: 'cut' });
        await pause(Math.min(2000, 100 * 1.5 ** failures));
      }
    }
  }

  /** All clients of a node lose it at the same moment. Messages are sent without this pause. */
  async awaitTurn() {
    const now = Date.now();
    const { phase, since } = this.model().link;
    // A page that leaves a node without a leader has waited already.
    const turn = Math.min((phase === 'electing' ? since : now) + this.wait, this.heardAt + LATEST_TURN);
    const left = Math.max(0, turn - now);
    this.wait = 0;
    // Until then there is no stream that could be silent.
    this.receivedAt = now + left;
    if (left) await pause(left);
  }

  /** @param {string} node @returns {Promise<boolean>} whether the node has refused, and another try is worthwhile */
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
      return false;
    }
    if (!response.ok) {
      const problem = await response.json().catch(() => null);
      const banned = problem?.code === 'banned';
      if (response.status !== 401 && !banned) return false;
      if (token === this.model().me?.token) await this.refused(problem?.detail ?? '', banned, response.headers.get('X-DChat-Cluster'));
      return true;
    }
    const complete = this.wasOnline && this.model().link.phase !== 'offline' && response.headers.has('X-DChat-Replay');
    this.wasOnline = true;
    this.dispatch({ type: 'connected', node });
    this.connected(complete);
    await readEvents(response, (events) => {
      if (signal.aborted || this.tabs.follows || token !== this.model().me?.token) return;
      const before = this.model().cursor;
      this.deliver(events);
      if (events.length) this.tabs.share(events, before, also);
      // Timers of hidden tabs are too slow for this.
      if (this.tabs.leads && this.model().link.phase === 'live') standby.refresh(() => streamPath(this.model()), this.model().link);
    });
    return false;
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
    while (!hadSession && !this.model().me?.token && Date.now() < until) await pause(200);
    this.heardAt = Date.now();
  }

  watch() {
    const silence = Date.now() - this.receivedAt;
    if (Date.now() - this.heardAt > 2 * SILENCE) this.dispatch({ type: 'cut' });
    // The other tab may be asleep.
    if (silence > SILENCE) this.tabs.follow(false);
    // After a change of networks, the node may answer although this connection to it is dead.
    if (silence > 2 * SILENCE) this.nodes.moveOn(this.nodes.current);
    else if (silence > QUIET && Date.now() - this.checkedAt > QUIET) this.check();
    this.leaveIfCutOff();
  }

  check() {
    const { nodes, receivedAt } = this;
    this.checkedAt = Date.now();
    // A probe of the common name may reach another server than the stream does.
    if (nodes.named && nodes.current === nodes.origin) nodes.moveToReady(() => this.receivedAt === receivedAt);
    nodes.check();
  }

  /** Asks less often the longer it lasts, because without a majority no node is ready. */
  async leaveIfCutOff() {
    // After a move, the phase is still that of the previous node.
    const isLeaderless = () => this.model().link.phase === 'electing' && this.heardAt > this.leftAt;
    const lasts = Date.now() - this.model().link.since;
    if (!isLeaderless() || lasts < LEADERLESS + this.wait || Date.now() < this.askAgainAt) return;
    this.askAgainAt = Infinity;
    await this.nodes.moveToReady(isLeaderless);
    this.askAgainAt = Date.now() + Math.min(SILENCE, lasts / 10);
  }
}
