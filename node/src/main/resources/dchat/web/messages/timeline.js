// @ts-check
/** The lines of a conversation. It holds a part of it and reads more where the reader scrolls. */

import { deedsFor, holdBar, isMouse } from './deeds.js';
import { anchorIn, isClipped, keepAnchor, mentionIn, notePassed, passedIn, visibleIn } from './anchor.js';
import { drawLine, inputsOf } from './row.js';
import { linkedBy } from './quotes.js';
import { copyMessages } from './selection.js';
import { limitTabStops } from './tab-stops.js';
import { markMatch } from '../search/match.js';
import { FirstSteps } from '../page/welcome.js';
import { OutgoingLines } from '../composer/outgoing.js';
import { Component, Fragment, h } from '../preact.js';
import { changed, changesIn } from '../composer/writing.js';
import { dayOf, dayWords } from './text.js';
import { covers } from '../reading/counts.js';
import { UnreadBar } from '../reading/unread-bar.js';
import { focusInput, offerFocus, usesFinger, usesKeyboard } from '../page/focus.js';
import { shortcutOf } from '../page/input.js';
import { summaryOf } from '../threads/threads.js';
import { counts } from '../state/lines.js';

const NEAR = 800;
/** So much of what was read stays visible above the first unread message. */
const CONTEXT = 110;
/** Within this many pixels of the bottom, the reader is at the end. */
const END_MARGIN = 30;
const DATE_HEIGHT = 40;

export class Timeline extends Component {
  constructor() {
    super();
    this.state = { active: null };
    /** Lines don't change, so neither do their elements. */
    this.drawn = new WeakMap();
    this.changes = changesIn([]);
    this.list = null;
    this.filled = false;
    this.chosen = false;
    this.left = false;
    this.anchor = null;
    // Pictures, panels and the input change heights without a new painting.
    this.observer = new ResizeObserver(() => this.resized());
    this.copy = (event) => copyMessages(event, this.list, this.props.chat.lines.map((line) => changed(line, this.changes.get(line.id))), this.props.model);
    this.pressed = ({ target }) => this.state.active && usesFinger() && !this.list.contains(target) && this.setState({ active: null });
    this.tabbed = ({ key }) => key === 'Tab' && limitTabStops(this.list.querySelectorAll('[data-id]'), document.activeElement);
  }

  render({ model, actions, chat, pane, belowRoot }, { active }) {
    const rows = [];
    let before = null;
    if (this.outbox !== model.outbox) this.changes = changesIn((this.outbox = model.outbox));
    // A screen reader reads what is new, not what was read from the history.
    const live = this.first === chat.lines[0]?.id ? 'polite' : 'off';
    this.first = chat.lines[0]?.id;
    // Without the messages before them, the loaded ones may not be the first new ones.
    let marked = chat.newAfter === null || !covers(chat, chat.newAfter);
    for (const line of chat.lines) {
      const newDay = !before || dayOf(before.at) !== dayOf(line.at);
      if (newDay && (before || !actions.thread || chat.older || dayOf(line.at) !== dayOf(model.now))) rows.push(h('h2', { key: 'day ' + line.id, class: 'day' }, h('span', null, dayWords(line.at, model.now))));
      const isNew = !marked && line.index > chat.newAfter && counts(model, line);
      marked ||= isNew;
      if (isNew) rows.push(h('h2', { key: 'new', class: 'day new' }, h('span', null, 'New')));
      // Without its name, a message below a root would look like a reply.
      const isApart = newDay || isNew || before.id === actions.thread || summaryOf(model, before).replies;
      rows.push(this.line(line, isApart ? null : before, model, line.id === active, actions));
      if (line.id === actions.thread) rows.push(h('h2', { key: 'count', class: 'day count' }, belowRoot));
      before = line;
    }
    return h('div', { class: chat.gone || model.me?.ended ? 'timeline gone' : 'timeline' },
      h('div', {
        class: 'lines',
        role: 'log',
        tabIndex: 0,
        'aria-label': actions.thread ? 'Replies' : 'Messages',
        'aria-live': live,
        'aria-busy': String(chat.loading),
        ref: (list) => (this.list = list),
        onScroll: (event) => this.scrolled(event.detail?.isPlaced),
        // A finger sends this event, too, just before its tap. The bar would appear under it and take the tap.
        onPointerOver: (event) => this.followsMouse(event) && this.activate(event, false),
        onPointerMove: (event) => this.followsMouse(event) && this.pointAt(event.target.closest('.deeds')),
        onPointerLeave: (event) => this.followsMouse(event) && !(usesKeyboard() && this.list?.matches(':focus-within')) && this.setState({ active: null }),
        onFocusOut: (event) => usesKeyboard() && event.relatedTarget?.matches('textarea') && this.setState({ active: null }),
        onClick: (event) => this.activate(event, true),
        onKeyDown: (event) => this.key(event),
      },
        h('div', { class: 'inner', ref: (inner) => (this.inner = inner) },
          chat.lines.length === 0 && !chat.loading && !chat.older && !chat.gone && h(FirstSteps, { model, actions, chat }),
          rows,
          h(OutgoingLines, { model, actions, pane, hasGap: !chat.live }))),
      h(UnreadBar, { model, actions, chat, pane }));
  }

  line(line, before, model, active, actions) {
    const { me } = model;
    const inputs = inputsOf(line, model);
    const { archived } = this.props.chat;
    const found = line.id === this.props.pane.jump?.id;
    const changes = this.changes.get(line.id);
    const zone = new Date(line.at).getTimezoneOffset();
    const known = this.drawn.get(line);
    if (known && known.before === before && known.active === active && known.found === found && known.me === me && known.inputs.every((input, at) => input === inputs[at]) && known.changes === changes && known.zone === zone && known.archived === archived) return known.row;
    // Preact skips a component that it has seen before, but compares an element and all its contents again.
    const row = h(Fragment, { key: line.id }, drawLine(changed(line, changes), before, me, { active, found, pending: Boolean(changes), model }, actions));
    this.drawn.set(line, { before, active, found, me, inputs, changes, zone, archived, row });
    return row;
  }

  /** A thread beside the conversation changes all heights, and its root is what the reader is looking at. */
  getSnapshotBeforeUpdate(old) {
    if (!old.pane.thread && this.props.pane.thread) this.hold();
    return null;
  }

  componentDidMount() {
    for (const box of [this.list, this.inner]) this.observer.observe(box);
    this.list.addEventListener('wheel', () => this.pointAt(null), { passive: true });
    document.addEventListener('copy', this.copy);
    document.addEventListener('pointerdown', this.pressed);
    document.addEventListener('keydown', this.tabbed, true);
    this.place();
  }

  componentWillUnmount() {
    this.observer.disconnect();
    document.removeEventListener('copy', this.copy);
    document.removeEventListener('pointerdown', this.pressed);
    document.removeEventListener('keydown', this.tabbed, true);
  }

  componentDidUpdate(old) {
    // The toolbar follows the mouse while the reader scrolls, before the browser has said that the end was left.
    if (old.model === this.props.model) return;
    this.left = false;
    this.place();
  }

  /** Keeps the message that is being read where it was, and chooses the one for the next change. */
  hold() {
    const { pane } = this.props;
    keepAnchor(this.list, this.anchor);
    this.anchor = anchorIn(this.list, this.rows(), [pane.thread?.id, pane.jump?.id], this.anchor);
  }

  /** Whether the heights are others than at the last report. */
  isResized() {
    return this.heights !== `${this.list.scrollHeight} ${this.list.clientHeight}`;
  }

  resized() {
    if (this.list?.clientHeight && this.isResized()) this.place();
  }

  place() {
    if (!this.list) return;
    const { model, pane, chat } = this.props;
    const target = this.jumped !== pane.jump && pane.jump && this.row(pane.jump.id);
    const hit = pane.jump && model.search.found?.find(({ id }) => id === pane.jump.id);
    const match = hit && markMatch(this.row(hit.id), hit);
    if (target) {
      this.jumped = pane.jump;
      target.scrollIntoView({ block: target.offsetHeight > this.list.clientHeight ? 'start' : 'center' });
      if (target.offsetHeight > this.list.clientHeight) this.reveal(match ?? mentionIn(target));
      this.chosen = false;
      if (!pane.jump.quiet) offerFocus(target);
    } else if (this.isWaiting()) {
      return;
    } else if (pane.start) {
      this.toStart(pane.start);
    } else if (!pane.atEnd) {
      keepAnchor(this.list, this.anchor);
    }
    const follows = !target && pane.atEnd && !this.left && (!pane.jump || this.jumped === pane.jump);
    // A trackpad or a finger needs several steps to leave the end.
    const isLeaving = this.isRising && !this.isResized() && this.below() < END_MARGIN;
    if (follows && !isLeaving) this.toEnd();
    this.held?.keep();
    this.report({ moved: Boolean(target || follows || pane.start), started: pane.start });
    // If it was there already, nothing has moved, and no event asks for more.
    if (target || pane.start || (!this.filled && chat.lines.length)) this.fill();
  }

  /** Scrolls down to a part of a long message. */
  reveal(part) {
    const { bottom, height } = this.list.getBoundingClientRect();
    const below = part ? part.getBoundingClientRect().bottom - bottom : 0;
    if (below > 0) this.list.scrollTop += below + height / 2;
  }

  /** Whether the messages to which the pane has to go are still on their way. */
  isWaiting() {
    const { pane, chat } = this.props;
    return (chat.loading && (pane.start || (pane.jump && this.jumped !== pane.jump))) || (!chat.lines.length && chat.older);
  }

  toStart({ index, exact, mention }) {
    const { chat, model, pane } = this.props;
    const first = chat.lines.find((line) => line.index >= index && (exact || counts(model, line)));
    if (!first) return this.toEnd();
    const { top, height } = this.list.getBoundingClientRect();
    const row = this.row(first.id);
    // With a fraction of the row above on the screen, each return would begin one message earlier.
    this.list.scrollTop += Math.ceil(row.getBoundingClientRect().top - top + (exact ? passedIn(pane.id, row) : -Math.min(CONTEXT, height / 4)));
    if (mention) this.reveal(mentionIn(row));
  }

  rows() {
    return [...this.inner.children].filter((child) => child.dataset.id);
  }

  row(id) {
    return [...this.inner.children].find((child) => child.dataset.id === id);
  }

  toEnd() {
    this.list.scrollTop = this.list.scrollHeight;
    this.lastTop = this.list.scrollTop;
  }

  /** A message that was folded or unfolded has placed itself. */
  scrolled(isPlaced) {
    const { pane } = this.props;
    // The last event may arrive after the reader has left the conversation.
    if (!this.list || pane.start || this.isWaiting()) return;
    // Browsers report the scrolling that a change of heights causes before the change itself.
    if (!isPlaced) this.resized();
    this.isRising = this.list.scrollTop < this.lastTop;
    this.lastTop = this.list.scrollTop;
    // The model that is shown may be older than this.
    this.left = this.below() >= END_MARGIN;
    this.report(this.left ? { atEnd: false } : {});
    this.fill();
  }

  below() {
    const { scrollTop, scrollHeight, clientHeight } = this.list;
    return scrollHeight - scrollTop - clientHeight;
  }

  /** Tells the model which messages are on the screen. The end of a part that doesn't reach up to now isn't the end. */
  report(more) {
    const { chat, pane, actions } = this.props;
    const rows = this.rows();
    const [first, next] = visibleIn(this.list, rows);
    this.anchor = anchorIn(this.list, rows, [pane.thread?.id, pane.jump?.id], this.anchor);
    notePassed(pane.id, this.list, rows[first]);
    const isPastFirstDate = this.list.scrollTop > DATE_HEIGHT && first < chat.lines.length;
    this.list.parentElement.dataset.day = isPastFirstDate ? dayWords(chat.lines[first].at, this.props.model.now) : '';
    this.heights = `${this.list.scrollHeight} ${this.list.clientHeight}`;
    const shown = { from: chat.lines[first]?.index ?? chat.lines.at(-1)?.index ?? 0, to: chat.lines[next - 1]?.index ?? 0 };
    actions.dispatch({ type: 'scrolled', shown, clipped: isClipped(this.list, rows[first]), copied: chat.copied, ...(chat.live && { atEnd: this.below() < END_MARGIN }), ...more });
    // The rows just above come last. They are included so that they don't grow while they scroll into view.
    const indexes = chat.lines.slice(Math.max(0, first - 5), next + 1).reverse().flatMap((line) => linkedBy(line, this.props.model));
    if (indexes.length && !document.hidden) actions.dispatch({ type: 'links-shown', indexes });
  }

  /** Loads more messages before the reader gets to the edge of the loaded ones. */
  fill() {
    const { chat, actions } = this.props;
    if (chat.copied) return;
    this.filled = true;
    if (this.below() < NEAR && !chat.live) actions.dispatch({ type: 'more', newer: true });
    else if (this.list.scrollTop < NEAR && chat.older) actions.dispatch({ type: 'more' });
  }

  /** An open menu stays until the reader closes it. */
  followsMouse(event) {
    return isMouse(event) && !this.list?.querySelector('.deeds .others');
  }

  /** The toolbar under the mouse stays there. Otherwise a new message would take the click that was meant for its row. */
  pointAt(bar) {
    if (bar === this.held?.bar) return;
    this.held?.release();
    this.held = bar && holdBar(bar);
  }

  /** Only one line at a time shows its actions. */
  activate(event, focus) {
    const row = event.target.closest?.('[data-id]');
    const isControl = focus && event.target.closest('button, a, input');
    // A finger can't leave as a mouse does, and its bar covers the message above. So the next tap closes it.
    const closes = focus && usesFinger() && (!row || isControl || row.dataset.id === this.state.active);
    if (closes && !event.target.closest('.deeds > [aria-expanded]')) this.setState({ active: null });
    if (!row || isControl || closes) return;
    if (focus && !getSelection()?.toString()) offerFocus(row);
    // Its letters are the beginning of a message, until the reader has chosen a message with the keyboard.
    this.chosen = false;
    if (row.dataset.id === this.state.active) return;
    this.setState({ active: row.dataset.id });
  }

  key(event) {
    const pressed = shortcutOf(event);
    const step = { ArrowUp: -1, ArrowDown: 1, k: -1, j: 1 }[pressed];
    if (event.key === 'Escape') focusInput();
    if (event.altKey || event.ctrlKey || event.metaKey || event.target.closest('button, a, input')) return;
    const rows = [...this.list.querySelectorAll('[data-id]')];
    const at = rows.indexOf(document.activeElement?.closest('[data-id]'));
    if (pressed.length === 1 && (!usesKeyboard() || (at >= 0 && !this.chosen))) return;
    if (!step) {
      const { model, chat, actions } = this.props;
      const line = chat.lines.find(({ id }) => id === rows[at]?.dataset.id);
      const deed = line && deedsFor(line, model, actions).find(({ key }) => key === pressed);
      if (deed) event.preventDefault();
      deed?.act();
      return;
    }
    const [first, below] = visibleIn(this.list, rows);
    const start = step > 0 && !this.props.pane.atEnd ? first : Math.max(first, below - 1);
    const found = rows.slice(first, below).find((row) => row.matches('.found'));
    const next = at < 0 ? found ?? rows[start] : rows[at + step];
    // J at the last message isn't text.
    if (next || pressed.length === 1) event.preventDefault();
    if (!next) return;
    next.focus();
    this.chosen = true;
    this.setState({ active: next.dataset.id });
  }
}
