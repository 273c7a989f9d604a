// @ts-check
/** The scrolling part of the sidebar. The rows above and below it lead to unread conversations that are out of sight. */

import { Component, h } from '../preact.js';

const hasBadge = (/** @type {Element} */ entry) => Boolean(entry.querySelector('.count'));

/** @extends {Component<{tools: import('../preact.js').ComponentChild, list: import('../preact.js').RefObject<any>, onPointer: (event: Event) => void}>} */
export class Scroller extends Component {
  /** The unread entries above and below the visible ones, the nearest first. @type {Element[][]} */
  hidden = [[], []];
  drawn = '';

  measure = () => {
    const { top, bottom } = this.props.list.current.getBoundingClientRect();
    this.hidden = [[], []];
    /** A conversation can have two rows. It counts once, and only if neither is visible. */
    const rows = new Map();
    for (const entry of this.props.list.current.querySelectorAll('.unread')) {
      const { y, height } = entry.getBoundingClientRect();
      const side = [y + height / 2 < top, y + height / 2 > bottom].indexOf(true);
      if (side < 0 || !rows.has(entry.dataset.chat)) rows.set(entry.dataset.chat, { entry, side });
    }
    for (const { entry, side } of rows.values()) this.hidden[side]?.push(entry);
    this.hidden[0].reverse();
    const summary = String(this.hidden.map((entries) => [entries.length, entries.some(hasBadge)]));
    if (summary !== this.drawn) this.forceUpdate();
    this.drawn = summary;
  };

  componentDidUpdate() {
    this.measure();
  }

  render() {
    const [above, below] = ['above', 'below'].map((side, at) => {
      const { length } = this.hidden[at];
      const onClick = () => (this.hidden[at].find(hasBadge) ?? this.hidden[at][0])?.scrollIntoView({ block: 'center' });
      const look = `beyond ${side} ${this.hidden[at].some(hasBadge) ? 'urgent' : ''}`;
      const button = { class: look, tabIndex: -1, 'aria-label': `${length} unread ${side}`, onClick };
      return length > 0 && h('button', { ...button, 'data-repeats': true }, `${'↑↓'[at]} ${length} unread`);
    });
    const { list: ref, onPointer } = this.props;
    const pointer = {
      onPointerMove: onPointer,
      onPointerDown: onPointer,
      onWheel: onPointer,
      onPointerLeave: onPointer,
    };
    const list = h('div', { class: 'lists', ref, onScroll: this.measure, ...pointer }, this.props.children);
    const top = h('p', { class: 'edge' }, above || h('span', null, 'Conversations'), this.props.tools);
    return [top, list, h('p', { class: 'edge' }, below)];
  }
}
