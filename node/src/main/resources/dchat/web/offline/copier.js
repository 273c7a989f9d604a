// @ts-check
/**
 * Keeps the offline copy up to date. Visits on a phone are short, so a conversation's messages stay until they have been
 * read again.
 *
 * @typedef {import('../page/requests.js').World} World
 * @typedef {Pick<typeof import('../storage/store.js'), 'read' | 'put'>} Store
 * @import { Part } from './copy.js'
 * @import { Chat, Model } from '../state/model.js'
 * @import { Message } from '../app/update.js'
 */

import { api } from '../api/calls.js';
import { isInRoom } from '../state/lines.js';
import { isOther } from '../state/model.js';
import { inLines, pageReader } from '../state/pages.js';
import { isOpen } from '../state/panes.js';
import { recall } from '../storage/storage.js';
import { MAX_AGE, MAX_LINES, advanced, bounded, carried, copied, copyOf, ownerOf, partsOf } from './copy.js';
import { withCopy } from './reading.js';

export const COPY = ['copy'];

/** Between two reads, so that they slow down neither the page nor the nodes. */
const PACE = 500;
const SAVE_EVERY = 2000;

/** After a read that has failed or was a repetition. When an outage ends, all browsers make those at once. */
const REST = 5000;

/** A tab that has received nothing for so long would replace the newer copy of another one. */
const ASLEEP = 30_000;

/** After so long without events, everything is read again. A failover or a restart is shorter. */
const LONG_ABSENCE = 10 * 60_000;

export class Copier {
  /** By the keys of conversations. @type {Map<string, Part>} */ parts = new Map();
  /** The session to which they belong. @type {string | undefined | null} */ token = null;
  /** Settles when the stored copy has been read. */ restored = Promise.resolve();
  hasSnapshot = false;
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
    setInterval(() => this.tick(), PACE);
    addEventListener('pagehide', () => this.save(true));
    addEventListener('visibilitychange', () => document.hidden && this.save(true));
  }

  /** Starts over for another session. @param {string} [token] */
  enter(token) {
    if (this.token || !token) this.store.put(COPY, undefined);
    else this.restored = this.restore();
    Object.assign(this, { token, parts: new Map(), hasSnapshot: false });
  }

  async restore() {
    const [[, copy] = []] = await this.store.read(...COPY);
    const model = this.world.model();
    if (copy?.owner === ownerOf(model) && Date.now() - copy.at < MAX_AGE) {
      this.parts = partsOf(copy);
      if (!model.started) this.world.dispatch({ type: 'copy' }, { copy: (before) => withCopy(before, copy) });
    } else if (copy) this.store.put(COPY, undefined);
  }

  /** Returns the stored messages of a conversation, which may have been renamed. @param {Model} model @param {Chat} [chat] */
  partOf(model, chat) {
    if (!chat || chat.gone) return null;
    const isSame = (/** @type {Part} */ { conversationId = -1 }) => conversationId === chat.conversationId;
    const own = this.parts.get(chat.key);
    const found = [own, ...this.parts.values()].find((one) => one && isSame(one)) ?? own;
    const part = advanced(model, chat, found);
    if (part && found === own) this.parts.set(chat.key, part);
    return part;
  }

  /** @param {Message} message */
  follow({ type, events = [], change, isAffected, isUrgent, dropsTexts }) {
    const token = this.world.model().me?.token;
    if (token !== this.token) this.enter(token);
    this.isChanged ||= events.some(isLogged) || type === 'unread' || type === 'rooms' || Boolean(change?.data);
    if (type === 'events') {
      if (Date.now() - this.heardAt > LONG_ABSENCE) this.backAt = Date.now();
      this.heardAt = Date.now();
    }
    if (type === 'erased' && !isUrgent) this.backAt = Date.now();
    if (dropsTexts && isUrgent)
      for (const [key, part] of this.parts)
        if (part.lines.some(isAffected)) this.parts.set(key, { ...part, isStale: true });
    if (type === 'cut') {
      if (this.cutAt < this.heardAt) this.save(true);
      this.cutAt = Date.now();
    }
    const snapshot = events.findLast((/** @type {{type: string}} */ event) => event.type === 'snapshot');
    if (!snapshot) return;
    this.hasSnapshot = false;
    this.restored.then(() => token && token === this.token && this.begin(snapshot.data));
  }

  /** @param {Parameters<typeof carried>[2]} snapshot */
  begin(snapshot) {
    const model = this.world.model();
    const partFor = (/** @type {Chat} */ chat) => carried(chat, this.partOf(model, chat), snapshot, Date.now());
    this.parts = new Map(copied(model).map((chat) => [chat.key, partFor(chat)]));
    this.hasSnapshot = true;
    this.backAt = 0;
    this.save(true);
  }

  /** Returns the state if the parts belong to it. */
  current() {
    const model = this.world.model();
    return model.started && model.cursor && this.hasSnapshot && this.token === model.me?.token ? model : null;
  }

  tick() {
    const model = this.current();
    if (!model) return;
    const now = Date.now();
    if (this.isChanged && Math.abs(now - this.savedAt) >= SAVE_EVERY) this.save();
    if (this.isReading || Math.abs(now - this.restsSince) < REST) return;
    if (model.link.phase === 'offline' || model.link.phase === 'electing' || this.world.nodes.isBusy()) return;
    // The stream leaves out a room until the reader joins it again.
    const isCurrent = (/** @type {Chat} */ { key, joinIndex }) =>
      this.parts.get(key)?.isStale === false && this.parts.get(key)?.joinIndex === joinIndex;
    const readAt = (/** @type {Chat} */ { key }) => this.parts.get(key)?.readAt ?? 0;
    const isBehind = (/** @type {Chat} */ chat) =>
      chat.lastIndex > (this.parts.get(chat.key)?.lines.at(-1)?.index ?? 0);
    const urgency = (/** @type {Chat} */ chat) => (isOpen(model, chat.key) ? 2 : Number(isBehind(chat)));
    const [next] = copied(model)
      .filter((chat) => !isCurrent(chat) || readAt(chat) <= this.backAt)
      .sort((a, b) => urgency(b) - urgency(a) || readAt(a) - readAt(b));
    if (!next) return;
    this.isReading = true;
    const isRepeated = isCurrent(next);
    this.read(next).finally(() => {
      this.isReading = false;
      if (isRepeated || !isCurrent(next)) this.restsSince = Date.now();
    });
  }

  /** @param {Chat} chat */
  async read(chat) {
    const { key, kind, conversationId, joinIndex } = chat;
    const { parts } = this;
    const readAt = Date.now();
    const page = (more = {}) => this.readPage(api.messages(key, { limit: MAX_LINES, ...more }));
    const all = await page();
    const isCrowded =
      all?.ok && !all.isBehind && all.data.more && all.data.messages.filter(isInRoom).length < MAX_LINES / 2;
    const inRoom = isCrowded ? await page({ threads: 'collapsed', before: all.data.messages[0].index }) : all;
    // The part under this key may be another room's by now.
    if (!all || !inRoom || this.world.model().chats[key]?.conversationId !== conversationId) return;
    // The stream doesn't repeat what a lagging node lacks.
    if (inRoom.isBehind) return;
    // Saving moves a renamed room's part to its new key.
    if (isOther(chat, parts.get(key) ?? {})) this.save();
    const fresh = { since: all.since, joinIndex, readAt, at: readAt, isStale: false };
    if (inRoom.ok) {
      const lines = bounded(inLines([...inRoom.data.messages, ...all.data.messages]));
      // A name may pass to another room before either read.
      const id = all.data.conversationId;
      const isOne = id === inRoom.data.conversationId && !(kind === 'room' && isOther(chat, all.data));
      if (isOne) parts.set(key, { lines, conversationId: id, ...fresh });
    } else if (!inRoom.passing) {
      parts.set(key, { lines: [], conversationId, ...fresh, isRefused: true });
    }
    this.isChanged = true;
  }

  /** @param {boolean} [always] even if only the time has changed */
  save(always = false) {
    const model = this.current();
    if (!model || Date.now() - this.heardAt > ASLEEP) return;
    // Another tab may have signed out a moment ago.
    if (recall('me', null)?.token !== this.token) return;
    const kept = copied(model).map((chat) => ({ chat, part: this.partOf(model, chat) }));
    this.parts.clear();
    for (const { chat, part } of kept)
      if (part) this.parts.set(chat.key, part.isStale ? part : { ...part, at: this.heardAt });
    const copy = copyOf(model, this.parts, this.heardAt);
    const text = JSON.stringify([copy.chats, copy.rest, kept.map(({ part }) => part?.readAt)]);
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
