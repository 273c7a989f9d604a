// @ts-check
/**
 * The threads that the reader follows, the latest reply first.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Model } from '../state/model.js'
 * @typedef {{model: Model, actions: Actions}} Props
 * @typedef {{root: any, unread: number, mentions: number, orMore?: boolean}} Entry
 */

import { kindOf, titleOf } from '../accounts/directory.js';
import { nameTag } from '../accounts/faces.js';
import { api } from '../api/calls.js';
import { oneLine } from '../messages/text.js';
import { badge } from '../page/icons.js';
import { UnreadList } from '../page/unread-list.js';
import { h } from '../preact.js';
import { conversationOf, keyIn } from '../state/conversation.js';
import { summaryParts } from './summary.js';
import { hasNew } from './threads.js';

/** @param {Props} props */
export function ThreadsPanel({ model, actions }) {
  if (!model.me?.token) return h('div', { class: 'faint' }, 'Sign in to follow threads.');
  // A root may be edited, or lose replies.
  const revisions = Object.values(model.chats).reduce((sum, chat) => sum + (chat.revision ?? 0), 0);
  return h(UnreadList, {
    model,
    actions,
    count: model.unreadThreads.length,
    revision: model.countedAt + revisions,
    call: api.threads,
    field: 'threads',
    keyOf: (/** @type {Entry} */ entry) => entry.root.index,
    cursorOf: (/** @type {Entry | undefined} */ entry) => entry?.root.lastReply,
    row: (/** @type {Entry} */ entry) => row(entry, model, actions),
    nothing: {
      all: 'Threads appear here when you start one, reply in one, are mentioned in one, or follow one.',
      unread: 'You have read all replies.',
    },
  });
}

/** @param {Entry} entry @param {Model} model @param {Actions} actions */
function row({ root, unread, mentions }, model, actions) {
  const chat = conversationOf(keyIn(root, model.me?.name));
  const isFresh = unread > 0 && (hasNew(model, root) || !model.threads.get(root.index)?.readTo);
  return h(
    'button',
    { class: isFresh ? 'item fresh' : 'item', onClick: () => actions.jump(root, root.id) },
    h(
      'span',
      { class: 'where' },
      h('bdi', { translate: false }, titleOf(model, chat)),
      isFresh && h('span', null, mentions > 0 && 'Mentions you ', badge(unread)),
    ),
    nameTag(model, root.from ?? root.user, kindOf(model, root)),
    h('span', { class: 'said', dir: 'auto' }, root.deleted ? h('em', null, 'deleted') : oneLine(root.text)),
    h('span', { class: 'replies' }, summaryParts(root, model, actions)?.slice(0, -1)),
  );
}
