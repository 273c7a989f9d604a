// @ts-check
/**
 * Joining, leaving, stars and levels. The page shows a change at once, and the next counts from a node correct it if it
 * has failed. Muting and leaving are kept in this browser until a node has stored them; for guests, they stay there.
 * Pure.
 *
 * @import { Call } from '../api/calls.js'
 * @import { Key } from '../state/conversation.js'
 * @import { ChatState, Model } from '../state/model.js'
 * @import { Result } from '../app/update.js'
 */

import { api } from '../api/calls.js';
import { unreadSets } from '../reading/unread.js';
import { GENERAL, conversationOf } from '../state/conversation.js';
import { chatOf, defaultLevel, isFollowed, isMuted, withChat, withoutLines } from '../state/model.js';
import { needsAdding } from '../accounts/limited.js';

/** @param {Result} result @param {Key} key @param {Partial<ChatState>} change @param {Call} call @param {string} [local] @returns {Result} */
function saved([model, commands], key, change, call, local) {
  const { saving, conversationId } = chatOf(model, key);
  const prefer = { do: 'prefer', chat: key, conversationId, call, local };
  return [withChat(model, key, { ...change, saving: saving + 1 }), [...commands, prefer]];
}

/** @param {Model} model @param {'muted' | 'closed'} part @param {Key} key @returns {Model} */
export const withoutLocal = (model, part, key) =>
  model[part][key]
    ? { ...model, [part]: Object.fromEntries(Object.entries(model[part]).filter(([other]) => other !== key)) }
    : model;

/** A direct conversation that was left returns with its next message. @param {Model} model @param {Key} key @param {number} index of a message */
export const withReturned = (model, key, index) =>
  conversationOf(key).kind === 'direct' && index > Number(model.closed[key])
    ? withoutLocal(model, 'closed', key)
    : model;

/** Moves what was muted or left in this browser to the account. @param {Result} result @returns {Result} */
export function withLocalSaved(result) {
  const [model] = result;
  let next = result;
  for (const chat of model.personal ? Object.values(model.chats) : []) {
    const { key } = chat;
    // The message may have arrived while the page was closed.
    if (model.closed[key] !== true) next = [withReturned(next[0], key, chat.lastMessage ?? 0), next[1]];
    if (chat.saving || chat.gone || chat.archived) continue;
    const level = chat.level === 'nothing' ? chat.level : 'muted';
    if (model.muted[key]) next = saved(next, key, { level }, api.setLevel(key, level), 'muted');
    if (!model.closed[key] || chat.kind !== 'room' || key === GENERAL) continue;
    const left = { joined: false, starred: false, ...unreadSets([], chat.mentionItems) };
    // Leaving a private room would end the access to it, which hiding it never did.
    next = needsAdding(model, chat)
      ? saved(next, key, { level }, api.setLevel(key, level), 'closed')
      : saved(next, key, left, api.setJoined(chat.name, false), 'closed');
  }
  return next;
}

/** Puts a room on the reader's list. @param {Model} before @param {Key} key @returns {Result} */
export function joined(before, key) {
  const model = withoutLocal(before, 'closed', key);
  const chat = chatOf(model, key);
  if (chat.joined !== false) return [model, []];
  const current = isFollowed(model, chat) ? model : withChat(model, key, withoutLines(chat));
  return saved([current, []], key, { joined: true, joining: true, ownJoin: undefined }, api.setJoined(chat.name, true));
}

/** @param {Model} model @param {Key} key @param {string} level */
const withLevel = (model, key, level) =>
  saved([withoutLocal(model, 'muted', key), []], key, { level }, api.setLevel(key, level));

/** @type {Record<string, (model: Model, message: any) => Model | Result>} */
export const PREFERENCES = {
  join: (model, { chat }) => joined(model, chat),

  /** Only the reader's own rooms have stars. */
  star: (model, { chat, starred }) =>
    saved(starred ? joined(model, chat) : [model, []], chat, { starred }, api.setStar(chat, starred)),

  level: (model, { chat, level }) => withLevel(model, chat, level),

  mute(model, { chat, muted }) {
    if (muted) return withLocalSaved([{ ...model, muted: { ...model.muted, [chat]: true } }, []]);
    const known = chatOf(model, chat);
    if (model.personal && isMuted(model, known)) return withLevel(model, chat, defaultLevel(known));
    return withoutLocal(model, 'muted', chat);
  },

  /** A node has answered a change. Meanwhile, the name may have passed to another room. */
  preferred(model, { chat: asked, conversationId = -1, index = 0, local }) {
    const chat =
      Object.values(model.chats).find((one) => !one.gone && one.conversationId === conversationId)?.key ?? asked;
    const known = model.chats[chat];
    const next = local ? withoutLocal(model, local, chat) : model;
    if (!known) return next;
    const done = withChat(next, chat, {
      saving: Math.max(0, known.saving - 1),
      joining: known.joining && known.saving > 1,
      ...(known.joining && { ownJoin: index }),
    });
    // Something may have waited for this answer.
    return index ? withLocalSaved([done, []]) : done;
  },

  pause: (model, { until }) => [model, [{ do: 'pause', until }]],
};
