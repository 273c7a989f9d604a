// @ts-check
/** Sends copies of a late message, because a stream reveals a frozen node or a dead connection only after seconds. */

import { backoff, pause } from './retry.js';
import { FIRST_HEDGE_PAUSE, HEDGE_DELAY, LONGEST_HEDGE_PAUSE } from './timings.js';
/** @import { Answer, Nodes, Options } from './nodes.js' */

const succeeded = (/** @type {Answer} */ { status }) => status >= 200 && status < 300;
const isRejection = (/** @type {Answer} */ { status }) => status >= 400 && status < 500;
const isUnknown = (/** @type {Answer} */ { status }) => !status || status === 504;

export class Hedge {
  allowedAt = 0;
  /** How many copies in a row weren't faster. */
  useless = 0;
  /** The answers to each message's copies, until its outcome is known. @type {Map<string, Promise<Answer>[]>} */
  copies = new Map();

  /** @param {Nodes} nodes */
  constructor(nodes) {
    this.nodes = nodes;
  }

  /**
   * Returns the first node's answer, or a copy's success. Slower requests continue, because aborting one closes its
   * connection, unless a copy has overtaken them at the same address.
   *
   * @param {string} id the same for each attempt @param {string} node
   * @param {(node: string, isNeeded: () => boolean, options?: Options) => Promise<Answer>} send
   */
  async send(id, node, send) {
    const { nodes } = this;
    const [began, isTrusted] = [Date.now(), nodes.trusts(node)];
    let isDone = false;
    const isNeeded = () => !isDone;
    /** @type {{to: string, stop: AbortController}[]} */ const sent = [];
    /** @param {string} to @param {Options} [options] */
    const sendTo = (to, options) => {
      const stop = new AbortController();
      sent.push({ to, stop });
      return send(to, isNeeded, { ...options, signal: stop.signal });
    };
    const first = sendTo(node);

    /** @param {string} to @param {string} fallback */
    const copy = async (to, fallback) => {
      for (let failures = 0; isNeeded(); failures++) {
        const pending = sendTo(to, { lane: 'copy' });
        this.copies.set(id, [...(this.copies.get(id) ?? []), pending]);
        const answer = await pending;
        if (isNeeded() && succeeded(answer)) {
          this.allowedAt = this.useless = 0;
          isDone = true;
          for (const other of sent) if (other.to === to) other.stop.abort();
          return answer;
        }
        if (!answer.status && to !== fallback) to = fallback;
        // If the frozen node was the leader, the others need an election first.
        else if (answer.data?.code === 'no-quorum' || answer.status === 504) await pause(backoff(failures));
        else break;
      }
      return first;
    };

    /** If the copy is late too, the network may have changed, or a balancer has chosen the same server. @param {string} to */
    const copyAgain = async (to) => {
      if (to === node) {
        await pause(nodes.probes.suspiciousAfter());
        return (await nodes.probes.findLiveConnection(to, isNeeded)) ? copy(to, to) : first;
      }
      // By then a heartbeat is due. The first copy still occupies the old connection to that node.
      await pause(2 * HEDGE_DELAY);
      return nodes.stream.heardAt <= began ? copy(to, to) : first;
    };

    const second = pause(HEDGE_DELAY + 2 * nodes.probes.latency).then(() => {
      const other = nodes.after(node, 1);
      // Behind a load balancer, no other address works, but the same one may lead to another server.
      const working = nodes.standby.isAt(other) || nodes.probes.hasAnswered(other) ? other : node;
      // Only a silent stream justifies a handshake with another node.
      const to = nodes.standby.isAt(other) || nodes.stream.heardAt < began + HEDGE_DELAY / 2 ? other : node;
      if (isDone || !isTrusted || (to === node && working !== node) || !this.tryNow()) return first;
      const isKnownSlow = this.useless > 1;
      return Promise.race([copy(to, working), isKnownSlow ? first : copyAgain(working)]);
    });
    const answer = await Promise.race([first, second]);
    isDone = true;
    if (!succeeded(answer) && !isRejection(answer)) return answer;
    const copies = this.copies.get(id) ?? [];
    this.copies.delete(id);
    // A rejection isn't final while a copy may still be stored. If a copy's outcome is unknown, the next attempt decides.
    const answers = isRejection(answer) ? await Promise.all(copies) : [];
    return answers.find(succeeded) ?? answers.find(isUnknown) ?? answer;
  }

  /** Returns whether the pause after the last useless copy is over, and if so begins the next one. */
  tryNow() {
    const now = Date.now();
    if (now < this.allowedAt) return false;
    if (now > this.allowedAt + LONGEST_HEDGE_PAUSE) this.useless = 0;
    this.allowedAt = now + Math.min(LONGEST_HEDGE_PAUSE, FIRST_HEDGE_PAUSE * 2 ** this.useless++);
    return true;
  }
}
