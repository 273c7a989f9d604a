// @ts-check
/**
 * Dialogs about direct conversations: starting one, and a group's participants.
 *
 * @typedef {{model: import('../state/model.js').Model, actions: any}} Props
 * @typedef {{chosen: string[], text: string, at: number, found: string[]}} State   at: -1 until a name is highlighted
 */

import { Component, h } from '../preact.js';
import { MAX_PARTICIPANTS, directWith, isGroup } from '../state/conversation.js';
import { isCalled, knownAccounts, shownName } from '../accounts/directory.js';
import { faceOf, nameWithAccount } from '../accounts/faces.js';
import { listButtons } from '../page/listing.js';
import { isComposing } from '../page/forms.js';

const MAX_SUGGESTIONS = 5;

/** @type {Record<string, (props: any) => any>} */
export const DIRECT_DIALOGS = {
  'new-direct': (props) => h(PeoplePicker, props),
  group: Group,
};

/** @param {Props & {chat: import('../state/conversation.js').Direct}} props */
function Group({ model, actions, chat }) {
  const me = model.me?.name ?? '';
  const about = (/** @type {string} */ name) =>
    h(
      'button',
      { onClick: () => actions.dialog({ kind: 'person', name, member: true }), 'aria-label': `About ${name}` },
      'About',
    );
  const addPeople = () => actions.dialog({ kind: 'new-direct', people: isGroup(chat) ? chat.people : [] });
  return [
    h('h2', null, isGroup(chat) ? 'In this conversation' : 'Notes to yourself'),
    h(
      'ul',
      { class: 'rows' },
      [...new Set([...chat.people, me])].map((name) =>
        h('li', { key: name }, nameWithAccount(model, name), name === me ? h('small', null, 'you') : about(name)),
      ),
    ),
    h(
      'p',
      { class: 'buttons more' },
      listButtons(chat.key, model, actions),
      isGroup(chat) && h('button', { onClick: addPeople }, 'Start one with other people …'),
    ),
  ];
}

/** @extends {Component<Props & {people?: string[]}, State>} */
class PeoplePicker extends Component {
  /** @type {State} */ state = { chosen: this.props.people ?? [], text: '', at: -1, found: [] };
  /** @type {HTMLInputElement | null} */ input = null;

  /** Whether another person would be one too many. */
  isFull() {
    return this.state.chosen.filter((name) => name !== this.props.model.me?.name).length >= MAX_PARTICIPANTS - 1;
  }

  suggestions() {
    const { model } = this.props;
    const { chosen, text, found } = this.state;
    const begun = text.trim().replace(/^@/, '');
    const isComplete = (/** @type {string} */ name) => Number(name.toLowerCase() === begun.toLowerCase());
    return [...new Set([...knownAccounts(model), ...found])]
      .filter((name) => !this.isFull() && !chosen.includes(name) && isCalled(model, name, begun))
      .sort((a, b) => isComplete(b) - isComplete(a))
      .slice(0, MAX_SUGGESTIONS);
  }

  /** @param {string} text */
  async typed(text) {
    this.setState({ text, at: text.trim() ? 0 : -1 });
    const found = await this.props.actions.namesLike(text.trim().replace(/^@/, ''));
    if (this.input?.value === text) this.setState({ found });
  }

  /** @param {string[]} chosen */
  choose(chosen) {
    this.setState({ chosen, text: '', at: -1 });
    this.input?.focus();
  }

  start() {
    const { model, actions } = this.props;
    actions.dialog(null);
    actions.open(directWith(this.state.chosen, model.me?.name));
  }

  /** @param {KeyboardEvent} event */
  key(event) {
    if (isComposing(event)) return;
    const { chosen, text, at } = this.state;
    const names = this.suggestions();
    if (event.key === 'ArrowDown') this.setState({ at: Math.min(at + 1, names.length - 1) });
    else if (event.key === 'ArrowUp') this.setState({ at: Math.max(at - 1, 0) });
    else if (event.key === 'Backspace' && !text) this.choose(chosen.slice(0, -1));
    else if (event.key !== 'Enter' && event.key !== ',') return;
    else if (names[at]) this.choose([...chosen, names[at]]);
    else if (event.key === 'Enter' && chosen.length && !text.trim()) this.start();
    event.preventDefault();
  }

  /** @param {Props} props @param {State} state */
  render({ model, actions }, { chosen, text, at }) {
    const names = this.suggestions();
    const chip = (/** @type {string} */ name) =>
      h(
        'button',
        { key: name, 'aria-label': `Remove ${name}`, onClick: () => this.choose(chosen.filter((one) => one !== name)) },
        h('bdi', null, shownName(model, name)),
        ' ×',
      );
    const option = (/** @type {string} */ name, /** @type {number} */ index) =>
      h(
        'li',
        {
          key: name,
          id: `person-${index}`,
          role: 'option',
          'aria-selected': index === at,
          onClick: () => this.choose([...chosen, name]),
        },
        faceOf(model, name, true, actions),
        nameWithAccount(model, name),
        name === model.me?.name && h('small', null, 'you'),
      );
    const hint = this.isFull()
      ? `A conversation has at most ${MAX_PARTICIPANTS} people, you included. For more, create a private room.`
      : text.trim() && !names.length
        ? 'Nobody with this name was found.'
        : `Choose up to ${MAX_PARTICIPANTS - 1} people, or yourself for notes.`;
    // The buttons stay below a list of fixed height, so that nothing moves under a finger.
    return h(
      'div',
      { class: 'people-picker' },
      h('h2', null, 'New direct message'),
      h(
        'p',
        { class: 'chosen' },
        chosen.map(chip),
        h('input', {
          autofocus: true,
          value: text,
          placeholder: 'Type a name',
          autocomplete: 'off',
          autocapitalize: 'off',
          role: 'combobox',
          'aria-label': 'People',
          'aria-expanded': true,
          'aria-controls': 'people',
          'aria-activedescendant': names[at] && `person-${at}`,
          ref: (/** @type {HTMLInputElement | null} */ input) => void (this.input = input),
          onInput: (/** @type {any} */ event) => this.typed(event.target.value),
          onKeyDown: (/** @type {KeyboardEvent} */ event) => this.key(event),
        }),
      ),
      h('ul', { id: 'people', role: 'listbox', 'aria-label': 'Accounts' }, names.map(option)),
      h('p', { class: 'faint', role: 'status' }, hint),
      h(
        'p',
        { class: 'buttons' },
        h('button', { class: 'main', disabled: !chosen.length, onClick: () => this.start() }, 'Start'),
        h('button', { onClick: () => actions.dialog(null) }, 'Cancel'),
      ),
    );
  }
}
