// @ts-check
/** The three reactions in a message's toolbar. People click them without looking, so each keeps its place. */

import { keep, recall } from '../storage/storage.js';

/** The usual ones have a head start, so that a single reaction doesn't replace them. */
const FIRST = { places: ['👍', '👀', '✅'], uses: { '👍': 2, '👀': 2, '✅': 2 } };

/** @returns {{places: string[], uses: Record<string, number>}} */
const stored = () => recall('reactions', FIRST);

export const quickReactions = () => stored().places;

/** An emoji takes the place of the rarest one once it was used more often. @param {string} emoji */
export function countReaction(emoji) {
  const { places, uses: before } = stored();
  const uses = { ...before, [emoji]: (before[emoji] ?? 0) + 1 };
  const rarest = places.reduce((least, other) => (uses[other] <= uses[least] ? other : least));
  const replaces = !places.includes(emoji) && uses[emoji] > uses[rarest];
  keep('reactions', { places: places.map((one) => (replaces && one === rarest ? emoji : one)), uses });
}
