/**
 * Checks each event at once, because the next counts from a node would hide a mistake. The page learns of settings
 * late, so this uses its copy of them, which the referee compares with the node's.
 */

import assert from 'node:assert/strict';
import { onEvent } from '../app/events.js';
import { chatIn } from '../state/lines.js';
import { chatOf, isLooking } from '../state/model.js';
import { hasNew, isFollowing, summaryOf } from '../threads/threads.js';
import { MAX_UNREAD, READER, breaksThrough } from './node.js';

const notified = (commands) => commands.filter((command) => command.do === 'notify').map(({ index }) => index);

export function checkEvents(referee, first, events, commands) {
  const all = [];
  let before = first;
  for (const event of events) {
    const [after, own] = onEvent(before, event);
    if (event.id) assert.equal(after.cursor, event.id, 'wrong position');
    if (event.type === 'chat' || event.type === 'dm') {
      assert.ok(event.id > before.cursor, `wrong position: message ${event.id} is repeated`);
      checkMessage(referee, before, after, event.data, notified(own));
    } else assert.deepEqual(notified(own), [], `wrong notification: for ${event.type}`);
    all.push(...notified(own));
    before = after;
  }
  assert.deepEqual(notified(commands), all, 'wrong notification: among several events');
}

function checkMessage(referee, before, after, message, notifications) {
  const { index, from, user = from, deleted, cause, thread, alsoInRoom } = message;
  const key = chatIn(before, message);
  const [old, now] = [chatOf(before, key), chatOf(after, key)];
  const isInRoom = Boolean(!thread || alsoInRoom);
  const isNews = user !== READER && !deleted && !(isInRoom && index <= old.marker);
  const isMention = cause && cause !== 'thread';
  const isOpen = before.pane.chat === key;
  const isWatched = isLooking(before) && isOpen;
  const level = old.level ?? (from ? 'all' : 'mentions');
  const concerns = isNews && (cause || (level === 'all' && isInRoom && old.joined !== false));
  const notifies = concerns && !isSilenced(referee, before, old, index);
  assert.deepEqual(notifications, notifies ? [index] : [], `wrong notification: ${index}`);
  referee.count('notification', notifies && !isWatched);
  if (thread && !deleted) checkReply(before, after, message, user === READER);
  if (isInRoom) assert.ok(now.lastIndex >= index, `wrong order: of ${key} in the list`);
  if (isNews && cause) assert.equal(after.activityAt, index, 'stale Activity');
  if (index <= before.countedAt) return;
  const adds = [isOpen || old.joined !== false, isMention].map((is) => (is && isNews && isInRoom ? 1 : 0));
  assert.deepEqual(
    [now.unreadIndexes, now.mentions - old.mentions],
    [
      adds[0]
        ? [...old.unreadIndexes, ...(old.unreadIndexes.includes(index) ? [] : [index])].slice(-MAX_UNREAD)
        : old.unreadIndexes,
      adds[1],
    ],
    `wrong count: after ${index}`,
  );
}

function checkReply(before, after, { index, root, cause }, isOwn) {
  assert.equal(
    isFollowing(after, root),
    Boolean(isOwn || cause || isFollowing(before, root)),
    `wrong thread: following after ${index}`,
  );
  const known = Math.max(before.countedAt, before.allReadTo, before.threads.get(root.index)?.readTo ?? 0);
  if (index > known && !(isOwn && hasNew(before, root)) && summaryOf(after, root).lastReply >= index)
    assert.equal(hasNew(after, root), !isOwn, `wrong thread: new replies after ${index}`);
}

function isSilenced({ node, count }, { pausedUntil, now, quietHours }, { level, conversationId, name }, index) {
  // A resumed stream has a private room's messages before its id.
  const isSame = (one) => (conversationId === undefined ? one.room === name : one.conversationId === conversationId);
  const isAllowed = quietHours?.rooms.some(isSame);
  return (
    count('silent by level', level === 'nothing') ||
    count('silent by pause', Date.parse(pausedUntil) > now) ||
    count('silent by quiet hours', node.hasQuietHours && !(breaksThrough(node.messageAt(index).where) && isAllowed))
  );
}
