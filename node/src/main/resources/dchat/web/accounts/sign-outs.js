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

/** @param {Nodes} nodes @param {string} token @param {Promise<unknown>} [last] a request that still needs the session */
export async function endSession(nodes, token, last) {
  keep(PREFIX + token, token);
  await last;
  if (!(await send(nodes, api.signOut(), { token })).passing) keep(PREFIX + token, null);
}

/** @param {Nodes} nodes */
export const endPendingSessions = (nodes) => Promise.all(recallAll(PREFIX).map((token) => endSession(nodes, token)));
