// @ts-check
/** What the reader has muted or taken off the list. Kept in this browser. */

import { h } from '../preact.js';
import { chatOf } from '../state/model.js';
import { GENERAL } from '../state/conversation.js';
/** @import { Key } from '../state/conversation.js' */

/** Returns buttons for a conversation. @param {Key} key @param {import('../state/model.js').Model} model */
export function listButtons(key, model, actions) {
  const chat = chatOf(model, key);
  const act = (type, more) => () => {
    actions.dialog(null);
    actions.dispatch({ type, chat: key, ...more });
  };
  const place = chat.kind === 'room' ? '' : ' conversation';
  return [
    h('button', { onClick: act('mute', { muted: !model.muted[key] }), title: 'No notifications from this conversation' }, (model.muted[key] ? 'Unmute' : 'Mute') + place),
    key !== GENERAL && !chat.archived &&
      h('button', { onClick: act('close'), title: 'It comes back when someone mentions you there' }, chat.kind === 'room' ? 'Hide' : 'Close' + place),
    chat.private && h('button', { onClick: () => actions.dialog({ kind: 'leave-room', room: chat.name }) }, 'Leave …'),
  ];
}
