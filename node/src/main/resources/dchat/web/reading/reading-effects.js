// @ts-check
/**
 * The requests for counts, markers, links and the reader's settings of conversations.
 *
 * @import { Call } from '../api/calls.js'
 * @import { Key } from '../state/conversation.js'
 */

import { api } from '../api/calls.js';
import { OBSOLETE } from '../api/client.js';
import { requests } from '../page/requests.js';
import { keyIn } from '../state/conversation.js';

/** Several events that change the counts often come together. */
const TOGETHER = 150;
const RETRY = 5000;

/**
 * @param {import('../page/requests.js').World & {markers: import('../messages/markers.js').Markers}} world
 * @param {() => number} spread the delay after an event that makes everybody's page ask
 * @returns {Record<string, (command: any) => unknown>}
 */
export function readingEffects(world, spread) {
  const { model, dispatch, markers } = world;
  const { ask, change, key, notify } = requests(world);

  /** @type {ReturnType<typeof setTimeout> | undefined} */ let timer;
  let due = Infinity;
  /** The index of the latest change from this page, which the stream may not have reached. */
  let written = 0;
  /** Counts that were requested before a change from this page would undo it on the screen. */
  let changes = 0;

  /** @param {number} delay */
  function recount(delay) {
    if (Date.now() + delay >= due) return;
    clearTimeout(timer);
    due = Date.now() + delay;
    timer = setTimeout(async () => {
      const [after, before] = [Math.max(model().cursor, written), changes];
      due = Infinity;
      written = 0;
      const answer = model().me?.token ? await ask(api.unread(), { after }) : OBSOLETE;
      if (answer.ok && before === changes) dispatch({ type: 'unread', ...answer.data });
      else if (answer.passing) recount(RETRY + spread());
    }, delay);
  }

  /** @param {import('../api/client.js').Outcome} outcome */
  function changed(outcome) {
    written = Math.max(written, (outcome.ok && outcome.data?.index) || 0);
    changes++;
    recount(TOGETHER);
  }

  let saving = Promise.resolve();

  /** Keeps the order of changes that follow each other quickly. @param {() => Promise<void>} save */
  function inTurn(save) {
    const token = model().me?.token;
    saving = saving.then(() => (token === model().me?.token ? save() : undefined)).catch(console.error);
  }

  /** Returns the unread items of Activity in a conversation, back to an index. @param {Key} chat @param {number} oldest */
  async function unreadItems(chat, oldest) {
    /** @type {any[]} */ const items = [];
    for (let more = true; more;) {
      const { ok, data } = await ask(api.activity({ unread: true, before: items.at(-1)?.index }), {
        after: model().cursor,
      });
      if (ok) items.push(...data.items);
      more = ok && data.more && items.at(-1)?.index > oldest;
    }
    return items.filter(({ cause, message }) => cause !== 'reminder' && keyIn(message, model().me?.name) === chat);
  }

  return {
    unread: ({ own }) => recount(TOGETHER + (own ? 0 : spread())),

    'mark-read'(read) {
      const { me, chats, cursor } = model();
      if (me?.token) markers.add({ conversationId: chats[read.chat]?.conversationId, seen: cursor, ...read }, me.token);
    },

    'mark-unread': ({ chat, index }) =>
      model().me?.token &&
      inTurn(async () => {
        // A marker that arrives later would undo this.
        await markers.settle(chat);
        changed(await change(api.markUnread(chat, index)));
      }),

    'mark-all-read': ({ index }) =>
      inTurn(async () => {
        const outcome = await change(api.markAllRead(index));
        if (outcome.ok) dispatch({ type: 'set', change: { allReadTo: index } });
        changed(outcome);
      }),

    /** Marks the items about some messages as read, or all of a conversation up to an index. An item's index may be that of an edit. */
    'read-items': ({ chat, messages, upTo }) => {
      const oldest = model().chats[chat]?.firstMention ?? 0;
      inTurn(async () => {
        for (const { index, cause, message } of await unreadItems(chat, oldest)) {
          // The item of a thread stands for all of its unread replies.
          const isShown = cause === 'added' || (cause !== 'thread' && messages?.includes(message.index));
          if (messages ? !isShown : index > upTo) continue;
          changed(await ask(api.readActivity(index), { key: key() }));
        }
      });
    },

    /** Stores a setting with the account. If it is also kept in this browser, it can be tried again later. */
    prefer: (
      /** @type {{chat: Key, conversationId?: number, call: Call, local?: string}} */ {
        chat,
        conversationId,
        call,
        local,
      },
    ) =>
      inTurn(async () => {
        const outcome = await ask(call, { key: key() });
        if (outcome === OBSOLETE) return;
        const waits = local && outcome.passing;
        if (outcome.reason && !waits) notify(outcome.reason);
        const index = outcome.ok ? outcome.data?.index : 0;
        dispatch({ type: 'preferred', chat, conversationId, index, local: waits ? '' : local });
        changed(outcome);
      }),

    pause: ({ until }) => inTurn(async () => changed(await change(until ? api.pause(until) : api.endPause()))),

    async 'find-message'({ index }) {
      const answer = await ask(api.message(index), { after: model().cursor });
      if (answer === OBSOLETE) return;
      dispatch({
        type: 'message-found',
        index,
        message: answer.ok && answer.data,
        reason: answer.status === 404 ? '' : answer.reason,
      });
    },
  };
}
