// @ts-check
/**
 * Takes pages, and turns paging on and off.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Command } from '../composer/slash.js'
 * @import { Model } from '../state/model.js'
 * @import { Page } from './pages.js'
 */

import { PEOPLE, isName, shownName } from '../accounts/directory.js';
import { api } from '../api/calls.js';
import { secondsFrom } from '../reminders/times.js';
import { count } from '../rooms/questions.js';
import { chatIn } from '../state/lines.js';
import { openThread, targetOf } from '../state/panes.js';
import { isTakeable, openPages, pageOf, pagingGroups, reloadPages } from './pages.js';

export const DEFAULT_INTERVAL = 300;
const MIN_INTERVAL = 10;
const MAX_INTERVAL = 86_400;
const PAGING = /^(\S+)(?:( off)|(?: then[ =]@?(\S+))?(?: every[ =](.+?))?(?: then[ =]@?(\S+))?)$/i;

const NO_PAGE = 'No page is waiting for you.';
export const PASSES = 'Pages pass notification levels, pauses and quiet hours.';

/** @param {number} seconds */
export function intervalWords(seconds) {
  if (seconds % 3600 === 0) return count(seconds / 3600, 'hour');
  return seconds % 60 === 0 ? count(seconds / 60, 'minute') : count(seconds, 'second');
}

/** Returns what a request to take some pages has achieved. @param {Model} model @param {number} asked @param {Page[]} pages */
export function takenWords(model, asked, pages) {
  const own = pages.filter(({ takenBy }) => takenBy === model.me?.name).length;
  if (asked > 1) return `You have taken ${own < asked ? `${own} of ` : ''}${asked} pages.`;
  const [page] = pages;
  if (own) return 'You have taken the page.';
  if (!page) return 'This page is already over.';
  if (isTakeable(page)) return 'You can’t take this page.';
  return `${page.takenBy ? shownName(model, page.takenBy) : 'Somebody'} has already taken this page.`;
}

/** @param {Model} model @param {Actions} actions @param {Page[]} pages */
export async function take(model, actions, pages) {
  const { ok, data } = await actions.change(api.takePages(pages.map(({ id }) => id)), api.pages());
  if (!ok) return;
  const notice = takenWords(model, pages.length, data.pages);
  actions.set({ notice, takenNotice: notice });
}

/** The list may lack pages in rooms that the reader hasn't joined, so it is read first. @param {Actions} actions @param {boolean} all */
async function takeListed(actions, all) {
  const { chat } = actions.model().pane;
  await actions.read(api.pages());
  const model = actions.model();
  // Other teams' pages count only in the open room, and don't win over the reader's own elsewhere.
  const here = openPages(model).filter(({ message }) => !all && chatIn(model, message) === chat);
  const pages = here.some(({ mine }) => mine)
    ? here
    : openPages(model).filter((page) => page.mine || here.includes(page));
  if (!pages.length) actions.set({ notice: model.data[api.pages().path]?.problem ?? NO_PAGE });
  else if (all || pages.length === 1) take(model, actions, pages);
  else actions.set({ panel: 'pages', notice: 'Several pages are waiting. Choose one, or type /take all.' });
}

/** `/take`. @type {Command['run']} */
export function takeCommand(typed, model, actions) {
  if (!model.me?.token) return 'Taking a page needs an account.';
  if (!/^(all)?$/i.test(typed)) return 'Write /take, or /take all.';
  const last = targetOf(model, false);
  const highlighted = !actions.thread && last?.id === model.pane.jump?.id ? last : undefined;
  if (!typed && (highlighted || openThread(model))) {
    const chosen = highlighted ?? openThread(model)?.root;
    const page = chosen ? pageOf(model, chosen) : undefined;
    const place = highlighted ? 'The highlighted message' : 'The open thread';
    if (page && isTakeable(page)) return void take(model, actions, [page]);
    return `${place} has no open page. /pages lists the open ones.`;
  }
  const mayHavePages = !model.data[PEOPLE]?.people || pagingGroups(model).length || reloadPages(model).length;
  return mayHavePages ? void takeListed(actions, Boolean(typed)) : NO_PAGE;
}

/** Runs what follows `/group paging`. Returns why it can't be done. @param {string} typed @param {Actions} actions */
export function groupPaging(typed, actions) {
  const words = typed.split(/\s+/).map((word) => word.replace(/^(@|--)/, ''));
  const [, name = '', off, first, interval, then = first] = words.join(' ').match(PAGING) ?? [];
  if (!isName(name)) return 'Write /group paging NAME [every 5m] [then GROUP], or /group paging NAME off.';
  const every = interval ? secondsFrom(interval) : DEFAULT_INTERVAL;
  if (!(every >= MIN_INTERVAL && every <= MAX_INTERVAL)) return 'Choose an interval between 10s and 24h, such as 5m.';
  const second = then ? `, and calls @${then} too from the third round` : '';
  const repeats = `A mention of @${name} repeats every ${intervalWords(every)} until somebody takes it${second}.`;
  const notice = off ? `Paging is off for @${name}.` : `${repeats} ${PASSES}`;
  const call = off ? api.endPaging(name) : api.setPaging(name, { every, then });
  actions.change(call, api.groups()).then(({ ok }) => ok && actions.set({ notice }));
  return '';
}
