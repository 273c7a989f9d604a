// @ts-check
/**
 * Takes pages, and turns paging on and off.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Command } from '../composer/slash.js'
 * @import { Model } from '../state/model.js'
 * @import { Page } from './pages.js'
 */

import { isName, shownName } from '../accounts/directory.js';
import { api } from '../api/calls.js';
import { count } from '../rooms/questions.js';
import { chatIn } from '../state/lines.js';
import { openThread, targetOf } from '../state/panes.js';
import { TAKEN, isTakeable, openPages, pageOf, reloadPages } from './pages.js';

/** @type {Record<string, number>} */ const SECONDS = { s: 1, m: 60, h: 3600 };
export const DEFAULT_INTERVAL = 300;
const MIN_INTERVAL = 10;
const MAX_INTERVAL = 86_400;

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
  if (asked > 1) return `${TAKEN} ${own < asked ? `${own} of ` : ''}${asked} pages.`;
  const [page] = pages;
  if (own) return `${TAKEN} the page.`;
  if (!page) return 'This page is already over.';
  if (isTakeable(page)) return 'You can’t take this page.';
  return `${page.takenBy ? shownName(model, page.takenBy) : 'Somebody'} has already taken this page.`;
}

/** @param {Model} model @param {Actions} actions @param {Page[]} pages */
export async function take(model, actions, pages) {
  const { ok, data } = await actions.change(api.takePages(pages.map(({ id }) => id)), api.pages());
  if (ok) actions.set({ notice: takenWords(model, pages.length, data.pages) });
}

/** Returns the pages that /take may mean. Other teams' pages count only in the open room. @param {Model} model @param {boolean} all */
export function candidates(model, all) {
  const here = openPages(model).filter(({ message }) => chatIn(model, message) === model.pane.chat);
  return here.length && !all ? here : openPages(model).filter(({ mine }) => mine);
}

/** The list may lack pages in rooms that the reader hasn't joined, so it is read first. @param {Actions} actions @param {boolean} all */
async function takeListed(actions, all) {
  const { chat } = actions.model().pane;
  await actions.read(api.pages());
  const model = actions.model();
  const pages = candidates({ ...model, pane: { ...model.pane, chat } }, all);
  if (!pages.length) actions.set({ notice: model.data[api.pages().path]?.problem ?? NO_PAGE });
  else if (all || pages.length === 1) take(model, actions, pages);
  else actions.set({ panel: 'pages', notice: 'Several pages are waiting. Choose one, or type /take all.' });
}

/** `/take`. @type {Command['run']} */
export function takeCommand(typed, model, actions) {
  if (!model.me?.token) return 'Taking a page needs an account.';
  if (!/^(all)?$/i.test(typed)) return 'Write /take, or /take all.';
  const target = actions.thread ? openThread(model)?.root : targetOf(model, false);
  const isChosen = !typed && target && (actions.thread || target.id === model.pane.jump?.id);
  const page = isChosen ? pageOf(model, target) : undefined;
  if (page && (actions.thread || isTakeable(page))) return void take(model, actions, [page]);
  if (actions.thread && !typed) return 'No page is waiting in this thread.';
  return reloadPages(model).length ? void takeListed(actions, Boolean(typed)) : NO_PAGE;
}

/** @param {string} name @param {{every: number, then?: string}} paging */
export const pagingWords = (name, { every, then }) =>
  `A mention of @${name} repeats every ${intervalWords(every)} until somebody takes it${then ? `, and calls @${then} too from the third round` : ''}.`;

/** Runs what follows `/group paging`. Returns why it can't be done. @param {string} typed @param {Actions} actions */
export function groupPaging(typed, actions) {
  const [name, ...words] = typed.split(/\s+/).map((word) => word.replace(/^@/, ''));
  const options = `${words.join(' ')} `;
  const isOff = /^(--)?off $/i.test(options);
  const isValid = isOff || !words.length || /^((--)?(every \d+[smh]|then [\w.-]+) )+$/i.test(options);
  if (!isName(name) || !isValid) return 'Write /group paging NAME [every 5m] [then GROUP], or /group paging NAME off.';
  const [, number, unit] = options.match(/every (\d+)([smh]) /i) ?? [];
  const every = number ? Number(number) * SECONDS[unit.toLowerCase()] : DEFAULT_INTERVAL;
  if (every < MIN_INTERVAL || every > MAX_INTERVAL) return 'Choose an interval between 10s and 24h.';
  const paging = { every, then: options.match(/(?:^| |--)then (\S+)/i)?.[1] };
  const notice = isOff ? `Paging is off for @${name}.` : `${pagingWords(name, paging)} ${PASSES}`;
  const call = isOff ? api.endPaging(name) : api.setPaging(name, paging);
  actions.change(call, api.groups()).then(({ ok }) => ok && actions.set({ notice }));
  return '';
}
