// @ts-check
/** Loads the formatting buttons when somebody first asks for them. */

import { Component, h } from '../preact.js';
import { everybody } from '../accounts/directory.js';
import { content } from '../messages/content.js';
import { linesOf, wordsOf } from '../messages/format.js';
import { commandKey, isTouch } from '../page/input.js';
import { scriptUrl } from '../page/scripts.js';
import { ITEM, applied, edit, formatEnded, lineBefore, openAt, switched } from './cursor.js';
import { isTooLong } from './long-text.js';
import { afterCommand, blockAt, blocksIn, toggledBlock, widened } from './markup.js';

/** What the buttons' script uses. It can't import anything, because it isn't part of the bundle. */
export const TOOLS = {
  page: { Component, h, commandKey, content, everybody, isTooLong, isTouch },
  markup: { afterCommand, blockAt, blocksIn, toggledBlock, widened },
  cursor: { ITEM, applied, edit, formatEnded, lineBefore, openAt, switched },
  parser: { linesOf, wordsOf },
};

/** Returns the row's component and its edits, or nothing if their script can't be loaded. @returns {Promise<any>} */
export async function loadFormatRow() {
  const page = /** @type {any} */ (globalThis);
  if (!page.formatButtons) {
    await new Promise((done) => {
      const script = { src: scriptUrl('formats'), onload: done, onerror: done };
      document.head.append(Object.assign(document.createElement('script'), script));
    });
  }
  return page.formatButtons?.(TOOLS);
}
