// @ts-check
/**
 * Steps through a conversation's pictures and videos. A tap, a click or two fingers zoom a picture,
 * and dragging or scrolling moves it.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Line, Model } from '../state/model.js'
 * @typedef {{file: import('./files.js').SharedFile, inThread: boolean, model: Model, actions: Actions}} Props
 * @typedef {{x: number, y: number}} Point
 */

import { kindOf } from '../accounts/directory.js';
import { Component, h } from '../preact.js';
import { faceOf, nameTag } from '../accounts/faces.js';
import { clean, dayWords, timeOf } from '../messages/text.js';
import { icon, iconButton } from '../page/icons.js';
import { messageWith } from '../state/forget.js';
import { openThread } from '../state/panes.js';
import { isPicture, shapeOf, sizeWords } from './attachments.js';
import { isVideo } from './formats.js';
import { Original } from './original.js';
import { panWithMouse } from './panning.js';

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

/** @param {Line | null | undefined} line */
const viewableIn = (line) =>
  line?.files && !line.deleted
    ? line.files.filter((file) => isPicture(file) || isVideo(file)).map((file) => ({ file, line }))
    : [];

/** @extends {Component<Props>} */
export class Viewer extends Component {
  zoom = 1;
  /** The distance of two fingers when they last moved. */ apart = 0;
  /** @type {HTMLElement | null} */ frame = null;
  /** @type {Touch | null} */ swipeStart = null;
  file = this.props.file;

  /** Returns the files of the loaded messages, or of the linked message that has this one. */
  gallery() {
    const { model, actions, inThread } = this.props;
    const thread = inThread && openThread(model);
    const lines = thread ? [thread.root, ...thread.lines] : (model.chats[actions.current()]?.lines ?? []);
    const isShown = (/** @type {{file: Props['file']}} */ { file }) => file.id === this.file.id;
    const linked = [...model.quotes.values()].map(({ line }) => viewableIn(line));
    const items = [lines.flatMap(viewableIn), ...linked].find((some) => some.some(isShown)) ?? [];
    return { items, at: items.findIndex(isShown) };
  }

  /** @param {number} step */
  neighbour(step) {
    const { items, at } = this.gallery();
    return items[at + step]?.file;
  }

  /** @param {number} step */
  go(step) {
    const next = this.neighbour(step);
    if (!next) return;
    this.file = next;
    this.reportMessage();
    this.zoomTo(1);
    this.frame?.scrollTo(0, 0);
  }

  /** The dialog closes when its message is deleted or can no longer be read. */
  reportMessage() {
    this.props.actions.dialog({ line: messageWith(this.props.model, this.file) });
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
    this.reportMessage();
    if (this.frame) panWithMouse(this.frame);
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
    const state = { 'aria-disabled': !this.neighbour(step), 'data-repeats': true };
    return h('button', { class: look, title, ...state, onClick }, icon(look));
  }

  /** @param {Props} props */
  render({ model, actions }) {
    const { file } = this;
    const { items, at } = this.gallery();
    const line = items[at]?.line;
    const ids = viewableIn(line).map((item) => item.file.id);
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
      items.length > 1 && [this.arrow(-1, 'Previous'), this.arrow(1, 'Next')],
      h(
        'div',
        { class: 'caption' },
        line && faceOf(model, line.user, Boolean(line.member), actions),
        h(
          'div',
          { 'aria-live': 'polite', 'aria-atomic': true },
          line &&
            h(
              'p',
              null,
              nameTag(model, line.user, kindOf(model, line)),
              h('small', null, ` ${dayWords(line.at, model.now)}, ${timeOf(line.at)}`),
            ),
          h(
            'small',
            null,
            ids.length > 1 && `${ids.indexOf(file.id) + 1} of ${ids.length} · `,
            h('bdi', { translate: false }, name),
            ' · ',
            sizeWords(file.size),
          ),
        ),
        iconButton(zoomed ? 'zoomOut' : 'zoomIn', zoomed ? 'Zoom out' : 'Zoom in', () => this.toggle(), {
          disabled: !zooms,
        }),
        iconButton('download', 'Save', () => actions.save(file)),
        iconButton('close', 'Close', () => actions.dialog(null), { autofocus: zooms }),
      ),
    ];
  }
}
