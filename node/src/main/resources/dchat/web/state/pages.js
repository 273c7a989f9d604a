// @ts-check
/** Reads pages of messages, and other responses that the stream keeps up to date afterwards. */

import { OBSOLETE, sessionClient } from '../api/client.js';
import { asLine } from './lines.js';

export const PAGE = 100;

/** How long to look for a node that knows all messages shown here. */
const MAX_BEHIND = 3000;

/** Each outcome has `since`, the index from which journal.js replays events. @param {Parameters<typeof sessionClient>[0]} world */
export function pageReader(world) {
  const ask = sessionClient(world);
  return async (/** @type {import('../api/calls.js').Call} */ call, before = 0) => {
    const { cursor, journal } = world.model();
    // The stream doesn't repeat what a node lacks that is behind. Loaded messages may be ahead of the stream.
    const after = Math.max(cursor, before - 1);
    const recent = await ask(call, { after, patience: MAX_BEHIND });
    // Without a majority, some messages may be on dead nodes only.
    const answer = recent.passing && recent.status !== 429 ? await ask(call) : recent;
    const since = Math.max(journal.from, Math.min(cursor, answer.applied || cursor));
    return answer === OBSOLETE ? null : { ...answer, since, isBehind: (answer.applied || after) < after };
  };
}

/** Beside an unsent message, "Try again" would make people send it twice. */
export const NOT_LOADED = 'Some messages can’t be loaded until a server answers.';

/** @param {{status: number, reason: string}} answer */
export const failureOf = ({ status, reason }) => (status ? reason : NOT_LOADED);

/** @param {any[]} messages */
export const inLines = (messages) =>
  messages.filter((line) => !line.type || line.type === 'chat' || line.type === 'dm').map(asLine);
