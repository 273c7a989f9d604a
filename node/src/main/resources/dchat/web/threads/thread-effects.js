// @ts-check
/** The requests of the open thread. */

import { api } from '../api/calls.js';
import { OBSOLETE } from '../api/client.js';
import { longBackoff } from '../api/retry.js';
import { requests } from '../page/requests.js';
import { asLine } from '../state/lines.js';
import { PAGE, failureOf, inLines, pageReader } from '../state/pages.js';
import { openThread, threadPane } from '../state/panes.js';
import { IN_THREAD, markerIn } from './replies.js';
import { withKnown } from './threads.js';

const GONE = 'This thread doesn’t exist any more, or you can’t read it.';

/** @param {import('../page/requests.js').World} world @returns {Record<string, (command: any) => unknown>} */
export function threadEffects(world) {
  const { model, dispatch } = world;
  const { insist, watchReader } = requests(world);
  const read = pageReader(world);
  /** Only the answer to the latest request counts. */
  let turn = 0;
  let saving = Promise.resolve();

  /** @type {Record<string, (command: any) => unknown>} */
  const commands = {
    /** Without a range, reads the part where the thread opens. */
    async replies({ newer, older, latest, around }) {
      const thread = openThread(model());
      const isFirst = !newer && !older && !latest && around === undefined;
      if (!thread || (isFirst && (thread.root || thread.loading))) return;
      const { chat } = model().pane;
      // A page or a link may be ahead of the stream, and a lagging node would deny that the thread exists.
      const known = thread.jump ?? thread.root ?? model().chats[chat]?.lines.find(({ id }) => id === thread.id);
      const mine = ++turn;
      /** @param {import('../app/update.js').Message} message */
      const tell = (message) => mine === turn && dispatch({ pane: threadPane(thread.id), ...message }, IN_THREAD);

      /** @param {{before?: number, after?: number}} range */
      async function page(range) {
        const before = range.before ?? (known && known.index + 1);
        const answer = await read(api.replies(chat, thread?.id, { limit: PAGE, ...range }), before);
        if (answer?.ok) {
          const { data, since } = answer;
          return { ...data, since, root: asLine(data.root), messages: inLines(data.messages) };
        }
        const gone = answer?.code === 'unknown-thread';
        if (answer) tell({ type: 'page-failed', gone, reason: gone ? GONE : failureOf(answer) });
        if (answer?.passing && latest) setTimeout(retryLatest, longBackoff());
        return null;
      }

      /** The reader's own reply is among the newest, and the stream may never have broken. */
      function retryLatest() {
        const { id, atEnd, live } = openThread(model()) ?? {};
        if (mine === turn && id === thread?.id && atEnd && !live) commands.replies({ latest });
      }

      /** @param {number} index */
      async function pagesAround(index) {
        const [before, after] = await Promise.all([page({ before: index + 1 }), page({ after: index })]);
        if (!before || !after) return null;
        const found = { ...before, messages: [...before.messages, ...after.messages], newer: after.more };
        return { ...found, since: Math.min(before.since, after.since), place: 'around', ...markerIn(model(), before) };
      }

      /** @param {string} place @param {{before?: number, after?: number}} range */
      async function pageAt(place, range) {
        const found = await page(range);
        return found && { ...found, place, ...markerIn(model(), found) };
      }

      async function wanted() {
        const target = around ?? (isFirst ? (thread?.jump ?? thread?.start)?.index : undefined);
        if (target !== undefined) return pagesAround(target);
        if (newer) return pageAt('after', { after: thread?.lines.at(-1)?.index ?? 0 });
        if (older) return pageAt('before', { before: thread?.lines[0]?.index });
        const end = await pageAt('latest', {});
        return isFirst && end?.more && end.marker < end.messages[0]?.index ? pagesAround(end.marker) : end;
      }

      tell({ type: 'loading' });
      const found = await wanted();
      // A new snapshot has reset the thread unless it is still loading.
      if (found && openThread(model())?.loading) tell({ ...found, type: 'page', lines: found.messages });
    },

    /** Goes to a quoted message that isn't loaded. Only its thread's route finds a message by its id. */
    async 'find-quoted'({ chat, id }) {
      const isWaiting = watchReader();
      for (let before; ;) {
        const answer = await read(api.replies(chat, id, { limit: PAGE, before }));
        if (!answer || !isWaiting()) return;
        const { root, messages = [], more = false } = answer.ok ? answer.data : {};
        const line = [root, ...messages].find((one) => one?.id === id);
        if (line) return dispatch({ type: 'open', chat, line });
        const notice = answer.passing ? answer.reason : 'That message was deleted, or you can’t read it.';
        if (!more) return dispatch({ type: 'set', change: { notice } });
        before = messages[0].index;
      }
    },

    /** Keeps the order of quick changes, and takes back one that is refused. */
    follow({ chat, root, following }) {
      saving = saving.then(async () => {
        const outcome = await insist(api.setFollowing(chat, root.id, following));
        if (outcome === OBSOLETE) return;
        const { threads } = withKnown(model(), root.index, { following: outcome.ok ? following : !following });
        dispatch({ type: 'set', change: { threads } });
      });
    },
  };
  return commands;
}
