// @ts-check
/** Chooses an emoji for a message or as a reaction. */

import { REACTIONS, emojis, matching, recent, remember } from './emoji.js';
import { isEnter } from '../page/input.js';
import { Component, h } from '../preact.js';

/** @typedef {import('./emoji.js').Emoji} Emoji */
/** @typedef {{title: string, choose: (emoji: string) => void, actions: any}} Props */
/** @typedef {{all: Emoji[], text: string, at: number}} State */

/** @extends {Component<Props, State>} */
export class EmojiPicker extends Component {
  constructor() {
    super();
    /** @type {State} */ this.state = { all: [], text: '', at: 0 };
    /** @type {HTMLElement | null} */ this.list = null;
  }

  componentDidMount() {
    emojis().then((all) => this.setState({ all }));
  }

  /** @returns {[string, Emoji[]][]} */
  groups() {
    const { all, text } = this.state;
    if (text.trim()) {
      const found = matching(all, text);
      // Keyboards and other pages have emoji that this list doesn't know.
      return [['Found', found.length || !/\p{Extended_Pictographic}|\p{Regional_Indicator}/u.test(text) ? found : [unnamed(text.trim())]]];
    }
    const known = (/** @type {string} */ emoji) => all.find((other) => other.emoji === emoji) ?? unnamed(emoji);
    const groups = [...new Set(all.map(({ group }) => group))];
    return [['Often used', [...new Set([...recent(), ...REACTIONS])].map(known)], ...groups.map((name) => /** @type {[string, Emoji[]]} */ ([name, all.filter(({ group }) => group === name)]))];
  }

  /** @param {Props} props @param {State} state */
  render({ title }, { text, at }) {
    let next = 0;
    /** @param {Emoji} emoji */
    const option = ({ emoji, names }) => {
      const index = next++;
      return h('li', { key: emoji, id: `emoji-${index}`, role: 'option', 'aria-selected': String(index === at), title: names[0] && `:${names[0]}:`, 'aria-label': names[0]?.replaceAll('_', ' '), 'data-emoji': emoji }, emoji);
    };
    const groups = this.groups();
    // On a phone, the keyboard would cover the emoji.
    const types = matchMedia('(hover: hover)').matches;
    return h('div', { class: 'emoji-picker', onKeyDown: (/** @type {KeyboardEvent} */ event) => this.key(event) },
      h('input', {
        autofocus: types, value: text, placeholder: `${title}: search by name`, autocomplete: 'off', enterKeyHint: 'done', maxLength: 32,
        role: 'combobox', 'aria-label': title, 'aria-expanded': 'true', 'aria-controls': 'emojis', 'aria-activedescendant': `emoji-${at}`,
        onInput: (/** @type {any} */ event) => this.setState({ text: event.target.value, at: 0 }),
      }),
      h('div', {
        id: 'emojis', role: 'listbox', 'aria-label': 'Emoji', tabIndex: 0, autofocus: !types,
        ref: (/** @type {HTMLElement | null} */ list) => { this.list = list; },
        onClick: (/** @type {any} */ event) => this.choose(event.target.dataset.emoji),
      }, groups.map(([name, all]) => all.length > 0 && h('section', { key: name, role: 'group', 'aria-label': name }, h('h3', { 'aria-hidden': 'true' }, name), h('ul', { role: 'none' }, all.map(option))))),
      groups[0][1].length === 0 && h('p', { class: 'faint' }, 'No emoji has this name.'));
  }

  /** @param {KeyboardEvent} event */
  key(event) {
    const options = /** @type {HTMLElement[]} */ ([...(this.list?.querySelectorAll('[data-emoji]') ?? [])]);
    const from = options[this.state.at];
    const step = { ArrowRight: 1, ArrowLeft: -1, ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!from || !step && !isEnter(event)) return;
    event.preventDefault();
    if (!step) {
      this.choose(from.dataset.emoji);
      return;
    }
    const to = event.key === 'ArrowLeft' || event.key === 'ArrowRight' ? options[this.state.at + step] : inNextRow(options, this.state.at, step);
    if (!to) return;
    this.setState({ at: options.indexOf(to) });
    to.scrollIntoView({ block: 'nearest' });
  }

  /** @param {string | undefined} emoji */
  choose(emoji) {
    if (!emoji) return;
    remember(emoji);
    this.props.actions.dialog(null);
    this.props.choose(emoji);
  }
}

/** @param {string} emoji @returns {Emoji} */
const unnamed = (emoji) => ({ emoji, names: [], words: [], group: '' });

/** Rows have different lengths. @param {HTMLElement[]} options @param {number} from @param {number} step */
function inNextRow(options, from, step) {
  const { top, left } = options[from].getBoundingClientRect();
  const topOf = (/** @type {HTMLElement} */ option) => option.getBoundingClientRect().top;
  let at = from;
  while (options[at] && topOf(options[at]) === top) at += step;
  if (!options[at]) return null;
  const row = topOf(options[at]);
  while (options[at + step] && topOf(options[at + step]) === row && (options[at].getBoundingClientRect().left - left) * step < 0) at += step;
  return options[at];
}
