/**
 * A conversation with something new opens at its first new message, or at a place among the new ones. The node decides
 * what is unread.
 */

import assert from 'node:assert/strict';
import { READER, keyOf } from './node.js';
import { pathOf } from './others.js';
import { ROWS } from './page.js';

/** Notes where the messages begin that the reader has skipped, until they are at the end again without a bar. */
export function noteSkipped(skippedAfter, node, { pane }) {
  const where = node.readable().find((one) => keyOf(one) === pane.chat);
  if (pane.overlooked) skippedAfter.set(where, Math.min(pane.overlooked.after, skippedAfter.get(where) ?? Infinity));
  else if (pane.atEnd) skippedAfter.delete(where);
}

/** The reader scrolls, looks things up and leaves, while messages arrive and are read on another device. */
export async function wanderAndReturn({ page, network, referee, dice, calmDown, skippedAfter }, joined) {
  const node = network.leader;
  const where = dice.pick(joined);
  const other = dice.pick(joined.filter((one) => one !== where));
  if (!other) return;
  const commit = (user, path, body) => network.commit({ user, method: 'PUT', path: pathOf(where, user) + path, body });
  const messages = () => where.messages.filter(({ deleted, root, alsoInRoom }) => !deleted && (!root || alsoInRoom));
  const open = (one) => page.dispatch({ type: 'open', chat: keyOf(one) });
  function post(count) {
    for (let left = count; left > 0; left--) commit('bob', `/messages/m${node.index}`, { text: 'hello' });
  }
  async function perform(action) {
    page.pressKey();
    action();
    await calmDown();
  }
  const wanderings = [
    () => page.scroll(page.views()[0], dice.pick([-2, -ROWS, -3 * ROWS])),
    () => page.scroll(page.views()[0], ROWS),
    () => messages().length && page.dispatch({ type: 'link', index: dice.pick(messages()).index }),
    () => post(1),
  ];

  if (dice.chance(0.75)) {
    await perform(() => open(other));
    await perform(() => post(dice.pick([0, 4 * ROWS])));
    await perform(() => open(where));
    for (let left = dice.below(4); left > 0; left--) await perform(dice.pick(wanderings));
  }
  await perform(() => open(other));
  const readTo = dice.chance(0.3) && dice.pick(messages().slice(-2 * ROWS));
  if (readTo) commit(READER, '/read-marker', { index: readTo.index });
  await perform(() => post(dice.pick([0, 1, 1, 2 * ROWS])));

  const isMuted = where.level === 'muted' || where.level === 'nothing';
  const firstUnread = node.news(where)[0]?.index ?? Infinity;
  const mention = node.counts(where).firstMention ?? Infinity;
  const skipped = skippedAfter.get(where) ?? Infinity;
  const first = Math.min(firstUnread, mention);
  if ((isMuted ? mention : first) === Infinity) return;
  await perform(() => open(where));
  const shown = page.views()[0].screen.lines.map(({ index }) => index);
  // Being added to a room counts as a mention, but has no line.
  const nextFrom = (from) => messages().find(({ index, user }) => index >= from && user !== READER)?.index;
  const shows = (index) => (nextFrom(index) ? shown.includes(nextFrom(index)) : page.model.pane.atEnd);
  const isAtFirst = shows(first) || (isMuted && shows(mention));
  const isAmongNew = !isMuted && (firstUnread <= nextFrom(shown.at(-1) + 1) || shown.at(-1) > skipped);
  referee.count(isAtFirst ? 'opened at first new' : 'opened among new');
  assert.ok(isAtFirst || isAmongNew, `wrong start: ${first} is new, but the screen has ${shown}`);
}
