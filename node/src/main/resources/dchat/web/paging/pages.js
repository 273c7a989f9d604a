// @ts-check
/**
 * Which groups page, and which pages wait for somebody to take them. Pure.
 *
 * @typedef {{id: number, state: 'waiting' | 'taken' | 'unanswered', takenBy?: string}} Page
 * @typedef {Page & {mine: boolean, called: boolean, message: Line}} Listed   mine: it is for one of the reader's groups; called: it is their turn
 * @typedef {{name: string, members: string[], paging?: {every: number, then?: string}}} Group
 * @import { Line, Model } from '../state/model.js'
 * @import { Command } from '../app/update.js'
 */

import { PEOPLE } from '../accounts/directory.js';
import { api } from '../api/calls.js';
import { chatIn, summaryOf } from '../state/lines.js';

export const GROUPS = api.groups().path;
export const PAGES = api.pages().path;

/** Many alerts may fire at once, so requests wait. A long list waits longer, by some milliseconds for each page. */
const PAUSE = 300;
const PAUSE_PER_PAGE = 10;
/** For pages that don't call the reader. */
const CALM_PAUSE = 2500;

/** The list of people says whether any group pages. @param {Model} model */
export const hasPaging = (model) => Boolean(model.me?.token && model.data[PEOPLE]?.paging);

/** @param {Model} model @returns {Group[]} */
const groupsOf = (model) => model.data[GROUPS]?.groups ?? [];

/** @param {Model} model */
export const pagingGroups = (model) => groupsOf(model).filter(({ paging }) => paging);

/** Returns the groups whose pages reach the reader, at once or from the third round. @param {Model} model */
export function callingGroups(model) {
  const own = groupsOf(model).filter(({ members }) => members.includes(model.me?.name ?? ''));
  return pagingGroups(model).filter((group) => own.some((one) => one === group || one.name === group.paging?.then));
}

/** @param {Page} [page] */
export const isTakeable = (page) => page?.state === 'waiting' || page?.state === 'unanswered';

/** Returns the present page of the thread that a message begins or replies to. @param {Model} model @param {Line} line */
export function pageOf(model, line) {
  const { page, replies } = summaryOf(model, line.root ?? line);
  // A deleted root without replies takes no notice, so no event says that its page has ended.
  return replies || (line.root ? line.root.text !== undefined : !line.deleted) ? page : undefined;
}

/** @param {Model} model @returns {Listed[]} */
const listed = (model, path = PAGES) => model.data[path]?.pages ?? [];

/** Returns whether events have left a page open. @param {Model} model @param {{id: number, message: Line}} entry */
function isStillOpen(model, { id, message }) {
  const page = pageOf(model, message);
  const chat = model.chats[chatIn(model, message)];
  return page?.id === id && isTakeable(page) && !chat?.gone && !chat?.archived;
}

/** Returns a node's list without the pages that have ended since. @param {Model} model */
export const openPages = (model, path = PAGES) => listed(model, path).filter((entry) => isStillOpen(model, entry));

/** @param {Listed} page */
export const isCalling = ({ called }) => called;

/** @param {Model} model */
export const ownPages = (model) => openPages(model).filter(isCalling);

/** Returns the lists to read after a change. Only the panel shows other groups' pages. @param {Model} model */
export const pageReads = (model, calm = false) => [
  { call: api.pages(), pause: (calm ? CALM_PAUSE : PAUSE) + PAUSE_PER_PAGE * listed(model).length },
  ...(model.panel === 'pages' ? [{ call: api.allPages(), pause: CALM_PAUSE }] : []),
];

/**
 * Returns whether a page is known to have ended. A push may be ahead of the list.
 *
 * @param {Model} model @param {number} id @param {number} calledAt the index of its last call
 */
export function isOver(model, id, calledAt) {
  const entry = listed(model).find((page) => page.id === id);
  if (entry) return !isStillOpen(model, entry);
  const { asOf = 0, more = false } = model.data[PAGES] ?? {};
  if (asOf >= calledAt && !more) return true;
  // After an outage, a call and its answer arrive together, long before the list.
  const message = model.journal.events.findLast(({ data }) => (data.root ?? data).page?.id === id)?.data;
  return Boolean(message) && !isStillOpen(model, { id, message });
}

/** A chat without paging causes no requests. @param {Model} model @returns {Command[]} */
export const reloadPages = (model) => (hasPaging(model) || listed(model).length ? [{ do: 'pages' }] : []);

/** An earlier confirmation must not seem to be about a new call. @param {Model} model @param {Line} line @returns {Model} */
export const withoutTakenNotice = (model, line) =>
  line.paged && model.notice === model.takenNotice ? { ...model, notice: '' } : model;

/** Reads the lists again if a new message may have changed them. @param {Model} model @param {Line} line @returns {Command[]} */
export function pagesAfter(model, line) {
  const page = pageOf(model, line);
  if (!model.me?.token || !isTakeable(page)) return [];
  const known = listed(model).find(({ id }) => id === page?.id);
  const isNews = known?.state !== page?.state;
  // A call that isn't a round becomes the page's text.
  if (line.paged && (isNews || !line.round)) return [{ do: 'pages', own: true }];
  return isNews && model.panel === 'pages' ? [{ do: 'pages', calm: true }] : [];
}

/** Returns what a notification shows for a message that calls the reader, or null. @param {Model} model @param {Line} line */
export function callIn(model, line) {
  const page = pageOf(model, line);
  if (!line.paged || page?.state !== 'waiting' || page.id > line.index) return null;
  // A round's own text names nothing.
  const source = line.round ? (listed(model).find(({ id }) => id === page.id)?.message ?? line.root) : line;
  const { user, member, authorKind, text } = /** @type {Line} */ (source);
  return { page: page.id, user, member, authorKind, text };
}
