// @ts-check
/**
 * One person: role, signing in, leaving the company, personal data. Also a guest (~NAME) or a deleted account.
 *
 * @import { Child, Props } from './parts.js'
 * @import { Account } from './people.js'
 * @import { Question } from '../rooms/questions.js'
 * @typedef {Props & {name: string}} Named
 */

import { h } from '../preact.js';
import { OWN_EXPORT } from '../page/confirmations.js';
import { isName, personOf, shownName } from '../accounts/directory.js';
import { faceOf, nameWithAccount } from '../accounts/faces.js';
import { lastUse } from '../accounts/people.js';
import { adminApi } from '../api/admin-calls.js';
import { api } from '../api/calls.js';
import { dayIn } from '../messages/text.js';
import { download } from '../page/forms.js';
import { count, ownerQuestion } from '../rooms/questions.js';
import { restrictionRows } from './bans.js';
import { changeButton, changeForm } from './changes.js';
import { holdingsSection } from './holdings.js';
import { limitRow } from './limits.js';
import { dayAndTime, folded, isOwner, list, loaded, note, opener, row, section } from './parts.js';
import { SsoLinks, accountTags, deletion, ssoLinkOf } from './people.js';
import { setting } from './setting.js';

/** An export has all messages of a person. */
const EXPORT_TIMEOUT = 600_000;

/** @param {Named} props */
export function Person(props) {
  const { model, name } = props;
  if (!isName(name.replace(/^~/, ''))) return note('This isn’t the name of an account.');
  if (name.startsWith('~')) return [note('A guest.'), list(dataRows(props))];
  return loaded(props, api.accounts({ limit: 1, prefix: name }), (/** @type {{accounts?: Account[]}} */ found) => {
    const account = found.accounts?.find((one) => one.name.toLowerCase() === name.toLowerCase());
    if (account) return accountPage({ ...props, name: account.name }, account);
    const restore = 'For 30 days after it was deleted. It is restored when the person signs in with the code.';
    return [
      note(`There is no account ${name}. It may have been deleted.`),
      isOwner(model) && list([resetRow(props, 'Bring the account back', restore), ...dataRows(props)]),
      isOwner(model) && holdingsSection(props, name),
    ];
  });
}

/** @param {Named} props @param {Account} account @returns {Child} */
function accountPage(props, account) {
  const { model, actions, name } = props;
  const owner = isOwner(model);
  const governs = name !== model.me?.name && (owner || /member|bot/.test(account.role));
  const lost = 'The person enters the code in place of the password, and chooses a new one.';
  const access = [
    governs && !account.deactivated && resetRow(props, 'Lost password', lost),
    governs && owner && account.twoFactor && twoFactorRow(props),
    owner && ssoRow(props),
    owner && /member|bot/.test(account.role) && limitRow(props, account),
    governs && owner && deactivationRow(props, account),
  ].filter(Boolean);
  const keep = 'Its messages stay. For somebody who has left, deactivating is usually better.';
  return [
    h(
      'div',
      { class: 'person' },
      faceOf(model, name, true, actions, true),
      h(
        'div',
        null,
        h('p', null, nameWithAccount(model, name), accountTags(account)),
        note(`Account since ${dayIn(account.createdAt, model.now)}, ${lastUse(account, model.now)}.`),
        loaded(props, api.groups(), (/** @type {{groups: {name: string, members: string[]}[]}} */ { groups }) => {
          const own = groups.filter(({ members }) => members.includes(name)).map((group) => `@${group.name}`);
          return own.length > 0 && note(`In ${own.join(', ')}.`);
        }),
      ),
    ),
    owner && h(SsoLinks, props),
    owner && h('div', null, roleSetting(props, account), nameSetting(props)),
    access.length > 0 && section('Access', list(access)),
    owner && holdingsSection(props, name),
    owner &&
      section(
        'Personal data',
        list([
          ...dataRows(props),
          governs &&
            row('delete', 'Delete the account', keep, opener(props, 'Delete …', deletion(name), { class: 'danger' })),
        ]),
      ),
    governs &&
      folded(
        'Bans and mutes',
        list(restrictionRows(props, account.restrictions)),
        h('p', null, opener(props, 'Ban or mute …', { kind: 'new-ban', who: name })),
      ),
  ];
}

/** @param {Named} props @param {Account} account @param {string} role @returns {Question | null} */
function roleQuestion({ model, name }, account, role) {
  if (role === 'owner') return ownerQuestion(name);
  if (!/owner|moderator/.test(account.role)) return null;
  const own = name === model.me?.name;
  const lost = `${own ? 'Your' : 'Their'} invitations and reset codes will be revoked, and ${own ? 'your' : 'their'} webhooks stop until somebody renews them.`;
  return {
    title: own ? 'Give up ownership of this chat?' : `Make ${name} a ${role}?`,
    words: own ? `Only another owner can undo this. ${lost}` : lost,
    done: `Make ${own ? 'me a ' : ''}${role}`,
  };
}

/** @param {Named} props @param {Account} account */
const roleSetting = (props, account) =>
  setting(props, {
    label: 'Role',
    hint: 'Moderators invite people, reset passwords and look after rooms. Owners can change everything.',
    choices: { member: 'member', ...(!account.limited && { moderator: 'moderator', owner: 'owner' }), bot: 'bot' },
    value: account.role,
    call: (role) => adminApi.setRole(props.name, role),
    check: async (_, role) => ({ question: roleQuestion(props, account, role) }),
  });

/** @param {Named} props */
const nameSetting = (props) =>
  setting(props, {
    label: 'Name that others see',
    example: props.name,
    maxLength: 64,
    value: personOf(props.model, props.name)?.displayName ?? '',
    call: (wanted) => (wanted ? adminApi.setDisplayName(props.name, wanted) : api.removeDisplayName(props.name)),
  });

/** @param {Named} props */
function twoFactorRow(props) {
  const { model, name } = props;
  const question = {
    title: `Remove the second factor of ${name}?`,
    words: `Whoever has the password can then sign in, or set up another app. Make sure that it is really ${shownName(model, name)} who is asking.`,
    done: 'Remove',
  };
  return row(
    'two-factor',
    'Two-factor authentication',
    'On. Remove it if the person has lost the phone and the recovery codes.',
    opener(props, 'Remove …', { kind: 'confirm', question, call: adminApi.removeTwoFactor(name) }),
  );
}

/** @param {Named} props @param {string} title @param {string} words */
function resetRow(props, title, words) {
  const { model, actions, name } = props;
  const button = changeButton(props, 'Create a reset code', async (send) => {
    const outcome = await send(adminApi.resetPassword(name));
    if (outcome.ok) {
      actions.reveal({
        title: `A reset code for ${name}`,
        words: `It works once, until ${dayAndTime(outcome.data.expiresAt, model.now)}. Make sure that it is really ${shownName(model, name)} who gets it.`,
        values: [{ label: 'Code', value: outcome.data.code }],
      });
    }
    return outcome;
  });
  return row('reset', title, words, button);
}

/** @param {Named} props */
function ssoRow(props) {
  const { model, name } = props;
  const sso = ssoLinkOf(model, name);
  if (!sso) return null;
  const words = `${name} can no longer sign in through the provider, and the provider can no longer end the access.`;
  const signedOut = name === model.me?.name ? '' : ' All devices are signed out.';
  const question = { title: `Unlink ${name} from ${sso.identity}?`, words: words + signedOut, done: 'Unlink' };
  const state = [
    `Linked to ${sso.identity}.`,
    sso.status === 'refused' && 'The provider refuses this person.',
    sso.confirmedAt && `Last confirmed: ${dayAndTime(sso.confirmedAt, model.now)}.`,
    sso.reason && `Problem: ${sso.reason}.`,
  ];
  return row(
    'sso',
    'Single sign-on',
    state.filter(Boolean).join(' '),
    opener(props, 'Unlink …', { kind: 'confirm', question, call: adminApi.unlink(name) }),
  );
}

/** @param {Named} props @param {Account} account */
function deactivationRow(props, { name, deactivated }) {
  const reactivate = changeButton(props, 'Reactivate', (send) => send(adminApi.setDeactivated(name, false)));
  if (deactivated) return row('active', 'Deactivated', 'This person can’t sign in.', reactivate);
  const question = {
    title: `Deactivate ${shownName(props.model, name)}?`,
    words:
      'All devices are signed out, and nobody can sign in to the account or send it direct messages. Its messages stay, and colleagues see that it is deactivated. Its invitations are revoked, and its bots and webhooks stop until somebody takes them over on this page. You can reactivate it at any time.',
    done: 'Deactivate',
  };
  const intent = { name, action: 'deactivate' };
  return row(
    'active',
    'Left the company?',
    'Deactivating ends all access and keeps the messages. You can undo it.',
    opener(props, 'Deactivate …', { kind: 'confirm', question, intent, call: adminApi.setDeactivated(name, true) }),
  );
}

/** @param {Named} props */
async function saveExport({ actions, name }) {
  const outcome = await actions.ask(adminApi.exportOf(name), { longest: EXPORT_TIMEOUT });
  if (outcome.ok) download(`${name}.json`, JSON.stringify(outcome.data, null, 2), 'application/json');
  return outcome;
}

/** @param {Named} props */
function dataRows(props) {
  const { model, name } = props;
  const own = name === model.me?.name;
  const partial = 'Without direct messages and the private rooms that you aren’t in. An export on a server has them.';
  const save = changeButton(props, 'Download', () => saveExport(props));
  const erase = opener(props, 'Erase …', { kind: 'erase-person', name }, { class: 'danger' });
  return [
    isOwner(model) && row('export', 'Export', own ? OWN_EXPORT : partial, save),
    !own && row('erase', 'Erase everything', 'Removes the name and all messages, for good.', erase),
  ];
}

export const PERSON_DIALOGS = {
  'erase-person': (/** @type {Named} */ { name, ...props }) =>
    loaded(props, adminApi.erasure(name), ({ messages, directMessages, stays }) =>
      changeForm(
        props,
        {
          title: `Erase ${name} for good?`,
          done: 'Erase for good',
          careful: true,
          async work(send) {
            const outcome = await send(adminApi.deleteAccount(name, 'erase'));
            if (outcome.ok)
              props.actions.set({ admin: 'admin/people', notice: `${name} is being erased on all nodes.` });
            return outcome;
          },
        },
        h(
          'p',
          null,
          `${count(messages, 'message')} in rooms and ${count(directMessages, 'direct message')} will be erased, with their files`,
          name.startsWith('~') ? '. ' : ', and so will the account. ',
          h('b', null, 'This can’t be undone.'),
        ),
        note('What stays:'),
        h(
          'ul',
          { class: 'stays' },
          stays.map((/** @type {string} */ words) => h('li', { key: words }, words)),
        ),
      ),
    ),
};
