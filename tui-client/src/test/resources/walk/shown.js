/* global document, walk */
/** Describes what a page shows, so that it can be compared with a newly loaded one. */

{
  /** The elements that may differ, with the reasons. */
  const MAY_DIFFER = {
    'It depends on what was done in this tab.': '.deeds, .unreached, .outgoing, .secret, .problem, .empty',
    'It announces an event that the tab has seen.': '.trouble.note',
    'It depends on when the reader came.': '.day, .for-you',
    'A thread that the reader does not follow stays new until they come back to its room.': '.replies .badge.new',
    'Linked messages and text files are read only near the screen.': '.what > :is(.linked, p:not([class])), .excerpt',
    'Presence is polled.': '.people-list > :is(h3, ul)',
  };

  /** The parts that are left out while the open page has one of these, with the reasons. */
  const NOT_COMPARED = {
    'The URL has no search words and no filters.': '.search, :has(.filters > :last-child[aria-pressed=true])',
    'It shows measurements.': '.cluster',
  };

  /** The open page explains why its room is gone. A new one can't go there, so it has another place. */
  const LOST_ROOM = 'nav .gone.current';

  /** A new page may have loaded fewer of the older messages. */
  const MESSAGES = 20;
  const MARKS = ['unread', 'muted', 'gone', 'visited', 'called', 'fresh'];

  const all = (selector, within = document) => [...within.querySelectorAll(selector)];
  const isIn = (table, element) => element.matches(Object.values(table).join());

  function wordsOf(node) {
    if (!node.matches) return node.textContent;
    if (isIn(MAY_DIFFER, node) || node.matches('.head .status')) return '';
    const marks = [...MARKS.filter((mark) => node.classList.contains(mark)), node.ariaPressed === 'true' && 'on'];
    const words = [...node.childNodes].map(wordsOf).join('');
    const line = marks.reduce((text, mark) => (mark ? `${text} [${mark}]` : text), words);
    return node.matches('li, p, h3, tr') ? `\n${line}\n` : node.matches('div, button, time') ? ` ${line} ` : line;
  }

  const oneLine = (text) => text.replace(/\s+/g, ' ').trim();
  const lineOf = (element) => oneLine(wordsOf(element));
  const linesOf = (element) => wordsOf(element).split('\n').map(oneLine).filter(Boolean);

  /** A status is only in the first message of a group, and the "New" line begins another group. */
  function timeline(pane) {
    const rows = all('article[data-id]', pane);
    const statuses = all('.head:has(.status)', pane).map((head) =>
      all('.name, .status', head).map((one) => one.textContent),
    );
    return [...rows.slice(-MESSAGES).map(lineOf), ...new Set(statuses.map(String).sort())];
  }

  /** Nodes don't tell a new page whether a room that it has lost was private. */
  const withoutSignIfGone = (line) => (line.includes('[gone]') ? line.replace(/^#/, '') : line);

  /** The owner's pages say who was here when they were loaded. */
  const withoutPresence = (line) => line.replace(/here now|last here today|idle/, '');

  const isFiltered = (part) => all('[type=search], .filters select', part).some((field) => field.value);

  /** A new page lacks what was entered in a form and not saved. */
  const edited = new WeakSet();
  document.addEventListener('input', ({ target }) => edited.add(target), true);
  const isEdited = (part) => all('form :is(input, select, textarea)', part).some((field) => edited.has(field));

  /** Returns lines of text for each part of the page. */
  walk.shown = () => {
    if (document.querySelector(LOST_ROOM)) return '{}';
    const parts = {
      title: [document.title],
      list: all('nav header button, nav li, nav footer :is(.me, .paused)').map(lineOf).map(withoutSignIfGone),
      bars: all('.page-bar, .join, .obstacle, .thread-page').map(lineOf),
    };
    for (const pane of all('main .pane')) {
      const name = pane.matches('.thread') ? 'thread' : 'conversation';
      parts[name] = [...all('.top', pane).map(lineOf), ...timeline(pane)];
    }
    for (const part of all('aside, .admin .sheet'))
      if (!isIn(NOT_COMPARED, part) && !isFiltered(part) && !isEdited(part))
        parts[part.localName === 'aside' ? 'panel' : 'admin'] = linesOf(part).map(withoutPresence);
    if (!document.querySelector('.admin')) return JSON.stringify(parts);
    // The owner's pages hide the conversation, and their URL has neither its thread nor an open panel.
    const list = parts.list.map((line) => line.replace(' [on]', ''));
    return JSON.stringify({ title: parts.title, list, admin: parts.admin });
  };
}
