// @ts-check
/**
 * Moves what the page keeps under a room's name when that name changes. Pure.
 *
 * @import { Key } from '../state/conversation.js'
 * @import { Chat, Draft, Model } from '../state/model.js'
 */

import { conversationOf, directWith, roomKey } from '../state/conversation.js';
import { chatOfDraft, withPane } from '../state/panes.js';
import { withChat } from '../state/model.js';

/**
 * Returns the key of a conversation that may be given by a former name of its room, or by its people in another order
 * or spelling.
 *
 * @param {Model} model @param {Key} key @returns {Key}
 */
export function presentKey(model, key) {
  if (model.chats[key] && !model.chats[key].gone) return key;
  const wanted = conversationOf(key);
  const all = Object.values(model.chats);
  if (wanted.kind === 'room')
    return all.find((chat) => !chat.gone && chat.formerNames?.includes(wanted.name))?.key ?? key;
  const sorted = directWith(wanted.people, model.me?.name);
  return all.find((chat) => chat.key.toLowerCase() === sorted.toLowerCase())?.key ?? sorted;
}

/** A room has taken this name, so it no longer leads to another one. @param {Model} model @param {string} name */
export function withNameTaken(model, name) {
  const former = Object.values(model.chats).find((chat) => chat.formerNames?.includes(name));
  return former
    ? withChat(model, former.key, { formerNames: former.formerNames?.filter((one) => one !== name) })
    : model;
}

/** Renames a room. It keeps its place in the list. @param {Model} before @param {string} from @param {string} to */
export function withRenamed(before, from, to) {
  const model = withNameTaken(before, to);
  const room = model.chats[roomKey(from)];
  if (!room) return model;
  const renamed = { ...room, ...conversationOf(roomKey(to)), formerNames: [...(room.formerNames ?? []), from] };
  const chats = Object.values(model.chats)
    .filter((chat) => chat.key !== renamed.key)
    .map((chat) => (chat === room ? [renamed.key, renamed] : [chat.key, chat]));
  const found = model.search.found?.map((hit) => (hit.room === from ? { ...hit, room: to } : hit)) ?? null;
  // A dialog with an id is about a deleted room.
  const dialog = model.dialog?.room === from && !model.dialog.id ? { ...model.dialog, room: to } : model.dialog;
  return followRenames({ ...model, chats: Object.fromEntries(chats), search: { ...model.search, found }, dialog });
}

/** Moves the pane, drafts, unsent messages and settings to the present keys. @param {Model} model @returns {Model} */
export function followRenames(model) {
  /** A text follows its room even if another one has taken the name. @param {string} key @param {any} [text] */
  function present(key, { conversationId, cluster = model.cluster } = {}) {
    const isMeant = (/** @type {Chat} */ chat) => chat.conversationId === conversationId && !chat.gone;
    const room = conversationId !== undefined && cluster === model.cluster && Object.values(model.chats).find(isMeant);
    return room ? room.key : presentKey(model, /** @type {Key} */ (key));
  }
  const hasMoved = (/** @type {{chat: Key}} */ one) => present(one.chat, one) !== one.chat;
  const presentDraft = (/** @type {string} */ key, /** @type {Draft} */ draft) =>
    present(chatOfDraft(key), draft) + key.slice(chatOfDraft(key).length);
  // A link can open a room before the page knows its id.
  const idOf = (/** @type {Model['outbox'][0]} */ line) =>
    line.conversationId ?? model.chats[present(line.chat)]?.conversationId;
  return {
    ...(hasMoved(model.pane) ? withPane(model, { chat: present(model.pane.chat) }) : model),
    chats: rekeyed(model.chats, (key) => present(key)),
    drafts: rekeyed(model.drafts, presentDraft, joined),
    marks: rekeyed(model.marks, present),
    muted: rekeyed(model.muted, present),
    closed: rekeyed(model.closed, present),
    outbox: model.outbox.some((line) => hasMoved(line) || idOf(line) !== line.conversationId)
      ? model.outbox.map((line) => ({ ...line, chat: present(line.chat, line), conversationId: idOf(line) }))
      : model.outbox,
  };
}

/**
 * Returns the same object if no key changes, so that nothing is stored again.
 *
 * @template T
 * @param {Record<string, T>} values @param {(key: string, value: T) => string} present
 * @param {(moved: T, there: T) => T} join for a key that has a value already
 */
function rekeyed(values, present, join = (moved, there) => there) {
  const moving = Object.keys(values).filter((key) => present(key, values[key]) !== key);
  if (!moving.length) return values;
  const next = Object.fromEntries(Object.entries(values).filter(([key]) => !moving.includes(key)));
  for (const key of moving) {
    const to = present(key, values[key]);
    next[to] = to in next ? join(values[key], next[to]) : values[key];
  }
  return next;
}

/** A text that was typed in two rooms belongs to neither, so nodes refuse it until its writer decides. @param {number} [one] @param {number} [other] */
export const sharedId = (one, other = one) => ((one ?? other) === other ? other : Number.MAX_SAFE_INTEGER);

/** Keeps what was typed under both names, for example in two tabs. @param {Draft} moved @param {Draft} there @returns {Draft} */
function joined(moved, there) {
  const both = (a = '', b = '') => (a.startsWith(b) ? a : b.startsWith(a) ? b : `${a}\n${b}`);
  const files = new Map([...(moved.files ?? []), ...(there.files ?? [])].map((file) => [file.id, file]));
  const [edit] = [there, moved].filter(({ about }) => about?.act === 'edit');
  const other = edit === there ? moved : there;
  // The other text mustn't become part of an edited message.
  const texts = edit
    ? {
        ...edit,
        aside: both(
          edit.aside,
          other.about?.act === 'edit' && other.text === edit.text ? other.aside : both(other.aside, other.text),
        ),
      }
    : { ...moved, ...there, text: both(moved.text, there.text) };
  const conversationId = sharedId(moved.conversationId, there.conversationId);
  return {
    ...texts,
    ...(conversationId !== undefined && { conversationId }),
    ...(files.size && { files: [...files.values()] }),
  };
}
