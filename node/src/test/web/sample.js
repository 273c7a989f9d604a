/** A small chat for the tests: two rooms, and two messages in #general. */

import { firstModel } from './state/model.js';
import { update } from './app/update.js';
import { loader } from './state/loader.js';

export const AT = '2026-11-20T12:00:00.000Z';
export const GUEST = { name: 'ann' };
export const MEMBER = { name: 'ann', token: 't' };
export const kept = { now: 0, me: GUEST, current: '#general', panel: null, cluster: 'c1', demo: null };

/** @param {number} index */
export const line = (index, more = {}) =>
  ({ index, type: 'chat', id: 'm' + index, user: 'bob', text: 'line ' + index, room: 'general', at: AT, ...more });

export const ROOMS = [{ name: 'general', topic: '' }, { name: 'ops', topic: '' }];
export const snapshot = (more = {}) => ['snapshot', { cursor: 2, clusterId: 'c1', rooms: ROOMS, lines: [line(1), line(2)], ...more }];

/** Returns the model after some events, and the commands. */
export const receive = (model, ...events) =>
  update(model, { type: 'events', events: events.map(([type, data]) => ({ type, id: data.index ?? null, data })) });

export const opened = (more = {}, ...events) => receive(firstModel({ ...kept, ...more }), snapshot(), ...events)[0];

/** Returns the model after some messages. */
export const after = (model, ...messages) => messages.reduce((next, message) => update(next, message)[0], model);

export const withLoader = (world) => ({ ...world, load: loader(world) });

/** The timeline's report that it shows these messages. */
export const shown = (from, to, more = {}) => ({ type: 'scrolled', shown: { from, to }, ...more });

export const typed = (text, chat = '#general') => ({ type: 'draft', chat, text });
export const sent = (text, more = {}) => ({ type: 'send', chat: '#general', text, id: 'x1', at: AT, who: '~ann', ...more });
export const texts = (model, key = '#general') => model.chats[key].lines.map((one) => one.text);

/** Returns the text that Preact would draw. */
export function wordsIn(node) {
  if (Array.isArray(node)) return node.map(wordsIn).filter(Boolean).join(' ');
  if (!node?.type) return typeof node === 'string' ? node : '';
  const { type, props } = node;
  if (typeof type === 'string') return wordsIn(props.children);
  return wordsIn(type.prototype?.render ? Object.assign(new type(props), { props }).render(props, {}) : type(props));
}
