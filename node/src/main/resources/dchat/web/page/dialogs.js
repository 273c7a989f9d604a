// @ts-check
/** Small windows: signing in, going somewhere, rooms, messages, the account. */

import { Component, h } from '../preact.js';
import { ACCOUNT_DIALOGS } from '../accounts/account-dialogs.js';
import { form } from './forms.js';
import { GROUP_DIALOGS } from '../moderation/groups.js';
import { MAIN, inputId } from '../state/panes.js';
import { Help } from './help.js';
import { INVITATION_DIALOGS } from '../moderation/invitations.js';
import { MESSAGE_DIALOGS } from '../messages/message-dialogs.js';
import { PERSON_DIALOG } from '../accounts/people.js';
import { ROOM_DIALOGS } from '../rooms/room-dialogs.js';
import { DIRECTORY_DIALOG } from '../rooms/directory-dialog.js';
import { NOTIFICATION_DIALOGS } from '../notifications/notification-dialogs.js';
import { Switcher } from './switcher.js';
import { DIRECT_DIALOGS } from '../direct/direct-dialogs.js';

/** @type {Record<string, (props: any) => any>} */
const KINDS = {
  ...ACCOUNT_DIALOGS,
  ...PERSON_DIALOG,
  ...INVITATION_DIALOGS,
  ...GROUP_DIALOGS,
  ...ROOM_DIALOGS,
  ...DIRECTORY_DIALOG,
  ...NOTIFICATION_DIALOGS,
  ...DIRECT_DIALOGS,
  ...MESSAGE_DIALOGS,
  confirm: ({ actions, question: { title, words, done }, call, stale = [], ...state }) =>
    form({ title, done, careful: true, submit: () => actions.submit(call, ...stale), ...state }, h('p', null, words)),
  help: Help,
  switch: (props) => h(Switcher, props),
};

/** @param {{model: import('../state/model.js').Model, actions: any}} props */
export function Dialogs({ model, actions }) {
  const content = model.dialog && KINDS[model.dialog.kind];
  return content ? h(Dialog, { key: model.dialog?.kind, actions, problem: model.problem }, h(content, { ...model.dialog, model, actions })) : null;
}

/**
 * The browser's own dialog keeps the focus inside and closes on Escape.
 *
 * @extends {Component<{actions: any, problem: string}>}
 */
class Dialog extends Component {
  /** @type {HTMLDialogElement | null} */ box = null;
  outside = false;

  componentDidMount() {
    this.box?.showModal();
    /** @type {HTMLElement | null | undefined} */ (this.box?.querySelector('[autofocus]'))?.focus();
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
    // What had the focus may be gone, for example after signing in. On a phone, this would open the keyboard.
    queueMicrotask(() => {
      if (document.activeElement === document.body && matchMedia('(hover: hover)').matches) document.getElementById(inputId(MAIN))?.focus();
    });
  }

  render() {
    const { children, actions, problem } = this.props;
    return h('dialog', {
      ref: (/** @type {HTMLDialogElement | null} */ box) => { this.box = box; },
      // The browser reports "close" only with its next frame. By then, the reader may have opened this dialog again.
      onCancel: (/** @type {Event} */ event) => event.target === this.box && actions.dialog(null),
      // Also called after the dialog was removed, when the next one may be open.
      onClose: () => this.box && actions.dialog(null),
      // Somebody who selects a text may let go of the mouse outside.
      onPointerDown: (/** @type {Event} */ event) => { this.outside = event.target === this.box; },
      onClick: (/** @type {Event} */ event) => this.outside && event.target === this.box && actions.dialog(null),
    }, h('div', { class: 'inside' }, children),
      problem && h('p', { class: 'trouble', role: 'alert' }, problem),
      h('button', { class: 'quiet dismiss', 'aria-label': 'Close dialog', onClick: () => actions.dialog(null) }, '×'));
  }
}
