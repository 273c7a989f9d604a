// @ts-check
/** Keeps one person's answers from the next person at the same browser. */

/**
 * Returns a function that sends a GET request in the present session. It gives null if that session is over when the answer comes.
 *
 * @param {{nodes: import('./nodes.js').Nodes, model: () => import('../state/model.js').Model}} world
 * @returns {(place: string, options?: {after?: number, patience?: number}) => Promise<import('./nodes.js').Answer | null>}
 */
export const sessionReader =
  ({ nodes, model }) =>
  async (place, options) => {
    const token = model().me?.token;
    const answer = await nodes.ask('GET', place, { ...options, token });
    return token === model().me?.token ? answer : null;
  };
