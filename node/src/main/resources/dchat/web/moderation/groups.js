// @ts-check
/**
 * Groups such as @oncall: everybody can list them, and moderators change them.
 *
 * @typedef {{name: string, members: string[], withoutPush?: string[]}} Group
 * @typedef {{model: import('../state/model.js').Model, actions: Actions}} Props
 */

import { h } from '../preact.js';
import { NAME, shownName } from '../accounts/directory.js';
import { PeoplePicker } from '../accounts/people-picker.js';
import { api } from '../api/calls.js';
import { Remote, field, form } from '../page/forms.js';
import { NAME_HINT } from '../page/input.js';
import { isModerator } from '../state/model.js';
/** @import { Actions } from '../app/actions.js' */

/** @param {Props & {only?: string}} props */
export function Groups({ model, actions, only }) {
  const row = (/** @type {Group} */ { name, members, withoutPush = [] }) =>
    h(
      'li',
      { key: name },
      h(
        'span',
        null,
        h('b', null, `@${name}`),
        ' ',
        h(
          'small',
          { translate: !members.length },
          members.map((member) => shownName(model, member)).join(', ') || 'nobody',
        ),
        withoutPush.length > 0 &&
          h(
            'small',
            { class: 'group-note unreachable' },
            'No device gets notifications: ',
            h('bdi', { translate: false }, withoutPush.map((member) => shownName(model, member)).join(', ')),
          ),
      ),
      isModerator(model) &&
        h(
          'button',
          { 'aria-label': `Edit @${name}`, onClick: () => actions.dialog({ kind: 'edit-group', name }) },
          'Edit',
        ),
    );
  const none = only ? 'You can’t see a person or group with this name.' : 'There are no groups yet, such as @oncall.';
  const show = (/** @type {{groups: Group[]}} */ { groups }) => {
    const shown = groups.filter(({ name }) => !only || name.toLowerCase() === only);
    return shown.length ? h('ul', { class: 'rows' }, shown.map(row)) : h('p', { class: 'faint' }, none);
  };
  return [
    h(Remote, { model, actions, call: api.groups(), show }),
    isModerator(model) &&
      h('p', null, h('button', { onClick: () => actions.dialog({ kind: 'new-group' }) }, 'New group')),
  ];
}

/** @param {Props & {name: string, problem?: string, busy?: boolean}} props */
function EditGroup({ model, actions, name, problem, busy }) {
  const question = { title: `Delete @${name}?`, words: 'Mentions of it won’t notify anybody.', done: 'Delete' };
  const remove = () =>
    actions.dialog({ kind: 'confirm', question, call: api.deleteGroup(name), stale: [api.groups()] });
  const show = (/** @type {{groups: Group[]}} */ { groups }) => {
    const group = groups.find((one) => one.name.toLowerCase() === name.toLowerCase());
    return [
      h(PeoplePicker, {
        // The list that was read earlier may be out of date.
        key: group?.members.join(),
        model,
        actions,
        problem,
        busy,
        title: `Members of @${name}`,
        people: group?.members,
        hint: `@${name} notifies those of them who can read the message.`,
        done: 'Save',
        submit: (members) => actions.submit(api.setGroup(name, members), api.groups()),
      }),
      group && h('p', { class: 'buttons more' }, h('button', { class: 'danger', onClick: remove }, 'Delete group …')),
    ];
  };
  return h(Remote, { model, actions, call: api.groups(), show });
}

/** @type {Record<string, (props: any) => any>} */
export const GROUP_DIALOGS = {
  groups: (props) => [h('h2', null, 'Groups'), h(Groups, props)],
  'new-group': ({ actions }) =>
    form(
      {
        title: 'New group',
        done: 'Choose members',
        submit: ({ name }) => actions.dialog({ kind: 'edit-group', name: name.replace(/^@/, '') }),
      },
      field('Name, for mentions', {
        name: 'name',
        pattern: `@?${NAME}`,
        title: NAME_HINT,
        placeholder: 'oncall',
        autocomplete: 'off',
        autocapitalize: 'off',
        autofocus: true,
      }),
    ),
  'edit-group': EditGroup,
};
