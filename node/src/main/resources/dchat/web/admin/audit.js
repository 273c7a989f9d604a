// @ts-check
/**
 * The audit log. Sign-ins are left out at first, because they would bury the changes.
 *
 * @import { Props } from './parts.js'
 * @typedef {{index: number, at: string, actor: string, action: string, target: string, reason?: string, address?: string, sentence: string}} Entry
 */

import { Component, h } from '../preact.js';
import { adminApi } from '../api/admin-calls.js';
import { clean, dayWords, momentOf, timeOf } from '../messages/text.js';
import { count } from '../rooms/questions.js';
import { list, paged, searchField } from './parts.js';

/** @param {Entry} entry @param {number} now */
function entryRow(entry, now) {
  const { index, at, actor, address } = entry;
  const sentence = clean(entry.sentence);
  const words = sentence.startsWith(`${actor} `)
    ? [h('b', null, actor), sentence.slice(actor.length)]
    : sentence[0].toUpperCase() + sentence.slice(1);
  return h(
    'li',
    { key: index, class: 'audited' },
    h('time', { dateTime: at, title: momentOf(at) }, `${dayWords(at, now)}, ${timeOf(at)}`),
    h('span', { class: 'about' }, words),
    h('small', null, address),
  );
}

/** @extends {Component<Props, {signIns: boolean, search: string}>} */
export class AuditLog extends Component {
  state = { signIns: false, search: '' };

  render() {
    const { signIns, search } = this.state;
    const isWanted = (/** @type {Entry} */ entry) =>
      (signIns || !/^sign-(in|out)/.test(entry.action)) &&
      `${clean(entry.sentence)} ${entry.address ?? ''}`.toLowerCase().includes(search.toLowerCase());
    const show = (/** @type {{entries: Entry[]}} */ { entries }) =>
      list(
        entries.filter(isWanted).map((entry) => entryRow(entry, this.props.model.now)),
        entries.length ? `The filter hides ${count(entries.length, 'entry', 'entries')}.` : 'Nothing has happened yet.',
      );
    return [
      h(
        'div',
        { class: 'filters' },
        searchField('Filter the entries below', (text) => this.setState({ search: text })),
        h(
          'label',
          { class: 'check' },
          h('input', { type: 'checkbox', checked: signIns, onChange: () => this.setState({ signIns: !signIns }) }),
          'Show sign-ins',
        ),
      ),
      paged(this.props, adminApi.audit(), ({ more, prev }) => more && adminApi.audit(prev), show),
    ];
  }
}
