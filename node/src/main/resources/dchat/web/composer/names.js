// @ts-check
/** The names that are suggested after "@". */

import { accountsLike, isCalled } from '../accounts/directory.js';
import { MAIN } from '../state/panes.js';

const MOST = 6;

/**
 * Returns who may be meant: people who write here first, then all others who are here. Enter takes the first one, so nobody
 * comes before the person whose name is complete.
 *
 * @param {import('../state/model.js').Model} model @param {string | null} begun @param {string[]} [registered] names that a node has found
 * @returns {string[]}
 */
export function namesFor(model, begun, registered = [], chat = model.panes[MAIN].chat) {
  if (begun === null) return [];
  // A full stop may end the sentence, or go on with the name.
  const name = begun.replace(/[.-]+$/, '');
  const isComplete = (/** @type {string} */ one) => one.toLowerCase() === name.toLowerCase();
  const lines = model.chats[chat]?.lines ?? [];
  const all = [...lines.map((line) => line.user).reverse(), ...model.people.connected, ...model.people.spoke.map(({ user }) => user), ...accountsLike(model, name), ...registered];
  if (name !== begun && all.some(isComplete)) return [];
  const fitting = [...new Set(all)]
    .filter((one) => (one !== model.me?.name || isComplete(one)) && isCalled(model, one, begun))
    .sort((a, b) => Number(isComplete(b)) - Number(isComplete(a)));
  return fitting.length === 1 && fitting[0] === begun ? [] : fitting.slice(0, MOST);
}
