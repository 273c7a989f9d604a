// @ts-check
/**
 * Folds the long parts of a message. The sentences around a block, and mentions, stay visible.
 *
 * @import { Line } from './format.js'
 * @typedef {{id: string, found: boolean, count: number, children?: any}} Props
 */

import { Component, h } from '../preact.js';

const MAX_LINES = 20;

/** Prose may also be long without line breaks. */
const MAX_CHARACTERS = 4096;

/** @param {Line} line */
const hasMention = ({ pieces }) => pieces.some(({ kind }) => kind === 'mention');

/** @param {Line} line */
const standsApart = (line) => line.kind === 'block' || hasMention(line);

/**
 * Divides a message. `count` is the number of lines of a part that is folded, and otherwise 0.
 * @param {Line[]} lines @param {boolean} [isCalled] whether the reader must see its mentions, even inside a log
 */
export function sectionsOf(lines, isCalled) {
  /** @type {{lines: Line[], count: number}[]} */ const sections = [];
  for (let from = 0, to = 1; to <= lines.length; to++) {
    if (to < lines.length && !standsApart(lines[to]) && !standsApart(lines[from])) continue;
    const part = lines.slice(from, to);
    const { code } = part[0];
    const count = code?.trimEnd().split('\n').length ?? part.length;
    const length = code ? 0 : part.flatMap(({ pieces }) => pieces).reduce((sum, { text }) => sum + text.length, 0);
    const folds = (count > MAX_LINES || length > MAX_CHARACTERS) && !(isCalled && hasMention(part[0]));
    const last = sections.at(-1);
    if (!folds && last && !last.count) last.lines.push(...part);
    else sections.push({ lines: part, count: folds ? count : 0 });
    from = to;
  }
  return sections;
}

/** The parts that the reader has unfolded. They stay so when their messages leave the page and return. */
const unfolded = new Set();

/** @extends {Component<Props>} */
export class Folding extends Component {
  /** @param {Props} props */
  render({ id, found, count, children }) {
    if (found && !this.found) unfolded.add(id);
    this.found = found;
    const open = unfolded.has(id);
    const words = open ? 'Show less' : count > MAX_LINES ? `Show all ${count} lines` : 'Show all';
    return [
      // Only the browser scrolls here: it has found a word, or a link that gets the focus.
      h('div', { class: open ? undefined : 'folded', onScroll: () => open || this.toggle() }, children),
      h('button', { class: 'fold', 'aria-expanded': open, onClick: () => this.toggle() }, words),
    ];
  }

  toggle() {
    const { id } = this.props;
    if (!unfolded.delete(id)) unfolded.add(id);
    // The end of the conversation may be farther away now, and new messages mustn't move what is being read.
    this.setState({}, () => this.base?.parentElement?.closest('.lines')?.dispatchEvent(new Event('scroll')));
  }
}
