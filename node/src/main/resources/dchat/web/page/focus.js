// @ts-check
/**
 * Owns the keyboard focus in conversations. Typing goes to the input of the pane that was opened, clicked or focused
 * last, unless a dialog or another field has it. Views never focus an input themselves.
 *
 * @import { Model } from '../state/model.js'
 */

import { MAIN, inputId, threadPane } from '../state/panes.js';
import { coverOf } from './covers.js';
import { isTouch, shortcutOf } from './input.js';

const FIELD = 'textarea, select, input:not([type=checkbox], [type=radio], [type=range])';
const CONTROL = 'button, a, label, input, summary, audio, video';

/** The model on the screen. @type {Model | undefined} */ let shown;
/** The reader's latest click or key press. @type {Event | undefined} */ let gesture;
/** The element that had the focus last. @type {Element | undefined} */ let holder;
/** The same, before a panel or the list opened. @type {HTMLElement | undefined} */ let opener;
/** How the reader last moved around: with the `keyboard`, or a pointer type. */ let device = 'mouse';
let inThread = false;

export const usesKeyboard = () => device === 'keyboard';
export const usesFinger = () => device === 'touch' || device === 'pen';

/** Whether the page is handling a click or key, as opposed to a response. */
const isActing = () => Boolean(gesture?.eventPhase);

/** @param {string} selector */
const isFocusOn = (selector) => Boolean(document.activeElement?.matches(selector));

/** @param {Model} model */
const isCovered = (model) => model.dialog || model.admin || coverOf(model);

/** Browsers take the focus from an inert element only with their next frame. */
const isFocusLost = () => isFocusOn('body, [inert], [inert] *');

/** Focuses the input of a pane, by default the active one. Returns it, unless it is hidden. @param {string} [pane] */
export function focusInput(pane) {
  if (!shown || isCovered(shown)) return undefined;
  const { thread } = shown.pane;
  if (pane) inThread = pane !== MAIN;
  for (const id of [!(thread && inThread) && MAIN, thread && threadPane(thread.id)]) {
    const input = id ? document.getElementById(inputId(id)) : null;
    input?.focus({ preventScroll: true });
    if (input && input === document.activeElement) return input;
  }
  return undefined;
}

/** Does the same, unless that would open an on-screen keyboard. @param {string} [pane] */
export function returnFocus(pane) {
  if (pane) inThread = pane !== MAIN;
  if (!isTouch() && !usesFinger()) focusInput();
}

/** Leads keyboards and screen readers to an element. After a response, it gets only a focus that nothing else has. @param {HTMLElement | null} element */
export function offerFocus(element) {
  if (isFocusOn('body') || (isActing() && device !== 'mouse')) element?.focus({ preventScroll: true });
}

/** Call this after each painting. @param {Model} model */
export function settleFocus(model) {
  const before = shown;
  shown = model;
  const { visit, thread, jump } = model.pane;
  const old = before?.pane;
  const jumped = jump && jump !== old?.jump;
  const opened = thread && (thread.id !== old?.thread?.id || (thread.jump && thread.jump !== old.thread.jump));
  const cover = coverOf(model);
  const hasClosed = before && (coverOf(before) ? !cover : before.panel && !model.panel);
  if (cover) {
    const isNew = cover !== (before && coverOf(before)) || model.panel !== before?.panel;
    const takes = !model.dialog && (isFocusLost() || (isNew && !isFocusOn(`${cover} *`)));
    if (takes) document.querySelector(cover)?.focus({ preventScroll: true });
  } else if (visit !== old?.visit || jumped || opened) {
    const isInOtherField = isFocusOn(FIELD) && !isFocusOn('.composer textarea');
    const stays = isActing() ? usesKeyboard() && isFocusOn('.line.found') : isInOtherField;
    if (!stays) returnFocus(thread && (opened || jump?.quiet) ? threadPane(thread.id) : MAIN);
  } else if (hasClosed && isFocusLost()) {
    holder = undefined;
    if (usesKeyboard()) opener?.focus({ preventScroll: true });
    if (isFocusLost()) returnFocus();
  } else if (holder?.isConnected === false || before?.me !== model.me || (isCovered(before) && !isCovered(model))) {
    holder = undefined;
    if (isFocusOn('body') || !(usesKeyboard() || isFocusOn(FIELD))) returnFocus();
  }
}

/** Runs before the click's handlers, so that they can pass the focus on, and a dialog returns it to the input. @param {MouseEvent} event */
function clicked(event) {
  gesture = event;
  const target = /** @type {HTMLElement} */ (event.target);
  // Clicks from a keyboard or a screen reader have no count, or in Firefox no pointer type.
  const isVirtual = !event.detail || /** @type {PointerEvent} */ (event).pointerType === '';
  if (isVirtual && event.isTrusted && target.matches('button, a')) device = 'keyboard';
  if (isVirtual || device !== 'mouse' || !shown || isCovered(shown)) return;
  const isSelecting = !target.closest(CONTROL) && !isFocusOn(FIELD) && getSelection()?.isCollapsed === false;
  const isDraggedFromField = isFocusOn(FIELD) && target.contains(document.activeElement);
  if (isSelecting || isDraggedFromField || target.closest('.deeds [aria-expanded=false]')) return;
  returnFocus(/** @type {HTMLElement | null} */ (target.closest('.pane'))?.dataset.pane);
  // In a room without an input, the spaces of a sentence would press the button again.
  target.closest('button')?.blur();
}

/** Passes text to the input if nothing else has used the key. @param {KeyboardEvent} event */
function typed(event) {
  if (event.defaultPrevented || isFocusOn(FIELD)) return;
  // Windows reports AltGr as Ctrl Alt.
  const isShortcut = event.metaKey || (event.ctrlKey && !event.altKey);
  const isText = isShortcut ? /^v$/i.test(shortcutOf(event)) : /^(\S|Dead|Process|Backspace)$/u.test(event.key);
  const isStray = /^( |Enter)$/.test(event.key) && !usesKeyboard() && !isFocusOn(CONTROL);
  const input = (isText || isStray) && focusInput();
  // The browser types into the new focus, but doesn't repeat the event there.
  if (input && !input.dispatchEvent(new KeyboardEvent('keydown', event))) event.preventDefault();
}

export function watchFocus() {
  /** @param {KeyboardEvent} event */
  function pressed(event) {
    gesture = event;
    if (/^(Tab|Arrow)/.test(event.key)) device = 'keyboard';
  }
  addEventListener('keydown', pressed, true);
  addEventListener('keydown', typed);
  addEventListener('pointerdown', ({ pointerType }) => (device = pointerType), true);
  addEventListener('click', clicked, true);
  addEventListener('paste', () => isFocusOn(FIELD) || focusInput(), true);
  addEventListener('focusin', ({ target }) => {
    holder = /** @type {Element} */ (target);
    if (shown && !coverOf(shown) && !holder.closest('aside, dialog')) opener = /** @type {HTMLElement} */ (holder);
    if (holder.closest('.pane')) inThread = Boolean(holder.closest('.pane.thread'));
  });
}
