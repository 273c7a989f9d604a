// @ts-check
/**
 * How threads show in a conversation: the line below a root, and the ways back into a thread.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Chat, Line, Model } from '../state/model.js'
 */

import { shownName } from '../accounts/directory.js';
import { faceOf } from '../accounts/faces.js';
import { dayWords, momentOf, oneLine, timeOf } from '../messages/text.js';
import { pageOf } from '../paging/pages.js';
import { pageTag, takeButton } from '../paging/views.js';
import { h } from '../preact.js';
import { chatOfDraft, openThread, threadOfDraft } from '../state/panes.js';
import { alertState, hasNew, summaryOf } from './threads.js';

/** @param {number} count */
export const repliesWords = (count) => `${count.toLocaleString('en')} ${count === 1 ? 'reply' : 'replies'}`;

/** The style sheet adds a sign to the word. @param {string} [state] of an alert */
export const stateTag = (state) =>
  state && h('span', { class: `alert-state ${state}` }, state === 'firing' ? 'Firing' : 'Resolved');

/** Returns the parts of a root's line, or null if it has no thread. @param {Line} root @param {Model} model @param {Actions} actions */
export function summaryParts(root, model, actions) {
  const { replies = 0, repliedBy = [], lastReplyAt: at } = summaryOf(model, root);
  const state = root.thread ? undefined : alertState(model, root);
  const page = root.thread ? undefined : pageOf(model, root);
  if (!replies && !state && !page) return null;
  const names = repliedBy.map((name) => shownName(model, name)).join(', ');
  const faces = repliedBy.map((name) => faceOf(model, name.replace(/^~/, ''), !name.startsWith('~'), actions));
  const day = at && dayWords(at, model.now);
  return [
    stateTag(state),
    pageTag(model, page),
    names && h('span', { class: 'faces', title: names }, faces),
    h('span', { class: 'number' }, replies ? repliesWords(replies) : 'Reply in thread'),
    names && h('span', { class: 'unseen' }, ` by ${names}, the last one: `),
    at && h('time', { dateTime: at, title: momentOf(at) }, day === 'Today' ? timeOf(at) : day),
    hasNew(model, root) && h('span', { class: 'badge new' }, 'New'),
  ];
}

/** @param {Line} root @param {Model} model @param {Actions} actions */
export function summaryButton(root, model, actions) {
  const parts = !actions.thread && summaryParts(root, model, actions);
  if (!parts) return null;
  const button = h('button', { class: 'replies', onClick: () => actions.openThread(root.id) }, parts);
  const page = pageOf(model, root);
  return page ? h('div', { class: 'with-page' }, button, takeButton({ model, actions }, page)) : button;
}

/** Stands above a reply that is in the room, too. @param {Line} line @param {Model} model @param {Actions} actions */
export function threadNote(line, model, actions) {
  if (!line.alsoInRoom) return null;
  if (actions.thread) return h('small', { class: 'in-thread' }, 'Also sent to the conversation');
  const text = line.root?.text;
  return h(
    'button',
    { class: 'in-thread', onClick: () => line.thread && actions.openThread(line.thread, line) },
    stateTag(alertState(model, line)),
    pageTag(model, pageOf(model, line)),
    'Replied in a thread: ',
    h('bdi', null, text === undefined ? h('em', null, 'deleted') : oneLine(text)),
  );
}

/** Leads to the drafts in closed threads, whose roots may be far away or gone. @param {{model: Model, chat: Chat, actions: Actions}} props */
export function ThreadDrafts({ model, chat, actions }) {
  const buttons = Object.entries(model.drafts).flatMap(([key, { text, files }]) => {
    const id = threadOfDraft(key);
    const words = oneLine(text) || files?.[0]?.name;
    if (!id || !words || chatOfDraft(key) !== chat.key || id === openThread(model)?.id) return [];
    const open = () => actions.openThread(id);
    return h(
      'button',
      { key, class: 'in-thread', onClick: open },
      '✎ Draft in a thread: ',
      h('bdi', { translate: false }, words),
    );
  });
  return buttons.length ? h('p', { class: 'thread-drafts' }, buttons) : null;
}
