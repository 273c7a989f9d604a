// @ts-check
/**
 * Suggests filters, and the names for a filter that is being typed. The node parses them.
 *
 * @typedef {{label: string, title?: string, text: string}} Suggestion   text: the search after choosing it
 * @import { Key } from '../state/conversation.js'
 * @import { Model } from '../state/model.js'
 */

import { accountsLike } from '../accounts/directory.js';
import { conversationOf } from '../state/conversation.js';

const MAX_NAMES = 6;

const FILTERS = [
  ['from:', 'Messages by a person, such as from:ann or from:me'],
  ['in:', 'Messages in a conversation, such as in:general or in:@ann'],
  ['has:file', 'Messages with a file'],
  ['before:', 'Messages before a day, such as before:2026-03-01'],
  ['after:', 'Messages after a day, such as after:2026-03-01'],
  ['on:', 'Messages of a day or a month, such as on:2026-03'],
];

const BEGUN = /(?<=^|\s)(from|in|before|after|on):([@#]?)(\S*)$/i;

/** @param {Model} model @param {string} typed @param {Key} current the open conversation @returns {Suggestion[]} */
export function suggestions(model, typed, current) {
  const begun = BEGUN.exec(typed);
  const values = begun ? valuesFor(model, begun, current).filter((value) => value !== begun[2] + begun[3]) : [];
  if (begun && values.length) {
    return [...new Set(values)]
      .slice(0, MAX_NAMES)
      .map((label) => ({ label, text: `${typed.slice(0, begun.index)}${begun[1]}:${label} ` }));
  }
  const before = typed.trim() && `${typed.trim()} `;
  return FILTERS.map(([label, title]) => ({ label, title, text: before + label + (label.endsWith(':') ? '' : ' ') }));
}

/** @param {Model} model @param {RegExpExecArray} begun @param {Key} current @returns {string[]} */
function valuesFor(model, [, filter, sign, name], current) {
  const fits = (/** @type {string} */ value) => value.replace(/^[@#]/, '').toLowerCase().startsWith(name.toLowerCase());
  switch (filter.toLowerCase()) {
    case 'from':
      return [
        ...(model.me?.token ? ['me'] : []).filter(fits),
        ...(name ? accountsLike(model, name) : model.people.connected),
      ];
    case 'in': {
      const known = [current, ...Object.values(model.chats).map(({ key }) => key)]
        .map(placeOf)
        .filter((place) => place.startsWith(sign) && fits(place));
      return sign === '@' ? [...known, ...accountsLike(model, name).map((account) => `@${account}`)] : known;
    }
    default:
      return ['today', 'yesterday', dayOf(model.now), dayOf(model.now).slice(0, 7)].filter(fits);
  }
}

/** @param {Key} key */
function placeOf(key) {
  const { kind, name } = conversationOf(key);
  return (kind === 'room' ? '#' : '@') + name;
}

/** Returns the local date, such as 2026-03-01. @param {number} millis */
const dayOf = (millis) => new Date(millis - new Date(millis).getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
