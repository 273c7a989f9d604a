// @ts-check
/** The icons of the header and the sidebar, and the numbers beside them. */

import { h } from '../preact.js';

const LENS = 'M8.5 3a5.5 5.5 0 1 0 0 11a5.5 5.5 0 0 0 0-11zM13 13l4 4';

/** @type {Record<string, string>} */
export const PATHS = {
  thread: 'M3.500 4h13v9.500H9L5.500 16.500v-3h-2zM6.500 7.300h7M6.500 10.200h4.500',
  more: 'M4.500 10h.01M10 10h.01M15.500 10h.01',
  manage: 'M10 2.5l6 2v5c0 4-2.5 6.5-6 8c-3.5-1.5-6-4-6-8v-5z',
  archive: 'M3 4.500h14v3H3zM4.500 7.500V16h11V7.500M8 10.500h4',
  lock: 'M5 9.5h10v7H5zM7 9.5V7a3 3 0 0 1 6 0v2.5',
  muted: 'M3.500 3.500l13 13M6 8.500v4l-1.500 2h10M14 10.500V8a4 4 0 0 0-6.500-3M8.500 16.500a1.600 1.600 0 0 0 3 0',
  bell: 'M6 8a4 4 0 0 1 8 0v4.500l1.500 2h-11l1.500-2zM8.500 16.500a1.600 1.600 0 0 0 3 0',
  star: 'M10 3l2.100 4.600l5 .6l-3.700 3.400l1 4.900L10 14l-4.400 2.500l1-4.900L2.900 8.200l5-.6z',
  saved: 'M5.500 3.500h9v13L10 13l-4.500 3.500z',
  play: 'M7 4.500v11l9-5.500z',
  pause: 'M6 4.500h2v11H6zM12 4.500h2v11h-2z',
  close: 'M5 5l10 10M15 5L5 15',
  download: 'M10 3v10M6 9l4 4l4-4M4 16.500h12',
  zoomIn: `${LENS}M6.300 8.500h4.400M8.500 6.300v4.400`,
  zoomOut: `${LENS}M6.300 8.500h4.400`,
  filter: 'M3.500 5.500h13M6 10h8M8.500 14.500h3',
  read: 'M2 10.500L5.500 14l7-8M10 13l1 1l7-8',
  compass: 'M10 3a7 7 0 1 0 0 14a7 7 0 0 0 0-14zM12.800 7.200l-1.500 4.100l-4.100 1.500l1.500-4.100z',
  info: 'M10 3a7 7 0 1 0 0 14a7 7 0 0 0 0-14zM10 9.500v4M10 6.700v.1',
  previous: 'M12 4.500L6.500 10l5.500 5.500',
  next: 'M8 4.500l5.500 5.500L8 15.500',
  menu: 'M3 5h14M3 10h14M3 15h14',
  pin: 'M7 3h6M8 3v5l-2.500 3h9L12 8V3M10 11v6',
  search: LENS,
  people:
    'M7.5 4a3 3 0 1 0 0 6a3 3 0 0 0 0-6zM2.5 16.5c0-2.8 2.2-4.5 5-4.5s5 1.7 5 4.5M13 4.5a2.6 2.6 0 0 1 0 5M15 12.4c1.6.7 2.5 2.1 2.5 4.1',
  cluster:
    'M10 3.2a2 2 0 1 0 0 4a2 2 0 0 0 0-4zM4.5 12.8a2 2 0 1 0 0 4a2 2 0 0 0 0-4zM15.5 12.8a2 2 0 1 0 0 4a2 2 0 0 0 0-4zM9 7l-3.5 6M11 7l3.5 6M6.8 14.8h6.400',
};

/** @param {string} name */
export const icon = (name) =>
  h('svg', { viewBox: '0 0 20 20', class: 'icon', 'aria-hidden': 'true' }, h('path', { d: PATHS[name] }));

/** @param {string} name of the icon @param {string} label @param {() => unknown} onClick @param {object} [more] attributes */
export const iconButton = (name, label, onClick, more) =>
  h('button', { class: 'quiet', title: label, 'aria-label': label, onClick, ...more }, icon(name));

/** @param {number} number of mentions or direct messages @param {string} [look] */
export const badge = (number, look = 'badge') =>
  number > 0 && h('span', { class: look }, number > 99 ? '99+' : number, h('span', { class: 'unseen' }, ' unread'));
