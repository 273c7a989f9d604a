// @ts-check
/** Loads the formatting buttons when somebody first asks for them. */

import { h } from '../preact.js';
import { commandKey } from '../page/input.js';
import { scriptUrl } from '../page/scripts.js';
import { afterCommand, blockAt, blocksIn, toggled, toggledBlock } from './markup.js';

/** What the buttons' script uses. It can't import anything, because it isn't part of the bundle. */
export const TOOLS = { h, commandKey, afterCommand, blockAt, blocksIn, toggled, toggledBlock };

/** @typedef {import('./composer.js').Composer} Composer */

/** Returns the view of the row, or nothing if its script can't be loaded. @returns {Promise<((composer: Composer) => import('../preact.js').ComponentChildren) | undefined>} */
export async function loadFormatRow() {
  const page = /** @type {any} */ (globalThis);
  if (!page.formatButtons) {
    await new Promise((done) => {
      const script = { src: scriptUrl('formats'), onload: done, onerror: done };
      document.head.append(Object.assign(document.createElement('script'), script));
    });
  }
  return page.formatButtons?.(TOOLS).view;
}
