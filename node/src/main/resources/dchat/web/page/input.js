// @ts-check
/** Keys, typed fields and the clipboard. */

import { escapedHtml } from './scripts.js';

export const NAME_HINT = 'Letters, digits and _ . - without spaces';

/**
 * Whether a key belongs to an input method, for example for Japanese. In Safari, only the key code shows that.
 *
 * @param {KeyboardEvent} event
 */
export const isComposing = (event) => event.isComposing || event.keyCode === 229;

/** Whether this key press is an Enter of its own. @param {KeyboardEvent} event */
export const isEnter = (event) => event.key === 'Enter' && !isComposing(event);

/** Whether the device has only an on-screen keyboard. */
export const isTouch = () => matchMedia('(hover: none) and (pointer: coarse)').matches;

/** The modifier of shortcuts. On a Mac, Ctrl B moves the cursor. */
export const commandKey = () => (/^(Mac|iP)/.test(navigator.platform) ? '⌘' : 'Ctrl');

/** Returns the key as shortcuts name it. On a layout without Latin letters, its position counts. @param {KeyboardEvent} event */
export function shortcutOf({ key = '', code, shiftKey }) {
  const latin = /^[^\p{ASCII}\p{Script=Latin}]+$/u.test(key) && code.startsWith('Key') ? code.slice(3) : key;
  return latin.length === 1 && !shiftKey ? latin.toLowerCase() : latin;
}

/** Editing commands are slow for a whole file, so a longer edit can't be undone. */
const MAX_UNDOABLE = 100_000;

/** Edits a field as typing would, with an input event. @param {HTMLTextAreaElement} input @param {string} text */
export function replaceText(input, text, from = input.selectionStart, to = input.selectionEnd) {
  input.setSelectionRange(from, to);
  // Only editing commands keep the undo history, and they need the focus.
  if (input === document.activeElement && text.length <= MAX_UNDOABLE && insert(text)) return;
  input.setRangeText(text, from, to, 'end');
  input.dispatchEvent(new Event('input'));
}

/** With `insertText`, Chromium lays out the field after every line, which takes seconds for a file. @param {string} text */
function insert(text) {
  const isSlow = navigator.userAgent.includes('Chrome/') && text.trim().includes('\n');
  return document.execCommand(isSlow ? 'insertHTML' : 'insertText', false, isSlow ? escapedHtml(text) : text);
}

/** Passes on the fields of a form. @param {(given: any) => void} act */
export const submitTo = (act) => (/** @type {any} */ event) => {
  event.preventDefault();
  act(Object.fromEntries(new FormData(event.target)));
};

/** @param {string} text @param {HTMLButtonElement} button */
export async function copy(text, button) {
  button.textContent = (await copied(text)) ? 'Copied' : 'The browser refuses';
}

/** Copies a text, and returns whether the browser allowed it. @param {string} text */
export const copied = async (text) =>
  (await navigator.clipboard?.writeText(text).then(
    () => true,
    () => false,
  )) || copyOld(text);

/** Without HTTPS, there is only the old way. @param {string} text */
function copyOld(text) {
  const area = document.createElement('textarea');
  area.value = text;
  // In front of an open dialog, nothing outside of it can be selected.
  (document.querySelector('dialog') ?? document.body).append(area);
  area.select();
  const done = document.execCommand('copy');
  area.remove();
  return done;
}
