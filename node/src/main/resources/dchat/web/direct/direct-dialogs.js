// @ts-check
/**
 * Dialogs about direct conversations: starting one, and a group's participants.
 *
 * @typedef {{model: import('../state/model.js').Model, actions: Actions}} Props
 */

import { h } from '../preact.js';
import { MAX_PARTICIPANTS, directWith, isGroup } from '../state/conversation.js';
import { nameWithAccount } from '../accounts/faces.js';
import { PeoplePicker } from '../accounts/people-picker.js';
import { listButtons } from '../page/listing.js';
/** @import { Actions } from '../app/actions.js' */

/** @type {Record<string, (props: any) => any>} */
export const DIRECT_DIALOGS = {
  'new-direct': (props) => h(NewDirect, props),
  group: Group,
};

/** @param {Props & {chat: import('../state/conversation.js').Direct}} props */
function Group({ model, actions, chat }) {
  const me = model.me?.name ?? '';
  const about = (/** @type {string} */ name) =>
    h(
      'button',
      { onClick: () => actions.dialog({ kind: 'person', name, member: true }), 'aria-label': `About ${name}` },
      'About',
    );
  const addPeople = () => actions.dialog({ kind: 'new-direct', people: isGroup(chat) ? chat.people : [] });
  return [
    h('h2', null, isGroup(chat) ? 'In this conversation' : 'Notes to yourself'),
    h(
      'ul',
      { class: 'rows' },
      [...new Set([...chat.people, me])].map((name) =>
        h('li', { key: name }, nameWithAccount(model, name), name === me ? h('small', null, 'you') : about(name)),
      ),
    ),
    h(
      'p',
      { class: 'buttons more' },
      listButtons(chat.key, model, actions),
      isGroup(chat) && h('button', { onClick: addPeople }, 'Start one with other people …'),
    ),
  ];
}

/** @param {Props & {people?: string[]}} props */
const NewDirect = ({ model, actions, people }) =>
  h(PeoplePicker, {
    model,
    actions,
    people,
    title: 'New direct message',
    hint: `Choose up to ${MAX_PARTICIPANTS - 1} people, or yourself for notes.`,
    limit: {
      others: MAX_PARTICIPANTS - 1,
      words: `A conversation has at most ${MAX_PARTICIPANTS} people, you included. For more, create a private room.`,
    },
    done: 'Start',
    submit(chosen) {
      actions.dialog(null);
      actions.open(directWith(chosen, model.me?.name));
    },
  });
