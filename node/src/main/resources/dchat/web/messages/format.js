// @ts-check
/**
 * Reads what people write: quotes, lists, and bold, italic and struck words. It is a small part of Markdown, and careful with
 * paths, names and formulas that only look like it. examples/texts.json shows the rules; the terminal client follows them, too.
 */

import { hostBeside } from './links.js';
import { inlineParts, parts } from './text.js';

/** Stars and underscores format nothing inside a word. Other scripts have no spaces, or join a word and its article. */
const WORD = String.raw`\p{Script=Latin}\p{Script=Greek}\p{Script=Cyrillic}\p{N}_`;

/** What may stand before and after a formatted text. A path, a pattern or a product has something else there. */
export const BEFORE = new RegExp(String.raw`^$|[\s("'\[{|:,;<>]|(?![${WORD}])[^\x00-\x7f]`, 'u');
export const AFTER = new RegExp(String.raw`^$|^[\s)"'\]}|:,;<>!?%/-]|^\.(?![${WORD}])|^(?![${WORD}])[^\x00-\x7f]`, 'u');
const FIRST = /^[^\s\p{Pe},;:]/u;
const FIRST_OF_PATTERN = /^[.\/\\]/;
const LAST = /^[^\s\p{Ps}]$/u;

const FORMATS = ['*', '**', '***', '_', '~~'];
const ALL = /** @type {const} */ (['bold', 'italic', 'struck']);

/** One hash begins a script's comment, and two more at the end make a banner. */
const HEADING = /^#{2,6} +/;

/** Without a bullet, a list has at least two items. One line with a dash may be a signature, one with a star an action. */
const ITEM = /^[ \t]*(?:[-*•]|\d{1,9}\.)[ \t]+(?![ \t]*[-*] )/;
const INDENTED = /^[ \t]{2}/;
const DEEPEST = 5;

/** @typedef {'bold' | 'italic' | 'struck'} Look */

/**
 * @typedef {object} Piece
 * @prop {'text' | 'sign' | 'code' | 'link' | 'room' | 'mention'} kind   signs only format, and aren't shown
 * @prop {string} text
 * @prop {Look[]} looks
 * @prop {string} [url]      of a link with another text
 * @prop {string} [host]     must be shown beside such a link
 * @prop {Piece[]} [label]   the text of such a link, if it has formats
 */

/**
 * @typedef {object} Line
 * @prop {'plain' | 'quote' | 'item' | 'block'} kind   a block is code, and may have several lines
 * @prop {string} sign       what makes it a quote or an item
 * @prop {number} depth      of an item, from 0
 * @prop {Piece[]} pieces
 * @prop {string} [code]     a block's text, without its fences
 * @prop {string} [language] of a block, in lower case; empty if unknown
 * @prop {boolean} [table]   the block is a Markdown table
 */

/** @import { Known, Part } from './text.js' */

/** Splits a text into lines and their pieces. Together, they have all its characters but some line ends. @param {string} text @param {Known} [known] @returns {Line[]} */
export function linesOf(text, known) {
  /** @type {Line[]} */ const lines = [];
  /** @type {Part[]} */ let line = [];
  const end = () => {
    lines.push(lineOf(line));
    line = [];
  };
  const all = parts(text, known);
  // There, a space marks a line as unchanged.
  const isDiff = /^@@ -\d/m.test(text);
  for (const part of all) {
    if (part.kind === 'block') {
      const indent = !isDiff && line.length === 1 && line[0].kind === 'text' && /^ +$/.test(line[0].text) ? line[0].text : '';
      if (indent) line = [];
      if (line.length) end();
      const pieces = part.inside?.flatMap((inner) => piecesOf(inner, [])) ?? piecesOf({ ...part, before: indent + part.before }, []);
      lines.push({ kind: 'block', sign: '', depth: 0, pieces, code: outdented(part.text, indent), language: part.language ?? '', table: part.table });
    } else if (part.kind === 'text') {
      part.text.split('\n').forEach((next, index) => {
        if (index) end();
        if (next) line.push({ ...part, text: next });
      });
    } else line.push(part);
  }
  if (line.length || all.at(-1)?.kind !== 'block') end();
  return withLists(lines);
}

/** Removes the indentation of a block's fences from its code, if all lines have it. @param {string} code @param {string} indent */
function outdented(code, indent) {
  if (!indent) return code;
  const lines = code.replace(/\n +$/, '').split('\n');
  return lines.map(lines.every((one) => !one.trim() || one.startsWith(indent)) ? (one) => one.slice(indent.length) : String).join('\n');
}

/** Returns the pieces of a table's cell. @param {string} text @param {Known} known */
export const piecesOfCell = (text, known) => styled(inlineParts(text, known));

/** @param {Part} part @param {Look[]} looks @returns {Piece[]} */
const piecesOf = ({ kind, text, before, after, url }, looks) =>
  /** @type {Piece[]} */ ([{ kind: 'sign', text: before, looks }, { kind: kind === 'block' ? 'code' : kind, text, looks, ...(url && linkTo(url, text)) }, { kind: 'sign', text: after, looks }])
    .filter((piece) => piece.text);

/** A URL in a link's text stays as it was typed, and leads nowhere else. @param {string} url @param {string} text */
function linkTo(url, text) {
  const label = piecesOfCell(text, {}).map((piece) => (piece.kind === 'link' ? { ...piece, kind: /** @type {const} */ ('text') } : piece));
  const shown = wordsOf(label);
  return { url, host: hostBeside(shown, url), ...(shown !== text && { label }) };
}

/** Returns what a reader sees of some pieces. @param {Piece[]} pieces @returns {string} */
export const wordsOf = (pieces) => pieces.map(({ kind, text, label }) => (label ? wordsOf(label) : kind === 'sign' ? '' : text)).join('');

/** @param {Part[]} line @returns {Line} */
function lineOf(line) {
  const first = line[0]?.kind === 'text' ? line[0].text : '';
  const whole = line.length === 1;
  const quoted = first.startsWith('> ') ? '> ' : first === '>' && whole ? '>' : '';
  const item = first.match(ITEM)?.[0] ?? '';
  const hashes = line.at(-1)?.text.endsWith('##') ? '' : (first.match(HEADING)?.[0] ?? '');
  const sign = quoted || (whole && (item || hashes) === first ? '' : item || hashes);
  const rest = sign ? [{ ...line[0], text: first.slice(sign.length) }, ...line.slice(1)] : line;
  if (sign && hashes) return { kind: 'plain', sign: '', depth: 0, pieces: [{ kind: 'sign', text: sign, looks: [] }, ...styled(rest, ['bold'])] };
  return { kind: quoted ? 'quote' : sign ? 'item' : 'plain', sign, depth: 0, pieces: styled(rest) };
}

/** Finds the depth of all items, and makes plain lines of those that stand alone. @param {Line[]} lines */
function withLists(lines) {
  /** @type {Line[]} */ let list = [];
  /** @type {number[]} */ let indents = [];
  const end = () => {
    if (list.length === 1 && !list[0].sign.includes('•')) Object.assign(list[0], plain(list[0]));
    list = [];
    indents = [];
  };
  // Beside a plus, a dash is a minus, and mustn't become a bullet.
  const hasPlus = lines.some(({ kind, pieces }) => kind === 'plain' && /^\+[ \t]/.test(pieces[0]?.text ?? ''));
  for (const line of lines) {
    if (hasPlus && line.sign.startsWith('-')) Object.assign(line, plain(line));
    if (line.kind === 'item') {
      const indent = line.sign.match(/^[ \t]*/)?.[0].replace(/\t/g, '    ').length ?? 0;
      while (indents.length && indent < indents[indents.length - 1]) indents.pop();
      if (indent !== indents.at(-1)) indents.push(indent);
      line.depth = Math.min(indents.length - 1, DEEPEST);
      list.push(line);
    } else if (line.kind === 'quote' || line.kind === 'plain' && line.pieces.length && !INDENTED.test(line.pieces[0].text)) end();
  }
  end();
  return lines;
}

/** @param {Line} line @returns {Line} */
function plain({ sign, pieces: [first, ...rest] }) {
  const joins = first.kind === 'text' && !first.looks.length;
  /** @type {Piece} */ const begin = { kind: 'text', text: sign + (joins ? first.text : ''), looks: [] };
  return { kind: 'plain', sign: '', depth: 0, pieces: joins ? [begin, ...rest] : [begin, first, ...rest] };
}

/**
 * A row of the same signs. What closes something is at its beginning, what opens something at its end. After a slash,
 * it opens something only if the row before the slash has closed something. Otherwise, this may be a path.
 *
 * @typedef {{part: Part, at: number, sign: string, count: number, left: number, opens: boolean, closes: boolean, beforeSlash?: Look[], closed: Look[], opened: Look[]}} Run
 */

/** Finds bold, italic and struck words in a line. @param {Part[]} line @param {Look[]} [throughout] @returns {Piece[]} */
function styled(line, throughout = []) {
  const runs = runsIn(line);
  pair(runs);
  /** @type {Piece[]} */ const pieces = [];
  const open = { bold: 0, italic: 0, struck: 0 };
  /** @type {Look[]} */ let looks = [];
  /** @param {Look[]} changed @param {1 | -1} by */
  const change = (changed, by) => {
    for (const look of changed) open[look] += by;
    if (changed.length) looks = ALL.filter((look) => open[look]);
  };
  /** @param {'text' | 'sign'} kind @param {string} text */
  const add = (kind, text) => {
    const last = pieces.at(-1);
    if (last?.kind === 'text' && kind === 'text' && last.looks === looks) last.text += text;
    else if (text) pieces.push({ kind, text, looks });
  };
  change(throughout, 1);
  let next = 0;
  for (const part of line) {
    if (part.kind !== 'text') {
      pieces.push(...piecesOf(part, looks));
      continue;
    }
    let end = 0;
    for (; runs[next]?.part === part; next++) {
      const { at, sign, count, left, closed, opened } = runs[next];
      const closing = closed.reduce((sum, look) => sum + widthOf(look), 0);
      add('text', part.text.slice(end, at));
      add('sign', sign.repeat(closing));
      change(closed, -1);
      add('text', sign.repeat(left));
      add('sign', sign.repeat(count - closing - left));
      change(opened, 1);
      end = at + count;
    }
    add('text', part.text.slice(end));
  }
  return pieces;
}

/** @param {Look} look */
const widthOf = (look) => (look === 'italic' ? 1 : 2);

/** Whether some signs could open or close a format where they stand. @param {string} text @param {number} from @param {string} signs */
function placeOf(text, from, signs) {
  const to = from + signs.length;
  const before = [...text.slice(Math.max(0, from - 2), from)].at(-1) ?? '';
  const after = text.slice(to, to + 3);
  const begins = FIRST.test(after) && !(signs === '*' && FIRST_OF_PATTERN.test(after));
  return { before, begins, opens: begins && BEFORE.test(before), closes: LAST.test(before) && AFTER.test(after) };
}

/**
 * Counts the signs that have opened a format and not closed it, after one more stretch of plain text.
 *
 * @param {Record<string, number>} earlier @param {string} text @param {number} from @param {number} to
 */
export function openSigns(earlier, text, from, to) {
  let open = { ...earlier };
  for (const { 0: signs, index } of text.slice(from, to).matchAll(/\n|[*_~]+/g)) {
    if (signs === '\n') open = {};
    const { opens, closes } = placeOf(text, from + index, signs);
    for (const run of signs.match(/\*+|_+/g)?.filter((one) => FORMATS.includes(one)) ?? []) {
      const count = open[run[0]] ?? 0;
      if (closes && count) open[run[0]] = Math.max(0, count - run.length);
      else if (opens) open[run[0]] = count + run.length;
    }
  }
  return open;
}

/** @param {Part[]} line @returns {Run[]} */
function runsIn(line) {
  /** @type {Run[]} */ const runs = [];
  const whole = line.map(({ before, text, after }) => before + text + after).join('');
  let start = 0;
  for (const part of line) {
    if (part.kind === 'text') {
      for (const { 0: signs, index } of part.text.matchAll(/[*_~]+/g)) {
        const from = start + index;
        const { before, begins, opens, closes } = placeOf(whole, from, signs);
        const last = runs.at(-1);
        const beforeSlash = begins && before === '/' && last?.part === part && last.at + last.count === index - 1 ? last.closed : undefined;
        if (!opens && !closes && !beforeSlash) continue;
        for (const { 0: run, index: inside } of signs.matchAll(/\*+|_+|~+/g)) {
          if (FORMATS.includes(run)) runs.push({ part, at: index + inside, sign: run[0], count: run.length, left: run.length, opens, closes, beforeSlash, closed: [], opened: [] });
        }
      }
    }
    start += part.before.length + part.text.length + part.after.length;
  }
  return runs;
}

/**
 * Finds for each closing row the nearest one that opens. What has opened between them formats nothing. Each row is added and removed
 * once, so this takes no longer for a text that is full of signs.
 *
 * @param {Run[]} runs
 */
export function pair(runs) {
  /** @type {Run[]} */ const open = [];
  /** @type {Record<string, number>} */ const waiting = { '*': 0, _: 0, '~': 0 };
  for (const run of runs) {
    const { sign } = run;
    while (run.closes && run.left && waiting[sign]) {
      const opener = /** @type {Run} */ (open.at(-1));
      if (opener.sign === sign) {
        const look = sign === '~' ? 'struck' : Math.min(run.left, opener.left) > 1 ? 'bold' : 'italic';
        opener.opened.push(look);
        run.closed.push(look);
        opener.left -= widthOf(look);
        run.left -= widthOf(look);
      }
      if (opener.sign !== sign || !opener.left) {
        open.pop();
        waiting[opener.sign]--;
      }
    }
    if ((run.opens || run.beforeSlash?.length) && run.left) {
      open.push(run);
      waiting[sign]++;
    }
  }
}
