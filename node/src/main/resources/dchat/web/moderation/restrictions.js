// @ts-check
/** Bans, kicks and mutes as people type and read them. The terminal client has the same grammar. */

import { isName } from '../accounts/directory.js';
/** @import { Conversation } from '../state/conversation.js' */

/**
 * @typedef {object} Restriction
 * @prop {string} kind        ban, kick or mute
 * @prop {string} name
 * @prop {boolean} member     otherwise the name is a guest's
 * @prop {string} [duration]  such as 30m or 7d. Without one, a kick lasts a minute and the others are permanent
 * @prop {string} [room]      otherwise it applies everywhere
 * @prop {string} [reason]
 */

export const ADDRESS = /^\d+(\.\d+){3}(\/|$)|^[\da-f]*:.*:/i;

/** @type {Record<string, string>} */
const UNITS = { s: 'second', m: 'minute', h: 'hour', d: 'day', w: 'week' };

/** @type {Record<string, string>} */
const PARTICIPLES = { ban: 'banned', kick: 'kicked out', mute: 'muted' };

/** Nodes accept less than a million days. */
const DURATION = /^([1-9]\d{0,5}[smhd]|[1-9]\d{0,4}w)+$/;

/**
 * Reads a name, then a duration and "here" in any order, then the reason.
 *
 * @param {string} kind @param {string} typed @param {Conversation} chat the conversation that "here" means
 * @returns {Restriction | string} or why it is refused
 */
export function parseRestriction(kind, typed, chat) {
  const [who, ...words] = typed.trim().split(/\s+/);
  if (ADDRESS.test(who)) return 'Addresses are banned under Admin, “Bans and mutes”.';
  const name = who.replace(/^[@~]/, '');
  if (!isName(name)) return `${who} isn’t the name of an account or a guest.`;
  /** @type {Restriction} */ const restriction = { kind, name, member: !who.startsWith('~') };
  while (/^(here$|#|[-+.]?\d)/i.test(words[0] ?? '')) {
    const word = words.shift() ?? '';
    if (word.startsWith('#')) return `To limit this to ${word}, go there and write “here”.`;
    if (word.toLowerCase() === 'here') {
      if (chat.kind !== 'room') return '“here” works only in a room.';
      restriction.room = chat.name;
    } else if (restriction.duration) return `Give one duration, and begin the reason with a word instead of ${word}.`;
    else if (DURATION.test(word)) restriction.duration = word;
    else return `${word} isn’t a duration. Write one such as 30m, 2h, 3d or 1w.`;
  }
  const reason = words.join(' ');
  return /^for \d/i.test(reason)
    ? 'Write the duration without “for”, such as 30m, 2h, 3d or 1w.'
    : { ...restriction, reason };
}

/** @param {Restriction} restriction */
export const subjectOf = ({ name, member }) => (member ? name : `~${name}`);

/** Returns for example "banned everywhere, permanently". @param {Restriction} restriction */
export function restrictionWords({ kind, room, duration }) {
  const time = (duration || (kind === 'kick' ? '1m' : '')).replace(
    /(\d+)(\w)/g,
    (_, count, unit) => ` ${count} ${UNITS[unit]}${count === '1' ? '' : 's'}`,
  );
  return `${PARTICIPLES[kind]} ${room ? `in #${room}` : 'everywhere'}, ${time ? `for${time}` : 'permanently'}`;
}

/**
 * Whether lifting a restriction includes one that is in force. Without a room, it includes those of all rooms.
 *
 * @param {Restriction} wanted @param {import('../accounts/people.js').Restriction} present
 */
export const includes = ({ kind, name, member, room }, present) =>
  present.kind === kind &&
  (member ? present.account : present.guest)?.toLowerCase() === name.toLowerCase() &&
  (!room || present.room === room);

/**
 * Says what applies after a ban or a mute was lifted.
 *
 * @param {Restriction} wanted @param {import('../accounts/people.js').Restriction[]} before all that were in force
 */
export function liftedWords(wanted, before) {
  const { kind, room } = wanted;
  const who = subjectOf(wanted);
  if (room && before.some((one) => !one.room && includes({ ...wanted, room: '' }, one))) {
    return `${who} is still ${PARTICIPLES[kind]} everywhere. To end that, leave out “here”.`;
  }
  const state = before.some((one) => includes(wanted, one)) ? 'is no longer' : 'isn’t';
  return `${who} ${state} ${PARTICIPLES[kind]}${room ? ` in #${room}` : ''}.`;
}
