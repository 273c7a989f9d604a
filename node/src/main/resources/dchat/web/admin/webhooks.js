// @ts-check
/**
 * Webhooks: programs that post in a room, or get its messages.
 *
 * @import { Props, Secret } from './parts.js'
 * @import { Outcome } from '../api/client.js'
 * @typedef {{name: string, room?: string, to?: string, word?: string, limited?: boolean, by: string, stopped?: boolean, lastUsed?: string}} Hook
 */

import { h } from '../preact.js';
import { NAME, shownName } from '../accounts/directory.js';
import { adminApi } from '../api/admin-calls.js';
import { api } from '../api/calls.js';
import { field } from '../page/forms.js';
import { NAME_HINT } from '../page/input.js';
import { changeButton, changeForm } from './changes.js';
import { dayAndTime, intro, list, loaded, note, opener, row, tag } from './parts.js';
import { roomChoice } from './rooms.js';
import { newToken } from './secrets.js';

export const NAME_FIELD = { name: 'name', pattern: NAME, title: NAME_HINT, autocomplete: 'off', autocapitalize: 'off' };

/** @param {{name: string, url?: string, secret: string}} hook @returns {Secret} */
const secretOf = ({ name, url, secret }) =>
  url
    ? {
        title: `The URL of ${name}`,
        words: 'Copy it now: it is shown only once. Enter it wherever a program asks for a Slack webhook.',
        values: [
          { label: 'URL', value: url },
          { label: 'To try it', value: `curl -d 'Hello from a script' ${url}` },
        ],
      }
    : {
        title: `The secret of ${name}`,
        words: 'Copy it now: it is shown only once. With it, your program checks the signature of each request.',
        values: [{ label: 'Secret', value: secret }],
      };

/** @param {Props} props @param {Outcome} outcome */
function revealed({ actions }, outcome) {
  if (outcome.ok) actions.reveal(secretOf(outcome.data));
  return outcome;
}

/** @param {string} name */
export const removal = (name) => ({
  kind: 'confirm',
  question: { title: `Remove ${name}?`, words: 'It stops working at once. Its messages stay.', done: 'Remove' },
  call: adminApi.removeHook(name),
});

/** @param {Props} props @param {Hook} hook */
function entry(props, { name, room, to, word, limited, by, stopped, lastUsed }) {
  const { model, actions } = props;
  const place = room ? `#${room}` : 'a deleted room';
  const job = to
    ? `Sends ${word} from ${place} to ${to}, ${limited ? 'also' : 'except'} for limited accounts`
    : `Posts in ${place}`;
  const use = lastUsed ? `last used ${dayAndTime(lastUsed, model.now)}` : 'never used';
  const renew = () => actions.dialog({ kind: 'renew-webhook', name, to, token: newToken() });
  const choice = `${limited ? 'Deny' : 'Allow'} limited accounts`;
  return row(
    name,
    [h('b', null, name), stopped && tag('stopped until it is renewed', true)],
    `${job}. Added by ${shownName(model, by)}, ${use}.`,
    to &&
      changeButton(props, choice, (send) => send(adminApi.changeHook(name, { limited: !limited })), {
        'aria-label': `${choice} for ${name}`,
      }),
    h('button', { 'aria-label': `Renew ${name}`, onClick: renew }, 'Renew …'),
    opener(props, 'Remove …', removal(name), { class: 'danger', 'aria-label': `Remove ${name}` }),
  );
}

/** @param {Props} props */
export function Webhooks(props) {
  const add = (/** @type {boolean} */ outgoing) => () =>
    props.actions.dialog({ kind: 'new-webhook', outgoing, token: newToken() });
  return [
    intro(
      'A webhook lets a program post in one room: Alertmanager, Grafana, GitLab, or anything else that can post to Slack.',
      h('button', { class: 'main', onClick: add(false) }, 'New webhook'),
    ),
    loaded(props, api.hooks(), (/** @type {{hooks: Hook[]}} */ { hooks }) =>
      list(
        hooks.map((hook) => entry(props, hook)),
        'There are no webhooks yet.',
      ),
    ),
    intro(
      'An outgoing webhook sends commands such as !deploy to a program, and posts its answers.',
      h('button', { onClick: add(true) }, 'New outgoing webhook'),
    ),
  ];
}

export const WEBHOOK_DIALOGS = {
  'new-webhook': (/** @type {Props & {outgoing: boolean, token: string}} */ { outgoing, token, ...props }) =>
    changeForm(
      props,
      {
        title: outgoing ? 'New outgoing webhook' : 'New webhook',
        done: 'Create webhook',
        work: async (send, given) => revealed(props, await send(adminApi.addHook({ ...given, token }))),
      },
      field('Name, shown as the author', { ...NAME_FIELD, placeholder: 'alerts', autofocus: true }),
      roomChoice(props.model, 'Room'),
      outgoing && [
        field('Send messages that begin with', { name: 'word', placeholder: '!deploy', maxLength: 64 }),
        field('To this URL', { name: 'to', type: 'url', placeholder: 'https://ci.example.org/deploy' }),
        note('An administrator must have allowed it on the nodes, in dchat.http.hooks.allowed-targets.'),
      ],
    ),

  'renew-webhook': (/** @type {Props & {name: string, to?: string, token: string}} */ { name, to, token, ...props }) =>
    changeForm(
      props,
      {
        title: `Renew ${name}?`,
        done: 'Renew',
        careful: true,
        work: async (send) => revealed(props, await send(adminApi.renewHook(name, token))),
      },
      h(
        'p',
        null,
        to
          ? `It sends messages to ${to}. That program needs the new secret to accept them.`
          : 'The current URL stops working at once. Programs need the new one to post.',
      ),
    ),
};
