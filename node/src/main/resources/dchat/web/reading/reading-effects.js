// @ts-check
/**
 * The requests for counts, markers, links and the reader's settings of conversations.
 *
 * @import { Call } from '../api/calls.js'
 * @import { Key } from '../state/conversation.js'
 */

import { longBackoff } from '../api/retry.js';
import { api } from '../api/calls.js';
import { OBSOLETE } from '../api/client.js';
import { requests } from '../page/requests.js';
import { presentKey } from '../rooms/renaming.js';
import { keyIn } from '../state/conversation.js';

/** Several events that change the counts often come together. */
const TOGETHER = 150;

/**
 * @param {import('../page/requests.js').World & {markers: import('../messages/markers.js').Markers}} world
 * @param {() => number} spread the delay after an event that makes everybody's page ask
 * @returns {Record<string, (command: any) => unknown>}
 */
export function readingEffects(world, spread) {
  const { model, dispatch, markers, load } = world;
  const { ask, change, insist, key } = requests(world);

  /** @param {number} delay @param {number} [written] */
  function recount(delay, written) {
    if (!model().me?.token) return;
    load('unread', {
      call: api.unread(),
      delay,
      written,
      retryWhile: () => true,
      apply: ({ ok, data, isBehind }) =>
        ok && !isBehind && dispatch({ type: 'unread', ...data, pending: markers.after(data.cursor) }),
    });
  }

  /** Counts from before a change would undo it on the screen. @param {import('../api/client.js').Outcome} outcome */
  const changed = (outcome) => recount(TOGETHER, (outcome.ok && outcome.data?.index) || 0);

  let saving = Promise.resolve();

  /** Keeps the order of changes that follow each other quickly. @param {() => Promise<void>} save */
  function inTurn(save) {
    const token = model().me?.token;
    saving = saving.then(() => (token === model().me?.token ? save() : undefined)).catch(console.error);
  }

  /**
   * Reads the items of Activity about some messages, or all of a conversation.
   *
   * @param {{chat: Key, messages?: number[], upTo: number}} shown @param {number} [before]
   * @returns {Promise<unknown>} whether it has to be tried again
   */
  async function readItems(shown, before) {
    const { chat, messages, upTo } = shown;
    const page = await ask(api.activity({ unread: true, before }), { after: model().cursor });
    if (!page.ok) return page.passing;
    for (const { index, cause, message } of page.data.items) {
      const isHere = keyIn(message, model().me?.name) === presentKey(model(), chat);
      // The item of a thread stands for all of its unread replies.
      const isShown = messages ? cause !== 'thread' && messages.includes(message.index) : isHere;
      if (cause === 'added' ? !isHere : cause === 'reminder' || !isShown || index > upTo) continue;
      const outcome = await ask(api.readActivity(index), { key: key() });
      changed(outcome);
      if (outcome.passing) return true;
    }
    const last = page.data.items.at(-1)?.index;
    const oldest = Math.min(model().chats[chat]?.firstMention ?? 0, ...(messages ?? [0]));
    return page.data.more && last > oldest && readItems(shown, last);
  }

  return {
    unread: ({ own }) => recount(TOGETHER + (own ? 0 : spread())),

    'mark-read'(read) {
      const { me, chats } = model();
      const { conversationId, gone } = chats[read.chat] ?? {};
      if (me?.token && !gone) markers.add({ conversationId, seen: 0, ...read }, me.token);
    },

    'mark-unread': ({ chat, index }) =>
      model().me?.token &&
      inTurn(async () => {
        // A marker that arrives later would undo this.
        await markers.settle(chat);
        changed(await insist(api.markUnread(chat, index)));
      }),

    'mark-all-read': ({ index }) =>
      inTurn(async () => {
        const outcome = await change(api.markAllRead(index));
        if (outcome.ok) dispatch({ type: 'set', change: { allReadTo: index } });
        changed(outcome);
      }),

    'read-items'({ chat, messages }) {
      const { me, cursor: upTo } = model();
      let failures = 0;
      async function attempt() {
        if (me?.token === model().me?.token && (await readItems({ chat, messages, upTo })))
          setTimeout(() => inTurn(attempt), longBackoff(failures++));
      }
      inTurn(attempt);
    },

    /** Stores a setting with the account. `local` names the part of the model that has kept it until then. */
    prefer: (
      /** @type {{chat: Key, conversationId?: number, call: Call, local?: string}} */ {
        chat,
        conversationId,
        call,
        local,
      },
    ) =>
      inTurn(async () => {
        const outcome = await insist(call);
        if (outcome === OBSOLETE) return;
        const index = outcome.ok ? outcome.data?.index : 0;
        dispatch({ type: 'preferred', chat, conversationId, index, local });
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
