// @ts-check
/**
 * Bans and mutes of accounts, guests and IP addresses.
 *
 * @import { Props } from './parts.js'
 * @import { Restriction } from '../accounts/people.js'
 */

import { h } from '../preact.js';
import { api } from '../api/calls.js';
import { newId } from '../composer/outbox.js';
import { consequences } from '../moderation/consequences.js';
import { ADDRESS } from '../moderation/restrictions.js';
import { choice, field } from '../page/forms.js';
import { changeButton, changeForm } from './changes.js';
import { dayAndTime, intro, list, loaded, opener, row } from './parts.js';
import { roomChoice } from './rooms.js';

const KINDS = [
  ['mute', 'Mute: can read, but not write'],
  ['ban', 'Ban: no access'],
];

const DURATIONS = [
  ['1h', 'an hour'],
  ['1d', 'a day'],
  ['7d', 'a week'],
  ['30d', 'a month'],
  ['', 'permanently'],
];

/** @param {Restriction} restriction */
const subjectOf = ({ account, guest, address }) => account ?? address ?? `~${guest}`;

/** @param {Props} props @param {Restriction[]} all */
export const restrictionRows = (props, all) =>
  all.map((one) =>
    row(
      one.id,
      [
        h('b', null, subjectOf(one)),
        ` is ${one.kind === 'ban' ? 'banned' : 'muted'} ${one.room ? `in #${one.room}` : 'everywhere'}`,
      ],
      [one.until ? `Until ${dayAndTime(one.until, props.model.now)}. ` : 'Permanently. ', h('bdi', null, one.reason)],
      changeButton(props, 'Lift', (send) => send(api.lift(one.id))),
    ),
  );

/** @param {Props} props */
export const Bans = (props) => [
  intro(
    'For somebody who has left the company, an owner deactivates the account instead.',
    opener(props, 'Ban or mute …', { kind: 'new-ban' }),
  ),
  loaded(props, api.restrictions(), ({ restrictions }) =>
    list(restrictionRows(props, restrictions), 'Nobody is banned or muted.'),
  ),
];

/** @param {string} who as it was typed */
function parseSubject(who) {
  const subject = who.trim().replace(/^@/, '');
  return { subject, type: ADDRESS.test(subject) ? 'address' : subject.startsWith('~') ? 'guest' : 'account' };
}

/** @param {Record<string, string>} given */
function intentOf({ who, kind, room }) {
  const { subject, type } = parseSubject(who);
  return type === 'account' && subject !== '' && { name: subject, action: kind, room };
}

/** @param {import('./changes.js').Send} send @param {Record<string, string>} given */
async function restrict(send, { who, ...given }) {
  const { subject, type } = parseSubject(who);
  const present = await send(api.restrictions());
  if (!present.ok) return present;
  // Under a new id, an earlier and longer one would stay in force.
  const earlier = present.data.restrictions.find(
    (/** @type {Restriction} */ one) =>
      one.kind === given.kind &&
      (one.room ?? '') === given.room &&
      subjectOf(one).toLowerCase() === subject.toLowerCase(),
  );
  const fields = Object.entries({ ...given, [type]: subject.replace(/^~/, '') }).filter(([, value]) => value);
  return send(api.restrict(earlier?.id ?? newId(Date.now()), Object.fromEntries(fields)));
}

export const BAN_DIALOGS = {
  'new-ban': (/** @type {Props & {who?: string}} */ { who, ...props }) =>
    changeForm(
      props,
      { title: 'Ban or mute', done: 'Apply', work: restrict },
      field('Account, ~guest, or IP addresses such as 203.0.113.0/24', {
        name: 'who',
        value: who,
        autofocus: true,
        autocomplete: 'off',
        autocapitalize: 'off',
      }),
      choice('What', 'kind', KINDS),
      choice('How long', 'duration', DURATIONS),
      roomChoice(props.model, 'Where', ['', 'Everywhere']),
      field('Reason', { name: 'reason', required: false, maxLength: 256, autocomplete: 'off' }),
      consequences(props.actions, intentOf),
    ),
};
