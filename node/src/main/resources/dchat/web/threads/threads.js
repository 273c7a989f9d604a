// @ts-check
/**
 * What the page knows about threads, open or not: their summaries, and which are followed and new. Pure. The rules of
 * the open thread are in replies.js.
 *
 * @typedef {object} Summary      a root's line, as nodes state it
 * @prop {number} [replies]
 * @prop {number} [lastReply]
 * @prop {string} [lastReplyAt]
 * @prop {string[]} [repliedBy]
 * @prop {string} [state]         of an alert: "firing" or "resolved"
 * @prop {import('../paging/pages.js').Page} [page]
 * @prop {number} [threadVersion]
 *
 * @typedef {object} Known        what may be newer than a loaded root
 * @prop {Summary} [summary]
 * @prop {boolean} [following]
 * @prop {number} [followedAt]    the last event that made the reader follow
 * @prop {number} [newest]        the last reply by somebody else that arrived on this page
 * @prop {number} [readTo]        the last reply that was read on this page
 * @prop {number} [leftAt]        the last reply when the reader stopped following on this page
 *
 * @typedef {{root: number, id: string, room?: string, user?: string} & import('../reading/unread.js').Unread} UnreadThread
 *
 * @import { Key } from '../state/conversation.js'
 * @import { Line, Model } from '../state/model.js'
 * @import { Result } from '../app/update.js'
 */

import { notification } from '../notifications/levels.js';
import { MAX_UNREAD, setsIn, unreadAfter } from '../reading/unread.js';
import { MOST_LINES, chatOf } from '../state/model.js';
import { linesIn, newThread, openThread, withPane, withThread } from '../state/panes.js';
import { counts, reaches, summaryOf } from '../state/lines.js';

/** Nodes list at most so many unread threads. */
const MAX_LISTED = 100;

/** @param {Model} model @param {number} root @param {Known} change @returns {Model} */
export const withKnown = (model, root, change) => ({
  ...model,
  threads: new Map(model.threads).set(root, { ...model.threads.get(root), ...change }),
});

export { summaryOf };

/**
 * Returns the present state of the alert that a message begins or replies to. Once its root is deleted, the alert goes
 * on in another thread.
 *
 * @param {Model} model @param {Line} line
 */
export function alertState(model, line) {
  const isDeleted = line.root ? line.root.text === undefined : line.deleted;
  return isDeleted ? undefined : summaryOf(model, line.root ?? line).state;
}

/** @param {Model} model @param {Summary & {index: number}} [root] */
export const withSummary = (model, root) =>
  root ? withKnown(model, root.index, { summary: summaryOf(model, root) }) : model;

/**
 * Nodes state no summary once all replies are erased, and no event brings one. So a response outdates the earlier ones.
 *
 * @param {Model} model @param {Line[]} lines @param {number} since the index from which the response is
 */
export const withoutErasedReplies = (model, lines, since) =>
  lines
    .filter(({ index, threadVersion }) => !threadVersion && model.threads.get(index)?.summary)
    .reduce((next, { index }) => withSummary(next, { index, threadVersion: since }), model);

/** @param {Model} model @param {Line} root */
export const isFollowing = (model, root) => Boolean(model.threads.get(root.index)?.following ?? root.following);

/** Whether a thread has replies that the reader hasn't seen. @param {Model} model @param {Line} root */
export function hasNew(model, root) {
  const { lastReply } = summaryOf(model, root);
  if (!lastReply) return false;
  if (model.unreadThreads.some((one) => one.root === root.index)) return true;
  const { newest = 0, readTo = 0, leftAt = 0 } = model.threads.get(root.index) ?? {};
  const isCounted = isFollowing(model, root) && model.unreadThreads.length < MAX_LISTED;
  const read = Math.max(readTo, leftAt, model.allReadTo, isCounted ? model.countedAt : 0);
  return Math.min(lastReply, Math.max(newest, (root.newReplies && root.lastReply) || 0)) > read;
}

/** Applies a marker to its thread. @param {UnreadThread[]} threads @param {{thread?: string, index: number}} marker */
export const withoutRead = (threads, { thread, index }) =>
  threads
    .map((one) => (one.id === thread ? { ...one, ...unreadAfter(one, index) } : one))
    .filter((one) => one.unread || one.mentions);

/** Applies the threads of an answer of /v1/unread. @param {Model} model @param {any} answer @returns {Model} */
export function withThreadCounts(model, { rooms, dms, threads = [], activity = 0, pending = [] }) {
  const listed = threads.map((/** @type {any} */ one) => ({ ...one, ...setsIn(one) }));
  const unreadThreads = pending.reduce(withoutRead, listed);
  const rest = [...rooms, ...dms].reduce((sum, { mentions = 0 }) => sum - mentions, activity);
  // Activity would flash for a reply that was read on arrival.
  const most = unreadThreads.length < listed.length ? model.threadActivity : rest;
  return { ...withStoredMarker(model, threads), unreadThreads, threadActivity: Math.max(0, Math.min(rest, most)) };
}

/** No event carries a thread's marker, which another device may move while it is open here. @param {Model} model @param {any[]} threads */
function withStoredMarker(model, threads) {
  const thread = openThread(model);
  const { unreadIndexes = [], mentionItems = [] } = threads.find(({ root }) => root === thread?.root?.index) ?? {};
  if (!thread || thread.held || !unreadIndexes.length || unreadIndexes.length >= MAX_UNREAD) return model;
  const inRoom = chatOf(model, model.pane.chat).mentionItems.filter((item) =>
    thread.lines.some(({ index }) => index === item.index),
  );
  const first = Math.min(unreadIndexes[0], ...[...mentionItems, ...inRoom].map(({ index }) => index));
  return withThread(model, { marker: Math.max(thread.marker, first - 1) });
}

/** Opens a thread of the main pane's conversation, perhaps at a reply. @param {Model} model @param {string} id @param {{id: string, index: number} | null} [reply] @returns {Result} */
export function withOpened(model, id, reply) {
  const old = openThread(model);
  const jump = reply ? { id: reply.id, index: reply.index } : null;
  if (old?.id === id && !jump) return [model, []];
  if (old?.id === id && old.lines.some((line) => line.id === jump?.id)) {
    return [withThread(model, { jump, atEnd: false, start: null, screen: null, held: false }), []];
  }
  const overlooked = old?.id === id ? old.overlooked : undefined;
  const thread = { ...newThread(id), jump, overlooked, covers: old?.covers ?? model.narrow };
  return [withPane(model, { thread }), model.started ? [{ do: 'replies' }] : []];
}

const startsFollowing = (cause = '') => !/^(here|channel|)$/.test(cause);

/** An edit that adds a mention to a reply makes the reader follow its thread. @param {Model} model @param {Key} key @param {{index: number, message: string, cause?: string}} edit */
export function withEditedReply(model, key, { index, message, cause }) {
  const old = linesIn(model, key).find(({ id }) => id === message);
  return old?.root && cause !== old.cause && startsFollowing(cause)
    ? withKnown(model, old.root.index, { following: true, followedAt: index })
    : model;
}

/** A reply has arrived. The room has already dealt with one that it shows, too. @param {Result} result @param {Key} key @param {Line} line @returns {Result} */
export function withReply([before, earlier], key, line) {
  const { index, root, cause = '' } = line;
  if (!root) return [before, earlier];
  const isNews = counts(before, line);
  // A program's call, a round and an all-clear make nobody follow. The next reply corrects a wrong guess.
  const onlyCalls = cause === 'group' && (line.paged || root.state);
  const follows = line.member && line.user === before.me?.name ? before.personal : startsFollowing(cause) && !onlyCalls;
  const noted = withKnown(withSummary(before, root), root.index, {
    // Nodes don't count a page's rounds and notices for followers either.
    ...(isNews && !line.round && !line.pageNotice && { newest: index }),
    ...(follows && { following: true, followedAt: index }),
  });
  const model = cause || follows ? { ...noted, activityAt: index } : noted;
  // After @here, everybody's page asks, so these requests are spread.
  const commands = [...earlier, ...(cause || follows ? [{ do: 'unread', own: follows }] : [])];
  if (!line.alsoInRoom && isNews && (cause || reaches(model, line))) {
    commands.push(...notification(model, chatOf(model, key), line, true));
  }
  const thread = openThread(model);
  if (!thread || thread.id !== line.thread || key !== model.pane.chat) return [model, commands];
  const grows = thread.root && thread.live && index > (thread.lines.at(-1)?.index ?? 0);
  const isFull = thread.lines.length >= MOST_LINES;
  // What somebody is reading further up must stay.
  const full = thread.atEnd ? { lines: [...thread.lines.slice(1), line], older: true } : { live: false };
  const change = grows && (isFull ? full : { lines: [...thread.lines, line] });
  return [withThread(model, { ...change, typing: { ...thread.typing, [line.user]: 0 } }), commands];
}
