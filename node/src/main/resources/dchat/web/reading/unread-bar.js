// @ts-check
/** The row below a timeline that leads to unread and new messages. Each button has a fixed place, so nothing moves. */

import { h } from '../preact.js';
import { numberIn, threadsCalling } from '../state/model.js';
import { hasSkipped } from './screen.js';

/**
 * @param {{model: import('../state/model.js').Model, actions: any, chat: import('../state/model.js').Chat,
 *     pane: import('../state/panes.js').Pane}} props
 */
export function UnreadBar({ model, actions, chat, pane }) {
  if (pane.start) return h('div', { class: 'hints' });
  const tell = (/** @type {string} */ type) => () => actions.dispatch({ type, chat: chat.key });
  const skipped = hasSkipped(model, chat, pane);
  const below = chat.unread > 0 && (!chat.live || (chat.lines.at(-1)?.index ?? 0) > (pane.screen?.to ?? 0));
  const count = chat.unread > 99 ? '99+' : chat.unread;
  const isLeft = skipped || (pane.held && chat.unread > 0);
  const mention = !actions.thread && toMention({ model, actions, chat, pane });
  return h(
    'div',
    { class: 'hints' },
    isLeft &&
      h(
        'p',
        { class: 'skipped' },
        skipped
          ? h(
              'button',
              { onClick: tell('first-unread') },
              '↑ First',
              detail(' unread', 'filler'),
              detail(` (${count})`),
            )
          : h('span', null, 'Marked', detail(' unread', 'filler')),
        h('button', { onClick: tell('mark-read') }, 'Mark', detail(' as', 'filler'), ' read'),
      ),
    mention,
    !(pane.atEnd && chat.live) &&
      h(
        'button',
        { class: below ? 'latest more' : 'latest', onClick: tell('latest') },
        below && detail('More unread · '),
        'Latest ↓',
      ),
  );
}

/** A narrow pane leaves out details, and a very narrow one also fillers. @param {string} words */
const detail = (words, look = 'detail') => h('span', { class: look }, words);

/** Returns a button for what gives the conversation its number and isn't on the screen. @param {Parameters<typeof UnreadBar>[0]} props */
function toMention({ model, actions, chat, pane }) {
  const { mentions, firstMention } = chat;
  const { from = 0, to = Infinity } = pane.screen ?? {};
  const isSeen = pane.noted?.includes(chat.mentionItems[0]?.index);
  if (mentions && !isSeen && (firstMention < from || firstMention > to)) {
    const words = `${mentions} mention${mentions > 1 ? 's' : ''} ${firstMention > to ? '↓' : '↑'}`;
    return h(
      'button',
      { class: 'urgent', onClick: () => actions.dispatch({ type: 'first-unread', mention: true }) },
      words,
    );
  }
  const thread = threadsCalling(model, chat).find(({ id }) => id !== pane.thread?.id);
  const open = () => actions.jump({ ...thread, index: thread?.root }, thread?.id);
  return (
    thread && h('button', { class: 'urgent', onClick: open }, numberIn(thread), detail(' for you'), ' in a thread')
  );
}
