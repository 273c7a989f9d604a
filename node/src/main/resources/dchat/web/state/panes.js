// @ts-check
/**
 * The pane shows the open conversation. Views get its thread as a second pane, whose id gives it its own draft and input.
 *
 * @typedef {object} Pane
 * @prop {string} id
 * @prop {Key} chat
 * @prop {number} visit                 grows each time the pane turns to another conversation
 * @prop {boolean} atEnd                the newest message is on the screen
 * @prop {{id: string, quiet?: boolean} | null} jump   the message to which a search has led, a new object each time; quiet: it doesn't get the focus
 * @prop {{index: number, exact?: boolean, mention?: boolean} | null} start   where the unread messages begin, until the timeline has gone there; exact: the message for its top
 * @prop {number} [top]                 the first message on the screen, or the one to which the pane is about to jump
 * @prop {number} [bottom]              the last message on the screen
 * @prop {{from: number, to: number} | null} screen   the messages that were on the screen since the last jump
 * @prop {{start?: Pane['start'], top: number, atEnd: boolean} | null} inCopy   the position in the offline copy, and the start that led there
 * @prop {import('../reading/places.js').Position[]} back   where the reader was before each jump, the latest last
 * @prop {Origin} [origin]             where the reader was before a jump from another conversation
 * @prop {boolean} held                 messages were marked as unread, so showing them doesn't read them
 * @prop {import('../reading/overlooked.js').Overlooked} [overlooked]
 * @prop {number} [skippedTo]           the stream's position when the reader last asked for the newest messages
 * @prop {number[] | null} noted        the items of Activity that were reported as read
 * @prop {boolean} called               the conversation had a number when it was opened
 * @prop {Thread | null} thread         the thread beside it, which closes when the pane turns to another conversation
 *
 * @typedef {{chat: Key, thread?: string, top?: number, origin?: Origin}} Origin   top: absent at the end
 *
 * @typedef {Pick<Pane, 'atEnd' | 'top' | 'bottom' | 'start' | 'screen' | 'back' | 'held' | 'noted' | 'overlooked' | 'skippedTo'> & ThreadState} Thread
 *
 * @typedef {object} ThreadState
 * @prop {string} id                    of its root
 * @prop {Line | null} root             null until the first page has arrived
 * @prop {Line[]} lines                 an unbroken part of the replies, oldest first
 * @prop {boolean} older
 * @prop {boolean} live
 * @prop {boolean} loading
 * @prop {number} marker                the last reply that was read
 * @prop {number | null} newAfter
 * @prop {{id: string, index: number} | null} jump
 * @prop {boolean} [covers]             there is no room for the conversation beside it
 * @prop {string} [problem]             why a page is missing
 * @prop {boolean} [mayResume]         it was opened without a target, so the reader's place may win
 * @prop {boolean} [gone]
 * @prop {boolean} [copied]
 * @prop {Record<string, number>} [typing]  when each person was last seen typing here
 *
 * @import { Key } from './conversation.js'
 * @import { Line, Model } from './model.js'
 */

export const MAIN = 'main';

/** @param {string} id @param {Key} chat @returns {Pane} */
export const newPane = (id, chat, visit = 0) => ({
  id,
  chat,
  visit,
  atEnd: true,
  jump: null,
  start: null,
  screen: null,
  back: [],
  origin: undefined,
  held: false,
  noted: null,
  overlooked: undefined,
  skippedTo: 0,
  called: false,
  inCopy: null,
  thread: null,
});

/** @param {string} id of its root @returns {Thread} */
export const newThread = (id) => ({
  id,
  root: null,
  lines: [],
  older: true,
  live: true,
  loading: false,
  marker: 0,
  newAfter: null,
  atEnd: true,
  jump: null,
  start: null,
  screen: null,
  back: [],
  held: false,
  noted: null,
});

/** @param {Model} model */
export const openThread = (model) => model.pane.thread;

/** Changes the open thread, if there is one. @param {Model} model @param {Partial<Thread>} change */
export function withThread(model, change) {
  const thread = openThread(model);
  return thread ? withPane(model, { thread: { ...thread, ...change } }) : model;
}

/** Returns the loaded messages of a conversation, and those of its open thread. @param {Model} model @param {Key} chat */
export function linesIn(model, chat) {
  const { root, lines = [] } = (chat === model.pane.chat && openThread(model)) || {};
  return [...(model.chats[chat]?.lines ?? []), ...(root ? [root] : []), ...lines];
}

/** Returns the message that a command acts on: the highlighted one while it is on the screen, otherwise the last. @param {Model} model @param {boolean} inThread */
export function targetOf(model, inThread) {
  const thread = inThread && openThread(model);
  const { jump, top = 0, bottom = Infinity } = thread || model.pane;
  const all = thread ? [thread.root ?? [], thread.lines].flat() : (model.chats[model.pane.chat]?.lines ?? []);
  const lines = all.filter((line) => !line.deleted);
  return lines.find(({ id, index }) => id === jump?.id && top <= index && index <= bottom) ?? lines.at(-1);
}

/** Each thread has a pane id, so that it has its own draft. @param {string} root */
export const threadPane = (root) => `thread/${root}`;

/** Returns the id of the root if this is a thread's pane. @param {string} pane */
export const threadOf = (pane) => (pane.startsWith('thread/') ? pane.slice('thread/'.length) : undefined);

/** @param {Model} model @param {Partial<Pane>} change @returns {Model} */
export const withPane = (model, change) => ({ ...model, pane: { ...model.pane, ...change } });

/** Returns the way back without its stops in a conversation. @param {Origin | undefined} origin @param {Key} key @returns {Origin | undefined} */
export function withoutStops(origin, key) {
  if (!origin) return undefined;
  const earlier = withoutStops(origin.origin, key);
  return origin.chat === key ? earlier : { ...origin, origin: earlier };
}

/** Returns the position with a message at the top, which also outlasts a snapshot. @param {number} index */
export const startAt = (index) => ({ start: { index, exact: true }, atEnd: false });

/** Turns the pane to the end of a conversation. @param {Model} model @param {Key} chat */
export const turned = (model, chat) => withPane(model, newPane(MAIN, chat, model.pane.visit + 1));

/** @param {Model} model @param {Key} chat */
export const isOpen = (model, chat) => model.pane.chat === chat;

/** Returns where a pane keeps its draft for a conversation. @param {Key} chat @param {string} pane */
export const draftKey = (chat, pane) => (pane === MAIN ? chat : `${chat}/${pane}`);

/** @param {string} key of a draft */
export const chatOfDraft = (key) => /** @type {Key} */ (key.split('/')[0]);

/** @param {string} key of a draft */
export const threadOfDraft = (key) => threadOf(key.slice(key.indexOf('/') + 1));

/** @param {string} pane */
export const inputId = (pane) => (pane === MAIN ? 'line' : `line-${pane.split('/')[0]}`);
