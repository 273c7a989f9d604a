/** Short tasks at a quiet moment. Nothing interferes, so each has one right result. */

import assert from 'node:assert/strict';
import { isObsolete } from '../notifications/shown.js';
import { unseenAbove } from '../rooms/sections.js';
import { conversations, levelOf, numberOf } from '../state/model.js';
import { MAIN, openThread } from '../state/panes.js';
import { READER, breaksThrough, keyOf } from './node.js';
import { wanderAndReturn } from './openings.js';
import { pathOf } from './others.js';
import { ROWS } from './page.js';
import { cover } from './reader.js';

/** @param {{page: object, network: object, referee: object, dice: object, calmDown: () => Promise<void>, idle: Function, step: Function, skippedAfter: Map}} world */
export async function runErrand(world) {
  const { page, network, referee, dice, calmDown, idle, step } = world;
  const node = network.leader;
  const joined = node.readable().filter((one) => one.joined && page.model.chats[keyOf(one)]);
  const here = joined.find((one) => keyOf(one) === page.model.pane.chat);
  const commit = (user, method, where, path, body) =>
    network.commit({ user, method, path: pathOf(where, user) + path, body }).data.index;
  const post = (where, body) => commit('bob', 'PUT', where, `/messages/m${node.index}`, { text: 'hello', ...body });
  const perform = (message, tell = page.dispatch) => {
    page.pressKey();
    tell(message);
    return calmDown();
  };

  async function openUnread() {
    const where = dice.pick(
      joined.filter((one) => one !== here && node.news(one).length && !node.counts(one).mentions),
    );
    if (!referee.count('opened at unread', where)) return;
    const [first] = node.news(where);
    await perform({ type: 'dismiss' });
    await perform({ type: 'open', chat: keyOf(where), unread: true });
    assert.ok(where.marker >= first.index, 'wrong start: not at the first unread message');
    const { lines, newAfter } = page.model.chats[keyOf(where)];
    const below = lines.find(
      ({ index, user, deleted }) => index > (newAfter ?? Infinity) && user !== READER && !deleted,
    );
    assert.equal(below?.index, first.index, 'wrong start: the line above new messages');
  }

  async function openUnreadThread() {
    const root = dice.pick(
      node.threads().filter((one) => node.unreadIn(one).length && one.id !== openThread(page.model)?.id),
    );
    if (!referee.count('thread opened at unread', root)) return;
    const [first] = node.unreadIn(root);
    const earlier = root.where.items.filter(
      ({ read, message }) => !read && message?.root === root && !message.alsoInRoom && message.index < first.index,
    );
    await perform({ type: 'dismiss' });
    await perform({ type: 'open', chat: keyOf(root.where), thread: root.id, unread: true });
    assert.ok(
      earlier.length ? earlier.sort((a, b) => a.message.index - b.message.index)[0].read : root.marker >= first.index,
      'wrong start: not at the first unread reply',
    );
  }

  async function followLink() {
    const message = dice.pick(dice.pick(joined).messages.filter(({ deleted }) => !deleted));
    if (!referee.count('link followed', message)) return;
    await perform({ type: 'link', index: message.index });
    const shown = page.views().flatMap(({ screen }) => screen.lines ?? []);
    assert.ok(
      shown.some(({ id }) => id === message.id),
      'wrong start: not at the linked message',
    );
  }

  async function markUnread() {
    const { screen, chat, pane, tell } = dice.pick(page.views());
    const isMain = pane.id === MAIN;
    const fits = ({ user, deleted, thread, alsoInRoom }) =>
      user !== READER && !deleted && !alsoInRoom && isMain === !thread;
    const line = here && !chat.unread && dice.pick(screen.lines?.filter(fits) ?? []);
    if (!referee.count('marked unread', line)) return;
    if (isMain && dice.chance(0.5)) commit(READER, 'PUT', here, '/unread', { index: line.index });
    else tell({ type: 'mark-unread', chat: chat.key, line });
    await calmDown();
    assert.equal((node.messageAt(line.index).root ?? here).marker, line.index - 1, 'not unread: the marked message');
    assert.ok(!here.items.some(({ read, message }) => read && message?.id === line.id), 'not unread: its mention');
  }

  async function markRead() {
    const all = dice.chance(0.4);
    const chosen = all ? joined : [dice.pick(joined)];
    for (const where of chosen) referee.dismissedTo.set(where, node.index);
    referee.readsAll = all;
    await perform({ type: all ? 'mark-all-read' : 'mark-read', chat: keyOf(chosen[0]), threads: true });
    referee.readsAll = false;
    for (const where of chosen) {
      assert.equal(node.news(where).length + node.counts(where).mentions, 0, 'not read: on request');
      assert.equal(numberOf(page.model, page.model.chats[keyOf(where)]), 0, 'not read: a thread, on request');
    }
  }

  /** A direct conversation is off the list from Leave to its next message, whether that gives it a number or not. */
  async function leave() {
    const { direct } = node;
    const { drafts, outbox, chats } = page.model;
    if (!chats['@bob'] || JSON.stringify([drafts, outbox]).includes('"@bob')) return;
    const isListed = () => conversations(page.model).directs.length > 0;
    const id = `m${node.index}`;
    post(direct);
    if (referee.count('left with an unread thread', dice.chance(0.5))) post(direct, { thread: id });
    await calmDown();
    referee.dismissedTo.set(direct, node.index);
    await perform({ type: 'close', chat: '@bob' });
    if (dice.chance(0.3)) page.connection.restart();
    await calmDown();
    assert.ok(!isListed() || page.model.pane.chat === '@bob', 'still listed: after leaving');
    commit(READER, 'PUT', direct, '/read-marker', { index: post(direct) });
    if (dice.chance(0.5)) page.connection.restart();
    await calmDown();
    assert.ok(isListed(), 'missing room: @bob after its next message');
  }

  /** What the page shows as done is done after the outage. Otherwise it has refused at once. */
  async function setLevelOffline() {
    const where = dice.pick(joined);
    const level = dice.pick(['all', 'mentions', 'nothing'].filter((one) => one !== where.level));
    const wait = async (seconds) => {
      for (let left = seconds; left > 0; left--) await step(() => network.pass(1000));
    };
    network.offline = true;
    network.breakStreams();
    await wait(dice.pick([0, 8]));
    page.dispatch({ type: 'set', change: { notice: '' } });
    page.dispatch({ type: 'level', chat: keyOf(where), level });
    const shown = levelOf(page.model, page.model.chats[keyOf(where)]);
    assert.equal(shown !== level, Boolean(page.model.notice), 'wrong settings: neither shown nor refused');
    referee.count(shown === level ? 'setting delayed' : 'setting refused');
    await wait(30);
    await calmDown();
    assert.equal(where.level, shown, 'wrong settings: after an outage');
  }

  async function setLevel() {
    const where = dice.pick(joined);
    const level = dice.pick(['all', 'mentions', 'muted', 'nothing']);
    const mutes = level === 'muted' && where.level !== 'nothing';
    await perform({ chat: keyOf(where), ...(mutes ? { type: 'mute', muted: true } : { type: 'level', level }) });
    assert.equal(where.level, level, 'wrong settings: on the node');
  }

  async function follow() {
    const root = here && node.messageAt(openThread(page.model)?.root?.index);
    if (!root?.replies.length || root.deleted || root.where !== here) return;
    const following = !root.following;
    await perform({ type: 'follow', following }, page.views()[1].tell);
    assert.equal(root.following, following, 'wrong settings: of a thread');
  }

  async function scrollBack() {
    const long = dice.pick(joined.filter((one) => page.model.chats[keyOf(one)].older));
    if (long && !page.views()[1]?.chat.older) await perform({ type: 'open', chat: keyOf(long) });
    const view = page.views().at(-1);
    if (view.chat.gone || !referee.count('older page', view.chat.older && view.chat.lines.length)) return;
    page.scroll(view, -1000);
    await calmDown();
    const { older, lines } = page.views().find(({ pane }) => pane.id === view.pane.id).chat;
    assert.ok(!older || lines[0].index < view.chat.lines[0].index, 'stuck: no older messages');
  }

  /** The page drops old messages above 120 in the background, and above 600 in the open conversation. */
  async function flood() {
    const isOpen = here && dice.chance(0.1);
    const complete = joined.filter((one) => one !== here && !page.model.chats[keyOf(one)].older);
    const where = isOpen ? here : dice.pick(complete.length ? complete : joined);
    referee.count('flood', complete.includes(where));
    const thread = isOpen ? openThread(page.model)?.id : undefined;
    for (let left = isOpen ? 605 : 125; left > 0; left--) post(where, { thread });
    await calmDown();
  }

  async function stayAway() {
    const where = dice.pick(joined);
    const id = `m${node.index}`;
    await dice.pick([() => page.setFocus(false), () => cover(page, dice), idle])();
    post(where);
    await calmDown();
    const isWanted = where.level !== 'nothing' && (!node.hasQuietHours || breaksThrough(where));
    if (Date.parse(node.pausedUntil) > Date.now()) return;
    const expectNote = async (what, text, change) => {
      page.notifications.length = 0;
      const index = change();
      await calmDown();
      assert.deepEqual(page.notifications, text ? [text] : [], `wrong notification: for ${what}`);
      referee.count(`notification for ${what}`, text);
      return index;
    };
    const edit = (text) => () => commit('bob', 'PATCH', where, `/messages/${id}`, { text });
    await expectNote('an edit', isWanted && '@ann', edit('@ann'));
    await expectNote('a second edit', false, edit('@ann!'));
    if (dice.chance(0.5))
      return expectNote('a reminder', '@ann!', () => commit(READER, 'PUT', where, `/messages/${id}/due`));
    const thread = dice.pick([id, undefined]);
    const index = await expectNote('a mention', isWanted && '@ann?', () => post(where, { text: '@ann?', thread }));
    const isClosed = () => isObsolete(page.model, { chat: keyOf(where), line: node.messageAt(index), thread });
    assert.ok(!isClosed(), 'wrong notification: closed while unread');
    commit(READER, 'PUT', where, `${thread ? `/messages/${id}` : ''}/read-marker`, { index });
    await calmDown();
    assert.ok(isClosed(), 'wrong notification: open although read');
  }

  /** A mention arrives on the screen of a window without the focus, and the reader turns to it two seconds later. */
  async function glance() {
    if (!here || page.model.pane.held) return;
    await perform({ type: 'latest' });
    page.setFocus(false);
    page.notifications.length = 0;
    const index = post(here, { text: '@ann' });
    network.replicate(Infinity);
    await step(() => network.push(Infinity));
    for (let round = 0; round < 4; round++) await step(() => network.pass(500));
    const isShown = page.views()[0].screen.lines?.at(-1)?.index === index;
    if (!referee.count('seen in time', isShown)) return calmDown();
    if (referee.count('scrolled without focus', dice.chance(0.5))) page.turnWheel();
    else page.comeBack();
    await step(() => network.pass(500));
    await calmDown();
    assert.deepEqual(page.notifications, [], 'wrong notification: for a message that was seen');
    assert.ok(!here.items.some((item) => item.index === index && !item.read), 'not read: after a glance');
  }

  /** More than a screen arrives in a window without the focus. The reader returns to leave, or for "next unread". */
  async function lunch() {
    const other = dice.pick(joined.filter((one) => one !== here));
    if (!here || here.direct || !other || page.model.pane.held || openThread(page.model)) return;
    await perform({ type: 'latest' });
    await perform({ type: 'dismiss' });
    if (node.news(here).length) return;
    page.setFocus(false);
    const [first] = Array.from({ length: 2 * ROWS }, () => post(here));
    await calmDown();
    await step(() => page.comeBack());
    if (referee.count('left on return', dice.chance(0.5))) {
      await perform({ type: 'open', chat: keyOf(other) });
      return assert.ok(here.marker < first, 'read unseen: by the click that left');
    }
    if (dice.chance(0.5)) await calmDown();
    assert.equal(unseenAbove(page.model), MAIN, 'wrong start: next unread leaves the open room');
    // An edit may have added a mention to an older message, and mentions come first.
    const older = here.items.filter(
      ({ read, message }) => !read && message?.index < first && node.counts(here).mentions,
    );
    await perform({ type: 'first-unread' });
    if (older.some(({ read }) => read) && !referee.shown.has(first))
      return assert.ok(here.marker < first || page.model.pane.overlooked, 'read unseen: on the way to a mention');
    referee.count('next unread here');
    assert.ok(referee.shown.has(first) && !unseenAbove(page.model), 'wrong start: next unread misses the place');
  }

  const front = () => page.views().at(-1);

  /** Scrolls up in the thread or a conversation, and returns its view if it is then in the middle. */
  async function scrollUp() {
    const where = dice.pick(joined);
    const root = dice.chance(0.4) && dice.pick(where.messages.filter(({ deleted, root }) => !deleted && !root));
    if (root) for (let left = 2 * ROWS; left > 0; left--) post(where, { thread: root.id });
    if (root || !openThread(page.model)) await perform({ type: 'open', chat: keyOf(where), thread: root?.id });
    // After a lookup, scrolling wouldn't replace a place among new messages.
    if (front().pane.jump) await perform({ type: 'latest' }, front().tell);
    page.pressKey();
    const { top } = front().screen;
    page.scroll(front(), dice.pick([-2, -5, -100]));
    await calmDown();
    const { chat, pane, screen } = front();
    const isInMiddle = !chat.gone && !pane.atEnd && !pane.held && screen.top > 0 && screen.top !== top;
    // A deleted direct message leaves no line to return to.
    return isInMiddle && !(chat.kind === 'direct' && node.messageAt(screen.top).deleted) && front();
  }

  /** The reader leaves in the middle, and anything may happen before they return. */
  async function interruption() {
    const view = await scrollUp();
    const other = view && dice.pick(joined.filter((one) => keyOf(one) !== view.chat.key));
    const where = view && joined.find((one) => keyOf(one) === view.chat.key);
    if (!other || !where) return;
    const { top } = view.screen;
    const thread = openThread(page.model)?.id;
    // No event tells the page that a reply from another device has read the thread, which rightly ends the place.
    const readTo = (thread && where.messages.find(({ id }) => id === thread).marker) || 0;
    if (readTo > view.chat.marker && readTo >= view.screen.lines.at(-1).index) return;
    await perform({ type: 'open', chat: keyOf(other) });
    const arrivals = dice.pick([0, 3, 125]);
    for (let left = arrivals; left > 0; left--) post(where, { thread });
    if (dice.chance(0.3)) page.connection.restart();
    await calmDown();
    if (dice.chance(0.3)) {
      // Alt ↓ passes through conversations before they are drawn.
      page.dispatch({ type: 'open', chat: view.chat.key, thread });
      page.dispatch({ type: 'open', chat: keyOf(other) });
    }
    const isNew = arrivals > 0 || view.chat.unread > 0 || view.chat.mentions > 0;
    // The list of threads also shows the root in its conversation.
    const root = thread && dice.chance(0.5) && where.messages.find(({ id }) => id === thread);
    await perform({ type: 'open', chat: view.chat.key, thread, line: root && { id: root.id, index: root.index } });
    // What is new may come first, and then the place is one step back.
    if (isNew && front().screen.top !== top) await perform({ type: 'back' }, front().tell);
    referee.count(thread ? 'place kept in a thread' : 'place kept');
    assert.equal(front().screen.top, top, 'place lost: after an interruption');
  }

  async function jumpAndReturn() {
    const view = await scrollUp();
    const where = view && joined.find((one) => keyOf(one) === view.chat.key);
    if (!where) return;
    const { top } = view.screen;
    const thread = openThread(page.model)?.id;
    const target = dice.pick(where.messages.filter(({ deleted, root }) => !deleted && root?.id === thread));
    if (target && dice.chance(0.5)) await perform({ type: 'link', index: target.index });
    else await perform({ type: dice.pick(['latest', 'first-unread']) }, view.tell);
    if (!referee.count('returned from a jump', front().screen.top !== top)) return;
    await perform({ type: 'back' }, front().tell);
    assert.equal(front().screen.top, top, 'place lost: after a jump');
  }

  if (!page.isVisible) {
    page.comeBack();
    await calmDown();
  }
  page.pressKey();
  await dice.weighted([
    [3, openUnread],
    [3, openUnreadThread],
    [2, followLink],
    [3, markUnread],
    [2, markRead],
    [1, setLevel],
    [1, setLevelOffline],
    [1.5, leave],
    [2, follow],
    [2, scrollBack],
    [0.7, flood],
    [1.5, stayAway],
    [1.5, glance],
    [3, lunch],
    [3, interruption],
    [2, jumpAndReturn],
    [6, () => wanderAndReturn(world, joined)],
  ])();
}
