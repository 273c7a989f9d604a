// @ts-check
/**
 * Decides when the page shows its offline copy: from its start until the open conversation is current, and whenever a
 * conversation is slow to load.
 *
 * @import { Model } from '../state/model.js'
 * @import { Handlers, Message, Result } from '../app/update.js'
 * @import { Store, World } from './copier.js'
 */

import { openThread } from '../state/panes.js';
import { Copier } from './copier.js';
import { lacksMessages, lacksReplies, updateWithCopy } from './reading.js';

/** Before a faster response, the copy would only flicker. */
const SLOW = 600;
const RETRY = 3000;
const TICK = 250;

/** @param {World} world @param {Store} store */
export function offline(world, store) {
  const copier = new Copier(world, store);
  let waitingSince = Infinity;
  let retriedAt = 0;

  /** @param {Model} model @returns {Model['fallback']} */
  function fallbackFor(model) {
    const { lines = [], at = model.copiedAt } = copier.partOf(model, model.chats[model.pane.chat]) ?? {};
    const isWaiting = lines.length > 0 && (lacksMessages(model, lines) || lacksReplies(model));
    waitingSince = isWaiting ? Math.min(waitingSince, Date.now()) : Infinity;
    const { fallback } = model;
    const isSlow = fallback || model.link.phase === 'offline' || Date.now() - waitingSince >= SLOW;
    if (!model.copiedAt && !(isWaiting && isSlow)) return null;
    return fallback?.lines === lines || (fallback?.lines.length === 0 && !lines.length) ? fallback : { lines, at };
  }

  /** @param {Model} model @returns {Result} */
  function retry(model) {
    const { chat } = model.pane;
    const isLoading = model.chats[chat]?.loading || openThread(model)?.loading;
    if (isLoading || model.link.phase === 'offline' || Math.abs(Date.now() - retriedAt) < RETRY) return [model, []];
    retriedAt = Date.now();
    return [model, [{ do: 'open', chat }]];
  }

  setInterval(() => waitingSince < Infinity && world.dispatch({ type: 'retry' }, { retry }), TICK);

  return {
    /** @param {Model} model @param {Message} message @param {Handlers} [own] @returns {Result} */
    update(model, message, own) {
      const [next, commands] = updateWithCopy(model, message, own);
      const fallback = fallbackFor(next);
      return [fallback === next.fallback ? next : { ...next, fallback }, commands];
    },

    /** Called after every message to `update`. @param {Message} message */
    follow: (message) => copier.follow(message),
  };
}
