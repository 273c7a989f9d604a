// @ts-check
/**
 * Finds out whether the other nodes can be reached from this browser, before they are needed. If it doesn't trust their
 * certificates, only the node that sent the page works, and nobody would notice until that one fails.
 */

import { pause } from './nodes.js';
import { api } from './calls.js';
import { sendOnce } from './client.js';

const AGAIN = 60_000;

/** If every page probed every node each minute, a restarted node would get handshakes from all of them at once. */
const PROVEN_FOR = 3_600_000;

/** A node that has just started may not know yet which pages belong to its chat, and one that has just failed still counts as up. */
const ACQUAINTED = 10_000;

export class Reach {
  /**
   * @param {{
   *   nodes: import('./nodes.js').Nodes,
   *   model: () => import('../state/model.js').Model,
   *   dispatch: (message: import('../app/update.js').Message) => void,
   *   wait?: (millis: number) => Promise<unknown>,
   * }} world
   */
  constructor({ nodes, model, dispatch, wait = pause }) {
    this.wait = wait;
    this.nodes = nodes;
    this.model = model;
    this.dispatch = dispatch;
    this.lookedAt = 0;
    /** The members' addresses, when the page was loaded and now. @type {Set<string>} */
    this.first = new Set();
    /** @type {Set<string>} */ this.latest = new Set();
    document.addEventListener('securitypolicyviolation', ({ effectiveDirective, blockedURI }) => {
      if (effectiveDirective === 'connect-src') nodes.forbid(new URL(blockedURI).origin);
    });
  }

  /** Called whenever a node has listed the members. @param {string[]} urls */
  learned(urls) {
    const latest = new Set(urls.map((url) => new URL(url).origin));
    // Find out now whether the page may use a new name, not when its node has failed.
    if (this.nodes.named && [...latest].some((url) => !this.latest.has(url))) this.lookedAt = 0;
    this.latest = latest;
    if (!this.first.size) this.first = this.latest;
    if (Date.now() - this.lookedAt < AGAIN || (this.lookedAt && this.nodes.isBusy())) return;
    this.lookedAt = Date.now();
    this.look();
  }

  async look() {
    const { nodes, model } = this;
    // Behind a tunnel or a load balancer, the members' own addresses aren't meant for this browser.
    const others = nodes.named || this.first.has(nodes.origin) ? nodes.all.filter((node) => ![nodes.origin, nodes.current].includes(node)) : [];
    let silent = await this.silent(others);
    if (silent.length) {
      await this.wait(ACQUAINTED);
      silent = await this.silent(silent);
    }
    const { data } = silent.length ? await sendOnce(nodes, api.cluster(), { token: model().me?.token }) : { data: null };
    // Those that are really down are no news about this browser.
    const up = (data?.members ?? []).filter((/** @type {any} */ member) => member.presence === 'up' && member.http);
    const hidden = up.map((/** @type {any} */ member) => new URL(member.publicUrl ?? member.http).origin)
      // Meanwhile the browser has told which ones the page may not use.
      .filter((/** @type {string} */ url) => silent.includes(url) && nodes.all.includes(url));
    // A stopping node refuses connections while it is still up, and that puts a cluster of three at risk.
    if (hidden.length && model().link.atRisk) return;
    if (hidden.join() !== model().hidden.join()) this.dispatch({ type: 'set', change: { hidden } });
  }

  /** Returns the nodes that don't answer this page. @param {string[]} asked */
  async silent(asked) {
    const known = asked.filter((node) => this.nodes.all.includes(node));
    const answered = await Promise.all(known.map((node) => this.answers(node)));
    return known.filter((node, index) => !answered[index] && this.nodes.all.includes(node));
  }

  /** @param {string} node */
  async answers(node) {
    const { probes } = this.nodes;
    // The first probe also tells which server is behind this name.
    const { id, answeredAt } = probes.healthOf(node);
    return (id !== undefined && Date.now() - answeredAt < PROVEN_FOR) || (await probes.probe(node)) !== null;
  }
}
