// @ts-check
/**
 * The settings of one room.
 *
 * @import { Child, Props } from './parts.js'
 * @typedef {import('./rooms.js').Room} Settings
 */

import { h } from '../preact.js';
import { isName, shownName } from '../accounts/directory.js';
import { adminApi } from '../api/admin-calls.js';
import { api } from '../api/calls.js';
import { roomOwnerQuestion } from '../rooms/questions.js';
import { roomKey } from '../state/conversation.js';
import { changeButton } from './changes.js';
import { folded, isOwner, list, loaded, note, opener, row, section } from './parts.js';
import { checkErasures } from './policy-questions.js';
import { DAYS } from './policy-words.js';
import { postingSettings } from './posters.js';
import { comingErasures } from './retention.js';
import { roomTags } from './rooms.js';
import { setting } from './setting.js';

/** @param {Props & {name: string}} props */
export const Room = (props) =>
  isName(props.name)
    ? loaded(props, api.room(props.name), (room) => roomPage(props, room))
    : note('This isn’t the name of a room.');

/** @param {Props} props @param {Settings} room @returns {Child} */
function roomPage(props, room) {
  const { model } = props;
  const { name, owner, archived } = room;
  return [
    h(
      'div',
      { class: 'intro' },
      note(`#${name}`, owner && ` belongs to ${shownName(model, owner)}.`, roomTags(room)),
      h('a', { href: `#/${name}` }, 'Open the room'),
    ),
    isOwner(model) &&
      comingErasures(props, adminApi.retentionPreview(name, undefined), ({ former }) => undoing(props, name, former)),
    h(
      'div',
      null,
      !archived && [
        setting(props, {
          label: 'Topic',
          maxLength: 200,
          value: room.topic,
          call: (topic) => api.setTopic(name, topic),
        }),
        !room.private && name !== 'general' && defaultSetting(props, room),
        postingSettings(props, room),
      ],
      isOwner(model) && retentionSetting(props, room),
    ),
    name !== 'general' && section('Rename, archive or delete', list(lifecycleRows(props, room))),
    !archived && folded('Advanced', rareSettings(props, room)),
  ];
}

/** @param {Props} props @param {Settings} room */
const defaultSetting = (props, room) =>
  setting(props, {
    label: 'Who is in this room',
    hint: 'Everybody, including new accounts, is in a default room until they leave it. Limited accounts must be added.',
    choices: { true: 'everybody: a default room', false: 'those who join it' },
    value: String(room.default !== false),
    call: (value) => api.changeRoom(room.name, { default: value === 'true' }),
  });

/** @param {Props} props @returns {string} */
const generalRetention = ({ model }) => model.data[api.policy().path]?.retention ?? 'forever';

/** @param {string} period */
const periodWords = (period) => (period === 'forever' ? 'for ever' : `for ${parseInt(period, 10)} days`);

/**
 * Nodes store the former period, but not whether it was the room's own. A wrong guess would exempt the room from a
 * later retention of the chat, or erase what it was meant to keep.
 *
 * @param {Props} props @param {string} name @param {string} former @returns {Record<string, import('./parts.js').Call>}
 */
function undoing(props, name, former) {
  const keep = (/** @type {string} */ retention) => api.changeRoom(name, { retention });
  return former === generalRetention(props)
    ? { 'Undo: as long as other rooms': keep('policy'), [`Undo: ${periodWords(former)}`]: keep(former) }
    : { Undo: keep(former) };
}

/** @param {Props} props @param {Settings} room */
function retentionSetting(props, { name, retention = 'policy' }) {
  return setting(props, {
    label: 'Keep messages',
    hint: `Other rooms keep them ${periodWords(generalRetention(props))}.`,
    choices: { policy: 'as long as other rooms', forever: 'for ever' },
    unit: DAYS,
    value: retention,
    call: (value) => api.changeRoom(name, { retention: value }),
    check: async (send, value) => checkErasures(await send(adminApi.retentionPreview(name, value)), 'retention'),
  });
}

/** @param {Props} props @param {Settings} room */
function lifecycleRows(props, { name, owner, archived, private: closed }) {
  const governs = isOwner(props.model) || owner === props.model.me?.name;
  /** @param {string} label @param {string} kind @param {object} [attributes] */
  const button = (label, kind, attributes) => opener(props, label, { kind, room: name }, attributes);
  const unarchive = changeButton(props, 'Unarchive', (send) => send(api.changeRoom(name, { archived: false })));
  return [
    row('rename', 'Name', 'The former name keeps working.', button('Rename …', 'rename-room')),
    governs &&
      !closed &&
      row('hide', 'Privacy', 'Only members can read a private room.', button('Make it private …', 'hide-room')),
    row(
      'archive',
      'Archive',
      'An archived room can be read and searched, but isn’t listed.',
      archived ? unarchive : button('Archive …', 'archive-room'),
    ),
    row(
      'delete',
      'Delete',
      'It can be restored for a while. Then it is erased.',
      button('Delete …', 'delete-room', { class: 'danger' }),
    ),
  ];
}

/** @param {Props} props @param {Settings} room */
const rareSettings = (props, { name, owner = '', slowMode }) => [
  loaded(props, api.pinning(roomKey(name)), ({ restricted }) =>
    setting(props, {
      label: 'Who can pin messages',
      choices: { false: 'everybody', true: 'moderators and the room’s owner' },
      value: String(restricted),
      call: (value) => api.setPinning(roomKey(name), value === 'true'),
    }),
  ),
  setting(props, {
    label: 'Slow mode',
    hint: 'The time between two messages of one person.',
    choices: { off: 'off' },
    unit: { name: 'seconds', first: 60, choice: 'on' },
    value: String(slowMode || 'off'),
    call: (value) => api.changeRoom(name, { slowMode: value === 'off' ? 0 : Number(value) }),
  }),
  setting(props, {
    label: 'Owner of the room',
    hint: 'The name of an account.',
    value: owner,
    call: (value) => api.changeRoom(name, { owner: value }),
    check: async (_, value) =>
      isName(value) ? { question: roomOwnerQuestion(value, name) } : { reason: 'Enter the name of an account.' },
  }),
];
