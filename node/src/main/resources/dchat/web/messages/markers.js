// @ts-check
/** Reports what the reader has read, so that it isn't unread on other devices. Several markers are sent together. */

import { send } from '../api/client.js';
import { api } from '../api/calls.js';
/** @import { Key } from '../state/conversation.js' */

/** Other devices learn at once that unread messages were read. That others go on being read is less urgent. */
const SOON = 800;
const LATER = 15_000;

/** Many people read the same message at the same moment. Nodes commit markers together that arrive together. */
const SPREAD = 1000;

export class Markers {
  /** @param {import('../api/nodes.js').Nodes} nodes */
  constructor(nodes) {
    this.nodes = nodes;
    /** The last message that was read, by conversation and thread. @type {Map<string, {chat: Key, thread?: string, index: number}>} */
    this.waiting = new Map();
    /** Whose markers they are. */
    this.token = '';
    /** @type {any} */ this.timer = 0;
    this.due = Infinity;
    /** @type {Promise<unknown>} */ this.sending = Promise.resolve();
    for (const leaving of ['pagehide', 'blur']) addEventListener(leaving, () => this.send());
  }

  /** @param {{chat: Key, thread?: string, index: number, calm?: boolean}} read @param {string} token */
  add({ chat, thread, index, calm = false }, token) {
    if (token !== this.token) this.send();
    this.token = token;
    const key = `${chat}/${thread ?? ''}`;
    this.waiting.set(key, { chat, thread, index: Math.max(index, this.waiting.get(key)?.index ?? 0) });
    const at = Date.now() + (calm ? LATER + SPREAD * Math.random() : SOON);
    if (at > this.due) return;
    clearTimeout(this.timer);
    this.due = at;
    this.timer = setTimeout(() => this.send(), at - Date.now());
  }

  /** Waits until no marker of a conversation is waiting or on its way. @param {Key} chat */
  async settle(chat) {
    this.send();
    await this.sending;
    for (const [key, marker] of this.waiting) if (marker.chat === chat) this.waiting.delete(key);
  }

  /** Sends them now, and waits until a node has them. */
  async send() {
    clearTimeout(this.timer);
    this.due = Infinity;
    const { token } = this;
    const markers = [...this.waiting.values()];
    this.waiting.clear();
    const sent = Promise.all(markers.map(async ({ chat, thread, index }) => {
      const answer = await send(this.nodes, api.markRead(chat, index, thread), { token, lasting: true });
      if (answer.passing && token === this.token) this.add({ chat, thread, index, calm: true }, token);
    }));
    this.sending = Promise.all([this.sending, sent]).then(() => {});
    await sent;
  }
}
