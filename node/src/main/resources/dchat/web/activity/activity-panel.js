// @ts-check
/**
 * Everything that was meant for the reader, newest first: mentions, replies, and being added to a room.
 *
 * @import { Model } from '../state/model.js'
 * @typedef {{model: Model, actions: any}} Props
 * @typedef {{index: number, cause: string, read: boolean, message: any}} Item
 */

import { shownName, titleOf } from '../accounts/directory.js';
import { api } from '../api/calls.js';
import { dayWords, momentOf, oneLine, timeOf } from '../messages/text.js';
import { Pages } from '../page/forms.js';
import { Component, h } from '../preact.js';
import { conversationOf, keyIn } from '../state/conversation.js';
import { mentionsInAll } from '../state/model.js';

/** @type {Record<string, string>} */
const CAUSES = {
  mention: 'mentioned you',
  reply: 'replied to you',
  thread: 'replied in a thread',
  group: 'mentioned your group',
  here: 'wrote to @here',
  channel: 'wrote to @channel',
  added: 'added you',
};

/** @extends {Component<Props, {unread: boolean}>} */
export class ActivityPanel extends Component {
  state = { unread: false };

  render() {
    const { model, actions } = this.props;
    if (!model.me?.token) return h('div', { class: 'faint' }, 'Sign in to see your mentions and the replies to you.');
    const { unread } = this.state;
    const page = (/** @type {number | undefined} */ before) => api.activity({ unread: unread || undefined, before });
    /** @param {string} label @param {boolean} only */
    const filter = (label, only) =>
      h('button', { 'aria-pressed': unread === only, onClick: () => this.setState({ unread: only }) }, label);
    const count = mentionsInAll(model);
    const nothing = unread
      ? 'You have read everything.'
      : 'Mentions of you, replies to your messages and your threads appear here.';
    return h(
      'div',
      { class: 'activity-list' },
      h('p', { class: 'filters' }, filter('All', false), filter(count ? `Unread (${count})` : 'Unread', true)),
      h(Pages, {
        key: unread,
        model,
        actions,
        call: page(undefined),
        revision: model.countedAt + model.activityAt,
        next: (/** @type {{items: Item[], more: boolean}} */ { items, more }) =>
          more ? page(items.at(-1)?.index) : null,
        show: (/** @type {{items: Item[]}} */ { items }) =>
          items.length
            ? h(
                'ol',
                null,
                items.map((item) => h('li', { key: item.index }, row(item, model, actions))),
              )
            : h('p', { class: 'faint' }, nothing),
      }),
    );
  }
}

/** @param {Item} item @param {Model} model @param {any} actions */
function row({ index, cause, read, message }, model, actions) {
  const chat = conversationOf(keyIn(message, model.me?.name));
  function open() {
    if (!read) actions.change(api.readActivity(index));
    if (cause === 'added') actions.open(chat.key);
    else actions.jump(message);
  }
  const author = shownName(
    model,
    message.from ?? message.user,
    Boolean(message.from || message.member || cause === 'added'),
  );
  const { at, quote, root, text } = message;
  const asked = (cause === 'reply' ? quote : root)?.text;
  return h(
    'button',
    { class: read ? 'item' : 'item fresh', onClick: open },
    !read && h('span', { class: 'unseen' }, 'Unread: '),
    h(
      'span',
      { class: 'where' },
      h('bdi', null, titleOf(model, chat)),
      at && h('time', { dateTime: at, title: momentOf(at) }, `${dayWords(at, model.now)}, ${timeOf(at)}`),
    ),
    h(
      'span',
      null,
      h('b', null, h('bdi', null, author)),
      ' ',
      CAUSES[cause] ?? CAUSES.mention,
      root && cause !== 'thread' && ' in a thread',
    ),
    asked && h('span', { class: 'asked', dir: 'auto' }, oneLine(asked)),
    text && h('span', { class: 'said', dir: 'auto' }, oneLine(text)),
  );
}
