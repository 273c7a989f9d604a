// @ts-check
/** Messages that only their author sees. They stand below all others, so that their order is never faked. */

import { h } from '../preact.js';
import { whoOf } from '../state/model.js';
import { content } from '../messages/content.js';
import { Files } from '../files/attachments.js';
import { faceOf, nameTag } from '../accounts/faces.js';
import { aheadOf } from './outbox.js';
import { FileOffer } from './notes.js';
import { MOST_FILES, isShownIn } from './writing.js';
/** @import { Key } from '../state/conversation.js' */

const MOST_OF_A_REFUSED_LINE = 600;

/** Before this time, Discard would flash below every message. */
const USUAL_DELIVERY = 2000;

/** @typedef {import('../state/model.js').Outgoing} Outgoing */

/** Whether a line stands here: a new message, or an edit that was refused. Others are shown in the message itself. @param {Outgoing} line */
const standsHere = (line) => !line.kind || line.kind === 'edit' && line.state === 'rejected';

/** @param {{model: import('../state/model.js').Model, pane: import('../state/panes.js').Pane, actions: any, hasGap: boolean}} props */
export function OutgoingLines({ model, pane, actions, hasGap }) {
  const lines = model.outbox.filter((line) => isShownIn(model, line, pane) && standsHere(line));
  // A screen reader reads the message when it arrives.
  return h('div', { 'aria-live': 'off' },
    hasGap && lines.length > 0 && h('h2', { class: 'day' }, 'Newer messages aren’t loaded yet'),
    lines.map((line) => outgoing(line, model, actions)));
}

/** @param {Outgoing} line @param {import('../state/model.js').Model} model @param {any} actions */
function outgoing(line, model, actions) {
  const mine = line.who === whoOf(model.me);
  const { me } = model;
  const refused = line.state === 'rejected' || !mine;
  const followsQuestion = line.state === 'waiting' && aheadOf(model.outbox, line).some(({ state }) => state === 'asking');
  const [mark, words] = refused ? ['!', 'not sent'] : followsQuestion ? ['···', 'waiting for your answer to the question below'] : stateOf(line);
  const shown = refused && line.text.length > MOST_OF_A_REFUSED_LINE ? line.text.slice(0, MOST_OF_A_REFUSED_LINE) + ' …' : line.text;
  /** @param {string} type @param {string} label */
  const button = (type, label) => h('button', { onClick: () => actions.dispatch({ type, id: line.id }) }, label);
  const free = Boolean(me && !me.ended && !chatIsGone(model, line.chat));
  const uploading = Boolean(line.files && !refused && line.state !== 'sent' && line.state !== 'asking' && (line.progress ?? 0) < 1);
  const behind = mine && line.state === 'waiting' && !line.skipsUploads && aheadOf(model.outbox, line).some(({ files }) => files);
  const isLate = line.state !== 'sent' && Math.abs(model.now - Date.parse(line.at)) > USUAL_DELIVERY;
  return h('article', { key: line.id, class: `line outgoing ${refused ? 'rejected' : line.state}` },
    h('div', { class: 'head' },
      h('span', { class: 'who' }, faceOf(model, line.user, !line.who.startsWith('~'), actions), nameTag(model, line.user, !line.who.startsWith('~'))),
      h('span', { class: 'mark', title: words }, mark, h('span', { class: 'unseen' }, words))),
    h('div', { class: 'what', dir: 'auto' },
      line.thread && !actions.thread && h('button', { class: 'in-thread', onClick: () => actions.openThread(line.thread) }, 'Your reply in ', h('bdi', null, 'a thread')),
      h('span', { class: 'typed' }, content({ id: line.id, text: shown }, model)),
      line.files && h(Files, { files: line.files.filter(({ pending }) => !pending), actions }),
      uploading && h('progress', { value: line.progress ?? 0, 'aria-label': 'Sent' }),
      line.state !== 'asking' && (refused || line.reason || isLate || uploading || behind) && h('p', { class: behind ? 'reason queued' : 'reason' },
        behind && ['Waiting for the upload above. ', button('send-now', 'Send now')],
        line.kind === 'edit' && 'Your edit wasn’t saved. ', !mine && `Written as ${line.who}, and not sent. `, line.reason, ' ',
        free && refused && line.tooLong && me?.token && !line.kind && (line.files ?? []).length < MOST_FILES && h(FileOffer, { text: line.text, chat: line.chat, actions, label: 'Send as a file', verb: 'Send', onChoose: (choose) => actions.asFile(line, choose) }),
        free && refused && button('rewrite', 'Edit'),
        free && refused && !line.tooLong && button('retry', mine ? 'Try again' : `Send as ${me?.name}`),
        uploading ? button('cancel-upload', 'Cancel') : line.state !== 'sent' && button('drop', 'Discard'))));
}

/** @param {import('../state/model.js').Model} model @param {Key} chat */
const chatIsGone = (model, chat) => Boolean(model.chats[chat]?.gone);

/** @param {Outgoing} line @returns {[string, string]} */
function stateOf({ state, stored }) {
  const kept = stored === false ? 'not stored: keep this page open until a node answers' : 'stored here until a node answers';
  switch (state) {
    case 'waiting': return stored === undefined ? ['···', 'waiting'] : [stored ? '~' : '!', kept];
    case 'asking': return ['not sent yet', ''];
    case 'sending': return ['···', 'sending'];
    case 'unknown': return ['?', `no answer yet, sending again; ${kept}`];
    default: return ['', ''];
  }
}
