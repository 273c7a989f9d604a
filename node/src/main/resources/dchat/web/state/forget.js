// @ts-check
/**
 * Drops the copies of messages that are kept outside of their conversation: in lists, drafts, dialogs, reminders and the
 * player. Add any new part of the model that holds somebody else's text here. Pure.
 *
 * @typedef {{id: string, index?: number, files?: unknown[]}} Copy
 * @typedef {(chat: Key, message: Copy) => unknown} IsGone
 * @import { Key } from './conversation.js'
 * @import { Line, Model } from './model.js'
 */

import { roomKey } from './conversation.js';
import { chatIn } from './lines.js';
import { chatOfDraft, linesIn } from './panes.js';

/** The fields of responses that list messages, as in Saved, Pinned, Activity, Threads and Pages. */
const LISTS = ['messages', 'items', 'threads', 'pages'];

/** @param {any} entry of such a list @returns {Line & {from?: string}} */
const messageOf = (entry) => (entry.text === undefined && (entry.message ?? entry.root)) || entry;

/** @param {any} found a response @returns {Line[]} */
export const listedIn = (found) =>
  LISTS.flatMap((name) => (Array.isArray(found?.[name]) ? found[name].map(messageOf) : []));

/** Returns the copies that are in no list. @param {Model} model @returns {{chat: Key, message: Copy}[]} */
export function singleCopies(model) {
  const { drafts, dialog, playing, reminders, quoting } = model;
  const quoted = Object.entries(drafts).flatMap(([key, { about }]) =>
    about?.act === 'reply' && about.line.user ? { chat: chatOfDraft(key), message: about.line } : [],
  );
  const others = [playing ?? [], reminders.map(messageOf)]
    .flat()
    .map((message) => ({ chat: chatIn(model, message), message }));
  return [
    ...quoted,
    ...others,
    ...(quoting ? [quoting] : []),
    ...(dialog?.line ? [{ chat: dialog.chat ?? chatIn(model, dialog.line), message: dialog.line }] : []),
  ];
}

/** Returns the message on the screen that has a file. @param {Model} model @param {{id: string}} file */
export const messageWith = (model, { id }) =>
  [
    linesIn(model, model.pane.chat),
    model.fallback?.lines ?? [],
    [...model.quotes.values()].flatMap(({ line }) => line ?? []),
  ]
    .flat()
    .find(({ files }) => files?.some((file) => file.id === id)) ?? null;

/** Applies the deletions and removals that have overtaken a response. @param {Model} model @param {number} since */
export function forgetAfter(model, since = Infinity) {
  const later = model.journal.events.filter(
    ({ id, type }) => Number(id) > since && type.endsWith('_delete') && !type.includes('reaction'),
  );
  /** @type {IsGone} */
  const isGone = (chat, { id }) =>
    later.some(({ type, data }) =>
      type === 'room_delete'
        ? chat === roomKey(data.room) && (model.chats[chat]?.gone ?? !model.chats[chat])
        : id === data.message && chat === chatIn(model, data),
    );
  return later.length ? forget(model, isGone) : model;
}

/** @param {Model} model @param {IsGone} isGone @returns {Model} */
export function forget(model, isGone) {
  const stays = (/** @type {any} */ entry) => {
    const message = messageOf(entry);
    return !((message.room || message.from) && isGone(chatIn(model, message), message));
  };
  const { search, dialog, playing, quoting } = model;
  const data = mapValues(model.data, (found) => {
    const field = LISTS.find((name) => Array.isArray(found?.[name]) && !found[name].every(stays));
    return field ? { ...found, [field]: found[field].filter(stays) } : found;
  });
  const drafts = mapValues(model.drafts, (draft, key) => {
    const { act, line } = draft.about ?? {};
    const isQuoted = act === 'reply' && line?.user && isGone(chatOfDraft(key), line);
    return isQuoted ? { ...draft, about: { act, line: { id: line.id, user: '', text: '' } } } : draft;
  });
  const closes = dialog?.line && isGone(dialog.chat ?? chatIn(model, dialog.line), dialog.line);
  return {
    ...model,
    data,
    drafts,
    search: search.found?.some((hit) => !stays(hit)) ? { ...search, found: search.found.filter(stays) } : search,
    reminders: model.reminders.every(stays) ? model.reminders : model.reminders.filter(stays),
    playing: playing && stays(playing) ? playing : null,
    ...(quoting && isGone(quoting.chat, quoting.message)
      ? { quoting: null, notice: model.notice === quoting.notice ? '' : model.notice }
      : {}),
    ...(closes && { dialog: null, notice: 'That message is no longer available.' }),
  };
}

/** Returns the same object if no value changes. @template T @param {Record<string, T>} all @param {(value: T, key: string) => T} change */
function mapValues(all, change) {
  const next = Object.fromEntries(Object.entries(all).map(([key, value]) => [key, change(value, key)]));
  return Object.keys(all).some((key) => all[key] !== next[key]) ? next : all;
}
