// @ts-check
/** The round trips between the nodes, and the election timeouts that each node derives from them. */

import { h } from '../preact.js';

/**
 * @typedef {object} Timing
 * @prop {{min: number, max: number}} timeout
 * @prop {Map<string, number | null | undefined>} roundTrips in milliseconds, by member
 */

/**
 * @param {{electionTimeoutMs?: {min: number, max: number}, members: {id: string, roundTripMs?: number | null}[]}} reply
 * @returns {Timing | undefined} nothing if the reply has no timing
 */
export function timingOf({ electionTimeoutMs, members }) {
  if (!electionTimeoutMs) return undefined;
  return { timeout: electionTimeoutMs, roundTrips: new Map(members.map(({ id, roundTripMs }) => [id, roundTripMs])) };
}

/** @param {number | null | undefined} millis */
function duration(millis) {
  if (typeof millis !== 'number') return '–';
  return millis < 1 ? '<1 ms' : `${Math.round(millis)} ms`;
}

/**
 * Returns the texts of one row for each node that has reported its timing.
 *
 * @param {{id: string, timing?: Timing}[]} nodes
 */
export function rowsOf(nodes) {
  return nodes.flatMap(({ id, timing }) => {
    if (!timing) return [];
    const times = nodes.map((to) => duration(timing.roundTrips.get(to.id)));
    return [[`from ${id}`, ...times, `${timing.timeout.min}–${timing.timeout.max} ms`]];
  });
}

/** @param {{nodes: {id: string, timing?: Timing}[]}} props */
export function RoundTrips({ nodes }) {
  const rows = rowsOf(nodes);
  if (nodes.length < 2 || rows.length === 0) return null;
  const headings = [...nodes.map(({ id }) => `to ${id}`), 'election timeout'];
  const head = h(
    'tr',
    null,
    h('td', null),
    ...headings.map((text) => h('th', { scope: 'col', class: 'count', style: { paddingRight: 0 } }, text)),
  );
  const body = rows.map(([from, ...cells]) =>
    h('tr', { key: from }, h('th', { scope: 'row' }, from), ...cells.map((text) => h('td', { class: 'count' }, text))),
  );
  const table = h(
    'table',
    { class: 'log' },
    h('caption', null, 'Round trips'),
    h('thead', null, head),
    h('tbody', null, body),
  );
  return h('div', { style: { overflowX: 'auto' }, tabindex: 0, role: 'group', 'aria-label': 'Round trips' }, table);
}
