// @ts-check
/**
 * Ends sessions at the nodes. If none answers, the token is stored for another attempt, because the session would
 * otherwise stay valid and count as a device that gets pages.
 *
 * @import { Nodes } from '../api/nodes.js'
 */

import { api } from '../api/calls.js';
import { send } from '../api/client.js';
import { keep, recallAll } from '../storage/storage.js';

const PREFIX = 'sign-out.';

export const NOT_ENDED =
  'No node answered, so your session isn’t ended yet. This page keeps trying. You can also end it from another device: click your name there.';

/**
 * @param {Nodes} nodes @param {string} token @param {Promise<unknown>} [last] a request that still needs the session
 * @returns {Promise<boolean>} whether a node has answered
 */
export async function endSession(nodes, token, last) {
  keep(PREFIX + token, token);
  await last;
  const { passing } = await send(nodes, api.signOut(), { token });
  if (!passing) keep(PREFIX + token, null);
  return !passing;
}

/** @param {Nodes} nodes */
export const endPendingSessions = (nodes) => Promise.all(recallAll(PREFIX).map((token) => endSession(nodes, token)));
