// @ts-check
/**
 * Remembers messages that became read without having been on the screen. Pure.
 *
 * @typedef {object} Overlooked
 * @prop {number} after       the read marker before it passed them
 * @prop {boolean} isKnown    the reader has skipped them on purpose or is going there, so "next unread" moves on
 *
 * @import { Chat, Model } from '../state/model.js'
 * @import { Pane } from '../state/panes.js'
 */

import { counts } from '../state/lines.js';
import { covers } from './counts.js';

/** Returns the loaded messages of others after an index. @param {Model} model @param {Chat} chat @param {number} after */
export const newIn = (model, chat, after) => chat.lines.filter((line) => line.index > after && counts(model, line));

/**
 * Returns a pane's `overlooked` after a change.
 *
 * @param {Model} model @param {Chat} chat before the change @param {Pane} pane @param {number} marker after the change
 * @returns {Overlooked | undefined}
 */
export function overlookedIn(model, chat, { overlooked, screen, skippedTo = 0 }, marker) {
  /** @param {number} after */
  function isSeen(after) {
    if (!screen || !covers(chat, after)) return false;
    const [first] = newIn(model, chat, after);
    return first ? screen.from <= first.index && first.index <= screen.to : chat.live;
  }
  const left = overlooked && !isSeen(overlooked.after) ? overlooked : undefined;
  const passes =
    marker > chat.marker && !(covers(chat, chat.marker) && newIn(model, chat, chat.marker)[0]?.index > marker);
  if (!passes || isSeen(chat.marker)) return left;
  return { after: Math.min(left?.after ?? Infinity, chat.marker), isKnown: chat.marker < skippedTo };
}
