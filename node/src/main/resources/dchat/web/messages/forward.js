// @ts-check
/** Forwards a message by posting its link, so the text never reaches anybody who can't read the original. */

import { titleOf } from '../accounts/directory.js';
import { obstacle } from '../composer/writing.js';
import { field, form } from '../page/forms.js';
import { Switcher } from '../page/switcher.js';
import { h } from '../preact.js';
import { presentKey } from '../rooms/renaming.js';
import { chatOf, isOther } from '../state/model.js';
import { linkTo } from './links.js';
import { oneLine, writable } from './text.js';
/** @import { Chat } from '../state/model.js' */

/** @type {Record<string, (props: any) => any>} */
export const FORWARD_DIALOGS = {
  forward({ model, actions, chat, line }) {
    const pick = (/** @type {Chat} */ target) => actions.dialog({ kind: 'forward-to', chat, line, target });
    return h(Switcher, { model, actions, pick, label: 'Forward to' });
  },

  'forward-to'({ model, actions, chat, line, target }) {
    const [from, to] = [chat, target.key].map((key) => chatOf(model, presentKey(model, key)));
    const problem = isOther(to, target) ? `${to.key} is a different conversation now.` : obstacle(model, to.key);
    const readers = from.kind === 'direct' ? 'the people in the original conversation' : `members of ${from.key}`;
    const submit = (/** @type {{comment: string}} */ { comment }) => {
      if (problem) return;
      actions.dialog(null);
      actions.open(to.key);
      actions.tell(to.key, `${writable(comment).trim()}\n${linkTo(line.index)}`.trim());
    };
    return form(
      { title: `Forward to ${titleOf(model, to)}`, done: 'Forward', submit, problem },
      h('blockquote', { dir: 'auto' }, oneLine(line.text)),
      (from.private || from.kind === 'direct') &&
        h('p', { class: 'unreached' }, `Only ${readers} will see the text. Others will see just a link.`),
      field('Comment (optional)', { name: 'comment', required: false, autocomplete: 'off', autofocus: true }),
    );
  },
};
