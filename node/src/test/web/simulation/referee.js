/** Checks the invariants of a run against the leader's state. Each message begins with the invariant's name. */

import assert from 'node:assert/strict';
import { isLimited } from '../accounts/limited.js';
import { MAX_LINES } from '../offline/copy.js';
import { calls, chatOf, conversations, isBold, levelOf, mentionsInAll, numberOf } from '../state/model.js';
import { MAIN, chatOfDraft, linesIn, openThread } from '../state/panes.js';
import { hasNew, isFollowing, summaryOf } from '../threads/threads.js';
import { counts } from '../state/lines.js';
import { viewOf } from '../threads/replies.js';
import { checkEvents } from './arrivals.js';
import { Deliveries, effectOf } from './deliveries.js';
import { MAX_UNREAD, READER, keyOf } from './node.js';
import { contentOf } from './writer.js';
import { legible, showsEnd } from './page.js';

/** The stream has no edits of unjoined rooms, so a page polls each minute. The simulated clock jumps by up to 5 s. */
const QUOTE_POLL = 65_000;

export class Referee {
  ids = 0;
  /** The conversation in which each word was typed. */
  words = new Map();
  /** The texts with which each message was on the screen, by its index. */
  shown = new Map();
  /** Indexes of the items of Activity that were clicked. */
  opened = new Set();
  /** Up to which index the reader has marked each conversation as read. */
  dismissedTo = new Map();
  /** The same where the reader has skipped messages on purpose, but no mentions or direct messages. */
  skippedTo = new Map();
  /** Whether the reader is marking everything as read. */
  readsAll = false;
  deliveries = new Deliveries(this);
  problems = [];

  /** @param {Record<string, number>} reached how often each situation has occurred */
  constructor(node, reached) {
    Object.assign(this, { node, reached });
  }

  /** Counts a situation, unless a condition is given that is false. Returns whether it was counted. */
  count = (situation, ...conditions) => {
    const holds = conditions.every(Boolean);
    if (holds) this.reached[situation] = (this.reached[situation] ?? 0) + 1;
    return holds;
  };

  newId = () => `id${String(++this.ids).padStart(4, '0')}`;

  /** Returns the conversation that had a name at a position of the stream, if the page can know it. */
  conversationAt({ kind, name }, cursor) {
    if (kind === 'direct') return this.node.direct;
    const named = this.node.events.findLast(({ id, data }) => id <= cursor && data.room === name);
    return name === 'general' ? this.node.named(name) : named?.where;
  }

  /** Returns a new word for a draft. */
  typed(chat, cursor) {
    const word = `w${++this.ids}.`;
    const all = this.node.conversations;
    const hasLine = ({ messages }) => messages.some(({ index }) => index === chat.lines[0]?.index);
    const shown = all.find(({ id }) => id === chat.conversationId) ?? all.find(hasLine);
    // A link can open a room before the page knows which one has that name.
    const isUnknown = chat.kind === 'room' && chat.owner === undefined && !chat.lines.length;
    this.words.set(word, shown ?? (isUnknown ? undefined : this.conversationAt(chat, cursor)));
    return word;
  }

  saw({ index, text }) {
    if (!this.shown.has(index)) this.shown.set(index, new Set());
    this.shown.get(index).add(text);
  }

  /** Activity shows the text of an item. */
  clicked({ index, message, cause }) {
    if (cause !== 'thread') this.saw(message);
    this.opened.add(index);
  }

  /** The reader has discarded a rejected text, or sends it to whichever room has the name now. */
  reconsidered(text, how) {
    for (const word of text.match(/w\d+\./g) ?? [])
      if (how === 'drop') this.words.delete(word);
      else this.words.set(word, undefined);
  }

  skipped = (chat, cursor) => chat.kind === 'room' && this.dismissed(chat, cursor, this.skippedTo);

  /** Reaching the end of a room, or of one of its threads, reads the ordinary messages above. */
  sawEnd({ index }, isThread) {
    const { where, root } = this.node.messageAt(index);
    const place = isThread ? root : where;
    if (place && !where.direct) this.skippedTo.set(place, Math.max(index, this.skippedTo.get(place) ?? 0));
  }

  dismissed(chat, cursor, limits = this.dismissedTo) {
    const shown = this.node.conversations.find(({ id }) => id === chat.conversationId);
    const where = shown ?? this.conversationAt(chat, cursor);
    limits.set(where, Math.max(cursor, limits.get(where) ?? 0));
  }

  /** Returns the check to run after a request of the page. */
  beforeChange(request) {
    const { path } = request;
    const effect = effectOf(request);
    if (effect) return (result) => this.check(() => this.deliveries.checkRequest(effect, result));
    if (this.readsAll) return () => {};
    const { conversations: all } = this.node;
    const unread = all.flatMap(({ items }) => items.filter(({ read, message }) => !read && message));
    const replies = this.node
      .threads()
      .filter(({ id }) => !path.endsWith(`/${id}/follow`))
      .flatMap(this.node.unreadIn);
    const reminders = this.node.reminded().filter(({ read }) => !read);
    const news = all.filter(({ joined }) => joined).flatMap(this.node.news);
    const isExcused = ({ index, where }) => this.shown.has(index) || index <= this.dismissedTo.get(where);
    return () => {
      for (const { index, read } of reminders)
        this.check(() => assert.ok(!read || this.opened.has(index), `read unseen: reminder ${index} by ${path}`));
      const passed = unread.filter(({ read }) => read);
      for (const { index, message, texts } of passed) {
        const wasShown = texts.some((text) => this.shown.get(message.index)?.has(text));
        this.check(() =>
          assert.ok(wasShown || index <= this.dismissedTo.get(message.where), `read unseen: mention ${index}`),
        );
      }
      const skipped = replies.filter(({ index, root }) => index <= root.marker && !(index <= this.skippedTo.get(root)));
      const read = news.filter(({ index, where }) => index <= where.marker && !(index <= this.skippedTo.get(where)));
      this.count('mention read', passed.length);
      this.count('message read', read.length);
      for (const message of [...passed.map((item) => item.message), ...read, ...skipped])
        if (!isExcused(message)) this.check(() => assert.fail(`read unseen: message ${message.index} by ${path}`));
    };
  }

  checkUpdate(message, commands, before, after) {
    if (message.type === 'events') checkEvents(this, before, message.events, commands);
    this.deliveries.checkStep(before, after, message);
    const now = viewsOf(after);
    assert.ok(before.pane.visit === after.pane.visit || !after.pane.overlooked, 'needless bar: after leaving');
    for (const old of viewsOf(before)) {
      const same = now.find(({ pane }) => pane.id === old.pane.id && before.pane.visit === after.pane.visit);
      if (same) this.checkOverlooked(message, commands, before, old, same);
    }
  }

  /** What is read unseen leaves a bar, which stays until the reader sees that place, dismisses it or leaves. */
  checkOverlooked({ type }, commands, model, old, now) {
    const [was, is] = [old, now].map(({ pane }) => pane.overlooked?.after ?? Infinity);
    const isHere = ({ do: what, chat, thread }) =>
      what === 'mark-read' && chat === old.chat.key && Boolean(thread) === (old.pane.id !== MAIN);
    const marker = commands.find(isHere)?.index ?? 0;
    if (/^(mark-read|mark-all-read|catch-up|dismiss)$/.test(type))
      return assert.ok(is >= was, `needless bar: after ${type}`);
    const news = (from) => old.chat.lines.filter((line) => line.index > from && counts(model, line));
    const unseen = news(old.chat.marker).find(({ index }) => index <= marker && !this.shown.has(index));
    if (this.count('read with a bar', unseen)) {
      assert.ok(is < unseen.index, `no trace: of message ${unseen.index}`);
      assert.ok(type === 'send' || Date.now() >= this.returnedAt() + 1000, 'read while returning');
    }
    if (is < was) assert.ok(now.chat.marker > old.chat.marker, `needless bar: nothing was read by ${type}`);
    if (is > was && this.count('bar followed', news(was).length))
      assert.ok(this.shown.has(news(was)[0].index), `bar lost: by ${type}`);
  }

  /** Drafts and the outbox survive a reload. */
  checkReload(before, after) {
    const drafts = (model) =>
      Object.values(model.drafts)
        .map((draft) => JSON.stringify(contentOf(draft)))
        .sort();
    assert.deepEqual(drafts(after), drafts(before), 'wrong draft: after a reload');
    const rejected = ({ outbox }) =>
      outbox
        .filter(({ state }) => state === 'rejected')
        .map(({ id }) => id)
        .sort();
    assert.deepEqual(rejected(after), rejected(before), 'wrong rejection: after a reload');
    this.count('draft reloaded', drafts(before).length);
    this.count('outbox reloaded', before.outbox.length);
  }

  /** Neither a mention nor the first unread message stays unread while the reader looks at it. */
  checkScreen(page) {
    for (const { chat, pane, screen } of page.isVisible ? page.views() : []) {
      const after = pane.overlooked?.after ?? Infinity;
      const first = chat.lines.find((line) => line.index > after && counts(page.model, line));
      if (chat.lines[0]?.index <= after)
        assert.ok(!legible(screen).includes(first), `needless bar: message ${first?.index} is on the screen`);
      if (chat.gone || pane.held) continue;
      if (chat.kind === 'room' && showsEnd({ chat, screen })) this.checkEnd(chat, pane);
      for (const { index } of legible(screen)) {
        const message = this.node.messageAt(index);
        const { where, root } = message;
        const mentions = where.items.filter((item) => !item.read && item.message);
        const first =
          pane.id !== MAIN
            ? root && this.node.unreadIn(root)[0]
            : where.joined && !mentions.some((item) => item.index < index) && this.node.news(where)[0];
        if (pane.id !== MAIN && root?.marker >= root?.replies.at(-1).index)
          assert.equal(
            hasNew(page.model, openThread(page.model).root),
            mentions.some((item) => item.message.root === root && !item.message.alsoInRoom),
            `not read: thread ${root.id}`,
          );
        // Without all indexes of a direct conversation, only its loaded messages can show that none was skipped.
        const isListed = !where.direct || this.node.news(where).length < MAX_UNREAD;
        const isInDoubt = pane.id === MAIN && !isListed && chat.older && chat.lines[0].index > where.marker + 1;
        assert.ok(first !== message || isInDoubt, `not read: message ${index}`);
        // After "Mark as unread", none of the conversation's messages are read, not even in its open thread.
        if (page.model.pane.held && (!root || message.alsoInRoom)) continue;
        assert.ok(!mentions.some((item) => item.message === message), `not read: mention ${index}`);
      }
    }
    for (const index of page.links()) {
      const { text } = this.node.find(index).data;
      const quoted = page.model.quotes.get(index)?.line?.text || undefined;
      const awaitsPoll = (old) => old.text === quoted && Date.now() - old.at <= QUOTE_POLL;
      if (!text || !this.node.messageAt(index).unreported.some(awaitsPoll))
        assert.equal(quoted, text, `stale message: link to ${index}`);
      this.count('forwarded message', text);
    }
  }

  /** At the end, only a mention holds the marker back. In a thread, any reply that isn't loaded might be one. */
  checkEnd({ lines, older }, pane) {
    const { where, root } = this.node.messageAt(lines.at(-1).index);
    const isMain = pane.id === MAIN;
    if (isMain ? !where.joined : !root || older) return;
    const [first] = isMain ? this.node.news(where) : this.node.unreadIn(root);
    const blocks = ({ read, message }) => message?.index <= first.index && (isMain ? !read : message.root === root);
    assert.ok(!first || where.items.some(blocks), `not read: message ${first?.index} above the end`);
    this.count('end reached');
  }

  /** Notes a failure and goes on, so that one bug doesn't hide another. */
  check(assertions) {
    try {
      assertions();
    } catch (error) {
      this.problems.push(error);
    }
  }

  checkLimit(model) {
    assert.equal(isLimited(model), this.node.isLimited, 'wrong settings: the limit');
    this.count('limited', this.node.isLimited);
  }

  /** Every word is in its own conversation, or still with its writer. */
  checkWords(model) {
    const local = JSON.stringify([model.drafts, model.outbox]);
    const posted = this.node.conversations.flatMap(({ messages }) => messages.filter(({ user }) => user === READER));
    for (const [word, where] of this.words) {
      const found = posted.filter(({ firstText }) => firstText.includes(word));
      assert.ok(found.length <= 1, `posted twice: ${word}`);
      assert.ok(!found.length || !where || found[0].where === where, `wrong room: ${word}`);
      assert.ok(found.length || local.includes(word), `text lost: ${word}`);
    }
  }

  /** Nothing is left of a room that is gone, and no draft quotes a deleted message. */
  checkForgotten(model) {
    for (const { key, topic } of Object.values(model.chats).filter(({ gone }) => gone)) {
      this.count('room gone');
      assert.deepEqual([topic, ...linesIn(model, key)], [''], `not forgotten: ${key}`);
    }
    for (const [key, { about }] of Object.entries(model.drafts)) {
      if (about?.act !== 'reply' || !about.line.text) continue;
      const { deleted, where } = this.node.messageAt(about.line.index) ?? {};
      assert.ok(
        !deleted && where?.readable && !model.chats[chatOfDraft(key)].gone,
        `not forgotten: the quote in ${key}`,
      );
    }
  }

  /** The page has each message as the node has it, and isn't waiting for anything. */
  checkMessages(model) {
    const main = model.pane;
    this.checkForgotten(model);
    for (const chat of Object.values(model.chats).filter(({ gone }) => !gone)) {
      const where = chat.kind === 'direct' ? this.node.direct : this.node.named(chat.name);
      assert.ok(where?.readable, `stale room: ${chat.key}`);
      if (!where.joined && chat.key !== main.chat) continue;
      const inRoom = where.messages.filter(({ root, alsoInRoom }) => !root || alsoInRoom);
      this.checkPart(model, chat.key, chat, inRoom, chat.key === main.chat && main);
      const thread = chat.key === main.chat && openThread(model);
      const root = thread && where.byId.get(thread.id);
      if (!root) continue;
      assert.ok(!thread.gone || (root.deleted && !this.node.summary(root).replies), `missing thread: ${root.id}`);
      if (thread.gone) continue;
      assert.ok(!thread.problem, `stuck: thread ${root.id} has failed`);
      this.checkPart(model, `thread ${thread.id}`, thread, root.replies, thread);
      assert.deepEqual(looks(model, thread.root), looks(null, this.node.line(root)), `stale message: root ${root.id}`);
    }
    assert.equal(model.link.phase, 'live', 'stuck: not connected');
    assert.equal(model.fallback, null, 'stuck: in the offline copy');
    // A stored change stays until the next event if it has none: it has changed nothing, or is in an unjoined room.
    const hasEvent = (index) => this.node.events.some(({ id, joined }) => id === index && joined);
    const isStored = ({ index }) => index > model.cursor && !hasEvent(index);
    const waiting = model.outbox.filter((one) => one.state !== 'rejected' && !isStored(one));
    const stuck = waiting.filter(({ id }) => !this.deliveries.isHeld(model.outbox, id));
    assert.deepEqual(stuck, [], 'stuck: the outbox');
  }

  checkPart(model, name, { lines, older, live, loading }, all, pane) {
    assert.ok(!loading, `stuck: ${name} is loading`);
    assert.ok(!pane || lines.length || !older, `stuck: ${name} is empty`);
    assert.ok(!pane || !pane.atEnd || live, `stuck: ${name} doesn't follow`);
    if (!lines.length && older) return;
    const [from, to] = [older ? lines[0].index : 0, live ? Infinity : lines.at(-1)?.index];
    const expected = all.filter(({ index }) => index >= from && index <= to).map((one) => this.node.line(one));
    assert.deepEqual(
      lines.map((line) => (summaryOf(model, line) === line ? ownLooks(line) : looks(model, line))),
      expected.map(ownLooks),
      `stale message: in ${name}`,
    );
    for (const line of lines.filter((one) => summaryOf(model, one).replies)) {
      const root = this.node.messageAt(line.index);
      const isUnread = this.node.threadCounts(root).length > 0;
      // Nodes don't count replies that arrived while the reader wasn't following, but a page marks them as new.
      const isUnseen = ({ index }) => !this.shown.has(index) || index > (root.marker ?? 0);
      const hasUncounted =
        !isFollowing(model, line) && root.replies.some((one) => one.user !== READER && !one.followed && isUnseen(one));
      if (isUnread || !hasUncounted) assert.equal(hasNew(model, line), isUnread, `wrong badges: thread ${root.id}`);
    }
  }

  /** The offline copy has the reader's conversations with their latest messages, and nothing that a node wouldn't state. */
  checkCopy({ chats }) {
    const kept = chats.filter(({ joined }) => joined !== false);
    const rooms = kept.filter(({ kind }) => kind === 'room').map(({ name }) => name);
    const readable = this.node.readable().flatMap(({ name, joined }) => (name && joined ? name : []));
    assert.deepEqual(rooms.sort(), readable.sort(), 'stale copy: the rooms');
    for (const { kind, key, name, lines } of kept) {
      const { messages } = kind === 'direct' ? this.node.direct : this.node.named(name);

      const stated = (index) => this.node.line(this.node.messageAt(index));
      for (const line of lines) {
        if (!line.deleted) assert.equal(ownLooks(line), ownLooks(stated(line.index)), `stale copy: in ${key}`);
        else assert.ok(!line.text && stated(line.index).deleted, `stale copy: deleted in ${key}`);
      }
      const latest = messages.slice(-Math.min(this.node.pageSize, MAX_LINES)).filter(({ deleted }) => !deleted);
      for (const { index } of latest)
        assert.ok(
          lines.some((line) => line.index === index),
          `incomplete copy: ${key} lacks ${index}`,
        );
    }
  }

  /** A conversation keeps stored messages, unless they were deleted or the reader has lost it for a while. */
  checkKept(before, after) {
    for (const { kind, key, name, conversationId, lines, joined } of after.chats) {
      if (conversationId === undefined || joined === false) continue;
      const old = before?.chats.find((chat) => chat.conversationId === conversationId);
      const messages = (kind === 'direct' ? this.node.direct : this.node.named(name))?.messages ?? [];
      const isDeleted = ({ index }) => messages.some((one) => one.index === index && one.deleted);
      assert.ok(lines.length || !old || old.lines.every(isDeleted), `emptied copy: ${key}`);
    }
  }

  checkStart(model, copy) {
    const keys = copy?.chats.map(({ key }) => key) ?? [];
    assert.ok(!copy || model.copiedAt === copy.at, 'copy not shown');
    assert.deepEqual(Object.keys(model.chats), keys, 'copy not shown: its conversations');
    const { chat } = model.pane;
    const stored = copy?.chats.find(({ key }) => key === chat)?.lines.filter((line) => !line.thread || line.alsoInRoom);
    assert.deepEqual(model.chats[chat]?.lines, stored, 'copy not shown: its messages');
  }

  checkBadges(model) {
    const { threads, activity, pausedUntil, quietHours } = this.node.unread();
    let title = 0;
    for (const where of this.node.readable().filter(({ direct, messages }) => !direct || messages.length))
      title += this.checkConversation(
        model,
        where,
        threads.filter(({ room }) => room === where.name),
      );
    const sorted = (list) =>
      list.map(({ root, unread, mentions }) => `${root} ${Math.max(unread, mentions)} ${mentions}`).sort();
    assert.deepEqual(
      [calls(model), mentionsInAll(model), sorted(model.unreadThreads)],
      [title, activity, sorted(threads)],
      'wrong badges: title, Activity or threads',
    );
    assert.deepEqual([model.pausedUntil, model.quietHours], [pausedUntil, quietHours], 'wrong settings');
    this.count('unread thread', threads.length);
  }

  /** Returns the number that the conversation has to show. */
  checkConversation(model, where, threads) {
    const { direct, level, joined, topic } = where;
    const key = keyOf(where);
    const chat = model.chats[key];
    assert.ok(chat && !chat.gone, `missing room: ${key}`);
    assert.deepEqual(
      [levelOf(model, chat), chat.joined !== false, chat.topic],
      [level, joined, topic],
      `wrong settings: of ${key}`,
    );
    const { mentions, firstMention } = this.node.counts(where);
    const unread = joined ? Math.min(MAX_UNREAD, this.node.news(where).length) : 0;
    const loud = level === 'muted' || level === 'nothing' ? 0 : unread;
    const number = threads.reduce(
      (sum, thread) => sum + (direct ? thread.unread : thread.mentions),
      Math.max(mentions, direct ? loud : 0),
    );
    assert.deepEqual(
      [numberOf(model, chat), isBold(model, chat), mentions && chat.firstMention],
      [number, number + loud > 0, firstMention ?? 0],
      `wrong badges: of ${key}`,
    );
    // For a room, nodes only say whether something is unread.
    if (joined) assert.equal(chat.unread > 0, unread > 0, `wrong count: in ${key}`);
    if (joined) assert.ok(chat.unread <= unread, `wrong count: too high in ${key}`);
    const { rooms, directs } = conversations(model);
    assert.ok(!(joined || number) || [...rooms, ...directs].includes(chat), `missing room: ${key} isn't listed`);
    this.count('badge', number);
    this.count('muted and unread', unread > loud);
    this.count('mention in an unjoined room', !joined, number);
    return number;
  }
}

const viewsOf = (model) => [
  { chat: chatOf(model, model.pane.chat), pane: model.pane },
  ...(openThread(model) ? [viewOf(model, openThread(model))] : []),
];

const knownLooks = new WeakMap();

/** Most messages are the same objects at the next comparison. */
function ownLooks(line) {
  if (!knownLooks.has(line)) knownLooks.set(line, looks(null, line));
  return knownLooks.get(line);
}

function looks(model, line) {
  const {
    index,
    from,
    user = from,
    text,
    quote,
    root,
    reactions = {},
    deleted,
    editedAt,
    pinned,
    files = [],
    cause,
  } = line;
  const { replies = 0, lastReply } = model ? summaryOf(model, line) : line;
  const flags = [deleted, editedAt, pinned, cause === 'mention'].map(Boolean);
  const emoji = Object.entries(reactions)
    .map(([one, names]) => one + [...names].sort())
    .sort();
  return JSON.stringify([
    index,
    user,
    text,
    replies,
    lastReply,
    quote?.text,
    root?.text,
    emoji,
    flags,
    files.map(({ id }) => id),
  ]);
}
