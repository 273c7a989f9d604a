// @ts-check
/** A list in pages that the reader can narrow down to what is unread. */

import { Component, h } from '../preact.js';
import { Pages } from './forms.js';
/** @import { Actions } from '../app/actions.js' */

/**
 * @typedef {object} Props
 * @prop {import('../state/model.js').Model} model
 * @prop {Actions} actions
 * @prop {number} count of the unread entries
 * @prop {number} revision the list is read again when it changes
 * @prop {(range: {unread?: boolean, before?: number}) => import('../api/calls.js').Call} call
 * @prop {string} field of an answer that has the entries
 * @prop {(entry: any) => number} keyOf
 * @prop {(entry: any) => number | undefined} cursorOf the value of `before` for the entries after this one
 * @prop {(entry: any) => any} row
 * @prop {{all: string, unread: string}} nothing what an empty list says
 */

/** @extends {Component<Props, {unread: boolean}>} */
export class UnreadList extends Component {
  state = { unread: false };

  render() {
    const { model, actions, count, revision, call, field, keyOf, cursorOf, row, nothing } = this.props;
    const { unread } = this.state;
    const page = (/** @type {number | undefined} */ before) => call({ unread: unread || undefined, before });
    /** @param {string} label @param {boolean} only */
    const filter = (label, only) =>
      h('button', { 'aria-pressed': unread === only, onClick: () => this.setState({ unread: only }) }, label);
    const item = (/** @type {any} */ entry) => h('li', { key: keyOf(entry) }, row(entry));
    return h(
      'div',
      { class: 'activity-list' },
      h('p', { class: 'filters' }, filter('All', false), filter(count ? `Unread (${count})` : 'Unread', true)),
      h(Pages, {
        key: unread,
        model,
        actions,
        call: page(undefined),
        revision,
        next: (/** @type {any} */ answer) => (answer.more ? page(cursorOf(answer[field].at(-1))) : null),
        show: (/** @type {any} */ answer) =>
          answer[field].length
            ? h('ol', null, answer[field].map(item))
            : h('p', { class: 'faint' }, unread ? nothing.unread : nothing.all),
      }),
    );
  }
}
