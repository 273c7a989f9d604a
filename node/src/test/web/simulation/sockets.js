/** Three nodes behind a browser's HTTP/1.1 pool: six connections per origin, and an abort closes the connection. */

import { snapshot } from '../sample.js';
import { Network, settle } from './network.js';

export const NODES = ['n0', 'n1', 'n2'].map((id) => `https://${id}.chat.test`);
/** Leads to the first node. */
export const COMMON = 'https://chat.test';
/** Leads to the first healthy node. The page's policy forbids the nodes' own URLs. */
export const BALANCER = 'https://balancer.test';

const HEALTHY = { handshake: 20, delay: 10, heartbeat: 2000, leader: 'n2' };
const IDLE_TIMEOUT = 60_000;

const frame = (type, data) => `event: ${type}\ndata: ${JSON.stringify(data)}\n\n`;

export class Sockets extends Network {
  nodes = NODES.map((_, at) => ({ id: `n${at}`, state: HEALTHY }));
  sockets = new Set();
  /** Requests that wait for one of the six connections. */
  stalled = [];
  requests = [];
  connections = [];
  /** When each text was first stored. */
  stored = new Map();
  spread = 0;
  /** The balancer sends 'connections' or 'requests' to a healthy node. If it is 'blind', requests reach frozen ones too. */
  balancing = 'connections';
  /** When a stream last delivered from a node that is up to date. */
  deliveredAt = 0;
  /** Returns whether the page may not use an origin. */
  forbids = () => false;

  install() {
    super.install();
    AbortSignal.timeout = (millis) => {
      const controller = new AbortController();
      setTimeout(() => controller.abort(), millis);
      return controller.signal;
    };
  }

  /** Jumps from timer to timer, until the time is over or the condition holds. Returns the time that has passed. */
  async run(millis, isDone = () => false) {
    const began = this.now;
    await settle();
    while (this.now < began + millis && !isDone())
      await this.pass(Math.min(began + millis, ...[...this.timers].map(({ due }) => due)) - this.now);
    return this.now - began;
  }

  /** Replaces a node's fault. Whatever a frozen node has left unanswered stays so, as after a power cut. */
  set(at, fault = {}) {
    this.nodes[at].state = { ...HEALTHY, ...fault };
    for (const socket of [...this.sockets].filter(({ node }) => node === this.nodes[at])) {
      if (fault.down) socket.close();
      else socket.announce?.();
    }
  }

  setAll(fault) {
    this.nodes.forEach((_, at) => this.set(at, fault));
  }

  /** Silently drops the open connections, while new ones work. */
  changeNetwork() {
    for (const socket of this.sockets) socket.isDead = true;
  }

  async fetch(url, { method = 'GET', body, signal }) {
    const { origin, pathname: path } = new URL(url);
    if (this.forbids(origin)) throw new TypeError('forbidden');
    const pool = () => [...this.sockets].filter((socket) => socket.origin === origin);
    for (const socket of pool()) if (socket.idleSince < this.now - IDLE_TIMEOUT) socket.close();
    signal.addEventListener('abort', () => this.release());
    while (!signal.aborted && pool().filter(({ idleSince }) => !idleSince).length === 6)
      await new Promise((go) => this.stalled.push(go));
    signal.throwIfAborted();
    // Like Chromium, it takes the connection that was used last.
    const [idle] = pool()
      .filter(({ idleSince }) => idleSince)
      .sort((a, b) => b.idleSince - a.idleSince);
    const socket = idle ?? this.connect(origin);
    if (idle && origin === BALANCER && this.balancing !== 'connections') socket.node = this.balanced() ?? socket.node;
    const { node } = socket;
    const isStream = method === 'GET' && path === '/v1/events';
    const { handshake, delay, down, stopping, slowPath } = node.state;
    this.requests.push({ at: this.now, node: node.id, path, isStream });
    signal.addEventListener('abort', socket.close);
    return new Promise((resolve, reject) => {
      Object.assign(socket, { idleSince: undefined, fail: reject });
      const answer = () => {
        if (!this.sockets.has(socket) || socket.isDead || node.state.frozen || (node.state.deaf && !isStream)) return;
        const response = this.respond(node, { method, path, body, isStream });
        // A node that has been running has the latest events in memory, unless it is catching up.
        const headers = new Headers(response.headers);
        if (!node.state.behind) headers.set('X-DChat-Replay', 'complete');
        if (isStream && response.ok) return resolve({ ...response, headers, body: this.events(socket) });
        signal.removeEventListener('abort', socket.close);
        if (isStream && node.state.stopping) this.sockets.delete(socket);
        socket.idleSince = this.now;
        this.release();
        resolve(response);
      };
      if (down || (stopping && !idle)) setTimeout(socket.close, 5);
      else setTimeout(answer, (idle ? 0 : handshake) + (slowPath?.test(path) ? 15_000 : delay));
    });
  }

  connect(origin) {
    const balanced = origin === BALANCER && this.balanced();
    const socket = { origin, node: balanced || this.nodes[Math.max(0, NODES.indexOf(origin))] };
    socket.close = () => {
      this.sockets.delete(socket);
      socket.fail(new TypeError('closed'));
      this.release();
    };
    this.sockets.add(socket);
    this.connections.push({ at: this.now, isRefused: socket.node.state.down || socket.node.state.stopping });
    return socket;
  }

  balanced() {
    const accepting = this.nodes.filter(({ state }) => !state.stopping && !state.down);
    if (this.balancing === 'blind') return this.dice.pick(accepting);
    return accepting.find(({ state }) => !state.frozen && !state.cutOff);
  }

  release() {
    for (const go of this.stalled.splice(0)) go();
  }

  respond({ id, state }, { method, path, body, isStream }) {
    const lacksLeader =
      (!state.leader || state.isLeaderLost) && (path === '/ready' || !['GET', 'OPTIONS'].includes(method));
    const code = (lacksLeader && 'no-quorum') || (isStream && state.stopping && 'not-ready');
    const status = (isStream ? state.streamStatus : state.status) ?? (code ? 503 : 200);
    const ok = status === 200;
    const text = path === '/chat' && JSON.parse(body).text;
    if (ok && text && !this.stored.has(text)) this.stored.set(text, this.now);
    const data = ok ? { messages: [], rooms: [] } : { code: code || 'overloaded' };
    const headers = new Map(Object.entries({ 'X-DChat-Node': id, 'Retry-After': ok ? 0 : (state.retryAfter ?? 1) }));
    return { status, ok, headers, text: async () => JSON.stringify(data), json: async () => data };
  }

  events(socket) {
    const { node } = socket;
    let unread = frame(...snapshot());
    let deliver;
    socket.announce = () => {
      const { frozen, leader, isLeaderLost, stopping, behind } = node.state;
      if (frozen || socket.isDead) return;
      const urls = socket.origin === BALANCER ? { nodes: NODES } : { publicNodes: NODES };
      const state = { node: node.id, leader, behind, reconnectSpreadMillis: this.spread, ...urls };
      deliver?.({ value: unread + frame('cluster', state) });
      if (leader && !isLeaderLost && !stopping) this.deliveredAt = this.now;
      unread = '';
    };
    const beat = () => {
      if (!this.sockets.has(socket)) return;
      socket.isDead ||= node.state.frozen;
      if (socket.isDead) return;
      socket.announce();
      setTimeout(node.state.drops ? socket.close : beat, node.state.drops ?? node.state.heartbeat);
    };
    setTimeout(beat, 1);
    const read = () =>
      new Promise((resolve, reject) => {
        [deliver, socket.fail] = [resolve, reject];
        if (!this.sockets.has(socket)) reject(new TypeError('closed'));
      });
    return { pipeThrough: () => ({ getReader: () => ({ read }) }) };
  }
}
