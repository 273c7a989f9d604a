// @ts-check
/** What people are called, and how they are found. Messages contain only the names of accounts. */

import { api } from '../api/calls.js';
import { isNotes } from '../state/conversation.js';

/** The display names and pictures of everybody. An event says when to read them again. */
export const PEOPLE = api.people().path;

export const POLICY = api.policy().path;

/** What the names of rooms and accounts consist of. */
export const NAME = '[A-Za-z0-9_.\\-]{1,32}';
const WHOLE_NAME = new RegExp(`^${NAME}$`);

/** @param {string} text */
export const isName = (text) => WHOLE_NAME.test(text);

/** @typedef {{text: string, until?: string}} Status */
/** @typedef {{name: string, displayName?: string, mistakable?: boolean, picture?: string, status?: Status, deactivated?: boolean, limited?: boolean, conversationIds?: number[], added?: {conversationId: number, by: string}[]}} Person */
/** @typedef {import('../state/model.js').Model} Model */

/** By the names of the accounts, for each answer of a node. @type {WeakMap<Person[], Map<string, Person>>} */
const indexes = new WeakMap();

/** @param {Model} model @returns {Person[]} */
export const everybody = (model) => model.data[PEOPLE]?.people ?? [];

/** @param {Model} model @param {string} name of an account @returns {Person | undefined} */
export function personOf(model, name) {
  const people = everybody(model);
  const index = indexes.get(people) ?? new Map(people.map((one) => [one.name, one]));
  indexes.set(people, index);
  return index.get(name);
}

/** @param {Model} model @param {string} name @returns {string | undefined} the id of the file */
export const pictureOf = (model, name) => personOf(model, name)?.picture;

/** @param {Model} model @param {string} name */
export const isDeactivated = (model, name) => personOf(model, name)?.deactivated;

/** @type {Status} */ const DEACTIVATED = { text: 'deactivated' };

/** Returns a person's status, unless it has expired. @param {Model} model @param {string} name */
export function statusOf(model, name) {
  const status = isDeactivated(model, name) ? DEACTIVATED : personOf(model, name)?.status;
  return status?.until && Date.parse(status.until) <= model.now ? undefined : status;
}

/** @param {Model} model */
export const guestsWrite = (model) => !model.membersOnly && (model.data[POLICY]?.guests ?? 'allow') === 'allow';

/** @typedef {'member' | 'bot' | 'guest' | 'webhook' | 'gone'} AuthorKind */

/** @param {Model} model @param {{authorKind?: AuthorKind, member?: boolean, gone?: boolean, from?: string}} message @returns {AuthorKind} */
export const kindOf = (model, { authorKind, member, gone, from }) =>
  // What 0.11.0 and earlier have stored doesn't tell webhooks from guests, so no node states the kind of those messages.
  // Where guests can't write, a name without an account is probably a webhook's.
  authorKind ?? (member || from ? 'member' : gone ? 'gone' : guestsWrite(model) ? 'guest' : 'webhook');

/** @type {Record<string, string | undefined>} */
export const LABELS = { bot: 'bot', webhook: 'bot', gone: 'deleted' };

/** @param {AuthorKind | boolean} kind true for a member, false for a guest */
export const hasAccount = (kind) => kind === true || kind === 'member' || kind === 'bot';

/**
 * Returns what others see: the display name if there is one, with the account if somebody else has a similar name. Guests
 * are marked, because anyone may use their names.
 *
 * @param {Model} model @param {string} name @param {AuthorKind | boolean} [kind]
 */
export function shownName(model, name, kind = true) {
  if (!hasAccount(kind)) return LABELS[`${kind}`] ? `${name} (${LABELS[`${kind}`]})` : `~${name}`;
  const { displayName, mistakable } = personOf(model, name) ?? {};
  return displayName && mistakable ? `${displayName} @${name}` : displayName ?? name;
}

/** Returns what a conversation is called on the screen. @param {Model} model @param {import('../state/conversation.js').Conversation} chat */
export function titleOf(model, chat) {
  if (chat.kind === 'room') return chat.key;
  return chat.people.map((name) => shownName(model, name) + (personOf(model, name)?.limited && name !== model.me?.name ? ' (external)' : '')).join(', ') + (isNotes(chat, model.me?.name) ? ' (you)' : '');
}

/** Returns the accounts that this page has met, the likeliest partners first. @param {Model} model */
export function knownAccounts(model) {
  const chats = Object.values(model.chats).filter((chat) => !chat.gone).sort((a, b) => b.lastIndex - a.lastIndex);
  const partners = chats.flatMap((chat) => (chat.kind === 'direct' && chat.lastIndex ? chat.people : []));
  const authors = chats.flatMap(({ lines }) => lines.filter((line) => line.member).map((line) => line.user).reverse());
  const all = [...partners, ...model.people.connected, ...authors, ...everybody(model).map(({ name }) => name)];
  const me = model.me?.token ? [model.me.name] : [];
  return [...new Set([...all.filter((name) => name !== 'dchat' && !me.includes(name)), ...me])];
}

/** "Müller" and "MULLER" are the same to somebody who types in a hurry. @param {string} text */
const plain = (text) => text.normalize('NFKD').replace(/\p{M}+/gu, '').toLowerCase();

/** Whether the account or words of the display name begin like this, as "Anna Sch" for Anna Maria Schmidt. @param {Model} model @param {string} name @param {string} begun */
export function isCalled(model, name, begun) {
  const wanted = plain(begun);
  const shown = plain(personOf(model, name)?.displayName ?? '');
  const missing = wanted.split(' ');
  for (const word of shown.split(/[^\p{L}\p{N}]+/u)) if (missing.length && word.startsWith(missing[0])) missing.shift();
  return plain(name).startsWith(wanted) || shown.startsWith(wanted) || !missing.length;
}

/** @param {Model} model @param {string} begun @returns {string[]} */
export const accountsLike = (model, begun) =>
  begun ? everybody(model).map(({ name }) => name).filter((name) => isCalled(model, name, begun)) : [];

/** Letters that have no accent to remove, as people write them in addresses. */
const LETTERS = Object.fromEntries(
  ('ä ae,ö oe,ü ue,ß ss,æ ae,œ oe,ø oe,å aa,ł l,đ d,ð d,þ th,ı i,'
    + 'а a,б b,в v,г g,ґ g,д d,е e,ё e,є ye,ж zh,з z,и i,і i,ї yi,й y,к k,л l,м m,н n,о o,п p,р r,с s,т t,у u,ф f,х kh,ц ts,ч ch,ш sh,щ shch,ъ ,ы y,ь ,э e,ю yu,я ya,'
    + 'α a,β v,γ g,δ d,ε e,ζ z,η i,θ th,ι i,κ k,λ l,μ m,ν n,ξ x,ο o,π p,ρ r,σ s,ς s,τ t,υ y,φ f,χ ch,ψ ps,ω o')
    .split(',').map((pair) => pair.split(' ')));

/** Proposes an account for a person: "carl.mueller" for Carl Müller. Empty if the letters are unknown here. @param {string} displayName */
export const accountFor = (displayName) =>
  /^(?=.*[a-z\d])[\w.-]{1,32}$/i.test(displayName.trim())
    ? displayName.trim()
    : [...displayName.normalize('NFC').toLowerCase()].map((letter) => LETTERS[letter] ?? LETTERS[plain(letter)] ?? plain(letter)).join('')
        .replace(/['’()]/g, '').replace(/[^a-z0-9_-]+/g, '.').slice(0, 32).replace(/^[._-]+|[._-]+$/g, '');
