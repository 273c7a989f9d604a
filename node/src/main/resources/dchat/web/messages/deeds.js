// @ts-check
/** The actions for a message: a small bar above it, and a key for each action. */

import { Component, h } from '../preact.js';
import { api } from '../api/calls.js';
import { REACTIONS } from '../emoji/emoji.js';
import { quickReactions } from '../emoji/quick-reactions.js';
import { copied } from '../page/input.js';
import { PATHS } from '../page/icons.js';
import { roomKey } from '../state/conversation.js';
import { summaryOf } from '../threads/threads.js';
import { linkTo } from './links.js';
import { isSaved } from './saved.js';
import { clean } from './text.js';

const DISMISSING = ['pointerdown', 'wheel', 'keydown', 'popstate'];

export const ICONS = {
  reply: 'M8 5L3.5 9.5L8 14M4 9.5h7.5c3 0 5 2 5 5.5',
  forward: 'M12 5l4.5 4.5L12 14M16 9.5H8.500c-3 0-5 2-5 5.500',
  thread: PATHS.thread,
  edit: 'M12.5 4.5l3 3L7 16H4v-3zM10.8 6.200l3 3',
  remove: 'M4 6h12M8 6V4h4v2M5.5 6l.7 10.5h7.600L14.5 6',
  report: 'M5 17V3.5h9.5l-2 3.5l2 3.5H5',
  pin: 'M7 3h6M8 3v5l-2.500 3h9L12 8V3M10 11v6',
  link: 'M8.500 11.500a3 3 0 0 0 4.300 0l2.700-2.700a3 3 0 0 0-4.300-4.300l-.9.900M11.500 8.500a3 3 0 0 0-4.300 0l-2.700 2.700a3 3 0 0 0 4.300 4.300l.9-.9',
  copy: 'M7.500 7.500h9v9h-9zM12.500 7.500v-4h-9v9h4',
  save: 'M5.500 3.500h9v13L10 13l-4.500 3.500z',
  remind: 'M10 3a7 7 0 1 0 0 14a7 7 0 0 0 0-14zM10 6v4l3 2',
  unread: 'M3.500 5.500h13v9h-13zM3.500 6l6.500 5l6.500-5',
  more: 'M4.500 10h.01M10 10h.01M15.500 10h.01',
  react: 'M10 3a7 7 0 1 0 0 14a7 7 0 0 0 0-14zM7 11.5c.6 1.3 1.7 2 3 2s2.4-.7 3-2M7.6 8v.1M12.4 8v.1',
};

/**
 * @typedef {object} Deed
 * @prop {string} key     pressed while the message has the focus; empty if there is none
 * @prop {string} label
 * @prop {string} [icon]
 * @prop {string} [emoji]
 * @prop {boolean} [behind]   it is in the menu, not in the bar
 * @prop {boolean} [on]       its icon is filled
 * @prop {() => void} act
 */

/** Returns who may pin in a message's room, once that has been read. @param {import('../state/model.js').Line} line @param {import('../state/model.js').Model} model */
export const pinningOf = (line, model) => line.room && model.data[api.pinning(roomKey(line.room)).path];

/**
 * Returns what the reader may do with a message.
 *
 * @param {import('../state/model.js').Line} line
 * @param {import('../state/model.js').Model} model
 * @returns {Deed[]}
 */
export function deedsFor(line, model, actions) {
  if (line.deleted) return [];
  const { me } = model;
  const own = line.member && line.user === me?.name;
  const writes = me && !actions.archived();
  const posts = model.chats[actions.current()]?.mayPost !== false;
  const pins = !pinningOf(line, model)?.restricted || actions.rules();
  const saved = isSaved(model, line);
  /** A dialog is about this message, even if another conversation is opened meanwhile. @param {string} kind */
  const dialog = (kind) => () => actions.dialog({ kind, line, chat: actions.current() });
  const react = [...new Set([...quickReactions(), ...REACTIONS])].map((emoji) =>
    ({ key: String(REACTIONS.indexOf(emoji) + 1 || ''), label: `React with ${emoji}`, emoji, act: () => actions.react(line, emoji) }));
  const copyLink = async () => {
    const link = linkTo(line.index);
    if (await copied(link)) actions.set({ notice: 'Link copied. It works for everyone who can read this conversation.' });
    else actions.dialog({ kind: 'invited', link });
  };
  const copyText = async () => actions.set({ notice: (await copied(clean(line.text))) ? 'Text copied.' : 'The browser didn’t allow copying.' });
  const save = () => actions.change(api.setSaved(actions.current(), line.id, !saved), api.saved());
  const pin = () => actions.change(api.setPin(actions.current(), line.id, !line.pinned));
  const showReactions = () => actions.dialog({ kind: 'reactions', chat: actions.current(), id: line.id });
  const hasThread = line.thread || summaryOf(model, line).replies;
  const openThread = () => actions.openThread(line.thread ?? line.id, line.thread && line);
  return [
    ...(writes && me.token ? [...react, { key: '+', label: 'Other reactions', icon: 'react', act: dialog('react') }] : []),
    writes && (posts || actions.thread) && { key: 'r', label: 'Reply with a quote', icon: 'reply', behind: !actions.thread, act: () => actions.about('reply', line) },
    !actions.thread && (hasThread || !actions.archived()) && { key: 't', label: hasThread ? 'Open thread' : 'Start a thread', icon: 'thread', act: openThread },
    writes && own && (posts || actions.thread) && { key: 'e', label: 'Edit', icon: 'edit', act: () => actions.about('edit', line) },
    { key: 'c', label: 'Copy text', icon: 'copy', behind: true, act: copyText },
    { key: 'l', label: 'Copy link', icon: 'link', behind: true, act: copyLink },
    me?.token && { key: 'b', label: saved ? 'Remove from Saved' : 'Save for later', icon: 'save', on: saved, behind: true, act: save },
    Object.keys(line.reactions ?? {}).length > 0 && { key: 'w', label: 'Who reacted', icon: 'react', behind: true, act: showReactions },
    me && { key: 'f', label: 'Forward', icon: 'forward', behind: true, act: dialog('forward') },
    me?.token && { key: 'm', label: 'Remind me', icon: 'remind', behind: true, act: dialog('remind') },
    me?.token && { key: 'u', label: 'Mark unread', icon: 'unread', behind: true, act: () => actions.markUnread(actions.current(), line) },
    writes && posts && pins && me.token && { key: 'p', label: line.pinned ? 'Unpin' : 'Pin', icon: 'pin', behind: true, act: pin },
    me && (own || (line.room && actions.rules())) && { key: 'd', label: 'Delete', icon: 'remove', behind: true, act: dialog('delete-message') },
    !own && line.room && me?.token && { key: '!', label: 'Report', icon: 'report', behind: true, act: dialog('report') },
  ].filter(Boolean);
}

/** A tap and a key press are clicks, too. @param {any} event */
export const isMouse = ({ pointerType }) => pointerType === 'mouse' || (pointerType === undefined && matchMedia('(hover: hover)').matches);

/** @param {string} name */
const iconOf = (name, on = false) =>
  h('svg', { viewBox: '0 0 20 20', class: on ? 'icon on' : 'icon', 'aria-hidden': 'true' }, h('path', { d: ICONS[name] }));

/** The header would cut off the bar of a message that begins above the screen. @param {HTMLElement | null} bar */
function keepInView(bar) {
  const list = bar?.closest('.lines');
  if (bar && list) bar.style.marginTop = `${Math.max(0, list.getBoundingClientRect().top - bar.getBoundingClientRect().top)}px`;
}

/** Notes where a bar is on the screen, so that `keep` can put it back after its row has moved. @param {HTMLElement} bar */
export function holdBar(bar) {
  const { top } = bar.getBoundingClientRect();
  const { marginTop } = bar.style;
  return {
    bar,
    keep: () => (bar.style.marginTop = `${parseFloat(bar.style.marginTop) + top - bar.getBoundingClientRect().top}px`),
    release: () => (bar.style.marginTop = marginTop),
  };
}

/** Keeps a menu in its place on the screen while new messages move its row. @param {HTMLElement | null} menu */
function fixInPlace(menu) {
  if (!menu) return;
  const { top, left, height } = menu.getBoundingClientRect();
  Object.assign(menu.style, { position: 'fixed', inset: '0 auto auto 0' });
  // Some browsers position it relative to the pane, because that is a CSS container.
  const origin = menu.getBoundingClientRect();
  menu.style.top = `${Math.max(0, Math.min(top, innerHeight - height)) - origin.top}px`;
  menu.style.left = `${left - origin.left}px`;
}

/** @extends {Component<{deeds: Deed[], refresh: (again: boolean) => void}, {menu: '' | 'up' | 'down'}>} */
export class DeedBar extends Component {
  dismiss = (/** @type {any} */ { target }) => this.state.menu && !target.closest?.('.deeds') && this.setState({ menu: '' });
  /** The window's height when the menu was placed. A lower window may cut it off, while a closing keyboard doesn't. */
  height = 0;
  resized = () => this.state.menu && innerHeight < this.height && this.setState({ menu: '' });

  componentDidMount() {
    this.props.refresh(false);
    addEventListener('resize', this.resized);
    for (const type of DISMISSING) addEventListener(type, this.dismiss, { passive: true });
  }

  componentWillUnmount() {
    for (const type of DISMISSING) removeEventListener(type, this.dismiss);
    removeEventListener('resize', this.resized);
  }

  /** The menu opens to the side that has more room. @param {any} event */
  toggle({ currentTarget }) {
    const list = currentTarget.closest('.lines').getBoundingClientRect();
    const side = currentTarget.getBoundingClientRect().top > list.top + list.height / 2 ? 'up' : 'down';
    if (!this.state.menu) this.props.refresh(true);
    this.height = innerHeight;
    this.setState({ menu: this.state.menu ? '' : side });
  }

  /** @param {DeedBar['props']} props */
  render({ deeds }) {
    const { menu } = this.state;
    const front = deeds.filter(({ emoji, behind }, at) => !behind && (!emoji || at < quickReactions().length));
    const rest = deeds.filter(({ behind }) => behind);
    const close = () => this.setState({ menu: '' });
    return deeds.length > 0 && h('span', { class: 'deeds', ref: keepInView, onKeyDown: (event) => event.key === 'Escape' && close() },
      front.map(({ key, label, icon = '', emoji, act }) =>
        h('button', { key: emoji ?? key, title: key ? `${label} (${key})` : label, 'aria-label': label, 'aria-keyshortcuts': key, onClick: () => { close(); act(); } },
          emoji ?? iconOf(icon))),
      rest.length > 0 && h('button', { title: 'More', 'aria-label': 'More', 'aria-expanded': Boolean(menu), onClick: (event) => this.toggle(event) }, iconOf('more')),
      menu && h('span', { class: `others ${menu}`, ref: fixInPlace, onClick: close }, rest.map(({ key, label, icon = '', on, act }) =>
        h('button', { key, 'aria-label': label, onClick: act }, iconOf(icon, on), label, h('kbd', null, key.toUpperCase())))));
  }
}
