// @ts-check
/**
 * What dialogs show of two-factor authentication.
 *
 * @typedef {{model: import('../state/model.js').Model, actions: Actions}} Props
 * @import { Actions } from '../app/actions.js'
 * @import { Change } from './two-factor-actions.js'
 */

import { h } from '../preact.js';
import { signInApi } from '../api/sign-in-calls.js';
import { Quietly, codeField, download, field, form } from '../page/forms.js';
import { copy } from '../page/input.js';
import { count } from '../rooms/questions.js';

/** Scanners need this many light modules around a code. */
const QUIET_ZONE = 4;

/** A whole number, so that all modules have the same size. */
const MODULE_PIXELS = 5;

/** Dark on light in every theme, because some scanners can't read the inverse. @param {string[]} rows */
function qrCode(rows) {
  const size = rows.length + 2 * QUIET_ZONE;
  const runs = rows.flatMap((row, y) =>
    [...row.matchAll(/1+/g)].map(
      ({ index, 0: { length } }) => `M${index + QUIET_ZONE} ${y + QUIET_ZONE}h${length}v1h-${length}z`,
    ),
  );
  return h(
    'svg',
    {
      class: 'qr-code',
      width: size * MODULE_PIXELS,
      viewBox: `0 0 ${size} ${size}`,
      role: 'img',
      'aria-label': 'QR code for your app',
    },
    h('rect', { width: size, height: size, fill: '#fff' }),
    h('path', { d: runs.join(''), fill: '#000' }),
  );
}

/** @param {string} text @param {string} label */
const copyButton = (text, label) =>
  h('button', { type: 'button', onClick: (/** @type {any} */ event) => copy(text, event.target) }, label);

/** The state of the reader's second factor. Nodes that don't offer one show nothing. @param {Props} props */
export function TwoFactorChoice({ model, actions }) {
  /** @param {string} label @param {Change} change @param {boolean} enabled */
  const button = (label, change, enabled) =>
    h('button', { onClick: () => actions.dialog({ kind: 'two-factor', change, enabled }) }, label);
  /** @param {{enabled: boolean, required: boolean, recoveryCodesLeft: number}} state */
  const show = ({ enabled, required, recoveryCodesLeft }) => [
    h('h3', null, 'Two-factor authentication'),
    h(
      'p',
      { class: 'faint' },
      enabled ? `On, with ${count(recoveryCodesLeft, 'recovery code')} left.` : 'Off.',
      required && ' This chat requires it when you sign in with your password.',
    ),
    h(
      'p',
      { class: 'buttons' },
      button(enabled ? 'Change app …' : 'Turn on …', 'set-up', enabled),
      enabled && button('New recovery codes …', 'renew', true),
      enabled && !required && button('Turn off …', 'turn-off', true),
    ),
  ];
  return h(Quietly, { model, actions, call: signInApi.twoFactor(), show });
}

/** @type {Record<Change, {title: string, words: string, done: string}>} */
const CHANGES = {
  'set-up': {
    title: 'Set up an authenticator app',
    words: 'Signing in will take your password and a code from an app on your phone.',
    done: 'Continue',
  },
  renew: { title: 'Get new recovery codes?', words: 'Your old ones will stop working.', done: 'Get new codes' },
  'turn-off': {
    title: 'Turn off two-factor authentication?',
    words: 'Your password alone will be enough to sign in.',
    done: 'Turn off',
  },
};

/** @param {boolean} takeover */
const signInWords = (takeover) => (takeover ? 'Sign in here and end it there' : 'Sign in');

/** @type {Record<string, (props: any) => any>} */
export const TWO_FACTOR_DIALOGS = {
  'sign-in-code': ({ actions, credentials, takeover, problem, busy }) =>
    form(
      {
        title: 'Enter your code',
        done: signInWords(takeover),
        submit: ({ code }) => actions.signIn({ ...credentials, code, takeover }),
        problem,
        busy,
      },
      codeField({ autofocus: true }),
      h('p', { class: 'faint' }, 'If you have lost both, ask an owner to remove your second factor.'),
    ),

  'two-factor': ({ actions, change, enabled, problem, busy }) => {
    const { title, words, done } = CHANGES[/** @type {Change} */ (change)];
    return form(
      { title, done, submit: (proof) => actions.changeTwoFactor(change, proof), problem, busy },
      h('p', null, words),
      field('Password', { name: 'password', type: 'password', autocomplete: 'current-password', autofocus: true }),
      enabled && codeField(),
    );
  },

  /** With credentials, the policy demands this before the reader can sign in. */
  'two-factor-setup': ({ actions, setup: { secret, uri, qr }, credentials, takeover, problem, busy }) =>
    form(
      {
        title: CHANGES['set-up'].title,
        done: credentials ? signInWords(takeover) : 'Turn on',
        submit: credentials
          ? ({ code }) => actions.signIn({ ...credentials, code, takeover })
          : actions.confirmTwoFactor,
        problem,
        busy,
      },
      h('p', null, credentials && 'This chat requires a second factor. ', 'Scan this with your app, or enter the key.'),
      qrCode(qr),
      h('p', { class: 'setup-key' }, h('code', { translate: false }, secret.replace(/.{4}(?=.)/g, '$& '))),
      h(
        'p',
        { class: 'buttons' },
        copyButton(secret, 'Copy key'),
        uri.startsWith('otpauth://') && h('a', { class: 'button', href: uri }, 'Open in app'),
      ),
      // On a phone, the keyboard would cover the key.
      field('Code from the app', {
        name: 'code',
        autocomplete: 'one-time-code',
        inputMode: 'numeric',
        autofocus: matchMedia('(hover: hover)').matches,
      }),
    ),

  'recovery-codes': ({ actions, model, codes, next }) => {
    const text = `Recovery codes of ${model.me?.name} at ${location.host}\n\n${codes.join('\n')}\n`;
    return [
      h('h2', null, 'Save your recovery codes'),
      h(
        'p',
        null,
        'Two-factor authentication is on. If you lose your phone, each of these codes signs you in once, together with your password. ',
        h('b', null, 'They aren’t shown again.'),
      ),
      h(
        'ul',
        { class: 'recovery-codes', 'data-shown-once': true },
        codes.map((/** @type {string} */ code) => h('li', { key: code }, code)),
      ),
      h(
        'p',
        { class: 'buttons' },
        copyButton(text, 'Copy'),
        h('button', { onClick: () => download('dchat-recovery-codes.txt', text, 'text/plain') }, 'Download'),
        h('button', { class: 'main', onClick: () => actions.dialog(next ?? null) }, 'I have saved them'),
      ),
    ];
  },
};
