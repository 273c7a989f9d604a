// @ts-check
/** Sends a late message to a second node, because a frozen node's stream takes seconds to reveal the failure. */

import { backoff, pause } from './retry.js';
/** @import { Answer, Nodes } from './nodes.js' */

const DELAY = 700;
/** If the copy wasn't faster, the whole cluster is probably slow. */
const COOLDOWN = 15_000;

const succeeded = (/** @type {Answer} */ { status }) => status >= 200 && status < 300;

export class Hedge {
  allowedAt = 0;
  /** The latest copy. @type {{id: string, answer: Promise<Answer>} | null} */ copy = null;

  /** @param {Nodes} nodes */
  constructor(nodes) {
    this.nodes = nodes;
  }

  /**
   * Returns the first node's answer, or the copy's success. Aborting the slower request would close its connection.
   *
   * @param {string} id the same for each attempt @param {string} node
   * @param {(node: string, isNeeded: () => boolean) => Promise<Answer>} send
   */
  async send(id, node, send) {
    const { nodes } = this;
    const [began, isTrusted] = [Date.now(), nodes.trusts(node)];
    let isDone = false;
    const isNeeded = () => !isDone;
    const first = send(node, isNeeded);
    const second = pause(DELAY + 2 * nodes.probes.latency).then(async () => {
      const other = nodes.after(node, 1);
      // Only a silent stream justifies a new connection.
      const isWorthwhile = nodes.standby.isAt(other) || nodes.stream.heardAt < began + DELAY / 2;
      if (isDone || !isTrusted || other === node || !isWorthwhile || Date.now() < this.allowedAt) return first;
      this.allowedAt = Date.now() + COOLDOWN;
      for (let failures = 0; isNeeded(); failures++) {
        this.copy = { id, answer: send(other, isNeeded) };
        const answer = await this.copy.answer;
        if (isNeeded() && succeeded(answer)) {
          this.allowedAt = 0;
          return answer;
        }
        // If the frozen node was the leader, the others need an election first.
        if (answer.data?.code !== 'no-quorum' && answer.status !== 504) break;
        await pause(backoff(failures));
      }
      return first;
    });
    const answer = await Promise.race([first, second]);
    isDone = true;
    // A rejection isn't final while the copy may still be stored.
    const copied = answer.status >= 400 && answer.status < 500 && this.copy?.id === id && (await this.copy.answer);
    if (!copied) return answer;
    // If the copy's outcome is unknown, the next attempt decides.
    if (this.copy?.id === id) this.copy = null;
    return succeeded(copied) || !copied.status || copied.status === 504 ? copied : answer;
  }
}
