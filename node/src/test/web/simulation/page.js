/**
 * The real client without a DOM: its update function, effects, outbox, markers, keeper, offline copy and connection,
 * joined as in app.js. A screen of a few rows takes the place of timeline.js.
 */

import { Connection } from '../api/connection.js';
import { Nodes } from '../api/nodes.js';
import { Reach } from '../api/reach.js';
import { Outbox } from '../composer/outbox.js';
import { Markers } from '../messages/markers.js';
import { linkedBy } from '../messages/quotes.js';
import { offline } from '../offline/offline.js';
import { presented } from '../offline/reading.js';
import { watchAttention, withAttention } from '../page/attention.js';
import { requests } from '../page/requests.js';
import { effects } from '../app/effects.js';
import { chatOf, firstModel } from '../state/model.js';
import { MAIN, openThread } from '../state/panes.js';
import { Keeper } from '../storage/keeper.js';
import { IN_THREAD, viewOf } from '../threads/replies.js';
import { READER } from './node.js';
import { URLS } from './network.js';
import { counts } from '../state/lines.js';
import { withLoader } from '../sample.js';

export const ROWS = 6;
/** How long the person stays after their last input. */
const ATTENTION = 120_000;
const GLANCE = 3000;
const ME = { name: READER, token: 'token' };

/** What outlasts a page: localStorage, and an IndexedDB that drops the writes that a closing page begins. */
export class Profile {
  local = new Map([['dchat.me', JSON.stringify(ME)]]);
  items = new Map();
  isClosing = false;

  read = async (...prefix) =>
    structuredClone([...this.items.values()].filter(([key]) => prefix.every((part, at) => key[at] === part)));

  write = (items) => {
    if (this.isClosing) return new Promise(() => {});
    for (const [key, value] of items) {
      if (value === undefined) this.items.delete(String(key));
      else this.items.set(String(key), [key, value]);
    }
    return Promise.resolve(true);
  };

  put = (key, value) => this.write([[key, value]]);
}

export class Page {
  listeners = [];
  /** The position of each pane's timeline. */
  screens = new Map();
  hasFocus = true;
  /** When the person leaves. Nobody is there when a page loads. */
  leavesAt = 0;
  /** Until when the person looks at a window that they have scrolled without giving it the focus. */
  glancesUntil = 0;
  /** When the person came back from another window, perhaps only to leave the conversation. */
  returnedAt = 0;
  isCovered = false;
  /** The texts of the notifications that the browser was asked to show. */
  notifications = [];

  /** @param {{profile: Profile, current: string, origin: string, onShown: Function, onEnd: Function, trace: Function, upload: Function}} setting */
  constructor({ profile, current, origin, onShown, onEnd, trace, upload }) {
    Object.assign(this, { profile, onShown, onEnd, trace });
    this.install();
    this.model = firstModel({ now: Date.now(), me: ME, current, panel: null, cluster: 'c1', demo: null });
    const nodes = new Nodes(origin, URLS);
    const world = withLoader({
      nodes,
      model: () => this.model,
      dispatch: this.dispatch,
      restart: () => this.connection.restart(),
    });
    this.markers = new Markers(nodes);
    this.keeper = new Keeper(world, profile);
    this.copy = offline(world, profile);
    const outbox = new Outbox(nodes, world.model, this.dispatch, { upload, forget() {} });
    this.run = effects({ ...world, markers: this.markers, outbox, reach: new Reach(world) });
    this.requests = requests(world);
    this.connection = new Connection(world, () => {
      this.run({ do: 'deliver' });
      this.run({ do: 'people' });
      if (this.model.started) this.run({ do: 'open', chat: this.model.pane.chat });
    });
    setInterval(() => this.run({ do: 'deliver' }), 1000);
    setInterval(() => this.dispatch({ type: 'set', change: { now: Date.now() } }), 1000);
    this.markers.onChanged = () => this.run({ do: 'unread', own: true });
    this.keeper.follow(this.model, this.model);
    this.markers.resume(ME.token, () => this.connection.run());
    watchAttention(world);
  }

  install() {
    const { local } = this.profile;
    this.profile.isClosing = false;
    const { notifications } = this;
    class Notification {
      static permission = 'granted';
      constructor(title, { body }) {
        notifications.push(body);
      }
    }
    const globals = {
      window: { Notification },
      Notification,
      location: { origin: URLS[0] },
      navigator: {},
      matchMedia: () => ({ matches: false }),
      document: { hasFocus: () => this.hasFocus, getElementById: () => null, addEventListener() {} },
      addEventListener: (type, listener) => this.listeners.push({ type, listener }),
      BroadcastChannel: class {},
      localStorage: {
        getItem: (key) => local.get(key),
        setItem: (key, value) => local.set(key, value),
        removeItem: (key) => local.delete(key),
      },
    };
    for (const [name, value] of Object.entries(globals))
      Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
  }

  dispatch = (message, handlers) => {
    const before = withAttention(this.model);
    const [next, commands] = this.copy.update(before, { now: Date.now(), ...message }, handlers);
    this.trace(message, commands, before, next);
    this.model = next;
    // A link that was slow to open closes what is in front.
    if (/^(open|thread|message-found)$/.test(message.type))
      this.isCovered &&= Boolean(next.dialog || next.admin || next.panel || next.drawer || next.obscured);
    this.copy.follow(message);
    this.keeper.follow(before, next);
    this.connection?.widen();
    if (before.pane.chat !== next.pane.chat) this.markers.send();
    commands.forEach(this.run);
  };

  /** Whether the person sees the messages, regardless of what the client believes. */
  get isVisible() {
    return (this.hasFocus || Date.now() < this.glancesUntil) && !this.isCovered && Date.now() < this.leavesAt;
  }

  fire(type, event) {
    if (this.isVisible) for (const one of this.views()) this.noteShown(one);
    for (const one of this.listeners) if (one.type === type) one.listener(event);
  }

  pressKey() {
    this.leavesAt = Date.now() + ATTENTION;
    this.fire('keydown');
  }

  turnWheel() {
    this.leavesAt = Date.now() + ATTENTION;
    this.glancesUntil = Date.now() + GLANCE;
    this.fire('wheel');
  }

  setFocus(hasFocus) {
    if (!hasFocus) this.glancesUntil = 0;
    this.hasFocus = hasFocus;
    this.fire(hasFocus ? 'focus' : 'blur');
  }

  /** @param {object} change puts something in front of the messages */
  cover(change) {
    this.isCovered = true;
    this.dispatch({ type: 'set', change });
  }

  comeBack() {
    if (!this.hasFocus && !this.glancesUntil) this.returnedAt = Date.now();
    const change = { dialog: null, admin: null, panel: null, drawer: false, narrow: false, obscured: false };
    if (this.isCovered) this.dispatch({ type: 'set', change });
    this.isCovered = false;
    this.setFocus(true);
    this.pressKey();
  }

  /** Returns the indexes of the messages that those on the screen link to. */
  links = () =>
    [...this.screens.values()].flatMap(({ lines = [] }) => lines.flatMap((line) => linkedBy(line, this.model)));

  close() {
    this.profile.isClosing = true;
    this.fire('pagehide');
    this.keeper.leave(this.model);
    // If its last requests fail, the closed page would otherwise connect again.
    this.connection.read = () => new Promise(() => {});
    this.copy.follow = () => {};
  }

  /** Returns the conversation and the open thread, each with its pane, its screen and a way to send it messages. */
  views() {
    const model = presented(this.model);
    const main = model.pane;
    const thread = openThread(model);
    const views = [{ chat: chatOf(model, main.chat), pane: main }, ...(thread ? [viewOf(model, thread)] : [])];
    const keyOf = ({ id }) => (id === MAIN ? main.visit : id);
    this.screens = new Map(views.map(({ pane }) => [keyOf(pane), this.screens.get(keyOf(pane)) ?? { top: 0 }]));
    return views.map(({ chat, pane }) => ({
      chat,
      pane,
      screen: this.screens.get(keyOf(pane)),
      tell: (message) => this.dispatch({ pane: pane.id, ...message }, pane.id === MAIN ? undefined : IN_THREAD),
    }));
  }

  paint() {
    for (let round = 0; round < 5 && this.painted !== this.model; round++) {
      this.painted = this.model;
      // The window is narrow only while the drawer is open, and the thread's pane reports its layout.
      if (this.model.narrow && !this.isCovered) this.dispatch({ type: 'set', change: { narrow: false } });
      if (openThread(this.model)?.covers && !this.model.narrow) this.views()[1].tell({ type: 'covers', covers: false });
      for (const view of this.views()) this.place(view);
      const indexes = this.links();
      if (indexes.length) this.dispatch({ type: 'links-shown', indexes });
    }
  }

  /** Positions a screen as Timeline.place does. */
  place(view) {
    const { chat, pane, screen } = view;
    const { lines } = chat;
    const target = pane.jump && screen.jumped !== pane.jump ? lines.findIndex(({ id }) => id === pane.jump.id) : -1;
    let row = topRow(view);
    // A timeline that is waiting for messages doesn't show its former ones.
    if (!lines.length) screen.lines = [];
    if (target >= 0) {
      screen.jumped = pane.jump;
      row = target - ROWS / 2;
    } else if (isWaiting(view)) {
      return;
    } else if (pane.start) {
      const { index, exact } = pane.start;
      const first = lines.findIndex((line) => line.index >= index && (exact || counts(this.model, line)));
      row = first < 0 ? Infinity : first - (exact ? 0 : 1);
    }
    const follows = target < 0 && pane.atEnd && (!pane.jump || screen.jumped === pane.jump);
    const fills = target >= 0 || pane.start || (!screen.filled && lines.length);
    this.show(view, follows ? Infinity : row, { moved: target >= 0 || follows || !!pane.start, started: pane.start });
    if (fills) this.fill(view);
  }

  scroll(view, rows) {
    if (view.pane.start || isWaiting(view)) return;
    const row = topRow(view) + rows;
    this.show(view, row, row + ROWS < view.chat.lines.length ? { atEnd: false } : {});
    this.fill(view);
  }

  show({ chat, pane, screen, tell }, wanted, more) {
    const row = Math.max(0, Math.min(wanted, chat.lines.length - ROWS));
    const formerTop = screen.top;
    const below = chat.lines.find(({ index }) => index > screen.lines?.at(-1)?.index);
    screen.lines = chat.lines.slice(row, row + ROWS);
    screen.top = screen.lines[0]?.index ?? 0;
    // At the end, the rows rarely fit exactly.
    screen.clipped = row > 0 && wanted >= chat.lines.length - ROWS && screen.top % 2 === 1;
    // Paging shows a row on the edge in two parts.
    const edge =
      screen.lines[0] === below ? below : chat.lines[row + ROWS]?.index === formerTop && chat.lines[row + ROWS];
    if (this.isVisible && !more.moved && edge) this.onShown(edge);
    if (this.isVisible) this.noteShown({ chat, pane, screen });
    const shown = { from: screen.top, to: screen.lines.at(-1)?.index ?? 0 };
    tell({
      type: 'scrolled',
      shown,
      clipped: screen.clipped,
      copied: chat.copied,
      ...(chat.live && { atEnd: row + ROWS >= chat.lines.length }),
      ...more,
    });
  }

  /** A stored text may have been edited since, so only the current messages below the offline copy count as shown. */
  noteShown({ chat, pane, screen }) {
    const current = chatOf(this.model, chat.key).lines;
    legible(screen)
      .filter((line) => !chat.copied || current.includes(line))
      .forEach(this.onShown);
    if (showsEnd({ chat, screen })) this.onEnd(chat.lines.at(-1), pane.id !== MAIN);
  }

  fill(view) {
    const { chat, screen, tell } = view;
    if (chat.copied) return;
    screen.filled = true;
    if (topRow(view) + ROWS + 2 > chat.lines.length && !chat.live) tell({ type: 'more', newer: true });
    else if (topRow(view) < 2 && chat.older) tell({ type: 'more' });
  }
}

/** Returns the messages whose words are on a screen. */
export const legible = ({ lines = [], clipped }) => lines.slice(clipped ? 1 : 0);

export const showsEnd = ({ chat, screen }) =>
  chat.live && chat.lines.length > 0 && screen.lines?.at(-1)?.index === chat.lines.at(-1).index;

const topRow = ({ chat, screen }) => chat.lines.filter(({ index }) => index < screen.top).length;

const isWaiting = ({ chat, pane, screen }) =>
  (chat.loading && (pane.start || (pane.jump && screen.jumped !== pane.jump))) || (!chat.lines.length && chat.older);
