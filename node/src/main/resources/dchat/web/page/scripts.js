// @ts-check
/** The page's only Trusted Types policy. It allows three scripts, and no HTML except escaped text. */

import { pageVersion } from './version.js';

const URLS = {
  serviceWorker: '/worker.js',
  highlighter: `/web/${pageVersion()}/highlighter.js`,
  formats: `/web/${pageVersion()}/composer/format-buttons.js`,
};
const rules = {
  createScriptURL: (/** @type {keyof URLS} */ name) => URLS[name],
  createHTML: (/** @type {string} */ text) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;'),
};
const policy = /** @type {any} */ (globalThis).trustedTypes?.createPolicy('dchat', rules) ?? rules;

/** @param {keyof URLS} name @returns {string} */
export const scriptUrl = (name) => policy.createScriptURL(name);

/** @param {string} text @returns {string} */
export const escapedHtml = (text) => policy.createHTML(text);
