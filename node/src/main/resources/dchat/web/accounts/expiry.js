// @ts-check
/**
 * Offers to sign in again before the session reaches its total limit.
 *
 * @typedef {{model: import('../state/model.js').Model, actions: import('../app/actions.js').Actions}} Props
 */

import { api } from '../api/calls.js';
import { dayIn, timeOf } from '../messages/text.js';
import { Quietly, field, form } from '../page/forms.js';
import { h } from '../preact.js';
import { signInApi } from '../api/sign-in-calls.js';
import { ProviderButton, usesPassword } from './provider-dialogs.js';

/** @param {Props} props */
export function ExpiryNote({ model, actions }) {
  const { expiresAt, warnAt } = model.data[api.me().path]?.session ?? {};
  const isDue = Date.parse(warnAt) <= model.now;
  if (!isDue || model.dismissedExpiry === expiresAt) return null;
  const dismiss = () => actions.set({ dismissedExpiry: expiresAt });
  return h(
    'p',
    { class: 'trouble note expiry' },
    h(
      'span',
      null,
      `Your session expires ${dayIn(expiresAt, model.now)}, ${timeOf(expiresAt)}. Notifications stop then, except for pages.`,
    ),
    h('button', { class: 'main', onClick: () => actions.dialog({ kind: 'sign-in-again' }) }, 'Sign in again'),
    h('button', { class: 'quiet', 'aria-label': 'Dismiss', onClick: dismiss }, '×'),
  );
}

/**
 * The present session lasts until the new one exists. Where a person may have only one, it is the one to take over.
 *
 * @param {Props & {problem?: string, busy?: boolean}} props
 */
export function SignInAgain({ model, actions, problem, busy }) {
  const name = model.me?.name ?? '';
  const submit = (/** @type {{password: string}} */ { password }) => actions.signIn({ name, password });
  return [
    h('h2', null, 'Sign in again'),
    h('p', null, 'Your drafts and this device’s notifications carry over to the new session.'),
    h(ProviderButton, { model, actions, wish: { takeover: true }, busy }),
    h(Quietly, { model, actions, call: signInApi.link(), show: () => null }),
    usesPassword(model) &&
      form(
        { done: 'Sign in', submit, problem, busy },
        field('Account', { name: 'name', value: name, readOnly: true, autocomplete: 'username' }),
        field('Password', { name: 'password', type: 'password', autocomplete: 'current-password', autofocus: true }),
      ),
  ];
}
