/**
 * Sends the same random changes to a real node and a simulated one, and compares what the reader gets from both.
 *
 *     node simulation/comparison.js URL SEED '{"ann":"TOKEN","bob":"TOKEN","carl":"TOKEN"}'
 */

import assert from 'node:assert/strict';
import { Dice } from './dice.js';
import { READER, SimulatedNode } from './node.js';
import { pathOf, randomChange } from './others.js';

const CHANGES = 150;

/** The fields that the invariants depend on. */
const FIELDS = `activity alsoInRoom cause conversationId deleted dms emoji firstMention formerNames from index items
  lastReply marker mentions message messages name quote reactions 👍 🎉 read renamedFrom replies replyTo room rooms root
  text thread threads to type unread user level pinned unreadIndexes mentionItems messageIndex joinIndex`.split(/\s+/);

const [url, seed, tokens] = process.argv.slice(2);
const dice = new Dice(Number(seed));
const node = new SimulatedNode(100);

async function real({ user = READER, method = 'GET', path, body }) {
  const headers = { Authorization: `Bearer ${JSON.parse(tokens)[user]}`, 'Content-Type': 'application/json' };
  const response = await fetch(url + path, { method, headers, body: body && JSON.stringify(body) });
  const text = await response.text();
  assert.ok(response.ok, `${method} ${path}: ${text}`);
  return { text, applied: Number(response.headers.get('X-DChat-Applied-Index')) };
}

/** Keeps the fields that matter, without empty values, and with lists in a fixed order. */
function essence(value) {
  if (Array.isArray(value)) return value.map((one) => JSON.stringify(essence(one))).sort();
  if (typeof value !== 'object') return value;
  const fields = FIELDS.filter((field) => value[field] && !(field === 'mentions' && Array.isArray(value[field])));
  return Object.fromEntries(fields.map((field) => [field, essence(value[field])]));
}

function compare(simulated, actual, what) {
  try {
    assert.deepEqual(essence(simulated), essence(actual));
  } catch (error) {
    throw new Error(`${what} differs at index ${node.index}`, { cause: error });
  }
}

/** The simulated direct conversation has another id, so only those in the list of rooms and in events are compared. */
const withoutIds = (data) => JSON.parse(JSON.stringify(data, (key, value) => (key === 'conversationId' ? 0 : value)));

async function compareAnswers(path, relevant = withoutIds) {
  const actual = JSON.parse((await real({ path })).text);
  compare(relevant(node.request({ user: READER, method: 'GET', path }).data), relevant(actual), path);
}

async function compareEvents(after) {
  const { text } = await real({ path: `/v1/events?scope=joined&follow=false&after=${after}` });
  const events = [...text.matchAll(/^data: ?(.*)$/gm)].map(([, data]) => JSON.parse(data));
  // Erasing a deleted room removes some of its events, and the simulated node never erases one.
  // Earlier changes of a deleted message have no effect on a page.
  const isErased = ({ type, where, data }) =>
    where?.deleted || (/edit|reaction/.test(type) && where.messages.find(({ id }) => id === data.message).deleted);
  // A stored edit has the message's current text, which the last edit repeats.
  const isEditedAgain = ({ id, type, data }) =>
    type.endsWith('_edit') &&
    node.events.some((later) => later.id > id && later.type === type && later.data.message === data.message);
  const isKept = ({ index }) =>
    index && !node.events.some((event) => event.id === index && (isErased(event) || isEditedAgain(event)));
  const simulated = node.missed(after).map(({ data }) => data);
  compare(simulated.filter(isKept), events.filter(isKept), `events after ${after}`);
}

/** Returns a request by which the reader writes or reads. */
function readersChange() {
  const where = dice.pick(node.readable());
  const message = dice.pick(where.messages.filter(({ deleted, root }) => !deleted && !root));
  const item = dice.pick(node.activity({ unread: true }).items);
  const put = (path, body) => ({ user: READER, method: 'PUT', path, body });
  const messages = `${pathOf(where, READER)}/messages`;
  const reply = dice.pick(message?.replies.filter(({ deleted }) => !deleted) ?? []);
  return dice.pick([
    put(`${messages}/a${node.index}`, { text: 'mine', thread: dice.chance(0.5) ? message?.id : undefined }),
    reply && put(`${messages}/${message.id}/read-marker`, { index: reply.index }),
    item && put(`/v1/activity/${item.index}/read?threads=${dice.chance(0.5)}`),
  ]);
}

const { applied: start } = await real({ path: '/v1/rooms' });
node.index = start;
for (let done = 0; done < CHANGES; done++) {
  const request = dice.chance(0.25) ? readersChange() : randomChange(node, dice);
  if (!request) continue;
  const before = node.index;
  await real(request);
  const { applied } = await real({ path: '/v1/rooms' });
  if (applied === before) continue;
  node.index = applied - 1;
  node.request(request);
  await compareEvents(before);
  await compareAnswers('/v1/unread?scope=joined');
  if (node.index % 10) continue;
  await compareEvents(Math.max(start, applied - 20));
  await compareAnswers('/v1/rooms', ({ rooms }) => rooms.map(({ name, conversationId }) => ({ name, conversationId })));
  await compareAnswers('/v1/activity?limit=100&unread=true', ({ items }) =>
    items.map(({ index, cause, message }) => ({ index, cause, message: message.index })),
  );
  for (const where of node.readable().filter(({ messages }) => messages.length)) {
    const path = `${pathOf(where, READER)}/messages`;
    await compareAnswers(`${path}?limit=100&threads=collapsed`);
    await compareAnswers(`${path}?limit=100`);
    const root = dice.pick(where.messages.filter(({ replies }) => replies.some(({ deleted }) => !deleted)));
    if (root) await compareAnswers(`${path}/${root.id}/replies?limit=100`);
  }
}
console.log('The answers are the same');
