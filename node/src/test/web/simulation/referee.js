/** Checks the invariants of a run against the leader's state. Each message begins with the invariant's name. */

import assert from 'node:assert/strict';
import { MAX_LINES } from '../offline/copy.js';
import { calls, conversations, isBold, mentionsInAll, numberOf } from '../state/model.js';
import { MAIN, openThread } from '../state/panes.js';
import { summaryOf } from '../threads/threads.js';
import { READER, breaksThrough } from './node.js';

export class Referee {
  ids = 0;
  /** The conversation in which each word was typed. */
  words = new Map();
  /** Indexes of the messages that were on the screen. */
  shown = new Set();
  /** Indexes of the items of Activity that were clicked. */
  opened = new Set();
  /** Up to which index the reader has marked each conversation as read. */
  dismissedTo = new Map();
  problems = [];

  constructor(node) {
    this.node = node;
  }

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

  /** Activity shows the text of an item. */
  clicked({ index, message, cause }) {
    if (cause !== 'thread') this.shown.add(message.index);
    this.opened.add(index);
  }

  dismissed(chat, cursor) {
    const shown = this.node.conversations.find(({ id }) => id === chat.conversationId);
    this.dismissedTo.set(shown ?? this.conversationAt(chat, cursor), cursor);
  }

  /** Returns the check to run after a request of the page. */
  beforeChange({ path }) {
    const { conversations: all } = this.node;
    const unread = all.flatMap(({ items }) => items.filter(({ read, message }) => !read && message));
    const replies = path.startsWith('/v1/activity') ? this.node.threads().flatMap(this.node.unreadIn) : [];
    const isExcused = ({ index, where }) => this.shown.has(index) || index <= this.dismissedTo.get(where);
    return () => {
      for (const { index, read } of this.node.reminded())
        this.check(() => assert.ok(!read || this.opened.has(index), `read unseen: reminder ${index} by ${path}`));
      const passed = unread.filter(({ read }) => read);
      // An edit can turn the item of a mention into that of its thread.
      const skipped = replies.filter(
        ({ index, root }) =>
          index <= root.marker && !root.replies.some((one) => one.editedAt && path.includes(`/${one.index}/`)),
      );
      for (const message of [...passed.map((item) => item.message), ...skipped])
        if (!isExcused(message)) this.check(() => assert.fail(`read unseen: message ${message.index} by ${path}`));
    };
  }

  /** During quiet hours only the chosen rooms notify, whatever they are called. */
  checkNotifications(commands) {
    for (const { index } of commands.filter((command) => command.do === 'notify')) {
      const { where } = this.node.events.find(({ id }) => id === index);
      this.check(() => assert.ok(breaksThrough(where), `not quiet: message ${index}`));
    }
  }

  /** Notes a failure and goes on, so that one bug doesn't hide another. */
  check(assertions) {
    try {
      assertions();
    } catch (error) {
      this.problems.push(error);
    }
  }

  /** Every word is in its own conversation, or still with its writer. */
  checkWords(model) {
    const local = JSON.stringify([model.drafts, model.outbox]);
    const posted = this.node.conversations.flatMap(({ messages }) => messages.filter(({ user }) => user === READER));
    for (const [word, where] of this.words) {
      const found = posted.filter(({ text }) => text.includes(word));
      assert.ok(found.length <= 1, `posted twice: ${word}`);
      assert.ok(!found.length || !where || found[0].where === where, `wrong room: ${word}`);
      assert.ok(found.length || local.includes(word), `text lost: ${word}`);
    }
  }

  /** The page has each message as the node has it, and isn't waiting for anything. */
  checkMessages(model) {
    const main = model.panes[MAIN];
    for (const chat of Object.values(model.chats).filter(({ gone }) => !gone)) {
      const where = chat.kind === 'direct' ? this.node.direct : this.node.named(chat.name);
      assert.ok(where?.readable, `stale room: ${chat.key}`);
      const inRoom = where.messages.filter(({ root, alsoInRoom }) => !root || alsoInRoom);
      this.checkPart(model, chat.key, chat, inRoom, chat.key === main.chat && main);
      const thread = chat.key === main.chat && openThread(model);
      const root = thread && !thread.gone && !thread.problem && where.messages.find(({ id }) => id === thread.id);
      if (!root) continue;
      this.checkPart(model, `thread ${thread.id}`, thread, root.replies, thread);
      assert.deepEqual(looks(model, thread.root), looks(null, this.node.line(root)), `stale message: root ${root.id}`);
    }
    assert.equal(model.fallback, null, 'stuck: in the offline copy');
    const waiting = model.outbox.filter(({ state }) => state !== 'rejected');
    assert.deepEqual(waiting, [], 'stuck: the outbox');
  }

  checkPart(model, name, { lines, older, live, loading }, all, pane) {
    assert.ok(!loading, `stuck: ${name} is loading`);
    assert.ok(!pane || lines.length || !older, `stuck: ${name} is empty`);
    assert.ok(!pane || !pane.atEnd || live, `stuck: ${name} doesn't follow`);
    if (!lines.length && older) return;
    const [from, to] = [older ? lines[0].index : 0, live ? Infinity : lines.at(-1)?.index];
    const expected = all.filter(({ index }) => index >= from && index <= to).map((one) => this.node.line(one));
    const present = (list) => list.filter(({ deleted }) => !deleted);
    assert.deepEqual(
      present(lines).map((line) => looks(model, line)),
      present(expected).map((line) => looks(null, line)),
      `stale message: in ${name}`,
    );
  }

  /** The offline copy has the reader's conversations with their latest messages, and nothing that a node wouldn't state. */
  checkCopy({ chats }) {
    const rooms = chats.filter(({ kind }) => kind === 'room').map(({ name }) => name);
    const readable = this.node.listed().map(({ name }) => name);
    assert.deepEqual(rooms.sort(), readable.sort(), 'stale copy: the rooms');
    for (const { kind, key, name, lines } of chats) {
      const { messages } = kind === 'direct' ? this.node.direct : this.node.named(name);
      const stated = (index) => messages.filter((one) => one.index === index).map((one) => this.node.line(one))[0];
      const texts = (line) => ({ ...looks(null, line ?? {}), root: line?.root?.text });
      for (const line of lines) {
        if (!line.deleted) assert.deepEqual(texts(line), texts(stated(line.index)), `stale copy: in ${key}`);
        else assert.ok(!line.text && stated(line.index).deleted, `stale copy: deleted in ${key}`);
      }
      const latest = messages.slice(-this.node.pageSize).filter(({ deleted }) => !deleted);
      for (const { index } of latest.slice(-MAX_LINES))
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
    const { chat } = model.panes[MAIN];
    const stored = copy?.chats.find(({ key }) => key === chat)?.lines.filter((line) => !line.thread || line.alsoInRoom);
    assert.deepEqual(model.chats[chat]?.lines, stored, 'copy not shown: its messages');
  }

  checkBadges(model, fresh) {
    this.check(() => assert.deepEqual(badges(model), badges(fresh), 'wrong badges'));
    const numbered = Object.values(model.chats).reduce((sum, chat) => sum + numberOf(model, chat), 0);
    assert.equal(numbered, calls(model), 'title without a conversation');
  }
}

function looks(model, line) {
  const { index, text, quote, reactions = {} } = line;
  const { replies = 0 } = model ? summaryOf(model, line) : line;
  return { index, text, replies, quote: quote?.text, reactions: [...(reactions['👍'] ?? [])].sort() };
}

function badges(model) {
  const { rooms, directs } = conversations(model);
  const listed = [...rooms, ...directs].filter((chat) => !chat.gone && (chat.kind === 'room' || isBold(model, chat)));
  return {
    conversations: listed.map((chat) => `${chat.key} ${numberOf(model, chat)} ${isBold(model, chat)}`),
    title: calls(model),
    activity: mentionsInAll(model),
    threads: model.unreadThreads.map(({ root, unread }) => `${root} ${unread}`).sort(),
  };
}
