// @ts-check
/** The questions before a limited account enters a room. */

import { h } from '../preact.js';
import { api } from '../api/calls.js';
import { form } from '../page/forms.js';
import { roomKey } from '../state/conversation.js';
import { chatOf } from '../state/model.js';
import { PEOPLE } from './directory.js';
import { externalWords, isLimited } from './limited.js';

/** Includes the account, because two customers may have similar names. @param {import('./directory.js').Person} person */
const fullName = ({ name, displayName }) => (displayName ? `${displayName} (@${name})` : `@${name}`);

/** @type {Record<string, (props: any) => any>} */
export const EXTERNAL_DIALOGS = {
  'add-external': ({ actions, model, room, names, externals, ...state }) =>
    form(
      {
        title: `Add ${externals.length > 1 ? 'external people' : 'an external person'} to #${room}?`,
        done: 'Add and share the history',
        careful: true,
        submit: () => actions.addPeople(room, names, true),
        ...state,
      },
      h(
        'p',
        null,
        h('b', null, externals.map(fullName).join(', ')),
        ` will be able to read #${room}, including its earlier messages and files.`,
      ),
      h('p', { class: 'faint' }, externalWords(model, chatOf(model, roomKey(room)))),
    ),

  'accept-invitation'({ actions, model, invitation, ...state }) {
    const submit = () => actions.submit(api.acceptInvitation(invitation));
    const register = () => actions.dialog({ kind: 'register', invitation });
    const who = h('p', null, `You are signed in as @${model.me?.name}.`);
    return [
      model.data[PEOPLE] && !isLimited(model)
        ? [h('h2', null, 'You already have an account'), who]
        : form({ title: 'Accept this invitation?', done: 'Join its rooms', submit, ...state }, who),
      h('p', null, 'Not you? ', h('button', { onClick: register }, 'Create an account')),
    ];
  },
};
