// @ts-check
/**
 * Measures a long message and folds it. The rest is only clipped, so the browser still finds and copies it. Hidden
 * mentions and the end are repeated below each clipped part.
 *
 * @import { Line, Piece } from './format.js'
 * @import { Excerpt, Fold } from './folds.js'
 * @typedef {{line: Line, element: any}} Group   an element of the message, and its first line
 * @typedef {{id: string, found: boolean, fold: Fold, groups: Group[], draw: (piece: Piece) => any}} Props
 */

import { Component, createRef, h } from '../preact.js';
import { heightWithoutKeyboard } from '../page/viewport.js';
import { MAX_EXCERPTS, MAX_ROWS, lastLineOf, openingOf, shorten } from './folds.js';

/** The pixels of the header and the input. The pane's own height would change with each line of a draft. */
const AROUND_PANE = 170;

const OUTPUT = { class: 'cited end output', dir: 'ltr', translate: false };

/** The messages that the reader has unfolded. They stay so when they leave the page and return. */
const unfolded = new Set();

/** @type {(element: Element) => DOMRect} */
const boxOf = (element) => element.getBoundingClientRect();

/** @type {(root: Element, selector: string) => HTMLElement[]} */
const allIn = (root, selector) => /** @type {HTMLElement[]} */ ([...root.querySelectorAll(selector)]);

/** @type {(element: Element) => number} */
const lineHeightOf = (element) => parseFloat(getComputedStyle(element).lineHeight);

/** @type {(frame: Element, mentions: Element[], rowHeight: number) => number[]} */
const rowsOf = (frame, mentions, rowHeight) =>
  mentions
    .filter((one) => frame.contains(one))
    .map((one) => Math.floor((boxOf(one).top + rowHeight / 2 - boxOf(frame).top) / rowHeight));

/**
 * Whether a mention is neither clipped, nor beyond the edge of a block that scrolls sideways.
 *
 * @param {Element} [mention]
 */
function isInView(mention) {
  if (!mention) return false;
  const { top, bottom, right } = boxOf(mention);
  return ['pre, .table', '.body, .end', '.end > span']
    .flatMap((selector) => mention.closest(selector)?.getBoundingClientRect() ?? [])
    .every((frame) => top >= frame.top - 2 && bottom <= frame.bottom + 2 && right <= frame.right + 2);
}

/** @type {(end: any, lastLine: string) => any[]} */
const ending = (end, lastLine) => [h('span', { class: 'lead' }, lastLine), h('span', null, h('span', null, end))];

/** @extends {Component<Props>} */
export class Folding extends Component {
  box = createRef();
  /** A change of heights inside the callback would reach the timeline's observer too late. */
  observer = new ResizeObserver(() => requestAnimationFrame(() => this.measure()));
  size = { width: 0, height: 0 };

  componentDidMount() {
    this.observer.observe(this.box.current);
    this.measure();
  }

  componentDidUpdate() {
    this.measure();
  }

  componentWillUnmount() {
    this.observer.disconnect();
  }

  /** Changes the elements directly, because the timeline reports what is on the screen before the next rendering. */
  measure() {
    const box = /** @type {HTMLElement | null} */ (this.box.current);
    if (!box?.offsetHeight) return;
    const [body, ...parts] = allIn(box, '.body, .part');
    const frames = allIn(box, '.part :is(pre, .table)');
    const isOpen = unfolded.has(this.props.id);
    const isAboutToOpen = !isOpen && [body, ...frames].some(({ scrollTop }) => scrollTop > 0);
    if (isAboutToOpen) return;
    // A later change of only the height would refold a message when the pointer enters it.
    if (this.size.width !== innerWidth) this.size = { width: innerWidth, height: heightWithoutKeyboard() };

    for (const element of [box, ...parts]) element.classList.remove('cut', 'shortened');
    const row = lineHeightOf(body);
    const mentions = allIn(body, '.for-reader:not(.cited *)');
    const cited = this.props.fold.excerpts.flatMap(({ mention }) => mentions[mention] ?? []);
    const blocks = frames.map((frame) => {
      const height = frame.querySelector('tr')?.offsetHeight ?? lineHeightOf(frame);
      const scrollbar = frame.offsetHeight - frame.clientHeight;
      const rows = Math.floor(frame.clientHeight / height + 0.1);
      return { rows, scale: height / row, mentions: rowsOf(frame, cited, height), scrollbar };
    });
    const { kept, isCut, screen } = shorten(blocks, body.offsetHeight / row, (this.size.height - AROUND_PANE) / row);
    const isLong = isCut || kept.some(({ end }) => end > 0);
    box.classList.toggle('unfolded', isLong && isOpen);
    const isFolded = box.classList.toggle('folded', isLong && !isOpen);
    blocks.forEach(({ scale, scrollbar }, at) => {
      parts[at].classList.toggle('shortened', isFolded && kept[at].end > 0);
      parts[at].style.cssText =
        `--kept: ${kept[at].start * scale * row + scrollbar + 1}px; --end: ${kept[at].end * scale * row}px`;
    });
    if (isFolded && isCut) {
      const opening = openingOf(rowsOf(body, cited.filter(isInView), row));
      box.style.cssText = `--kept: ${opening * row}px; --screen: ${screen * row}px`;
      box.classList.add('cut');
    }
    showExcerpts(box, mentions);
  }

  /** @param {Props} props */
  render({ id, found, fold, groups, draw }) {
    if (found && !this.found) unfolded.add(id);
    this.found = found;
    const isOpen = unfolded.has(id);
    const more = fold.mentions > MAX_EXCERPTS ? ` (${fold.mentions} mentions)` : '';
    const showAll = (/** @type {number} */ lines) => `Show all${lines > MAX_ROWS ? ` ${lines} lines` : ''}${more}`;
    const onClick = (/** @type {any} */ event) => this.toggle(event.currentTarget.parentElement);
    const button = (/** @type {string} */ words) =>
      h('button', { class: 'fold', 'aria-expanded': isOpen, onClick }, words);
    /** @type {(excerpt: Excerpt, pieces: Piece[]) => any} */
    const cite = ({ mention }, pieces) => h('p', { class: 'cited', 'data-mention': mention }, '… ', pieces.map(draw));
    const partOf = (/** @type {Group} */ { line, element }) => {
      if (line.kind !== 'block') return element;
      const own = fold.excerpts.filter((excerpt) => excerpt.line === line);
      const excerpts = own.map((one) =>
        cite(
          one,
          one.pieces.filter((piece) => piece.line === line),
        ),
      );
      // Only a whole copy of a table has the same columns.
      const end = line.table ? element.props.children : fold.endOf(line).map(draw);
      return h(
        'div',
        { class: 'part' },
        h('div', null, element),
        excerpts,
        button(showAll(line.code?.trimEnd().split('\n').length ?? 0)),
        h(
          'p',
          { class: 'cited end', ...(!line.table && OUTPUT) },
          ending(end, line.table ? '' : lastLineOf(line.code ?? '')),
        ),
      );
    };
    return h(
      'div',
      { class: 'folding', ref: this.box, onScrollCapture: (/** @type {any} */ { target }) => this.scrolled(target) },
      h('div', { class: 'body' }, groups.map(partOf)),
      fold.excerpts.map((excerpt) => cite(excerpt, excerpt.pieces)),
      button(isOpen ? 'Show less' : `Text is hidden. ${showAll(fold.count)}`),
      h('p', { class: 'cited end' }, ending(fold.end.map(draw), fold.lastLine)),
    );
  }

  /**
   * Only the browser scrolls a clipped part: to a word that it has found, to the focus, or after a selecting mouse.
   *
   * @param {Element} frame
   */
  scrolled(frame) {
    if (frame.matches(':active')) frame.scrollTop = 0;
    if (frame.scrollTop <= 0 || unfolded.has(this.props.id)) return;
    // The blocks above the word will grow.
    const above = allIn(frame, '.part').findLast((part) => boxOf(part).bottom <= boxOf(frame).bottom);
    if (above) this.toggle(above, 'bottom');
    else this.toggle(frame, 'top', frame.scrollTop);
  }

  /**
   * Keeps an edge of a part in place. If the message begins above the screen, folding keeps its end there instead.
   *
   * @param {Element} part
   * @param {'top' | 'bottom'} edge
   */
  toggle(part, edge = 'top', scrolled = 0) {
    const box = /** @type {Element} */ (this.box.current);
    const list = box.closest('.lines');
    const folds = unfolded.delete(this.props.id);
    if (!folds) unfolded.add(this.props.id);
    const [before, hadFocus] = [boxOf(part), box.querySelector('.fold:focus')];
    this.setState({}, () => {
      if (hadFocus)
        allIn(box, '.fold')
          .findLast(({ offsetHeight }) => offsetHeight)
          ?.focus({ preventScroll: true });
      if (!list) return;
      const [screen, after] = [boxOf(list), boxOf(part)];
      const keepsEnd = folds && before.top < screen.top;
      list.scrollTop += keepsEnd
        ? after.bottom - Math.min(before.bottom, screen.bottom)
        : after[edge] - before[edge] + scrolled;
      list.dispatchEvent(new CustomEvent('scroll', { detail: { isPlaced: true } }));
    });
  }
}

/**
 * Repeats the mentions that are hidden, below their block or below the beginning of a message that is cut.
 *
 * @param {Element} box
 * @param {Element[]} mentions
 */
function showExcerpts(box, mentions) {
  // An excerpt takes its room from the beginning, which may hide an earlier mention.
  for (const excerpt of allIn(box, '.cited').reverse()) {
    const at = Number(excerpt.dataset.mention);
    const whole = /** @type {Element} */ (excerpt.parentElement);
    const isBelowClip = excerpt.matches('.shortened > .end')
      ? boxOf(excerpt).top < boxOf(box.children[0]).bottom
      : excerpt.matches('.cut > *, .folding:not(.cut) .shortened > *');
    const fromEnd = () => at - mentions.findLastIndex((one) => whole.contains(one)) - 1;
    const isInEnd = () => at >= 0 && isInView(allIn(whole, ':scope > .end .for-reader').at(fromEnd()));
    excerpt.classList.toggle('shown', isBelowClip && !isInView(mentions[at]) && !isInEnd());
    if (excerpt.matches('.end')) showLead(excerpt);
  }
}

/**
 * Shows how the last line begins if it is taller than the end, because an error is named there.
 *
 * @param {HTMLElement} end
 */
function showLead(end) {
  end.classList.add('long');
  end.classList.toggle('long', end.children[0].scrollHeight > end.offsetHeight + 2);
}
