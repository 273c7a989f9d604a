// @ts-check
/**
 * A dialog's content for choosing several accounts.
 *
 * @typedef {object} Props
 * @prop {import('../state/model.js').Model} model
 * @prop {Actions} actions
 * @prop {string} title
 * @prop {string} hint
 * @prop {string} done       the label of the button
 * @prop {(chosen: string[]) => void} submit
 * @prop {string[]} [people] those who are chosen at first
 * @prop {string[]} [members] those who needn't be chosen
 * @prop {{others: number, words: string}} [limit]   how many may be chosen besides the reader, and why
 * @prop {string} [problem]
 * @prop {boolean} [busy]
 *
 * @typedef {{chosen: string[], text: string, at: number, found: string[], refusal?: string}} State   at: -1 until a name is highlighted
 */

import { Component, h } from '../preact.js';
import { isCalled, isDeactivated, knownAccounts, personOf, shownName } from './directory.js';
import { faceOf, nameWithAccount, statusTag } from './faces.js';
import { isComposing } from '../page/input.js';
/** @import { Actions } from '../app/actions.js' */

const MAX_SUGGESTIONS = 5;

/** @extends {Component<Props, State>} */
export class PeoplePicker extends Component {
  /** @type {State} */ state = { chosen: this.props.people ?? [], text: '', at: -1, found: [] };
  /** @type {HTMLInputElement | null} */ input = null;

  /** It may appear later than its dialog. */
  componentDidMount() {
    this.input?.focus();
  }

  /** Whether another person would be one too many. */
  isFull() {
    const { model, limit } = this.props;
    return this.state.chosen.filter((name) => name !== model.me?.name).length >= (limit?.others ?? Infinity);
  }

  /** Returns those who match the typed text and aren't chosen yet. */
  matches() {
    const { model } = this.props;
    const { chosen, text, found } = this.state;
    const begun = text.trim().replace(/^@/, '');
    const isComplete = (/** @type {string} */ name) => Number(name.toLowerCase() === begun.toLowerCase());
    return [...new Set([...knownAccounts(model), ...found])]
      .filter(
        (name) =>
          !this.isFull() && !chosen.includes(name) && isCalled(model, name, begun) && !isDeactivated(model, name),
      )
      .sort((a, b) => isComplete(b) - isComplete(a));
  }

  suggestions() {
    const others = this.matches().filter((name) => !this.props.members?.includes(name));
    return others.slice(0, MAX_SUGGESTIONS);
  }

  /** @param {string} text */
  async typed(text) {
    this.setState({ text, at: text.trim() ? 0 : -1, refusal: '' });
    const found = await this.props.actions.namesLike(text.trim().replace(/^@/, ''));
    if (this.input?.value === text) this.setState({ found });
  }

  /** @param {string[]} chosen */
  choose(chosen) {
    this.setState({ chosen, text: '', at: -1, refusal: '' });
    this.input?.focus();
  }

  /** Text that is left in the field counts if it is one person's whole name. A guess could let the wrong person in. */
  finish() {
    const { model, submit } = this.props;
    const { chosen, text, found } = this.state;
    const typed = text.trim().replace(/^@/, '').toLowerCase();
    if (!text.trim()) return submit(chosen);
    const [name, ...others] = [...new Set([...chosen, ...knownAccounts(model), ...found])].filter((one) =>
      [one, personOf(model, one)?.displayName].some((whole) => whole?.toLowerCase() === typed),
    );
    const isAllowed = chosen.includes(name) || !(this.isFull() || isDeactivated(model, name));
    if (name && !others.length && isAllowed) return submit([...new Set([...chosen, name])]);
    this.input?.focus();
    return this.setState({ refusal: `Choose “${text.trim()}” from the list, or delete it.` });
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
    else if (event.key === 'Enter' && (chosen.length || text.trim())) this.finish();
    event.preventDefault();
  }

  /** @param {Props} props @param {State} state */
  render({ model, actions, title, hint, limit, done, problem, busy }, { chosen, text, at, refusal }) {
    const names = this.suggestions();
    const chip = (/** @type {string} */ name) =>
      h(
        'button',
        { key: name, 'aria-label': `Remove ${name}`, onClick: () => this.choose(chosen.filter((one) => one !== name)) },
        h('bdi', { translate: false }, shownName(model, name)),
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
        statusTag(model, name),
      );
    const nobody = this.matches().length
      ? 'Everybody with this name is a member already.'
      : 'Nobody with this name was found.';
    const words = this.isFull() ? limit?.words : text.trim() && !names.length ? nobody : hint;
    const isChanged = Boolean(text.trim()) || chosen.join() !== (this.props.people ?? []).join();
    // The buttons stay below a list of fixed height, so that nothing moves under a finger.
    return h(
      'div',
      { class: 'people-picker', 'data-changed': isChanged || undefined },
      h('h2', null, title),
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
      h('p', { class: 'faint', role: 'status' }, words),
      (refusal || problem) && h('p', { class: 'problem', role: 'alert' }, refusal || problem),
      h(
        'p',
        { class: 'buttons' },
        h(
          'button',
          { class: 'main', disabled: busy || !(chosen.length || text.trim()), onClick: () => this.finish() },
          done,
        ),
        h('button', { onClick: () => actions.dialog(null) }, 'Cancel'),
      ),
    );
  }
}
