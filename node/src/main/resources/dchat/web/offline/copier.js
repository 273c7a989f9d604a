// @ts-check
/**
 * Keeps the offline copy up to date, and shows it if the page opens while no node answers. A snapshot replaces the whole
 * copy, so nothing outlasts a visit that a node hasn't stated again.
 *
 * @typedef {import('../page/requests.js').World} World
 * @typedef {Pick<typeof import('../storage/store.js'), 'read' | 'put'>} Store
 * @import { Copy, Part } from './copy.js'
 * @import { Chat, Line, Model } from '../state/model.js'
 * @import { Handlers, Message } from '../state/update.js'
 */

import { api } from '../api/calls.js';
import { roomKey } from '../state/conversation.js';
import { isInRoom } from '../state/lines.js';
import { inLines, pageReader } from '../state/pages.js';
import { recall } from '../storage/storage.js';
import { MAX_LINES, advanced, bounded, copied, copyOf, ownerOf } from './copy.js';
import { updateOffline, withCopy } from './reading.js';

export const COPY = ['copy'];

/** Between two reads, so that they slow down neither the page nor the nodes. */
const PACE = 500;
const SAVE_EVERY = 2000;

/** After a read that has failed or was a repetition. When an outage ends, all browsers make those at once. */
const REST = 5000;

/** A bad network doesn't fail, it hangs. */
const PATIENCE = 5000;

/** A tab that has received nothing for so long would replace the newer copy of another one. */
const ASLEEP = 30_000;

/** No event reports that a message has expired or was erased. */
const READ_AGAIN = 6 * 3_600_000;

/** After so long without events, everything is read again, too. A failover or a restart is shorter. */
const LONG_ABSENCE = 10 * 60_000;

/** By default, a session that wasn't used for so long has expired. */
const MAX_AGE = 14 * 86_400_000;

export class Copier {
  /** By the keys of conversations. @type {Map<string, Part>} */ parts = new Map();
  /** The session to which they belong. @type {string | undefined} */ token;
  /** What the page shows, or would. @type {Copy | null} */ found = null;
  /** What is stored, without its time. */ saved = '';
  savedAt = 0;
  heardAt = 0;
  cutAt = 0;
  /** Parts from before this time have to be read again. */ backAt = 0;
  restsSince = -Infinity;
  isReading = false;
  isChanged = false;

  /** @param {World} world @param {Store} store */
  constructor(world, store) {
    this.world = world;
    this.store = store;
    this.readPage = pageReader(world);
    this.began = Date.now();
    this.find();
    setInterval(() => this.tick(), PACE);
    addEventListener('pagehide', () => this.save(true));
    addEventListener('visibilitychange', () => document.hidden && this.save(true));
  }

  async find() {
    const [[, copy] = []] = await this.store.read(...COPY);
    if (copy?.owner === ownerOf(this.world.model()) && Date.now() - copy.at < MAX_AGE) this.found = copy;
    else if (copy && !this.token) this.store.put(COPY, undefined);
    this.show();
  }

  show() {
    const { found, world } = this;
    const model = world.model();
    if (!found || model.copiedAt) return;
    if (model.started || found.owner !== ownerOf(model)) this.found = null;
    else if (model.link.phase === 'offline' || Date.now() - this.began > PATIENCE) {
      world.dispatch({ type: 'copy' }, { copy: (before) => withCopy(before, found) });
    }
  }

  /** @param {Model} model @param {Message} message @param {Handlers} [own] */
  update(model, message, own) {
    return updateOffline(/** @type {Copy} */ (this.found), model, message, own);
  }

  /** @param {Message} message @param {string} [token] the session in which it was dispatched */
  follow({ type, events = [], change }, token) {
    this.isChanged ||= events.some(isLogged) || type === 'unread' || type === 'rooms' || Boolean(change?.data);
    if (type === 'events') {
      if (Date.now() - this.heardAt > LONG_ABSENCE) this.backAt = Date.now();
      this.heardAt = Date.now();
    }
    if (type === 'cut') {
      if (this.cutAt < this.heardAt) this.save(true);
      this.cutAt = Date.now();
    }
    const snapshot = events.findLast((/** @type {{type: string}} */ event) => event.type === 'snapshot');
    if (snapshot) this.begin(snapshot.data, token);
    this.show();
  }

  /** @param {{cursor: number, rooms: any[], lines: Line[]}} snapshot @param {string} [token] */
  begin({ cursor, rooms, lines }, token) {
    this.token = token;
    this.backAt = 0;
    this.parts = new Map();
    for (const { name, conversationId } of rooms) {
      const own = bounded(inLines(lines.filter(({ room }) => room === name)));
      this.parts.set(roomKey(name), { lines: own, conversationId, since: cursor, readAt: 0 });
    }
    this.save(true);
  }

  /** Returns the state if the parts belong to it. */
  current() {
    const model = this.world.model();
    return model.started && model.cursor && this.token && this.token === model.me?.token ? model : null;
  }

  tick() {
    this.show();
    const model = this.current();
    if (!model) return this.parts.clear();
    const now = Date.now();
    if (this.isChanged && Math.abs(now - this.savedAt) >= SAVE_EVERY) this.save();
    if (this.isReading || Math.abs(now - this.restsSince) < REST) return;
    if (model.link.phase === 'offline' || model.link.phase === 'electing') return;
    const readAt = (/** @type {Chat} */ { key }) => this.parts.get(key)?.readAt ?? 0;
    const [oldest] = copied(model).sort((a, b) => readAt(a) - readAt(b));
    if (!oldest || readAt(oldest) > Math.max(this.backAt, now - READ_AGAIN)) return;
    this.isReading = true;
    const isRepeated = readAt(oldest) > 0;
    this.read(oldest).finally(() => {
      this.isReading = false;
      if (isRepeated || !readAt(oldest)) this.restsSince = Date.now();
    });
  }

  /** @param {Chat} chat */
  async read({ key, conversationId }) {
    const { parts } = this;
    const readAt = Date.now();
    const page = (more = {}) => this.readPage(api.messages(key, { limit: MAX_LINES, ...more }));
    const all = await page();
    const isCrowded = all?.ok && all.data.more && all.data.messages.filter(isInRoom).length < MAX_LINES / 2;
    const inRoom = isCrowded ? await page({ threads: 'collapsed', before: all.data.messages[0].index }) : all;
    if (!all || !inRoom) return;
    const since = all.since;
    if (inRoom.ok) {
      const lines = bounded(inLines([...inRoom.data.messages, ...all.data.messages]));
      // A name may pass to another room between the two reads.
      const isOne = all.data.conversationId === inRoom.data.conversationId;
      if (isOne) parts.set(key, { lines, conversationId: all.data.conversationId, since, readAt });
    } else if (!inRoom.passing) {
      parts.set(key, { lines: [], conversationId, since, readAt, isRefused: true });
    }
    this.isChanged = true;
  }

  /** @param {boolean} [always] even if only the time has changed */
  save(always = false) {
    const model = this.current();
    if (!model || Date.now() - this.heardAt > ASLEEP) return;
    // Another tab may have signed out a moment ago.
    if (recall('me', null)?.token !== this.token) return;
    const kept = copied(model).map((chat) => ({ chat, part: advanced(model, chat, this.parts.get(chat.key)) }));
    this.parts.clear();
    for (const { chat, part } of kept) if (part) this.parts.set(chat.key, part);
    const copy = copyOf(model, this.parts, this.heardAt);
    const text = JSON.stringify([copy.chats, copy.rest]);
    this.isChanged = false;
    this.savedAt = Date.now();
    if (text === this.saved && !always) return;
    this.saved = text;
    // A full disk may refuse the new copy, and the old one has messages that were deleted since.
    this.store.put(COPY, copy).then((done) => done || this.store.put(COPY, undefined));
  }
}

/** @param {import('../api/stream.js').StreamEvent} event */
const isLogged = ({ id }) => id !== null;
