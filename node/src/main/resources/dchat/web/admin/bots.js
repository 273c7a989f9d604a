// @ts-check
/**
 * Accounts for programs.
 *
 * @import { Props, Secret } from './parts.js'
 * @import { Account } from './people.js'
 */

import { h } from '../preact.js';
import { lastUse } from '../accounts/people.js';
import { adminApi } from '../api/admin-calls.js';
import { api } from '../api/calls.js';
import { field } from '../page/forms.js';
import { changeForm } from './changes.js';
import { intro, link, list, opener, paged, row } from './parts.js';
import { accountTags, deletion } from './people.js';
import { newToken } from './secrets.js';
import { NAME_FIELD } from './webhooks.js';

const BOTS = { limit: 50, role: 'bot' };

/** @param {string} name @param {string} token @returns {Secret} */
const secretOf = (name, token) => ({
  title: `The token of ${name}`,
  words: 'Copy it now: it is shown only once. It is valid for ten years.',
  values: [
    { label: 'Token', value: token },
    { label: 'To try it', value: `curl -H 'Authorization: Bearer ${token}' ${location.origin}${api.me().path}` },
  ],
});

/** @param {Props} props */
export function Bots(props) {
  const { model, actions } = props;
  const open = (/** @type {object} */ dialog) => () => actions.dialog({ ...dialog, token: newToken() });
  const entry = (/** @type {Account} */ bot) =>
    row(
      bot.name,
      [link(`people/${bot.name}`, h('b', null, bot.name)), accountTags({ ...bot, role: 'member' })],
      (bot.limited ? 'limited, ' : '') + lastUse(bot, model.now),
      opener(
        props,
        bot.limited ? 'Rooms …' : 'Limit …',
        { kind: 'limit', name: bot.name },
        { 'aria-description': bot.name },
      ),
      h(
        'button',
        { 'aria-label': `Renew ${bot.name}`, onClick: open({ kind: 'renew-bot', name: bot.name }) },
        'Renew …',
      ),
      opener(props, 'Delete …', deletion(bot.name), { class: 'danger', 'aria-label': `Delete ${bot.name}` }),
    );
  return [
    intro(
      [
        'A bot is an account for a program that reads and answers. To post only, a ',
        link('webhooks', 'webhook'),
        ' is enough.',
      ],
      h('button', { class: 'main', onClick: open({ kind: 'new-bot' }) }, 'New bot'),
    ),
    paged(
      props,
      api.accounts(BOTS),
      ({ next }) => next && api.accounts({ ...BOTS, after: next }),
      ({ accounts = [] }) => list(accounts.map(entry), 'There are no bots yet.'),
    ),
  ];
}

export const BOT_DIALOGS = {
  'new-bot': (/** @type {Props & {token: string}} */ { token, ...props }) =>
    changeForm(
      props,
      {
        title: 'New bot',
        done: 'Create bot',
        async work(send, { name }) {
          const outcome = await send(adminApi.addBot(name, token));
          if (outcome.ok) props.actions.reveal(secretOf(name, token));
          return outcome;
        },
      },
      field('Name', { ...NAME_FIELD, placeholder: 'deploy-bot', autofocus: true }),
      h(
        'p',
        { class: 'faint' },
        'Until you limit it, it can read all public rooms, and the private ones to which people add it.',
      ),
    ),

  'renew-bot': (/** @type {Props & {name: string, token: string}} */ { name, token, ...props }) =>
    changeForm(
      props,
      {
        title: `Renew the token of ${name}?`,
        done: 'Renew',
        careful: true,
        async work(send) {
          const outcome = await send(adminApi.renewBot(name, token));
          if (outcome.ok) props.actions.reveal(secretOf(name, token));
          return outcome;
        },
      },
      h('p', null, 'Its current token and password stop working at once. The program needs the new token.'),
      h('p', { class: 'faint' }, 'You become responsible for the bot, so it stops when your access ends.'),
    ),
};
