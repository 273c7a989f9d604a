// @ts-check
/**
 * Webhooks: programs that post in a room, or get its messages.
 *
 * @import { Props, Secret } from './parts.js'
 * @import { Outcome } from '../api/client.js'
 * @import { Group } from '../paging/pages.js'
 * @typedef {{pages?: string, expect?: number}} Alerting   expect: in seconds
 * @typedef {Alerting & {lastHeard?: string, silent?: boolean, name: string, room?: string, to?: string, word?: string, limited?: boolean, by: string, stopped?: boolean, lastUsed?: string}} Hook
 */

import { h } from '../preact.js';
import { NAME, shownName } from '../accounts/directory.js';
import { adminApi } from '../api/admin-calls.js';
import { api } from '../api/calls.js';
import { localOutcome } from '../api/client.js';
import { choice, field } from '../page/forms.js';
import { NAME_HINT } from '../page/input.js';
import { intervalWords } from '../paging/commands.js';
import { secondsFrom } from '../reminders/times.js';
import { changeButton, changeForm } from './changes.js';
import { dayAndTime, intro, list, loaded, note, opener, row, tag } from './parts.js';
import { roomChoice } from './rooms.js';
import { newToken } from './secrets.js';

export const NAME_FIELD = { name: 'name', pattern: NAME, title: NAME_HINT, autocomplete: 'off', autocapitalize: 'off' };

/** No event reports a sign of life, so the list is read again this often. */
export const REFRESH_MILLIS = 10_000;

const signOfLife = (/** @type {string} */ url) => `curl -fsS -X POST ${url}`;

/** @param {Alerting & {name: string, url?: string, secret: string}} hook @returns {Secret} */
const secretOf = ({ name, url, secret, pages, expect }) =>
  url
    ? {
        title: `The URL of ${name}`,
        words: 'Copy it now: it is shown only once. Enter it wherever a program asks for a Slack webhook.',
        values: [
          { label: 'URL', value: url },
          {
            label: pages ? `To try it (pages @${pages})` : 'To try it',
            value: `curl -d 'Hello from a script' ${url}`,
          },
          ...(expect ? [{ label: 'A sign of life', value: signOfLife(url) }] : []),
        ],
      }
    : {
        title: `The secret of ${name}`,
        words: 'Copy it now: it is shown only once. With it, your program checks the signature of each request.',
        values: [{ label: 'Secret', value: secret }],
      };

/** @param {Props} props @param {Outcome} outcome @param {Alerting} alerting */
function revealed({ actions }, outcome, alerting) {
  if (outcome.ok) actions.reveal(secretOf({ ...alerting, ...outcome.data }));
  return outcome;
}

/** @param {Alerting} hook */
const typedInterval = ({ expect }) => (expect ? intervalWords(expect) : '');

/** @param {Props} props @param {Alerting} hook */
function alertingFields(props, hook) {
  function groupChoice(/** @type {{groups: Group[]}} */ { groups }) {
    const choices = groups
      .filter(({ name, paging }) => paging || name === hook.pages)
      .map(({ name }) => [name, `@${name}`]);
    return choices[0]
      ? choice('Group to page for its messages and its alarm', 'pages', [['', 'nobody'], ...choices], hook.pages)
      : note('No group pages yet. Once paging is on for a group under Groups, this webhook and its alarm can page it.');
  }
  return [
    loaded(props, api.groups(), groupChoice),
    field('Expect a sign of life every', {
      name: 'expect',
      required: false,
      value: typedInterval(hook),
      placeholder: 'optional, such as 25h',
    }),
    note(
      'Only an empty request counts, such as ',
      h('code', { translate: false }, signOfLife('URL')),
      ', or Alertmanager’s Watchdog. A message doesn’t. If none arrives in time, the room gets an alarm.',
    ),
  ];
}

/**
 * Passes on only what a form has changed, because setting an interval restarts it. Null turns a setting off.
 *
 * @param {Alerting} hook @param {{pages?: string, expect?: string}} given @param {(changes: object) => Promise<Outcome>} save
 */
async function withAlerting(hook, { pages = hook.pages, expect = '' }, save) {
  const seconds = expect ? secondsFrom(expect) : null;
  const isChanged = expect !== typedInterval(hook);
  if (isChanged && Number.isNaN(seconds)) return localOutcome(400, { detail: 'Choose an interval such as 25h.' });
  return save({
    ...((pages || undefined) !== hook.pages && { pages: pages || null }),
    ...(isChanged && { expect: seconds }),
  });
}

/** @param {Hook} hook @param {number} now */
function alertingWords({ pages, expect, lastHeard }, now) {
  const heard = lastHeard ? `the last came ${dayAndTime(lastHeard, now)}` : 'none has come yet';
  return (
    (pages ? ` Pages @${pages}.` : '') +
    (expect ? ` Expects a sign of life (an empty request) every ${intervalWords(expect)}; ${heard}.` : '')
  );
}

/** @param {string} name */
export const removal = (name) => ({
  kind: 'confirm',
  question: { title: `Remove ${name}?`, words: 'It stops working at once. Its messages stay.', done: 'Remove' },
  call: adminApi.removeHook(name),
});

/** @param {Props} props @param {Hook} hook */
function entry(props, hook) {
  const { name, room, to, word, limited, by, stopped, lastUsed, pages, expect, silent } = hook;
  const { model, actions } = props;
  const place = room ? `#${room}` : 'a deleted room';
  const job = to
    ? `Sends ${word} from ${place} to ${to}, ${limited ? 'also' : 'except'} for limited accounts`
    : `Posts in ${place}`;
  const use = lastUsed ? `last message ${dayAndTime(lastUsed, model.now)}` : 'no messages yet';
  const renew = () => actions.dialog({ kind: 'renew-webhook', name, to, pages, expect, token: newToken() });
  const allow = `${limited ? 'Deny' : 'Allow'} limited accounts`;
  return row(
    name,
    [h('b', null, name), stopped && tag('stopped until it is renewed', true), silent && tag('silent', true)],
    `${job}.${alertingWords(hook, model.now)} Added by ${shownName(model, by)}, ${use}.`,
    to &&
      changeButton(props, allow, (send) => send(adminApi.changeHook(name, { limited: !limited })), {
        'aria-label': `${allow} for ${name}`,
      }),
    !to && opener(props, 'Change …', { kind: 'change-webhook', hook }, { 'aria-label': `Change ${name}` }),
    h('button', { 'aria-label': `Renew ${name}`, onClick: renew }, 'Renew …'),
    opener(props, 'Remove …', removal(name), { class: 'danger', 'aria-label': `Remove ${name}` }),
  );
}

/** @param {Props} props */
export function Webhooks(props) {
  const add = (/** @type {boolean} */ outgoing) => () =>
    props.actions.dialog({ kind: 'new-webhook', outgoing, token: newToken() });
  const revision = props.revision + Math.floor(props.model.now / REFRESH_MILLIS);
  return [
    intro(
      'A webhook lets a program post in one room: Alertmanager, Grafana, GitLab, or anything else that can post to Slack.',
      h('button', { class: 'main', onClick: add(false) }, 'New webhook'),
    ),
    loaded({ ...props, revision }, api.hooks(), (/** @type {{hooks: Hook[]}} */ { hooks }) =>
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
        work: (send, { pages, expect, ...given }) =>
          withAlerting({}, { pages, expect }, async (alerting) =>
            revealed(props, await send(adminApi.addHook({ ...given, ...alerting, token })), alerting),
          ),
      },
      field('Name, shown as the author', { ...NAME_FIELD, placeholder: 'alerts', autofocus: true }),
      roomChoice(props.model, 'Room'),
      !outgoing && alertingFields(props, {}),
      outgoing && [
        field('Send messages that begin with', { name: 'word', placeholder: '!deploy', maxLength: 64 }),
        field('To this URL', { name: 'to', type: 'url', placeholder: 'https://ci.example.org/deploy' }),
        note('An administrator must have allowed it on the nodes, in dchat.http.hooks.allowed-targets.'),
      ],
    ),

  'change-webhook': (/** @type {Props & {hook: Hook}} */ { hook, ...props }) =>
    changeForm(
      props,
      {
        title: `Change ${hook.name}`,
        done: 'Save',
        work: (send, given) =>
          withAlerting(hook, given, async (changes) =>
            Object.keys(changes).length ? send(adminApi.changeHook(hook.name, changes)) : localOutcome(200),
          ),
      },
      alertingFields(props, hook),
    ),

  'renew-webhook': (
    /** @type {Props & Alerting & {name: string, to?: string, token: string}} */ {
      name,
      to,
      pages,
      expect,
      token,
      ...props
    },
  ) =>
    changeForm(
      props,
      {
        title: `Renew ${name}?`,
        done: 'Renew',
        careful: true,
        work: async (send) => revealed(props, await send(adminApi.renewHook(name, token)), { pages, expect }),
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
