// @ts-check
/** The names that are suggested after "@". */

import { accountsLike, everybody, guestsWrite, isCalled, isDeactivated } from '../accounts/directory.js';
import { isOutside } from '../accounts/limited.js';
import { api } from '../api/calls.js';
import { conversationOf } from '../state/conversation.js';
import { chatOf } from '../state/model.js';
import { linesIn } from '../state/panes.js';
import { EVERYBODY } from './audience.js';

const MOST = 6;
const MAX_GROUPS = 4;

/** @param {import('../state/model.js').Model} model @returns {{name: string, members: string[]}[]} */
export const groupsOf = (model) => model.data[api.groups().path]?.groups ?? [];

/** @param {import('../state/model.js').Model} model @param {import('../state/conversation.js').Key} chat */
function peopleIn(model, chat) {
  // A webhook reads nothing.
  const reads = (/** @type {{member?: boolean}} */ { member }) => member || guestsWrite(model);
  const authors = linesIn(model, chat).filter(reads).map((line) => line.user).reverse();
  return [...authors, ...model.people.connected, ...model.people.spoke.filter(reads).map(({ user }) => user)];
}

/**
 * Returns a test of whether a name mentions somebody, as far as this page knows.
 *
 * @param {import('../state/model.js').Model} model @returns {(name: string) => boolean}
 */
export function mentionable(model, chat = model.pane.chat) {
  const named = [...everybody(model), ...groupsOf(model)].map(({ name }) => name);
  const known = new Set([...named, ...peopleIn(model, chat), ...EVERYBODY].map((name) => name.toLowerCase()));
  return (name) => known.has(name.toLowerCase());
}

/**
 * Returns who may be meant: people who write here first, then all others who are here, then groups. Enter takes the first one,
 * so nothing comes before a name that is complete.
 *
 * @param {import('../state/model.js').Model} model @param {string | null} begun @param {string[]} [registered] names that a node has found
 * @returns {string[]}
 */
export function namesFor(model, begun, registered = [], chat = model.pane.chat, withOutsiders = false) {
  if (begun === null) return [];
  // A full stop may end the sentence, or go on with the name.
  const name = begun.replace(/[.-]+$/, '');
  const isComplete = (/** @type {string} */ one) => one.toLowerCase() === name.toLowerCase();
  const all = [...peopleIn(model, chat), ...accountsLike(model, name), ...registered]
    .filter((one) => withOutsiders || isComplete(one) || !isOutside(model, one, chatOf(model, chat)));
  const inRoom = model.me?.token && conversationOf(chat).kind === 'room';
  const several = [...(inRoom ? EVERYBODY.filter((one, index) => index < 2 || isComplete(one)) : []), ...groupsOf(model).map((group) => group.name)];
  if (name !== begun && [...all, ...several].some(isComplete)) return [];
  const completeFirst = (/** @type {string} */ a, /** @type {string} */ b) => Number(isComplete(b)) - Number(isComplete(a));
  /** @param {string[]} names @param {number} most */
  const best = (names, most) =>
    [...new Set(names)].filter((one) => (one !== model.me?.name || isComplete(one)) && isCalled(model, one, begun) && !isDeactivated(model, one)).sort(completeFirst).slice(0, most);
  const fitting = [...new Set([...best(all, MOST), ...best(several, MAX_GROUPS)])].sort(completeFirst);
  return fitting.length === 1 && fitting[0] === begun ? [] : fitting;
}
