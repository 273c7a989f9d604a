// @ts-check
/**
 * What dialogs show of single sign-on.
 *
 * @typedef {{model: import('../state/model.js').Model, actions: Actions}} Props
 */

import { h } from '../preact.js';
import { signInApi } from '../api/sign-in-calls.js';
import { Quietly, Remote, codeField, field, form } from '../page/forms.js';
import { isLimited } from './limited.js';
import { roleOf } from '../state/model.js';
/** @import { Actions } from '../app/actions.js' */

/** @param {Props['model']} model @returns {{enabled?: boolean, name?: string, passwords?: string, limitedPasswords?: boolean, linkedPasswords?: boolean}} */
export const providerOf = (model) => model.data[signInApi.provider().path] ?? {};

/** @param {Props['model']} model */
const continueWith = (model) => `Continue with ${providerOf(model).name ?? 'single sign-on'}`;

/** Shows something if the chat has a provider. @param {Props} props @param {() => any} show */
const withProvider = ({ model, actions }, show) =>
  h(Quietly, { model, actions, call: signInApi.provider(), show: ({ enabled }) => enabled && show() });

/** @param {Props & {wish: import('./visits.js').Wish, busy?: boolean}} props */
export const ProviderButton = ({ model, actions, wish, busy }) =>
  withProvider({ model, actions }, () => [
    h(
      'button',
      { type: 'button', class: 'main', disabled: busy, onClick: () => actions.visitProvider(wish) },
      continueWith(model),
    ),
    providerOf(model).passwords !== 'owners' &&
      usesPassword(model) &&
      h('p', { class: 'faint' }, 'Or with a password:'),
  ]);

/** The account's link, or a button to make one. @param {Props} props */
export function ProviderLink({ model, actions }) {
  const { name } = providerOf(model);
  /** @param {{linked: boolean, identity: string}} link */
  const show = ({ linked, identity }) =>
    linked
      ? h('p', null, 'Linked to ', h('bdi', { translate: false }, identity), '.')
      : h('p', null, h('button', { onClick: () => actions.dialog({ kind: 'link' }) }, `Link to ${name} …`));
  return withProvider({ model, actions }, () => [
    h('h3', null, 'Single sign-on'),
    h(Remote, { model, actions, call: signInApi.link(), show }),
  ]);
}

/** Returns whether the reader signs in with a password. The account's dialog has read that. @param {Props['model']} model */
export const usesPassword = (model) =>
  model.data[signInApi.link().path]?.hasPassword !== false &&
  (model.data[signInApi.link().path]?.mayUsePassword ??
    (providerOf(model).passwords !== 'owners' ||
      (providerOf(model).limitedPasswords && isLimited(model)) ||
      ['owner', 'bot'].includes(roleOf(model) ?? '')));

/** Returns whether the reader may change their password, or set a first one. @param {Props['model']} model */
export const maySetPassword = (model) =>
  model.data[signInApi.link().path]?.mayUsePassword ?? (usesPassword(model) || roleOf(model) === 'owner');

/**
 * Asks for the password before a grave change, or for the account's name from people who have none.
 *
 * @param {Props & {label: string, name: string, kind: string, tooOld?: boolean}} props kind: the dialog to return to
 */
export function Proof({ model, actions, label, name, kind, tooOld }) {
  const signInAgain = () => actions.visitProvider({ takeover: true, next: { kind } });
  // The provider can't vouch for an unlinked account, but its password still can.
  const { linked, hasPassword } = model.data[signInApi.link().path] ?? {};
  return [
    withProvider({ model, actions }, () => h(Quietly, { model, actions, call: signInApi.link(), show: () => null })),
    usesPassword(model) || (hasPassword && !linked)
      ? field(label, { name, type: 'password', autocomplete: 'current-password', autofocus: true })
      : field(`To confirm, type ${model.me?.name}`, { name, type: 'text', autocomplete: 'off', autofocus: true }),
    tooOld && h('button', { type: 'button', onClick: signInAgain }, 'Sign in again'),
  ];
}

/** What to do after a failure, by its code. @param {Props & {wish: import('./visits.js').Wish, code?: string}} props */
function remedies({ model, actions, wish, code }) {
  const again = (change = {}) => actions.visitProvider({ ...wish, ...change });
  const signIn = (next = wish.next) => actions.dialog({ kind: 'sign-in', next });
  if (wish.linking) return { 'Try again': () => actions.dialog({ kind: 'link' }) };
  switch (code) {
    case 'already-logged-in':
      return { 'Sign in here and end it there': () => again({ takeover: true }) };
    case 'sso-link-first':
      return {
        'Sign in and link it': () => signIn({ kind: 'link' }),
        'That account isn’t mine': () => again({ newAccount: true }),
      };
    case 'invitation-invalid':
      return { 'Try without the invitation': () => again({ invitation: undefined }) };
    default:
      return {
        'Try again': () => again(),
        ...(!model.me?.token && {
          'Use a code instead': () => actions.showCode(wish.next),
          'Use a password': () => signIn(),
        }),
      };
  }
}

const WHILE_DOWN =
  'The chat itself is working, and everybody who is signed in stays signed in. A device on which you are signed in can let ' +
  'this one in with a code. If you have set a password, you can use that.';

/** @type {Record<string, (props: any) => any>} */
export const PROVIDER_DIALOGS = {
  'provider-returned': () => [h('h2', null, 'Single sign-on'), h('p', { role: 'status' }, 'One moment …')],

  'provider-failed': ({ problem, busy, ...props }) => [
    h('h2', null, 'Single sign-on didn’t work'),
    h(
      'p',
      { class: 'problem', role: 'alert' },
      props.code === 'already-logged-in' ? 'You are signed in on another device.' : problem,
    ),
    ['sso-unavailable', 'sso-misconfigured'].includes(props.code) && !props.wish.linking && h('p', null, WHILE_DOWN),
    h(
      'p',
      { class: 'buttons' },
      Object.entries(remedies(props)).map(([label, act], place) =>
        h('button', { class: place ? '' : 'main', disabled: busy, onClick: () => act() }, label),
      ),
    ),
  ],

  link: ({ model, actions, ...state }) =>
    form(
      {
        title: 'Link your account',
        done: continueWith(model),
        submit: (proof) => actions.visitProvider({ linking: true }, proof),
        ...state,
      },
      withProvider({ model, actions }, () =>
        h('p', null, `From then on, ${providerOf(model).name} signs you in as ${model.me?.name}.`),
      ),
      field('Password', { name: 'password', type: 'password', autocomplete: 'current-password', autofocus: true }),
      model.data[signInApi.twoFactor().path]?.enabled || state.needsCode ? codeField() : null,
    ),
};
