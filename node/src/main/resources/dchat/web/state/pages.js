// @ts-check
/** Reads pages of messages. */

import { sessionClient } from '../api/client.js';

export const PAGE = 100;

/** How long to look for a node that knows all messages shown here. */
const MAX_BEHIND = 3000;

/** @param {Parameters<typeof sessionClient>[0]} world */
export function pageReader(world) {
  const get = sessionClient(world);
  return async (/** @type {import('../api/calls.js').Call} */ call) => {
    // The stream doesn't repeat what a node lacks that is behind.
    const answer = await get(call, { after: world.model().cursor, patience: MAX_BEHIND });
    // Without a majority, some messages may be on dead nodes only.
    return answer.passing ? get(call) : answer;
  };
}

/** Gives direct messages the fields of those in rooms. @param {any[]} messages */
export const inLines = (messages) =>
  messages
    .filter((line) => !line.type || line.type === 'chat' || line.type === 'dm')
    .map((line) => (line.from ? { ...line, user: line.from, member: true } : line));
