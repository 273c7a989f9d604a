// @ts-check
/** The buttons over a timeline that lead to its unread and its newest messages. */

import { h } from '../preact.js';
import { hasSkipped } from './screen.js';

/**
 * @param {{model: import('../state/model.js').Model, actions: any, chat: import('../state/model.js').Chat,
 *     pane: import('../state/panes.js').Pane}} props
 */
export function UnreadBar({ model, actions, chat, pane }) {
  if (pane.start) return null;
  const tell = (/** @type {string} */ type) => () => actions.dispatch({ type, chat: chat.key });
  const skipped = hasSkipped(model, chat, pane);
  const below = chat.unread > 0 && (!chat.live || (chat.lines.at(-1)?.index ?? 0) > (pane.screen?.to ?? 0));
  return [
    (skipped || (pane.held && chat.unread > 0)) &&
      h(
        'p',
        { class: 'skipped' },
        skipped
          ? h('button', { onClick: tell('first-unread') }, '↑ First unread')
          : h('span', null, 'Marked as unread'),
        h('button', { onClick: tell('mark-read') }, 'Mark as read'),
      ),
    !(pane.atEnd && chat.live) &&
      h('button', { class: 'latest', onClick: tell('latest') }, below && 'More unread · ', 'Latest ↓'),
  ];
}
