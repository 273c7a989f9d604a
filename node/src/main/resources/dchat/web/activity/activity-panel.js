// @ts-check
/**
 * Everything that was meant for the reader, newest first: mentions, replies, reminders, and being added to a room.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Model } from '../state/model.js'
 * @typedef {{model: Model, actions: Actions}} Props
 * @typedef {{index: number, cause: string, read: boolean, firedAt?: string, message: any}} Item
 */

import { kindOf, shownName, titleOf } from '../accounts/directory.js';
import { api } from '../api/calls.js';
import { previewOf } from '../messages/preview.js';
import { dayWords, momentOf, oneLine, timeOf } from '../messages/text.js';
import { UnreadList } from '../page/unread-list.js';
import { h } from '../preact.js';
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
  reminder: 'wrote this',
};

/** @param {Props} props */
export function ActivityPanel({ model, actions }) {
  if (!model.me?.token) return h('div', { class: 'faint' }, 'Sign in to see your mentions and the replies to you.');
  return h(UnreadList, {
    model,
    actions,
    count: mentionsInAll(model),
    revision: model.countedAt + model.activityAt + model.markedAt,
    call: api.activity,
    field: 'items',
    keyOf: (/** @type {Item} */ item) => item.index,
    cursorOf: (/** @type {Item | undefined} */ item) => item?.index,
    row: (/** @type {Item} */ item) => row(item, model, actions),
    nothing: {
      all: 'Mentions of you, replies to your messages, your threads and your reminders appear here.',
      unread: 'You have read everything.',
    },
  });
}

/** @param {Item} item @param {Model} model @param {Actions} actions */
function row({ index, cause, read, firedAt, message }, model, actions) {
  const chat = conversationOf(keyIn(message, model.me?.name));
  function open() {
    // This item stands for all unread replies, so its thread opens at the first of them.
    if (cause === 'thread' && !read && message.root) {
      const root = { ...message, id: message.thread, index: message.root.index, thread: undefined };
      return actions.jump(root, root.id, true);
    }
    if (!read) actions.readItem(index);
    if (cause === 'added') actions.open(chat.key);
    else actions.jump(message);
  }
  const author = shownName(model, message.from ?? message.user, cause === 'added' || kindOf(model, message));
  const { quote, root, text } = message;
  const at = firedAt ?? message.at;
  const asked = (cause === 'reply' ? quote : root)?.text;
  return h(
    'button',
    { class: read ? 'item' : 'item fresh', onClick: open },
    !read && h('span', { class: 'unseen' }, 'Unread: '),
    h(
      'span',
      { class: 'where' },
      h('bdi', { translate: false }, titleOf(model, chat)),
      at && h('time', { dateTime: at, title: momentOf(at) }, `${dayWords(at, model.now)}, ${timeOf(at)}`),
    ),
    h(
      'span',
      null,
      cause === 'reminder' && 'Reminder: ',
      h('b', null, h('bdi', { translate: false }, author)),
      ' ',
      CAUSES[cause] ?? CAUSES.mention,
      root && cause !== 'thread' && ' in a thread',
    ),
    asked && h('span', { class: 'asked', dir: 'auto' }, oneLine(asked)),
    text && h('span', { class: 'said', dir: 'auto' }, oneLine(previewOf({ ...message, cause }, model.me?.name))),
  );
}
