// @ts-check
/**
 * Makes the store follow the state of the page: drafts, unsent messages and the settings of conversations. They belong to one
 * person and, recognized by its id, to one chat. Other tabs of the same person follow, too.
 */

import { whoOf } from '../state/model.js';
import { orderOf } from '../composer/outbox.js';
import { keep, recall, recallAll } from './storage.js';

/**
 * @typedef {import('../state/model.js').Model} Model
 * @typedef {import('../state/model.js').Outgoing} Outgoing
 * @typedef {import('./store.js').Item} Item
 * @typedef {import('./store.js').Key} Key
 * @typedef {Pick<Model, 'outbox' | 'drafts' | 'marks' | 'muted' | 'closed'>} Kept
 */

const PAUSE = 300;

export const UNSAVED = 'unsaved';

/** The parts of the state that are stored by conversation, for one person. */
const PARTS = /** @type {const} */ (['drafts', 'marks', 'muted', 'closed']);

/** @param {Model} model */
const ownerOf = (model) => [model.cluster ?? '', whoOf(model.me)];

/** Replies have a separate part, because a tab of an earlier version would send them to the room. @param {string} part */
const isLine = (part) => part === 'line' || part === 'reply';

/** @param {Outgoing} line @returns {Item} */
function lineItem({ id, kind, target, emoji, chat, conversationId, who, user, cluster, text, at, order, replyTo, files, state, reason, tooLong, takesEnter, confirmed, uploaded, thread, alsoInRoom, skipsUploads, tried = false }) {
  const stopped = state === 'rejected' || state === 'asking';
  return [[thread ? 'reply' : 'line', id], { id, kind, target, emoji, chat, conversationId, who, user, cluster, text, at, order, replyTo, files, state: stopped ? state : 'waiting', reason: stopped ? reason : '', tooLong, takesEnter, confirmed, uploaded, thread, alsoInRoom, skipsUploads, tried }];
}

/** Everything on the page that has to be stored. @param {Model} model @returns {Item[]} */
export const itemsOf = (model) => [
  ...model.outbox.map(lineItem),
  ...PARTS.flatMap((part) => Object.entries(model[part]).map(([chat, value]) => /** @type {Item} */ ([[part, ...ownerOf(model), chat], value]))),
];

/**
 * Returns the state with these items.
 *
 * @param {Model} model @param {Item[]} items @param {boolean} foreign whether another tab has just written them
 * @returns {Kept}
 */
export function withItems(model, items, foreign) {
  const { outbox, drafts, marks, muted, closed } = model;
  /** @type {any} */ const kept = { drafts: { ...drafts }, marks: { ...marks }, muted: { ...muted }, closed: { ...closed } };
  let lines = outbox;
  for (const [[part, ...place], value] of items) {
    if (isLine(part)) {
      lines = lines.filter((line) => line.id !== place[0]);
      // Earlier versions didn't store whether a node may have it.
      if (value) lines = [...lines, { tried: true, ...value, stored: true, foreign }];
    } else if (value === undefined) delete kept[part][place[2]];
    else kept[part][place[2]] = value;
  }
  return { ...kept, outbox: lines === outbox ? outbox : [...lines].sort((a, b) => orderOf(a) - orderOf(b) || (a.id < b.id ? -1 : 1)) };
}

/** @param {Model} model @param {Item} item */
const concerns = (model, [[part, ...place], value]) =>
  isLine(part)
    ? !value || value.who === whoOf(model.me) || value.who.startsWith('~')
    : place[0] === model.cluster && place[1] === whoOf(model.me);

export class Keeper {
  /**
   * @param {{model: () => Model, dispatch: (message: import('../app/update.js').Message) => void}} world
   * @param {{read: (...prefix: Key) => Promise<Item[]>, write: (items: Item[], strict?: boolean) => Promise<boolean>}} store
   */
  constructor({ model, dispatch }, store) {
    this.model = model;
    this.dispatch = dispatch;
    this.store = store;
    /** What is stored for this person, as JSON. @type {Map<string, string> | null} */
    this.stored = null;
    this.owner = '';
    /** What other tabs have written while this one was reading the store. @type {Item[]} */
    this.missed = [];
    /** Writes that the store hasn't confirmed. @type {Set<Item[]>} */
    this.writing = new Set();
    /** Those of them that localStorage has, too. @type {Set<Item[]>} */
    this.copied = new Set();
    /** @type {any} */ this.timer = 0;
  }

  /** Called after every change of the state. @param {Model} before @param {Model} after */
  follow(before, after) {
    if (String(ownerOf(after)) !== this.owner) this.enter(before, after);
    else if (before.outbox !== after.outbox) this.save(after);
    else if (PARTS.some((part) => before[part] !== after[part])) this.timer ||= setTimeout(() => this.save(this.model()), PAUSE);
  }

  /** Another person writes now, or in another chat. @param {Model} before @param {Model} after */
  async enter(before, after) {
    this.save(before);
    const carried = Object.keys(after.drafts).filter((chat) => this.stored && after.drafts[chat] === before.drafts[chat]);
    if (carried.length) this.store.write(carried.map((chat) => [['drafts', ...ownerOf(before), chat], undefined]));
    const owner = (this.owner = String(ownerOf(after)));
    this.stored = null;
    this.missed = [];
    if (!after.cluster) return;
    await this.recover();
    const read = await Promise.all([this.store.read('line'), this.store.read('reply'), ...PARTS.map((part) => this.store.read(part, ...ownerOf(after)))]);
    if (this.owner !== owner) return;
    const latest = new Map([...read.flat(), ...this.missed.splice(0)].map((item) => [JSON.stringify(item[0]), item]));
    const found = [...latest.values()].filter(([, value]) => value !== undefined);
    const model = this.model();
    const items = [...found, ...earlier(model)].filter((item) => concerns(model, item));
    this.stored = new Map(found.filter((item) => concerns(model, item)).map(([key, value]) => [String(JSON.stringify(key)), JSON.stringify(value)]));
    const present = new Set(itemsOf(model).map(([key]) => JSON.stringify(key)));
    this.dispatch({ type: 'kept', kept: withItems(model, items.flatMap((item) => joined(model, item, present)), false) });
    this.save(this.model());
  }

  /** Writes what has changed. @param {Model} model */
  async save(model) {
    clearTimeout(this.timer);
    this.timer = 0;
    const { stored } = this;
    if (!stored) return;
    const wanted = new Map(itemsOf(model).map(([key, value]) => [JSON.stringify(key), value]));
    /** @type {Item[]} */ const items = [];
    for (const [key, value] of wanted) if (stored.get(key) !== JSON.stringify(value)) items.push([JSON.parse(key), value]);
    for (const key of stored.keys()) if (!wanted.has(key)) items.push([JSON.parse(key), undefined]);
    if (!items.length) return;
    this.note(items);
    const ids = items.filter(([[part], value]) => isLine(part) && value).map(([[, id]]) => id);
    this.writing.add(items);
    const done = await this.store.write(items, ids.length > 0);
    this.writing.delete(items);
    if (this.copied.delete(items) && done) forgetCopies(items);
    if (!done) for (const [key] of items) stored.delete(JSON.stringify(key));
    if (ids.length) this.dispatch({ type: 'stored', ids, stored: done });
  }

  /** A page that closes may not finish its writes, but localStorage takes them at once. @param {Model} model */
  leave(model) {
    this.save(model);
    this.copied = new Set(this.writing);
    if (this.writing.size) keep(UNSAVED, [...recall(UNSAVED, []), ...[...this.writing].flat()]);
  }

  /** Finishes the writes of a page that was closed. */
  async recover() {
    /** @type {Item[]} */ const items = recall(UNSAVED, []).map((/** @type {Item} */ [key, value]) => [key, value ?? undefined]);
    keep(UNSAVED, null);
    if (items.length) await this.store.write(items);
  }

  /** @param {Item[]} items */
  note(items) {
    for (const [key, value] of items) {
      if (value === undefined) this.stored?.delete(JSON.stringify(key));
      else this.stored?.set(JSON.stringify(key), JSON.stringify(value));
    }
  }

  /** Another tab has written something. A text that is being typed here stays. @param {Item[]} items */
  take(items) {
    const model = this.model();
    if (!this.stored) return void this.missed.push(...items);
    const mine = new Map(itemsOf(model).map(([key, value]) => [JSON.stringify(key), JSON.stringify(value)]));
    const news = items.filter((item) => concerns(model, item)).filter(([key]) =>
      isLine(key[0]) || mine.get(JSON.stringify(key)) === this.stored?.get(JSON.stringify(key)));
    this.note(news);
    if (news.length) this.dispatch({ type: 'kept', kept: withItems(model, news, true) });
  }
}

/** The browser may bring back a page that was left. Its copies would later replace newer texts. @param {Item[]} items */
function forgetCopies(items) {
  const written = items.map((item) => JSON.stringify(item));
  const rest = recall(UNSAVED, []).filter((/** @type {Item} */ item) => !written.includes(JSON.stringify(item)));
  keep(UNSAVED, rest.length ? rest : null);
}

/** Combines a stored item with what was written before the store could answer. @param {Model} model @param {Item} item @param {Set<string>} present @returns {Item[]} */
function joined(model, [key, value], present) {
  if (!present.has(JSON.stringify(key))) return [[key, value]];
  const now = model.drafts[key[3]];
  if (key[0] !== 'drafts' || JSON.stringify(now) === JSON.stringify(value)) return [];
  const texts = now.text === value.text ? [now.text] : [value.text, now.text];
  const files = [...new Map([...(value.files ?? []), ...(now.files ?? [])].map((file) => [file.id, file])).values()];
  return [[key, { ...now, conversationId: value.conversationId, text: texts.filter(Boolean).join('\n'), ...(files.length && { files }) }]];
}

/** Takes over what earlier versions of this page kept in localStorage. @param {Model} model @returns {Item[]} */
function earlier(model) {
  const owner = ownerOf(model);
  const who = whoOf(model.me);
  const lines = recallAll('outbox.').map((line) =>
    lineItem({ ...line, tried: true, who: line.user === model.me?.name ? who : line.chat.startsWith('@') ? line.user : `~${line.user}` }));
  const parts = PARTS.flatMap((part) => Object.entries(recall(part, {})).map(([chat, value]) =>
    /** @type {Item} */ ([[part, ...owner, chat], part === 'drafts' ? { text: value } : value])));
  for (const [[, id]] of lines) keep('outbox.' + id, null);
  for (const part of PARTS) keep(part, null);
  return [...lines, ...parts];
}
