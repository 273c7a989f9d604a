// @ts-check
/** The question before a message notifies many people, and the note about those whom it won't reach. */

import { parts } from '../messages/text.js';

/** The mentions that reach a whole room. The first two are suggested; the others mean the same as "channel". */
export const EVERYBODY = ['here', 'channel', 'all', 'everyone'];

/** The sender is asked above this number of people. */
const MANY = 20;
const MAX_NAMES = 5;

/** @typedef {{notified: number, unreachable?: string[], misnamed?: {typed: string, accounts: string[]}[]}} Audience */

/**
 * Returns what the sender has to confirm, or an empty string.
 *
 * @param {string} text
 * @param {Audience | null} audience null if no node has answered in time
 */
export function questionFor(text, audience) {
  if (!audience) {
    const found = parts(text, { mentions: EVERYBODY })
      .flatMap((part) => part.inside ?? part)
      .find((part) => part.kind === 'mention' && part.text[0] === '@');
    return found ? `${found.text} may notify many people.` : '';
  }
  return audience.notified > MANY ? `This notifies ${audience.notified} people.` : '';
}

/** Returns a note for the sender about mentions that notify nobody, or an empty string. @param {Audience} audience */
export function hintFor({ unreachable = [], misnamed = [] }) {
  const names = unreachable
    .slice(0, MAX_NAMES)
    .map((name) => `@${name}`)
    .join(', ');
  const others = unreachable.length > MAX_NAMES ? ` and ${unreachable.length - MAX_NAMES} more` : '';
  return [
    names && `${names}${others} can’t read this conversation and won’t be notified.`,
    ...misnamed.map(({ typed, accounts }) => `To notify ${typed}, write @${accounts.join(' or @')}.`),
  ]
    .filter(Boolean)
    .join(' ');
}
