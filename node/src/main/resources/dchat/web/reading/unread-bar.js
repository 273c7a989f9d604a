// @ts-check
/** The row below a timeline that leads to unread and new messages. Each button has a fixed place, so nothing moves. */

import { h } from '../preact.js';
import { dayIn, dayOf, timeOf } from '../messages/text.js';
import { numberIn, threadsCalling } from '../state/model.js';
import { covers } from './counts.js';
import { newIn } from './overlooked.js';
import { hasMentionAway, hasSkipped, hasUnreadFarBelow } from './screen.js';
/** @import { Actions } from '../app/actions.js' */

/**
 * @typedef {{model: import('../state/model.js').Model, actions: Actions, chat: import('../state/model.js').Chat,
 *     pane: import('../state/panes.js').Pane}} Props
 */

/** @param {Props} props */
export function UnreadBar({ model, actions, chat, pane }) {
  if (pane.start) return h('div', { class: 'hints' });
  const tell = (/** @type {string} */ type) => () => actions.dispatch({ type, chat: chat.key });
  const isAbove = hasSkipped(model, chat, pane);
  const skipped = isAbove || hasUnreadFarBelow(chat, pane);
  const below = chat.unread > 0 && (!chat.live || (chat.lines.at(-1)?.index ?? 0) > (pane.screen?.to ?? 0));
  const count = unreadWords({ model, actions, chat, pane });
  const isLeft = skipped || (pane.held && chat.unread > 0);
  const mention = !actions.thread && toMention({ model, actions, chat, pane });
  return h(
    'div',
    { class: 'hints' },
    (isLeft || pane.overlooked) &&
      h(
        'p',
        { class: pane.overlooked ? 'skipped overlooked' : 'skipped' },
        // One button for both, because a click from another window turns the first into the second.
        skipped || pane.overlooked
          ? h(
              'button',
              { onClick: tell('first-unread') },
              overlookedWords(model, chat, pane, isLeft) ?? [
                isAbove ? '↑ First' : '↓ First',
                detail(' unread', 'filler'),
                detail(` (${count})`),
              ],
            )
          : h('span', null, 'Marked', detail(' unread', 'filler')),
        isLeft
          ? h('button', { onClick: tell('mark-read') }, 'Mark', detail(' as', 'filler'), ' read')
          : h('button', { 'aria-label': 'Hide this bar', onClick: tell('dismiss') }, '×'),
      ),
    mention,
    (pane.back.length > 0 || pane.origin) &&
      h(
        'button',
        {
          class: 'return',
          'data-repeats': true,
          title: 'Back to where you were (Ctrl O, or ⌘ O)',
          onClick: tell('back'),
        },
        'Go back',
      ),
    !(pane.atEnd && chat.live) &&
      h(
        'button',
        { class: below ? 'latest more' : 'latest', onClick: tell('latest') },
        below && detail(`${skipped ? 'More' : count} unread · `),
        'Latest ↓',
      ),
  );
}

/** A node lists only the newest unread message of a room, so the loaded ones are counted. @param {Props} props */
function unreadWords({ model, actions, chat }) {
  const isRoom = chat.kind === 'room' && !actions.thread;
  const count = Math.max(chat.unread, isRoom ? newIn(model, chat, chat.marker).length : 0);
  const hasFirst = !isRoom || covers(chat, chat.marker) || chat.unreadIndexes[0] === chat.marker + 1;
  return count > 99 ? '99+' : `${count}${chat.kind === 'direct' || (chat.live && hasFirst) ? '' : '+'}`;
}

/** @param {Props['model']} model @param {Props['chat']} chat @param {Props['pane']} pane @param {boolean} isCrowded */
function overlookedWords(model, chat, { overlooked, screen }, isCrowded) {
  if (!overlooked) return undefined;
  const lines = newIn(model, chat, overlooked.after);
  const at = covers(chat, overlooked.after) && lines[0]?.at;
  const since = at ? ` since ${dayOf(at) === dayOf(model.now) ? timeOf(at) : dayIn(at, model.now)}` : '';
  const arrow = screen && screen.to <= overlooked.after ? '↓' : '↑';
  return [
    `${arrow} ${lines.length || 1}${at && chat.live ? '' : '+'} new`,
    detail(since, isCrowded ? 'detail' : 'since'),
  ];
}

/** A narrow pane leaves out details, and a very narrow one also fillers. @param {string} words */
const detail = (words, look = 'detail') => h('span', { class: look }, words);

/** Returns a button for what gives the conversation its number and isn't on the screen. @param {Props} props */
function toMention({ model, actions, chat, pane }) {
  const { mentions, firstMention } = chat;
  const { to = Infinity } = pane.screen ?? {};
  if (hasMentionAway(chat, pane)) {
    const words = `${mentions} mention${mentions > 1 ? 's' : ''} ${firstMention > to ? '↓' : '↑'}`;
    return h(
      'button',
      {
        class: 'urgent',
        'data-repeats': true,
        onClick: () => actions.dispatch({ type: 'first-unread', mention: true }),
      },
      words,
    );
  }
  const thread = threadsCalling(model, chat).find(({ id }) => id !== pane.thread?.id);
  const open = () => actions.jump({ ...thread, index: thread?.root }, thread?.id, true);
  return (
    thread && h('button', { class: 'urgent', onClick: open }, numberIn(thread), detail(' for you'), ' in a thread')
  );
}
