// @ts-check
/**
 * The rule for folds: shorten code and output, and hide sentences only if the message still doesn't fit on the screen.
 * The terminal follows it too: see examples/folds.json.
 *
 * @import { Line, Piece } from './format.js'
 * @typedef {Piece & {line: Line}} Cited
 * @typedef {{mention: number, line: Line, pieces: Cited[]}} Excerpt   mention: which of the reader's it begins with
 * @typedef {{count: number, mentions: number, excerpts: Excerpt[], end: Cited[], endOf: (block: Line) => Cited[],
 *     lastLine: string}} Fold
 * @typedef {{start: number, end: number}} Kept   a block's rows; `end` is 0 if it stays whole
 * @typedef {{rows: number, scale: number, mentions: number[]}} Block
 *     scale: the height of its rows, in rows of text; mentions: the rows that have an excerpt, from 0
 */

/** A block of this height is never long, and a message of this height fits on any screen. */
export const MAX_ROWS = 20;
const MAX_SCREEN = 60;
const LONG_BLOCK_ROWS = 10;
const OPENING_ROWS = 8;
/** What is left of the shortest block, of a mention and of the message's end. */
const PASSAGE_ROWS = 4;
const LABEL_ROWS = 1.5;
export const MAX_EXCERPTS = 3;
const CHARACTERS_BEFORE_MENTION = 40;
/** Even on a phone, an excerpt shows so much after its mention. */
const CHARACTERS_AFTER_MENTION = 70;
/** Even a phone has room for so many characters in a row. */
const MIN_COLUMNS = 20;

/**
 * Returns enough of a text's beginning for four rows of the widest window.
 *
 * @param {string} text
 */
const passageOf = (text) => text.match(/^.{0,600}(?:\n.{0,600}){0,3}/u)?.[0] ?? '';

/**
 * Returns a text's last line, unless that begins so early that no fold hides its beginning.
 *
 * @param {string} text
 */
export const lastLineOf = (text) => text.trimEnd().replace(/^(.{0,40}\n\n?)?.*$|^[^]*\n/, '');

/**
 * Returns the passages that a fold may have to repeat, or nothing if the message fits any screen.
 *
 * @param {Line[]} lines
 * @param {(piece: Piece) => boolean} isForReader
 * @returns {Fold | undefined}
 */
export function foldOf(lines, isForReader) {
  let text = '';
  const pieces = lines.flatMap((line, at) => {
    /** @type {Piece} */ const start = { kind: 'text', text: (at ? '\n' : '') + line.sign, looks: [] };
    return [start, ...line.pieces.filter(({ kind }) => kind !== 'sign')].map((piece) => {
      text += piece.text;
      return { ...piece, line, from: text.length - piece.text.length, to: text.length };
    });
  });
  const count = text.split('\n').length;
  const frames = 3 * lines.filter(({ code }) => code).length;
  if (text.split('\n').reduce((sum, { length }) => sum + 1 + Math.floor(length / MIN_COLUMNS), frames) <= MAX_ROWS)
    return undefined;

  /** @type {(from: number, to: number) => Cited[]} */
  const between = (from, to) =>
    pieces
      .filter((piece) => piece.to > from && piece.from < to)
      .map((piece) => {
        if (piece.kind !== 'text' && piece.kind !== 'code') return piece;
        return { ...piece, text: text.slice(Math.max(from, piece.from), Math.min(to, piece.to)) };
      });
  const mentions = pieces.filter(isForReader);
  const cited = citedOf(mentions, text);
  const starts = cited.map(({ from }) => from - leadOf(text.slice(0, from)).length);
  const stops = cited.map(({ from }, at) =>
    Math.min(from + passageOf(text.slice(from)).length, starts[at + 1] ?? Infinity),
  );
  const excerpts = cited.map((piece, at) => ({
    mention: mentions.indexOf(piece),
    line: piece.line,
    pieces: between(starts[at], stops[at]),
  }));
  /** @type {(from: number, to: number) => Cited[]} */
  const endBetween = (from, to) => {
    const own = text.slice(from, to).trimEnd();
    const length = from + own.length;
    // The last line stays whole, because a block that doesn't wrap shows only how its lines begin.
    const before = own.slice(0, own.lastIndexOf('\n') + 1) || own;
    const ending = from + before.length - passageOf([...before].reverse().join('')).length;
    const overlap = stops.find(
      (stop, at) => starts[at] < ending && ending < stop && stop < length && text[stop] === '\n',
    );
    return between(overlap ? overlap + 1 : ending, length);
  };
  const endOf = (/** @type {Line} */ block) => {
    const own = pieces.filter(({ line }) => line === block);
    return endBetween(own[0].to, own[own.length - 1].to);
  };
  return {
    count,
    mentions: mentions.length,
    excerpts,
    end: endBetween(0, text.length),
    endOf,
    lastLine: lastLineOf(text),
  };
}

/**
 * Chooses the reader's first mentions, and the first one of each name, because any group may be theirs.
 *
 * @template {{text: string, from: number}} T
 * @param {T[]} mentions
 * @param {string} text
 */
function citedOf(mentions, text) {
  /** @type {T[]} */ const cited = [];
  const names = new Set();
  for (const mention of mentions) {
    const isNew = names.size < names.add(mention.text.toLowerCase()).size;
    const gap = text.slice(cited.at(-1)?.from, mention.from);
    const sharesExcerpt = cited.length > 0 && gap.length <= CHARACTERS_AFTER_MENTION && !gap.includes('\n');
    if (!sharesExcerpt && (isNew || cited.length < MAX_EXCERPTS)) cited.push(mention);
  }
  return cited;
}

/**
 * Returns the start of a mention's line, or the last few words of that if it is long.
 *
 * @param {string} before
 */
function leadOf(before) {
  const line = before.slice(before.lastIndexOf('\n') + 1);
  const lead = [...line].slice(-CHARACTERS_BEFORE_MENTION).join('');
  return lead === line ? lead : lead.replace(/^\S*\s/, '');
}

/**
 * Returns the rows that each block keeps at its beginning and its end, and whether the message is still too tall.
 *
 * @param {Block[]} blocks
 * @param {number} height of the whole message, in rows of text
 * @param {number} pane the same of the pane
 */
export function shorten(blocks, height, pane) {
  const screen = Math.min(Math.max(pane, MAX_ROWS), MAX_SCREEN);
  for (let limit = MAX_ROWS; ; limit--) {
    const kept = blocks.map((block) => keptOf(block, limit));
    const saved = blocks.reduce((sum, block, at) => sum + Math.max(0, savedBy(block, kept[at])), 0);
    const fits = height - saved <= screen;
    if (fits || limit === PASSAGE_ROWS) return { kept, isCut: !fits, screen };
  }
}

/**
 * Returns the rows that a message keeps at its beginning if it is cut.
 *
 * @param {number[]} mentions their rows
 */
export const openingOf = (mentions) => pastMentions(OPENING_ROWS, mentions);

/** @type {(block: Block, limit: number) => Kept} */
function keptOf(block, limit) {
  const rows = Math.min(limit, block.rows > MAX_ROWS ? LONG_BLOCK_ROWS : block.rows);
  const total = pastMentions(rows, block.mentions);
  const passages = block.mentions.filter((row) => row < total).map((row) => row + PASSAGE_ROWS);
  const start = Math.max(rows - Math.min(PASSAGE_ROWS, Math.floor(rows / 2)), ...passages);
  // A mention near the beginning takes its rows from the end, except for the last one.
  const kept = { start, end: Math.max(1, rows - start) };
  return savedBy(block, kept) > 0 ? kept : { start: block.rows, end: 0 };
}

/** @type {(rows: number, mentions: number[]) => number} */
const pastMentions = (rows, mentions) =>
  mentions.reduce((end, row) => (row <= end ? Math.max(end, row + PASSAGE_ROWS) : end), rows);

/** @type {(block: Block, kept: Kept) => number} */
function savedBy({ rows, scale, mentions }, { start, end }) {
  const excerpts = mentions.filter((row) => row >= start && row < rows - end).length;
  return (rows - start - end) * scale - LABEL_ROWS - excerpts * PASSAGE_ROWS;
}
