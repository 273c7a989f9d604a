// @ts-check
/** The page: conversations on the left, the open one in the middle, people or the cluster beside it. */

import { h } from '../preact.js';
import { Composer } from '../composer/composer.js';
import { titleOf } from '../accounts/directory.js';
import { chatOf, conversations, isModerator } from '../state/model.js';
import { nameTag } from '../accounts/faces.js';
import { lazy } from './lazy.js';
import { spanWords } from '../messages/text.js';
import { Timeline } from '../messages/timeline.js';
import { PATIENCE, Trouble } from './trouble.js';
import { MAIN } from '../state/panes.js';
import { conversationOf, isGroup, isNotes } from '../state/conversation.js';

const Dialogs = lazy(() => import('./dialogs.js'), 'Dialogs');

/** @type {Record<string, [string, any]>} */
const PANELS = {
  people: ['People', lazy(() => import('./panels.js'), 'PeoplePanel')],
  search: ['Search', lazy(() => import('./panels.js'), 'SearchPanel')],
  pins: ['Pinned', lazy(() => import('./panels.js'), 'PinsPanel')],
  saved: ['Saved', lazy(() => import('../messages/saved-panel.js'), 'SavedPanel')],
  cluster: ['Cluster', lazy(() => import('../cluster/cluster.js'), 'ClusterPage')],
  manage: ['Manage', lazy(() => import('../moderation/manage.js'), 'ManagePanel')],
};

/** @param {{model: import('../state/model.js').Model, actions: any}} props */
export function App({ model, actions }) {
  const [title, Panel] = PANELS[model.panel ?? ''] ?? [];
  return h('div', { class: `page ${model.drawer ? 'with-drawer' : ''} ${Panel ? 'with-' + model.panel : ''}` },
    h(Conversations, { model, actions }),
    h('div', { class: 'shade', onClick: () => actions.set({ drawer: false }) }),
    h('main', null, Object.values(model.panes).map((pane) => h(Pane, { key: pane.id, model, pane, actions: actions.inPane(pane.id) }))),
    Panel && h('aside', { class: model.panel, 'aria-label': title },
      h('header', null,
        h('h2', null, title),
        h('button', { class: 'quiet', 'aria-label': 'Close', onClick: () => actions.set({ panel: null }) }, '×')),
      h(Panel, { model, actions })),
    model.dialog && h(Dialogs, { model, actions }));
}

function Pane({ model, pane, actions }) {
  const props = { model, pane, actions, chat: chatOf(model, pane.chat) };
  return h('div', { class: 'pane', 'data-pane': pane.id },
    h(Header, props),
    pane.id === MAIN && h(Trouble, props),
    h(Timeline, { ...props, key: pane.visit }),
    h(Composer, props));
}

function Header({ model, actions, chat }) {
  const toggle = (panel, label, glyph) =>
    h('button', {
      class: 'quiet',
      'aria-pressed': String(model.panel === panel),
      title: label,
      onClick: () => actions.set({ panel: model.panel === panel ? null : panel }),
    }, icon(glyph), h('span', { class: 'label' }, label));
  const { name } = chat;
  const notes = isNotes(chat, model.me?.name);
  const about = () => actions.dialog(chat.kind === 'room' ? { kind: 'room', room: name }
    : isGroup(chat) || notes ? { kind: 'group', chat: conversationOf(chat.key) } : { kind: 'person', name, member: true });
  const wanted = model.me?.token && actions.rules() && !chat.archived ? 'Set a topic' : '';
  const words = chat.kind === 'room' ? chat.topic || wanted : `Only ${notes ? 'you' : isGroup(chat) ? `the ${chat.people.length + 1} of you` : 'you two'} can read this.`;
  return h('header', { class: isGroup(chat) ? 'top of-group' : 'top' },
    h('button', { class: 'quiet menu', 'aria-label': 'Conversations', onClick: () => actions.set({ drawer: true }) }, icon('menu')),
    h('h1', null, chat.archived ? icon('archive') : chat.private && icon('lock'), h('bdi', { title: name }, titleOf(model, chat))),
    words ? h('button', { class: 'topic', title: words, onClick: about }, words) : h('span', { class: 'topic' }),
    h('button', { class: 'quiet', title: chat.kind === 'room' ? 'Topic, members, mute, rename, archive, delete' : 'Mute, close', 'aria-label': `About ${chat.key}`, onClick: about }, icon('more')),
    isModerator(model) && toggle('manage', 'Manage', 'manage'),
    toggle('search', 'Search', 'search'),
    toggle('pins', 'Pinned', 'pin'),
    toggle('people', 'People', 'people'),
    toggle('cluster', 'Cluster', 'cluster'));
}

const PATHS = {
  more: 'M4.500 10h.01M10 10h.01M15.500 10h.01',
  manage: 'M10 2.5l6 2v5c0 4-2.5 6.5-6 8c-3.5-1.5-6-4-6-8v-5z',
  archive: 'M3 4.500h14v3H3zM4.500 7.500V16h11V7.500M8 10.500h4',
  lock: 'M5 9.5h10v7H5zM7 9.5V7a3 3 0 0 1 6 0v2.5',
  muted: 'M3.500 3.500l13 13M6 8.500v4l-1.500 2h10M14 10.500V8a4 4 0 0 0-6.500-3M8.500 16.500a1.600 1.600 0 0 0 3 0',
  menu: 'M3 5h14M3 10h14M3 15h14',
  pin: 'M7 3h6M8 3v5l-2.500 3h9L12 8V3M10 11v6',
  search: 'M8.5 3a5.5 5.5 0 1 0 0 11a5.5 5.5 0 0 0 0-11zM13 13l4 4',
  people: 'M7.5 4a3 3 0 1 0 0 6a3 3 0 0 0 0-6zM2.5 16.5c0-2.8 2.2-4.5 5-4.5s5 1.7 5 4.5M13 4.5a2.6 2.6 0 0 1 0 5M15 12.4c1.6.7 2.5 2.1 2.5 4.1',
  cluster: 'M10 3.2a2 2 0 1 0 0 4a2 2 0 0 0 0-4zM4.5 12.8a2 2 0 1 0 0 4a2 2 0 0 0 0-4zM15.5 12.8a2 2 0 1 0 0 4a2 2 0 0 0 0-4zM9 7l-3.5 6M11 7l3.5 6M6.8 14.8h6.400',
};

const icon = (name) =>
  h('svg', { viewBox: '0 0 20 20', class: 'icon', 'aria-hidden': 'true' }, h('path', { d: PATHS[name] }));

function Conversations({ model, actions }) {
  const { rooms, directs } = conversations(model);
  const online = new Set(model.people.connected);
  return h('nav', { 'aria-label': 'Conversations' },
    h('header', null,
      h('strong', null, 'DChat'),
      h('button', { class: 'jump', onClick: () => actions.dialog({ kind: 'switch' }) }, 'Go to …', h('kbd', null, 'Ctrl K'))),
    h('div', { class: 'lists' },
      h('h2', null, h('span', null, 'Rooms'),
        h('button', { class: 'quiet', 'aria-label': 'Archived rooms', title: 'Archived rooms', onClick: () => actions.dialog({ kind: 'archived-rooms' }) }, icon('archive')),
        h('button', { class: 'quiet', 'aria-label': 'New room', title: 'New room', onClick: () => actions.dialog({ kind: 'new-room' }) }, '+')),
      h('ul', null, rooms.map((chat) => entry(chat, model, actions, roomSign(chat)))),
      (directs.length > 0 || model.me?.token) && h('h2', null, h('span', null, 'Direct messages'),
        model.me?.token && h('button', { class: 'quiet', 'aria-label': 'New direct message', title: 'New direct message', onClick: () => actions.dialog({ kind: 'new-direct' }) }, '+')),
      h('ul', null, directs.map((chat) => entry(chat, model, actions, directSign(chat, online))))),
    h('footer', null,
      model.me
        ? h('button', { class: 'me', onClick: () => actions.dialog({ kind: 'account' }) },
            nameTag(model, model.me.name, Boolean(model.me.token || model.me.ended)),
            h('small', null, model.me.token ? 'signed in' : model.me.ended ? 'signed out' : 'guest'))
        : h('button', { class: 'me', onClick: () => actions.dialog({ kind: 'sign-in' }) }, 'Sign in'),
      h(ClusterWords, { model, actions })));
}

/** @param {import('../state/model.js').Chat} room */
const roomSign = ({ archived, private: closed }) =>
  h('span', { class: 'hash', title: archived ? 'archived' : closed ? 'private' : undefined }, archived ? icon('archive') : closed ? icon('lock') : '#');

const directSign = (chat, online) =>
  isGroup(chat)
    ? h('span', { class: 'group', title: `${chat.people.length} people and you` }, chat.people.length)
    : h('span', { class: online.has(chat.name) ? 'here' : 'away', title: online.has(chat.name) ? 'online' : 'away' });

/** Preact calls this once when an entry becomes the open one, so the reader can still scroll away. @param {HTMLElement | null} button */
const reveal = (button) => button?.scrollIntoView({ block: 'nearest' });

function entry(chat, model, actions, sign) {
  const muted = model.muted[chat.key];
  const current = chat.key === actions.current();
  const calls = !muted && (chat.mention || chat.kind === 'direct');
  const unread = chat.unread > 0 && { class: calls ? 'count call' : 'count' };
  const { text, files } = model.drafts[chat.key] ?? {};
  const draft = (text || files?.length) && !current;
  const refused = model.outbox.some((line) => line.chat === chat.key && line.state === 'rejected');
  return h('li', { key: chat.key },
    h('button', {
      class: [muted && 'muted', chat.gone && 'gone', !muted && chat.unread > 0 && 'unread'].filter(Boolean).join(' '),
      'aria-current': current ? 'page' : undefined,
      ref: current ? reveal : undefined,
      onClick: () => actions.open(chat.key),
    },
      sign, h('span', { class: 'text' }, chat.kind === 'room' ? chat.name : h('bdi', null, titleOf(model, chat))),
      muted && h('span', { class: 'sign', title: 'Muted' }, icon('muted'), h('span', { class: 'unseen' }, 'muted')),
      draft && h('span', { class: 'sign', title: 'Unsent draft' }, '✎'),
      refused && h('span', { class: 'sign alarm', title: 'A message wasn’t sent' }, '!', h('span', { class: 'unseen' }, 'not sent')),
      unread && h('span', unread, chat.unread > 99 ? '99+' : chat.unread, h('span', { class: 'unseen' }, ' unread'))));
}

/** The cluster's state in a few words, always in the same place. */
function ClusterWords({ model, actions }) {
  const { phase, leader, urls, since } = model.link;
  const long = model.now - since > PATIENCE;
  const words = {
    connecting: 'Connecting …',
    live: 'Connected',
    electing: long ? `No leader for ${spanWords(model.now - since)}` : 'Choosing a leader …',
    offline: long ? `Offline for ${spanWords(model.now - since)}` : 'Looking for a node …',
  }[phase];
  const title = phase === 'live' ? `${leader} leads ${urls.length} ${urls.length === 1 ? 'node' : 'nodes'}. Show the cluster` : 'Show the cluster';
  return h('button', { class: `state ${phase}`, title, onClick: () => actions.set({ panel: 'cluster', drawer: false }) }, words);
}
