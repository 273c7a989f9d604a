// @ts-check
/** Dialogs about one message. They name its conversation, because another one may be opened meanwhile. */

import { h } from '../preact.js';
import { Viewer } from '../files/viewer.js';
import { EmojiPicker } from '../emoji/emoji-picker.js';
import { Remote, field, form } from '../page/forms.js';
import { shownName } from '../accounts/directory.js';
import { chatOf } from '../state/model.js';
import { linesIn } from '../state/panes.js';
import { clean, firstLines, momentOf } from './text.js';
import { conversationOf } from '../state/conversation.js';
import { api } from '../api/calls.js';
import { newId } from '../composer/outbox.js';

/** @param {string} text */
const beginning = (text) => h('blockquote', null, firstLines(clean(text)).slice(0, 200));

/** @type {Record<string, (props: any) => any>} */
export const MESSAGE_DIALOGS = {
  'delete-message': ({ actions, chat, line }) =>
    form({ title: 'Delete this message?', done: 'Delete', submit: () => { actions.remove(chat, line.id); actions.dialog(null); } }, beginning(line.text),
      line.files?.length > 0 && h('p', null, 'Its files will be deleted too.')),

  picture: (props) => h(Viewer, props),

  report: ({ actions, chat, line, ...state }) =>
    form({ title: 'Report this message', done: 'Send to the moderators', submit: ({ reason }) => actions.submit(api.report(newId(Date.now()), { room: conversationOf(chat).name, message: line.id, reason: reason || undefined })), ...state },
      beginning(line.text),
      field('What is wrong with it?', { name: 'reason', required: false, maxLength: 256, autocomplete: 'off', autofocus: true })),

  react: ({ actions, chat, line }) => h(EmojiPicker, { title: 'React', actions, choose: (emoji) => actions.react(line, emoji, chat) }),

  emoji: ({ actions, choose }) => h(EmojiPicker, { title: 'Emoji', actions, choose }),

  /** Who has reacted. */
  reactions: ({ actions, model, chat, id }) => {
    const line = linesIn(model, chat).find((other) => other.id === id);
    const all = Object.entries(line?.reactions ?? {});
    return [
      h('h2', null, 'Reactions'),
      h('ul', { class: 'rows' }, all.map(([emoji, names]) => h('li', { key: emoji },
        h('span', null, emoji, ' ', names.map((name) => shownName(model, name)).join(', ')),
        actions.member() && !chatOf(model, chat).archived && h('button', { onClick: () => actions.react(line, emoji, chat) }, names.includes(model.me.name) ? 'Remove mine' : 'Me, too')))),
      all.length === 0 && h('p', { class: 'faint' }, 'None any more.'),
    ];
  },

  /** Earlier texts, for the author and moderators. */
  versions: ({ actions, model, chat, line }) => [
    h('h2', null, 'Earlier texts'),
    h(Remote, {
      model, actions,
      call: api.versions(chat, line.id),
      show: ({ versions }) => h('ol', { class: 'versions' }, versions.map((/** @type {{text: string, at: string}} */ { text, at }) =>
        h('li', { key: at }, h('small', null, momentOf(at)), h('blockquote', null, clean(text))))),
    }),
  ],
};
