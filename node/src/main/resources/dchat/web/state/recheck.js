// @ts-check
/**
 * Asks a node about the page's copies of messages after an erasure, an expiry, or the deletion or return of an account.
 * The event has no text and may name messages that have only changed, so nothing on the screen is dropped before the
 * answer.
 *
 * @typedef {(line: {index?: number}) => boolean} IsAffected
 * @typedef {{user: string, lastIndex: number, conversationId?: number}} Listed   a direct conversation
 * @import { Call } from '../api/calls.js'
 * @import { Handlers } from '../app/update.js'
 * @import { Key } from './conversation.js'
 * @import { Line, Model } from './model.js'
 */

import { api } from '../api/calls.js';
import { hasText } from '../composer/writing.js';
import { requests } from '../page/requests.js';
import { RECOUNT } from '../reading/counts.js';
import { followRenames } from '../rooms/renaming.js';
import { withoutErasedReplies } from '../threads/threads.js';
import { directKey } from './conversation.js';
import { forget, listedIn, singleCopies } from './forget.js';
import { asLine, replayed } from './lines.js';
import { newChat, reloaded, withChat } from './model.js';
import { inLines, pageReader } from './pages.js';
import { isOpen, openThread, withPane, withThread } from './panes.js';

/** A large erasure sends several events a second, and a node that has taken over a crowd is busy. */
const PAUSE = 10_000;

/** @type {Handlers} */
const HANDLERS = {
  /** The offline copy follows this message, too. */
  erased(model, { isAffected }) {
    const stale = Object.values(model.chats).filter(({ key, lines }) => !isOpen(model, key) && lines.some(isAffected));
    const quotes = new Map(model.quotes);
    for (const [index, quote] of quotes) if (isAffected({ index })) quotes.set(index, { ...quote, dueAt: 0 });
    /** @type {Model} */ const counted = { ...model, quotes, rechecks: model.rechecks + 1 };
    return stale.reduce((next, { key }) => reloaded(next, key)[0], counted);
  },
  reload: (model, { chat }) => reloaded(model, chat),
  /** Replaces the changed messages where they are, so the reader keeps the place, the focus and any selection. */
  checked(model, { chat, lines, since }) {
    const fresh = replayed(model, chat, { lines, since, place: 'before', more: true }, () => false);
    if (!fresh || !model.chats[chat]) return reloaded(model, chat);
    /** @param {Line[]} old */
    function updated(old) {
      const next = old.map((line) => fresh?.find((now) => now.index === line.index && !isSame(now, line)) ?? line);
      return next.every((line, at) => line === old[at]) ? old : next;
    }
    const next = withChat(withoutErasedReplies(model, fresh, since), chat, { lines: updated(model.chats[chat].lines) });
    const thread = openThread(model);
    return thread?.root ? withThread(next, { root: updated([thread.root])[0], lines: updated(thread.lines) }) : next;
  },
  forget: (model, { chat, id }) => forget(model, (key, message) => key === chat && message.id === id),
  /** A conversation with an erased person has another name now, or is gone. */
  directs(model, /** @type {{cursor: number, dms: Listed[]}} */ { cursor, dms }) {
    const listed = Object.fromEntries(
      dms.map(({ user, lastIndex, conversationId }) => [
        directKey(user),
        { ...newChat(directKey(user)), lastIndex, conversationId },
      ]),
    );
    // A text that is older than its conversation lacks the id, and can't move.
    const moved = followRenames({ ...model, chats: { ...listed, ...model.chats } });
    /** @param {import('./model.js').Chat} [chat] */
    const successorOf = (chat) =>
      chat?.kind === 'direct' && !listed[chat.key] && !hasText(moved, chat.key)
        ? Object.values(listed).find(({ conversationId }) => conversationId && conversationId === chat.conversationId)
        : undefined;
    // The stream may have brought a new conversation since.
    const stays = Object.values(model.chats).flatMap((chat) => {
      const { kind, key, lastIndex, unlistedAt } = chat;
      if (kind === 'room' || listed[key] || lastIndex > cursor)
        return [[key, unlistedAt ? { ...chat, unlistedAt: undefined } : chat]];
      const isInUse = !successorOf(chat) && (isOpen(model, key) || hasText(model, key));
      return isInUse ? [[key, { ...chat, unlistedAt: cursor }]] : [];
    });
    const next = followRenames({ ...model, chats: { ...listed, ...Object.fromEntries(stays) } });
    const open = successorOf(model.chats[model.pane.chat])?.key;
    const [shown, commands] = open ? reloaded(withPane(next, { chat: open }), open) : [next, []];
    return [shown, Object.keys(listed).some((key) => !model.chats[key]) ? [...commands, RECOUNT] : commands];
  },
};

/** @param {Line} one @param {Line} other */
const isSame = (one, other) => JSON.stringify(one) === JSON.stringify(other);

/** @param {import('../page/requests.js').World} world @param {() => number} spread */
export function rechecker(world, spread) {
  const { model, dispatch } = world;
  const { refresh } = requests(world);
  const readPage = pageReader(world);
  /** @type {{indexes: Set<number>, isAll: boolean, isUrgent: boolean, dropsTexts: boolean} | null} */ let due = null;
  let checkedAt = -Infinity;

  /**
   * @param {{indexes?: number[], isMissed?: boolean, keepsTexts?: boolean}} event without indexes, any message may be
   *     affected; keepsTexts: the offline copy, which costs a request per conversation, may stay
   */
  function recheck({ indexes, isMissed, keepsTexts }) {
    if (!due) setTimeout(run, Math.max(isMissed ? PAUSE : 0, checkedAt + PAUSE - Date.now()) + spread());
    due ??= { indexes: new Set(), isAll: false, isUrgent: false, dropsTexts: false };
    for (const index of indexes ?? []) due.indexes.add(index);
    due.isAll ||= !indexes;
    due.isUrgent ||= !isMissed;
    due.dropsTexts ||= !keepsTexts;
  }

  function run() {
    if (!due) return;
    if (!due.isUrgent && world.nodes.isBusy()) return void setTimeout(run, PAUSE);
    const { indexes, isAll, isUrgent, dropsTexts } = due;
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
        if (left.some((line) => line.index >= from && !fresh.some(({ index }) => index === line.index)))
          return dispatch({ type: 'reload', chat }, HANDLERS);
        dispatch({ type: 'checked', chat, lines: fresh, since: answer.since }, HANDLERS);
        left = left.filter(({ index }) => index < from);
      }
    }

    /** @param {ReturnType<typeof singleCopies>[number]} copy */
    async function checkCopy({ chat, message: { id, index, files } }) {
      const answer = index ? await read(api.message(index), index + 1) : { ok: false, data: null };
      const now = answer?.ok ? asLine(answer.data) : null;
      if (answer && (!now || now.deleted || (files && !now.files))) dispatch({ type: 'forget', chat, id }, HANDLERS);
    }

    dispatch({ type: 'erased', isAffected, isUrgent, dropsTexts }, HANDLERS);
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
    // Searching again returns to the first page, which a new mark beside a name isn't worth.
    if (dropsTexts && search.found?.some(isAffected)) dispatch({ type: 'search', text: search.text });
    if (isAll && isUrgent && dropsTexts && me?.token)
      read(api.unread()).then((answer) => answer?.ok && dispatch({ type: 'directs', ...answer.data }, HANDLERS));
  }

  return recheck;
}
