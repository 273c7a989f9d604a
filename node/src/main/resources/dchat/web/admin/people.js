// @ts-check
/**
 * The list of all accounts.
 *
 * @import { Model, Props } from './parts.js'
 * @typedef {import('../accounts/people.js').Account & {deactivated?: boolean, twoFactor?: boolean, limited?: boolean}} Account
 * @typedef {{name: string, identity: string, status: string, reason?: string, confirmedAt?: string}} SsoLink
 */

import { Component, h } from '../preact.js';
import { POLICY } from '../accounts/directory.js';
import { faceOf, nameWithAccount } from '../accounts/faces.js';
import { lastUse } from '../accounts/people.js';
import { adminApi } from '../api/admin-calls.js';
import { api } from '../api/calls.js';
import { isOwner, link, list, loaded, paged, searchField, tag } from './parts.js';

/** @param {Account} account */
export const accountTags = ({ role, deactivated, twoFactor, restrictions }) => [
  role !== 'member' && tag(role),
  twoFactor && tag('two-factor'),
  deactivated && tag('deactivated', true),
  [
    ...new Set(
      restrictions.map(({ kind, room }) => (kind === 'ban' ? 'banned' : 'muted') + (room ? ` in #${room}` : '')),
    ),
  ].map((words) => tag(words, true)),
];

/** The dialog that deletes an account and keeps its messages. @param {string} name */
export const deletion = (name) => ({
  kind: 'confirm',
  question: {
    title: `Delete the account ${name}?`,
    words:
      'It is signed out, and leaves its groups and private rooms. Its messages stay, marked as coming from a deleted account. For 30 days, an owner can bring it back with a reset code.',
    done: 'Delete the account',
  },
  call: adminApi.deleteAccount(name, 'keep'),
});

/** Reads the links to the provider for `ssoLinkOf`, and shows nothing. @param {Props} props */
export const SsoLinks = (props) =>
  'sso.name' in (props.model.data[POLICY] ?? {})
    ? h(
        'div',
        { hidden: true },
        loaded(props, adminApi.ssoLinks(), () => null),
      )
    : null;

/** @param {SsoLink} sso */
function ssoTag({ status, reason }) {
  if (status === 'refused') return tag('refused by the provider', true);
  if (status !== 'confirmed') return tag('not confirmed by the provider', true);
  return reason ? tag('groups not confirmed', true) : tag('single sign-on');
}

/** Returns how an account is linked to the provider, once that was read. @param {Model} model @param {string} name @returns {SsoLink | undefined} */
export const ssoLinkOf = (model, name) =>
  model.data[adminApi.ssoLinks().path]?.links?.find((/** @type {SsoLink} */ one) => one.name === name);

/** @extends {Component<Props, {search: string, role: string}>} */
export class People extends Component {
  state = { search: '', role: '' };

  /** @param {Account} account */
  entry(account) {
    const { model, actions } = this.props;
    const { name } = account;
    const sso = ssoLinkOf(model, name);
    return h(
      'li',
      { key: name },
      link(`people/${name}`, [
        faceOf(model, name, true, actions),
        h('span', { class: 'about' }, nameWithAccount(model, name), accountTags(account), sso && ssoTag(sso)),
        h('small', null, lastUse(account, model.now)),
      ]),
    );
  }

  render() {
    const wanted = { limit: 50, search: this.state.search.replace(/^@/, ''), role: this.state.role };
    return [
      h(
        'div',
        { class: 'filters' },
        searchField('Find a person', (search) => this.setState({ search })),
        h(
          'select',
          { 'aria-label': 'Role', onChange: (/** @type {any} */ event) => this.setState({ role: event.target.value }) },
          h('option', { value: '' }, 'all roles'),
          ['owner', 'moderator', 'member', 'bot'].map((role) => h('option', { key: role, value: role }, `${role}s`)),
        ),
        link('invitations', 'Invite people', { class: 'action' }),
      ),
      isOwner(this.props.model) && h(SsoLinks, this.props),
      paged(
        this.props,
        api.accounts(wanted),
        ({ next }) => next && api.accounts({ ...wanted, after: next }),
        (/** @type {{accounts?: Account[]}} */ { accounts = [] }) =>
          list(
            accounts.map((account) => this.entry(account)),
            'Nobody was found.',
          ),
      ),
    ];
  }
}
