// @ts-check
/** The dialog that sets the reader's status. */

import { Component, h } from '../preact.js';
import { api } from '../api/calls.js';
import { choice, field, form } from '../page/forms.js';
import { statusOf } from './directory.js';
/** @import { Actions } from '../app/actions.js' */

const HOUR = 3_600_000;
const EXAMPLES = ['In a meeting', 'At lunch', 'On call', 'Off sick', 'On holiday'];
const ENDS = [
  ['never', 'never'],
  ['hour', 'in an hour'],
  ['today', 'at the end of today'],
  ['week', 'at the end of Sunday'],
  ['date', 'on a date …'],
];

/**
 * Returns when a status expires, by this device's calendar.
 *
 * @param {string} end one of ENDS @param {string} date the value of the date field @param {number} now
 */
export function expiryOf(end, date, now) {
  const today = new Date(now);
  const midnight = (/** @type {number} */ days) =>
    new Date(today.getFullYear(), today.getMonth(), today.getDate() + days);
  switch (end) {
    case 'hour':
      return new Date(now + HOUR);
    case 'today':
      return midnight(1);
    case 'week':
      return midnight(((7 - today.getDay()) % 7) + 1);
    case 'date':
      return new Date(date);
    default:
      return undefined;
  }
}

/** Returns a time as a date field takes it. @param {string | number} at */
function localTime(at) {
  const date = new Date(at);
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
}

/** @typedef {{model: import('../state/model.js').Model, actions: Actions, text?: string, until?: number, problem?: string, busy?: boolean}} Props */

/** @extends {Component<Props, {end: string}>} */
export class StatusDialog extends Component {
  present = statusOf(this.props.model, this.props.model.me?.name ?? '');
  until = this.props.text ? this.props.until : this.present?.until;
  state = { end: this.until ? 'date' : 'never' };

  /** @param {import('../api/calls.js').Call} call */
  send(call) {
    this.props.actions.submit(call, api.people());
  }

  /** @param {Props} props @param {{end: string}} state */
  render({ model, text = this.present?.text, problem, busy }, { end }) {
    const submit = (/** @type {Record<string, string>} */ given) =>
      this.send(
        given.text.trim()
          ? api.setStatus(given.text.trim(), expiryOf(end, given.date, Date.now())?.toISOString())
          : api.clearStatus('me'),
      );
    return [
      form(
        { title: 'Your status', done: 'Save', submit, problem, busy },
        field('Status', {
          name: 'text',
          value: text,
          required: false,
          maxLength: 100,
          list: 'statuses',
          placeholder: 'Away until Monday',
          autocomplete: 'off',
          autofocus: true,
        }),
        h(
          'datalist',
          { id: 'statuses' },
          EXAMPLES.map((value) => h('option', { key: value, value })),
        ),
        h(
          'div',
          { onChange: (/** @type {any} */ event) => this.setState({ end: event.target.value }) },
          choice('Expires', 'end', ENDS, end),
        ),
        end === 'date' &&
          field('Date and time', {
            name: 'date',
            type: 'datetime-local',
            min: localTime(model.now),
            value: localTime(this.until ?? new Date(model.now + 24 * HOUR).setHours(9, 0)),
          }),
        h('p', { class: 'faint' }, 'People see it beside your name and when they write to you.'),
      ),
      this.present &&
        h(
          'p',
          { class: 'buttons more' },
          h('button', { onClick: () => this.send(api.clearStatus('me')) }, 'Clear status'),
        ),
    ];
  }
}
