// @ts-check
/**
 * The list of saved messages.
 *
 * @typedef {{model: import('../state/model.js').Model, actions: Actions}} Props
 */

import { kindOf } from '../accounts/directory.js';
import { h } from '../preact.js';
import { nameTag } from '../accounts/faces.js';
import { api } from '../api/calls.js';
import { Remote } from '../page/forms.js';
import { whenWords } from '../reminders/remind.js';
import { placeOf } from '../search/hit.js';
import { conversationOf, keyIn } from '../state/conversation.js';
import { dayWords, momentOf, oneLine, timeOf } from './text.js';
/** @import { Actions } from '../app/actions.js' */

/** @param {Props} props */
export function SavedPanel({ model, actions }) {
  if (!model.me?.token) return h('div', { class: 'faint' }, 'Sign in to save messages for later.');
  // A saved message may be edited or deleted.
  const revision = Object.values(model.chats).reduce((sum, chat) => sum + (chat.revision ?? 0), 0);
  const show = (/** @type {{messages: any[]}} */ { messages }) =>
    messages.length
      ? h(
          'ol',
          { class: 'saved-list' },
          messages.map((message) => h(Entry, { key: message.index, message, model, actions })),
        )
      : h(
          'p',
          { class: 'faint' },
          'Nothing is saved. Point at a message or tap it, and choose More > Save for later. Only you see this list.',
        );
  return h('div', null, h(Remote, { model, actions, call: api.saved(), revision, show }));
}

/** @param {Props & {message: any}} props */
function Entry({ message, model, actions }) {
  const chat = conversationOf(keyIn(message, model.me?.name));
  const { at, from, user, id, text, remindAt } = message;
  const remove = () => actions.change(api.setSaved(chat.key, id, false), api.saved());
  const remind = () => actions.dialog({ kind: 'remind', chat: chat.key, line: message });
  return h(
    'li',
    null,
    h(
      'button',
      { class: 'hit', onClick: () => actions.jump(message) },
      h('span', { class: 'place' }, nameTag(model, from ?? user, kindOf(model, message)), placeOf(message, model)),
      h('span', { class: 'what', dir: 'auto' }, oneLine(text)),
      h('small', { title: momentOf(at) }, `${dayWords(at, model.now)}, ${timeOf(at)}`),
    ),
    h(
      'button',
      { class: 'quiet', title: 'Remove from Saved', 'aria-label': 'Remove from Saved', onClick: remove },
      '×',
    ),
    h(
      'button',
      { class: remindAt ? 'quiet remind set' : 'quiet remind', onClick: remind },
      remindAt ? `Reminder: ${whenWords(remindAt, model.now)}` : 'Remind me',
    ),
  );
}
