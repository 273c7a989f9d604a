// @ts-check
/**
 * Reloads an outdated page while nobody is using it: its node has another version now, or permits requests to members
 * that this page may not use.
 *
 * @import { Model } from '../state/model.js'
 * @typedef {{states: string[], at: number, pause: number}} Attempt   states: what the page had, and what it wanted
 */

import { pageHeaders } from '../api/site.js';
import { playback } from '../files/playback.js';
import { startAt } from '../state/panes.js';
import { keep } from '../storage/storage.js';
import { pageVersion } from './version.js';

const CHECK_EVERY = 60_000;
const TICK = 5000;
const IDLE = 30_000;

/** During an upgrade, a load balancer alternates between two versions. The pause doubles with each reload. */
const FIRST_PAUSE = 10 * 60_000;

/** Whether a reload would lose nothing. Forms and large files exist only in memory. @param {Model} model */
function canReload({ dialog, admin, panel, reminders, drafts, outbox, pane }) {
  const { held, thread } = pane;
  const isUnsaved =
    [...Object.values(drafts), ...outbox].some(({ files }) => files?.length) ||
    outbox.some(({ stored }) => stored === false);
  const isInUse = dialog || admin || reminders.length || panel === 'search';
  return !isInUse && !isUnsaved && !held && (!thread || (thread.atEnd && !thread.held));
}

/** Returns the position that the page had before it reloaded itself. */
export function formerPosition() {
  const { top, ...state } = history.state ?? {};
  history.replaceState(state, '');
  return top ? startAt(top) : {};
}

export class Reloader {
  /** @type {Attempt | undefined} */ last = history.state?.reload;
  touchedAt = Date.now();
  dueAt = 0;

  /** @param {Pick<import('./requests.js').World, 'nodes' | 'model'>} world */
  constructor(world) {
    this.world = world;
    for (const event of ['keydown', 'input', 'pointerdown', 'wheel', 'focus', 'visibilitychange']) {
      addEventListener(event, () => (this.touchedAt = Date.now()), { capture: true, passive: true });
    }
    // If the node can't be reached, the next check follows anyway.
    setInterval(() => this.check().catch(() => {}), TICK);
  }

  isCalm() {
    return Date.now() - this.touchedAt >= IDLE && !playback.isPlaying() && canReload(this.world.model());
  }

  async check() {
    if (Date.now() < this.dueAt || !this.isCalm() || this.world.nodes.isBusy()) return;
    this.dueAt = Date.now() + CHECK_EVERY;
    const wanted = await this.difference();
    const last = wanted && this.last?.states.includes(wanted) ? this.last : null;
    if (!wanted || (last && Date.now() - last.at < last.pause)) return;
    // On a slow link, the reload gets the worker's page, so that has to be the new one.
    const worker = await navigator.serviceWorker?.getRegistration();
    await worker?.update();
    if (worker?.installing) this.dueAt = 0;
    else
      this.reload({
        states: [pageVersion() ?? '', wanted],
        at: Date.now(),
        pause: last ? 2 * last.pause : FIRST_PAUSE,
      });
  }

  /** Returns the version or the member that a reload would bring. */
  async difference() {
    const headers = await pageHeaders(TICK);
    const version = headers.get('X-DChat-Page');
    if (version !== pageVersion()) return version;
    const permitted = headers.get('Content-Security-Policy')?.match(/https?:\/\/[^ ;*]+/g) ?? [];
    return permitted.find((url) => this.world.nodes.forbidden.has(new URL(url).origin));
  }

  /** @param {Attempt} attempt */
  reload(attempt) {
    // A browser that stores nothing would lose the session and the drafts.
    if (!this.isCalm() || !keep('reloaded', attempt.at)) return;
    const { atEnd, top } = this.world.model().pane;
    this.last = attempt;
    history.replaceState({ ...history.state, reload: attempt, top: atEnd ? undefined : top }, '');
    location.reload();
  }
}
