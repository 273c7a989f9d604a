// @ts-check
/**
 * Groups such as @oncall: everybody can list them, and moderators change them.
 *
 * @typedef {import('../paging/pages.js').Group & {withoutPush?: string[]}} Group
 * @typedef {{model: import('../state/model.js').Model, actions: Actions}} Props
 */

import { h } from '../preact.js';
import { NAME, shownName } from '../accounts/directory.js';
import { PeoplePicker } from '../accounts/people-picker.js';
import { api } from '../api/calls.js';
import { Remote, choice, field, form } from '../page/forms.js';
import { NAME_HINT } from '../page/input.js';
import { DEFAULT_INTERVAL, PASSES, intervalWords } from '../paging/commands.js';
import { isModerator } from '../state/model.js';
/** @import { Actions } from '../app/actions.js' */

/** @param {Props & {only?: string}} props */
export function Groups({ model, actions, only }) {
  const row = (/** @type {Group} */ { name, members, paging, withoutPush = [] }) =>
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
        paging &&
          h(
            'small',
            { class: 'group-note' },
            `Pages every ${intervalWords(paging.every)}${paging.then ? `, then also @${paging.then}` : ''}`,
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
          { 'aria-label': `Paging of @${name}`, onClick: () => actions.dialog({ kind: 'group-paging', name }) },
          'Paging',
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

/** In seconds. The shortest is for drills. */
const INTERVALS = [10, 60, 120, 300, 600, 900, 1800, 3600];

/** @param {Props & {name: string, problem?: string, busy?: boolean}} props */
function GroupPaging({ model, actions, name, problem, busy }) {
  /** @type {Group[]} */ const groups = model.data[api.groups().path]?.groups ?? [];
  const { paging } = groups.find((one) => one.name === name) ?? {};
  const { every = DEFAULT_INTERVAL, then = '' } = paging ?? {};
  const intervals = [...new Set([...INTERVALS, every])]
    .sort((a, b) => a - b)
    .map((one) => [`${one}`, intervalWords(one)]);
  const others = groups.filter((one) => one.name !== name).map((one) => [one.name, `@${one.name}`]);
  const submit = (/** @type {{every: string, then: string}} */ given) =>
    actions.submit(api.setPaging(name, { every: Number(given.every), then: given.then || undefined }), api.groups());
  const turnOff = () => actions.submit(api.endPaging(name), api.groups());
  return [
    form(
      { title: `Paging of @${name}`, done: paging ? 'Save' : 'Turn paging on', submit, problem, busy },
      h('p', null, `A mention of @${name} repeats until somebody takes it. ${PASSES}`),
      choice('Repeat every', 'every', intervals, `${every}`),
      choice('From the third round, also call', 'then', [['', 'no other group'], ...others], then),
    ),
    paging && h('p', { class: 'buttons more' }, h('button', { class: 'danger', onClick: turnOff }, 'Turn paging off')),
  ];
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
  'group-paging': GroupPaging,
};
