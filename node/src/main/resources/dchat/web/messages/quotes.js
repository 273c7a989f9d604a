// @ts-check
/**
 * The messages behind links. They are fetched with the reader's session and never stored. Pure.
 *
 * @typedef {{line?: Line, dueAt: number, refused?: boolean}} Quote   has no message if the reader can't read it
 * @import { StreamEvent } from '../api/stream.js'
 * @import { Line, Model } from '../state/model.js'
 */

import { routeOf } from '../page/route.js';
import { keyIn } from '../state/conversation.js';
import { eventsAfter } from '../state/journal.js';
import { asLine, changedBy, isRevision } from '../state/lines.js';
import { placeInChat } from './links.js';
import { parts } from './text.js';

const MAX_PER_MESSAGE = 3;
const MAX_PER_SCREEN = 20;
const MAX_LOADING = 3;
const MAX_KEPT = 200;

/** The stream reports neither expiry nor edits in rooms that the reader hasn't joined. */
const REFRESH = 60_000;
const RETRY = 5000;
const LOADING = Infinity;

/** Returns the indexes of the messages that a message quotes. @param {Line} line @param {Model} model */
export function linkedBy({ text }, model) {
  if (!text.includes('#/message/')) return [];
  const origins = [location.origin, ...model.link.urls];
  const links = parts(text).filter(({ kind }) => kind === 'link');
  const indexes = links.map((link) => routeOf(placeInChat(link.url ?? link.text, origins)).linked);
  return [...new Set(indexes)].filter(Boolean).slice(0, MAX_PER_MESSAGE);
}

/** @param {Quote} quote @param {StreamEvent} event @returns {Quote} */
function quoteAfter(quote, event) {
  const { line, dueAt } = quote;
  const { type, data } = event;
  if (/^room_(add|delete|change)$/.test(type)) {
    const isAffected = !line || (line.room && [data.room, data.renamedFrom].includes(line.room));
    return isAffected ? { dueAt: dueAt === LOADING ? LOADING : 0 } : quote;
  }
  return line && isRevision(event) && keyIn(data) === keyIn(line) ? { dueAt, line: changedBy(line, event) } : quote;
}

/** @param {Model['quotes']} quotes @param {StreamEvent} event @returns {Model['quotes']} */
export const quotesAfter = (quotes, event) =>
  quotes.size && (isRevision(event) || event.type.startsWith('room_'))
    ? new Map([...quotes].map(([index, quote]) => [index, quoteAfter(quote, event)]))
    : quotes;

/** @type {import('../app/update.js').Handlers} */
export const QUOTES = {
  'links-shown'(model, /** @type {{indexes: number[]}} */ { indexes }) {
    const loading = [...model.quotes.values()].filter(({ dueAt }) => dueAt === LOADING).length;
    const due = [...new Set(indexes)]
      .slice(0, MAX_PER_SCREEN)
      .filter((index) => (model.quotes.get(index)?.dueAt ?? 0) <= model.now && !model.quotes.get(index)?.line?.deleted)
      .slice(0, MAX_LOADING - loading);
    if (!due.length || !model.started || model.link.phase === 'offline') return model;
    const quotes = new Map([...model.quotes].slice(-MAX_KEPT));
    for (const index of due) quotes.set(index, { ...quotes.get(index), dueAt: LOADING });
    return [{ ...model, quotes }, due.map((index) => ({ do: 'quote', index }))];
  },

  quoted(model, { index, since, answer: { ok, data, passing } }) {
    const old = model.quotes.get(index);
    if (!old) return model;
    const line = ok ? asLine(data) : passing ? old.line : undefined;
    const found = { line, refused: passing ? old.refused : !ok, dueAt: model.now + (passing ? RETRY : REFRESH) };
    const quote = eventsAfter(model, since, line?.room)?.reduce(quoteAfter, found) ?? { dueAt: 0 };
    return { ...model, quotes: new Map(model.quotes).set(index, quote) };
  },
};
