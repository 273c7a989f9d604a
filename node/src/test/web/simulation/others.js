/** What other people do, and the reader's other device. */

import { READER } from './node.js';

export const EMOJI = ['👍', '🎉'];
const LEVELS = ['all', 'all', 'mentions', 'muted', 'nothing'];
const NAMES = ['ops', 'pricing', 'plans', 'pets'];

export const pathOf = (where, user) =>
  where.direct ? `/v1/dms/${user === READER ? 'bob' : READER}` : `/v1/rooms/${where.name}`;

/** Returns a random request that makes sense on a node, or nothing. bob owns the rooms. */
export function randomChange(node, dice) {
  // Races need several changes in one place.
  const busy = dice.chance(0.4) && node.events.findLast((event) => event.where)?.where;
  const where = busy && !busy.deleted ? busy : dice.pick(node.conversations.filter((one) => !one.deleted));
  const user = where.direct || where.private ? 'bob' : dice.pick(['bob', 'carl']);
  const present = where.messages.filter((one) => !one.deleted);
  const message = dice.pick(present.slice(-dice.pick([3, 30])));
  const root = dice.pick(present.filter((one) => !one.root && (one.replies.length || dice.chance(0.2))));
  const free = dice.pick(NAMES.filter((name) => !node.rooms().some((room) => room.name === name)));
  const text = () => `${dice.chance(0.25) ? `@${READER} ` : ''}text ${node.index}`;
  const by = (who, method, path, body) => ({ user: who, method, path: pathOf(where, who) + path, body });
  const post = (more) => by(user, 'PUT', `/messages/m${node.index}`, { text: text(), ...more });
  const isEditable = message && (message.user !== READER || where.readable);
  const isManaged = where.id > 0 && !where.direct;
  return dice.weighted([
    [12, () => post()],
    [2, () => message && !message.root && post({ replyTo: message.id })],
    [7, () => root && post({ thread: root.id, ...(dice.chance(0.15) && { alsoInRoom: true }) }), 'replies'],
    [3, () => isEditable && by(message.user, 'PATCH', `/messages/${message.id}`, { text: text() }), 'edits'],
    [3, () => isEditable && by(message.user, 'DELETE', `/messages/${message.id}`), 'deletions'],
    [
      3,
      () =>
        message &&
        by(user, dice.pick(['PUT', 'PUT', 'DELETE']), `/messages/${message.id}/reactions/${dice.pick(EMOJI)}`),
      'reactions',
    ],
    [
      1,
      () => message && !where.direct && by('bob', message.pinned ? 'DELETE' : 'PUT', `/messages/${message.id}/pin`),
      'pins',
    ],
    [0.5, () => isManaged && by('bob', 'PUT', '/topic', { topic: `topic ${node.index}` }), 'topics'],
    [
      2,
      () => where.readable && by(READER, 'PUT', `/messages/m${node.index}`, { text: text(), thread: root?.id }),
      'posts elsewhere',
    ],
    [1, () => where.readable && message && by(READER, 'PUT', '/notifications', { level: dice.pick(LEVELS) }), 'levels'],
    [
      1,
      () => message && where.readable && by(READER, 'PUT', '/read-marker', { index: message.index }),
      'reads elsewhere',
    ],
    [2, () => free && { user: 'bob', method: 'PUT', path: `/v1/rooms/${free}`, body: { private: dice.chance(0.4) } }],
    [1, () => isManaged && free && by('bob', 'PATCH', '', { name: free }), 'renames'],
    [1, () => isManaged && by('bob', 'DELETE', ''), 'deleted rooms'],
    [
      where.readable ? 3 * dice.uses('removals') : 30,
      () =>
        (where.private || (node.isLimited && !where.direct)) &&
        by('bob', where.readable ? 'DELETE' : 'PUT', '/members/ann'),
    ],
  ])();
}

export const shortPause = () => ({
  user: READER,
  method: 'PUT',
  path: '/v1/accounts/me/pause',
  body: { until: new Date(Date.now() + 30_000).toISOString() },
});

/** Returns the request by which the reader joins or leaves a public room on another device, or nothing. */
export function randomJoin(node, dice) {
  const room = dice.pick(node.rooms().filter((one) => one.id > 0 && !one.private && !node.isLimited));
  return room && { user: READER, method: room.joined ? 'DELETE' : 'PUT', path: `${pathOf(room)}/members/me` };
}

/** Returns the request by which an owner changes the reader's limit, or nothing. */
export function randomLimit(node, dice) {
  const rooms = node.rooms().flatMap((one) => (!one.private && dice.chance(0.5) ? one.name : []));
  const change = node.isLimited && dice.chance(0.4) ? { method: 'DELETE' } : { method: 'PUT', body: { rooms } };
  // Without any conversation, the page would open the reader's notes, which this node doesn't have.
  return node.direct.messages.length > 0 && { user: 'bob', path: `/v1/accounts/${READER}/limited`, ...change };
}

/** Returns the request by which the time of a saved message comes, or nothing. */
export function randomReminder(node, dice) {
  const where = dice.pick(node.readable());
  const message = dice.pick(where.messages.filter(({ deleted }) => !deleted).slice(-10));
  return message && { user: READER, method: 'PUT', path: `${pathOf(where, READER)}/messages/${message.id}/due` };
}
