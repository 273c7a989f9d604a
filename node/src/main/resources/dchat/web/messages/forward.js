// @ts-check
/** Forwards a message as a link, which shows it only to those who can read the original, or as a copy of its text. */

import { kindOf, shownName, titleOf } from '../accounts/directory.js';
import { externalsIn } from '../accounts/limited.js';
import { Externals } from '../composer/notes.js';
import { obstacle } from '../composer/writing.js';
import { field, form } from '../page/forms.js';
import { Switcher } from '../page/switcher.js';
import { h } from '../preact.js';
import { presentKey } from '../rooms/renaming.js';
import { isNotes, keyIn } from '../state/conversation.js';
import { chatOf, isOther } from '../state/model.js';
import { captionOf } from './linked.js';
import { forwardIn, linkTo } from './links.js';
import { oneLine, parts, writable } from './text.js';
/** @import { Chat, Line, Model } from '../state/model.js' */

/** A word joiner after each at sign keeps the copy from notifying anybody again. @param {Line} line @param {Model} model */
function quotedCopy(line, model) {
  const { text, user } = line;
  // Quote marks would become part of the code.
  const body = parts(text).some(({ kind }) => kind === 'block') ? text : text.replace(/^/gm, '> ');
  return `> Forwarded from ${shownName(model, user, kindOf(model, line))}:\n${body}`.replace(
    /(?<![A-Za-z0-9])@\u2060?/g,
    '@\u2060',
  );
}

/** Whether a recipient's account is limited to other rooms. @param {Model} model @param {Chat} from @param {Chat} to */
const hasOutsider = (model, from, to) => externalsIn(model, to).some((one) => !externalsIn(model, from).includes(one));

/** @param {string} value @param {string} label @param {string} effect */
const option = (value, label, effect) =>
  h(
    'label',
    null,
    h('input', { type: 'radio', name: 'as', value, required: true }),
    h('span', null, label, h('small', null, effect)),
  );

/** @type {Record<string, (props: any) => any>} */
export const FORWARD_DIALOGS = {
  forward({ model, actions, chat, line }) {
    const original = !line.files && model.quotes.get(forwardIn(line.text, model.link.urls)?.index)?.line;
    const source =
      original && !original.deleted ? { chat: keyIn(original, model.me?.name), line: original } : { chat, line };
    const pick = (/** @type {Chat} */ target) => actions.dialog({ kind: 'forward-to', ...source, target });
    return h(Switcher, { model, actions, pick, label: 'Forward to' });
  },

  'forward-to'({ model, actions, chat, line, target }) {
    const [from, to] = [chat, target.key].map((key) => chatOf(model, presentKey(model, key)));
    const problem = isOther(to, target) ? `${to.key} is a different conversation now.` : obstacle(model, to.key);
    const readers = from.kind === 'direct' ? 'the people in the original conversation' : `members of ${from.key}`;
    const isPrivate = from.private || from.kind === 'direct' || !model.chats[from.key];
    const mayBeHidden =
      (isPrivate || hasOutsider(model, from, to)) && from.key !== to.key && !isNotes(to, model.me?.name);
    const warning = isPrivate
      ? `Only ${readers} will see the message.`
      : `Some recipients don’t have access to ${from.key}.`;
    const submit = (/** @type {{comment: string, as?: string}} */ { comment, as }) => {
      if (problem) return;
      const forwarded = as === 'copy' ? quotedCopy(line, model) : linkTo(line.index);
      actions.dialog(null);
      actions.tell(to.key, `${writable(comment).trim()}\n${forwarded}`.trim(), titleOf(model, to));
    };
    // Neither is a safe default: a link may be unreadable, and a copy discloses the text.
    const choice = h(
      'div',
      { class: 'levels', role: 'radiogroup', 'aria-label': 'Forward as' },
      option('link', 'Send a link', warning),
      captionOf(line) &&
        option(
          'copy',
          'Send a copy of the text',
          `Every recipient can read it.${line.files ? ' Files aren’t copied.' : ''}`,
        ),
    );
    return form(
      { title: `Forward to ${titleOf(model, to)}`, done: 'Forward', submit, problem },
      h('blockquote', { dir: 'auto' }, oneLine(line.text)),
      mayBeHidden && choice,
      h(Externals, { model, chat: to }),
      field('Comment (optional)', { name: 'comment', required: false, autocomplete: 'off', autofocus: true }),
    );
  },
};
