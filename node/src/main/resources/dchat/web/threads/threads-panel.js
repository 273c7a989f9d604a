// @ts-check
/**
 * The threads that the reader follows, the latest reply first.
 *
 * @import { Model } from '../state/model.js'
 * @typedef {{model: Model, actions: any}} Props
 * @typedef {{root: any, unread: number, mentions: number, orMore?: boolean}} Entry
 */

import { titleOf } from '../accounts/directory.js';
import { nameTag } from '../accounts/faces.js';
import { api } from '../api/calls.js';
import { oneLine } from '../messages/text.js';
import { Pages } from '../page/forms.js';
import { badge } from '../page/icons.js';
import { Component, h } from '../preact.js';
import { conversationOf, keyIn } from '../state/conversation.js';
import { summaryParts } from './summary.js';

/** @extends {Component<Props, {unread: boolean}>} */
export class ThreadsPanel extends Component {
  state = { unread: false };

  render() {
    const { model, actions } = this.props;
    if (!model.me?.token) return h('div', { class: 'faint' }, 'Sign in to follow threads.');
    const { unread } = this.state;
    const page = (/** @type {number | undefined} */ before) => api.threads({ unread: unread || undefined, before });
    /** @param {string} label @param {boolean} only */
    const filter = (label, only) =>
      h('button', { 'aria-pressed': unread === only, onClick: () => this.setState({ unread: only }) }, label);
    const count = model.unreadThreads.length;
    const nothing = unread
      ? 'You have read all replies.'
      : 'Threads appear here when you start one, reply in one, are mentioned in one, or follow one.';
    // A root may be edited, or lose replies.
    const revisions = Object.values(model.chats).reduce((sum, chat) => sum + (chat.revision ?? 0), 0);
    return h(
      'div',
      { class: 'activity-list' },
      h('p', { class: 'filters' }, filter('All', false), filter(count ? `Unread (${count})` : 'Unread', true)),
      h(Pages, {
        key: unread,
        model,
        actions,
        call: page(undefined),
        revision: model.countedAt + revisions,
        next: (/** @type {{threads: Entry[], more: boolean}} */ { threads, more }) =>
          more ? page(threads.at(-1)?.root.lastReply) : null,
        show: (/** @type {{threads: Entry[]}} */ { threads }) =>
          threads.length
            ? h(
                'ol',
                null,
                threads.map((entry) => h('li', { key: entry.root.index }, row(entry, model, actions))),
              )
            : h('p', { class: 'faint' }, nothing),
      }),
    );
  }
}

/** @param {Entry} entry @param {Model} model @param {any} actions */
function row({ root, unread, mentions }, model, actions) {
  const chat = conversationOf(keyIn(root, model.me?.name));
  const isFresh = unread > 0 && !model.justRead.includes(root.index);
  return h(
    'button',
    { class: isFresh ? 'item fresh' : 'item', onClick: () => actions.jump(root, root.id) },
    h(
      'span',
      { class: 'where' },
      h('bdi', null, titleOf(model, chat)),
      isFresh && h('span', null, mentions > 0 && 'Mentions you ', badge(unread)),
    ),
    nameTag(model, root.from ?? root.user, Boolean(root.from || root.member)),
    h('span', { class: 'said', dir: 'auto' }, root.deleted ? h('em', null, 'deleted') : oneLine(root.text)),
    h('span', { class: 'replies' }, summaryParts(root, model, actions)?.slice(0, -1)),
  );
}
