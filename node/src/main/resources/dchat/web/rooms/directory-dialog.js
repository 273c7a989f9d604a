// @ts-check
/**
 * All rooms that the reader may read, to find, join and leave them.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Chat, Model } from '../state/model.js'
 */

import { api } from '../api/calls.js';
import { Component, h } from '../preact.js';
import { GENERAL } from '../state/conversation.js';
import { isJoined, isModerator } from '../state/model.js';
import { leave } from './room-commands.js';

/** The filter finds the others. */
const MAX_SHOWN = 100;

/** Returns the rooms whose name or topic contains all words, those with such a name first. @param {Model} model @param {string} filter */
export function roomsLike(model, filter) {
  const words = filter.toLowerCase().split(/[\s#]+/);
  const has = (/** @type {string} */ text) => words.every((word) => text.toLowerCase().includes(word));
  return Object.values(model.chats)
    .filter((chat) => chat.kind === 'room' && !chat.gone && !chat.archived && has(`${chat.name} ${chat.topic}`))
    .sort((a, b) => Number(has(b.name)) - Number(has(a.name)) || a.name.localeCompare(b.name));
}

/** @extends {Component<{model: Model, actions: Actions, filter?: string}, {filter: string}>} */
class Directory extends Component {
  state = { filter: this.props.filter ?? '' };

  /** @param {Chat} room */
  open(room) {
    this.props.actions.dialog(null);
    this.props.actions.open(room.key);
  }

  /** @param {Chat} room */
  row(room) {
    const { model, actions } = this.props;
    const { key, name } = room;
    const joined = isJoined(model, room);
    const verb = joined ? 'Leave' : 'Join';
    const toggle = () => (joined ? leave(room, actions, model) : actions.dispatch({ type: 'join', chat: key }));
    const mark = () => actions.change(api.changeRoom(name, { default: !room.default }));
    return h(
      'li',
      { key },
      h(
        'button',
        { class: 'room', onClick: () => this.open(room) },
        h('b', { translate: false }, key),
        h('small', null, [room.private && 'Private', room.topic].filter(Boolean).join(' · ')),
      ),
      model.personal &&
        isModerator(model) &&
        !room.private &&
        key !== GENERAL &&
        h(
          'label',
          null,
          h('input', { type: 'checkbox', checked: room.default, 'aria-label': `Default room ${key}`, onChange: mark }),
          'Default',
        ),
      key !== GENERAL &&
        h('button', { class: joined ? '' : 'main', 'aria-label': `${verb} ${key}`, onClick: toggle }, verb),
    );
  }

  render() {
    const { model, actions } = this.props;
    const rooms = roomsLike(model, this.state.filter);
    const more = rooms.length - MAX_SHOWN;
    /** @param {string} label @param {string} kind */
    const button = (label, kind) => h('button', { onClick: () => actions.dialog({ kind }) }, label);
    return h(
      'div',
      { class: 'directory' },
      h('h2', null, 'Browse rooms'),
      h('input', {
        autofocus: matchMedia('(hover: hover)').matches,
        value: this.state.filter,
        placeholder: 'Filter by name or topic',
        'aria-label': 'Filter rooms',
        onInput: (/** @type {any} */ event) => this.setState({ filter: event.target.value }),
      }),
      h(
        'ul',
        null,
        rooms.slice(0, MAX_SHOWN).map((room) => this.row(room)),
        !rooms.length && h('li', { class: 'faint' }, 'No room matches.'),
        more > 0 && h('li', { class: 'faint' }, `${more} more. Type to find them.`),
      ),
      model.personal && isModerator(model) && h('small', null, 'People start in the default rooms.'),
      h('p', { class: 'buttons' }, button('Create a room', 'new-room'), button('Archived rooms', 'archived-rooms')),
    );
  }
}

export const DIRECTORY_DIALOG = { directory: (/** @type {any} */ props) => h(Directory, props) };
