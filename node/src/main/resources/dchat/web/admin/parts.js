// @ts-check
/**
 * What the pages of the administration are made of.
 *
 * @typedef {import('../state/model.js').Model} Model
 * @typedef {import('../api/calls.js').Call} Call
 * @typedef {import('../preact.js').ComponentChild} Child
 *
 * @typedef {object} Props
 * @prop {Model} model
 * @prop {Actions & {refresh: () => void, reveal: (secret: Secret | null) => void}} actions
 * @prop {number} revision  grows when what was read may be out of date
 *
 * @typedef {object} Secret  shown once, above the page
 * @prop {string} title
 * @prop {string} words
 * @prop {{label: string, value: string}[]} values
 */

import { h } from '../preact.js';
import { dayIn, timeOf } from '../messages/text.js';
import { Pages, Remote } from '../page/forms.js';
import { isEnter } from '../page/input.js';
import { roleOf } from '../state/model.js';
/** @import { Actions } from '../app/actions.js' */

/** @param {Model} model */
export const isOwner = (model) => roleOf(model) === 'owner';

/** Shows the answer to a GET request. @param {Props} props @param {Call} call @param {(found: any) => Child} show */
export const loaded = ({ model, actions, revision }, call, show) => h(Remote, { model, actions, revision, call, show });

/**
 * Shows a list that comes in pages.
 *
 * @param {Props} props @param {Call} call @param {(found: any) => Call | null} next @param {(found: any) => Child} show
 */
export const paged = ({ model, actions, revision }, call, next, show) =>
  h(Pages, { key: call.path, model, actions, revision, call, next, show });

/** @param {string} page such as people/ann @param {Child} content @param {object} [attributes] */
export const link = (page, content, attributes) =>
  h('a', { href: `#admin${page && '/'}${page}`, ...attributes }, content);

/** @param {string} title @param {...Child} content */
export const section = (title, ...content) => h('section', null, h('h3', null, title), ...content);

/** A section that few companies need. @param {string} title @param {...Child} content */
export const folded = (title, ...content) => h('details', { class: 'folded' }, h('summary', null, title), ...content);

/** @param {...Child} words */
export const note = (...words) => h('p', { class: 'faint' }, ...words);

/** What a page is for, and its main button. @param {Child} words @param {...Child} buttons */
export const intro = (words, ...buttons) => h('div', { class: 'intro' }, note(words), ...buttons);

/** @param {string} words @param {boolean} [warns] */
export const tag = (words, warns) => h('span', { class: warns ? 'tag warning' : 'tag' }, words);

/** @param {Child[]} rows @param {Child} [empty] what stands there without any */
export const list = (rows, empty) => (rows.length ? h('ul', { class: 'entries' }, rows) : empty && note(empty));

/** @param {string | number} key @param {Child} title @param {Child} detail @param {...Child} controls */
export const row = (key, title, detail, ...controls) =>
  h(
    'li',
    { key },
    h('div', { class: 'about' }, h('div', null, title), detail && h('small', null, detail)),
    h('div', { class: 'controls' }, ...controls),
  );

/** A button that opens a dialog. @param {Props} props @param {string} label @param {object} dialog @param {object} [attributes] */
export const opener = ({ actions }, label, dialog, attributes) =>
  h('button', { type: 'button', onClick: () => actions.dialog(dialog), ...attributes }, label);

/** @param {string} label @param {(text: string) => void} changed */
export const searchField = (label, changed) =>
  h('input', {
    type: 'search',
    placeholder: label,
    'aria-label': label,
    autocomplete: 'off',
    maxLength: 64,
    onInput: (/** @type {any} */ event) => changed(event.target.value.trim()),
    // Enter would submit the surrounding form.
    onKeyDown: (/** @type {KeyboardEvent} */ event) => isEnter(event) && event.preventDefault(),
  });

/** Returns for example "yesterday, 14:02". @param {string} at @param {number} now */
export const dayAndTime = (at, now) => `${dayIn(at, now)}, ${timeOf(at)}`;
