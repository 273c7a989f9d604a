// @ts-check
/**
 * What the writer should know, above the input.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Chat, Model } from '../state/model.js'
 * @import { Pane } from '../state/panes.js'
 * @import { Key } from '../state/conversation.js'
 * @typedef {{text: string, chat: Key, actions: Actions}} Writing
 * @typedef {(choose: import('./long-text.js').Choice) => void} OnChoose
 * @typedef {Writing & {label: string, verb: string, onChoose: OnChoose}} Offering
 */

import { Component, h } from '../preact.js';
import { api } from '../api/calls.js';
import { shownName, statusOf, titleOf } from '../accounts/directory.js';
import { statusWords } from '../accounts/faces.js';
import { chatOf, whoOf } from '../state/model.js';
import { isOpen, openThread } from '../state/panes.js';
import { oneLine } from '../messages/text.js';
import { commandKey, isTouch } from '../page/input.js';
import { awayWords } from './audience.js';
import { listed, marked } from './excerpts.js';
import { MAX_CHARACTERS, candidatesIn, isTooLong, offerFor, withoutBlock } from './long-text.js';
import { isShownIn } from './writing.js';
import { externalWords } from '../accounts/limited.js';

/** A failed lookup is retried for this long. */
const LOOKUP_TIMEOUT = 1000;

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
      { class: 'main', title: line.takesEnter ? 'Enter in the empty input' : undefined, onClick: answer('confirm') },
      line.kind ? 'Save anyway' : 'Send anyway',
    ),
    h('button', { title: 'Esc', onClick: answer('rewrite') }, 'Keep editing'),
  );
}

/** Reports a message that is held up where the reader can't see it. @param {{model: Model, actions: Actions}} props */
export function UnsentNote({ model, actions }) {
  const thread = openThread(model);
  const isInSight = (/** @type {Model['outbox'][0]} */ line) =>
    !model.admin && isOpen(model, line.chat) && (!thread?.covers || line.thread === thread.id);
  const held = model.outbox.find((line) => line.reason && line.who === whoOf(model.me) && !isInSight(line));
  if (!held) return null;
  const { chat, kind, reason, thread: root } = held;
  function show() {
    actions.set({ admin: null });
    if (isOpen(model, chat) && thread && root !== thread.id) actions.closeThread();
    else actions.open(chat);
  }
  const words = `Your ${kind ? 'change in' : 'message to'} ${titleOf(model, chatOf(model, chat))} isn’t sent. ${reason}`;
  return h('p', { class: 'trouble' }, h('span', null, words), h('button', { onClick: show }, 'Show'));
}

/** Enter doesn't answer it, because a double Enter could post a password. @param {{text: string, answer: (isYes: boolean) => void}} props */
export const SlipQuestion = ({ text, answer }) =>
  h(
    'div',
    { class: 'question', role: 'alert' },
    h(
      'p',
      null,
      h('b', null, h('bdi', { translate: false }, text.trim().split(/\s/)[0].slice(0, 40)), ' isn’t a command.'),
      ' Post this as a message?',
    ),
    h('button', { class: 'main', onClick: () => answer(true) }, 'Send anyway'),
    h('button', { title: 'Esc', onClick: () => answer(false) }, 'Keep editing'),
  );

/** @param {{offer?: {isCode: boolean, text: string, hasNames?: boolean}, onClick: () => void}} props */
export function FormatOffer({ offer, onClick }) {
  if (!offer) return null;
  const code =
    offer.hasNames || (!isTooLong(offer.text) && /(^|\s)@[a-z]/.test(offer.text))
      ? 'Formatted as code. Mentions in code notify nobody.'
      : 'Formatted as code.';
  const key = !isTouch() && !offer.hasNames && h('small', null, ` ${commandKey()} E`);
  const button = h('button', { onClick }, offer.isCode ? 'Undo' : 'Format as code', key);
  return h('p', { class: 'offered', role: 'status' }, offer.isCode ? code : 'Pasted as text.', button);
}

/**
 * Offers to make the long part of a text a file, with or without notifying the people in it.
 *
 * @extends {Component<Offering, {names?: string, existing?: string[]}>}
 */
export class FileOffer extends Component {
  /**
   * Dividing a megabyte takes a tenth of a second.
   *
   * @param {Offering} next
   * @param {object} state
   */
  shouldComponentUpdate({ text }, state) {
    return text !== this.props.text || state !== this.state;
  }

  /** @param {string} names */
  async lookUp(names) {
    this.asked = names;
    const { data } = await this.props.actions.ask(api.audience(this.props.chat, names), { patience: LOOKUP_TIMEOUT });
    if (names === this.asked) this.setState({ names, existing: data?.mentions });
  }

  render() {
    const { text, label, verb } = this.props;
    const parts = withoutBlock(text);
    const names = marked(candidatesIn(parts));
    if (names && names !== this.asked) this.lookUp(names);
    // No button appears before the answer, so that none moves under the pointer.
    if (names && names !== this.state.names) return 'Looking up names … ';
    const { people, silent } = offerFor(parts, this.state.existing);
    const shown = people.map(({ name }) => name);
    /** @type {import('./long-text.js').Choice} */
    const notifying = (now) => offerFor(withoutBlock(now), shown);
    /** @type {(words: string, choose: import('./long-text.js').Choice) => unknown} */
    const button = (words, choose) => h('button', { onClick: () => this.props.onChoose(choose) }, words);
    const words = oneLine(parts.message).replace(/^.{200}/, '$&…');
    const message = words ? ['say: ', h('bdi', { translate: false }, `“${words}”`)] : 'have no text.';
    return [
      // A screen reader would repeat the offer after each key.
      h('span', { class: 'will-say', 'aria-live': 'off' }, 'The message will ', message),
      silent.length > 0 && h('span', null, `The file won’t notify ${listed(silent)}. `),
      button(label, withoutBlock),
      people.length > 0 && button(`${verb} and notify ${listed(people)}`, notifying),
    ];
  }
}

/** @param {Writing & {onChoose?: OnChoose}} props without `onChoose` if the writer can't add a file */
export const TooLong = ({ onChoose, ...writing }) =>
  isTooLong(writing.text.trim()) &&
  h(
    'p',
    { class: 'offered too-long', role: 'status' },
    h('span', null, `Too long: a message can have ${MAX_CHARACTERS.toLocaleString('en')} characters.`),
    onChoose && h(FileOffer, { ...writing, label: 'Attach the long part as a file', verb: 'Attach', onChoose }),
  );

/** @param {{model: Model, chat: Chat}} props */
export function Externals({ model, chat }) {
  const words = externalWords(model, chat);
  return words && h('p', { class: 'externals', role: 'status' }, words);
}

/** @extends {Component<{chat: Key, actions: Actions}, {away?: string[]}>} */
class AwayLine extends Component {
  async componentDidMount() {
    const { data } = await this.props.actions.ask(api.audience(this.props.chat, ''), { patience: LOOKUP_TIMEOUT });
    this.setState({ away: data?.away });
  }

  render() {
    const words = awayWords(this.state.away ?? []);
    return words && h('p', { class: 'their-status', role: 'status' }, words);
  }
}

/** Names the people in a direct conversation whom nothing reaches. @param {{model: Model, chat: Chat, actions: Actions}} props */
export function Away({ model, chat, actions }) {
  const isPresent = (/** @type {string} */ name) => name === model.me?.name || model.people.connected.includes(name);
  const absent = chat.kind === 'direct' && model.started ? chat.people.filter((name) => !isPresent(name)) : [];
  // The key makes it ask again when somebody comes or goes.
  const key = `${model.me?.token} ${chat.key} ${absent}`;
  return absent.length > 0 && h(AwayLine, { key, chat: chat.key, actions });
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
