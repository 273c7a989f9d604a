// @ts-check
/**
 * A pane shows one conversation, with its own position, draft and input. The list and the URL belong to the main pane.
 *
 * @typedef {object} Pane
 * @prop {string} id
 * @prop {Key} chat
 * @prop {number} visit                 grows each time the pane turns to another conversation
 * @prop {boolean} atEnd                the newest message is on the screen
 * @prop {{id: string} | null} jump     the message to which a search has led, a new object each time
 * @prop {{index: number} | null} start where the unread messages begin, until the timeline has gone there
 * @prop {{from: number, to: number} | null} screen   the messages that were on the screen since the last jump
 * @prop {boolean} held                 messages were marked as unread, so showing them doesn't read them
 * @prop {number[] | null} noted        messages whose mentions were reported as read
 * @prop {boolean} called               the conversation had a number when it was opened
 *
 * @import { Key } from './conversation.js'
 * @import { Model } from './model.js'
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
  held: false,
  noted: null,
  called: false,
});

/** @param {Model} model @param {string} id @param {Partial<Pane>} change @returns {Model} */
export function withPane(model, id, change) {
  return { ...model, panes: { ...model.panes, [id]: { ...model.panes[id], ...change } } };
}

/** Turns a pane to the end of a conversation. @param {Model} model @param {string} id @param {Key} chat */
export const turned = (model, id, chat) => withPane(model, id, newPane(id, chat, (model.panes[id]?.visit ?? 0) + 1));

/** @param {Model} model @param {Key} chat */
export const panesOn = (model, chat) => Object.values(model.panes).filter((pane) => pane.chat === chat);

/** @param {Model} model @param {Key} chat */
export const isOpen = (model, chat) => panesOn(model, chat).length > 0;

/** Returns where a pane keeps its draft for a conversation. @param {Key} chat @param {string} pane */
export const draftKey = (chat, pane) => (pane === MAIN ? chat : `${chat}/${pane}`);

/** @param {string} key of a draft */
export const chatOfDraft = (key) => /** @type {Key} */ (key.split('/')[0]);

/** @param {string} pane */
export const inputId = (pane) => (pane === MAIN ? 'line' : `line-${pane}`);
