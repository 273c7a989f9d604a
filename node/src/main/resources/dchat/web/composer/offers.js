// @ts-check
/**
 * What is suggested for the words before the cursor: people after "@", rooms after "#", and commands after "/".
 *
 * @import { Model } from '../state/model.js'
 * @import { Key } from '../state/conversation.js'
 */

import { isJoined } from '../state/model.js';
import { endsInCode } from './markup.js';
import { mentionable, namesFor } from './names.js';
import { commandsFor } from './slash.js';

const MAX_CHOICES = 8;

const WORD = String.raw`[\p{L}\p{M}\p{N}_.'’-]`;
const BEGUN = new RegExp(
  [
    String.raw`(?<![\p{L}\p{N}_.@-])@(?:${WORD}+ ){0,3}${WORD}*$`,
    String.raw`(?<![\w:]):[a-z0-9_+-]{2,}:?$`,
    String.raw`(?<![\p{L}\p{N}@#&/])#[\w.-]*$`,
    String.raw`^/[a-zA-Z-]*$`,
  ].join('|'),
  'u',
);

/** Returns what has been begun at the end of a text, with its sign. @param {string} text */
export const begunIn = (text) => (endsInCode(text) ? '' : (text.match(BEGUN)?.[0] ?? ''));

/**
 * @typedef {object} Offer
 * @prop {string[]} values   without their sign
 * @prop {boolean} [sure]    Enter takes the first value. Otherwise it sends, because the text makes sense as it is
 */

/**
 * @param {Model} model @param {string} text up to the cursor @param {Key} chat
 * @param {string[]} [registered] names that a node has found
 * @returns {Offer}
 */
export function offerFor(model, text, chat, registered = []) {
  const begun = begunIn(text);
  const word = begun.slice(1);
  switch (begun[0]) {
    case '@':
      return people(model, word, chat, { registered, withOutsiders: /^\/(?!me\s|topic\s)\w/.test(text) });
    case '#':
      return rooms(model, word.toLowerCase(), text.startsWith('/'));
    case '/':
      return commands(model, word.toLowerCase());
    default:
      return { values: [] };
  }
}

/** @param {Model} model @param {string} begun @param {Key} chat @param {{registered: string[], withOutsiders: boolean}} whom @returns {Offer} */
function people(model, begun, chat, { registered, withOutsiders }) {
  const [first, ...rest] = begun.split(' ');
  // After a complete name, the words may be the message: "@will do" needn't be for Will Dodd.
  const goesOn = rest.length > 0 && mentionable(model, chat)(first);
  if (goesOn && !rest.join('')) return { values: [] };
  const values = namesFor(model, begun, registered, chat, withOutsiders).filter((name) => !goesOn || name !== first);
  return { values, sure: !goesOn };
}

/** @param {Model} model @param {string} begun @param {boolean} inCommand which may name a new room @returns {Offer} */
function rooms(model, begun, inCommand) {
  /** @param {import('../state/model.js').Chat} chat */
  const rank = (chat) => {
    const name = chat.name.toLowerCase();
    return name === begun ? 0 : (name.startsWith(begun) ? 1 : 3) + Number(!isJoined(model, chat));
  };
  const found = Object.values(model.chats)
    .filter(({ kind, gone, archived }) => kind === 'room' && !gone && !archived)
    .filter(({ name }) => [name, ...name.split(/[._-]/)].some((part) => part.toLowerCase().startsWith(begun)))
    .sort((a, b) => rank(a) - rank(b) || a.name.localeCompare(b.name));
  const values = found.slice(0, MAX_CHOICES).map(({ name }) => name);
  if (values.length === 1 && values[0].toLowerCase() === begun) return { values: [] };
  // "#12" is rather an issue than the beginning of a room.
  return { values, sure: !inCommand && /^[a-z]/.test(begun) && values[0]?.toLowerCase() !== begun };
}

/** @param {Model} model @param {string} begun @returns {Offer} */
function commands(model, begun) {
  const all = commandsFor(model)
    .flatMap(({ names }) => names.find((name) => name === begun) ?? names.find((name) => name.startsWith(begun)) ?? [])
    .sort()
    // A habitual abbreviation of another command must not take a page.
    .sort((a, b) => Number(/^(take|pages)$/.test(a)) - Number(/^(take|pages)$/.test(b)));
  return { values: all, sure: !all.includes(begun) };
}
