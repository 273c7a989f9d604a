// @ts-check
/**
 * The audit log. Sign-ins are left out at first, because they would bury the changes.
 *
 * @typedef {{index: number, at: string, actor: string, action: string, target: string, reason?: string}} Entry
 * @typedef {{model: import('../state/model.js').Model, actions: any}} Props
 */

import { Component, h } from '../preact.js';
import { api } from '../api/calls.js';
import { dayWords, timeOf } from '../messages/text.js';
import { Pages } from '../page/forms.js';

/** @extends {Component<Props, {signIns: boolean}>} */
export class AuditLog extends Component {
  state = { signIns: false };

  /** @param {Props} props @param {{signIns: boolean}} state */
  render({ model, actions }, { signIns }) {
    const row = (/** @type {Entry} */ { index, at, actor, action, target, reason }) =>
      h(
        'li',
        { key: index },
        h(
          'span',
          null,
          h('small', null, `${dayWords(at, model.now)} ${timeOf(at)} `),
          h('b', null, actor),
          ` ${action} `,
          target,
          reason && h('small', null, ` ${reason}`),
        ),
      );
    const show = (/** @type {{entries: Entry[]}} */ { entries }) => {
      const shown = entries.filter(({ action }) => signIns || !/^sign-(in|out)/.test(action));
      return shown.length
        ? h('ul', { class: 'rows audit' }, shown.map(row))
        : h('p', { class: 'faint' }, entries.length ? `${entries.length} sign-ins are hidden.` : 'Empty.');
    };
    return [
      h(
        'label',
        { class: 'check' },
        h('input', { type: 'checkbox', checked: signIns, onChange: () => this.setState({ signIns: !signIns }) }),
        'Show sign-ins',
      ),
      h(Pages, { model, actions, call: api.audit(), next: ({ more, prev }) => more && api.audit(prev), show }),
    ];
  }
}
