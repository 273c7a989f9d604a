// @ts-check
/**
 * Helps with writing: suggests how the words at the cursor may go on, and handles the keys for formats.
 *
 * @import { Model } from '../state/model.js'
 * @import { Choice } from './suggestions.js'
 */

import { h } from '../preact.js';
import { PEOPLE } from '../accounts/directory.js';
import { api } from '../api/calls.js';
import { emojis, namedAtEnd, remember, suggested, withEmoji } from '../emoji/emoji.js';
import { commandKey, isEnter, isTouch, replaceText, shortcutOf } from '../page/input.js';
import { switched } from './cursor.js';
import { endsInCode, toggledBlock, withCodeEnded } from './markup.js';
import { groupsOf } from './names.js';
import { begunIn, offerFor } from './offers.js';
import { switchOf } from './paste.js';
import { Suggestions, choiceFor, choiceOf } from './suggestions.js';

/** @type {Record<string, '**' | '_' | '```' | undefined>} */
const SIGNS = { b: '**', i: '_', e: '```' };

/** @param {HTMLTextAreaElement} input */
export const beforeCursor = (input) => input.value.slice(0, input.selectionStart);

export class Completion {
  /** @type {Choice[]} */ choices = [];
  /** The chosen suggestion, or -1. */ at = 0;
  /** The emoji, once somebody has written a name. @type {import('../emoji/emoji.js').Emoji[]} */ emojis = [];
  /** The emoji names that were typed. Pasted ones stay text. */ typedNames = new Set();
  /** Whether the cursor is in a mention. */ mentioning = false;

  /** @param {import('./composer.js').Composer} composer */
  constructor(composer) {
    this.composer = composer;
  }

  /** @param {Choice[]} choices */
  show(choices, at = 0) {
    Object.assign(this, { choices, at });
    this.composer.setState({});
  }

  close() {
    this.mentioning = false;
    this.show([]);
  }

  /** The id of the chosen suggestion. */
  active() {
    return this.choices[this.at] && choiceOf(this.at);
  }

  /** What stands above the input. @param {string} draft */
  view(draft) {
    const { choices, at } = this;
    return [
      endsInCode(draft.slice(0, this.composer.input?.selectionStart)) &&
        h(
          'p',
          { class: 'about', role: 'status' },
          `Enter adds a line of code. ${isTouch() ? 'The arrow' : `${commandKey()} Enter`} sends.`,
        ),
      choices.length > 0 && h(Suggestions, { choices, at, choose: (value) => this.complete(value) }),
    ];
  }

  /** Groups and display names may arrive after the first letter of a mention. @param {Model} old */
  follow(old) {
    const { input, props } = this.composer;
    const known = (/** @type {Model} */ model) => Number(groupsOf(model).length > 0) + Number(PEOPLE in model.data);
    if (input && this.mentioning && known(old) < known(props.model)) this.suggest(input);
  }

  /** @param {HTMLTextAreaElement} input */
  suggest(input) {
    const { model, actions } = this.composer.props;
    const text = beforeCursor(input);
    const begun = begunIn(text);
    this.typedNames.add(text.match(/:([\w+-]+):$/)?.[1]);
    const isName = begun.startsWith('@');
    this.offer(text, [], 0);
    actions.namesLike(isName ? begun.slice(1) : '').then((/** @type {string[]} */ found) => {
      if (found.length && this.mentioning && beforeCursor(input) === text) this.offer(text, found, this.at);
    });
    if (isName && !this.mentioning && model.me?.token) actions.read(api.groups());
    this.mentioning = isName;
    if (begun.startsWith(':')) this.suggestEmoji(input, begun);
  }

  /** @param {string} text @param {string[]} registered @param {number} at */
  offer(text, registered, at) {
    const { model, chat } = this.composer.props;
    const { values, sure } = offerFor(model, text, chat.key, registered);
    this.show(values.map(choiceFor(model, begunIn(text)[0])), sure ? Math.max(0, at) : -1);
  }

  /** @param {HTMLTextAreaElement} input @param {string} begun */
  async suggestEmoji(input, begun) {
    this.emojis = await emojis();
    if (begunIn(beforeCursor(input)) !== begun) return;
    const named = namedAtEnd(this.emojis, beforeCursor(input));
    if (named) this.complete(named.emoji);
    else if (!begun.endsWith(':'))
      this.show(
        suggested(this.emojis, begun).map(({ emoji, names }) => ({ value: emoji, shown: [emoji, ` ${names[0]}`] })),
      );
  }

  /** Returns whether it has handled the key. @param {KeyboardEvent} event @param {HTMLTextAreaElement} input */
  takes(event, input) {
    const isCommand = commandKey() === '⌘' ? event.metaKey : event.ctrlKey;
    const sign = isCommand && !event.altKey && !event.shiftKey && SIGNS[shortcutOf(event)];
    if (sign) this.format(input, sign);
    return Boolean(sign) || (this.choices.length > 0 && this.chooses(event, input));
  }

  /** @param {KeyboardEvent} event @param {HTMLTextAreaElement} input */
  chooses(event, input) {
    const { choices, at } = this;
    // The cursor leaves the word that they complete.
    if (/^(Arrow(Left|Right)|Home|End)$/.test(event.key)) this.close();
    const isTyped = begunIn(beforeCursor(input)).slice(1) === choices[at]?.value;
    if (event.key === 'ArrowDown') this.show(choices, (at + 1) % choices.length);
    else if (event.key === 'ArrowUp') this.show(choices, (at > 0 ? at : choices.length) - 1);
    else if (event.key === 'Escape') this.close();
    else if (event.key === 'Tab' || (isEnter(event) && at >= 0 && !isTyped))
      this.complete((choices[at] ?? choices[0]).value);
    else return false;
    return true;
  }

  /** Writes a suggestion in place of its beginning. @param {string} value */
  complete(value) {
    const { input } = this.composer;
    const begun = input && begunIn(beforeCursor(input));
    // A click has moved the cursor.
    if (!input || !begun) return this.close();
    const isEmoji = begun.startsWith(':');
    if (isEmoji) remember(value);
    const end = input.selectionStart;
    replaceText(input, isEmoji ? value : `${begun[0]}${value} `, end - begun.length, end);
    this.close();
  }

  /** @param {HTMLTextAreaElement} input @param {'**' | '_' | '```'} sign */
  format(input, sign) {
    if (sign === '```') this.composer.endFormats();
    const { value, selectionStart: start, selectionEnd: end } = input;
    const offered = start === end && switchOf(this.composer.lastPaste, value);
    input.focus();
    if (sign === '```' && offered) this.composer.edit(input, offered);
    else
      this.composer.mark(input, sign === '```' ? toggledBlock(value, start, end) : switched(value, start, end, sign));
  }

  /** Whether Enter adds a line here. @param {HTMLTextAreaElement} input */
  isInCode(input) {
    return endsInCode(beforeCursor(input));
  }

  /** Returns a text as it is sent. @param {string} text */
  finished(text) {
    const typed = this.emojis.filter(({ names }) => names.some((name) => this.typedNames.has(name)));
    return withEmoji(typed, withCodeEnded(text));
  }
}
