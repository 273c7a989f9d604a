// @ts-check
/**
 * How pages show: their badge and button, the bar for those who are called, and the list.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Line, Model } from '../state/model.js'
 * @import { Listed, Page } from './pages.js'
 * @typedef {{model: Model, actions: Actions}} Props
 */

import { kindOf, shownName } from '../accounts/directory.js';
import { nameTag } from '../accounts/faces.js';
import { isLimited } from '../accounts/limited.js';
import { api } from '../api/calls.js';
import { dayWords, momentOf, oneLine, timeOf } from '../messages/text.js';
import { Remote } from '../page/forms.js';
import { h } from '../preact.js';
import { chatIn } from '../state/lines.js';
import { roleOf } from '../state/model.js';
import { openThread } from '../state/panes.js';
import { take, takeAll } from './commands.js';
import { PAGES, callingGroups, isCalling, isTakeable, openPages, ownPages, pageOf } from './pages.js';

/** Rows in each part of the panel. It is drawn again for every event. */
const MAX_ROWS = 50;

/** @param {Model} model @param {Page} [page] */
export function pageTag(model, page) {
  if (!page) return null;
  const taker = h('bdi', { translate: false }, page.takenBy && shownName(model, page.takenBy));
  const taken = page.takenBy ? ['Taken by ', taker] : 'Taken';
  const words = { waiting: 'Paging', unanswered: 'Nobody answered', taken }[page.state] ?? 'Page';
  return h('span', { class: `alert-state page-${page.state}` }, words);
}

/** @param {Props} props @param {Page} [page] */
export function takeButton({ model, actions }, page) {
  if (!page || !isTakeable(page) || !model.me?.token || roleOf(model) === 'bot') return null;
  if (isLimited(model) && !ownPages(model).some(({ id }) => id === page.id)) return null;
  return h('button', { key: page.id, class: 'take', onClick: () => take(model, actions, [page]) }, 'I’m on it');
}

/** Stays below a thread's header, because its root scrolls away. @param {Props & {root?: Line | null}} props */
export function ThreadPage({ model, actions, root }) {
  const page = root ? pageOf(model, root) : undefined;
  return page ? h('p', { class: 'thread-page' }, pageTag(model, page), takeButton({ model, actions }, page)) : null;
}

/** @param {Actions} actions @param {Line} message */
const show = (actions, message) => actions.jump(message, message.thread ?? message.id);

/** @param {Model} model @param {Listed[]} own */
const amount = (model, own) => `${own.length}${model.data[PAGES].more ? '+' : ''}`;

/** Can't be dismissed: it goes when somebody takes the pages. @param {Props} props */
export function PageBar({ model, actions }) {
  const pages = ownPages(model);
  if (!pages.length) return null;
  if (pages.length > 1) {
    const list = h('button', { class: 'take', onClick: () => actions.set({ panel: 'pages', admin: null }) }, 'Show');
    return h('p', { class: 'page-bar' }, h('b', null, `${amount(model, pages)} pages are waiting`), list);
  }
  const [page] = pages;
  const { message } = page;
  if (!model.admin && openThread(model)?.id === (message.thread ?? message.id)) return null;
  const words = [
    h('b', null, page.state === 'waiting' ? 'Page in ' : 'Unanswered page in ', chatIn(model, message), ': '),
    h('bdi', null, oneLine(message.text)),
  ];
  return h(
    'p',
    { class: 'page-bar' },
    h('button', { class: 'about', onClick: () => show(actions, message) }, words),
    takeButton({ model, actions }, page),
  );
}

/** @param {Props} props @param {Listed} page */
function row({ model, actions }, page) {
  const { message } = page;
  const { at } = message;
  const item = h(
    'button',
    { class: 'item', onClick: () => show(actions, message) },
    h(
      'span',
      { class: 'where' },
      h('bdi', { translate: false }, chatIn(model, message)),
      h('time', { dateTime: at, title: momentOf(at) }, `${dayWords(at, model.now)}, ${timeOf(at)}`),
    ),
    nameTag(model, message.user, kindOf(model, message)),
    h('span', { class: 'said', dir: 'auto' }, oneLine(message.text)),
  );
  const state = h('p', null, pageTag(model, pageOf(model, message)), takeButton({ model, actions }, page));
  return h('li', { key: page.id }, item, state);
}

/** @param {Props} props */
export function PagesPanel({ model, actions }) {
  if (!model.me?.token) return h('div', { class: 'faint' }, 'Sign in to see pages.');
  const list = (/** @type {Listed[]} */ pages, /** @type {boolean} */ more) => [
    h(
      'ol',
      null,
      pages.slice(0, MAX_ROWS).map((page) => row({ model, actions }, page)),
    ),
    (more || pages.length > MAX_ROWS) && h('p', { class: 'faint' }, 'Older pages appear when these are taken.'),
  ];
  function forOwn(/** @type {{more: boolean}} */ { more }) {
    const own = ownPages(model);
    const all =
      own.length > 1 &&
      h('button', { class: 'take', onClick: () => takeAll(model, actions) }, `Take all ${amount(model, own)}`);
    return [
      h('h3', null, 'For your groups', all),
      own.length ? list(own, more) : h('p', { class: 'faint' }, 'No page is waiting for you.'),
    ];
  }
  function forOthers(/** @type {{more: boolean}} */ { more }) {
    const others = openPages(model, api.allPages().path).filter((page) => !isCalling(page));
    return others.length > 0 && [h('h3', null, 'For other groups'), list(others, more)];
  }
  return h(
    'div',
    { class: 'activity-list page-list' },
    h(Remote, { model, actions, call: api.pages(), show: forOwn }),
    h(Remote, { model, actions, call: api.allPages(), show: forOthers }),
  );
}

/** For the notification settings of people who are on call. @param {{model: Model}} props */
export function OnCallNote({ model }) {
  const names = callingGroups(model).map(({ name }) => `@${name}`);
  if (!names.length) return null;
  return h(
    'p',
    { class: 'on-call' },
    `Pages for ${names.join(', ')} notify you at every level, and during pauses and quiet hours.`,
  );
}
