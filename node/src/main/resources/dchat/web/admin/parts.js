// @ts-check
/**
 * What the pages of the administration are made of.
 *
 * @typedef {import('../state/model.js').Model} Model
 * @typedef {import('../api/calls.js').Call} Call
 * @typedef {import('../preact.js').ComponentChild} Child
 *
 * @typedef {object} Props
 * @prop {Model} model
 * @prop {Actions & {refresh: () => void, reveal: (secret: Secret | null) => void}} actions
 * @prop {number} revision  grows when what was read may be out of date
 *
 * @typedef {object} Secret  shown once, above the page
 * @prop {string} title
 * @prop {string} words
 * @prop {{label: string, value: string}[]} values
 */

import { Component, h } from '../preact.js';
import { dayIn, timeOf } from '../messages/text.js';
import { Pages, Remote } from '../page/forms.js';
import { isEnter } from '../page/input.js';
import { roleOf } from '../state/model.js';
/** @import { Actions } from '../app/actions.js' */

/** @param {Model} model */
export const isOwner = (model) => roleOf(model) === 'owner';

/** Shows the answer to a GET request. @param {Props} props @param {Call} call @param {(found: any) => Child} show */
export const loaded = ({ model, actions, revision }, call, show) => h(Remote, { model, actions, revision, call, show });

/**
 * Shows a list that comes in pages.
 *
 * @param {Props} props @param {Call} call @param {(found: any) => Call | null} next @param {(found: any) => Child} show
 */
export const paged = ({ model, actions, revision }, call, next, show) =>
  h(Pages, { key: call.path, model, actions, revision, call, next, show });

/** @param {string} page such as people/ann @param {Child} content @param {object} [attributes] */
export const link = (page, content, attributes) =>
  h('a', { href: `#admin${page && '/'}${page}`, ...attributes }, content);

/** @param {string} title @param {...Child} content */
export const section = (title, ...content) => h('section', null, h('h3', null, title), ...content);

/** A section that few companies need. @param {string} title @param {...Child} content */
export const folded = (title, ...content) => h('details', { class: 'folded' }, h('summary', null, title), ...content);

/** @param {...Child} words */
export const note = (...words) => h('p', { class: 'faint' }, ...words);

/** What a page is for, and its main button. @param {Child} words @param {...Child} buttons */
export const intro = (words, ...buttons) => h('div', { class: 'intro' }, note(words), ...buttons);

/** @param {string} words @param {boolean} [warns] */
export const tag = (words, warns) => h('span', { class: warns ? 'tag warning' : 'tag' }, words);

/** No page of a paged list is longer, or it would get two buttons for more. */
const ROWS_AT_ONCE = 200;

/** Returns the words of a row except those of its buttons, without drawing it. @param {any} node @returns {string} */
function wordsOf(node) {
  if (!node?.props) return node?.map ? node.map(wordsOf).join('') : node || '';
  if (node.props.class === 'controls') return '';
  return wordsOf(node.props.children) + (node.type === 'div' ? ' ' : '');
}

/**
 * Draws the first rows of a long list, with a filter for all and a button for more.
 *
 * @extends {Component<{rows: Child[], isFiltered?: boolean}, {search: string, shown: number}>}
 */
class List extends Component {
  state = { search: '', shown: ROWS_AT_ONCE };

  render() {
    const { rows, isFiltered } = this.props;
    const { search, shown } = this.state;
    const found = rows.filter((one) => wordsOf(one).toLowerCase().includes(search));
    const onFilter = (/** @type {string} */ text) => this.setState({ search: text.toLowerCase() });
    const onClick = (/** @type {any} */ { currentTarget: { previousSibling: drawn } }) =>
      this.setState({ shown: shown + ROWS_AT_ONCE }, () =>
        Object.assign(drawn.children[shown], { tabIndex: -1 }).focus(),
      );
    return [
      (search || (rows.length > ROWS_AT_ONCE && !isFiltered)) &&
        h('div', { class: 'filters' }, searchField('Filter', onFilter)),
      found.length ? h('ul', { class: 'entries' }, found.slice(0, shown)) : note('Nothing was found.'),
      found.length > shown && h('button', { onClick }, 'Show more'),
    ];
  }
}

/**
 * @param {Child[]} rows @param {Child} [empty] what stands there without any
 * @param {boolean} [isFiltered] whether the page has its own filter
 */
export const list = (rows, empty, isFiltered) => (rows.length ? h(List, { rows, isFiltered }) : empty && note(empty));

/** @param {string | number} key @param {Child} title @param {Child} detail @param {...Child} controls */
export const row = (key, title, detail, ...controls) =>
  h(
    'li',
    { key },
    h('div', { class: 'about' }, h('div', null, title), detail && h('small', null, detail)),
    h('div', { class: 'controls' }, ...controls),
  );

/** A button that opens a dialog. @param {Props} props @param {string} label @param {object} dialog @param {object} [attributes] */
export const opener = ({ actions }, label, dialog, attributes) =>
  h('button', { type: 'button', onClick: () => actions.dialog(dialog), ...attributes }, label);

/** @param {string} label @param {(text: string) => void} changed */
export const searchField = (label, changed) =>
  h('input', {
    type: 'search',
    placeholder: label,
    'aria-label': label,
    autocomplete: 'off',
    maxLength: 64,
    onInput: (/** @type {any} */ event) => changed(event.target.value.trim()),
    // Enter would submit the surrounding form.
    onKeyDown: (/** @type {KeyboardEvent} */ event) => isEnter(event) && event.preventDefault(),
  });

/** Returns for example "yesterday, 14:02". @param {string} at @param {number} now */
export const dayAndTime = (at, now) => `${dayIn(at, now)}, ${timeOf(at)}`;
