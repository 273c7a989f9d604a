// @ts-check
/**
 * Shows the messages that a message forwards or links to.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Line, Model } from '../state/model.js'
 */

import { kindOf, titleOf } from '../accounts/directory.js';
import { nameTag } from '../accounts/faces.js';
import { Files, isOnlyNames } from '../files/attachments.js';
import { h } from '../preact.js';
import { keyIn } from '../state/conversation.js';
import { chatOf } from '../state/model.js';
import { content } from './content.js';
import { forwardIn } from './links.js';
import { linkedBy } from './quotes.js';
import { dayWords, firstLines, timeOf } from './text.js';

/** Returns a message's text, unless that only names its files. @param {Line} line */
export const captionOf = ({ text, files }) => (files && isOnlyNames(text, files) ? '' : text);

/** The same without a forward's link, which its quote replaces. @param {Line} line @param {Model} model */
export function ownText(line, model) {
  const forward = forwardIn(line.text, model.link.urls);
  return forward && linkedBy(line, model).includes(forward.index) ? forward.comment : captionOf(line);
}

/** A quote's own links don't expand. @param {Line} message @param {Model} model @param {Actions} actions */
export const linkedMessages = (message, model, actions) =>
  linkedBy(message, model).map((index) => {
    const { line, refused } = model.quotes.get(index) ?? {};
    const isForward = index === forwardIn(message.text, model.link.urls)?.index;
    const href = `#/message/${index}`;
    if (!line)
      return (
        isForward &&
        h(
          'p',
          null,
          refused
            ? h('em', null, 'This forwarded message is gone, or you can’t read it.')
            : h('a', { href }, 'Forwarded message'),
        )
      );
    if (line.deleted) return h('p', { class: 'linked' }, h('em', null, 'This message was deleted.'));
    const source = chatOf(model, keyIn(line, model.me?.name));
    const about = [
      line.room ? `#${line.room}` : `DM with ${titleOf(model, source)}`,
      `${dayWords(line.at, model.now)}, ${timeOf(line.at)}`,
      line.editedAt && 'edited',
      (source.private || !line.room) && source.key !== actions.current() && 'visible only to its members',
    ];
    return h(
      'div',
      { class: isForward ? 'linked forwarded' : 'linked' },
      h(
        'a',
        { href },
        nameTag(model, line.user, kindOf(model, line)),
        h('small', null, ` ${about.filter(Boolean).join(' · ')}`),
        !isForward && h('p', { dir: 'auto' }, firstLines(captionOf(line))),
      ),
      isForward && captionOf(line) && h('div', { dir: 'auto' }, content(line, model, false, actions)),
      line.files && h(Files, { files: line.files, actions }),
    );
  });
