// @ts-check
/**
 * Lets the tabs of one browser share an event stream: without HTTP/2, browsers open only six connections to one address, and
 * the seventh tab would wait for ever. The tab that has the lock reads the stream and passes it on.
 */

import { visitedRooms } from '../state/model.js';

/** @typedef {import('./stream.js').StreamEvent} StreamEvent */

const LOCK = 'dchat.stream';

export class Tabs {
  /**
   * @param {() => import('../state/model.js').Model} model
   * @param {(events: StreamEvent[], node: string) => void} deliver
   * @param {() => void} changed   this tab follows another one now, or doesn't any more
   * @param {{locks?: Pick<LockManager, 'request'>, channel?: BroadcastChannel}} [browser]
   */
  constructor(model, deliver, changed, { locks = navigator.locks, channel = new BroadcastChannel(LOCK) } = {}) {
    this.model = model;
    this.deliver = deliver;
    this.changed = changed;
    // Only secure pages have locks. Others read a stream each.
    this.locks = locks;
    this.channel = channel;
    this.leads = false;
    this.follows = false;
    /** The rooms that the followed stream includes although they aren't joined. @type {string[]} */
    this.also = [];
    channel.onmessage = ({ data }) => this.take(data);
  }

  /** Passes on events. @param {StreamEvent[]} events @param {number} cursor the position before them @param {string[]} [also] the stream's rooms that aren't joined */
  share(events, cursor, also = [], node = '') {
    if (this.leads) this.channel.postMessage({ events, cursor, also, node, token: this.model().me?.token });
    // The lock is kept until the tab is closed. Then the browser gives it to the next one.
    this.locks?.request(LOCK, () => new Promise(() => this.lead()));
    this.locks = /** @type {any} */ (undefined);
  }

  lead() {
    this.leads = true;
    this.follow(false);
  }

  /** @param {boolean} follows */
  follow(follows) {
    if (this.follows === follows) return;
    this.follows = follows;
    this.changed();
  }

  /** @param {{events: StreamEvent[], cursor: number, token?: string, also?: string[], node?: string}} news */
  take({ events, cursor, token, also = [], node = '' }) {
    const { me, cursor: mine } = this.model();
    if (this.leads) return;
    // Otherwise this tab needs a stream of its own, until it has caught up.
    const continues = mine > 0 && cursor <= mine && token === me?.token && !events.some(({ type }) => type === 'snapshot')
      && visitedRooms(this.model()).every((room) => also.includes(room));
    this.also = also;
    this.follow(continues);
    if (continues) this.deliver(events.filter(({ id }) => id === null || id > mine), node);
  }
}
