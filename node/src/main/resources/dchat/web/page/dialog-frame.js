// @ts-check
/** The window around a dialog's content. */

import { Component, h } from '../preact.js';
import { isTouch } from './input.js';
/** @import { Actions } from '../app/actions.js' */

/** @param {HTMLInputElement} field */
const isChanged = (field) =>
  field.isConnected && (/checkbox|radio/.test(field.type) || field.value !== field.defaultValue);

/**
 * The browser's own dialog keeps the focus inside and closes on Escape.
 *
 * @extends {Component<{actions: Actions, problem: string}>}
 */
export class Dialog extends Component {
  /** @type {HTMLDialogElement | null} */ box = null;
  outside = false;
  /** Whether the browser's next request to close comes from Escape. Android's Back sends one, too. */
  isEscape = false;
  /** The fields of forms that the reader has touched. A search field is in no form. @type {Set<HTMLInputElement>} */
  edited = new Set();

  /** Whether closing would lose the reader's input, or what can't be shown again. */
  hasSomethingToLose() {
    return [...this.edited].some(isChanged) || Boolean(this.box?.querySelector('[data-shown-once], [data-changed]'));
  }

  /** A stray swipe must not lose anything. @param {Event} event */
  back(event) {
    if (!this.hasSomethingToLose()) return;
    event.preventDefault();
    this.props.actions.set({ problem: 'This isn’t saved yet. To discard it, press ×.' });
  }

  /** @param {Event} event */
  cancel(event) {
    if (event.target !== this.box) return;
    if (event.cancelable && isTouch() && !this.isEscape) this.back(event);
    if (!event.defaultPrevented) this.props.actions.dialog(null);
  }

  /** Stops the buttons outside the form of a changed field with `data-save-first`, because they leave the dialog. @param {any} event */
  guard(event) {
    const button = event.target.closest('button');
    const field = [...this.edited].find((one) => one.matches('[data-save-first]') && isChanged(one));
    if (!button || !field || button.form === field.form) return;
    event.stopPropagation();
    this.props.actions.dialog({ problem: 'Save or cancel your change first.' });
    field.focus();
  }

  componentDidMount() {
    this.box?.showModal();
    const first = /** @type {HTMLInputElement | null | undefined} */ (this.box?.querySelector('[autofocus]'));
    first?.focus();
    if (first?.type === 'text') first.setSelectionRange(first.value.length, first.value.length);
    // The browser focuses the first field even without `autofocus`, and a phone's keyboard would cover the dialog.
    if (isTouch() && this.box?.querySelector('input:focus:not([autofocus], [role=combobox])')) this.box.focus();
  }

  /** Gives the focus back to where it was before. */
  componentWillUnmount() {
    this.box?.close();
    // Chromium returns the focus to a text field without its cursor, and ignores what is typed next.
    const field = document.activeElement;
    if (field instanceof HTMLTextAreaElement || field instanceof HTMLInputElement) {
      field.blur();
      field.focus({ preventScroll: true });
    }
  }

  render() {
    const { children, actions, problem } = this.props;
    return h(
      'dialog',
      {
        ref: (/** @type {HTMLDialogElement | null} */ box) => {
          this.box = box;
        },
        // The browser reports "close" only with its next frame. By then, the reader may have opened this dialog again.
        onCancel: (/** @type {Event} */ event) => this.cancel(event),
        onback: (/** @type {Event} */ event) => this.back(event),
        onKeyDown: (/** @type {KeyboardEvent} */ event) => {
          if (event.key === 'Escape' && this.box?.querySelector('[data-shown-once]')) event.preventDefault();
          this.isEscape = event.key === 'Escape' && !event.defaultPrevented;
        },
        // Also called after the dialog was removed, when the next one may be open.
        onClose: () => this.box && actions.dialog(null),
        // Somebody who selects a text may let go of the mouse outside.
        onPointerDown: (/** @type {Event} */ event) => {
          this.outside = event.target === this.box && !this.hasSomethingToLose();
        },
        onSubmitCapture: () => problem && actions.set({ problem: '' }),
        onInput: (/** @type {any} */ { target }) => target.form && this.edited.add(target),
        onClick: (/** @type {Event} */ event) => this.outside && event.target === this.box && actions.dialog(null),
      },
      h('div', { class: 'inside', onClickCapture: (/** @type {Event} */ event) => this.guard(event) }, children),
      problem && h('p', { class: 'trouble', role: 'alert' }, problem),
      h('button', { class: 'quiet dismiss', 'aria-label': 'Close dialog', onClick: () => actions.dialog(null) }, '×'),
    );
  }
}
