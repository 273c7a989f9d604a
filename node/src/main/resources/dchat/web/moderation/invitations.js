// @ts-check
/** Invitations: making, listing and revoking them. */

import { h } from '../preact.js';
import { Pages, choice, form, readFrom, submitTo } from '../page/forms.js';
import { dayIn, timeOf } from '../messages/text.js';
import { api } from '../api/calls.js';
import { linkOf } from './moderation-actions.js';

const FIRST = api.invitations({ limit: 20 });

/** @typedef {{code: string, link?: string, by: string, uses: number, expiresAt: string}} Invitation */

/** @param {{model: import('../state/model.js').Model, actions: any}} props */
export const Invitations = ({ model, actions }) => {
  const refresh = () => readFrom(model, FIRST).forEach(actions.read);
  const revocable = model.data[FIRST.path]?.invitations?.length > 1;
  return [
    h('form', { class: 'add', onSubmit: submitTo((given) => actions.invite(given).then(refresh)) },
      choice('For', 'uses', [['1', 'one person'], ['10', '10 people'], ['100', '100 people']]),
      choice('Valid', 'expires', [['1d', 'a day'], ['7d', 'a week'], ['30d', 'a month']]),
      h('button', { class: 'main' }, 'Invite')),
    h(Pages, { model, actions, call: FIRST,
      next: ({ prev }) => prev && api.invitations({ limit: 20, before: prev }),
      show: ({ invitations }) => invitations.length
        ? h('ul', { class: 'rows' }, invitations.map((/** @type {Invitation} */ one) => h('li', { key: one.code },
            h('span', null, h('code', null, one.code), h('small', null, ` by ${one.by}, ${one.uses} left, until ${dayIn(one.expiresAt, model.now)}, ${timeOf(one.expiresAt)}`)),
            h('button', { onClick: () => actions.dialog({ kind: 'invited', link: linkOf(one) }) }, 'Link'),
            h('button', { onClick: () => actions.change(api.revokeInvitation(one.code), ...readFrom(model, FIRST)) }, 'Revoke'))))
        : h('p', { class: 'faint' }, 'None.') }),
    revocable && h('button', { class: 'danger', onClick: () => actions.dialog({ kind: 'revoke-invitations' }) }, 'Revoke all …'),
  ];
};

export const INVITATION_DIALOGS = {
  /** @param {any} props */
  'revoke-invitations': ({ actions, model, ...state }) =>
    form({ title: 'Revoke all invitations?', done: 'Revoke all', ...state, submit: async () => {
      const { ok, data: done } = await actions.change(api.revokeInvitations(), ...readFrom(model, FIRST));
      if (ok) actions.set({ dialog: null, notice: `${done.revoked} ${done.revoked === 1 ? 'invitation is' : 'invitations are'} no longer valid.` });
    } },
      h('p', null, 'Nobody can register with them any more. Accounts that exist already stay.')),
};
