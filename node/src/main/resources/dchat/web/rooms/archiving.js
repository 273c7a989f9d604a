// @ts-check
/**
 * Archived rooms. Nodes don't list them, so the page asks for a room that it doesn't know, and keeps an archived one
 * only while a pane shows it or it has an unsent text. Pure.
 *
 * @import { Key } from '../state/conversation.js'
 * @import { Model } from '../state/model.js'
 * @import { Result } from '../app/update.js'
 */

import { api } from '../api/calls.js';
import { roomKey } from '../state/conversation.js';
import { isOpen, turned } from '../state/panes.js';
import { NOTHING_UNREAD, aboutRoom, chatOf, isOther, reloaded, withChat } from '../state/model.js';
import { goneWords, hasText, lost } from '../composer/writing.js';
import { followRenames } from './renaming.js';
import { homeOf } from '../accounts/limited.js';

export const ARCHIVED = api.rooms({ archived: true });

/** Returns the archived rooms that were read last. @param {Model} model @returns {any[]} */
export const archivedRooms = (model) => model.data[ARCHIVED.path]?.rooms ?? [];

/** @param {Model} model @param {Key} key @param {boolean} archived @returns {Model} */
export function withArchived(model, key, archived) {
  if (!archived) return withChat(model, key, { archived, gone: undefined });
  if (isOpen(model, key) || hasText(model, key)) {
    return withChat(model, key, { archived, gone: undefined, ...NOTHING_UNREAD, typing: {} });
  }
  return { ...model, chats: Object.fromEntries(Object.entries(model.chats).filter(([other]) => other !== key)) };
}

/** A node knows a room that isn't listed, perhaps by another name. @param {Model} model @param {Key} asked @param {any} room @returns {Result} */
export function roomFound(model, asked, room) {
  const key = roomKey(room.name);
  if (isOther(chatOf(model, key), room)) return [model, []];
  const { [asked]: before = chatOf(model, asked), ...others } = model.chats;
  const about = { ...aboutRoom(room), gone: undefined, loading: before.loading };
  const named = followRenames(withChat(asked === key ? model : { ...model, chats: others }, key, about));
  const next = withArchived(named, key, Boolean(room.archived));
  if (before.loading || !isOpen(next, key)) return [next, []];
  return before.gone ? reloaded(next, key) : [next, [{ do: 'open', chat: key }]];
}

/** Leaves a room that was only remembered from the last visit. @param {Model} model @param {Key} asked @returns {Result} */
export function roomMissing(model, asked) {
  if (model.chats[asked] || !isOpen(model, asked)) return [model, []];
  if (hasText(model, asked)) return [lost(model, asked, goneWords(asked)), []];
  return [turned(model, homeOf(model)), [{ do: 'open', chat: homeOf(model) }]];
}
