// @ts-check
/** Small windows: signing in, rooms, messages, the account. */

import { h } from '../preact.js';
import { ACCOUNT_DIALOGS } from '../accounts/account-dialogs.js';
import { CODE_DIALOGS } from '../accounts/code-dialogs.js';
import { EXTERNAL_DIALOGS } from '../accounts/external-dialogs.js';
import { PROVIDER_DIALOGS } from '../accounts/provider-dialogs.js';
import { TWO_FACTOR_DIALOGS } from '../accounts/two-factor-dialogs.js';
import { form } from '../page/forms.js';
import { consequences } from '../moderation/consequences.js';
import { GROUP_DIALOGS } from '../moderation/groups.js';
import { Dialog } from '../page/dialog-frame.js';
import { Switcher } from '../page/switcher.js';
import { icon } from '../page/icons.js';
import { Help } from '../page/help.js';
import { MESSAGE_DIALOGS } from '../messages/message-dialogs.js';
import { FORWARD_DIALOGS } from '../messages/forward.js';
import { PERSON_DIALOG } from '../accounts/people.js';
import { REMINDER_DIALOG } from '../reminders/remind.js';
import { ROOM_DIALOGS } from '../rooms/room-dialogs.js';
import { DIRECTORY_DIALOG } from '../rooms/directory-dialog.js';
import { NOTIFICATION_DIALOGS } from '../notifications/notification-dialogs.js';
import { DIRECT_DIALOGS } from '../direct/direct-dialogs.js';

/** @type {Record<string, import('../preact.js').ComponentType<any>>} */
const KINDS = {
  ...ACCOUNT_DIALOGS,
  ...CODE_DIALOGS,
  ...EXTERNAL_DIALOGS,
  ...PROVIDER_DIALOGS,
  ...TWO_FACTOR_DIALOGS,
  ...PERSON_DIALOG,
  ...GROUP_DIALOGS,
  ...ROOM_DIALOGS,
  ...DIRECTORY_DIALOG,
  ...NOTIFICATION_DIALOGS,
  ...DIRECT_DIALOGS,
  ...MESSAGE_DIALOGS,
  ...FORWARD_DIALOGS,
  ...REMINDER_DIALOG,
  confirm: ({ actions, question: { title, words, done }, call, intent, stale = [], change = {}, ...state }) =>
    form({ title, done, careful: true, submit: async () => (await actions.submit(call, ...stale)).ok && actions.set(change), ...state }, h('p', null, words),
      intent && consequences(actions, () => intent)),
  save: ({ file, submit }) => form({ title: 'Your download is ready', done: 'Save', submit }, h('p', null, file.name)),
  help: Help,
  menu: ({ actions, title, items }) => [
    h('h2', null, h('bdi', { translate: false }, title)),
    h('div', { class: 'menu-items' }, items.map(([glyph, label, act]) => h('button', { onClick: () => { actions.dialog(null); act(); } }, icon(glyph), label))),
  ],
  switch: Switcher,
};

/** @param {{model: import('../state/model.js').Model, actions: any}} props */
export function Dialogs({ model, actions }) {
  const content = model.dialog && KINDS[model.dialog.kind];
  return content ? h(Dialog, { key: model.dialog?.kind, actions, problem: model.problem }, h(content, { ...model.dialog, model, actions })) : null;
}
