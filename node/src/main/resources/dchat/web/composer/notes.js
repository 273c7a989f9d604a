// @ts-check
/**
 * What the writer should know, above the input.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Chat, Model } from '../state/model.js'
 * @import { Pane } from '../state/panes.js'
 * @typedef {{text: string, model: Model, actions: Actions}} Writing
 */

import { Component, h } from '../preact.js';
import { api } from '../api/calls.js';
import { shownName, statusOf } from '../accounts/directory.js';
import { statusWords } from '../accounts/faces.js';
import { whoOf } from '../state/model.js';
import { oneLine } from '../messages/text.js';
import { commandKey, isTouch } from '../page/input.js';
import { MAX_CHARACTERS, isTooLong, warningFor, withoutBlock } from './long-text.js';
import { mentionable } from './names.js';
import { isShownIn } from './writing.js';
import { externalWords } from '../accounts/limited.js';

/** Returns the message that waits for its sender's confirmation. @param {Model} model @param {Pane} pane */
export const askingIn = (model, pane) =>
  model.outbox.find((line) => isShownIn(model, line, pane) && line.state === 'asking' && line.who === whoOf(model.me));

/** It isn't a dialog, which would take the keys of the next message. @param {{model: Model, pane: Pane, actions: Actions}} props */
export function Question({ model, pane, actions }) {
  const line = askingIn(model, pane);
  if (!line) return null;
  const answer = (/** @type {string} */ type) => () => actions.dispatch({ type, id: line.id });
  return h(
    'div',
    { class: 'question', role: 'alert' },
    h('p', null, h('b', null, line.reason), h('small', { dir: 'auto' }, oneLine(line.text))),
    h(
      'button',
      { class: 'main', title: 'Enter in the empty input', onClick: answer('confirm') },
      line.kind ? 'Save anyway' : 'Send anyway',
    ),
    h('button', { title: 'Esc', onClick: answer('rewrite') }, 'Keep editing'),
  );
}

/** @param {{offer?: {isCode: boolean, text: string}, onClick: () => void}} props */
export function FormatOffer({ offer, onClick }) {
  if (!offer) return null;
  const code =
    !isTooLong(offer.text) && /(^|\s)@[a-z]/.test(offer.text)
      ? 'Formatted as code. Mentions in code notify nobody.'
      : 'Formatted as code.';
  const key = !isTouch() && h('small', null, ` ${commandKey()} E`);
  const button = h('button', { onClick }, offer.isCode ? 'Undo' : 'Format as code', key);
  return h('p', { class: 'offered', role: 'status' }, offer.isCode ? code : 'Pasted as text.', button);
}

/** Says whom a text won't notify once its long part is a file. @extends {Component<Writing>} */
export class Unnotified extends Component {
  componentDidMount() {
    this.props.actions.read(api.groups());
  }

  /** Dividing a megabyte takes a tenth of a second. @param {Writing} next */
  shouldComponentUpdate({ text, model }) {
    return text !== this.props.text || model.data !== this.props.model.data;
  }

  /** @param {Writing} props */
  render({ text, model }) {
    const isKnown = mentionable(model);
    return warningFor(withoutBlock(text, isKnown), isKnown);
  }
}

/** @param {Writing & {onClick?: () => void}} props without `onClick` if the writer can't add a file */
export const TooLong = ({ text, model, actions, onClick }) =>
  isTooLong(text.trim()) &&
  h(
    'p',
    { class: 'offered too-long', role: 'status' },
    `Too long: a message can have ${MAX_CHARACTERS.toLocaleString('en')} characters.`,
    onClick && h('button', { onClick }, 'Attach the long part as a file'),
    onClick && h(Unnotified, { text, model, actions }),
  );

/** @param {{model: Model, chat: Chat}} props */
export function Externals({ model, chat }) {
  const words = externalWords(model, chat);
  return words && h('p', { class: 'externals', role: 'status' }, words);
}

/** The statuses of the people in a direct conversation. @param {{model: Model, chat: Chat}} props */
export const Statuses = ({ model, chat }) =>
  (chat.kind === 'direct' ? chat.people : []).map((name) => {
    const status = name !== model.me?.name && statusOf(model, name);
    return (
      status &&
      h(
        'p',
        { key: name, class: 'their-status' },
        h('b', null, h('bdi', { translate: false }, shownName(model, name))),
        ': ',
        h('bdi', null, statusWords(status, model.now)),
      )
    );
  });
