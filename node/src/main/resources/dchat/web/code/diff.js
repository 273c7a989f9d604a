// @ts-check
/** Colours a diff, which needs no grammar. */

/** "--- x" without "+++" below it is a removed line, such as a comment in SQL. */
const LINES = /^(--- .*\n\+\+\+ .*|(?:@@|diff |index |[+-]).*)/m;

/** @type {Record<string, string>} */
const KINDS = { '+': 'added', '-': 'removed', '@': 'function' };

/** @param {string} diff @returns {import('./highlighter.js').Token[]} */
export const diffTokens = (diff) =>
  diff.split(LINES).map((text, at) => [text, at % 2 ? (!text.includes('\n') && KINDS[text[0]]) || 'comment' : '']);
