// @ts-check
/** The actions for a message: a small bar above it, and a key for each action. */

import { REACTIONS } from '../emoji/emoji.js';
import { h } from '../preact.js';
import { api } from '../api/calls.js';

const IN_BAR = 3;

export const ICONS = {
  reply: 'M8 5L3.5 9.5L8 14M4 9.5h7.5c3 0 5 2 5 5.5',
  edit: 'M12.5 4.5l3 3L7 16H4v-3zM10.8 6.200l3 3',
  remove: 'M4 6h12M8 6V4h4v2M5.5 6l.7 10.5h7.600L14.5 6',
  report: 'M5 17V3.5h9.5l-2 3.5l2 3.5H5',
  pin: 'M7 3h6M8 3v5l-2.500 3h9L12 8V3M10 11v6',
  react: 'M10 3a7 7 0 1 0 0 14a7 7 0 0 0 0-14zM7 11.5c.6 1.3 1.7 2 3 2s2.4-.7 3-2M7.6 8v.1M12.4 8v.1',
};

/**
 * @typedef {object} Deed
 * @prop {string} key     pressed while the message has the focus
 * @prop {string} label
 * @prop {string} [icon]
 * @prop {string} [emoji]
 * @prop {() => void} act
 */

/**
 * Returns what the reader may do with a message.
 *
 * @param {import('../state/model.js').Line} line
 * @param {import('../state/model.js').Me | null | undefined} me
 * @returns {Deed[]}
 */
export function deedsFor(line, me, actions) {
  if (!me || line.deleted) return [];
  const own = line.member && line.user === me.name;
  /** A dialog is about this message, even if another conversation is opened meanwhile. @param {string} kind */
  const dialog = (kind) => () => actions.dialog({ kind, line, chat: actions.current() });
  const react = REACTIONS.map((emoji, index) =>
    ({ key: String(index + 1), label: `React with ${emoji}`, emoji, act: () => actions.react(line, emoji) }));
  const all = [
    ...(me.token ? [...react, { key: '+', label: 'Other reactions', icon: 'react', act: dialog('react') }] : []),
    { key: 'r', label: 'Reply', icon: 'reply', act: () => actions.about('reply', line) },
    own && { key: 'e', label: 'Edit', icon: 'edit', act: () => actions.about('edit', line) },
    me.token && {
      key: 'p',
      label: line.pinned ? 'Unpin' : 'Pin',
      icon: 'pin',
      act: () => actions.change(api.setPin(actions.current(), line.id, !line.pinned)),
    },
    (own || (line.room && actions.rules())) &&
      { key: 'd', label: 'Delete', icon: 'remove', act: dialog('delete-message') },
    !own && line.room && me.token && { key: '!', label: 'Report', icon: 'report', act: dialog('report') },
  ].filter(Boolean);
  return actions.archived() ? all.filter(({ icon }) => icon === 'remove' || icon === 'report') : all;
}

/** A tap and a key press are clicks, too. @param {any} event */
export const isMouse = ({ pointerType }) => pointerType === 'mouse' || (pointerType === undefined && matchMedia('(hover: hover)').matches);

/** @param {Deed[]} deeds */
export const DeedBar = (deeds) =>
  deeds.length > 0 && h('span', { class: 'deeds' },
    deeds.filter(({ emoji }) => !emoji || REACTIONS.indexOf(emoji) < IN_BAR).map(({ key, label, icon, emoji, act }) =>
      h('button', { key, title: `${label} (${key})`, 'aria-label': label, onClick: act },
        emoji ?? h('svg', { viewBox: '0 0 20 20', class: 'icon', 'aria-hidden': 'true' }, h('path', { d: ICONS[icon] })))));
