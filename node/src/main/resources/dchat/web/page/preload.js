// @ts-check
/** Puts the files that the page loads on demand into the browser's cache, so that they work while its own node is out of reach. */

import { pause } from '../api/retry.js';
import { cacheFile } from '../api/site.js';
import { emojis } from '../emoji/emoji.js';
import { scriptUrl } from './scripts.js';

/** Waits until the chat is idle. @param {import('./requests.js').World} world */
export async function preload({ nodes, model }) {
  while (!model().started || nodes.isBusy()) await pause(2000);
  // One after the other, because each parallel request would need a TLS handshake.
  await emojis();
  await cacheFile(scriptUrl('highlighter'));
  await cacheFile(scriptUrl('formats'));
}
