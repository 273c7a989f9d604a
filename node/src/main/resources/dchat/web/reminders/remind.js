// @ts-check
/**
 * The dialog and the command that set the time of a saved message.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Key } from '../state/conversation.js'
 * @import { Model } from '../state/model.js'
 * @typedef {{id: string, index: number, text: string}} Message
 */

import { api } from '../api/calls.js';
import { SAVED, isSaved } from '../messages/saved.js';
import { dayIn, oneLine, timeOf } from '../messages/text.js';
import { field, form } from '../page/forms.js';
import { Component, h } from '../preact.js';
import { targetOf } from '../state/panes.js';
import { questionAbout, timeFrom } from './times.js';

const PRESETS = ['In 20 minutes', 'In 1 hour', 'In 3 hours', 'Tomorrow 9:00', 'Next Monday 9:00'];
const EXAMPLES = 'such as 20m, in 2 hours, 17:00, tomorrow 9:00, fri 14:00 or YYYY-MM-DD';

/** @param {string | number} at @param {number} now */
export const whenWords = (at, now) => `${dayIn(at, now)}, ${timeOf(at)}`;

/** @param {Message} message */
const beginning = ({ text }) => oneLine(text).slice(0, 80);

/** Returns why a time can't be that of a reminder. @param {string} typed @param {number} now */
function objection(typed, now) {
  const time = timeFrom(typed, now);
  if (Number.isNaN(time)) return questionAbout(typed) || `Write a time ${EXAMPLES}.`;
  return time > now ? '' : 'This time is in the past.';
}

/** @param {Key} chat @param {Message} message @param {number | null} time null removes it */
const call = (chat, { id }, time) => api.setReminder(chat, id, time === null ? null : new Date(time).toISOString());

/** @param {Key} chat @param {Message} message @param {number | null} time @param {number} now */
function confirmation(chat, message, time, now) {
  const quote = `“${beginning(message)}”`;
  const notice = time === null ? `No reminder of ${quote}.` : `Reminder set for ${whenWords(time, now)}: ${quote}`;
  return { notice, quoting: { notice, chat, message: { id: message.id, index: message.index } } };
}

/** `/remind`. @type {import('../composer/slash.js').Command['run']} */
export function remind(typed, model, actions, chat) {
  if (!model.me?.token) return 'Reminders need an account.';
  const line = targetOf(model, Boolean(actions.thread));
  if (!line) return 'There is no message here to remind you of.';
  if (!typed) return actions.dialog({ kind: 'remind', chat: chat.key, line });
  const time = /^off$/i.test(typed) ? null : timeFrom(typed, model.now);
  const problem = time === null ? '' : objection(typed, model.now);
  if (problem) return problem;
  // The call that removes a time would save the message.
  if (time === null && model.data[SAVED]?.messages && !isSaved(model, line)) {
    return void actions.set(confirmation(chat.key, line, time, model.now));
  }
  actions.change(call(chat.key, line, time), api.saved()).then((/** @type {{ok: boolean}} */ { ok }) => {
    if (ok) actions.set(confirmation(chat.key, line, time, model.now));
  });
}

/** @extends {Component<{model: Model, actions: Actions, chat: Key, line: Message, problem?: string, busy?: boolean}, {typed?: string}>} */
class Remind extends Component {
  /** @param {string | null} typed null removes the time */
  async set(typed) {
    const { actions, chat, line } = this.props;
    const now = Date.now();
    const time = typed === null ? null : timeFrom(typed, now);
    const problem = typed === null ? '' : objection(typed, now);
    if (problem) return actions.dialog({ problem });
    const { ok } = await actions.submit(call(chat, line, time), api.saved());
    if (ok) actions.set(confirmation(chat, line, time, now));
  }

  render() {
    const { model, line, problem, busy } = this.props;
    const present = model.data[SAVED]?.messages?.find(
      (/** @type {Message} */ one) => one.index === line.index,
    )?.remindAt;
    const time = timeFrom(this.state.typed ?? '', model.now);
    const hint = objection(this.state.typed ?? '', model.now) || `That is ${whenWords(time, model.now)}.`;
    /** @param {string} label @param {string | null} typed */
    const button = (label, typed = label) =>
      h('button', { type: 'button', disabled: busy, onClick: () => this.set(typed) }, label);
    const onInput = (/** @type {any} */ event) => this.setState({ typed: event.target.value });
    return form(
      { title: 'Remind me', done: 'Set reminder', submit: ({ when }) => this.set(when), problem, busy },
      line.text && h('blockquote', { dir: 'auto' }, beginning(line)),
      present && h('p', null, `Set for ${whenWords(present, model.now)}. `, button('Remove the time', null)),
      h(
        'p',
        { class: 'buttons' },
        PRESETS.map((label) => button(label)),
      ),
      field('Another time', { name: 'when', autocomplete: 'off', autocapitalize: 'off', onInput }),
      hint !== problem && h('p', { class: 'faint', role: 'status' }, hint),
    );
  }
}

export const REMINDER_DIALOG = { remind: (/** @type {Remind['props']} */ props) => h(Remind, props) };
