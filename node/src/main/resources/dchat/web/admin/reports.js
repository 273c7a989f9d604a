// @ts-check
/**
 * Messages that people have reported.
 *
 * @import { Props } from './parts.js'
 * @typedef {{id: string, at: string, by: string, room: string, message: string, author: string, text: string, reason: string}} Reported
 * @typedef {Reported & {authorKind?: import('../accounts/directory.js').AuthorKind, deleted?: boolean, restriction?: string}} Report
 */

import { h } from '../preact.js';
import { hasAccount, shownName } from '../accounts/directory.js';
import { nameTag } from '../accounts/faces.js';
import { adminApi } from '../api/admin-calls.js';
import { api } from '../api/calls.js';
import { clean } from '../messages/text.js';
import { Eagerly } from '../page/forms.js';
import { badge } from '../page/icons.js';
import { roomKey } from '../state/conversation.js';
import { changeButton } from './changes.js';
import { dayAndTime, link, list, loaded, note, opener, row, tag } from './parts.js';

/** @param {Props} props @param {Report} report */
function entry(props, { id, at, by, room, message, author, authorKind, text, reason, deleted, restriction }) {
  const { model } = props;
  const isAccount = authorKind && hasAccount(authorKind);
  const name = nameTag(model, author, authorKind);
  // A report names no author if the moderator may not read its message.
  const who = authorKind && (isAccount ? author : `~${author}`);
  const question = {
    title: 'Delete this message?',
    words: 'It disappears for everyone. The report stays until you close it.',
    done: 'Delete',
  };
  const deletion = () => ({
    kind: 'confirm',
    question,
    call: api.deleteMessage(roomKey(room), message),
    change: { notice: 'The message is deleted.' },
  });
  return row(
    id,
    [
      isAccount ? link(`people/${author}`, name) : name,
      ` in ${room ? `#${room}` : 'a private or erased room'}`,
      deleted && [' ', tag('message deleted')],
      restriction && [' ', tag(restriction === 'ban' ? 'banned' : 'muted')],
      h('blockquote', { dir: 'auto' }, clean(text)),
    ],
    [`Reported by ${shownName(model, by)} ${dayAndTime(at, model.now)}: `, h('bdi', null, reason || 'no reason given')],
    room && !deleted && opener(props, 'Delete the message …', deletion(), { class: 'danger' }),
    authorKind !== 'gone' && opener(props, 'Ban or mute …', { kind: 'new-ban', who }),
    changeButton(props, 'Close', (send) => send(adminApi.closeReport(id))),
  );
}

/** The number of open reports. Their events aren't stored, so a new connection reads it again. @param {Props['model']} model @param {unknown} actions */
export const reportsBadge = (model, actions) =>
  h(Eagerly, {
    key: `${model.link.phase === 'live'}`,
    model,
    actions,
    call: adminApi.reports(),
    revision: model.reportsAt,
    show: ({ reports = [] }) => badge(reports.length),
  });

/** @param {Props} props */
export const Reports = (props) => [
  note('A report shows the message as it was then. You don’t see reports about your own messages.'),
  loaded(props, adminApi.reports(), (/** @type {{reports: Report[]}} */ { reports }) =>
    list(
      reports.map((report) => entry(props, report)),
      'No report is waiting.',
    ),
  ),
];
