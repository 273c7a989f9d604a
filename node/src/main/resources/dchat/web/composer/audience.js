// @ts-check
/** The question before a message notifies many people, and the note about those whom it won't reach. */

import { parts } from '../messages/text.js';

/** The mentions that reach a whole room. The first two are suggested; the others mean the same as "channel". */
export const EVERYBODY = ['here', 'channel', 'all', 'everyone'];

/** The sender is asked above this number of people. */
const MANY = 20;
const MAX_NAMES = 5;

/** @typedef {{notified: number, pages?: string[], called?: string[], unreachable?: string[], misnamed?: {typed: string, accounts: string[]}[]}} Audience */

/**
 * Returns what the sender has to confirm; its reason is empty if there is nothing.
 *
 * @param {string} text
 * @param {Audience | null} audience null if no node has answered in time
 * @param {string[] | null} [paging] the groups that are known to page, or null if this text can't page
 */
export function questionFor(text, audience, paging = null) {
  const known = () => mentionsIn(text, paging ?? []).map((mention) => mention.slice(1).toLowerCase());
  const paged = paging ? [...new Set(audience ? audience.pages : known())] : [];
  const page = paged.length ? pageWords(paged, audience?.called) : '';
  const [everybody] = audience ? [] : mentionsIn(text, EVERYBODY);
  const many = audience && audience.notified > MANY && `This notifies ${audience.notified} people.`;
  const reason = [page, many, everybody && `${everybody} may notify many people.`].filter(Boolean).join(' ');
  // A double Enter must not wake anybody, so a page needs the button.
  return { reason, takesEnter: !paged.length };
}

/** @param {string[]} groups @param {string[]} [called] unknown if no node has named them */
function pageWords(groups, called) {
  const pages = `This pages @${groups.join(' and @')}`;
  if (called?.length === 0) return `${pages}, but nobody will be called.`;
  return `${pages} until somebody takes it.${called ? ` It calls ${shortened(called)}.` : ''}`;
}

/** @param {string[]} names */
const shortened = (names) =>
  names.slice(0, MAX_NAMES).join(', ') + (names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '');

/** @param {string} text @param {string[]} names */
const mentionsIn = (text, names) =>
  parts(text, { mentions: names.map((name) => name.toLowerCase()) })
    .flatMap((part) => part.inside ?? part)
    .filter((part) => part.kind === 'mention' && part.text[0] === '@')
    .map((part) => part.text);

/** Returns a note for the sender about mentions that notify nobody, or an empty string. @param {Audience} audience */
export function hintFor({ unreachable = [], misnamed = [] }) {
  const names = shortened(unreachable.map((name) => `@${name}`));
  return [
    names && `${names} can’t read this conversation and won’t be notified.`,
    ...misnamed.map(({ typed, accounts }) => `To notify ${typed}, write @${accounts.join(' or @')}.`),
  ]
    .filter(Boolean)
    .join(' ');
}
