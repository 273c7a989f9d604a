// @ts-check
/**
 * The reader's devices: those with a session, and those that get only pages.
 *
 * @typedef {{id: string, device: string, address: string, createdAt: string, lastUsed: string, current: boolean, push?: boolean}} Session
 * @typedef {{id: string, device: string, sessionEndedAt: string}} PagesOnly
 * @typedef {{sessions?: Session[], pagesOnly?: PagesOnly[]}} List
 * @typedef {{model: import('../state/model.js').Model, actions: import('../app/actions.js').Actions}} Props
 */

import { api } from '../api/calls.js';
import { dayIn, timeOf } from '../messages/text.js';
import { Eagerly, Remote } from '../page/forms.js';
import { h } from '../preact.js';

/** @param {{device: string}} one */
const nameOf = ({ device }) => device || 'unnamed device';

/** @param {Props} props */
export function Devices({ model, actions }) {
  const ending = (/** @type {string} */ id, /** @type {string} */ label) =>
    h('button', { onClick: () => actions.change(api.endSession(id), api.sessions()) }, label);
  const row = (/** @type {Session | PagesOnly} */ one, /** @type {string} */ note, /** @type {any} */ control) =>
    h(
      'li',
      { key: one.id },
      h(
        'span',
        null,
        nameOf(one),
        'address' in one && one.address && h('small', null, ` ${one.address}`),
        h('small', { class: 'group-note' }, note),
      ),
      control,
    );
  // Devices often have the same name and address. Nodes record a use only every few hours.
  const signedIn = (/** @type {Session} */ one) =>
    row(
      one,
      `Signed in ${dayIn(one.createdAt, model.now)}, ${timeOf(one.createdAt)}; last used ${dayIn(one.lastUsed, model.now)}`,
      one.current ? h('small', null, 'this device') : ending(one.id, 'End session'),
    );
  const signedOut = (/** @type {PagesOnly} */ one) =>
    row(one, `Session ended ${dayIn(one.sessionEndedAt, model.now)}; still gets pages`, ending(one.id, 'Remove'));
  const show = (/** @type {List} */ { sessions = [], pagesOnly = [] }) =>
    h('ul', { class: 'rows' }, sessions.map(signedIn), pagesOnly.map(signedOut));
  return h(Remote, { model, actions, call: api.sessions(), show });
}

/** Says what a new password does to the other devices. @param {Props} props */
export function SilencedDevices({ model, actions }) {
  function show(/** @type {List} */ { sessions = [], pagesOnly = [] }) {
    const names = [...sessions.filter(({ push, current }) => push && !current), ...pagesOnly].map(nameOf).join(', ');
    return h(
      'p',
      { class: 'faint' },
      'This signs out your other devices.',
      names && h('b', null, ` These get no pages or other notifications until you sign in there again: ${names}.`),
    );
  }
  return h(Eagerly, { model, actions, call: api.sessions(), show });
}
