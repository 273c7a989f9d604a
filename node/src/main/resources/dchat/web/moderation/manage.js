// @ts-check
/** The panel for moderators and owners. */

import { h } from '../preact.js';
import { shownName } from '../accounts/directory.js';
import { Remote, advanced, choice, field } from '../page/forms.js';
import { AuditLog } from './audit.js';
import { Groups } from './groups.js';
import { Invitations } from './invitations.js';
import { isModerator, roleOf } from '../state/model.js';
import { Restrictions } from '../accounts/people.js';
import { erasingWords, isAdmission } from '../rooms/questions.js';
import { DeletedRooms } from '../rooms/room-dialogs.js';
import { api } from '../api/calls.js';

/** @param {{model: import('../state/model.js').Model, actions: any}} props */
export function ManagePanel({ model, actions }) {
  if (!isModerator(model)) return h('div', null, 'Only moderators can use this.');
  const section = (title, call, show) => [h('h3', null, title), h(Remote, { key: call.path, model, actions, call, show })];
  return h('div', { class: 'manage' },
    section('Reported messages', api.reports(), ({ reports }) =>
      rows(reports, 'None.', (report) => [
        h('span', null, h('b', null, report.author.startsWith('~') ? report.author : shownName(model, report.author)), ` in ${report.room ? `#${report.room}` : 'a private or erased room'}: `, report.text?.slice(0, 200), h('small', null, ` ${report.by}: ${report.reason || 'no reason given'}`)),
        h('button', { onClick: () => actions.change(api.closeReport(report.id), api.reports()) }, 'Done'),
      ])),
    h('h3', null, 'Invitations'),
    h(Invitations, { model, actions }),
    h('h3', null, 'Groups'),
    h(Groups, { model, actions }),
    section('Bans and mutes', api.restrictions(), ({ restrictions }) => restrictions.length
      ? h(Restrictions, { all: restrictions, model, actions })
      : h('p', { class: 'faint' }, 'None. To add one, choose someone under People, or the name of a message.')),
    section('Policy', api.policy(), (policy) => h(Policy, { policy, owner: roleOf(model) === 'owner', actions })),
    h(Remote, { model, actions, call: api.policyPreview(), show: ({ erasures }) => erasures.filter((one) => one.messages || one.rooms || one.files).map((erasure) =>
      h('p', { key: erasure.setting }, erasingWords(erasure), ' ', roleOf(model) === 'owner' && h('button', {
        onClick: () => actions.change(api.changePolicy(erasure.setting, erasure.former), api.policy(), api.policyPreview()),
      }, 'Undo'))) }),
    h('h3', null, 'Deleted rooms'),
    h(DeletedRooms, { model, actions }),
    h('h3', null, 'Audit log'),
    h(AuditLog, { model, actions }));
}

const rows = (all, none, show) =>
  all.length
    ? h('ul', { class: 'rows' }, all.map((one) => h('li', { key: one.id }, show(one))))
    : h('p', { class: 'faint' }, none);

/** @type {Record<string, [string, string[][]]>} */
const CHOICES = {
  guests: ['Guests', [['allow', 'can read and write'], ['read-only', 'can read'], ['deny', 'have no access']]],
  registration: ['Registration', [['open', 'open to everyone'], ['invite', 'with an invitation'], ['closed', 'closed']]],
  sessions: ['Devices per account', [['many', 'several'], ['one', 'one at a time']]],
  'files.from': ['Files can be sent by', [['members', 'members'], ['moderators', 'moderators'], ['nobody', 'nobody']]],
  push: ['Notifications while the chat is closed', [['texts', 'with the message'], ['names', 'only who wrote where'], ['off', 'off']]],
  'new-rooms': ['A new public room appears', [['everybody', 'in everybody’s list'], ['directory', 'in the directory, for people to join']]],
  'rooms.create': ['New rooms can be created by', [['guests', 'everyone'], ['members', 'members'], ['moderators', 'moderators']]],
};

function Policy({ policy, owner, actions }) {
  const change = async ({ target }) => {
    const { name, value, type } = target;
    if (name === 'retention' || name === 'files.keep' || isAdmission(name)) {
      // The field shows what applies until the change is made.
      target.value = policy[name];
      await (isAdmission(name) ? actions.setAdmission(name, value) : actions.keepFor(name, value));
      return;
    }
    if (!(await actions.change(api.changePolicy(name, type === 'number' ? Number(value) : value), api.policy())).ok) target.value = policy[name];
  };
  // An older node lacks some settings.
  const choices = (...names) => names.filter((name) => name in policy).map((name) => choice(CHOICES[name][0], name, CHOICES[name][1], policy[name]));
  return h('fieldset', { class: 'policy', disabled: !owner, onChange: change },
    h('legend', { class: 'unseen' }, 'Policy'),
    choices('guests', 'registration', 'rooms.create', 'new-rooms', 'files.from', 'push'),
    h('div', { key: policy.retention }, field('Keep messages for (forever, or days such as 30d)', { name: 'retention', value: policy.retention })),
    h('div', { key: `files ${policy['files.keep']}` }, field('Keep files for (forever, or days such as 30d)', { name: 'files.keep', value: policy['files.keep'] })),
    advanced(
      choices('sessions'),
      field('Number of rooms, at most', { name: 'rooms.max', type: 'number', min: 1, value: policy['rooms.max'] }),
      field('Rooms per person, at most', { name: 'rooms.max-per-person', type: 'number', min: 1, value: policy['rooms.max-per-person'] }),
      field('Largest file in MiB', { name: 'files.max-mib', type: 'number', min: 1, max: 9999, value: policy['files.max-mib'] }),
      field('Files per person and day in MiB', { name: 'files.mib-per-day', type: 'number', min: 1, value: policy['files.mib-per-day'] }),
      field('All files together in MiB (or unlimited)', { name: 'files.total-mib', value: policy['files.total-mib'] })));
}
