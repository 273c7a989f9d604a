// @ts-check
/**
 * What views can do. The actions of the main pane also serve the rest of the page.
 *
 * @typedef {ReturnType<typeof pageActions> & ReturnType<typeof paneActions> & Panes} Actions
 * @typedef {{inPane: (pane: string, handlers?: Handlers) => Actions}} Panes
 *
 * @typedef {Parameters<typeof accounts>[0] & Parts} World
 * @typedef {object} Parts
 * @prop {(command: import('./update.js').Command) => void} run
 * @prop {import('../cluster/watcher.js').Watcher} watcher
 * @prop {ReturnType<typeof import('../notifications/push.js').pushes>} push
 *
 * @import { Key } from '../state/conversation.js'
 * @import { Line, Model } from '../state/model.js'
 * @import { Handlers, Message } from './update.js'
 */

import { accounts } from '../accounts/accounts.js';
import { isLimited } from '../accounts/limited.js';
import { api } from '../api/calls.js';
import { newId } from '../composer/outbox.js';
import { attachedTo, draftOf } from '../composer/writing.js';
import { countReaction } from '../emoji/quick-reactions.js';
import { attach, fileActions } from '../files/file-actions.js';
import { moderationActions } from '../moderation/moderation-actions.js';
import { checkPush } from '../notifications/push-check.js';
import { closeNotifications } from '../notifications/shown.js';
import { presented } from '../offline/reading.js';
import { nextStop } from '../reading/next-unread.js';
import { roomActions } from '../rooms/room-actions.js';
import { keyIn } from '../state/conversation.js';
import { calls, isModerator } from '../state/model.js';
import { MAIN, linesIn, openThread, threadOf, threadPane } from '../state/panes.js';
import { IN_THREAD } from '../threads/replies.js';
import { returnFocus } from '../page/focus.js';
import { requests } from '../page/requests.js';

/** Returns the actions of the main pane. @param {World} world */
export function actionsOf(world) {
  const shared = pageActions(world);
  /** @type {Panes['inPane']} */
  const inPane = (pane, handlers) => ({ ...shared, ...paneActions(world, shared, pane, handlers), inPane });
  return inPane(MAIN);
}

/** On a small screen, a panel covers the conversation, so it closes when one is opened. @param {Model} model */
const panelBeside = (model) => (model.panelCovers ? null : model.panel);

/** @param {World} world */
function pageActions(world) {
  const { model, dispatch, watcher, push } = world;
  const { ask, read, change, submit, dialog } = requests(world);
  const set = (/** @type {Partial<Model>} */ change) => dispatch({ type: 'set', change });
  return {
    ...accounts(world),
    ...roomActions(world),
    ...moderationActions(world),
    ...fileActions(world),
    ...push,
    /** @param {Parameters<typeof checkPush>[2]} report @param {AbortSignal} signal */
    checkPush: (report, signal) => checkPush(world.nodes, model(), report, signal),
    /** For what goes on after a response. */
    model,
    ask,
    read,
    change,
    submit,
    set,
    dialog,
    /** @param {number} index of a message */
    openMessage: (index) => dispatch({ type: 'link', index }),
    /** @param {string} thread id of a root in the open conversation @param {Line} [line] a reply to go to */
    openThread(thread, line) {
      if (!line && thread === openThread(model())?.id) returnFocus(threadPane(thread));
      dispatch({ type: 'thread', thread, line, panel: panelBeside(model()) });
    },
    /** @param {number} index of an item of Activity */
    readItem(index) {
      change(api.readActivity(index));
      closeNotifications(({ reminder }) => reminder === index);
      set({ reminders: model().reminders.filter((one) => one.index !== index) });
    },
    closeThread: () => dispatch({ type: 'thread' }),
    /** Asks first if that would clear a mention or a direct message, because it can't be undone. */
    markAllRead({ alwaysAsk = false } = {}) {
      const { personal, cursor } = model();
      const waiting = personal ? calls(model()) : 0;
      if (!waiting && !alwaysAsk) return dispatch({ type: 'mark-all-read' });
      const what = waiting === 1 ? 'one mention or direct message' : `${waiting} mentions and direct messages`;
      const words = waiting ? `This includes ${what} that you haven’t read.` : 'This can’t be undone.';
      const question = { title: 'Mark everything as read?', words, done: 'Mark as read' };
      dialog({ kind: 'confirm', question, call: api.markAllRead(cursor), change: { allReadTo: cursor } });
    },
    nodeUrl: () => world.nodes.current,
    member: () => Boolean(model().me?.token),
    /** @param {Parameters<typeof watcher.askDemo>[0]} deed */
    demo: (deed) => watcher.askDemo(deed),
  };
}

/** @param {World} world @param {ReturnType<typeof pageActions>} shared @param {string} pane @param {Handlers} [handlers] */
function paneActions(world, shared, pane, handlers) {
  const { model, dispatch, run } = world;
  const thread = threadOf(pane);
  const here = () => model().pane.chat;
  const tell = (/** @type {Message} */ message) => dispatch({ pane, ...message }, handlers);

  /** Something that the reader does and that gets its own id. @param {string} type @param {object} more */
  const act = (type, more) => tell({ type, id: newId(Date.now()), at: new Date().toISOString(), ...more });

  /** @param {Key} chat @param {{unread?: boolean}} [options] */
  function open(chat, options) {
    tell({ type: 'open', chat, ...options, panel: panelBeside(model()) });
    // It may be open already, with the focus in a thread beside it.
    queueMicrotask(() => returnFocus(MAIN));
  }

  /** Shows a message, as nodes send it, in its conversation. @param {object} line @param {string} [thread] opens beside it */
  const jump = (line, thread, unread = false) =>
    tell({ type: 'open', chat: keyIn(line, model().me?.name), line, thread, unread, panel: panelBeside(model()) });

  return {
    dispatch: tell,
    current: here,
    thread,
    open,
    jump,
    nextUnread(step = 1) {
      const stop = nextStop(model(), step);
      if (!stop) return shared.set({ notice: 'No other conversation is unread.' });
      shared.set({ panel: panelBeside(model()), drawer: false, admin: null });
      dispatch(stop, threadOf(stop.pane ?? MAIN) ? IN_THREAD : undefined);
    },
    /** @param {Key} chat @param {Line} line */
    markUnread: (chat, line) => tell({ type: 'mark-unread', chat, line }),
    /** @param {Key} chat @param {string} text @param {string} who */
    send: (chat, text, who) => act('send', { chat, text, who }),
    /** @param {Key} chat @param {string} text @param {string} [forwardedTo] */
    tell: (chat, text, forwardedTo) => act('tell', { chat, text, forwardedTo }),
    /** @param {Line} line @param {string} emoji */
    react(line, emoji, chat = here()) {
      countReaction(emoji);
      act('react', { chat, line, emoji });
    },
    /** @param {Key} chat @param {string} target */
    remove: (chat, target) => act('remove', { chat, target }),
    /** @param {File[]} files */
    attachHere(files) {
      attach(world, pane, files);
      // The next key may be Enter.
      returnFocus(pane);
    },
    /** @param {Key} chat */
    draft: (chat) => draftOf(model(), chat, pane).text,
    /** @param {Key} chat */
    attached: (chat) => attachedTo(model(), chat, pane),
    /** Whether the reader may delete what others wrote here. */
    rules: () => isModerator(model()) || (model().chats[here()]?.owner === model().me?.name && !isLimited(model())),
    archived: () => Boolean(model().chats[here()]?.archived),
    /** @param {'reply' | 'edit'} what @param {Line} line */
    about: (what, line) => tell({ type: 'about', about: { act: what, line } }),
    /** @param {Line} line */
    toQuoted(line) {
      const quoted = linesIn(presented(model()), here()).find((other) => other.id === line.replyTo);
      if (thread && line.replyTo === thread) tell({ type: 'first' });
      else if (quoted?.thread && (thread || !quoted.alsoInRoom)) shared.openThread(quoted.thread, quoted);
      else if (quoted) tell({ type: 'open', chat: here(), line: { id: quoted.id, index: quoted.index } });
      else if (line.thread && !thread) shared.openThread(line.thread, line);
      else run({ do: 'find-quoted', chat: here(), id: line.replyTo });
    },
  };
}
