// @ts-check
/** The page: conversations on the left, the open one in the middle, people or the cluster beside it. */

import { h } from '../preact.js';
import { Composer } from '../composer/composer.js';
import { AudioPlayer } from '../files/audio-player.js';
import { titleOf } from '../accounts/directory.js';
import { calls, chatOf, hasUnread, isModerator, mentionsInAll, showsCluster } from '../state/model.js';
import { badge, icon } from '../page/icons.js';
import { Dialogs } from './dialogs.js';
import { Admin } from '../admin/admin.js';
import { reportsBadge } from '../admin/reports.js';
import { ThreadPane } from '../threads/thread-pane.js';
import { ActivityPanel } from '../activity/activity-panel.js';
import { ThreadsPanel } from '../threads/threads-panel.js';
import { PeoplePanel, PinsPanel } from './panels.js';
import { SearchPanel } from '../search/search-panel.js';
import { SavedPanel } from '../messages/saved-panel.js';
import { ClusterPage } from '../cluster/cluster.js';
import { EmailOffer } from '../notifications/email.js';
import { NotificationOffer } from '../notifications/offer.js';
import { PagesPanel } from '../paging/views.js';
import { Sidebar } from '../rooms/sidebar.js';
import { DemoBar, DemoWelcome } from '../page/demo.js';
import { JoinBar, Newcomer } from '../page/welcome.js';
import { Timeline } from '../messages/timeline.js';
import { Trouble } from '../page/trouble.js';
import { coverOf } from '../page/covers.js';
import { openThread } from '../state/panes.js';
import { conversationOf, isGroup, isNotes } from '../state/conversation.js';

/** @type {Record<string, [string, any]>} */
const PANELS = {
  activity: ['Activity', ActivityPanel],
  threads: ['Threads', ThreadsPanel],
  pages: ['Pages', PagesPanel],
  people: ['People', PeoplePanel],
  search: ['Search', SearchPanel],
  pins: ['Pinned', PinsPanel],
  saved: ['Saved', SavedPanel],
  cluster: ['Cluster', ClusterPage],
};

let isPressedBeside = false;

/** @param {{model: import('../state/model.js').Model, actions: any}} props */
export function App({ model, actions }) {
  const [title, Panel] = PANELS[model.panel ?? ''] ?? [];
  const cover = coverOf(model);
  // A click on the inert conversation arrives at the page. So does the end of a selection that began in the panel.
  const onPointerDown = (/** @type {Event} */ event) => (isPressedBeside = event.target === event.currentTarget);
  const onClick = (/** @type {Event} */ event) => cover === 'aside' && isPressedBeside && event.target === event.currentTarget && actions.set({ panel: null });
  return [h(DemoBar, { model, actions }), h('div', { class: `page ${model.drawer ? 'with-drawer' : ''} ${Panel ? 'with-' + model.panel : ''}`, onPointerDown, onClick },
    h(Sidebar, { model, actions }),
    cover === 'nav' && h('button', { class: 'shade', 'aria-label': 'Hide the list', onClick: () => actions.set({ drawer: false }) }),
    h('main', { inert: Boolean(cover) },
      h(Pane, { model, pane: model.pane, actions }),
      h(Beside, { model, actions, thread: openThread(model) })),
    model.admin && h(Admin, { key: model.me?.token, model, actions }),
    Panel && h('aside', { class: model.panel, 'aria-label': title, tabIndex: -1, inert: cover === 'nav' },
      h('header', null,
        h('h2', null, title),
        h('button', { class: 'quiet', 'aria-label': 'Close', onClick: () => actions.set({ panel: null }) }, '×')),
      h(Trouble, { model, actions, inPanel: true }),
      h(Panel, { model, actions })),
    model.dialog && h(Dialogs, { model, actions }))];
}

/** Always there, so that a thread leaves the page only after the timeline has noted its position. */
const Beside = (props) => props.thread && h(ThreadPane, { ...props, key: props.thread.id });

function Pane({ model, pane, actions }) {
  const props = { model, pane, actions, chat: chatOf(model, pane.chat) };
  return h('div', { class: 'pane', 'data-pane': pane.id },
    h(Header, props),
    !pane.thread?.covers && !model.admin && h(Trouble, props),
    h(Newcomer, props),
    !model.demo?.guide && h(NotificationOffer, props),
    h(EmailOffer, props),
    h(Timeline, { ...props, key: pane.visit }),
    h(JoinBar, props),
    h(model.demo?.joining && !model.me ? DemoWelcome : Composer, props));
}

function Header({ model, actions, chat }) {
  const toggle = (panel, label, glyph, number = 0) =>
    h('button', {
      class: `quiet tool for-${panel}`,
      'aria-pressed': String(model.panel === panel),
      title: label,
      onClick: () => actions.set({ panel: model.panel === panel ? null : panel }),
    }, icon(glyph), h('span', { class: 'label' }, label), badge(number));
  const { name } = chat;
  const notes = isNotes(chat, model.me?.name);
  const about = () => actions.dialog(chat.kind === 'room' ? { kind: 'room', room: name }
    : isGroup(chat) || notes ? { kind: 'group', chat: conversationOf(chat.key) } : { kind: 'person', name, member: true });
  const wanted = model.me?.token && actions.rules() && !chat.archived ? 'Set a topic' : '';
  const words = chat.kind === 'room' ? chat.topic || wanted : `Only ${notes ? 'you' : isGroup(chat) ? `the ${chat.people.length + 1} of you` : 'you two'} can read this.`;
  const administer = () => actions.set({ admin: 'admin', panel: null });
  const more = () => actions.dialog({ kind: 'menu', title: titleOf(model, chat), items: [
    ['info', 'About', about],
    ['pin', 'Pinned', () => actions.set({ panel: 'pins' })],
    ['people', 'People', () => actions.set({ panel: 'people' })],
    isModerator(model) && ['manage', ['Admin', reportsBadge(model, actions)], administer],
    showsCluster(model) && ['cluster', 'Cluster', () => actions.set({ panel: 'cluster' })],
  ].filter(Boolean) });
  return h('header', { class: 'top' },
    h('button', { class: 'quiet menu', 'aria-label': 'Conversations', 'aria-description': calls(model) ? `${calls(model)} unread` : undefined, onClick: () => actions.set({ drawer: true }) },
      icon('menu'), badge(calls(model)) || (hasUnread(model) && h('span', { class: 'badge dot' }))),
    h('h1', null, chat.archived ? icon('archive') : chat.private && icon('lock'), h('bdi', { title: name, translate: false }, titleOf(model, chat))),
    model.personal && !chat.archived && !chat.gone && h('button', {
      class: 'quiet star', title: 'Star', 'aria-label': 'Star this conversation', 'aria-pressed': String(Boolean(chat.starred)),
      onClick: () => actions.dispatch({ type: 'star', chat: chat.key, starred: !chat.starred }),
    }, icon('star')),
    words ? h('button', { class: 'topic', title: words, onClick: about }, words) : h('span', { class: 'topic' }),
    model.narrow && h(AudioPlayer, { compact: true, actions }),
    // The role may arrive late. This button then moves only what is to its left.
    isModerator(model) && h('button', { class: 'quiet tool', title: 'Administration', onClick: administer }, icon('manage'), h('span', { class: 'label' }, 'Admin'), !model.narrow && reportsBadge(model, actions)),
    h('button', { class: 'quiet tool', title: chat.kind === 'room' ? 'Topic, members, notifications, leave, rename, archive' : 'Star, notifications, leave', 'aria-label': `About ${chat.key}`, onClick: about }, icon('info'), h('span', { class: 'label' }, 'About')),
    toggle('search', 'Search', 'search'),
    toggle('pins', 'Pinned', 'pin'),
    toggle('people', 'People', 'people'),
    model.personal && toggle('activity', 'Activity', 'bell', mentionsInAll(model)),
    showsCluster(model) && toggle('cluster', 'Cluster', 'cluster'),
    model.narrow && h('button', { class: 'quiet', title: 'Menu', 'aria-label': 'Menu', onClick: more }, icon('more'), isModerator(model) && reportsBadge(model, actions)));
}
