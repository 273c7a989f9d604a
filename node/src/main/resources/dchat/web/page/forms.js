// @ts-check
/** Small forms, as dialogs and panels use them. */

import { Component, h } from '../preact.js';
import { saveFile } from '../files/save.js';
import { copy, submitTo } from './input.js';

/** The Enter that opened a dialog mustn't also confirm it. @param {KeyboardEvent} event */
export const ignoreHeldEnter = (event) => event.repeat && event.key === 'Enter' && event.preventDefault();

/**
 * A form in a dialog.
 *
 * @param {{title?: string, submit: (given: any) => void, done: string, problem?: string, busy?: boolean, careful?: boolean}} about
 *     careful: Cancel has the focus, so that a stray Enter changes nothing
 * @param {...any} fields
 */
export const form = ({ title, submit, done, problem, busy, careful }, ...fields) =>
  h('form', { onSubmit: submitTo(submit) },
    title && h('h2', null, title), fields,
    problem && h('p', { class: 'problem', role: 'alert' }, problem),
    h('p', { class: 'buttons' },
      h('button', { class: 'main', disabled: busy, onKeyDown: ignoreHeldEnter }, busy ? 'One moment …' : done),
      h('button', { type: 'button', autofocus: careful, onClick: (/** @type {any} */ event) => event.target.closest('dialog').dispatchEvent(new Event('cancel')) }, 'Cancel')));

/**
 * The value is only the first one. With "value", each new rendering of the page would replace what the reader has typed.
 *
 * @param {string} label @param {any} attributes
 */
export const field = (label, { value, ...attributes }) =>
  h('label', null, label, h('input', { required: true, defaultValue: value, ...attributes }));

/** Asks for a second factor. A recovery code has letters, so the keyboard isn't numeric. */
export const codeField = (attributes = {}) =>
  field('Code from your app, or a recovery code', { name: 'code', autocomplete: 'one-time-code', autocapitalize: 'off', spellcheck: false, ...attributes });

/** Saves a text as a file. @param {string} name @param {string} text @param {string} type */
export const download = (name, text, type) => saveFile(new Blob([text], { type }), { name, type });

/** Controls that few teams need. @param {...any} controls */
export const advanced = (...controls) => h('details', { class: 'advanced' }, h('summary', null, 'Advanced'), h('div', null, controls));

/** @param {string} label @param {string} name @param {string[][]} choices value and words @param {string} [first] */
export const choice = (label, name, choices, first) =>
  h('label', null, label, h('select', { name }, choices.map(([value, words]) =>
    h('option', { key: value, value, selected: value === first }, words))));

/** A link that people send to others. @param {string} link */
export const copyable = (link) =>
  h('p', { class: 'copyable' },
    h('input', { readOnly: true, value: link, 'aria-label': 'Link', onFocus: (/** @type {any} */ event) => event.target.select() }),
    h('button', { type: 'button', class: 'main', onClick: (/** @type {any} */ event) => copy(link, event.target) }, 'Copy'));

/**
 * Shows the answer to a GET request, which is sent when this appears and again after changes: by the reader, of the session,
 * of the revision, or after an erasure.
 *
 * @extends {Component<{model: import('../state/model.js').Model, call: import('../api/calls.js').Call, actions: any, show: (found: any) => any, revision?: number}>}
 */
export class Remote extends Component {
  componentDidMount() {
    const { actions, call } = this.props;
    actions.read(call, { retryWhile: () => !this.isRemoved && this.props.call.path === call.path });
  }

  componentWillUnmount() {
    this.isRemoved = true;
  }

  /** @param {Remote['props']} old */
  componentDidUpdate(old) {
    const { model, call, revision } = this.props;
    const canRetry = old.model.link.phase !== 'live' && model.link.phase === 'live' && (model.data[call.path]?.problem || model.data[call.path]?.outdated);
    if (canRetry || old.call.path !== call.path || old.revision !== revision || old.model.rechecks !== model.rechecks || old.model.me?.token !== model.me?.token) this.componentDidMount();
  }

  render() {
    const { model, call, show } = this.props;
    const found = model.data[call.path];
    if (!found) return h('p', { class: 'faint loading' }, 'One moment …');
    return found.problem ? h('p', { class: 'faint' }, found.problem) : show(found);
  }
}

/** Reads like Remote, but shows nothing meanwhile, for what a chat may not have. */
export class Quietly extends Remote {
  render() {
    const found = this.props.model.data[this.props.call.path];
    if (!found) return h('span', { class: 'loading', hidden: true });
    return !found.problem && this.props.show(found);
  }
}

/** Reads like Remote, for what is shown even without the answer. */
export class Eagerly extends Remote {
  render() {
    return this.props.show(this.props.model.data[this.props.call.path] ?? {});
  }
}

/**
 * A list that comes in parts, each with a button for the next one.
 *
 * @extends {Component<{model: import('../state/model.js').Model, call: import('../api/calls.js').Call, actions: any, show: (found: any) => any,
 *     next: (found: any) => import('../api/calls.js').Call | null, revision?: number}, {more: boolean}>}
 */
export class Pages extends Component {
  constructor() {
    super();
    this.state = { more: false };
  }

  render() {
    const { show, next, ...same } = this.props;
    return h(Remote, { ...same, show: (/** @type {any} */ found) => {
      const rest = next(found);
      return [
        show(found),
        rest && (this.state.more
          ? h(Pages, { ...this.props, key: rest.path, call: rest })
          : h('button', { onClick: () => this.setState({ more: true }) }, 'Show more')),
      ];
    } });
  }
}

/** Returns what this page has read with some calls, whatever the parameters. @param {import('../state/model.js').Model} model @param {...{path: string}} calls */
export const readFrom = (model, ...calls) =>
  Object.keys(model.data).filter((known) => calls.some(({ path }) => path.split('?')[0] === known.split('?')[0])).map((path) => ({ method: 'GET', path }));
