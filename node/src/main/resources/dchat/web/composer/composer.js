// @ts-check
/** Where lines are written. Typing never waits for the cluster. */

import { Component, h } from '../preact.js';
import { Attached } from '../files/attachments.js';
import { ICONS } from '../messages/deeds.js';
import { returnFocus } from '../page/focus.js';
import { copy, isComposing, isEnter, isTouch, replaceText } from '../page/input.js';
import { shownName, titleOf } from '../accounts/directory.js';
import { whoOf } from '../state/model.js';
import { Away, Externals, FormatOffer, Question, SlipQuestion, Statuses, TooLong, askingIn } from './notes.js';
import { Completion, beforeCursor } from './completion.js';
import { applied, changeTo, deletedBack, formatsEnded, openAt, settled } from './cursor.js';
import { loadFormatRow } from './format-row.js';
import { blockAt } from './markup.js';
import { fenceFor, formsOf, offerOf, pasted } from './paste.js';
import { run } from './slash.js';
import { oneLine, writable } from '../messages/text.js';
import { MembersOnly, Welcome } from '../page/welcome.js';
import { MOST_FILES, attachedTo, draftOf, isShownIn, mayBeSlip, obstacle, parse, readOnly } from './writing.js';
import { isGroup } from '../state/conversation.js';
import { MAIN, inputId } from '../state/panes.js';
import { ThreadDrafts } from '../threads/summary.js';
import { homeOf } from '../accounts/limited.js';

/** How long a typing notice stays visible. */
const TYPING = 5000;
const NOT_SENT = 'Your last message hasn’t been sent yet.';
const GROWS = CSS.supports('field-sizing', 'content');

/** @typedef {{model: import('../state/model.js').Model, actions: any, chat: import('../state/model.js').Chat, pane: import('../state/panes.js').Pane}} Props */

/** @typedef {{problem: string, unconfirmed?: string, formats?: any}} State  unconfirmed: the text about whose slash the writer is asked */

/** @extends {Component<Props, State>} */
export class Composer extends Component {
  constructor() {
    super();
    /** @type {State} */ this.state = { problem: '' };
    this.completion = new Completion(this);
    /** The input after the last key, and the draft that it means. */ this.last = { value: '', at: 0, draft: '' };
    /** Whether a button or its shortcut has written into this input. Otherwise all signs are the writer's own, and stay. */ this.hasMarkup = false;
    /** @type {HTMLTextAreaElement | null} */ this.input = null;
    /** @type {HTMLInputElement | null} */ this.chooser = null;
    /** The text isn't an attribute, because an earlier one would replace what was typed since the last painting. */
    this.take = (/** @type {HTMLTextAreaElement | null} */ input) => {
      this.input = input;
      if (input) input.value = draftIn(this.props).text;
      this.hasMarkup = Boolean(draftIn(this.props).hasMarkup);
    };
  }

  /** @param {Props} props @param {State} state */
  render({ model, actions, chat, pane }, { problem, unconfirmed, formats }) {
    if (!model.me) return h(model.membersOnly ? MembersOnly : Welcome, { actions });
    if (chat.kind === 'direct' && !model.me.token && !model.me.ended) {
      return h('footer', { class: 'composer' }, h('p', null, 'Direct messages need an account. ',
        h('button', { onClick: () => actions.dialog({ kind: 'register', name: model.me?.name }) }, 'Create one')));
    }
    const label = chat.archived ? 'This room is archived' : actions.thread ? 'Reply in the thread' : `Write to ${isGroup(chat) ? 'the group' : titleOf(model, chat)}`;
    const { text, about } = draftIn(this.props);
    const files = attachedTo(model, chat.key, pane.id).filter(({ pending }) => !pending || !model.preparing);
    const typing = Object.keys(chat.typing).filter((name) => model.now - chat.typing[name] < TYPING).map((name) => shownName(model, name));
    const closed = !text && !about && !files.length && !chat.archived && readOnly(model, chat.key, actions.thread);
    return h('footer', { class: closed ? 'composer closed' : 'composer' },
      h('p', { class: 'typing' }, typing.length > 3 ? 'Several people are typing …' : typing.length > 0 &&
        [typing.map((name, at) => [at > 0 && ' and ', h('bdi', { translate: false }, name)]), ` ${typing.length === 1 ? 'is' : 'are'} typing …`]),
      h(Externals, this.props),
      !actions.thread && [h(Statuses, this.props), h(Away, this.props), h(ThreadDrafts, this.props)],
      h(Obstacle, { ...this.props, text }),
      h(Question, this.props),
      problem && h('p', { class: 'problem', role: 'alert' }, problem),
      about && h('p', { class: 'about' },
        h('span', null, about.act === 'edit' ? 'Editing your message' : !about.line.user ? 'Replying to a message' : ['Replying to ', h('b', { translate: false }, shownName(model, about.line.user)), ': ', oneLine(about.line.text)]),
        h('button', { class: 'quiet', 'aria-label': 'Stop', onClick: () => this.leave() }, '×')),
      files.length > 0 && h(Attached, { files, actions, remove: (file) => actions.dispatch({ type: 'detach', chat: chat.key, id: file.id }) }),
      model.preparing?.pane === pane.id && model.preparing.chat === chat.key && h('p', { class: 'about', role: 'status' }, h('span', null, `Preparing ${model.preparing.name} …`)),
      this.props.children,
      h(TooLong, { text, chat: chat.key, actions, onChoose: model.me.token && about?.act !== 'edit' && files.length < MOST_FILES && !('name' in parse(text)) ? (choose) => this.attachBlock(choose) : undefined }),
      unconfirmed && h(SlipQuestion, { text: unconfirmed, answer: (isYes) => this.answerSlip(isYes) }),
      h(FormatOffer, { offer: offerOf(this.lastPaste, text), onClick: () => this.switchPaste() }),
      this.completion.view(this.input?.value ?? text),
      !unconfirmed && formats && h(formats.FormatRow, { key: pane.visit, composer: this, text }),
      h('textarea', {
        id: inputId(pane.id),
        rows: 1,
        dir: 'auto',
        enterKeyHint: isTouch() ? 'enter' : 'send',
        placeholder: label,
        'aria-label': label,
        'aria-autocomplete': 'list',
        'aria-activedescendant': this.completion.active(),
        ref: this.take,
        onInput: (/** @type {any} */ event) => this.editing || this.typed(event.currentTarget, /historyUndo|insertFrom(Paste|Drop)/.test(event.inputType)),
        onKeyDown: (/** @type {any} */ event) => this.key(event),
        onBeforeInput: (/** @type {any} */ event) => this.beforeInput(event),
        onPaste: (/** @type {ClipboardEvent} */ event) => this.paste(event),
        onBlur: () => this.completion.close(),
        onselectionchange: () => {
          this.followCursor();
          if (formats) this.forceUpdate();
        },
      }),
      // If the input lost the focus, a phone would close its keyboard after each message.
      h('button', { class: 'send', 'aria-label': 'Send', onMouseDown: (/** @type {Event} */ event) => event.preventDefault(), onClick: () => this.send() },
        h('svg', { viewBox: '0 0 20 20', 'aria-hidden': 'true' }, h('path', { d: 'M10 16V4M5 9l5-5l5 5' }))),
      h('button', { class: 'smile', title: 'Emoji', 'aria-label': 'Emoji', onClick: () => this.openEmoji() },
        h('svg', { viewBox: '0 0 20 20', 'aria-hidden': 'true' }, h('path', { d: ICONS.react }))),
      h('button', { class: 'format', title: 'Formatting', 'aria-label': 'Formatting', 'aria-expanded': String(Boolean(formats)), onMouseDown: (/** @type {Event} */ event) => event.preventDefault(), onClick: () => this.toggleFormats() },
        h('svg', { viewBox: '0 0 20 20', 'aria-hidden': 'true' }, h('path', { d: 'M2 15L6 5l4 10M3.500 12h5M17 9v6M17 12a2.500 3 0 1 0 0 .1' }))),
      model.me.token && h('button', { class: 'attach', title: 'Add files or pictures', 'aria-label': 'Add files or pictures', onClick: () => this.chooser?.click() },
        h('svg', { viewBox: '0 0 20 20', 'aria-hidden': 'true' }, h('path', { d: 'M14.5 9l-5 5a2.500 2.500 0 0 1-3.500-3.500l6-6a1.700 1.700 0 0 1 2.400 2.400l-5.800 5.800' }))),
      h('input', {
        type: 'file',
        multiple: true,
        hidden: true,
        'aria-label': 'Files',
        ref: (/** @type {HTMLInputElement | null} */ input) => { this.chooser = input; },
        onChange: (/** @type {any} */ { currentTarget }) => {
          actions.attachHere([...currentTarget.files]);
          currentTarget.value = '';
        },
      }));
  }

  componentDidMount() {
    this.fit();
  }

  /** @param {Props} old */
  componentDidUpdate(old) {
    const { model, pane } = this.props;
    const { text } = draftIn(this.props);
    // The old draft may lack the last keys, which must not follow into another conversation or to another person.
    const replaced = old.pane.visit !== pane.visit || old.model.me !== model.me || (text !== draftIn(old).text && text !== this.draft());
    if (this.input && replaced && text !== this.input.value) this.input.value = text;
    if (replaced) this.hasMarkup = Boolean(draftIn(this.props).hasMarkup);
    if (this.state.unconfirmed && (old.pane.visit !== pane.visit || this.state.unconfirmed !== this.ready(this.draft()))) this.setState({ unconfirmed: '' });
    if (old.pane.visit !== pane.visit || Boolean(old.model.me) !== Boolean(model.me) || (model.me?.token && !old.model.me?.token)) {
      this.completion.close();
      this.setState({ problem: '' });
      this.fit();
    } else if (old.model.drafts !== model.drafts) this.fit();
    if (this.state.problem === NOT_SENT && !model.outbox.length && model !== this.sentFrom) this.setState({ problem: '' });
    this.completion.follow(old.model);
  }

  fit() {
    if (GROWS || !this.input) return;
    // Otherwise the timeline would grow while the input is measured, and lose its end.
    const footer = /** @type {HTMLElement} */ (this.input.parentElement);
    footer.style.minHeight = `${footer.offsetHeight}px`;
    this.input.style.height = 'auto';
    this.input.style.height = `${this.input.scrollHeight}px`;
    footer.style.minHeight = '';
  }

  /** @param {HTMLTextAreaElement} input @param {boolean} literal whether the text was pasted or restored */
  typed(input, literal) {
    const { actions, chat } = this.props;
    const text = writable(input.value);
    // What is pasted may contain characters that no node accepts.
    if (text !== input.value) {
      const end = writable(input.value.slice(0, input.selectionStart)).length;
      input.value = text;
      input.setSelectionRange(end, end);
    }
    // Undo selects the restored text, which the next key would replace.
    if (text === this.plainPaste && !this.editing) input.selectionStart = input.selectionEnd;
    // After an undo, redo may bring the markup back.
    if (!text && (this.editing || !literal)) this.hasMarkup = false;
    const at = Math.max(input.selectionStart, this.unfinishedAt(text));
    const settles = (this.hasMarkup || this.editsAtCursor) && input.selectionStart === input.selectionEnd;
    this.last = { value: text, at, draft: settles ? applied(text, settled(text, at)) : text };
    actions.dispatch({ type: 'draft', chat: chat.key, text: this.last.draft, hasMarkup: this.hasMarkup });
    this.setState({ problem: '' });
    // Otherwise an emoji's name would be replaced.
    if (literal) this.completion.close();
    else if (!(this.state.formats && this.editAtCursor(this.state.formats.withOneSign))) this.completion.suggest(input);
  }

  /** Returns where the closing signs of an unfinished format stand after a correction further left, or 0. @param {string} text */
  unfinishedAt(text) {
    const { value, at, draft } = this.last;
    if (this.editing || value === draft || !text.endsWith(value.slice(at))) return 0;
    const closing = at + text.length - value.length;
    return openAt(text, closing) ? closing : 0;
  }

  /** Returns the draft as of the last key. The model may be behind. */
  draft() {
    const value = this.input?.value ?? '';
    return value === this.last.value ? this.last.draft : value;
  }

  /** Finishes the markup that the cursor has left. Before a button's edit, any move counts. */
  followCursor(isBeforeEdit = false) {
    const { input, last } = this;
    if (!input || input.value === this.draft()) return;
    const { value, selectionStart: start, selectionEnd: end } = input;
    const open = !isBeforeEdit && openAt(value, last.at);
    const { from = open ? open.from + open.head.length + open.spans[0].sign.length : last.at, to = last.at } = blockAt(value, last.at) ?? {};
    if (start < from || end > to) this.edit(input, changeTo(value, last.draft, start, end));
  }

  /** @param {KeyboardEvent & {currentTarget: HTMLTextAreaElement}} event */
  key(event) {
    if (isComposing(event)) return;
    // The browser may not have reported the last move yet.
    this.followCursor(event.ctrlKey || event.metaKey);
    const input = event.currentTarget;
    const asking = askingIn(this.props.model, this.props.pane);
    if (this.completion.takes(event, input)) {
      event.preventDefault();
    } else if (isEnter(event)) {
      // An on-screen keyboard has no Shift Enter. Wherever Enter adds a line, Ctrl Enter sends.
      const addsLines = isTouch() || this.completion.isInCode(input) || this.state.formats?.nextItem(input.value, input.selectionStart);
      if (event.shiftKey || (addsLines && !event.ctrlKey && !event.metaKey && !event.altKey)) return;
      event.preventDefault();
      if (event.altKey || (event.ctrlKey && !addsLines)) {
        replaceText(input, '\n');
      } else if (asking && asking.takesEnter && !input.value && !event.repeat && !this.props.actions.attached(this.props.chat.key).length) {
        this.props.actions.dispatch({ type: 'confirm', id: asking.id });
      } else {
        this.send();
      }
    } else if (event.key === 'Tab' && event.shiftKey && !this.state.unconfirmed && !this.state.formats) {
      // Otherwise the focus would go to the last link or reaction, from where the arrows choose no message.
      event.preventDefault();
      /** @type {HTMLElement | null} */ (input.closest('.pane')?.querySelector('.lines'))?.focus({ preventScroll: true });
    } else if (event.key === 'Escape' && this.state.unconfirmed) {
      event.preventDefault();
      this.answerSlip(false);
    } else if (event.key === 'Escape' && draftIn(this.props).about) {
      this.leave();
    } else if (event.key === 'Escape' && asking) {
      event.preventDefault();
      this.props.actions.dispatch({ type: 'rewrite', id: asking.id });
    } else if (event.key === 'Escape' && !event.shiftKey && !event.repeat) {
      if (this.props.actions.thread) this.props.actions.closeThread();
      else if (this.props.model.panel) this.props.actions.set({ panel: null });
      else this.props.actions.dispatch({ type: 'catch-up' });
    } else if (/^Page(Up|Down)$/.test(event.key) && !event.ctrlKey && !event.shiftKey && input.scrollHeight <= input.clientHeight + 1) {
      event.preventDefault();
      const lines = input.closest('.pane')?.querySelector('.lines');
      lines?.scrollBy(0, lines.clientHeight * (event.key === 'PageUp' ? -0.9 : 0.9));
    } else if (event.key === 'ArrowUp' && !input.value && !event.altKey) {
      event.preventDefault();
      this.editLast();
    }
  }

  /** The same key as in terminals and other chats. */
  editLast() {
    const { model, actions, chat, pane } = this.props;
    const unsent = model.outbox.filter((line) => !line.kind && line.who === whoOf(model.me) && isShownIn(model, line, pane));
    // Until the next painting, the model lacks the message that was just sent.
    if (model === this.sentFrom || unsent.some(({ state }) => state !== 'rejected')) {
      this.setState({ problem: NOT_SENT });
      return;
    }
    const last = chat.lines.findLast((line) => line.member && line.user === model.me?.name && !line.deleted);
    const refused = unsent.findLast(({ at }) => !last || Date.parse(at) > Date.parse(last.at));
    if (refused) actions.dispatch({ type: 'rewrite', id: refused.id });
    else if (last && chat.live && !chat.archived && model.me?.token) actions.about('edit', last);
  }

  leave() {
    this.props.actions.dispatch({ type: 'about', about: null });
  }

  async toggleFormats() {
    const wanted = !this.state.formats;
    const formats = wanted ? await loadFormatRow() : undefined;
    const byKeyboard = document.activeElement?.matches('.format');
    this.setState({ formats, problem: wanted && !formats ? 'The formatting buttons couldn’t be loaded. Try again later.' : '' },
      () => byKeyboard && /** @type {HTMLElement | null | undefined} */ (this.input?.parentElement?.querySelector('.formats [tabindex="0"]'))?.focus());
  }

  /** Asks for an emoji. Afterwards the focus returns to where it was, which on a phone isn't the input: that would open the keyboard. */
  openEmoji() {
    returnFocus(this.props.pane.id);
    // The dialog has to close first.
    const choose = (/** @type {string} */ emoji) => queueMicrotask(() => this.input && replaceText(this.input, emoji));
    this.props.actions.dialog({ kind: 'emoji', choose });
  }

  /** @param {boolean} isYes */
  answerSlip(isYes) {
    const { unconfirmed } = this.state;
    this.setState({ unconfirmed: '' });
    this.input?.focus();
    if (isYes) this.send(unconfirmed);
  }

  /** @param {string} [confirmed] a text that the writer wants to post although it begins with a slash */
  send(confirmed) {
    const { model, actions, chat } = this.props;
    if (!this.input) return;
    // Otherwise the message would lack the link that is being entered.
    const linking = this.input.parentElement?.querySelector('form');
    if (linking?.address?.value) return linking.requestSubmit();
    this.completion.close();
    const typed = this.ready(this.draft());
    const files = actions.attached(chat.key);
    const { about } = draftIn(this.props);
    if (!typed.trim() && !files.length) {
      // A second Enter can arrive before the page shows that the edit was saved.
      if (about?.act !== 'edit' || model === this.sentFrom) return;
      // The edit ends whatever the answer is. Otherwise the next message would replace this one.
      this.leave();
      actions.dialog({ kind: 'delete-message', chat: chat.key, line: chat.lines.find(({ id }) => id === about.line.id) ?? about.line });
      return;
    }
    const command = this.meaningOf(typed);
    // Commands such as /unarchive work in an archived room.
    if (obstacle(model, chat.key, actions.thread) && ('text' in command || chat.gone || model.me?.ended)) {
      this.input.parentElement?.querySelector('.obstacle')?.animate([{ outline: '3px solid currentColor' }, {}], 600);
      return;
    }
    if ('text' in command && about?.act !== 'edit' && mayBeSlip(typed) && typed !== confirmed) {
      this.setState({ unconfirmed: typed });
      return;
    }
    const say = (/** @type {string} */ text) => {
      this.sentFrom = model;
      actions.send(chat.key, text, whoOf(model.me));
    };
    if ('text' in command) say(command.text);
    else {
      const problem = files.length ? 'A command can’t have files. Remove them, or begin with two slashes to send this as text.' : run(command, model, { ...actions, say }, this.props.pane);
      this.setState({ problem });
      if (problem) return;
      actions.dispatch({ type: 'draft', chat: chat.key, text: '' });
    }
    this.input.value = actions.draft(chat.key);
    this.hasMarkup = false;
  }

  /** Returns the message or the command that a finished text is. @param {string} typed */
  meaningOf(typed) {
    return draftIn(this.props).about?.act === 'edit' ? { text: typed } : parse(typed, this.pastedWord);
  }

  /** Returns a text as it is sent. @param {string} text */
  ready(text) {
    return this.completion.finished(text.replace(/^\n+/, '').trimEnd());
  }

  /** @param {ClipboardEvent} event */
  paste(event) {
    const input = /** @type {HTMLTextAreaElement} */ (event.currentTarget);
    const [text, html] = ['text/plain', 'text/html'].map((type) => writable(event.clipboardData?.getData(type) ?? ''));
    // No format spans lines.
    if (text.includes('\n')) this.endFormats();
    if (text.trim().startsWith('//') && !input.selectionStart) this.pastedWord = text.trim().split(/\s/)[0];
    for (const name of text.split(':')) this.completion.typedNames.delete(name);
    const fence = fenceFor(input, text);
    const formatted = fence ? text : pasted(input, text, html);
    this.lastPaste = formsOf(input, text, formatted, fence?.text);
    if (!fence && formatted === text) return;
    event.preventDefault();
    const from = input.selectionStart;
    const [to, end] = [from + text.length, from + formatted.length];
    // The markup is a second edit, so that one undo leaves the plain text.
    this.edit(input, { from, to: input.selectionEnd, text, start: to, end: to });
    this.plainPaste = input.value;
    this.edit(input, fence ?? { from, to, text: formatted, start: end, end });
  }

  switchPaste() {
    const edit = this.input && offerOf(this.lastPaste, this.input.value);
    if (edit && this.input) this.edit(this.input, edit);
  }

  /** @param {import('./long-text.js').Choice} choose */
  attachBlock(choose) {
    if (!this.input) return;
    // The screen may be behind, so what counts is the input itself.
    const { message, file } = choose(this.input.value);
    const { actions, chat } = this.props;
    const count = actions.attached(chat.key).length;
    actions.attachHere([new File([file], 'text.txt', { type: 'text/plain' })]);
    // The file may be refused, and the text has no other copy.
    if (actions.attached(chat.key).length > count) this.edit(this.input, { from: 0, to: this.input.value.length, text: message, start: message.length, end: message.length });
  }

  /** @param {InputEvent} event */
  breakLine(event) {
    const hasEnded = this.endFormats();
    // Somebody who writes Markdown without the buttons types the next dash, too.
    const continues = this.state.formats && this.editAtCursor(this.state.formats.nextItem);
    if (hasEnded || continues) event.preventDefault();
    if (hasEnded && !continues && this.input) replaceText(this.input, '\n');
  }

  /** @param {InputEvent} event */
  beforeInput(event) {
    if (event.inputType === 'insertLineBreak') this.breakLine(event);
    else if (event.inputType === 'deleteContentBackward' && event.cancelable && this.deleteBack()) event.preventDefault();
    else if (this.input && /^[*_~`)]$/.test(event.data ?? '')) this.upToOwnSign = beforeCursor(this.input) + event.data;
  }

  /** The signs that the writer has just typed are deleted one by one. */
  deleteBack() {
    const isOwn = this.input && [this.upToOwnSign, this.upToOwnSign?.slice(0, -1)].includes(beforeCursor(this.input));
    return this.hasMarkup && !isOwn && this.editAtCursor(deletedBack);
  }

  endFormats() {
    return this.hasMarkup && this.editAtCursor(formatsEnded);
  }

  /** Applies the edit of a button or a shortcut. @param {HTMLTextAreaElement} input @param {import('./markup.js').Edit} edit */
  mark(input, edit) {
    this.hasMarkup = true;
    this.edit(input, smallest(input, edit));
  }

  /** Returns whether there was something to edit. @param {typeof formatsEnded} editAt */
  editAtCursor(editAt) {
    const { input } = this;
    const edit = input && input.selectionStart === input.selectionEnd && editAt(input.value, input.selectionStart);
    if (!edit) return false;
    // A new item is finished while it is empty, but the rest of a list that was typed by hand stays the writer's own.
    this.editsAtCursor = true;
    this.edit(input, smallest(input, edit));
    this.editsAtCursor = false;
    return true;
  }

  /** Applies an edit without completing names or emoji in it. @param {HTMLTextAreaElement} input @param {import('./markup.js').Edit} edit */
  edit(input, { from, to, text, start, end }) {
    this.editing = true;
    if (text || from < to) replaceText(input, text, from, to);
    input.setSelectionRange(start, end);
    this.typed(input, true);
    this.editing = false;
    if (!/\n./.test(input.value.slice(start))) input.scrollTop = input.scrollHeight;
  }
}

/** Undo selects what an edit has replaced, so that must be no more than has changed. @param {HTMLTextAreaElement} input @param {import('./markup.js').Edit} edit */
const smallest = ({ value }, edit) => ({ ...changeTo(value, applied(value, edit), 0, 0), start: edit.start, end: edit.end });

/** @param {Props} props */
const draftIn = ({ model, pane }) => draftOf(model, pane.chat, pane.id);

/**
 * Takes files that are pasted or dropped anywhere. Otherwise the browser would leave the chat and open what is dropped.
 *
 * @param {(files: File[], pane: string) => void} take
 */
export function acceptFiles(take) {
  const paneOf = (/** @type {any} */ { target }) => target.closest?.('.pane')?.dataset.pane ?? MAIN;
  document.onpaste = (event) => {
    const files = [...(event.clipboardData?.files ?? [])];
    const text = event.clipboardData?.getData('text/plain') ?? '';
    // Office programs add a picture to a copied text, and macOS adds the name to a copied file.
    if (!files.length || document.querySelector('dialog, .admin') || text && !files.every(({ name }) => text.includes(name))) return;
    event.preventDefault();
    take(files, paneOf(event));
  };
  const isFiles = (/** @type {DragEvent} */ event) => Boolean(event.dataTransfer?.types.includes('Files'));
  const show = (/** @type {string | false} */ target) =>
    document.querySelectorAll('.pane').forEach((pane) => pane.classList.toggle('dropping', pane.getAttribute('data-pane') === target));
  ondragover = (event) => {
    if (!isFiles(event)) return;
    event.preventDefault();
    show(paneOf(event));
  };
  ondragleave = (event) => event.relatedTarget === null && show(false);
  ondrop = (event) => {
    show(false);
    if (!isFiles(event)) return;
    event.preventDefault();
    take([...(event.dataTransfer?.files ?? [])], paneOf(event));
  };
}

/**
 * Says why nothing can be sent here. The text stays, and the reader can go on writing it.
 *
 * @param {Props & {text: string}} props
 */
function Obstacle({ model, actions, chat, text }) {
  const words = obstacle(model, chat.key, actions.thread);
  if (!words) return null;
  const { me } = model;
  const kept = text.trim() && !(chat.archived && /^\/[a-z]*(\s|$)/.test(text));
  /** @param {string} label @param {() => void} act */
  const button = (label, act) => h('button', { onClick: act }, label);
  const stays = words === readOnly(model, chat.key);
  return h('p', { class: chat.archived || stays ? 'obstacle archived' : 'obstacle', role: 'status' }, h('span', null, words, kept && ' Your text stays here.'),
    me?.ended
      ? [button(`Sign in as ${me.name}`, () => actions.dialog({ kind: 'sign-in', name: me.name })), button('Use another name', actions.signOut)]
      : !stays && [
          chat.archived && !chat.gone && me?.token && actions.rules() && button('Unarchive', () => actions.unarchiveRoom(chat.name)),
          kept && h('button', { onClick: (/** @type {any} */ event) => copy(text, event.target) }, 'Copy it'),
          kept && button('Discard it', () => actions.dispatch({ type: 'leave', chat: chat.key })),
          button(`Go to ${homeOf(model)}`, () => actions.open(homeOf(model))),
        ]);
}
