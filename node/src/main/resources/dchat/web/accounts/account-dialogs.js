// @ts-check
/** Dialogs about the reader's own account. */

import { h } from '../preact.js';
import { OWN_EXPORT } from '../page/confirmations.js';
import { NAME, accountFor, guestsWrite, personOf, pictureOf, statusOf } from './directory.js';
import { faceOf, nameWithAccount } from './faces.js';
import { Approval } from './code-dialogs.js';
import { Devices, SilencedDevices } from './devices.js';
import { SignInAgain } from './expiry.js';
import { keptInvitation } from './invitation.js';
import { isLimited } from './limited.js';
import { Proof, ProviderButton, ProviderLink, maySetPassword, providerOf, usesPassword } from './provider-dialogs.js';
import { roleOf } from '../state/model.js';
import { Status } from './people.js';
import { StatusDialog } from './status-dialog.js';
import { TwoFactorChoice } from './two-factor-dialogs.js';
import { advanced, copyable, field, form } from '../page/forms.js';
import { NAME_HINT, submitTo } from '../page/input.js';
import { EmailChoice } from '../notifications/email.js';
import { NotificationChoice } from '../notifications/notification-dialogs.js';
import { unsentOf } from '../composer/writing.js';
import { api } from '../api/calls.js';
import { guideLink } from '../page/help.js';

const WEB_NAME = { name: 'name', pattern: NAME, title: NAME_HINT, autocomplete: 'username', autofocus: true };
const FIRST_PASSWORD = 'It lets you in while single sign-on is down. The provider’s second factor doesn’t protect it, so set up two-factor authentication here afterwards.';
const NEW_PASSWORD = { type: 'password', minLength: 8, autocomplete: 'new-password' };

/** @param {{model: import('../state/model.js').Model, actions: any}} props */
const ProfileButtons = ({ model, actions }) =>
  h('p', { class: 'buttons' },
    h('button', { onClick: () => actions.dialog({ kind: 'status' }) }, statusOf(model, model.me?.name ?? '') ? 'Change status' : 'Set a status'),
    h('label', { class: 'button' }, pictureOf(model, model.me?.name ?? '') ? 'Change picture' : 'Add a picture',
      h('input', { type: 'file', accept: 'image/*', class: 'unseen', onChange: (/** @type {any} */ { currentTarget }) => {
        const [file] = currentTarget.files;
        if (file) actions.setPicture(file);
        currentTarget.value = '';
      } })),
    pictureOf(model, model.me?.name ?? '') &&
      h('button', { onClick: () => actions.change(api.removePicture('me'), api.people()) }, 'Remove picture'));

/** A first password is there to get in while the provider is down. @param {import('../state/model.js').Model} model */
const passwordWords = (model) => (usesPassword(model) ? 'Change password' : 'Set a password');

/** Until somebody has chosen an account, it follows the name. @param {any} event */
function proposeAccount({ target }) {
  const account = target.form.elements.namedItem('name');
  if (!account.dataset.chosen) account.value = accountFor(target.value);
}

/** @param {any} event */
const keepAccount = ({ target }) => (target.dataset.chosen = target.value);

/** @param {{model: import('../state/model.js').Model, actions: any, state: any}} props */
const NameChoice = ({ model, actions, state }) =>
  h('form', { class: 'add', onInput: () => state.isNameEdited || actions.dialog({ isNameEdited: true }), onSubmit: submitTo(({ displayName }) => actions.setDisplayName(displayName.trim())) },
    h('input', { name: 'displayName', defaultValue: personOf(model, model.me?.name ?? '')?.displayName, maxLength: 64, autocomplete: 'name', placeholder: 'Your name, such as Carl Müller', 'aria-label': 'The name that others see' }),
    h('button', { disabled: state.busy }, 'Change name'),
    state.isNameSaved && !state.isNameEdited && !state.busy && h('small', { role: 'status' }, 'Saved'),
    state.problem && h('p', { class: 'problem', role: 'alert' }, state.problem));

/** A chat has no name but the public one, which its links lead to. @param {string} words */
const whose = (words) =>
  !/^(localhost|[\d.]+|\[.*)$/.test(location.hostname) && h('p', null, `${words} the chat at ${location.hostname}.`);

/** @param {any} props next: the dialog that waits for the session; why: what it is for */
function SignIn({ actions, model, name, takeover, next, why, ...state }) {
  const onlyOwners = providerOf(model).passwords === 'owners';
  const whoMay = providerOf(model).linkedPasswords ? 'If you have set one' : providerOf(model).limitedPasswords ? 'External people and owners' : 'Owners';
  // A new account uses the invitation up, so there is nothing to accept afterwards.
  const later = next?.invitation ? undefined : next;
  const invitation = next?.invitation ?? keptInvitation();
  const withPassword = form({ done: takeover ? 'Sign in here and end it there' : 'Sign in', submit: (given) => actions.signIn({ ...given, takeover }), ...state },
    field('Account', { ...WEB_NAME, value: name, placeholder: 'carl.mueller', title: 'Your account as it is written after @, without spaces' }),
    field('Password', { name: 'password', type: 'password', autocomplete: 'current-password' }));
  return [
    h('h2', null, 'Sign in'),
    whose('This is'),
    why && h('p', null, why),
    h(ProviderButton, { model, actions, wish: { invitation, next: later }, busy: state.busy }),
    onlyOwners ? h('details', null, h('summary', null, `${whoMay}: use a password`), withPassword) : withPassword,
    h('p', null, 'Already here on another device? ', h('button', { onClick: () => actions.showCode(next) }, 'Use a code instead')),
    !onlyOwners && [
      h('p', null, 'New here? ', h('button', { onClick: () => actions.dialog({ kind: 'register', problem: '', invitation, next: later }) }, 'Create an account')),
      h('details', null, h('summary', null, 'Forgot your password?'),
        h('p', null, 'Ask a moderator for a code, and enter it here in place of the password. Then you can choose a new one.')),
    ],
  ];
}

/** @type {Record<string, (props: any) => any>} */
export const ACCOUNT_DIALOGS = {
  'sign-in': SignIn,
  'sign-in-again': SignInAgain,

  approve: (props) => h(props.model.me?.token ? Approval : SignIn, { ...props, why: 'Sign in here first. Then you can approve the other device.' }),

  register: ({ actions, model, name, invitation = keptInvitation(), next, ...state }) => [
    h('h2', null, 'Create an account'),
    whose(invitation ? 'You are invited to' : 'This is'),
    h(ProviderButton, { model, actions, wish: { invitation, next }, busy: state.busy }),
    providerOf(model).limitedPasswords && h('p', { class: 'faint' }, 'Or, if you were invited as an external person:'),
    (providerOf(model).passwords !== 'owners' || providerOf(model).limitedPasswords) && form({ done: 'Create account', submit: actions.register, ...state },
      field('Name', { name: 'displayName', value: name, maxLength: 64, autocomplete: 'name', placeholder: 'Carl Müller', autofocus: true, onInput: proposeAccount }),
      field('Account, for signing in and after @', { ...WEB_NAME, autofocus: false, value: name, maxLength: 32, placeholder: 'carl.mueller', onInput: keepAccount }),
      field('Password, at least 8 characters', { ...NEW_PASSWORD, name: 'password' }),
      field(invitation || !guestsWrite(model) ? 'Invitation code' : 'Invitation, if you have one', { name: 'invitation', value: invitation, required: false, autocomplete: 'off' })),
    !invitation && guestsWrite(model) && h('p', { class: 'faint' }, 'With an account, nobody else can write under your name, and you can send direct messages.'),
    h('p', null, 'Have an account? ', h('button', { onClick: () => actions.dialog({ kind: 'sign-in', problem: '', next: invitation && !next ? { kind: 'accept-invitation', invitation } : next }) }, 'Sign in')),
  ],

  account: ({ actions, model, ...state }) => [
    h('div', { class: 'with-face' },
      faceOf(model, model.me?.name ?? '', Boolean(model.me?.token), actions, true),
      // Otherwise Sign out would get the focus, and a stray Enter would press it.
      h('h2', { tabIndex: -1, autofocus: true }, nameWithAccount(model, model.me?.name ?? '', Boolean(model.me?.token || model.me?.ended))),
      model.me?.token && h('button', { onClick: actions.signOut }, 'Sign out')),
    model.me?.token && h(Status, { model, name: model.me.name }),
    model.me?.token && h(ProfileButtons, { model, actions }),
    model.me?.token && h(NameChoice, { model, actions, state }),
    h('h3', null, 'Notifications'),
    h(NotificationChoice, { model, actions }),
    model.me?.token
      ? [
          h(EmailChoice, { model, actions }),
          usesPassword(model) && roleOf(model) !== 'bot' && h(TwoFactorChoice, { model, actions }),
          h(ProviderLink, { model, actions }),
          h('h3', null, 'Signed in on'),
          h(Devices, { model, actions }),
          h('p', null, h('button', { onClick: () => actions.dialog({ kind: 'enter-code' }) }, 'Add a device …')),
          advanced(h('p', { class: 'buttons' },
            h('button', { disabled: state.isExporting, onClick: actions.exportData }, state.isExporting ? 'One moment …' : 'Download my data'),
            h('button', { class: 'danger', onClick: () => actions.dialog({ kind: 'delete-account' }) }, 'Delete account …')),
            h('p', { class: 'faint' }, OWN_EXPORT, isLimited(model) && ' It leaves out rooms that you can’t see.')),
        ]
      : [
          h('p', { class: 'faint' }, model.me?.ended || 'You are a guest. Anyone can use this name until someone registers it.'),
          h('p', { class: 'buttons' },
            h('button', { class: 'main', onClick: () => actions.dialog({ kind: 'register', name: model.me?.name }) }, 'Create an account'),
            h('button', { onClick: () => actions.dialog({ kind: 'sign-in', name: model.me?.name }) }, 'Sign in')),
        ],
    h('p', { class: 'buttons more' },
      h('button', { onClick: () => actions.dialog({ kind: 'help' }) }, 'Help'),
      guideLink(actions),
      model.me?.token && maySetPassword(model) && h('button', { onClick: () => actions.dialog({ kind: 'password' }) }, passwordWords(model)),
      !model.me?.token && h('button', { onClick: actions.signOut }, 'Use another name')),
  ],

  'sign-out': ({ actions, model }) => [
    h('h2', null, 'Discard unsent messages?'),
    h('p', null, `You have drafts or unsent messages in ${[...new Set(unsentOf(model).map(({ chat }) => chat))].join(', ') || 'this browser'}. If you keep them for your next sign-in, they stay unencrypted on this computer.`),
    h('p', { class: 'buttons' },
      h('button', { class: 'main', onClick: () => actions.signOut({ unsent: 'discard' }) }, 'Discard and sign out'),
      h('button', { onClick: () => actions.signOut({ unsent: 'keep' }) }, 'Keep and sign out'),
      h('button', { autofocus: true, onClick: () => actions.dialog(null) }, 'Cancel')),
  ],

  status: (props) => h(StatusDialog, props),

  password: ({ actions, ...state }) =>
    form({ title: passwordWords(state.model), done: passwordWords(state.model), submit: actions.changePassword, ...state },
      h(Proof, { ...state, actions, label: 'Current password', name: 'old' }),
      field('New password, at least 8 characters', { ...NEW_PASSWORD, name: 'next' }),
      usesPassword(state.model) ? h(SilencedDevices, { model: state.model, actions }) : h('p', { class: 'faint' }, FIRST_PASSWORD)),

  'new-password': ({ actions, name, code, ...state }) =>
    form({ title: `A new password for ${name}`, done: 'Save and sign in', submit: (given) => actions.choosePassword({ name, code, ...given }), ...state },
      h('p', null, 'That wasn’t your password, but it looks like a reset code. If you didn’t get one from a moderator, cancel and sign in again.'),
      field('New password, at least 8 characters', { ...NEW_PASSWORD, name: 'next', autofocus: true })),

  'delete-account': ({ actions, ...state }) =>
    form({ title: 'Delete your account?', done: 'Delete my account', submit: actions.deleteAccount, ...state },
      h('p', null, 'Your messages stay, marked as coming from a deleted account. For 30 days, the owners of the chat can bring your account back.'),
      h(Proof, { ...state, actions, label: 'Password', name: 'password' })),

  invited: ({ link }) => [h('h2', null, 'Send this link'), copyable(link)],
};
