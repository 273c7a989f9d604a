// @ts-check
/** Saves a file on the reader's device. */

import { isTouch } from '../page/input.js';

/**
 * An iPhone's home-screen app has no toolbar to leave a download's preview, so it uses the share sheet.
 *
 * @param {Blob} content @param {{name: string, type: string}} file
 * @returns {Promise<boolean>} false if that needs another tap, because the last one was too long ago
 */
export async function saveFile(content, { name, type }) {
  const files = [new File([content], name, { type })];
  if ('standalone' in navigator && navigator.standalone && isTouch() && navigator.canShare?.({ files })) {
    const error = await navigator.share({ files }).catch((reason) => reason);
    return !error || error.name === 'AbortError';
  }
  const href = URL.createObjectURL(content);
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
  return true;
}
