// @ts-check
/**
 * The lists of rooms: active, archived and deleted ones.
 *
 * @import { Model, Props } from './parts.js'
 * @typedef {object} Room
 * @prop {string} name
 * @prop {string} topic
 * @prop {string} [owner]
 * @prop {boolean} [private]
 * @prop {boolean} [archived]
 * @prop {boolean} [default]   missing for a public room in which people start
 * @prop {number} [slowMode]
 * @prop {string} [retention]
 * @prop {string} [posting]
 * @prop {string[]} [posters]
 */

import { Component, h } from '../preact.js';
import { api } from '../api/calls.js';
import { choice } from '../page/forms.js';
import { ARCHIVED } from '../rooms/archiving.js';
import { roomsLike } from '../rooms/directory-dialog.js';
import { count } from '../rooms/questions.js';
import { DeletedRooms } from '../rooms/room-dialogs.js';
import { link, list, loaded, note, opener, searchField, section, tag } from './parts.js';

/** A form's field `room`. @param {Model} model @param {string} label @param {...string[]} others choices before the rooms */
export const roomChoice = (model, label, ...others) =>
  choice(
    label,
    'room',
    [...others, ...roomsLike(model, '').map(({ name, key }) => [name, key])],
    others[0]?.[0] ?? 'general',
  );

/** @param {Room} room */
export const roomTags = (room) => [
  room.archived && tag('archived'),
  room.private ? tag('private') : room.default !== false && !room.archived && tag('default'),
  room.posting === 'some' && tag('only some post'),
  room.retention &&
    tag(room.retention === 'forever' ? 'kept for ever' : `kept ${count(parseInt(room.retention, 10), 'day')}`),
];

/** @param {Room} room */
const entry = (room) =>
  h(
    'li',
    { key: room.name },
    link(`rooms/${room.name}`, [
      h('span', { class: 'about' }, h('b', null, `#${room.name}`), roomTags(room)),
      h('small', { class: 'topic', dir: 'auto' }, room.topic),
    ]),
  );

/** @extends {Component<Props, {search: string, shown: string}>} */
export class Rooms extends Component {
  state = { search: '', shown: 'active' };

  /** @param {Room[]} all */
  rooms(all) {
    const search = this.state.search.toLowerCase().replace(/^#/, '');
    const rooms = all
      .filter((room) => Boolean(room.archived) === (this.state.shown === 'archived'))
      .filter(({ name, topic }) => `${name} ${topic}`.toLowerCase().includes(search))
      .sort((a, b) => a.name.localeCompare(b.name));
    return list(rooms.map(entry), 'No room was found.', true);
  }

  render() {
    const { props } = this;
    const { shown } = this.state;
    const call = shown === 'archived' ? ARCHIVED : api.rooms(props.model.personal ? { unread: false } : {});
    return [
      note('People start in the default rooms. You see only the private rooms that you are in.'),
      h(
        'div',
        { class: 'filters' },
        shown !== 'deleted' && searchField('Find a room', (search) => this.setState({ search })),
        h(
          'select',
          {
            'aria-label': 'Which rooms',
            onChange: (/** @type {any} */ { target }) =>
              this.setState({ shown: target.value, ...(target.value === 'deleted' && { search: '' }) }),
          },
          ['active', 'archived', 'deleted'].map((value) => h('option', { key: value, value }, `${value} rooms`)),
        ),
        opener(props, 'Create a room', { kind: 'new-room' }, { class: 'main' }),
      ),
      shown === 'deleted'
        ? section('Deleted rooms, and public rooms that became private', h(DeletedRooms, props))
        : loaded(props, call, ({ rooms }) => this.rooms(rooms)),
    ];
  }
}
