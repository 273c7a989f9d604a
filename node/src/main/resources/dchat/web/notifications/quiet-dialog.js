// @ts-check
/**
 * The dialog for quiet hours, and a person's local time. The node reads what is typed.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Model } from '../state/model.js'
 */

import { api } from '../api/calls.js';
import { quietApi } from '../api/quiet-calls.js';
import { Quietly, field, form } from '../page/forms.js';
import { OnCallNote } from '../paging/views.js';
import { Component, h } from '../preact.js';
import { presentKey } from '../rooms/renaming.js';
import { roomKey } from '../state/conversation.js';
import { ScheduleFields } from './schedule-fields.js';
import { quietText, windowsOf, windowsWords } from './schedule.js';

/** @typedef {{model: Model, actions: Actions, typed?: string, here?: string, problem?: string, busy?: boolean}} Props */
/** @typedef {{zone: string, hours: string, rooms: string[], problem?: string}} Proposal */
/** @typedef {Proposal & {windows: import('./schedule.js').TimeWindow[] | null, picked: string}} State */

const deviceZone = () => Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Returns the rooms that break through, by their present names. @param {Model} model @returns {string[]} */
const storedRooms = (model) =>
  (model.quietHours?.rooms ?? []).map(
    ({ room, conversationId }) =>
      Object.values(model.chats).find((chat) => chat.kind === 'room' && chat.conversationId === conversationId)?.key ??
      roomKey(room),
  );

/**
 * Returns what the dialog begins with: what is stored, changed by what follows /quiet.
 *
 * @param {Model} model @param {string} [typed] @param {string} [here] the conversation in which it was typed
 * @returns {Proposal}
 */
export function proposal(model, typed = '', here = '') {
  const rooms = storedRooms(model);
  const stored = { zone: model.quietHours?.timeZone || deviceZone(), hours: model.quietHours?.hours ?? '', rooms };
  const [, word = '', rest = ''] = typed.match(/^(allow|deny|zone|off$)\b\s*(.*)$/is) ?? [];
  const room = rest && !rest.startsWith('@') ? presentKey(model, roomKey(rest.replace(/^#/, ''))) : rest || here;
  switch (word.toLowerCase()) {
    case 'allow':
      return room.startsWith('#')
        ? { ...stored, rooms: [...new Set([...rooms, room])] }
        : { ...stored, problem: 'Only rooms can override quiet hours.' };
    case 'deny':
      return { ...stored, rooms: rooms.filter((one) => one !== room) };
    case 'zone':
      return /^off$/i.test(rest) ? { rooms, zone: '', hours: '' } : { ...stored, zone: rest || deviceZone() };
    case 'off':
      // Colleagues see the time zone, so removing the hours must not set one.
      return { rooms, zone: model.quietHours?.timeZone ?? '', hours: '' };
    default:
      return { ...stored, hours: typed || stored.hours };
  }
}

/** @param {string} id @param {string[]} values */
const suggestions = (id, values) =>
  h(
    'datalist',
    { id },
    values.map((value) => h('option', { key: value, value })),
  );

/** @extends {Component<Props, State>} */
export class QuietDialog extends Component {
  before = storedRooms(this.props.model);
  proposed = proposal(this.props.model, this.props.typed, this.props.here);
  /** Only a node can read what follows /quiet, so that stays a text. */
  isTyped = Boolean(this.proposed.hours) && this.proposed.hours !== this.props.model.quietHours?.hours;
  /** @type {State} */
  state = {
    ...this.proposed,
    picked: '',
    windows: this.proposed.hours ? windowsOf(this.props.model.quietHours?.periods ?? []) : null,
  };

  /** @param {{zone: string, hours?: string}} given */
  async save({ zone, hours = this.state.hours }) {
    const { actions } = this.props;
    const { rooms, picked } = this.state;
    // Arrow keys change a closed list at every step, so its room may be a slip.
    if (picked) return actions.dialog({ problem: `Press Add to allow ${picked}, or choose no room.` });
    const { ok, data } = await actions.submit(quietApi.set(zone.trim(), hours.trim()));
    if (!ok) return;
    for (const key of new Set([...this.before, ...rooms])) {
      if (this.before.includes(key) === rooms.includes(key)) continue;
      if (!(await actions.change(quietApi.setBreakthrough(key.slice(1), rooms.includes(key)))).ok) return;
    }
    const stored = data.hours && (await actions.ask(api.unread(), { after: data.index })).data?.quietHours;
    const words = stored ? windowsWords(windowsOf(stored.periods)) : `Quiet hours: ${data.hours || 'none'}.`;
    actions.set({ notice: data.timeZone ? `${words} Time zone: ${data.timeZone}.` : words, drawer: false });
  }

  /** Save stays in sight while the form scrolls, so a refusal has to come into sight too. @param {Props} old */
  componentDidUpdate(old) {
    if (this.props.problem && old.problem !== this.props.problem)
      document.querySelector('dialog .problem')?.scrollIntoView();
  }

  /** @param {Props} props @param {State} state */
  render({ model, actions, problem = this.state.problem, busy }, { zone, hours, rooms, windows, picked }) {
    const plain = { required: false, autocomplete: 'off', autocapitalize: 'off', spellcheck: false };
    const others = Object.values(model.chats)
      .filter((chat) => chat.kind === 'room' && !chat.gone && !chat.archived && !rooms.includes(chat.key))
      .map((chat) => chat.key)
      .sort();
    const isChanged = hours !== this.proposed.hours || rooms.join() !== this.proposed.rooms.join();
    const remove = (/** @type {string} */ key) => this.setState({ rooms: rooms.filter((one) => one !== key) });
    const choose = (/** @type {Partial<State>} */ change) =>
      this.setState(change, () => actions.dialog({ problem: '' }));
    const pick = (/** @type {any} */ { target }) => choose({ picked: target.value });
    const add = () => picked && choose({ rooms: [...rooms, picked], picked: '' });
    const row = (/** @type {string} */ key) =>
      h(
        'li',
        { key },
        h('span', null, key),
        h('button', { type: 'button', 'aria-label': `Remove ${key}`, onClick: () => remove(key) }, 'Remove'),
      );
    return form(
      { title: 'Quiet hours', done: 'Save', submit: (given) => this.save(given), problem, busy },
      this.isTyped
        ? field('Quiet days and times', { ...plain, name: 'hours', value: hours, autofocus: true })
        : h(ScheduleFields, {
            windows,
            set: (next) => this.setState({ windows: next, hours: next ? quietText(next) : '' }),
          }),
      h('p', { class: 'faint' }, 'During quiet hours, only your reminders and the rooms below notify you.'),
      h(OnCallNote, { model }),
      field('Time zone', { ...plain, name: 'zone', value: zone, list: 'zones' }),
      suggestions('zones', [...new Set([deviceZone(), ...Intl.supportedValuesOf('timeZone')])]),
      h(
        'p',
        { class: 'faint' },
        `This device is in ${deviceZone()}. Colleagues see your local time, but not your hours.`,
      ),
      h(
        'div',
        { class: 'add' },
        h(
          'label',
          null,
          'Rooms that notify you anyway',
          h(
            'select',
            { name: 'room', value: picked, onChange: pick },
            h('option', { value: '' }, 'Choose a room …'),
            others.map((key) => h('option', { key, value: key, translate: false }, key)),
          ),
        ),
        h('button', { type: 'button', onClick: add }, 'Add'),
      ),
      h('ul', { class: 'rows', 'data-changed': isChanged || undefined }, rooms.map(row)),
      h('p', { class: 'faint' }, 'A room’s level still applies. To get every alert, type /notify all there.'),
    );
  }
}

/** Returns the time in a person's profile. @param {{timeZone?: string, localTime?: string}} found @param {number} now */
export function localTimeWords({ timeZone, localTime }, now) {
  if (!localTime) return '';
  // This browser may not know the zone, so the node's offset is used.
  const shifted = now + Date.parse(`${localTime.slice(0, 19)}Z`) - Date.parse(localTime);
  const time = new Date(shifted).toLocaleString([], {
    timeZone: 'UTC',
    weekday: 'short',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  });
  return `Local time: ${time} (${timeZone})`;
}

/** @param {{model: Model, actions: Actions, name: string}} props */
export const LocalTime = ({ model, actions, name }) =>
  h(Quietly, {
    model,
    actions,
    call: quietApi.localTime(name),
    show: (found) => found.localTime && h('p', { class: 'faint' }, localTimeWords(found, model.now)),
  });
