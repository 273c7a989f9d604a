// @ts-check
/** One message in the timeline. */

import { Files, isOnlyNames } from '../files/attachments.js';
import { content } from './content.js';
import { DeedBar, deedsFor, isMouse } from './deeds.js';
import { shownName } from '../accounts/directory.js';
import { faceOf, nameTag } from '../accounts/faces.js';
import { h } from '../preact.js';
import { mentions, momentOf, oneLine, timeOf } from './text.js';

/** One person's lines within this time are shown without repeating the name. */
const TOGETHER = 5 * 60_000;

export function drawLine(line, before, person, { active, found, pending, model }, actions) {
  const me = person?.name;
  const follows = before && before.user === line.user && Date.parse(line.at) - Date.parse(before.at) < TOGETHER;
  const sameMinute = before && timeOf(before.at) === timeOf(line.at);
  const called = me && line.user !== me && !line.deleted && mentions(line.text, me);
  const looks = { follows, 'same-minute': sameMinute, called, found, pending };
  return h('article', { key: line.id, 'data-id': line.id, tabIndex: -1, class: ['line', ...Object.keys(looks).filter((look) => looks[look])].join(' ') },
    author(line, !follows && person, model, !follows && faceOf(model, line.user, Boolean(line.member), actions), actions),
    h('div', { class: 'what', dir: 'auto' },
      line.quote && quote(line, model, actions),
      line.deleted ? h('em', null, 'deleted') : !(line.files && isOnlyNames(line.text, line.files)) && content(line.text, me, line.id, found),
      line.files && !line.deleted && h(Files, { files: line.files, actions }),
      line.editedAt && !line.deleted &&
        h('button', { class: 'edited', title: momentOf(line.editedAt), onClick: () => actions.dialog({ kind: 'versions', line, chat: actions.current() }) }, 'edited'),
      line.pinned && h('small', { class: 'pin', title: 'Everyone here finds it under Pinned' }, ' pinned'),
      line.reactions && reactions(line, model, actions)),
    h('time', { dateTime: line.at, title: momentOf(line.at) }, timeOf(line.at)),
    active && DeedBar(deedsFor(line, person, actions)));
}

/** The first words of the message that is answered. */
const quote = (line, model, actions) =>
  h('button', { class: 'quote', dir: 'auto', onClick: () => actions.toQuoted(line) },
    h('b', null, shownName(model, line.quote.user)), ' ', line.quote.text === undefined ? h('em', null, 'deleted') : oneLine(line.quote.text));

const reactions = (line, model, actions) =>
  h('p', { class: 'reactions' }, Object.entries(line.reactions).map(([emoji, names]) =>
    h('button', {
      key: emoji, title: names.map((name) => shownName(model, name)).join(', '), 'aria-pressed': String(names.includes(model.me?.name)),
      // Without a mouse, there is no other way to see the names.
      onClick: (event) => (isMouse(event) && actions.member() && !actions.archived() ? actions.react(line, emoji) : actions.dialog({ kind: 'reactions', chat: actions.current(), id: line.id })),
    }, emoji, ' ', names.length)));

/** Guests are marked, because anyone may use their names. */
function author({ user, member }, reader, model, face, actions) {
  const name = [nameTag(model, user, Boolean(member)), face];
  const opens = reader?.token && !(member && user === reader.name);
  return h('span', { class: 'who' },
    // The Tab key would stop at each message. It gets to the same dialog under People.
    opens ? h('button', { tabIndex: -1, onClick: () => actions.dialog({ kind: 'person', name: user, member: Boolean(member) }) }, name) : name);
}
