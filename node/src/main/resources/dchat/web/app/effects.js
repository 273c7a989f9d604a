// @ts-check
/** Does what update.js asks for: everything that touches the network or the browser. */

import { PEOPLE } from '../accounts/directory.js';
import { isShort } from '../state/model.js';
import { notifier } from '../notifications/notify.js';
import { isAttended } from '../page/attention.js';
import { newId } from '../composer/outbox.js';
import { focusInput } from '../page/focus.js';
import { requests } from '../page/requests.js';
import { keep, recall } from '../storage/storage.js';
import { readingEffects } from '../reading/reading-effects.js';
import { missingStart } from '../reading/screen.js';
import { conversationOf } from '../state/conversation.js';
import { isOpen, openThread } from '../state/panes.js';
import { NOT_LOADED, PAGE, failureOf, inLines, pageReader } from '../state/pages.js';
import { pageReads } from '../paging/pages.js';
import { rechecker } from '../state/recheck.js';
import { reminderEffects } from '../reminders/announce.js';
import { threadEffects } from '../threads/thread-effects.js';
import { api } from '../api/calls.js';
import { longBackoff } from '../api/retry.js';
import { OBSOLETE, sendOnce, sessionClient } from '../api/client.js';
/** @import { Key } from '../state/conversation.js' */

/** After some events, the pages of all people read the same, so they spread their requests: milliseconds for each person. */
const SPREAD = 10;
const LONGEST_SPREAD = 10_000;

/** An import changes many names. */
const NAMES_PAUSE = 5000;

/**
 * @param {{
 *   nodes: import('../api/nodes.js').Nodes,
 *   outbox: import('../composer/outbox.js').Outbox,
 *   markers: import('../messages/markers.js').Markers,
 *   reach: import('../api/reach.js').Reach,
 *   model: () => import('../state/model.js').Model,
 *   dispatch: import('../page/requests.js').World['dispatch'],
 *   load: import('../state/loader.js').Load,
 *   restart: () => void,
 * }} world
 * @returns {(command: import('./update.js').Command) => void}
 */
export function effects({ nodes, outbox, markers, reach, model, dispatch, load, restart }) {
  /** @param {object} change */
  const set = (change) => dispatch({ type: 'set', change });
  const token = () => model().me?.token;
  const get = sessionClient({ nodes, model });
  const { refresh } = requests({ nodes, model, dispatch, load });
  const readPage = pageReader({ nodes, model });

  const spread = () => Math.random() * Math.min(LONGEST_SPREAD, SPREAD * (model().data[PEOPLE]?.people?.length ?? 0));
  /** When the latest request for people was or will be sent. */
  let namesAt = 0;
  /** Changes when the reader goes to another part of a conversation, so that late pages of the former one are dropped. @type {Map<Key, symbol | undefined>} */
  const visits = new Map();

  /** The last failure of a page that is requested again. @type {{count: number, reason: string, timer: any} | null} */
  let failure = null;

  /**
   * @param {Key} chat @param {{before?: number, after?: number}} range
   * @param {(reason: string) => void} [retry] called if no node has answered
   */
  async function page(chat, range, retry) {
    const answer = await readPage(api.messages(chat, { limit: PAGE, ...range, threads: 'collapsed' }), range.before);
    if (!answer) return null;
    if (answer.ok) {
      if ([failure?.reason, NOT_LOADED].includes(model().problem)) set({ problem: '' });
      if (failure) failure.count = 0;
      return { ...answer.data, since: answer.since };
    }
    // The offline copy has its own retries.
    if (answer.passing && !model().fallback) retry?.(failureOf(answer));
    dispatch({ type: 'page-failed', chat, gone: answer.status === 404, reason: answer.reason, since: answer.since });
    // The event stream deals with the end of a session.
    if (answer.status !== 404 && answer.status !== 401 && !(answer.passing && model().fallback)) set({ problem: failureOf(answer) });
    return null;
  }

  /** @type {Record<string, (command: any) => void>} */
  const commands = {
    ...readingEffects({ nodes, markers, model, dispatch, load }, spread),
    ...threadEffects({ nodes, model, dispatch, load }),

    async open({ chat }) {
      if (model().copiedAt) return;
      const thread = openThread(model());
      if (thread) commands.replies({ latest: thread.root && thread.atEnd && !thread.live });
      const known = model().chats[chat];
      const isBehind = known?.live === false && isOpen(model(), chat) && model().pane.atEnd;
      const start = known?.gone ? undefined : missingStart(model(), chat);
      if (start) await commands.load({ chat, around: start - 1 });
      else if (!known?.gone && (isBehind || (!known?.lines.length && known?.older !== false))) await commands.load({ chat, latest: true });
      else if (model().fallback && known && isShort(known) && !known.loading) await commands.load({ chat });
      dispatch({ type: 'visible', visible: isAttended() });
    },

    async load({ chat, newer = false, latest = false, around }) {
      const lines = model().chats[chat]?.lines ?? [];
      const visit = latest || around !== undefined ? Symbol() : visits.get(chat);
      visits.set(chat, visit);
      dispatch({ type: 'loading', chat });
      /** @param {string} place @param {any} found @param {number} [edge] the loaded message that the page adjoins */
      const report = (place, found, edge) => found && visit === visits.get(chat)
        && dispatch({ type: 'page', chat, place, edge, lines: inLines(found.messages), more: found.more, since: found.since, conversationId: found.conversationId });
      const { pane: asked, me } = model();
      function isStillWanted() {
        const { pane, me: now } = model();
        const isSameVisit = visit === visits.get(chat) && isOpen(model(), chat) && now?.token === me?.token;
        return isSameVisit && (latest ? pane.atEnd : pane.jump === asked.jump && pane.start === asked.start);
      }
      /** @param {string} reason */
      function retry(reason) {
        if (!isStillWanted()) return;
        clearTimeout(failure?.timer);
        const count = failure?.count ?? 0;
        const again = () => isStillWanted() && commands.load({ chat, latest, around });
        failure = { count: count + 1, reason, timer: setTimeout(again, longBackoff(count)) };
      }
      const [first, last] = latest ? [] : [lines[0]?.index, lines.at(-1)?.index];
      if (around !== undefined) {
        const [before, after] = await Promise.all([page(chat, { before: around + 1 }, retry), page(chat, { after: around }, retry)]);
        report('around', after && before);
        report('after', before && after, before && inLines(before.messages).at(-1)?.index);
      } else if (newer) report('after', await page(chat, { after: last ?? 0 }), last);
      else report(first ? 'before' : 'latest', await page(chat, { before: first }, latest ? retry : undefined), first);
    },

    async search({ text, before }) {
      const since = model().cursor;
      const answer = await get(api.search(text, before), { lane: 'search' });
      if (answer === OBSOLETE) return;
      const withMatches = (message, i) => ({ ...message, matches: { ...answer.data.matches?.[i], searched: message.text } });
      const found = answer.ok ? inLines(answer.data.messages.map(withMatches)) : [];
      const { prev: more, missingSince, stoppedEarly } = answer.data ?? {};
      dispatch({ type: 'found', since, text, found, more, append: Boolean(before), problem: answer.reason, missingSince, stoppedEarly });
    },

    /** Unlike a page, a quote never comes from a lagging node, which may not know of the reader's removal. */
    async quote({ index }) {
      const since = model().cursor;
      const answer = await get(api.message(index), { after: since });
      if (answer !== OBSOLETE) dispatch({ type: 'quoted', index, since, answer });
    },

    /** The stream reports a room's change only once, so a failed request for its settings is repeated. */
    'find-room': ({ chat }) => load(chat, {
      call: api.room(conversationOf(chat).name),
      retryWhile: () => model().chats[chat] || isOpen(model(), chat),
      apply({ ok, status, data, since, passing, isBehind }) {
        if (ok || !(passing || isBehind || status === 401)) dispatch({ type: 'room-found', asked: chat, room: ok ? data : null, since });
      },
    }),

    rooms: () => load('rooms', {
      call: api.rooms(model().personal ? { unread: false } : {}),
      delay: spread(),
      retryWhile: () => model().started,
      apply: ({ ok, data, since, isBehind }) => ok && !isBehind && dispatch({ type: 'rooms', rooms: data.rooms, since }),
    }),

    policy: () => refresh(api.policy(), spread()),

    /** Reads what people are called, and how they look. */
    people() {
      const now = Date.now();
      if (!model().data[PEOPLE]?.people) namesAt = now;
      else if (namesAt <= now) namesAt = Math.max(now + spread(), namesAt + NAMES_PAUSE);
      refresh(api.people(), namesAt - now);
    },

    groups: () => refresh(api.groups()),
    pages: ({ own, calm }) => pageReads(model(), calm).forEach(({ call, pause }) => refresh(call, pause + (own ? 0 : spread()))),

    deliver: () => outbox.deliver(),

    /** Sent once, without retries, because others see it only for a moment. */
    typing: sometimes(3000, ({ chat, thread }) => {
      if (token() && !nodes.isBusy()) sendOnce(nodes, api.typing(chat, thread), { token: token() });
    }),

    active: sometimes(60_000, () => sendOnce(nodes, api.reportActive(), { token: token() })),

    'know-nodes'({ nodes: urls, named = false }) {
      nodes.named = named;
      if (nodes.learn(urls)) keep('nodes', urls);
      reach.learned(urls);
    },
    'know-cluster': ({ id }) => id && keep('cluster', id),

    restart,
    /** After a restore, the log may be shorter than what this page has read. This answer includes all of it. */
    'check-position': sometimes(5000, async () => {
      const { ok, applied = Infinity } = await get(api.rooms({ consistency: 'linearizable' }));
      if (ok && applied < model().cursor) restart();
    }),

    /** The name still belongs to the person at the screen. */
    'end-session'({ detail }) {
      const { me } = model();
      const stored = recall('me', null);
      // Another tab has signed in again, and this one hasn't noticed yet.
      const isReplaced = stored?.token && stored.name === me?.name && stored.token !== me?.token;
      const ended = me && detail ? { name: me.name, ended: detail } : null;
      const left = isReplaced ? stored : ended;
      keep('me', left);
      dispatch({ type: 'become', me: left, id: newId(Date.now()) });
      restart();
    },
    focus: ({ pane }) => queueMicrotask(() => focusInput(pane)),

    recheck: rechecker({ nodes, model, dispatch, load }, spread),
    ...reminderEffects({ nodes, model, dispatch, load }, (news) => commands.notify(news)),
    notify: notifier(model, (chat, line) => {
      if (model().dialog?.kind === 'picture') set({ dialog: null });
      const panel = model().panelCovers ? null : model().panel;
      dispatch(line.thread || !(model().started || model().copiedAt) ? { type: 'link', index: line.index } : { type: 'open', chat, line, panel });
    }),
  };

  return (command) => {
    try {
      commands[command.do](command);
    } catch (error) {
      // One command must not end the stream that has brought it.
      console.error(error);
    }
  };
}

/** Runs at most once within a time. @param {number} millis @param {(command: any) => void} action */
function sometimes(millis, action) {
  let last = 0;
  return (/** @type {any} */ command) => {
    if (Date.now() - last < millis) return;
    last = Date.now();
    action(command);
  };
}
