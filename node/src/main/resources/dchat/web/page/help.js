// @ts-check
/** The list of keys and commands, and the link to the manual. */

import { h } from '../preact.js';
import { commandsFor, usageOf } from '../composer/slash.js';

const KEYS = [
  ['Enter, Shift Enter', 'send; start a new line. On a touch screen and after ```, Enter starts a new line and Ctrl Enter sends'],
  ['Ctrl B, Ctrl I, Ctrl E', 'bold, italic, code block'],
  ['@ and a few letters', 'mention a person or a group; @here and @channel reach the room'],
  ['#room, [text](https://…)', 'link to a room or a page'],
  [': and a few letters', 'write an emoji, such as :smile:'],
  ['**bold** *italic* ~~struck~~ `code`', 'format words; lines that begin with - or 1. are lists, and with > quotes'],
  ['↑ in an empty line', 'edit your last message; clear it and press Enter to delete it'],
  ['Page Up, Page Down', 'scroll the messages while you write'],
  ['Ctrl K', 'go to a room or a person, or search'],
  ['Alt ↑, Alt ↓', 'the conversation above or below'],
  ['Alt Shift ↑, Alt Shift ↓', 'the next unread conversation, mentions and direct messages first'],
  ['Ctrl O (⌘ O on a Mac)', 'go back to where you were before a jump, such as to a quoted message'],
  ['Shift Esc', 'mark everything as read'],
  ['Shift Tab, then ↑ and ↓', 'choose a message (Shift Tab twice while the formatting buttons are shown); then R replies with a quote, T opens its thread, E edits, C copies its text, L copies its link, F forwards it, B saves it, M sets a reminder, U marks it unread, P pins, D deletes, W shows who reacted, 1 to 6 and + react'],
  ['F6', 'switch between the conversation and the thread beside it'],
  ['Esc', 'stop answering, editing or choosing; close the thread, the side panel or the list of conversations; otherwise mark the room as read and dismiss “25 new”'],
];

/** @param {string} title @param {string[][]} rows */
const list = (title, rows, translate = true) => [h('h3', null, title), h('dl', { class: 'keys', tabIndex: 0 }, rows.flatMap(([what, does]) => [h('dt', { translate }, what), h('dd', null, does)]))];

/** The node that served the page may be down. A service worker then gets the manual elsewhere. @param {import('../app/actions.js').Actions} actions */
export const guideLink = (actions) =>
  h('a', { class: 'button', href: `${navigator.serviceWorker?.controller ? '' : actions.nodeUrl()}/help/using/browser.html`, target: '_blank' }, 'User guide');

export const Help = ({ model, actions }) => [
  // Otherwise the link would get the focus, and a second Enter after /help would open it.
  h('h2', { tabIndex: -1, autofocus: true }, 'Keys and commands'),
  h('p', null, guideLink(actions)),
  list('Keys', KEYS),
  list('Commands', [...commandsFor(model).map((command) => [usageOf(command), command.does]), ['//text', 'send a text that begins with a slash']], false),
];
