// @ts-check
/**
 * Limits an account to some rooms.
 *
 * @import { Props } from './parts.js'
 */

import { h } from '../preact.js';
import { shownName } from '../accounts/directory.js';
import { adminApi } from '../api/admin-calls.js';
import { api } from '../api/calls.js';
import { roomsLike } from '../rooms/directory-dialog.js';
import { changeForm } from './changes.js';
import { loaded, note, opener, row } from './parts.js';

/** Warns if a limited person can read the public rooms anyway. @param {Props} props */
export const openPolicyWarning = (props) =>
  loaded(props, api.policy(), ({ guests, registration }) => {
    const ways = [guests !== 'deny' && 'without signing in', registration === 'open' && 'by registering'].filter(
      Boolean,
    );
    const words = `A limit doesn’t protect public rooms yet: anyone can read them ${ways.join(' or ')}. An owner can change that under Sign-in.`;
    return ways.length > 0 && h('p', { class: 'problem', role: 'alert' }, words);
  });

/** Checkboxes for `chosenRooms`. @param {string} title @param {string[]} names @param {string[]} chosen */
export const roomChoice = (title, names, chosen = []) =>
  h(
    'fieldset',
    { class: 'room-choice', key: chosen.join() },
    h('legend', null, title),
    [...new Set([...chosen, ...names])].map((name) =>
      h(
        'label',
        { key: name },
        h('input', { type: 'checkbox', name: `#${name}`, defaultChecked: chosen.includes(name) }),
        `#${name}`,
      ),
    ),
  );

/** @param {object} given the fields of a form */
export const chosenRooms = (given) => Object.keys(given).flatMap((key) => (key.startsWith('#') ? key.slice(1) : []));

/** @param {Props} props @param {import('./people.js').Account} account */
export function limitRow(props, { name, limited }) {
  const choose = opener(props, limited ? 'Choose rooms …' : 'Limit …', { kind: 'limit', name });
  if (!limited) return row('limit', 'Limit to some rooms', 'For contractors, customers and bots.', choose);
  const question = {
    title: `Remove the limit of ${shownName(props.model, name)}?`,
    words: 'The account will see all people and all public rooms, with their earlier messages.',
    done: 'Remove the limit',
  };
  const lift = opener(props, 'Remove the limit …', { kind: 'confirm', question, call: adminApi.liftLimit(name) });
  return row('limit', 'Limited', ['Sees only the rooms that it was added to.', openPolicyWarning(props)], choose, lift);
}

export const LIMIT_DIALOGS = {
  limit: (/** @type {Props & {name: string}} */ { name, ...props }) =>
    loaded(props, adminApi.limitOf(name), ({ limited, rooms }) =>
      changeForm(
        props,
        {
          title: `Limit ${shownName(props.model, name)} to these rooms`,
          done: limited ? 'Save' : 'Limit',
          work: (send, given) => send(adminApi.limit(name, chosenRooms(given))),
        },
        openPolicyWarning(props),
        roomChoice(
          'Public rooms',
          roomsLike(props.model, '').flatMap((room) => (room.private ? [] : room.name)),
          rooms,
        ),
        note(
          'The account keeps its private rooms and direct messages.',
          !limited && ' Its bots and webhooks stop, and private rooms that it owns pass to another member.',
        ),
      ),
    ),
};
