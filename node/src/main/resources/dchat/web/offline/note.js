// @ts-check
/** Says that the page shows its offline copy, and how old that is. */

import { dayIn, timeOf } from '../messages/text.js';
import { h } from '../preact.js';
import { isChatFull } from '../state/model.js';

/** @param {{model: import('../state/model.js').Model}} props */
export function OfflineNote({ model }) {
  const { fallback, link, now, outbox } = model;
  if (link.phase !== 'offline') return h('p', { class: 'updating copy' }, h('span', null, 'Updating …'));
  const shown = fallback?.lines.length
    ? `You see messages as of ${dayIn(fallback.at, now)}, ${timeOf(fallback.at)}.`
    : 'This device has no messages of this conversation.';
  const sending = outbox.some(({ stored }) => stored === false)
    ? 'Keep this page open to send your messages.'
    : 'What you write is sent later.';
  return h(
    'p',
    { class: 'trouble copy' },
    h(
      'span',
      null,
      h('b', null, isChatFull(model) ? 'The chat is full at the moment. ' : 'Offline. '),
      `${shown} ${sending}`,
    ),
  );
}
