// @ts-check
/**
 * Shows a message's text. The signs that format it stay in the page without being visible, so that somebody who copies the text
 * gets what was typed.
 */

import { linesOf } from './format.js';
import { Component, h } from '../preact.js';

/** @typedef {import('./format.js').Line} Line */
/** @typedef {import('./format.js').Piece} Piece */

/** Longer texts, such as logs, are folded. */
const MOST_LINES = 20;

const TAGS = { bold: 'strong', italic: 'i', struck: 's' };

/**
 * @param {string} text @param {string} [me]
 * @param {string} [id] of the message
 * @param {boolean} [found] whether the reader looks for something in it
 */
export function content(text, me, id = '', found = false) {
  const lines = linesOf(text, me);
  const count = lines.reduce((sum, { kind, pieces }) => sum + (kind === 'block' ? codeOf(pieces).split('\n').length : 1), 0);
  const shown = grouped(lines).map((group) => elementOf(group, me));
  return count > MOST_LINES ? h(Folding, { key: id, id, found, count }, shown) : shown;
}

/** @param {Piece[]} pieces */
const codeOf = (pieces) => pieces.find(({ kind }) => kind === 'code')?.text.trimEnd() ?? '';

/** Joins lines that belong to the same element. @param {Line[]} lines */
function grouped(lines) {
  /** @type {Line[][]} */ const groups = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (last && last[0].kind === line.kind && line.kind !== 'block') last.push(line);
    else groups.push([line]);
  }
  return groups;
}

/** @param {Line[]} group @param {string} [me] */
function elementOf(group, me) {
  const [{ kind, pieces }] = group;
  /** @param {Line} line */
  const inside = (line) => line.pieces.map((piece) => pieceOf(piece, me));
  switch (kind) {
    case 'block': return pieces.map(({ kind: part, text }) => (part === 'sign' ? h('div', SIGN, text.trim()) : h('pre', { tabIndex: 0 }, text)));
    case 'quote': return h('blockquote', { dir: 'auto' }, group.map((line, index) => [index > 0 && '\n', h('span', SIGN, line.sign), inside(line)]));
    case 'item': return h('ul', { dir: 'auto' }, group.map((line) =>
      h('li', { class: /\d/.test(line.sign) ? 'numbered' : '', style: { '--depth': line.depth } }, markOf(line.sign), inside(line))));
    // A line end before another element would disappear.
    default: return [group.map((line, index) => [index > 0 && '\n', inside(line)]), !group.at(-1)?.pieces.length && '\n'];
  }
}

const SIGN = { class: 'sign', 'aria-hidden': 'true' };

/** Numbers stay visible, and dashes become dots. @param {string} sign */
const markOf = (sign) => [h('span', SIGN, sign.match(/^\s*/)), /\d/.test(sign) ? h('span', { class: 'number' }, sign.trimStart()) : h('span', SIGN, sign.trimStart())];

/** @param {Piece} piece @param {string} [me] */
const pieceOf = ({ kind, text, looks }, me) =>
  looks.reduce((inner, look) => h(TAGS[look], null, inner), plainly(kind, text, me));

/** @param {Piece['kind']} kind @param {string} text @param {string} [me] @returns {any} */
function plainly(kind, text, me) {
  switch (kind) {
    case 'sign': return h('span', SIGN, text);
    case 'code': return h('code', null, text);
    case 'link': return h('a', { href: text, target: '_blank', rel: 'noreferrer' }, text);
    case 'mention': return h('span', { class: text.slice(1).toLowerCase() === me?.toLowerCase() ? 'mention me' : 'mention' }, text);
    default: return text;
  }
}

/** The long texts that the reader has unfolded. They stay so when their lines leave the page and return. */
const unfolded = new Set();

/** @typedef {{id: string, found: boolean, count: number, children?: any}} FoldingProps */

/** @extends {Component<FoldingProps>} */
class Folding extends Component {
  /** @param {FoldingProps} props */
  render({ id, found, count, children }) {
    if (found && !this.found) unfolded.add(id);
    this.found = found;
    const open = unfolded.has(id);
    return [
      h('div', {
        class: open ? undefined : 'folded',
        // Only the browser scrolls here: it has found a word, or a link that gets the focus.
        onScroll: () => open || this.toggle(),
      }, children),
      h('button', { class: 'fold', 'aria-expanded': String(open), onClick: () => this.toggle() }, open ? 'Show less' : `Show all ${count} lines`),
    ];
  }

  toggle() {
    const { id } = this.props;
    if (!unfolded.delete(id)) unfolded.add(id);
    // The end of the conversation may be farther away now, and new messages mustn't move what is being read.
    this.setState({}, () => this.base?.parentElement?.closest('.lines')?.dispatchEvent(new Event('scroll')));
  }
}
