// @ts-check
/** What a change does to messages and people, in words. Clients ask before they send it. */

import { momentOf } from '../messages/text.js';

/** @param {number} number @param {string} one @param {string} [many] */
export const count = (number, one, many = `${one}s`) => `${number.toLocaleString('en')} ${number === 1 ? one : many}`;

/** @param {{messages: number, people: number}} written */
const written = ({ messages, people }) => `${count(messages, 'message')}${messages ? ` by ${count(people, 'person', 'people')}` : ''}`;

/** @param {string} period such as 30d */
const days = (period) => count(parseInt(period, 10), 'day');

/** What the server says about a room. @typedef {{messages: number, people: number, members: number, others?: number, keepDeleted: string, wasPublic?: boolean}} Room */

/** @param {Room} room */
export const hidingWords = ({ members, others = 0 }) =>
  `You and everyone who has written here stay: ${count(members, 'person', 'people')}. ${count(others, 'other person', 'other people')} and all guests lose access.`;

/** @param {Room} room */
export const deletingWords = (room) =>
  `${written(room)} disappear for everyone. For ${days(room.keepDeleted)}, the room’s owner and moderators can restore it under “New room”.`;

/** @param {Room} room */
export const leavingWords = (room) =>
  room.members > 1
    ? 'You can only come back if a member adds you. If you own the room, it passes to the member who has been here for the longest time.'
    : `You are the last member, so the room and its ${written(room)} are deleted. For ${days(room.keepDeleted)}, you can restore it under “New room”.`;

/**
 * @typedef {object} Erasure
 * @prop {string} setting
 * @prop {string} former          the value that cancels the change
 * @prop {string} begins
 * @prop {number} [messages]
 * @prop {number} [people]
 * @prop {number} [rooms]
 * @prop {number} [files]
 * @prop {number} [attachments]   files that are erased with the messages
 */

/** @param {Erasure} erasure */
export const erasingWords = ({ begins, messages = 0, people = 0, rooms, files, attachments }) =>
  `${rooms !== undefined ? count(rooms, 'deleted room') : files !== undefined ? count(files, 'file') : written({ messages, people })}`
  + `${attachments ? ` and ${count(attachments, 'attached file')}` : ''} will be erased for good, beginning ${momentOf(begins)}.`;

/** @typedef {{title: string, words: string, done: string}} Question */

/** For each setting, its values from the most closed to the most open. @type {Record<string, Record<string, Question | null>>} */
const ADMISSION = {
  guests: {
    deny: null,
    'read-only': {
      title: 'Let guests read?',
      words: 'Anyone who can reach this chat will be able to read all public rooms, with their earlier messages and files, without an account.',
      done: 'Let guests read',
    },
    allow: {
      title: 'Let guests read and write?',
      words: 'Anyone who can reach this chat will be able to read all public rooms, with their earlier messages and files, and to write there without an account.',
      done: 'Let guests write',
    },
  },
  registration: {
    closed: null,
    invite: {
      title: 'Allow registration with an invitation?',
      words: 'Anyone who has a valid invitation, even an older one, will be able to create an account and read all public rooms.',
      done: 'Allow invitations',
    },
    open: {
      title: 'Open registration to everyone?',
      words: 'Anyone who can reach this chat will be able to create an account and read all public rooms.',
      done: 'Open registration',
    },
  },
};

/** Whether a setting of the policy decides who gets in. @param {string} setting */
export const isAdmission = (setting) => Object.hasOwn(ADMISSION, setting);

/**
 * Returns the question before a change that lets more people in, or might because the present value is unknown.
 *
 * @param {string} setting @param {string | undefined} present @param {string} wanted
 */
export function openingQuestion(setting, present, wanted) {
  const values = Object.keys(ADMISSION[setting]);
  return values.indexOf(wanted) > values.indexOf(present ?? '') ? ADMISSION[setting][wanted] : null;
}

/** @param {string} name @returns {Question} */
export const ownerQuestion = (name) => ({
  title: `Make ${name} an owner of this chat?`,
  words: `${name} will be able to change the policy and everyone’s role, including yours.`,
  done: 'Make owner',
});

/** @param {string} name @param {string} room @returns {Question} */
export const removalQuestion = (name, room) => ({ title: `Remove @${name} from #${room}?`, words: 'Their messages stay.', done: 'Remove' });

/** @param {string} name @param {string} room @returns {Question} */
export const roomOwnerQuestion = (name, room) => ({
  title: `Give #${room} to ${name}?`,
  words: `A room has one owner. ${name} will be able to remove its members and delete it, and the current owner becomes an ordinary member.`,
  done: 'Make owner',
});
