// @ts-check
/**
 * Keeps the code of an invitation link until it is used. It stays in this tab, so that the next person at the browser
 * doesn't get it.
 *
 * @import { Model } from '../state/model.js'
 */

const KEY = 'dchat.invitation';

/** @returns {string | undefined} */
export function keptInvitation() {
  try {
    return sessionStorage.getItem(KEY) || undefined;
  } catch {
    return undefined;
  }
}

/** @param {string} code empty to forget it */
export function keepInvitation(code) {
  try {
    sessionStorage.setItem(KEY, code);
  } catch {
    // The browser refuses to store anything, but the link still works.
  }
}

/** Somebody who is signed in and closes the dialog has accepted or declined. @param {Model} before @param {Model} after */
export function trackInvitation(before, { dialog, me }) {
  if (dialog?.invitation && dialog.invitation !== before.dialog?.invitation) keepInvitation(dialog.invitation);
  else if (me?.token && before.dialog && !dialog) keepInvitation('');
}
