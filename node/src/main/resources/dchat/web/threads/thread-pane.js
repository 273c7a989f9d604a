// @ts-check
/**
 * The open thread. It stands beside its conversation, or covers it if there isn't room for both.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Model } from '../state/model.js'
 * @import { Thread } from '../state/panes.js'
 * @typedef {{model: Model, thread: Thread, actions: Actions}} Props
 */

import { titleOf } from '../accounts/directory.js';
import { Composer } from '../composer/composer.js';
import { attachedTo, draftOf, obstacle } from '../composer/writing.js';
import { oneLine } from '../messages/text.js';
import { Timeline } from '../messages/timeline.js';
import { focusInput, offerFocus } from '../page/focus.js';
import { Trouble } from '../page/trouble.js';
import { ThreadPage } from '../paging/views.js';
import { Component, h } from '../preact.js';
import { MAIN, threadPane } from '../state/panes.js';
import { IN_THREAD, viewOf } from './replies.js';
import { repliesWords, stateTag } from './summary.js';
import { alertState, isFollowing, summaryOf } from './threads.js';

/** @extends {Component<Props>} */
export class ThreadPane extends Component {
  /** @type {HTMLElement | null} */ box = null;
  observer = new ResizeObserver(() => this.measure());

  /** @param {Props} props */
  constructor(props) {
    super(props);
    this.actions = props.actions.inPane(threadPane(props.thread.id), IN_THREAD);
  }

  /** F6 moves between the two inputs, as between the parts of a window. @param {KeyboardEvent} event */
  switchPanes = (event) => {
    if (event.key !== 'F6' || this.props.thread.covers || this.props.model.dialog) return;
    event.preventDefault();
    const pane = this.box?.contains(document.activeElement) ? MAIN : threadPane(this.props.thread.id);
    focusInput(pane);
  };

  componentDidMount() {
    if (this.box?.parentElement) this.observer.observe(this.box.parentElement);
    addEventListener('keydown', this.switchPanes);
    // Screen readers have to arrive here, too, where focusing the input would open a keyboard.
    offerFocus(this.box);
  }

  componentWillUnmount() {
    this.observer.disconnect();
    removeEventListener('keydown', this.switchPanes);
    const { id } = this.props.thread;
    queueMicrotask(() => {
      if (document.activeElement !== document.body) return;
      offerFocus(document.querySelector(`[data-id="${CSS.escape(id)}"]`));
    });
  }

  /** The style sheet decides. What is covered doesn't count as read. */
  measure() {
    if (!this.box) return;
    this.actions.dispatch({ type: 'covers', covers: getComputedStyle(this.box).position === 'absolute' });
  }

  render() {
    const { model, thread } = this.props;
    const { actions } = this;
    const props = { model, actions, thread, ...viewOf(model, thread) };
    const { replies = 0 } = thread.root ? summaryOf(model, thread.root) : {};
    return h(
      'section',
      {
        class: 'pane thread',
        'data-pane': props.pane.id,
        'aria-label': 'Thread',
        tabIndex: -1,
        ref: (/** @type {HTMLElement | null} */ box) => {
          this.box = box;
        },
      },
      h(Header, props),
      thread.covers && h(Trouble, props),
      h(ThreadPage, { model, actions, root: thread.root }),
      h(Problem, props),
      h(Timeline, { ...props, belowRoot: replies ? repliesWords(replies) : 'No replies yet' }),
      h(Composer, props, h(AlsoInRoom, props)),
    );
  }
}

/** @typedef {Props & ReturnType<typeof viewOf>} Parts */

/** @param {Parts} props */
function Header({ model, actions, thread, chat }) {
  const { root } = thread;
  const following = root && isFollowing(model, root);
  // On a phone, the arrow is the browser's Back, unless that would leave the chat.
  const close = () => (model.narrow && history.state?.pushed ? history.back() : actions.closeThread());
  const where = [
    h('bdi', { translate: false }, titleOf(model, chat)),
    root?.text && [' · ', h('bdi', null, oneLine(root.text))],
  ];
  return h(
    'header',
    { class: 'top' },
    h(
      'button',
      { class: 'quiet close', title: 'Esc', 'aria-label': thread.covers ? 'Back' : 'Close thread', onClick: close },
      thread.covers ? '←' : '×',
    ),
    h(
      'div',
      { class: 'title' },
      h('h2', { 'aria-level': thread.covers ? 1 : undefined }, 'Thread', root && stateTag(alertState(model, root))),
      h(
        'button',
        { class: 'topic', title: 'Go to the first message', onClick: () => actions.dispatch({ type: 'first' }) },
        where,
      ),
    ),
    root &&
      model.personal &&
      !chat.gone &&
      h(
        'button',
        {
          class: following ? 'follow on' : 'follow',
          title: following ? 'Leave this thread: its replies won’t notify you' : 'Get notified of new replies',
          onClick: () => actions.dispatch({ type: 'follow', following: !following }),
        },
        following ? 'Following' : 'Follow',
      ),
  );
}

/** @param {Parts} props */
function Problem({ model, actions, thread, chat, pane }) {
  const isEnded = thread.root?.deleted && !summaryOf(model, thread.root).replies;
  const words = isEnded ? 'This message was deleted, so it can’t start a thread.' : thread.problem;
  if (!words) return null;
  const hasDraft = draftOf(model, chat.key, pane.id).text.trim() || attachedTo(model, chat.key, pane.id).length > 0;
  /** @param {string} type @param {string} label */
  const button = (type, label) => h('button', { onClick: () => actions.dispatch({ type }) }, label);
  return h(
    'p',
    { class: 'trouble', role: 'alert' },
    h('span', null, words),
    thread.gone || isEnded ? hasDraft && button('move-draft', 'Take my text back') : button('reload', 'Load again'),
  );
}

/** @param {Parts} props */
function AlsoInRoom({ model, actions, chat, pane }) {
  const { about, alsoInRoom = false } = draftOf(model, chat.key, pane.id);
  if (about?.act === 'edit' || obstacle(model, chat.key)) return null;
  /** @param {any} event */
  function change({ currentTarget }) {
    actions.dispatch({ type: 'also-in-room', chat: chat.key, alsoInRoom: currentTarget.checked });
  }
  /** After a click, the next key is Enter. WebKit's label would give the focus to its checkbox. @param {any} event */
  function keepFocus(event) {
    if (event.pointerType !== 'mouse' || event.target !== event.currentTarget) return;
    event.preventDefault();
    change({ currentTarget: { checked: !alsoInRoom } });
  }
  return h(
    'label',
    { class: 'also', onClick: keepFocus },
    h('input', { type: 'checkbox', checked: alsoInRoom, onChange: change }),
    `Also send to ${chat.kind === 'room' ? chat.key : 'the conversation'}`,
  );
}
