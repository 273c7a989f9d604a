// @ts-check
/** Finds pasted output in a message: diffs, logs, columns and Markdown tables. Stars and underscores mean nothing in output. */

const TIME = String.raw`\d\d:\d\d:\d\d`;
const DATE = String.raw`\d{4}[-/]\d\d[-/]\d\d[T ]|[A-Z][a-z]{2} [ \d]?\d |[IWEF]\d{4} `;
const LEVEL = 'TRACE|DEBUG|INFO|NOTICE|WARN|WARNING|ERROR|SEVERE|FATAL|CRITICAL';

/** A time without seconds begins a line of an agenda. */
const STAMP = String.raw`\[?(?:${DATE})?${TIME}`;

const LOG = new RegExp(
  [
    STAMP,
    String.raw`\[?(?:${LEVEL})\b`,
    String.raw`(?:time|ts|level)=\S`,
    String.raw`\{".*\}$`,
    String.raw`\S+ \S+ \S+ \[\d\d/[A-Z][a-z]{2}/\d{4}:`,
    String.raw`\s+at \S.*[\d)]$`,
    String.raw`\s+File ".*", line \d`,
    String.raw`Traceback \(|Caused by: |Exception in thread `,
    String.raw`[\w.$]*(?:Exception|\wError)(?::|$)`,
  ]
    .map((beginning) => `^(?:${beginning})`)
    .join('|'),
);
const CERTAINLY_LOG = new RegExp(String.raw`^${STAMP}.{0,40}\b(?:${LEVEL})\b`);

/** Some people type two spaces after a sentence. */
const COLUMNS = /\S(?: {3,}|\t)\S|[^\s.!?] {2}\S/;

/** Converters put several spaces after the sign of an item or a quote. */
const SIGN = /^[ \t]*(?:[-*>]|\d{1,9}\.)[ \t]+/;
const BULLET = /^[ \t]*•[ \t]/;

const ROW = /^\|.*\|\s*$/;
const RULER = /^\|(?: *:?-+:? *\|)+\s*$/;

const DIFF =
  /^(?:[-+ ]|@@ |\\ No newline|diff -|index \w+\.\.|(?:new|old|deleted) (?:file )?mode \d|similarity index |rename (?:from|to) )/;
const HUNK = /^@@ -\d[\d,]* \+\d[\d,]* @@/;

/** Pros and cons begin with the same signs as the changed lines of a diff. */
const CHANGED_CODE = /^[-+](?: {2}|\t| ?[a-z_"][\w."-]*(?:: \S+$|\()|[\w. ]+=|.*[;{}]$)/;

/** Opens a code block. A longer fence may enclose a shorter one; its limit keeps the search for the end linear. */
export const FENCE = /(?<fence>(?<!`)`{4,16}(?=[\w+#-]*\n)|```)/.source;

const CODE = new RegExp(String.raw`${FENCE}[^]+?\k<fence>|\x60[^\x60\n]+\x60`, 'g');

/** @typedef {{from: number, to: number, table: boolean, language: string}} Range   the characters of whole lines, without the last line end */

/**
 * Returns the pasted output in a text. Whoever writes three backticks has marked it already, except for tables.
 *
 * @param {string} text @returns {Range[]}
 */
export function pastedIn(text) {
  const guesses = !text.includes('```');
  const lines = (guesses ? text : text.replace(CODE, (code) => code.replaceAll('|', ' '))).split('\n');
  /** @type {Range[]} */ const ranges = [];
  for (let at = 0, from = 0; at < lines.length;) {
    const rows = tableAt(lines, at);
    const changes = guesses && diffAt(lines, at);
    const count = rows || changes || (guesses ? logAt(lines, at) || columnsAt(lines, at) : 0);
    const to = from + lines.slice(at, at + (count || 1)).join('\n').length;
    if (count) ranges.push({ from, to, table: rows > 0, language: changes ? 'diff' : '' });
    at += count || 1;
    from = to + 1;
  }
  return ranges;
}

/** Returns the number of lines of a table that begins here. @param {string[]} lines @param {number} at */
function tableAt(lines, at) {
  if (!ROW.test(lines[at]) || !RULER.test(lines[at + 1] ?? '')) return 0;
  let end = at + 2;
  while (ROW.test(lines[end] ?? '')) end++;
  return end - at;
}

/** The same for a diff: it has a hunk's header, or both removes and adds code. @type {typeof tableAt} */
export function diffAt(lines, at) {
  if (!DIFF.test(lines[at]) || continuesDiff(lines, at - 1)) return 0;
  let end = at;
  while (continuesDiff(lines, end)) end++;
  const run = lines.slice(at, end);
  const signs = new Set(run.filter((line) => CHANGED_CODE.test(line)).map((line) => line[0]));
  return signs.size === 2 || run.some((line) => HUNK.test(line)) ? run.length : 0;
}

/** Terminals drop the blank of an empty context line. A list may follow the diff. @param {string[]} lines @param {number} at */
function continuesDiff(lines, at) {
  const [before, line, after] = [at - 1, at, at + 1].map((index) => lines[index] ?? '');
  return line ? DIFF.test(line) : DIFF.test(before) && DIFF.test(after) && !/^- \S/.test(after);
}

/** The same for a log: two entries, or one with a time and a level. Indented lines continue it. @type {typeof tableAt} */
function logAt(lines, at) {
  if (!LOG.test(lines[at])) return 0;
  let entries = 0;
  let end = at;
  for (; end < lines.length; end++) {
    if (LOG.test(lines[end])) entries++;
    else if (!/^\s+\S/.test(lines[end])) break;
  }
  return entries > 1 || CERTAINLY_LOG.test(lines[at]) ? end - at : 0;
}

/** @param {string} line */
const hasColumns = (line) => COLUMNS.test(line.replace(SIGN, ''));

/** The same for three lines with columns, as from "df -h". Single other lines may stand between them. @type {typeof tableAt} */
function columnsAt(lines, at) {
  if (!hasColumns(lines[at])) return 0;
  let count = 0;
  let end = at;
  for (let next = at; next < lines.length && next <= end + 1 && !BULLET.test(lines[next]); next++) {
    if (!hasColumns(lines[next])) continue;
    count++;
    end = next + 1;
  }
  return count > 2 ? end - at : 0;
}

/** Returns the cells of a table's rows, the heading first. @param {string} table */
export const cellsOf = (table) =>
  table
    .split('\n')
    .filter((_, index) => index !== 1)
    .map((row) =>
      row
        .trim()
        .slice(1, -1)
        .split(/(?<!\\)\|/)
        .map((cell) => cell.trim().replaceAll('\\|', '|')),
    );
