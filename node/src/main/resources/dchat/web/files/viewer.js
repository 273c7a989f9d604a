// @ts-check
/**
 * Steps through a conversation's pictures, videos and audio. A tap, a click or two fingers zoom a picture,
 * and scrolling moves it.
 *
 * @import { Model } from '../state/model.js'
 * @typedef {{file: import('./files.js').SharedFile, inThread: boolean, model: Model, actions: any}} Props
 * @typedef {{x: number, y: number}} Point
 */

import { Component, h } from '../preact.js';
import { clean } from '../messages/text.js';
import { icon } from '../page/icons.js';
import { openThread } from '../state/panes.js';
import { isPicture, shapeOf, sizeWords } from './attachments.js';
import { playableType } from './formats.js';
import { Original } from './original.js';

const MAX_ZOOM = 12;
const MIN_SWIPE = 60;
const PLAYER_CONTROLS_HEIGHT = 80;

/** @param {TouchEvent} event */
const fingersOf = ({ touches: [a, b] }) => ({
  x: (a.clientX + b.clientX) / 2,
  y: (a.clientY + b.clientY) / 2,
  apart: Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY),
});

/** The width before zooming, in CSS. A long picture is scrolled, because it would be a thin line. @param {Props['file']} file */
function fitted(file) {
  const { width = 1, height = 1 } = file;
  const [across, down] = ['var(--across)', `var(--down) * ${width / height}`];
  return `max(24px, min(${width}px, ${{ tall: across, wide: down, '': `${across}, ${down}` }[shapeOf(file)]}))`;
}

/** @extends {Component<Props>} */
export class Viewer extends Component {
  zoom = 1;
  /** The distance of two fingers when they last moved. */ apart = 0;
  /** @type {HTMLElement | null} */ frame = null;
  /** @type {Touch | null} */ swipeStart = null;
  file = this.props.file;

  /** Returns the previous or next file among the loaded messages. @param {number} step */
  neighbour(step) {
    const { model, actions, inThread } = this.props;
    const thread = inThread && openThread(model);
    const lines = thread ? [thread.root, ...thread.lines] : (model.chats[actions.current()]?.lines ?? []);
    const files = lines.flatMap((line) => (!line?.deleted && line?.files) || []);
    const viewable = files.filter((file) => isPicture(file) || playableType(file));
    const at = viewable.findIndex(({ id }) => id === this.file.id);
    return at < 0 ? undefined : viewable[at + step];
  }

  /** @param {number} step */
  go(step) {
    const next = this.neighbour(step);
    if (!next) return;
    this.file = next;
    this.zoomTo(1);
    this.frame?.scrollTo(0, 0);
  }

  scrollsSideways = () => this.frame && this.frame.scrollWidth > this.frame.clientWidth;

  /** @param {KeyboardEvent} event */
  key = ({ key, target, altKey, metaKey }) => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[key];
    const isTaken = target instanceof HTMLMediaElement || (target === this.frame && this.scrollsSideways());
    if (step && !isTaken && !altKey && !metaKey) this.go(step);
  };

  /** @param {TouchEvent} event */
  swipe = ({ type, target, touches, changedTouches: [finger] }) => {
    const start = this.swipeStart;
    const player = target instanceof HTMLMediaElement && target.getBoundingClientRect();
    const seeks = player && finger.clientY > player.bottom - PLAYER_CONTROLS_HEIGHT;
    this.swipeStart = type === 'touchstart' && touches.length === 1 && !seeks ? finger : null;
    if (type !== 'touchend' || !start || this.scrollsSideways()) return;
    const [left, up] = [start.clientX - finger.clientX, start.clientY - finger.clientY];
    if (Math.abs(left) > Math.max(MIN_SWIPE, 2 * Math.abs(up))) this.go(Math.sign(left));
  };

  /** Keeps the same part of the picture under a point of the screen. @param {number} wanted @param {Point} [point] */
  zoomTo(wanted, point) {
    const { frame } = this;
    const picture = frame?.firstElementChild;
    if (!frame || !picture) return;
    const { left, top, width, height } = frame.getBoundingClientRect();
    const { x, y } = point ?? { x: left + width / 2, y: top + height / 2 };
    const before = picture.getBoundingClientRect();
    this.zoom = Math.min(MAX_ZOOM, Math.max(1, wanted));
    frame.style.setProperty('--zoom', String(this.zoom));
    const after = picture.getBoundingClientRect();
    const grown = after.width / before.width;
    frame.scrollBy(after.left + (x - before.left) * grown - x, after.top + (y - before.top) * grown - y);
    this.setState({});
  }

  /** Shows the whole picture, or every pixel of it. @param {Point} [point] */
  toggle(point) {
    const shown = this.frame?.firstElementChild?.clientWidth ?? 1;
    this.zoomTo(this.zoom > 1 ? 1 : Math.max(2, (this.file.width ?? 1) / shown / devicePixelRatio), point);
  }

  /** @param {TouchEvent} event */
  pinch = (event) => {
    if (event.touches.length !== 2 || !isPicture(this.file)) return;
    // The browser would zoom the whole page, which stays zoomed afterwards.
    if (event.cancelable) event.preventDefault();
    const fingers = fingersOf(event);
    if (event.type === 'touchmove' && this.apart) this.zoomTo((this.zoom * fingers.apart) / this.apart, fingers);
    this.apart = fingers.apart;
  };

  componentDidMount() {
    this.frame?.addEventListener('touchstart', this.pinch, { passive: false });
    this.frame?.addEventListener('touchmove', this.pinch, { passive: false });
    this.frame?.addEventListener('touchstart', this.swipe);
    this.frame?.addEventListener('touchend', this.swipe);
    this.frame?.addEventListener('click', ({ target }) => target === this.frame && this.props.actions.dialog(null));
    document.addEventListener('keydown', this.key);
  }

  componentWillUnmount() {
    document.removeEventListener('keydown', this.key);
  }

  /** A `disabled` button would lose the focus. @param {number} step @param {string} title */
  arrow(step, title) {
    const look = title.toLowerCase();
    const onClick = () => this.go(step);
    return h('button', { class: look, title, 'aria-disabled': !this.neighbour(step), onClick }, icon(look));
  }

  /** @param {Props} props */
  render({ actions }) {
    const { file } = this;
    const zooms = isPicture(file);
    const picture = {
      style: { width: `calc(var(--zoom, 1) * ${fitted(file)})`, aspectRatio: `${file.width} / ${file.height}` },
      onClick: (/** @type {MouseEvent} */ event) => event.target instanceof HTMLImageElement && this.toggle(event),
    };
    const original = h(Original, { key: file.id, file, actions, autoplay: file.id === this.props.file.id });
    const name = clean(file.name);
    const ref = (/** @type {HTMLElement | null} */ frame) => void (this.frame = frame);
    const zoomed = this.zoom > 1;
    return [
      h(
        'div',
        { ref, class: `viewer ${zoomed ? 'zoomed' : shapeOf(file)}`, tabIndex: 0, role: 'group', 'aria-label': name },
        h('div', zooms ? picture : { class: 'player' }, original),
      ),
      (this.neighbour(-1) || this.neighbour(1)) && [this.arrow(-1, 'Previous'), this.arrow(1, 'Next')],
      h(
        'p',
        { class: 'buttons' },
        h('button', { autofocus: zooms, onClick: () => actions.save(file) }, 'Save'),
        h('button', { disabled: !zooms, onClick: () => this.toggle() }, zoomed ? 'Zoom out' : 'Zoom in'),
        h('button', { onClick: () => actions.dialog(null) }, 'Close'),
        h('small', { 'aria-live': 'polite' }, name, ' · ', sizeWords(file.size)),
      ),
    ];
  }
}
