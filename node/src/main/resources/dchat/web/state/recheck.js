// @ts-check
/**
 * Asks a node about the page's copies of messages after an erasure or expiry. The event has no text and may name messages
 * that have only changed, so nothing on the screen is dropped before the answer.
 *
 * @typedef {(line: {index?: number}) => boolean} IsAffected
 * @import { Call } from '../api/calls.js'
 * @import { Handlers } from '../app/update.js'
 * @import { Key } from './conversation.js'
 * @import { Line, Model } from './model.js'
 */

import { api } from '../api/calls.js';
import { hasText } from '../composer/writing.js';
import { requests } from '../page/requests.js';
import { directKey } from './conversation.js';
import { forget, listedIn, singleCopies } from './forget.js';
import { asLine, summaryOf } from './lines.js';
import { reloaded } from './model.js';
import { inLines, pageReader } from './pages.js';
import { isOpen, openThread } from './panes.js';

/** A large erasure sends several events a second, and a node that has taken over a crowd is busy. */
const PAUSE = 10_000;

/** @type {Handlers} */
const HANDLERS = {
  /** The offline copy follows this message, too. */
  erased(model, { isAffected }) {
    const stale = Object.values(model.chats).filter(({ key, lines }) => !isOpen(model, key) && lines.some(isAffected));
    const quotes = new Map(model.quotes);
    for (const [index, quote] of quotes) if (isAffected({ index })) quotes.set(index, { ...quote, dueAt: 0 });
    return stale.reduce((next, { key }) => reloaded(next, key)[0], /** @type {Model} */ ({ ...model, quotes }));
  },
  reload: (model, { chat }) => reloaded(model, chat),
  forget: (model, { chat, id }) => forget(model, (key, message) => key === chat && message.id === id),
  /** An erased person's name would stay in the list. */
  directs(model, { dms }) {
    const keys = dms.map((/** @type {{user: string}} */ { user }) => directKey(user));
    const stays = Object.entries(model.chats).filter(
      ([, { kind, key }]) => kind === 'room' || keys.includes(key) || isOpen(model, key) || hasText(model, key),
    );
    return { ...model, chats: Object.fromEntries(stays) };
  },
};

/** Returns what an erasure can change in a message. @param {Line} line @param {{replies?: number}} summary */
const looks = ({ user, text, quote, root, reactions = {}, files }, { replies }) =>
  JSON.stringify([
    user,
    text || '',
    quote?.text,
    root?.text,
    Object.values(reactions).flat().sort(),
    files?.length,
    replies || 0,
  ]);

/** @param {import('../page/requests.js').World} world @param {() => number} spread */
export function rechecker(world, spread) {
  const { model, dispatch } = world;
  const { refresh } = requests(world);
  const readPage = pageReader(world);
  /** @type {{indexes: Set<number>, isAll: boolean, isUrgent: boolean} | null} */ let due = null;
  let checkedAt = -Infinity;

  /** @param {{indexes?: number[], isMissed?: boolean}} event without indexes, any message may be affected */
  function recheck({ indexes, isMissed }) {
    if (!due) setTimeout(run, Math.max(isMissed ? PAUSE : 0, checkedAt + PAUSE - Date.now()) + spread());
    due ??= { indexes: new Set(), isAll: false, isUrgent: false };
    for (const index of indexes ?? []) due.indexes.add(index);
    due.isAll ||= !indexes;
    due.isUrgent ||= !isMissed;
  }

  function run() {
    if (!due) return;
    if (!due.isUrgent && world.nodes.isBusy()) return void setTimeout(run, PAUSE);
    const { indexes, isAll, isUrgent } = due;
    [due, checkedAt] = [null, Date.now()];
    /** @type {IsAffected} */ const isAffected = ({ index }) => isAll || !index || indexes.has(index);
    /** Resolves to null if no node can tell yet. A loaded message may be ahead of the stream. @param {Call} call */
    async function read(call, before = 0) {
      const answer = await readPage(call, before);
      if (!answer?.passing && !answer?.isBehind) return answer;
      recheck({ indexes: isAll ? undefined : [...indexes], isMissed: true });
      return null;
    }

    /** @param {Key} chat @param {Line[]} lines @param {(range: object) => Call} call */
    async function checkPane(chat, lines, call) {
      for (let left = lines.filter(isAffected); left.length;) {
        const before = left[left.length - 1].index + 1;
        const answer = await read(call({ limit: 200, before }), before);
        if (!answer) return;
        const { messages = [], root, more = false } = answer.ok ? answer.data : {};
        const fresh = inLines(root ? [root, ...messages] : messages);
        const from = more ? messages[0].index : 0;
        const differs = (/** @type {Line} */ line) => {
          const now = fresh.find(({ index }) => index === line.index);
          // Nodes keep nothing of a deleted direct message.
          return now ? looks(now, now) !== looks(line, summaryOf(model(), line)) : line.room || !line.deleted;
        };
        if (left.some((line) => line.index >= from && differs(line)))
          return dispatch({ type: 'reload', chat }, HANDLERS);
        left = left.filter(({ index }) => index < from);
      }
    }

    /** @param {ReturnType<typeof singleCopies>[number]} copy */
    async function checkCopy({ chat, message: { id, index, files } }) {
      const answer = index ? await read(api.message(index), index + 1) : { ok: false, data: null };
      const now = answer?.ok ? asLine(answer.data) : null;
      if (answer && (!now || now.deleted || (files && !now.files))) dispatch({ type: 'forget', chat, id }, HANDLERS);
    }

    dispatch({ type: 'erased', isAffected, isUrgent }, HANDLERS);
    const {
      pane: { chat },
      chats,
      data,
      search,
      me,
    } = model();
    const thread = openThread(model());
    checkPane(chat, chats[chat]?.lines ?? [], (range) => api.messages(chat, { ...range, threads: 'collapsed' }));
    if (thread?.root) checkPane(chat, [thread.root, ...thread.lines], (range) => api.replies(chat, thread.id, range));
    singleCopies(model())
      .filter(({ message }) => isAffected(message))
      .forEach(checkCopy);
    for (const path of Object.keys(data)) if (listedIn(data[path]).some(isAffected)) refresh({ method: 'GET', path });
    if (search.found?.some(isAffected)) dispatch({ type: 'search', text: search.text });
    if (isAll && isUrgent && me?.token)
      read(api.unread()).then((answer) => answer?.ok && dispatch({ type: 'directs', ...answer.data }, HANDLERS));
  }

  return recheck;
}
