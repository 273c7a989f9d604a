// @ts-check
/**
 * How long messages and files are kept, and the way to one person's data.
 *
 * @import { Call, Props } from './parts.js'
 * @import { Erasure } from '../rooms/questions.js'
 */

import { h } from '../preact.js';
import { NAME } from '../accounts/directory.js';
import { adminApi } from '../api/admin-calls.js';
import { api } from '../api/calls.js';
import { momentOf } from '../messages/text.js';
import { field } from '../page/forms.js';
import { NAME_HINT, submitTo } from '../page/input.js';
import { erasingWords } from '../rooms/questions.js';
import { changeButton } from './changes.js';
import { loaded, note, section } from './parts.js';
import { policySettings } from './policy.js';
import { erasesSomething } from './policy-questions.js';
import { POLICY_WORDS } from './policy-words.js';

/**
 * Erasures that haven't begun.
 *
 * @param {Props} props @param {Call} preview @param {(erasure: Erasure) => Record<string, Call>} undo by button label
 */
export const comingErasures = (props, preview, undo) =>
  loaded(props, preview, (/** @type {{erasures: Erasure[]}} */ { erasures }) =>
    erasures.filter(erasesSomething).map((erasure) =>
      h(
        'div',
        { key: erasure.setting, class: 'notice' },
        h('span', null, erasingWords(erasure)),
        Object.entries(undo(erasure)).map(([label, call]) => changeButton(props, label, (send) => send(call))),
      ),
    ),
  );

/** @param {Props} props */
export const clockWarning = (props) =>
  loaded(props, adminApi.clock(), ({ needsConfirmation, counted }) => {
    const ask = () => {
      const now = new Date().toISOString();
      const words = `If it is ${momentOf(now)} now, confirm it. Everything that has expired by then will be erased for good.`;
      const question = { title: 'Is this time right?', words, done: 'Confirm the time' };
      props.actions.dialog({ kind: 'confirm', question, call: adminApi.confirmTime(now) });
    };
    return (
      needsConfirmation &&
      h(
        'div',
        { class: 'notice' },
        h('span', null, `The clocks jumped, or the cluster was off. Erasure is still based on ${momentOf(counted)}.`),
        h('button', { onClick: ask }, 'Confirm the time …'),
      )
    );
  });

/** @param {Props} props */
export const Retention = (props) => [
  note('Whatever is older is erased on all nodes, for good. A shorter time applies a day after you set it.'),
  clockWarning(props),
  comingErasures(props, adminApi.policyPreview(), ({ setting, former }) => ({
    Undo: adminApi.changePolicy(setting, former),
  })),
  loaded(props, api.policy(), (policy) => h('div', null, policySettings(props, policy, POLICY_WORDS.retention))),
  section(
    'Export or erase a person’s data',
    note('This also works for a deleted account. For a guest, write ~ before the name.'),
    h(
      'form',
      { class: 'add', onSubmit: submitTo(({ name }) => props.actions.set({ admin: `admin/people/${name}` })) },
      field('Account', { name: 'name', pattern: `~?${NAME}`, title: NAME_HINT, autocapitalize: 'off' }),
      h('button', null, 'Show'),
    ),
  ),
];
