// @ts-check
/**
 * The order of the reader's conversations. Pure.
 *
 * @import { Key } from '../state/conversation.js'
 * @import { Chat, Model } from '../state/model.js'
 */

import { postponedIn } from '../reading/places.js';
import { hasSkipped, hasUnreadFarBelow } from '../reading/screen.js';
import { chatOf, conversations, isBold, numberOf } from '../state/model.js';
import { chatOfDraft, isOpen } from '../state/panes.js';
import { viewOf } from '../threads/replies.js';
import { presentKey } from './renaming.js';

/** Older direct conversations would push the rooms off the screen. */
const RECENT_DIRECTS = 5;

/** "For you" has nothing that folding would hide. */
export const FOLDABLE = ['starred', 'directs', 'rooms'];

/** Returns the sections of the sidebar, and how many older direct conversations it leaves out. @param {Model} model */
export function sections(model) {
  const { rooms, directs } = conversations(model);
  const main = model.pane;
  // The open one stays, so that the list doesn't move under the pointer.
  const isCalling = (/** @type {Chat} */ chat) => (chat.key === main.chat ? main.called : numberOf(model, chat) > 0);
  const all = [...directs, ...rooms];
  const plain = all.filter((chat) => !chat.starred);
  const talks = plain.filter((chat) => chat.kind === 'direct');
  const stays = (/** @type {Chat} */ chat) =>
    isCalling(chat) || isBold(model, chat) || isOpen(model, chat.key) || hasUnsent(model, chat.key);
  /** @param {string} section @param {Chat[]} chats */
  const fold = (section, chats) => (model.folded.includes(section) ? chats.filter(stays) : chats);
  const shown = talks.filter((chat, at) => model.allDirects || at < RECENT_DIRECTS || stays(chat));
  const starred = all.filter((chat) => chat.starred).sort((a, b) => a.key.localeCompare(b.key));
  const plainRooms = plain.filter((chat) => chat.kind === 'room');
  return {
    calling: model.listFits ? [] : all.filter(isCalling),
    hasStarred: starred.length > 0,
    starred: fold('starred', starred),
    directs: fold('directs', shown),
    rooms: fold('rooms', plainRooms),
    added: /** @type {Chat[]} */ ([]),
    omitted: model.folded.includes('directs') ? 0 : talks.length - shown.length,
  };
}

/**
 * Returns earlier sections with current contents. Conversations that they lack go below all rows, so that none moves.
 *
 * @param {Model} model @param {ReturnType<typeof sections>} before
 */
export function heldSections(model, before) {
  const lists = [before.calling, before.starred, before.directs, before.rooms, before.added];
  const current = lists.map((chats) => chats.flatMap(({ key }) => model.chats[presentKey(model, key)] ?? []));
  const [calling, starred, directs, rooms, added] = current;
  const listed = new Set(current.flat());
  added.push(...inOrder(model).filter((chat) => !listed.has(chat)));
  return { ...before, calling, starred, directs, rooms, added };
}

/** @param {Model} model @param {Key} key */
const hasUnsent = (model, key) =>
  Object.keys(model.drafts).some((draft) => chatOfDraft(draft) === key) ||
  model.outbox.some((line) => line.chat === key);

/** Returns the conversations from the top of the sidebar to its bottom. @param {Model} model */
export function inOrder(model) {
  const { calling, starred, directs, rooms } = sections(model);
  return [...new Set([...calling, ...starred, ...directs, ...rooms])];
}

/** Returns the others, beginning below (1) or above (-1) the open conversation. @param {Model} model @param {number} step */
export function following(model, step) {
  const all = step > 0 ? inOrder(model) : inOrder(model).reverse();
  const at = all.findIndex((chat) => chat.key === model.pane.chat);
  return [...all.slice(at + 1), ...all.slice(0, Math.max(at, 0))];
}

/** Returns the panes on the screen, except those that were marked as unread. @param {Model} model */
export function panesToRead(model) {
  const { thread } = model.pane;
  const main = { chat: chatOf(model, model.pane.chat), pane: model.pane };
  return [thread ? viewOf(model, thread) : [], thread?.covers ? [] : main].flat().filter(({ pane }) => !pane.held);
}

/** Returns the id of an open pane that has unseen messages above its screen, or far below it. @param {Model} model */
export const unseenAbove = (model) =>
  panesToRead(model).find(({ chat, pane }) =>
    pane.overlooked ? !pane.overlooked.isKnown : hasSkipped(model, chat, pane) || hasUnreadFarBelow(chat, pane),
  )?.pane.id;

/** Returns the next conversation with a number, or else one that was left for a mention, or the next bold one. @param {Model} model @returns {Chat | undefined} */
export function nextUnread(model, step = 1) {
  const others = following(model, step);
  return (
    others.find((chat) => numberOf(model, chat) > 0) ??
    Object.values(model.chats).find((chat) => !isOpen(model, chat.key) && postponedIn(model, chat.key)) ??
    others.find((chat) => isBold(model, chat))
  );
}

/** Returns the likeliest places to go: those with a number, the last visited, and other unread ones. @param {Model} model */
export function likeliest(model) {
  const others = inOrder({ ...model, folded: [] }).filter((chat) => chat.key !== model.pane.chat);
  const visited = others.filter((chat) => chat.visit).sort((a, b) => (b.visit ?? 0) - (a.visit ?? 0));
  const calling = others.filter((chat) => numberOf(model, chat) > 0);
  const unread = others.filter((chat) => isBold(model, chat));
  return [...new Set([...calling, ...visited.slice(0, 3), ...unread, ...visited, ...others])];
}
