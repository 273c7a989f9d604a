// @ts-check
/**
 * Keeps the code of an invitation link until it is used or refused. It stays in this tab, so that the next person at the
 * browser doesn't get it.
 *
 * @import { Model } from '../state/model.js'
 */

const KEY = 'dchat.invitation';
const OPEN = 'dchat.invitation-open';

/** @param {string} key */
function read(key) {
  try {
    return sessionStorage.getItem(key) || undefined;
  } catch {
    return undefined;
  }
}

/** @param {string} key @param {string} value */
function write(key, value) {
  try {
    sessionStorage.setItem(key, value);
  } catch {
    // The browser refuses to store anything, but the link still works.
  }
}

export const keptInvitation = () => read(KEY);

/** Returns the code if its dialog was open before a reload. */
export const openInvitation = () => read(OPEN) && read(KEY);

/** @param {string} code empty to forget it */
export const keepInvitation = (code) => write(KEY, code);

/** @param {Model['dialog']} dialog */
const showsInvitation = (dialog) => dialog?.kind === 'register' || dialog?.kind === 'accept-invitation';

/** Somebody who is signed in and closes the dialog has accepted or declined. @param {Model} before @param {Model} after */
export function trackInvitation(before, { dialog, me }) {
  if (dialog?.invitation && dialog.invitation !== before.dialog?.invitation) keepInvitation(dialog.invitation);
  else if (me?.token && before.dialog && !dialog) keepInvitation('');
  if (dialog?.kind !== before.dialog?.kind) write(OPEN, showsInvitation(dialog) ? 'yes' : '');
}
