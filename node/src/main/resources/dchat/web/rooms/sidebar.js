// @ts-check
/**
 * The reader's conversations. In a list that scrolls, those with a mention or a direct message also have a shortcut at the top.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Chat, Model } from '../state/model.js'
 * @typedef {{model: Model, actions: Actions}} Props
 */

import { titleOf } from '../accounts/directory.js';
import { faceOf, nameTag } from '../accounts/faces.js';
import { AudioPlayer } from '../files/audio-player.js';
import { isMouse } from '../messages/deeds.js';
import { dayWords, spanWords, timeOf } from '../messages/text.js';
import { isPaused, isQuiet } from '../notifications/levels.js';
import { badge, icon, iconButton } from '../page/icons.js';
import { Component, createRef, h } from '../preact.js';
import { nextStop } from '../reading/next-unread.js';
import { isGroup } from '../state/conversation.js';
import { PATIENCE, isBold, isMuted, mentionsInAll, numberOf, showsCluster } from '../state/model.js';
import { chatOfDraft } from '../state/panes.js';
import { keep } from '../storage/storage.js';
import { Scroller } from './scroller.js';
import { FOLDABLE, heldSections, sections } from './sections.js';
import { isLimited } from '../accounts/limited.js';

/** The page is drawn every second, so rows move about two seconds after the pointer has stopped. */
const HOLD = 1500;

/** Holds the order while the pointer moves in the list, or a phone's drawer opens. @extends {Component<Props>} */
export class Sidebar extends Component {
  list = createRef();
  movedAt = 0;
  layout = '';
  holds = false;
  /** @type {ReturnType<typeof sections> | undefined} */ shown;

  /** A finger leaves the list just before its tap arrives. @param {Event} event */
  onPointer = (event) => {
    const ends = event.type === 'keydown' || (event.type === 'pointerleave' && isMouse(event));
    if (ends && this.movedAt) this.forceUpdate();
    this.movedAt = ends ? 0 : Date.now();
  };

  /** People leave the pointer on the list while they type. */
  componentDidMount() {
    addEventListener('keydown', this.onPointer);
  }

  /** The shortcuts' own height doesn't count, so that they can't be their own reason. */
  componentDidUpdate() {
    const { model, actions } = this.props;
    const list = this.list.current;
    if (!list || this.holds) return;
    const top =
      list.querySelector('.for-you')?.getBoundingClientRect().bottom ?? list.children[0].getBoundingClientRect().top;
    const listFits =
      list.children[list.children.length - 1].getBoundingClientRect().bottom - top < list.clientHeight + 0.3;
    if (listFits !== model.listFits) actions.set({ listFits });
  }

  render() {
    const { model } = this.props;
    const layout = String([
      model.me?.name,
      model.started,
      !model.countedAt,
      model.allDirects,
      model.folded,
      model.listFits,
    ]);
    const isHidden = model.narrow && !model.drawer;
    if (isHidden) this.movedAt = Date.now();
    this.holds = !isHidden && Math.abs(Date.now() - this.movedAt) < HOLD && model.started && layout === this.layout;
    this.layout = layout;
    this.shown = this.holds && this.shown ? heldSections(model, this.shown) : sections(model);
    return drawSidebar(this.props, this.shown, this);
  }
}

/** @param {Props} props @param {ReturnType<typeof sections>} shown @param {Sidebar} sidebar */
function drawSidebar({ model, actions }, { calling, hasStarred, starred, directs, rooms, added, omitted }, sidebar) {
  const online = new Map(model.people.connected.map((name) => [name, 'here']));
  for (const name of model.people.idle ?? []) online.set(name, 'idle');
  const member = model.me?.token;
  const stop = model.chats[actions.current()] ?? rooms[0];
  /** @param {Chat[]} chats */
  const list = (chats) =>
    h(
      'ul',
      null,
      chats.map((chat) =>
        h('li', { key: chat.key }, entry({ model, actions }, chat, online, { isTabStop: chat === stop })),
      ),
    );
  const shortcuts = calling.map((chat) => entry({ model, actions }, chat, online, { isShortcut: true }));
  const caption = (/** @type {string} */ title) => h('h2', null, h('span', { class: 'section' }, title));
  /** @param {string} label @param {string} kind @param {import('../preact.js').ComponentChild} sign */
  const opener = (label, kind, sign) =>
    h('button', { class: 'quiet', 'aria-label': label, title: label, onClick: () => actions.dialog({ kind }) }, sign);
  /** @param {string} section @param {string} title @param {...import('../preact.js').ComponentChild} buttons */
  function heading(section, title, ...buttons) {
    const others = model.folded.filter((other) => other !== section);
    const open = !model.folded.includes(section);
    const onClick = () => fold(actions, open ? [...others, section] : others);
    return h(
      'h2',
      null,
      h('button', { class: 'section', 'aria-expanded': open, onClick }, title, icon('next')),
      ...buttons,
    );
  }
  return h(
    'nav',
    {
      'aria-label': 'Conversations',
      inert: model.narrow && !model.drawer,
      tabIndex: model.drawer ? -1 : undefined,
      onKeyDown: moveFocus,
      ref: model.drawer ? rewind : undefined,
    },
    h(Shortcuts, { model, actions }),
    h(
      Scroller,
      { tools: h(UnreadTools, { model, actions }), list: sidebar.list, onPointer: sidebar.onPointer },
      calling.length > 0 && [caption('For you'), h('div', { class: 'for-you' }, shortcuts)],
      hasStarred && [heading('starred', 'Starred'), list(starred)],
      (directs.length > 0 || member) &&
        heading('directs', 'Direct messages', member && opener('New direct message', 'new-direct', '+')),
      list(directs),
      omitted > 0 &&
        h('button', { class: 'further', onClick: () => actions.set({ allDirects: true }) }, `Show ${omitted} more`),
      heading(
        'rooms',
        'Rooms',
        !isLimited(model) && opener('Browse rooms', 'directory', h('small', null, 'Browse')),
        !isLimited(model) && opener('New room', 'new-room', '+'),
      ),
      list(rooms),
      added.length > 0 && [caption('New'), list(added)],
    ),
    h(
      'footer',
      null,
      h(AudioPlayer, { key: member ?? 'guest', actions }),
      h(PauseWords, { model, actions }),
      h(Me, { model, actions }),
      h(ClusterWords, { model, actions }),
    ),
  );
}

/** @param {Actions} actions @param {string[]} folded */
function fold(actions, folded) {
  keep('folded', folded);
  actions.set({ folded });
}

/** @param {Props} props */
function Shortcuts({ model, actions }) {
  /** @param {string} panel @param {string} label @param {string} glyph */
  const tab = (panel, label, glyph, number = 0) =>
    h(
      'button',
      {
        class: `for-${panel}`,
        'aria-pressed': model.panel === panel,
        onClick: () => actions.set({ panel: model.panel === panel ? null : panel, drawer: false }),
      },
      icon(glyph),
      h('span', { class: 'text' }, label),
      badge(number),
    );
  const goTo = () => actions.dialog({ kind: 'switch' });
  return h(
    'header',
    null,
    model.personal
      ? [
          tab('activity', 'Activity', 'bell', mentionsInAll(model)),
          tab('threads', 'Threads', 'thread', model.unreadThreads.length),
          tab('saved', 'Saved', 'saved'),
        ]
      : h('strong', null, 'DChat'),
    h('button', { title: 'Go to a room or person (Ctrl K)', onClick: goTo }, icon('compass'), 'Go to'),
  );
}

/** @param {Props} props */
function UnreadTools({ model, actions }) {
  const hides = FOLDABLE.every((section) => model.folded.includes(section));
  // People press an icon to find out what it does.
  const markAllRead = () => actions.markAllRead({ alwaysAsk: true });
  const disabled = !nextStop(model);
  const next = { title: 'Next unread (Alt Shift ↓)', 'aria-label': 'Next unread', 'data-repeats': true, disabled };
  return [
    model.personal && iconButton('read', 'Mark all read', markAllRead, { title: 'Mark all read (Shift Esc)' }),
    iconButton('filter', 'Show unread only', () => fold(actions, hides ? [] : FOLDABLE), { 'aria-pressed': hides }),
    model.personal && h('button', { class: 'quiet', ...next, onClick: () => actions.nextUnread() }, 'Next'),
  ];
}

/** The conversations are one Tab stop, and the arrows move between them. @param {KeyboardEvent} event */
function moveFocus(event) {
  const nav = /** @type {HTMLElement} */ (event.currentTarget);
  const entries = /** @type {HTMLElement[]} */ ([...nav.querySelectorAll('[data-chat]')]);
  const at = entries.indexOf(/** @type {HTMLElement} */ (event.target));
  const to = { ArrowUp: at - 1, ArrowDown: at + 1, Home: 0, End: entries.length - 1 }[event.key];
  if (at < 0 || to === undefined || event.altKey) return;
  event.preventDefault();
  entries[to]?.focus();
}

/** @param {Chat} chat @param {Map<string, string>} online */
function signOf(chat, online) {
  if (chat.kind === 'room') {
    const title = chat.archived ? 'archived' : chat.private ? 'private' : undefined;
    return h('span', { class: 'hash', title }, chat.archived ? icon('archive') : chat.private ? icon('lock') : '#');
  }
  const presence = online.get(chat.name) ?? 'away';
  return isGroup(chat)
    ? h('span', { class: 'group', title: `${chat.people.length} people and you` }, chat.people.length)
    : h('span', { class: presence, title: presence === 'here' ? 'online' : presence });
}

/** On a phone, the list opens at what needs the reader. @param {HTMLElement | null} nav */
const rewind = (nav) => nav?.querySelector('.lists')?.scrollTo(0, 0);

/** Preact calls this once when an entry becomes the open one, so the reader can still scroll away. @param {HTMLElement | null} button */
function reveal(button) {
  const rows = [...(button?.closest('.lists')?.querySelectorAll('.current') ?? [])];
  if (!rows.some((row) => row.matches(':hover'))) rows[0]?.scrollIntoView({ block: 'nearest' });
}

/** @param {Props} props @param {Chat} chat @param {Map<string, string>} online @param {{isTabStop?: boolean, isShortcut?: boolean}} options */
function entry({ model, actions }, chat, online, { isTabStop, isShortcut }) {
  const muted = isMuted(model, chat);
  const current = chat.key === actions.current() && !model.admin;
  const draft =
    !current &&
    Object.entries(model.drafts).some(
      ([key, { text, files }]) => chatOfDraft(key) === chat.key && (text || files?.length),
    );
  const refused = model.outbox.some((line) => line.chat === chat.key && /rejected|asking/.test(line.state));
  const number = numberOf(model, chat);
  const bold = isBold(model, chat);
  const looks = [muted && 'muted', chat.gone && 'gone', bold && 'unread', chat.joined === false && 'visited'];
  /** @param {string} words */
  const unseen = (words) => h('span', { class: 'unseen' }, words);
  return h(
    'button',
    {
      key: chat.key,
      'data-chat': chat.key,
      class: [...looks, current && 'current'].filter(Boolean).join(' '),
      tabIndex: isTabStop ? 0 : -1,
      'aria-current': current && !isShortcut ? 'page' : undefined,
      'aria-description': bold && !number ? 'unread' : undefined,
      ref: current && !isShortcut && !model.narrow ? reveal : undefined,
      onClick: () => actions.open(chat.key),
    },
    signOf(chat, online),
    h(
      'span',
      { class: 'text', translate: false },
      chat.kind === 'room' ? chat.name : h('bdi', null, titleOf(model, chat)),
    ),
    muted && h('span', { class: 'sign', title: 'Muted' }, icon('muted'), unseen('muted')),
    draft && h('span', { class: 'sign', title: 'Unsent draft' }, '✎'),
    refused && h('span', { class: 'sign alarm', title: 'A message wasn’t sent' }, '!', unseen('not sent')),
    badge(number, 'count call'),
  );
}

/** @param {Props} props */
function PauseWords({ model, actions }) {
  if (!isPaused(model))
    return (
      isQuiet(model) &&
      h('button', { class: 'paused', onClick: () => actions.dialog({ kind: 'quiet' }) }, icon('muted'), 'Quiet hours')
    );
  const day = dayWords(model.pausedUntil, model.now);
  return h(
    'button',
    { class: 'paused', title: 'Notifications are paused', onClick: () => actions.dialog({ kind: 'pause' }) },
    icon('muted'),
    `Paused until ${day === 'Today' ? '' : `${day}, `}${timeOf(model.pausedUntil)}`,
  );
}

/** @param {Props} props */
function Me({ model, actions }) {
  const { me } = model;
  if (!me) return h('button', { class: 'me', onClick: () => actions.dialog({ kind: 'sign-in' }) }, 'Sign in');
  return h(
    'button',
    { class: 'me', onClick: () => actions.dialog({ kind: 'account' }) },
    faceOf(model, me.name, Boolean(me.token), actions),
    nameTag(model, me.name, Boolean(me.token || me.ended)),
    h('small', { class: me.token && 'unseen' }, me.token ? 'signed in' : me.ended ? 'signed out' : 'guest'),
  );
}

/** The connection's state as a dot, with a few words if something is wrong. @param {Props} props */
function ClusterWords({ model, actions }) {
  // There is no stream until somebody signs in.
  if (model.membersOnly && !model.me?.token) return null;
  const { phase, leader, urls, since, stale } = model.link;
  const long = model.now - since > PATIENCE;
  const expert = showsCluster(model);
  const electing = long ? `No leader for ${spanWords(model.now - since)}` : 'Choosing a leader …';
  const words = {
    connecting: 'Connecting …',
    live: stale ? 'Catching up …' : 'Connected',
    electing: expert ? electing : 'Reconnecting …',
    offline: long ? `Offline for ${spanWords(model.now - since)}` : 'Reconnecting …',
  }[phase];
  const label = h('span', { class: phase === 'live' && !stale ? 'unseen' : '' }, words);
  if (!expert) return h('p', { class: `state ${phase}`, title: words }, label);
  if (phase === 'live' && !model.demo && 'atRisk' in model.link) {
    return h('a', { class: 'state electing', href: '#admin/health' }, 'One more failure stops the chat');
  }
  const led = phase === 'live' ? `${leader} leads ${urls.length} ${urls.length === 1 ? 'node' : 'nodes'}. ` : '';
  const open = () => actions.set({ panel: 'cluster', drawer: false });
  return h('button', { class: `state ${phase}`, title: `${led}Show the cluster`, onClick: open }, label);
}
