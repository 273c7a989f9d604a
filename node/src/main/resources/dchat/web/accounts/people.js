// @ts-check
/** The list of all accounts, and the dialog about one person. */

import { Component, h } from '../preact.js';
import { knownAccounts, personOf, pictureOf, statusOf } from './directory.js';
import { faceOf, nameWithAccount, statusWords } from './faces.js';
import { PeoplePicker } from './people-picker.js';
import { Eagerly, Pages, Remote, advanced, choice, field, form, readFrom } from '../page/forms.js';
import { listButtons } from '../page/listing.js';
import { chatOf, isModerator } from '../state/model.js';
import { consequences } from '../moderation/consequences.js';
import { restrictionWords, subjectOf } from '../moderation/restrictions.js';
import { dayIn, momentOf } from '../messages/text.js';
import { directKey, roomKey } from '../state/conversation.js';
import { Groups } from '../moderation/groups.js';
import { LocalTime } from '../notifications/quiet-dialog.js';
import { api } from '../api/calls.js';

const ROLES = ['owner', 'moderator', 'bot', 'member'];

/**
 * @typedef {{name: string, role: string, online: boolean, idle?: boolean, lastUsed: string | null, createdAt: string, restrictions: Restriction[]}} Account
 * @typedef {{id: string, kind: string, account?: string, guest?: string, address?: string, room?: string, until?: string, reason?: string}} Restriction
 */

/** @param {Account} account @param {number} now */
export const lastUse = ({ online, idle, lastUsed }, now) => (idle ? 'idle' : online ? 'here now' : lastUsed ? `last here ${dayIn(lastUsed, now)}` : 'signed out');

/** What has to be read again after a change to a person. @param {import('../state/model.js').Model} model */
const shown = (model) => readFrom(model, api.accounts(), api.restrictions());

/** @extends {Component<{model: import('../state/model.js').Model, actions: any}, {prefix: string, role: string}>} */
export class Everyone extends Component {
  constructor() {
    super();
    this.state = { prefix: '', role: '' };
  }

  /** @param {{model: import('../state/model.js').Model, actions: any}} props @param {{prefix: string, role: string}} state */
  render({ model, actions }, { prefix, role }) {
    const wanted = { limit: 50, search: prefix, role };
    return h('section', { class: 'everyone' },
      h('h3', null, 'All accounts'),
      h('div', { class: 'add' },
        h('input', { type: 'search', 'aria-label': 'First letters of a name', placeholder: 'Name', autocomplete: 'off',
          onInput: (/** @type {any} */ event) => this.setState({ prefix: event.target.value.trim().slice(0, 64) }) }),
        h('select', { 'aria-label': 'Role', onChange: (/** @type {any} */ event) => this.setState({ role: event.target.value }) },
          h('option', { value: '' }, 'all roles'), ROLES.map((one) => h('option', { key: one, value: one }, `${one}s`)))),
      h(Pages, { key: `${role} ${prefix}`, model, actions, call: api.accounts(wanted),
        next: ({ next }) => next && api.accounts({ ...wanted, after: next }),
        show: ({ accounts }) => accounts?.length
          ? h('ul', null, accounts.map((/** @type {Account} */ account) => h('li', { key: account.name }, entry(account, model, actions))))
          : h('p', { class: 'faint' }, 'Nobody.') }));
  }
}

/** @param {Account} account @param {import('../state/model.js').Model} model @param {any} actions */
const entry = (account, model, actions) =>
  h('button', { onClick: () => actions.dialog({ kind: 'person', name: account.name, member: true }) },
    faceOf(model, account.name, true, actions),
    nameWithAccount(model, account.name),
    h('small', null, [
      account.role !== 'member' && account.role,
      ...new Set(account.restrictions.map(({ kind, room }) => (kind === 'ban' ? 'banned' : 'muted') + (room ? ` in #${room}` : ''))),
      lastUse(account, model.now),
    ].filter(Boolean).join(', ')));

/** The bans and mutes of one person. @param {{all: Restriction[], model: import('../state/model.js').Model, actions: any}} props */
const Restrictions = ({ all, model, actions }) =>
  h('ul', { class: 'rows' }, all.map((one) => h('li', { key: one.id },
    h('span', null, h('b', null, one.account ?? (one.guest && `~${one.guest}`) ?? one.address), ` ${one.kind === 'ban' ? 'banned' : 'muted'}${one.room ? ` in #${one.room}` : ''}`,
      h('small', null, ` ${one.until ? `until ${momentOf(one.until)}` : 'permanently'} ${one.reason ?? ''}`)),
    h('button', { onClick: () => actions.change(api.lift(one.id), ...shown(model)) }, 'Lift'))));

/** A person, with more for moderators. */
export const PERSON_DIALOG = {
  /** @param {any} props */
  person: ({ actions, model, name, member, authorKind = member, ...state }) => [
    h('div', { class: 'with-face' },
      faceOf(model, name, member, actions, true),
      h('h2', null, nameWithAccount(model, name, authorKind))),
    member && h(Status, { name, model }),
    member && model.personal && h(LocalTime, { name, model, actions }),
    !member && h(WithoutAccount, { name, authorKind, model, actions }),
    member && model.me?.token && name !== model.me.name && h('p', { class: 'buttons' },
      actions.current() !== directKey(name) &&
        h('button', { class: 'main', autofocus: true, onClick: () => { actions.dialog(null); actions.open(directKey(name)); } }, `Write to ${personOf(model, name)?.displayName ?? name}`),
      model.chats[directKey(name)] && listButtons(directKey(name), model, actions)),
    member && model.me?.token && name === model.me.name && [
      h('p', { class: 'faint' }, 'This is you.'),
      h('p', { class: 'buttons' },
        h('button', { onClick: () => actions.dialog({ kind: 'account' }) }, 'Edit your profile'),
        h('button', { onClick: () => { actions.dialog(null); actions.open(directKey(name)); } }, 'Write a note to yourself')),
    ],
    isModerator(model) && authorKind !== 'gone' && !(member && name === model.me?.name) && h(ForModerators, { key: name, actions, model, name, member, state }),
  ],

  /** A mention has lost the account's capitals, and may name a group. @param {any} props @returns {any} */
  mention({ name, ...props }) {
    const profileIn = (/** @type {string[]} */ names) => names.filter((one) => one.toLowerCase() === name).map((one) => PERSON_DIALOG.person({ ...props, name: one, member: true }))[0];
    return profileIn(knownAccounts(props.model)) ?? h(Remote, { ...props, call: api.accounts({ prefix: name, limit: 6 }), show: ({ names }) =>
      profileIn(names) ?? [h('h2', { translate: false }, `@${name}`), h(Groups, { ...props, only: name })] });
  },

  /** @param {any} props */
  'add-people': ({ actions, model, room, problem, busy }) =>
    h(Eagerly, { model, actions, call: api.members(room), show: ({ members, joined = members }) => h(PeoplePicker, { model, actions, problem, busy, members: joined, title: `Add people to #${room}`, done: 'Add',
      hint: model.chats[roomKey(room)]?.private ? 'They can read all earlier messages.' : 'The room appears in their list, and they see who added them. External people can then read its earlier messages, too.',
      submit: (names) => actions.addPeople(room, names) }) }),

  /** Shows how a typed command was read. @param {any} props */
  restrict: ({ actions, model, restriction, ...state }) => {
    const verb = capitalized(restriction.kind);
    const submit = async () => {
      await actions.restrict(restriction);
      shown(model).forEach((call) => actions.read(call));
    };
    return form({ title: `${verb} ${subjectOf(restriction)}?`, done: verb, submit, ...state },
      h('p', null, `${subjectOf(restriction)} will be `, h('b', null, restrictionWords(restriction)), '.'),
      h('p', { class: 'faint' }, restriction.reason ? `Reason: ${restriction.reason}` : 'No reason is given.'),
      consequences(actions, () => restriction.member && { name: restriction.name, action: restriction.kind, room: restriction.room }));
  },
};

/** @param {{name: string, model: import('../state/model.js').Model}} props */
export function Status({ name, model }) {
  const status = statusOf(model, name);
  return status ? h('p', { class: 'their-status', dir: 'auto' }, statusWords(status, model.now)) : null;
}

/** @param {string} word */
const capitalized = (word) => word[0].toUpperCase() + word.slice(1);

/**
 * Only moderators may list the webhooks.
 *
 * @param {{name: string, authorKind: unknown, model: import('../state/model.js').Model, actions: any}} props
 */
function WithoutAccount({ name, authorKind, model, actions }) {
  const note = (/** @type {string} */ words) => h('p', { class: 'faint' }, words);
  if (authorKind !== 'webhook') return note(authorKind === 'gone' ? 'This account was deleted.' : 'A guest without an account.');
  const words = 'A webhook: a program posts under this name.';
  return !isModerator(model) ? note(words) : h(Remote, { model, actions, call: api.hooks(), show: ({ hooks }) => {
    const hook = hooks.find((/** @type {{name: string}} */ one) => one.name.toLowerCase() === name.toLowerCase());
    return note(hook ? `${words} Added by ${hook.by}.` : words);
  } });
}

/** @param {any} props */
function ForModerators({ actions, model, name, member, state }) {
  const here = chatOf(model, actions.current());
  const restrict = async (/** @type {any} */ given) => {
    await actions.restrict({ name, member, ...given });
    shown(model).forEach((call) => actions.read(call));
  };
  /** @param {Restriction} one */
  const concerns = (one) => (member ? one.account : one.guest)?.toLowerCase() === name.toLowerCase();
  const lookUp = api.accounts({ limit: 1, prefix: name });
  const account = member && model.data[lookUp.path]?.accounts?.find((/** @type {Account} */ one) => one.name.toLowerCase() === name.toLowerCase());
  return [
    member && h(Remote, { model, actions, call: lookUp, show: () => h('p', { class: 'faint' }, account
      ? `${capitalized(account.role)}, ${lastUse(account, model.now)}. Account since ${dayIn(account.createdAt, model.now)}.`
      : 'This account was deleted.') }),
    member && h('p', null, h('button', { onClick: () => actions.set({ admin: `admin/people/${name}`, dialog: null, panel: null }) }, 'Manage the account')),
    h(Remote, { model, actions, call: api.restrictions(), show: ({ restrictions }) =>
      restrictions?.some(concerns) && h(Restrictions, { all: restrictions.filter(concerns), model, actions }) }),
    state.problem && h('p', { class: 'problem', role: 'alert' }, state.problem),
    h('details', { class: 'restricting' }, h('summary', null, 'Mute or ban'),
      form({ done: 'Apply', submit: restrict, ...state, problem: '' },
        choice('What', 'kind', [['mute', 'Mute: can read, but not write'], ['ban', 'Ban: no access']]),
        choice('How long', 'duration', [['1h', 'an hour'], ['1d', 'a day'], ['7d', 'a week'], ['', 'permanently']]),
        choice('Where', 'room', [['', 'Everywhere'], ...(here.kind === 'room' ? [[here.name, `Only in ${here.key}${here.private ? '' : ', which everyone can still read'}`]] : [])]),
        field('Reason', { name: 'reason', required: false, autocomplete: 'off' }),
        consequences(actions, ({ kind, room }) => member && { name, action: kind, room }))),
    advanced(h('p', { class: 'buttons' },
      h('button', { onClick: () => actions.dialog({ kind: 'restrict', restriction: { kind: 'kick', name, member } }) }, 'Kick …'),
      member && pictureOf(model, name) && h('button', { onClick: () => actions.change(api.removePicture(name), api.people()) }, 'Remove the picture'),
      member && personOf(model, name)?.displayName && h('button', { onClick: () => actions.change(api.removeDisplayName(name), api.people()) }, 'Remove the name'),
      member && personOf(model, name)?.status && h('button', { onClick: () => actions.change(api.clearStatus(name), api.people()) }, 'Remove the status'))),
  ];
}
