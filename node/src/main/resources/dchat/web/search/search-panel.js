// @ts-check
/**
 * The panel that searches all messages.
 *
 * @typedef {{model: import('../state/model.js').Model, actions: Actions}} Props
 */

import { Component, h } from '../preact.js';
import { searchStatus } from '../messages/text.js';
import { isComposing } from '../page/input.js';
import { suggestions } from './filters.js';
import { hit } from './hit.js';
/** @import { Actions } from '../app/actions.js' */

const LABEL = 'Search all messages';

/** @extends {Component<Props>} */
export class SearchPanel extends Component {
  /** @type {any} */ input = null;
  /** @type {any} */ page = null;

  componentDidMount() {
    const { text, found } = this.props.model.search;
    // On a phone, the keyboard would cover the results.
    this.type(text, !found || matchMedia('(pointer: fine)').matches);
  }

  /** Shows what was searched for elsewhere. Between searches, the input belongs to the reader. @param {Props} old */
  componentDidUpdate(old) {
    const { text } = this.props.model.search;
    if (text !== old.model.search.text) this.type(text, true);
  }

  /** @param {string} text @param {boolean} focus */
  type(text, focus) {
    this.input.value = text;
    if (focus) this.input.focus();
    this.forceUpdate();
  }

  /** @param {Event} event */
  submit(event) {
    event.preventDefault();
    this.props.actions.dispatch({ type: 'search', text: this.input.value.trim() });
  }

  /** The arrows lead from the input through the results. @param {KeyboardEvent} event */
  move(event) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!step || event.altKey || isComposing(event)) return;
    event.preventDefault();
    const stops = [this.input, ...this.page.querySelectorAll('.hit, .older')];
    stops[Math.max(0, Math.max(0, stops.indexOf(event.target)) + step)]?.focus();
  }

  /** The button disappears, so the focus moves to the last result, or to the status above. */
  showOlder() {
    const { text, more } = this.props.model.search;
    [...this.page.querySelectorAll('[role=status], .hit')].at(-1).focus({ preventScroll: true });
    this.props.actions.dispatch({ type: 'search', text, more });
  }

  /** @param {Props} props */
  render({ model, actions }) {
    const { found, more, busy, problem, stoppedEarly } = model.search;
    const input = h('input', {
      type: 'search',
      'aria-label': LABEL,
      placeholder: LABEL,
      autocapitalize: 'off',
      ref: (/** @type {any} */ element) => (this.input = element),
      onInput: () => this.forceUpdate(),
    });
    const filters = suggestions(model, this.input?.value ?? '', actions.current()).map(({ label, title, text }) =>
      h('button', { type: 'button', title, onClick: () => this.type(text, true) }, label),
    );
    const results = (found ?? []).map((message) => h('li', { key: message.index }, hit(message, model, actions)));
    const status = searchStatus(model.search, model.now);
    const older = stoppedEarly ? 'Search older messages' : 'Show older results';
    return h(
      'div',
      {
        class: 'search-page',
        ref: (/** @type {any} */ page) => (this.page = page),
        onKeyDown: (/** @type {KeyboardEvent} */ event) => this.move(event),
      },
      h('form', { role: 'search', onSubmit: (/** @type {Event} */ event) => this.submit(event) }, input),
      h('div', { class: 'filters', role: 'group', 'aria-label': 'Filters' }, filters),
      h('p', { role: 'status', tabIndex: -1, class: problem ? 'faint problem' : 'faint' }, status),
      h('ol', null, results),
      more && !busy && h('button', { class: 'older', onClick: () => this.showOlder() }, older),
    );
  }
}
