// @ts-check
/**
 * Gets tokens from a worker, one block at a time. Prism takes seconds for some texts, and can't be interrupted.
 *
 * @typedef {[text: string, colour: string]} Token
 * @typedef {{key: string, language: string, code: string, show: (tokens: Token[]) => void}} Job
 */

const TIME_LIMIT = 1000;
const RELOAD_PAUSE = 30_000;
const MAX_CACHED = 100;

export class Highlighter {
  /** A block that has failed has no tokens. @type {Map<string, Token[]>} */ cache = new Map();
  /** @type {Set<Job>} */ waiting = new Set();
  /** @type {Worker | null} */ worker = null;
  busy = false;

  /** @param {() => Worker} newWorker */
  constructor(newWorker) {
    this.newWorker = newWorker;
  }

  /** Returns a function that cancels the request. @param {string} language @param {string} code @param {Job['show']} show */
  request(language, code, show) {
    const job = { key: `${language} ${code}`, language, code, show };
    this.waiting.add(job);
    this.advance();
    return () => void this.waiting.delete(job);
  }

  async advance() {
    for (const job of this.waiting) {
      const tokens = this.cache.get(job.key);
      if (tokens && this.waiting.delete(job)) job.show(tokens);
    }
    if (this.busy || !this.waiting.size) return;
    this.busy = true;
    await (this.worker ? this.tokenizeShortest(this.worker) : this.load());
    this.busy = false;
    this.advance();
  }

  /** The download doesn't count against a block's time. */
  load() {
    const worker = this.newWorker();
    return new Promise((resolve) => {
      worker.onmessage = () => resolve((this.worker = worker));
      worker.onerror = () => setTimeout(resolve, RELOAD_PAUSE);
    });
  }

  /** @param {Worker} worker */
  async tokenizeShortest(worker) {
    const [{ key, language, code }] = [...this.waiting].sort((a, b) => a.code.length - b.code.length);
    const tokens = await new Promise((resolve) => {
      setTimeout(resolve, TIME_LIMIT);
      worker.onmessage = ({ data }) => resolve(data);
      worker.postMessage({ language, code });
    });
    if (!tokens) {
      worker.terminate();
      this.worker = null;
    }
    this.cache.set(key, tokens ?? []);
    if (this.cache.size > MAX_CACHED) this.cache.delete([...this.cache.keys()][0]);
  }
}
