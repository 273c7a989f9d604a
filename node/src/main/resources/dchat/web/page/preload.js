// @ts-check
/** Puts the files that the page loads on demand into the browser's cache, because only its own node can serve them. */

import { pause } from '../api/retry.js';
import { cacheFile } from '../api/site.js';
import { emojis } from '../emoji/emoji.js';
import { scriptUrl } from './scripts.js';

/** Waits until the chat is idle. With a single node, there is no failover to prepare for. @param {import('./requests.js').World} world */
export async function preload({ nodes, model }) {
  while (!model().started || nodes.isBusy()) await pause(2000);
  if (nodes.all.length < 2) return;
  // One after the other, because each parallel request would need a TLS handshake.
  await emojis();
  await cacheFile(scriptUrl('highlighter'));
  await cacheFile(scriptUrl('formats'));
}
