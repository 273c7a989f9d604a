// @ts-check
/** The question before a message notifies many people, and the note about those whom it won't reach. */

/** The mentions that reach a whole room. The first two are suggested; the others mean the same as "channel". */
export const EVERYBODY = ['here', 'channel', 'all', 'everyone'];

/** The sender is asked above this number of people. */
const MANY = 20;
const MAX_NAMES = 5;

/** @typedef {{notified: number, pages?: string[], called?: string[], unreachable?: string[], away?: string[], misnamed?: {typed: string, accounts: string[]}[]}} Audience */

/** Returns what the sender has to confirm; its reason is empty if there is nothing. @param {Audience} audience */
export function questionFor({ notified, pages = [], called }) {
  const reason = [pages.length > 0 && pageWords(pages, called), notified > MANY && `This notifies ${notified} people.`];
  // A double Enter must not wake anybody, so a page needs the button.
  return { reason: reason.filter(Boolean).join(' '), takesEnter: !pages.length };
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

/** Returns the line about people who have no session and no e-mail address, or an empty string. @param {string[]} names */
export const awayWords = (names) =>
  names.length
    ? `${shortened(names.map((name) => `@${name}`))} ${names.length > 1 ? 'are' : 'is'} signed out and won’t be notified.`
    : '';

/**
 * Returns a note for the sender about mentions that notify nobody, or an empty string.
 *
 * @param {Audience} audience @param {boolean} [isDirect] such a conversation names those who are away above its input
 */
export function hintFor({ unreachable = [], away = [], misnamed = [] }, isDirect) {
  const names = shortened(unreachable.map((name) => `@${name}`));
  return [
    names && `${names} can’t read this conversation and won’t be notified.`,
    !isDirect && awayWords(away),
    ...misnamed.map(({ typed, accounts }) => `To notify ${typed}, write @${accounts.join(' or @')}.`),
  ]
    .filter(Boolean)
    .join(' ');
}
