// @ts-check
/** Dialogs about rooms. */

import { h } from '../preact.js';
import { NAME, shownName } from '../accounts/directory.js';
import { Remote, advanced, choice, field, form } from '../page/forms.js';
import { NAME_HINT, isTouch } from '../page/input.js';
import { listButtons } from '../page/listing.js';
import { isModerator, roleOf } from '../state/model.js';
import { deletingWords, hidingWords, leavingWords } from './questions.js';
import { momentOf } from '../messages/text.js';
import { roomKey } from '../state/conversation.js';
import { ARCHIVED, archivedRooms } from './archiving.js';
import { Members } from './members.js';
import { api } from '../api/calls.js';
import { isLimited } from '../accounts/limited.js';

const SLOW = [['0', 'no limit'], ['10', 'one in 10 seconds'], ['60', 'one a minute'], ['600', 'one in 10 minutes']];

/** @type {Record<string, (props: any) => any>} */
export const ROOM_DIALOGS = {
  'new-room': ({ actions, model, name, ...state }) =>
    model.me
      ? form({ title: 'New room', done: 'Create room', submit: actions.createRoom, ...state },
          field('Name', { name: 'name', value: name, pattern: NAME, title: NAME_HINT, autocomplete: 'off', autocapitalize: 'off', autofocus: true }),
          actions.member() && choice('Who can see it?', 'access', [['', 'Everyone'], ['private', 'Only people added by its members']]),
          actions.member() && h('details', null, h('summary', null, 'Restore a deleted room'), h(DeletedRooms, { model, actions })))
      : h('p', null, 'Choose a name first. Then you can create rooms.'),

  room: ({ actions, model, room, wanted, ...state }) => {
    const { topic, owner, private: closed, slowMode = 0, retention, archived } = model.chats[roomKey(room)] ?? {};
    const owns = model.me?.token && owner === model.me.name && !isLimited(model);
    const mine = owns || isModerator(model);
    const governs = room !== 'general' && (owns || roleOf(model) === 'owner');
    const deletes = room !== 'general' && (mine || (!model.me?.token && owner === `~${model.me?.name}`));
    return [
      mine && !archived
        ? form({ title: `#${room}`, done: 'Save', submit: (given) => actions.setRoom({ room, topic, slowMode, ...given }), ...state },
            field('Topic', { name: 'topic', value: wanted ?? topic, required: false, maxLength: 200, autocomplete: 'off', autofocus: !isTouch(), 'data-save-first': true }),
            advanced(choice('Messages per person', 'slow', SLOW, String(slowMode))))
        : [h('h2', { translate: false }, `#${room}`), h('p', null, topic || 'This room has no topic.')],
      owner && h('p', { class: 'faint' }, `${archived ? 'Archived. ' : ''}${closed ? 'Private. ' : ''}Owned by ${owner.startsWith('~') ? owner : shownName(model, owner)}.`),
      retention ? h('p', { class: 'faint' }, keptWords(retention)) : h(Remote, { model, actions, call: api.policy(), show: (policy) => h('p', { class: 'faint' }, keptWords(policy.retention)) }),
      h('p', { class: 'buttons more' }, listButtons(roomKey(room), model, actions)),
      deletes && h('p', { class: 'buttons more', role: 'group', 'aria-label': 'For everyone' },
        mine && [
          h('button', { onClick: () => actions.dialog({ kind: 'rename-room', room }) }, 'Rename …'),
          archived
            ? h('button', { onClick: () => actions.unarchiveRoom(room) }, 'Unarchive')
            : h('button', { onClick: () => actions.dialog({ kind: 'archive-room', room }) }, 'Archive …'),
        ],
        governs && !closed && h('button', { onClick: () => actions.dialog({ kind: 'hide-room', room }) }, 'Make it private …'),
        governs && closed && h(Remote, { model, actions, call: api.roomPreview(room), show: ({ wasPublic }) =>
          wasPublic && h('button', { onClick: () => actions.dialog({ kind: 'show-room', room }) }, 'Make it public again …') }),
        h('button', { class: 'danger', onClick: () => actions.dialog({ kind: 'delete-room', room }) }, 'Delete …')),
      // Last, or the list would move the buttons from under the pointer when it arrives.
      h(Members, { room, model, actions }),
    ];
  },

  members: ({ actions, model, room }) => [h('h2', { translate: false }, `#${room}`), h(Members, { room, model, actions, all: true })],

  'rename-room': ({ actions, room, wanted = room, ...state }) =>
    form({ title: `Rename #${room}`, done: 'Rename', submit: ({ name }) => actions.renameRoom(room, name), ...state },
      field('Name', { name: 'name', value: wanted, pattern: NAME, title: NAME_HINT, autocomplete: 'off', autocapitalize: 'off', autofocus: true }),
      h('p', { class: 'faint' }, 'Links and bots that use the old name keep working until another room takes it.')),

  'archive-room': ({ actions, room, ...state }) =>
    form({ title: `Archive #${room}?`, done: 'Archive', submit: () => actions.submit(api.changeRoom(room, { archived: true })), ...state },
      h('p', null, 'It leaves everyone’s list, and nobody can write there. Its messages and files can still be read and searched. You can unarchive it at any time.')),

  'archived-rooms': ({ actions, model, problem }) => [
    h('h2', null, 'Archived rooms'),
    h(Remote, { model, actions, call: ARCHIVED, show: () => h(ArchivedRooms, { model, actions }) }),
    problem && h('p', { class: 'problem', role: 'alert' }, problem),
    h('p', { class: 'buttons' }, h('button', { onClick: () => actions.dialog(null) }, 'Close')),
  ],

  'hide-room': ({ actions, room, ...state }) =>
    form({ title: `Make #${room} private?`, done: 'Make it private', submit: () => actions.submit(api.changeRoom(room, { private: true })), ...state },
      h(About, { room, actions, ...state, words: hidingWords }),
      h('p', null, 'You and the owners of the chat can make it public again. What is written meanwhile stays with the members.')),

  /** For a room that the person doesn't see, with its id. */
  'show-room': ({ actions, room, id, ...state }) =>
    form({ title: `Make #${room} public?`, done: 'Make it public', careful: true, submit: () => (id ? actions.restoreRoom({ id, name: room }) : actions.submit(api.changeRoom(room, { private: false }))), ...state },
      h('p', null, 'From now on, everyone can read what is written there. What was written while it was private stays with its members.')),

  'leave-room': ({ actions, room, ...state }) =>
    form({ title: `Leave #${room}?`, done: 'Leave', submit: () => actions.submit(api.removeMember(room, state.model.me?.name)), ...state },
      isLimited(state.model) ? h('p', null, 'You can only come back if a member adds you.') : h(About, { room, actions, ...state, words: leavingWords })),

  'restore-room': ({ actions, id, name, wanted, ...state }) =>
    form({ title: `Restore #${name}`, done: 'Restore', submit: ({ as }) => actions.restoreRoom({ id, name, as }), ...state },
      h('p', null, 'Another room has this name, or had it later. Choose a different one.'),
      field('Name', { name: 'as', value: wanted, pattern: NAME, title: NAME_HINT, autocomplete: 'off', autocapitalize: 'off', autofocus: true })),

  'delete-room': ({ actions, room, ...state }) =>
    form({ title: `Delete #${room}?`, done: 'Delete', submit: () => actions.deleteRoom(room), ...state },
      actions.member()
        ? h(About, { room, actions, ...state, words: deletingWords })
        : h('p', null, 'The room and its messages disappear for everyone. For a while, moderators can restore them.')),
};

/** @param {string} retention */
const keptWords = (retention) => (retention === 'forever' ? 'Messages are kept for ever.' : `Messages are erased after ${parseInt(retention, 10)} day${retention === '1d' ? '' : 's'}.`);

/** What a change of a room would do. @param {any} props */
const About = ({ room, model, actions, words }) =>
  h(Remote, { model, actions, call: api.roomPreview(room), show: (found) => h('p', null, words(found)) });

/** @param {{model: import('../state/model.js').Model, actions: any}} props */
function ArchivedRooms({ model, actions }) {
  const rooms = archivedRooms(model);
  if (!rooms.length) return h('p', { class: 'faint' }, 'No room is archived.');
  return h('ul', { class: 'rows' }, rooms.map(({ name, topic, owner, private: closed }) => h('li', { key: name },
    h('span', null, `#${name}`, h('small', null, closed && ' private', closed && topic && ',', topic && ` ${topic}`)),
    h('button', { 'aria-label': `Read #${name}`, onClick: () => { actions.dialog(null); actions.open(roomKey(name)); } }, 'Read'),
    model.me?.token && (owner === model.me.name || isModerator(model)) &&
      h('button', { 'aria-label': `Unarchive #${name}`, onClick: () => actions.unarchiveRoom(name) }, 'Unarchive'))));
}

/** Deleted rooms that the reader can restore. @param {{model: import('../state/model.js').Model, actions: any}} props */
export const DeletedRooms = ({ model, actions }) =>
  h(Remote, { model, actions, call: api.deletedRooms(), show: ({ rooms }) =>
    rooms.length
      ? h('ul', { class: 'rows' }, rooms.map((/** @type {any} */ room) => h('li', { key: room.id },
          h('span', null, `#${room.name}`, h('small', null, `${room.private ? ' private,' : ''} ${momentOf(room.deletedAt)}`)),
          room.private
            ? h('button', { type: 'button', onClick: () => actions.dialog({ kind: 'show-room', room: room.name, id: room.id }) }, 'Make it public …')
            : h('button', { type: 'button', onClick: () => actions.restoreRoom(room) }, 'Restore'))))
      : h('p', { class: 'faint' }, 'None.') });
