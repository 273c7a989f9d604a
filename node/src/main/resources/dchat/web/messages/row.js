// @ts-check
/**
 * One message in the timeline.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Line, Model } from '../state/model.js'
 */

import { api } from '../api/calls.js';
import { Files } from '../files/attachments.js';
import { content } from './content.js';
import { DeedBar, deedsFor, pinningOf } from './deeds.js';
import { PEOPLE, POLICY, hasAccount, kindOf, shownName, statusOf } from '../accounts/directory.js';
import { faceOf, nameTag, statusTag } from '../accounts/faces.js';
import { h } from '../preact.js';
import { linkedMessages, ownText } from './linked.js';
import { SAVED, isSaved } from './saved.js';
import { dayOf, mentions, momentOf, oneLine, timeOf } from './text.js';
import { pageOf } from '../paging/pages.js';
import { isModerator } from '../state/model.js';
import { openThread } from '../state/panes.js';
import { summaryButton, threadNote } from '../threads/summary.js';
import { alertState, hasNew, summaryOf } from '../threads/threads.js';

/** One person's messages within this time are shown without repeating the name. */
const TOGETHER = 5 * 60_000;

/**
 * Returns what a row shows besides its message. A row must be drawn again when one of these values changes.
 *
 * @param {Line} line @param {Model} model
 */
export const inputsOf = (line, model) => [
  model.data[PEOPLE],
  model.data[POLICY],
  model.data[SAVED],
  pinningOf(line, model)?.restricted,
  statusOf(model, line.user),
  isModerator(model),
  summaryOf(model, line),
  summaryOf(model, line).replies && dayOf(model.now),
  hasNew(model, line),
  model.hints.get(line.id),
  alertState(model, line),
  pageOf(model, line),
  line.text.includes('#/message/') && model.quotes,
  line.id === openThread(model)?.id,
  isBeingEdited(line, model),
];

/** @param {Line} line @param {Model} model */
const isBeingEdited = (line, model) =>
  line.user === model.me?.name &&
  Object.values(model.drafts).some(({ about }) => about?.act === 'edit' && about.line.id === line.id);

/** Whether a row has the badges of an alert or a page. @param {Line} line @param {Model} model */
const hasBadges = (line, model) =>
  Boolean((!line.thread || line.alsoInRoom) && (alertState(model, line) || pageOf(model, line)));

/**
 * Alerts of several lines would run together, and one alert's badges would seem to be the next one's.
 *
 * @param {Line} line @param {Line} before @param {Model} model
 */
const continues = (line, before, model) =>
  before.user === line.user &&
  before.member === line.member &&
  before.authorKind === line.authorKind &&
  Date.parse(line.at) - Date.parse(before.at) < TOGETHER &&
  (line.member || !(before.text + line.text).includes('\n')) &&
  !hasBadges(line, model) &&
  !hasBadges(before, model);

/** Nodes don't know the names of guests. @param {Line} line @param {Model['me']} me */
const reaches = (line, me) =>
  !line.deleted &&
  (me && !me.token && !me.ended
    ? line.user !== me.name && mentions(line.text, me.name)
    : line.cause && line.cause !== 'thread');

/**
 * @param {Line} line @param {Line | null} before @param {Model['me']} me
 * @param {{active: boolean, found: boolean, pending: boolean, model: Model}} state @param {Actions} actions
 */
export function drawLine(line, before, me, { active, found, pending, model }, actions) {
  const follows = Boolean(before && continues(line, before, model));
  const saved = !line.deleted && isSaved(model, line);
  const root = line.id === actions.thread;
  const opened = !root && line.id === openThread(model)?.id;
  const [called, editing] = [reaches(line, me), isBeingEdited(line, model)];
  const looks = Object.entries({ line: true, follows, called, editing, found, pending, root, opened });
  const { text: hinted, hint } = model.hints.get(line.id) ?? {};
  const text = ownText(line, model);
  const typed =
    text && h('span', { class: 'typed' }, content({ ...line, text, called: Boolean(called) }, model, found, actions));
  return h(
    'article',
    {
      'data-id': line.id,
      tabIndex: -1,
      class: looks.flatMap(([look, on]) => (on ? look : [])).join(' '),
    },
    h(
      'div',
      { class: 'head' },
      follows
        ? h('span', { class: 'unseen' }, nameTag(model, line.user, kindOf(model, line)))
        : author(line, model, actions),
      h('time', { dateTime: line.at, title: momentOf(line.at) }, timeOf(line.at)),
      !follows && line.member && statusTag(model, line.user),
    ),
    threadNote(line, model, actions),
    h(
      'div',
      { class: 'what', dir: 'auto' },
      quote(line, model, actions),
      line.deleted ? h('em', null, 'deleted') : typed,
      line.files && !line.deleted && h(Files, { files: line.files, actions }),
      line.editedAt && !line.deleted && editedMark(line, momentOf(line.editedAt), model, actions),
      line.pinned && h('small', { class: 'pin', title: 'Everyone here finds it under Pinned' }, ' pinned'),
      saved && h('small', { class: 'pin', title: 'Only you see that you have saved it' }, ' saved'),
      hinted?.trim() === line.text.trim() && h('p', { class: 'unreached' }, `Only you can see this: ${hint}`),
      linkedMessages(line, model, actions),
      Object.keys(line.reactions ?? {}).length > 0 && reactions(line, model, actions),
    ),
    summaryButton(line, model, actions),
    active && h(DeedBar, { deeds: deedsFor(line, model, actions), refresh: pinningReader(line, model, actions) }),
  );
}

/**
 * Only the author, and moderators in rooms, may read earlier texts.
 *
 * @param {Line} line @param {string} title @param {Model} model @param {Actions} actions
 */
function editedMark(line, title, model, actions) {
  const onClick = () => actions.dialog({ kind: 'versions', line, chat: actions.current() });
  return line.user === model.me?.name || (line.room && isModerator(model))
    ? h('button', { class: 'edited', title, onClick }, 'edited')
    : h('small', { class: 'edited', title }, 'edited');
}

/** No event reports who may pin, so the first bar in a room reads it, and each menu again. @param {Line} line @param {Model} model @param {Actions} actions */
const pinningReader = (line, model, actions) => (/** @type {boolean} */ again) => {
  const isNeeded = line.room && model.me?.token && !actions.rules() && (again || !pinningOf(line, model));
  if (isNeeded) actions.read(api.pinning(actions.current()));
};

/** The first words of the message that is answered. @param {Line} line @param {Model} model @param {Actions} actions */
const quote = (line, model, actions) =>
  line.quote &&
  h(
    'button',
    { class: 'quote', dir: 'auto', onClick: () => actions.toQuoted(line) },
    h('b', { translate: false }, shownName(model, line.quote.user)),
    ' ',
    line.quote.text === undefined ? h('em', null, 'deleted') : oneLine(line.quote.text),
  );

/** @param {Line} line @param {Model} model @param {Actions} actions */
function reactions(line, model, actions) {
  const press = (/** @type {string} */ emoji) =>
    actions.member() && !actions.archived()
      ? actions.react(line, emoji)
      : actions.dialog({ kind: 'reactions', chat: actions.current(), id: line.id });
  return h(
    'p',
    { class: 'reactions' },
    Object.entries(line.reactions ?? {}).map(([emoji, names]) =>
      h(
        'button',
        {
          key: emoji,
          title: names.map((name) => shownName(model, name)).join(', '),
          'aria-pressed': names.includes(model.me?.name ?? ''),
          onClick: () => press(emoji),
        },
        emoji,
        ' ',
        names.length,
      ),
    ),
  );
}

/** @param {Line} line @param {Model} model @param {Actions} actions */
function author(line, model, actions) {
  const [{ user }, authorKind] = [line, kindOf(model, line)];
  const member = hasAccount(authorKind);
  const name = [faceOf(model, user, member, actions), nameTag(model, user, authorKind)];
  const profile = { kind: 'person', name: user, member, authorKind };
  const opens = model.me?.token && !(member && user === model.me.name);
  // The Tab key would stop at each message. It gets to the same dialog under People.
  return opens
    ? h('button', { class: 'who', tabIndex: -1, onClick: () => actions.dialog(profile) }, name)
    : h('span', { class: 'who' }, name);
}
