// @ts-check
/**
 * What can act or read for a person, and the buttons that revoke it or take it over.
 *
 * @import { Child, Props } from './parts.js'
 *
 * @typedef {object} Holdings
 * @prop {{id: string, device: string, address: string, lastUsed: string, push: boolean}[]} sessions
 * @prop {import('../accounts/devices.js').PagesOnly[]} [pagesOnly]
 * @prop {{name: string, stopped: boolean}[]} bots
 * @prop {{name: string, room?: string, to?: string, stopped: boolean}[]} hooks
 * @prop {number} hiddenHooks
 * @prop {{code: string, uses: number, expiresAt: string}[]} invitations
 * @prop {{name: string, expiresAt: string}[]} resetCodes
 */

import { h } from '../preact.js';
import { adminApi } from '../api/admin-calls.js';
import { count } from '../rooms/questions.js';
import { changeButton } from './changes.js';
import { dayAndTime, list, loaded, opener, row, section, tag } from './parts.js';
import { deletion } from './people.js';
import { newToken } from './secrets.js';
import { removal } from './webhooks.js';

/** @param {Props} props @param {string} name @returns {Child} */
export const holdingsSection = (props, name) =>
  section(
    'Devices, bots and webhooks',
    loaded(props, adminApi.holdings(name), (/** @type {Holdings} */ held) =>
      list(
        [
          ...held.sessions.map((session) => sessionRow(props, name, session)),
          ...(held.pagesOnly ?? []).map((device) => pagesOnlyRow(props, name, device)),
          ...held.bots.map((bot) => botRow(props, bot)),
          ...held.hooks.map((hook) => hookRow(props, hook)),
          ...(held.hiddenHooks > 0 ? [hiddenRow(held.hiddenHooks)] : []),
          ...held.invitations.map((invitation) => invitationRow(props, invitation)),
          ...held.resetCodes.map((reset) => resetRow(props, reset)),
        ],
        `Nothing has access on behalf of ${name}.`,
      ),
    ),
  );

/** @param {string} kind @param {{name: string, stopped: boolean}} program */
const title = (kind, { name, stopped }) => [`${kind} `, h('b', null, name), stopped && tag('stopped', true)];

/** @param {Props} props @param {{kind: string, name: string, to?: string}} dialog */
function takeOver({ actions }, dialog) {
  const onClick = () => actions.dialog({ ...dialog, token: newToken() });
  return h('button', { type: 'button', 'aria-label': `Take over ${dialog.name}`, onClick }, 'Take over …');
}

/** @param {Props} props @param {Holdings['bots'][0]} bot */
const botRow = (props, bot) =>
  row(
    `bot ${bot.name}`,
    title('Bot', bot),
    bot.stopped ? 'It needs a new token.' : 'It stops when this person’s access ends.',
    takeOver(props, { kind: 'renew-bot', name: bot.name }),
    opener(props, 'Delete …', deletion(bot.name), { class: 'danger', 'aria-label': `Delete ${bot.name}` }),
  );

/** @param {Props} props @param {Holdings['hooks'][0]} hook */
function hookRow(props, hook) {
  const { name, room, to, stopped } = hook;
  const place = room ? `#${room}` : 'a deleted room';
  // An outgoing webhook stays with its maker until it has stopped.
  const isFree = stopped || !to;
  return row(
    `hook ${name}`,
    title('Webhook', hook),
    to ? `Sends messages from ${place} to ${to}.` : `Posts in ${place}.`,
    isFree && takeOver(props, { kind: 'renew-webhook', name, to }),
    opener(props, 'Remove …', removal(name), { class: 'danger', 'aria-label': `Remove ${name}` }),
  );
}

/** @param {number} number */
const hiddenRow = (number) =>
  row('hidden', `${count(number, 'webhook')} in private rooms`, 'A moderator who is in the room can take them over.');

/** @param {Props} props @param {string} name @param {Holdings['sessions'][0]} session */
const sessionRow = (props, name, { id, device, address, lastUsed, push }) =>
  row(
    `session ${id}`,
    device || 'Unknown device',
    `${address}, last used ${dayAndTime(lastUsed, props.model.now)}${push ? ', gets push notifications' : ''}.`,
    changeButton(props, 'Sign out', (send) => send(adminApi.endSession(name, id))),
  );

/** @param {Props} props @param {string} name @param {import('../accounts/devices.js').PagesOnly} device */
const pagesOnlyRow = (props, name, { id, device, sessionEndedAt }) =>
  row(
    `session ${id}`,
    device || 'Unknown device',
    `Session ended ${dayAndTime(sessionEndedAt, props.model.now)}; still gets pages.`,
    changeButton(props, 'Remove', (send) => send(adminApi.endSession(name, id))),
  );

/** @param {Props} props @param {Holdings['invitations'][0]} invitation */
const invitationRow = (props, { code, uses, expiresAt }) =>
  row(
    `invitation ${code}`,
    `Invitation ${code}`,
    `${count(uses, 'use')} left, until ${dayAndTime(expiresAt, props.model.now)}.`,
    changeButton(props, 'Revoke', (send) => send(adminApi.revokeInvitation(code))),
  );

/** @param {Props} props @param {Holdings['resetCodes'][0]} reset */
const resetRow = ({ model }, { name, expiresAt }) =>
  row(`reset ${name}`, `Reset code for ${name}`, `Until ${dayAndTime(expiresAt, model.now)}. A new code replaces it.`);
