// @ts-check
/** What newcomers see: how to join in, and what to do in an empty conversation. */

import { h } from '../preact.js';
import { NAME, accountFor, titleOf } from '../accounts/directory.js';
import { NAME_HINT, submitTo } from './input.js';
import { conversations, roleOf } from '../state/model.js';
import { isGroup, isNotes } from '../state/conversation.js';
import { isLimited } from '../accounts/limited.js';

/** @param {{actions: any}} props */
export const MembersOnly = ({ actions }) =>
  h('footer', { class: 'composer' }, h('p', null, 'You need an account to use this chat. ',
    h('button', { onClick: () => actions.dialog({ kind: 'sign-in' }) }, 'Sign in'), ' ',
    h('button', { onClick: () => actions.dialog({ kind: 'register' }) }, 'Create an account')));

/** Anyone can read at once. To write, people choose a name. @param {{actions: any}} props */
export const Welcome = ({ actions }) =>
  h('footer', { class: 'composer' },
    h('form', { class: 'welcome', onSubmit: submitTo(actions.talkAsGuest) },
      h('label', { for: actions.thread ? 'name-thread' : 'name' }, 'Join in as'),
      h('input', { id: actions.thread ? 'name-thread' : 'name', name: 'name', required: true, pattern: NAME, placeholder: 'your name', title: NAME_HINT, autocomplete: 'username', maxLength: 64,
        // Names of guests are like those of accounts.
        onChange: (/** @type {any} */ { target }) => (target.value = accountFor(target.value) || target.value) }),
      h('button', { class: 'main' }, 'Start talking'),
      h('span', { class: 'or' }, 'or ',
        h('button', { type: 'button', onClick: () => actions.dialog({ kind: 'sign-in' }) }, 'sign in'))));

/** The first steps after creating an account. @param {{model: import('../state/model.js').Model, actions: any}} props */
export function Newcomer({ model, actions }) {
  if (!model.newcomer || !model.personal) return null;
  const { length } = conversations(model).rooms;
  /** @param {string} label @param {string} kind */
  const step = (label, kind) => h('button', { onClick: () => actions.dialog({ kind }) }, label);
  return h('section', { class: 'newcomer', 'aria-label': 'First steps' },
    h('p', null, h('b', null, 'Your account is ready. '),
      `You are in ${length} ${length === 1 ? 'room' : 'rooms'}. Mentions of you and replies to you are listed under Activity.`),
    h('p', null, !isLimited(model) && step('Choose your rooms', 'directory'), step('Write to someone', 'new-direct'), step('Add your photo', 'account'),
      h('button', { class: 'quiet', onClick: () => actions.set({ newcomer: false }) }, 'Got it')));
}

/** Stands above the input in a room that the reader only visits. @param {{actions: any, chat: import('../state/model.js').Chat}} props */
export const JoinBar = ({ actions, chat }) =>
  chat.joined === false && !chat.private && !chat.archived && !chat.gone && h('p', { class: 'join' },
    h('span', null, `You haven’t joined ${chat.key}. Writing here joins it, too.`),
    h('button', { class: 'main', onClick: () => actions.dispatch({ type: 'join', chat: chat.key }) }, 'Join'));

/** @param {import('../state/model.js').Model} model @param {import('../state/model.js').Chat} chat */
function emptyWords(model, chat) {
  if (chat.archived) return `${chat.key} has no messages.`;
  if (chat.kind === 'room') return `Nobody has written in ${chat.key} yet. The first message is yours.`;
  if (isNotes(chat, model.me?.name)) return 'Keep notes, links and files here. Nobody else sees them.';
  if (isGroup(chat)) return `This is the beginning of your conversation with ${titleOf(model, chat)}.`;
  return `You and ${titleOf(model, chat)} haven’t written to each other yet.`;
}

/** @param {{model: import('../state/model.js').Model, actions: any, chat: import('../state/model.js').Chat}} props */
export function FirstSteps({ model, actions, chat }) {
  const owner = roleOf(model) === 'owner';
  /** @param {string} label @param {() => void} act */
  const step = (label, act) => h('li', null, h('button', { onClick: act }, label));
  return h('div', { class: 'empty' },
    h('p', null, emptyWords(model, chat)),
    chat.kind === 'room' && !chat.archived && model.me?.token && !isLimited(model) && h('ul', null,
      chat.private
        ? step('Add people', () => actions.dialog({ kind: 'add-people', room: chat.name }))
        : [owner && step('Invite people', () => actions.set({ admin: 'admin/invitations' })), step('Create a room', () => actions.dialog({ kind: 'new-room' }))],
      actions.rules() && !chat.topic && step(`Say what ${chat.key} is for`, () => actions.dialog({ kind: 'room', room: chat.name }))));
}
