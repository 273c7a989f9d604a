// @ts-check
/**
 * The open thread: its pages, its position, and what counts as read. Pure. These handlers replace those of update.js
 * for the messages of a thread's pane.
 *
 * @import { Chat, Line, Model } from '../state/model.js'
 * @import { Pane, Thread } from '../state/panes.js'
 * @import { Result } from '../app/update.js'
 */

import { covers } from '../reading/counts.js';
import { overlookedIn } from '../reading/overlooked.js';
import { READING, goingTo, readableTo, readingFrom, scrolledTo, shownItems } from '../reading/screen.js';
import { unreadSets } from '../reading/unread.js';
import { withoutKnown } from '../app/events.js';
import { counts, isInRoom, replayed } from '../state/lines.js';
import { NOTHING_UNREAD, chatOf, isLooking, reloaded, withPage } from '../state/model.js';
import { MAIN, draftKey, newPane, openThread, threadPane, withPane, withThread } from '../state/panes.js';
import { hasNew, isFollowing, summaryOf, withKnown, withSummary, withoutRead } from './threads.js';

/** Returns a thread as a timeline and a composer need it. @param {Model} model @param {Thread} thread @returns {{chat: Chat, pane: Pane}} */
export function viewOf(model, thread) {
  const { id, root, older, live, loading, marker, newAfter, atEnd, jump, start, screen, held, overlooked, skippedTo } =
    thread;
  const { chat: key } = model.pane;
  const lines = root && !older ? [root, ...thread.lines] : thread.lines;
  const own = { lines, older, live, loading, marker, newAfter, copied: thread.copied, typing: thread.typing ?? {} };
  const chat = { ...chatOf(model, key), ...NOTHING_UNREAD, ...own };
  const isIncomplete = root && (summaryOf(model, root).lastReply ?? 0) > marker && !(live && covers(chat, marker));
  const unread = lines.filter((line) => line.index > marker && counts(model, line)).length || (isIncomplete ? 1 : 0);
  const position = { atEnd, jump, start, screen, held, overlooked, skippedTo, back: thread.back };
  return { chat: { ...chat, unread }, pane: { ...newPane(threadPane(id), key), ...position } };
}

/**
 * Returns up to where a thread was read. A long one that the reader has neither followed nor read opens at its end.
 *
 * @param {Model} model @param {{root: Line, marker?: number, messages: Line[], more: boolean}} page the newest replies
 */
export function markerIn(model, { root, marker = 0, messages, more }) {
  // Nodes have refused markers while the reader was out of the room.
  const readTo = chatOf(model, model.pane.chat).added ? 0 : (model.threads.get(root.index)?.readTo ?? 0);
  // This page's marker may be ahead, unless another device has marked replies as unread.
  const listed = model.unreadThreads.find((one) => one.root === root.index);
  const read = listed ? Math.min(marker, (listed.firstMention || Infinity) - 1) : Math.max(marker, readTo);
  const isKnown = Boolean(read || root.following);
  const skipped = !isKnown && more ? (messages.at(-1)?.index ?? 0) - 1 : 0;
  return { marker: Math.max(read, skipped, root.index), isKnown };
}

/** @param {Model} model @param {Thread} thread @param {number} index of the last reply that was read @returns {Result} */
function withRead(model, { id, root }, index, more = {}) {
  if (!root) return [model, []];
  const next = withKnown(withThread(model, { marker: index }), root.index, { readTo: index });
  const isUrgent = isFollowing(model, root) || model.threadActivity > 0;
  return [
    { ...next, unreadThreads: withoutRead(model.unreadThreads, { thread: id, index }) },
    [{ do: 'mark-read', chat: model.pane.chat, thread: id, index, calm: !isUrgent, ...more }],
  ];
}

/** Nodes note the first followers only with the first reply. @param {Model} model @param {Line} root */
const isFollowed = (model, { following, replies, room, member, user }) =>
  Boolean(following || (!replies && model.personal && (!room || (member && user === model.me?.name))));

/** The first reply needs its question above it. @param {Thread} thread */
const atFirstUnread = ({ root, marker }) => readingFrom(marker === root?.index ? marker : marker + 1);

/** @type {Record<string, (model: Model, thread: Thread, message: any) => Model | Result>} */
const HANDLERS = {
  covers: (model, thread, { covers }) => (covers === thread.covers ? model : withThread(model, { covers })),

  loading: (model) => withThread(model, { loading: true, problem: '' }),

  'page-failed': (model, thread, { reason, gone }) => withThread(model, { loading: false, problem: reason, gone }),

  /** `place` is as in a conversation. A page `around` a reply also says whether there are `newer` ones. */
  page(model, thread, page) {
    const { place, more, newer, marker, isKnown } = page;
    const { chat } = model.pane;
    const whole = {
      ...page,
      lines: [page.root, ...page.lines],
      place: place === 'around' && !newer ? 'latest' : place,
    };
    const [root, ...lines] = replayed(model, chat, whole, (line) => line.thread === page.root.id) ?? [];
    if (!root) return reloaded(withThread(model, { loading: false }), chat);
    const part = { ...withPage(thread, place, lines, more), ...(place === 'around' && { live: !newer }) };
    const isReplaced = place === 'latest' || place === 'around';
    /** @type {Thread} */
    let next = { ...thread, ...part, id: root.id, root, loading: false, gone: false };
    if (isReplaced) next.screen = null;
    const isOvertaken = (model.threads.get(root.index)?.followedAt ?? 0) > page.since;
    const stated = isOvertaken ? {} : { following: isFollowed(model, root) };
    const known = withKnown(withSummary(model, root), root.index, stated);
    if (!thread.root) {
      const hasTarget = thread.jump || thread.start;
      next = { ...next, marker, atEnd: !hasTarget };
      const hasUnread = viewOf(known, next).chat.unread > 0;
      if (hasUnread && isKnown) next.newAfter = marker;
      if (hasUnread && !hasTarget && (isKnown || !next.older)) next = { ...next, ...atFirstUnread(next) };
    }
    const isBehind = next.atEnd && !next.live;
    return [withoutKnown(withThread(known, next), lines), isBehind ? [{ do: 'replies', latest: true }] : []];
  },

  more(model, thread, { newer = false }) {
    const isUseful = newer ? !thread.live : thread.older;
    return thread.loading || !thread.root || !isUseful ? model : [model, [{ do: 'replies', newer, older: !newer }]];
  },

  reload: (model, thread) => [model, [{ do: 'replies', latest: Boolean(thread.root) }]],

  /** Replies are read by the same rule as a conversation's messages. */
  scrolled(before, old, report) {
    const position = scrolledTo(old, { ...report, moved: report.moved || !isLooking(before, old.id) }, old.lines);
    const model = position ? withThread(before, position) : before;
    const thread = { ...old, ...position };
    const { chat, pane } = viewOf(model, thread);
    if (!thread.root || !thread.screen || thread.start || !isLooking(model, thread.id)) return model;
    const to = thread.held ? 0 : readableTo(model, chat, pane);
    // The reader's own replies need no marker.
    const moves = to > thread.marker && (chat.unread || hasNew(model, thread.root));
    const overlooked = overlookedIn(model, chat, pane, moves ? to : 0);
    const traced = overlooked === thread.overlooked ? model : withThread(model, { overlooked });
    if (thread.held) return traced;
    const [next, commands] = moves ? withRead(traced, thread, to) : [traced, []];
    // A mention in the root counts for the conversation, which the thread may cover.
    const mentionItems = [
      ...chatOf(next, chat.key).mentionItems.filter((item) => item.messageIndex ?? item.isPlaceholder),
      ...(next.unreadThreads.find(({ id }) => id === thread.id)?.mentionItems ?? []),
    ];
    const lines = model.pane.held ? chat.lines.filter((line) => !isInRoom(line)) : chat.lines;
    const [noted, request] = shownItems(next, { ...chat, lines, ...unreadSets([], mentionItems) }, thread);
    return request ? [withThread(next, { noted }), [...commands, request]] : [next, commands];
  },

  latest: (model, thread) => [
    withThread(model, { atEnd: true, jump: null, start: null, screen: null, skippedTo: model.cursor }),
    thread.live ? [] : [{ do: 'replies', latest: true }],
  ],

  first: (model, { root, older }) => [
    withThread(model, { jump: root && { id: root.id, index: root.index }, atEnd: false, start: null, screen: null }),
    root && older ? [{ do: 'replies', around: root.index }] : [],
  ],

  'first-unread'(model, thread) {
    const { overlooked } = thread;
    const after = overlooked?.after ?? thread.marker;
    return [
      withThread(model, overlooked ? { ...goingTo(overlooked), newAfter: after } : atFirstUnread(thread)),
      covers(viewOf(model, thread).chat, after) ? [] : [{ do: 'replies', around: after }],
    ];
  },

  dismiss: (model) => withThread(model, { overlooked: undefined }),

  'mark-read'(model, thread) {
    const last = thread.root && summaryOf(model, thread.root).lastReply;
    const next = withThread(model, { held: false, newAfter: null, overlooked: undefined });
    return last && last > thread.marker ? withRead(next, thread, last, { seen: model.cursor }) : next;
  },

  'mark-unread'(model, { root }, message) {
    const { chat, line } = message;
    if (!root || !line.thread || line.alsoInRoom) return READING['mark-unread'](model, message);
    const marker = line.index - 1;
    const next = withKnown(withThread(model, { marker, newAfter: marker, held: true, noted: null }), root.index, {
      readTo: marker,
      following: true,
    });
    return [next, [{ do: 'mark-unread', chat, index: line.index }]];
  },

  /** Nodes count a thread as read when the reader leaves it. */
  follow(model, { root }, { following }) {
    if (!root) return model;
    const left = !following && { leftAt: summaryOf(model, root).lastReply };
    const next = withKnown(model, root.index, { following, ...left });
    return [next, [{ do: 'follow', chat: model.pane.chat, root, following }]];
  },

  /** Moves the draft of a thread that is gone below that of its conversation, where its writer decides about it. */
  'move-draft'(model, { id }) {
    const { chat } = model.pane;
    const { [draftKey(chat, threadPane(id))]: moved, ...drafts } = model.drafts;
    if (!moved) return model;
    const there = drafts[chat] ?? { text: '' };
    const part = there.about?.act === 'edit' ? 'aside' : 'text';
    const files = [...(there.files ?? []), ...(moved.files ?? [])];
    const text = [there[part], moved.aside, moved.text].filter(Boolean).join('\n');
    const draft = { ...there, [part]: text, ...(files.length && { files }) };
    return [
      { ...withPane(model, { thread: null }), drafts: { ...drafts, [chat]: draft } },
      [{ do: 'focus', pane: MAIN }],
    ];
  },
};

/** The screen may be behind, so a message for a thread that was closed meanwhile changes nothing. @type {import('../app/update.js').Handlers} */
export const IN_THREAD = Object.fromEntries(
  Object.entries(HANDLERS).map(([type, handle]) => [
    type,
    (model, message) => {
      const thread = openThread(model);
      return thread && message.pane === threadPane(thread.id) ? handle(model, thread, message) : model;
    },
  ]),
);
