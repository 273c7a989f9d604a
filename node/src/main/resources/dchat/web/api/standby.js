// @ts-check
/**
 * Keeps an idle connection to a second node, so that a failover needs neither a TLS handshake nor a preflight request.
 * A page can't hold a connection itself, but browsers reuse the one from their last request.
 */

import { LONGEST_TIMEOUT, STANDBY_DELAY, STANDBY_REFRESH, STANDBY_WINDOW } from './timings.js';

/** Many proxies close a connection after 60 idle seconds. */
const EXPIRY = 58_000;

/** A crowd's handshakes would fill one reconnect spread. They aren't urgent, and mostly go to a node that has just started. */
const CROWD_SPREADS = 20;

export class Standby {
  node = '';
  id = '';
  leads = false;
  answeredAt = 0;
  dueAt = 0;
  /** Nodes that have failed, and may still be starting. @type {Set<string>} */ suspects = new Set();

  /** @param {import('./nodes.js').Nodes} nodes */
  constructor(nodes) {
    this.nodes = nodes;
    this.reset();
  }

  reset() {
    this.node = '';
    this.dueAt =
      Date.now() + STANDBY_DELAY + Math.random() * Math.max(STANDBY_WINDOW, CROWD_SPREADS * this.nodes.spread);
  }

  /** Returns whether this node is the standby, and its connection should still be open. @param {string} node */
  isAt(node) {
    return node === this.node && Date.now() - this.answeredAt < EXPIRY;
  }

  /**
   * Sends a request if one is due. It has no token, so it doesn't keep an unused session alive.
   *
   * @param {() => string} path of the next stream, because browsers cache preflights by URL
   * @param {{node: string, leader: string, urls: string[]}} link the ids of the stream's node and the leader, and the members' URLs
   */
  async refresh(path, link) {
    // A leader that was replaced has probably stopped, and its connection is gone even if it has restarted.
    if (this.leads && this.id !== link.leader) this.reset();
    this.leads = Boolean(this.node) && this.id === link.leader;
    if (Date.now() < this.dueAt || (document.hidden && matchMedia('(pointer: coarse)').matches)) return;
    this.dueAt = Date.now() + STANDBY_REFRESH;
    const others = this.candidates(link.urls).filter((url) => this.nodes.probes.healthOf(url).id !== link.node);
    const node = others.includes(this.node) ? this.node : others[Math.floor(Math.random() * others.length)];
    if (!node) return;
    const signal = AbortSignal.timeout(LONGEST_TIMEOUT);
    const response = await fetch(node + path(), { method: 'OPTIONS', credentials: 'omit', signal }).catch(() => null);
    const id = response?.headers.get('X-DChat-Node');
    // The chat's common name and a node's own may lead to the same server.
    if (response?.ok && id && id !== link.node) {
      Object.assign(this, { node, id, answeredAt: Date.now() });
      this.suspects.delete(node);
    } else {
      this.suspects.add(node);
      this.reset();
    }
  }

  /** Behind a load balancer, the members' URLs aren't meant for this browser. @param {string[]} urls */
  candidates(urls) {
    const { all, current, named, origin } = this.nodes;
    const members = urls.map((url) => new URL(url).origin);
    return named || members.includes(origin) ? all.filter((node) => node !== current && members.includes(node)) : [];
  }
}
