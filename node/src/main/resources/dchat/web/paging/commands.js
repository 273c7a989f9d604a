// @ts-check
/**
 * Takes pages, and turns paging on and off.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Command } from '../composer/slash.js'
 * @import { Line, Model } from '../state/model.js'
 * @import { Group, Listed, Page } from './pages.js'
 */

import { PEOPLE, isName, shownName } from '../accounts/directory.js';
import { api } from '../api/calls.js';
import { secondsFrom } from '../reminders/times.js';
import { count } from '../rooms/questions.js';
import { summaryOf } from '../state/lines.js';
import { openThread, targetOf } from '../state/panes.js';
import { PAGES, isCalling, isTakeable, ownPages, pageOf, pagingGroups, reloadPages } from './pages.js';

export const DEFAULT_INTERVAL = 300;
const MIN_INTERVAL = 10;
const MAX_INTERVAL = 86_400;
const PAGING = /^@?(\S+)(?:( off)|(?: then[ =](\S+))?(?: every[ =](.+?))?(?: then[ =](\S+))?)$/i;

const MAX_TAKEN_AT_ONCE = 500;
const NO_PAGE = 'No page is calling you.';
export const PASSES = 'Pages pass notification levels, pauses and quiet hours.';

/** @param {number} seconds */
export function intervalWords(seconds) {
  if (seconds % 86_400 === 0) return count(seconds / 86_400, 'day');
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
  return alreadyTaken(model, page);
}

/** @param {Model} model @param {Page} page */
const alreadyTaken = (model, { takenBy }) =>
  `${takenBy ? shownName(model, takenBy) : 'Somebody'} has already taken this page.`;

/** Shows a notice that the next call removes. @param {Actions} actions @param {string} notice */
const answer = (actions, notice) => actions.set({ notice, takenNotice: notice });

/** @param {Model} model @param {Actions} actions @param {Page[]} pages */
export async function take(model, actions, pages) {
  const taken = [];
  for (let from = 0; from < pages.length; from += MAX_TAKEN_AT_ONCE) {
    const ids = pages.slice(from, from + MAX_TAKEN_AT_ONCE).map(({ id }) => id);
    const { ok, data } = await actions.change(api.takePages(ids), api.pages());
    if (!ok) return;
    taken.push(...data.pages);
  }
  answer(actions, takenWords(model, pages.length, taken));
}

/** Takes the listed pages and all older ones. Nobody has seen a newer one, so it must ring. @param {Model} model @param {Actions} actions */
export async function takeAll(model, actions) {
  /** @type {Listed[]} */ const pages = ownPages(model);
  let list = model.data[PAGES];
  while (list?.more) {
    list = (await actions.ask(api.pages(list.pages.at(-1).id))).data;
    pages.push(...(list?.pages ?? []));
  }
  await take(model, actions, pages.filter(isCalling));
  if (!list) actions.set({ problem: 'Older pages couldn’t be read. Type /take all again.' });
}

/** Returns the answer to somebody without a waiting page. It names who has taken their last one. @param {Actions} actions */
async function lateWords(actions) {
  const { data } = await actions.ask(api.pageHistory());
  /** @type {{mine: boolean, state: string, startedAt: string, takenAt?: string, resolvedAt?: string, takenBy?: string}[]} */
  const pages = data?.pages ?? [];
  const endOf = (/** @type {typeof pages[0]} */ page) => Date.parse(page.takenAt ?? page.resolvedAt ?? page.startedAt);
  const ended = pages.filter(({ mine, state }) => mine && state !== 'waiting');
  const taker = ended.sort((a, b) => endOf(b) - endOf(a))[0]?.takenBy;
  const model = actions.model();
  return taker && taker !== model.me?.name ? `${NO_PAGE} ${shownName(model, taker)} has taken the last one.` : NO_PAGE;
}

/**
 * The list may lack pages in rooms that the reader hasn't joined, so it is read first.
 *
 * @param {Actions} actions @param {boolean} all @param {string} over why the page that the reader means can't be taken
 */
async function takeListed(actions, all, over) {
  await actions.read(api.pages());
  const model = actions.model();
  const pages = ownPages(model);
  const { problem, outdated } = model.data[PAGES] ?? {};
  if (!pages.length) answer(actions, over || (problem ?? outdated ?? (await lateWords(actions))));
  else if (all) takeAll(model, actions);
  else if (pages.length === 1 && !over) take(model, actions, pages);
  else actions.set({ panel: 'pages', notice: over || 'Several pages are waiting. Choose one, or type /take all.' });
}

/** Says why a thread has no page to take. Returns an empty text if it is about neither a page nor an alert. @param {Model} model @param {Line} root */
function overWords(model, root) {
  const { page, state } = summaryOf(model, root);
  if (state === 'resolved') return 'This alert is resolved.';
  if (page) return alreadyTaken(model, page);
  const hadPage = [root, ...(openThread(model)?.lines ?? [])].some((line) => line.paged || line.pageNotice);
  return state || hadPage ? 'This thread has no open page.' : '';
}

/** `/take`. @type {Command['run']} */
export function takeCommand(typed, model, actions) {
  if (!model.me?.token) return 'Taking a page needs an account.';
  if (!/^(all)?$/i.test(typed)) return 'Write /take, or /take all.';
  const thread = typed ? null : openThread(model);
  if (thread && !thread.root) return 'This thread isn’t loaded yet.';
  const root = thread?.root;
  const page = root && pageOf(model, root);
  if (page && isTakeable(page)) return void take(model, actions, [page]);
  const last = typed ? undefined : targetOf(model, false);
  // Somebody who has followed a link to a page that is over doesn't mean another one.
  const meant = root ?? (last && last.id === model.pane.jump?.id ? /** @type {Line} */ (last.root ?? last) : undefined);
  const over = meant && !isTakeable(pageOf(model, meant)) ? overWords(model, meant) : '';
  const mayHavePages = !model.data[PEOPLE]?.people || pagingGroups(model).length || reloadPages(model).length;
  return mayHavePages ? void takeListed(actions, Boolean(typed), over) : over || NO_PAGE;
}

/** Runs what follows `/group paging`. Returns why it can't be done. @param {string} typed @param {Actions} actions */
export function groupPaging(typed, actions) {
  const words = typed.split(/\s+/).map((word) => word.replace(/^--/, ''));
  const [, name = '', off, first, interval, then = first] = words.join(' ').match(PAGING) ?? [];
  if (!isName(name)) return 'Write /group paging NAME [every 5m] [then GROUP|none], or /group paging NAME off.';
  const every = interval ? secondsFrom(interval) : undefined;
  if (every !== undefined && !(every >= MIN_INTERVAL && every <= MAX_INTERVAL))
    return 'Choose an interval between 10s and 24h, such as 5m.';
  if (off) changeGroup(actions, api.endPaging(name), `Paging is off for @${name}.`);
  else setPaging(actions, name, { every, then });
  return '';
}

/** @param {Actions} actions @param {import('../api/calls.js').Call} call @param {string} notice */
const changeGroup = (actions, call, notice) =>
  actions.change(call, api.groups()).then(({ ok }) => ok && actions.set({ notice }));

/** A request replaces both settings, so the present ones are read first. @param {Actions} actions @param {string} name @param {{every?: number, then?: string}} typed */
async function setPaging(actions, name, typed) {
  const { ok, data, reason } = await actions.ask(api.groups());
  if (!ok) return actions.set({ problem: reason });
  const { paging } = data.groups.find((/** @type {Group} */ group) => group.name === name.toLowerCase()) ?? {};
  const every = typed.every ?? paging?.every ?? DEFAULT_INTERVAL;
  const then = typed.then?.toLowerCase() === 'none' ? undefined : (typed.then?.replace(/^@/, '') ?? paging?.then);
  const second = then ? `, and calls @${then} too from the third round` : '';
  const repeats = `A mention of @${name} repeats every ${intervalWords(every)} until somebody takes it${second}.`;
  return changeGroup(actions, api.setPaging(name, { every, then }), `${repeats} ${PASSES}`);
}
