// @ts-check
/**
 * Loads counts, rooms, people and other data that is replaced as a whole. Each key has one request at a time, so its
 * answers arrive in order, and calls that are made meanwhile share the next request.
 *
 * @typedef {object} Job
 * @prop {import('../api/calls.js').Call} call
 * @prop {(answer: import('../api/client.js').Outcome & {since: number, isBehind: boolean, isOlder: boolean}) => unknown} apply
 *     isBehind: the node lags behind this page; isOlder: also behind an earlier answer
 * @prop {() => unknown} [retryWhile]  whether to repeat a request that failed, or that only a lagging node answered
 * @prop {number} [delay]
 * @prop {number} [written]            the index of a change from this page, or 0 if it has none. It voids earlier requests
 *
 * @typedef {{job: Job, due: number, failures: number, waiting: (() => void)[], timer?: any, isBusy?: boolean}} Entry
 * @typedef {(key: string, job: Job) => Promise<void>} Load   resolves after the next attempt
 */

import { longBackoff } from '../api/retry.js';
import { pageReader } from './pages.js';

/** @param {Parameters<typeof pageReader>[0]} world @returns {Load} */
export function loader(world) {
  const read = pageReader(world);
  /** @type {Map<string, Entry>} */ const entries = new Map();
  /** The index of each key's newest answer. Some routes ignore the minimum index. @type {Map<string, number>} */
  const newest = new Map();
  const inSession = (key = '') => `${world.model().me?.token} ${key}`;

  /** @param {string} id @param {Entry} entry */
  function schedule(id, entry) {
    clearTimeout(entry.timer);
    if (entry.due === Infinity) entries.delete(id);
    else if (entry.due <= Date.now()) attempt(id, entry);
    else entry.timer = setTimeout(() => attempt(id, entry), entry.due - Date.now());
  }

  /** @param {string} id @param {Entry} entry */
  async function attempt(id, entry) {
    const { written = 0, ...job } = entry.job;
    const waiting = entry.waiting.splice(0);
    Object.assign(entry, { job, due: Infinity, isBusy: true });
    try {
      const isWanted = id.startsWith(inSession()) && (waiting.length || job.retryWhile?.());
      const answer = isWanted ? await read(job.call, written + 1) : null;
      if (!answer) return;
      if (!answer.passing && !answer.isBehind) entry.failures = 0;
      else if (job.retryWhile) entry.due = Math.min(entry.due, Date.now() + longBackoff(entry.failures++));
      if (entry.job.written !== undefined) return;
      const isOlder = answer.isBehind && Number(answer.applied) < Number(newest.get(id));
      if (answer.ok && !isOlder) newest.set(id, Number(answer.applied));
      job.apply({ ...answer, isOlder });
    } finally {
      entry.isBusy = false;
      schedule(id, entry);
      waiting.forEach((resolve) => resolve());
    }
  }

  return (key, job) =>
    new Promise((resolve) => {
      const id = inSession(key);
      const entry = entries.get(id) ?? { job, due: Infinity, failures: 0, waiting: [] };
      entries.set(id, entry);
      entry.job = { ...entry.job, ...job, written: job.written || (entry.job.written ?? job.written) };
      entry.due = Math.min(entry.due, Date.now() + (job.delay ?? 0));
      entry.waiting.push(resolve);
      if (!entry.isBusy) schedule(id, entry);
    });
}
