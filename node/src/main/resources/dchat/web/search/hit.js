// @ts-check
/** One message in a list of results. A click opens it in its conversation. */

import { h } from '../preact.js';
import { kindOf, titleOf } from '../accounts/directory.js';
import { nameTag } from '../accounts/faces.js';
import { Thumbnails, isOnlyNames } from '../files/attachments.js';
import { withForwardLabel } from '../messages/links.js';
import { dayWords, momentOf, timeOf } from '../messages/text.js';
import { conversationOf, isGroup, isNotes, keyIn } from '../state/conversation.js';
import { excerpt, parts } from './excerpt.js';
/** @import { Actions } from '../app/actions.js' */

/** @param {import('./excerpt.js').Part[]} all */
const marked = (all) => all.map(({ text, match }) => (match ? h('mark', null, text) : text));

/** What follows the author's name: " in #ops", or " to you". @param {any} message @param {import('../state/model.js').Model} model */
export function placeOf(message, model) {
  const chat = conversationOf(keyIn(message, model.me?.name));
  if (isNotes(chat, model.me?.name)) return ' in your notes';
  const link = chat.kind === 'room' ? ' in ' : isGroup(chat) ? ' in your group with ' : ' to ';
  const isToReader = chat.kind !== 'room' && chat.name === (message.from ?? message.user);
  return [
    link,
    h('bdi', { translate: isToReader }, isToReader ? 'you' : titleOf(model, chat)),
    message.thread && ', in a thread',
  ];
}

/** @param {any} message @param {import('../state/model.js').Model} model @param {Actions} actions */
export function hit(message, model, actions) {
  const { at, text, files = [], matches } = message;
  // After an edit, the positions belong to another text.
  const inText = (matches?.searched === text && matches.text) || [];
  const author = nameTag(model, message.user, kindOf(model, message));
  const place = h('span', null, author, placeOf(message, model));
  const time = h('time', { dateTime: at, title: momentOf(at) }, `${dayWords(at, model.now)}, ${timeOf(at)}`);
  const names = files.map((/** @type {{name: string}} */ { name }, /** @type {number} */ i) =>
    h('span', { class: 'file-name' }, h('bdi', { translate: false }, marked(parts(name, matches?.files?.[i] ?? [])))),
  );
  return h(
    'button',
    { class: 'hit', onClick: () => actions.jump(message) },
    h('span', { class: 'place' }, place, time),
    !isOnlyNames(text, files) &&
      h('span', { class: 'what', dir: 'auto' }, marked(excerpt(withForwardLabel(text), inText))),
    h(Thumbnails, { files, actions }),
    names,
  );
}
