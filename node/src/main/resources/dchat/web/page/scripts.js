// @ts-check
/** The only scripts that the page may start. The Content Security Policy allows one Trusted Types policy. */

import { pageVersion } from './version.js';

const URLS = { serviceWorker: '/worker.js', highlighter: `/web/${pageVersion()}/highlighter.js` };
const rules = { createScriptURL: (/** @type {keyof URLS} */ name) => URLS[name] };
const policy = /** @type {any} */ (globalThis).trustedTypes?.createPolicy('dchat', rules) ?? rules;

/** @param {keyof URLS} name @returns {string} */
export const scriptUrl = (name) => policy.createScriptURL(name);
