// @ts-check
/** Explains what doesn't work at the moment, and what that means for the reader. */

import { h } from '../preact.js';
import { ExpiryNote } from '../accounts/expiry.js';
import { UnsentNote } from '../composer/notes.js';
import { coverOf } from './covers.js';
import { copy } from './input.js';
import { OfflineNote } from '../offline/note.js';
import { PageBar } from '../paging/views.js';
import { PATIENCE, isChatFull, isOutage, showsCluster } from '../state/model.js';
import { PROXY_LOGIN } from '../api/nodes.js';

const ONE_SERVER = 'This browser reaches only one of the chat’s servers. If that one fails, you will be offline while the chat keeps running. '
  + 'Ask the administrator. The browser probably doesn’t trust the other servers’ certificates: ';

/** @typedef {import('../state/model.js').Model['reminders']} Reminders */

/** More would cover a phone's conversation, so they follow when these are closed. */
const MAX_REMINDERS = 3;

/** @param {{model: import('../state/model.js').Model, actions: any, inPanel?: boolean}} props */
export function Trouble({ model, actions, inPanel = false }) {
  // Behind a panel, nobody could see, hear or press these bars.
  if (inPanel !== (coverOf(model) === 'aside')) return null;
  return h('div', { role: 'status', class: 'troubles' },
    !(inPanel && model.panel === 'pages') && h(PageBar, { model, actions }),
    model.proxyLogin ? h('p', { class: 'trouble' }, PROXY_LOGIN) : h(model.fallback ? OfflineNote : Outage, { model }),
    model.hidden.length > 0 && !model.hiddenSeen && model.link.phase !== 'offline' && h('p', { class: 'trouble note' },
      h('span', null, ONE_SERVER, links(model.hidden)),
      dismiss(() => actions.set({ hiddenSeen: true }))),
    model.problem && !model.dialog && h('p', { class: 'trouble' }, h('span', null, model.problem), dismiss(() => actions.set({ problem: '' }))),
    h(UnsentNote, { model, actions }),
    h(ExpiryNote, { model, actions }),
    model.reminders.slice(0, MAX_REMINDERS).map((reminder) => reminderNote(reminder, model.reminders, actions)),
    model.notice && h('p', { class: 'trouble note' }, h('span', null, model.notice), dismiss(() => actions.set({ notice: '' }))));
}

/** @param {Reminders[number]} reminder @param {Reminders} all @param {any} actions */
const reminderNote = ({ index, message, words }, all, actions) =>
  h('p', { key: index, class: 'trouble note' },
    h('a', { href: `#/message/${message.index}`, title: words, onClick: () => actions.readItem(index) }, words),
    dismiss(() => actions.set({ reminders: all.filter((one) => one.index !== index) })));

/** @param {() => void} act */
const dismiss = (act) => h('button', { class: 'quiet', 'aria-label': 'Dismiss', onClick: act }, '×');

/** @param {string[]} urls */
const links = (urls) => urls.map((url, at) => [at > 0 && ', ', h('a', { href: url }, new URL(url).host)]);

/** @param {{model: import('../state/model.js').Model}} props */
function Outage({ model }) {
  const { phase, since, urls, stale } = model.link;
  if (phase === 'live' && stale && model.now - since >= PATIENCE) {
    return h('p', { class: 'trouble note' }, 'This server is catching up. New messages appear later.');
  }
  if (!isOutage(model)) return null;
  const waiting = model.outbox.filter((line) => !line.kind && line.state !== 'sent' && line.state !== 'rejected');
  const kept = waiting.some((line) => line.stored === false)
    ? 'This browser stores nothing, so keep this page open until your messages are sent.'
    : waiting.length ? 'Your messages are stored in this browser and sent as soon as the chat is back.' : 'Keep writing: your messages are sent as soon as the chat is back.';
  // On a phone, the explanation would take a quarter of the screen.
  const brief = h('span', { class: 'brief' }, waiting.some((line) => line.stored === false) ? 'Offline. Keep this page open to send your messages.' : 'Offline. Messages are sent later.');
  if (phase === 'electing') {
    const cause = showsCluster(model) ? 'There is no leader, probably because too few nodes are running.' : 'Too few of the chat’s servers are running.';
    return h('p', { class: 'trouble' }, brief, h('span', { class: 'full' }, `${cause} You can read. ${kept}`));
  }
  const cause = isChatFull(model) ? 'The chat is full at the moment.' : 'No server answers.';
  const others = urls.filter((url) => url !== location.origin && urls.includes(location.origin));
  const text = waiting.map((line) => line.text).join('\n');
  return h('p', { class: 'trouble' }, brief,
    h('span', { class: 'full' }, `${cause} ${kept}`, others.length > 0 && [' If this lasts, try the chat’s other addresses: ', links(others), '.']),
    text && h('button', { onClick: (/** @type {any} */ event) => copy(text, event.target) }, 'Copy unsent'));
}
