// @ts-check
/**
 * Limited accounts see only the rooms that they were added to. On screen, they are called external. Pure.
 *
 * @import { Chat, Model } from '../state/model.js'
 */

import { GENERAL, directKey } from '../state/conversation.js';
import { POLICY, everybody, personOf, shownName } from './directory.js';

const MAX_NAMES = 3;

/** Whether an account is limited, by default the reader's. @param {Model} model */
export const isLimited = (model, name = model.me?.token ? model.me.name : '') =>
  Boolean(personOf(model, name)?.limited);

/** Whether the reader can't come back after leaving. @param {Model} model @param {Chat} chat */
export const needsAdding = (model, chat) => chat.private || (chat.kind === 'room' && isLimited(model));

/** Returns where the reader goes from a conversation: #general, or else whatever they have. @param {Model} model */
export function homeOf({ chats, me, started, copiedAt }, left = '') {
  if (!me?.token || !(started || copiedAt) || (chats[GENERAL] && !chats[GENERAL].gone)) return GENERAL;
  const usable = Object.values(chats).filter(({ key, gone, archived }) => key !== left && !gone && !archived);
  return (usable.find(({ kind }) => kind === 'room') ?? usable[0])?.key ?? directKey(me.name);
}

/** Returns the other active limited accounts in a conversation. @param {Model} model @param {Chat} chat */
export const externalsIn = (model, chat) =>
  everybody(model)
    .filter(({ name, limited, deactivated }) => limited && !deactivated && name !== model.me?.name)
    .filter(({ name, conversationIds }) =>
      chat.kind === 'room' ? conversationIds?.includes(chat.conversationId ?? -1) : chat.people.includes(name),
    );

/** Whether an account is limited and can't read a conversation. @param {Model} model @param {string} name @param {Chat} chat */
export const isOutside = (model, name, chat) =>
  isLimited(model, name) && !externalsIn(model, chat).some((one) => one.name === name);

/** Whether the reader may add and remove limited accounts in rooms that they don't moderate. @param {Model} model */
export const managesExternals = (model) => !isLimited(model) && model.data[POLICY]?.['limited.add'] === 'members';

/** Says who added a limited account to a room, if that is known. @param {Model} model @param {string} name @param {Chat} chat */
export function addedWords(model, name, chat) {
  const added = personOf(model, name)?.added?.find(({ conversationId }) => conversationId === chat.conversationId);
  return added && chat.kind === 'room' ? ` (added by ${shownName(model, added.by)})` : '';
}

/** Returns the note above the input, or an empty string. @param {Model} model @param {Chat} chat */
export function externalWords(model, chat) {
  const hasRoom = Object.values(model.chats).some(({ kind, gone }) => kind === 'room' && !gone);
  if (model.started && isLimited(model) && !hasRoom) return 'You aren’t in any room. Ask your contact here to add you.';
  const names = externalsIn(model, chat).map(({ name }) => shownName(model, name) + addedWords(model, name, chat));
  if (!names.length || chat.gone) return '';
  const others = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '';
  return `External ${names.length > 1 ? 'members' : 'member'} here: ${names.slice(0, MAX_NAMES).join(', ')}${others}`;
}

/** Returns the limited accounts among typed names. @param {import('./directory.js').Person[]} people @param {string[]} names */
export const externalsAmong = (people, names) =>
  people.filter(({ name, limited }) => limited && names.some((typed) => typed.toLowerCase() === name.toLowerCase()));
