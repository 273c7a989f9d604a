// @ts-check
/** The reader's own settings of a conversation: star, notifications, leaving. */

import { h } from '../preact.js';
import { chatOf, isJoined, isMuted } from '../state/model.js';
import { GENERAL } from '../state/conversation.js';
import { leave } from '../rooms/room-commands.js';
import { needsAdding } from '../accounts/limited.js';
/** @import { Key } from '../state/conversation.js' */

/** Returns buttons for a conversation. @param {Key} key @param {import('../state/model.js').Model} model */
export function listButtons(key, model, actions) {
  const chat = chatOf(model, key);
  const act = (type, more) => () => {
    actions.dialog(null);
    actions.dispatch({ type, chat: key, ...more });
  };
  const place = chat.kind === 'room' ? '' : ' conversation';
  const muted = isMuted(model, chat);
  const returns = chat.kind === 'room' ? 'Mentions of your name still reach you' : 'It comes back with the next message';
  const isFinal = needsAdding(model, chat);
  const membership = isJoined(model, chat)
    ? h('button', { title: isFinal ? undefined : returns, onClick: () => { actions.dialog(null); leave(chat, actions, model); } }, isFinal ? 'Leave …' : 'Leave' + place)
    : h('button', { onClick: act('join') }, 'Join');
  if (chat.archived) return [isFinal && membership];
  return [
    model.personal && h('button', { onClick: act('star', { starred: !chat.starred }) }, chat.starred ? 'Unstar' : 'Star'),
    model.personal && h('button', { onClick: () => actions.dialog({ kind: 'levels', chat: key }) }, 'Notifications …'),
    h('button', { onClick: act('mute', { muted: !muted }), title: 'Only mentions of you and replies to you stand out' }, (muted ? 'Unmute' : 'Mute') + place),
    (key !== GENERAL || isFinal) && membership,
    model.me && h('button', { onClick: act('mark-read', { threads: true }) }, 'Mark as read'),
  ];
}
