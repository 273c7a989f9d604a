/* global addEventListener, document, getComputedStyle, innerWidth, location, navigation, walk */
/** Checks what the page promises. It judges by what a person sees, and uses none of the page's own rules. */

{
  const all = (selector) => [...document.querySelectorAll(selector)];
  const isShown = (element) => Boolean(element?.checkVisibility({ visibilityProperty: true }));
  const shown = (selector) => all(selector).find(isShown);
  const tagOf = (element) => (element ? `<${[element.localName, ...element.classList].join('.')}>` : 'nothing');

  /** The fields in which the person has typed. */
  const typedIn = new Set();
  addEventListener('input', ({ target }) => typedIn.add(target), true);

  /** Returns the parts of the page that lie over the conversation, from the top. */
  function covers() {
    const chat = document.querySelector('main').getBoundingClientRect();
    const overlaps = (element) => {
      const { left, right } = element?.getBoundingClientRect() ?? {};
      return Math.min(right, chat.right) - Math.max(left, chat.left) > 2;
    };
    return [shown('dialog[open]') ?? [], [shown('nav'), shown('aside')].filter(overlaps)].flat();
  }

  /** Text in a dialog that has a button to submit it. A dialog that only searches has nothing to lose. */
  const unsaved = () =>
    all('dialog:has(form button.main) :is(input, textarea)').find(
      (field) => typedIn.has(field) && /^text/.test(field.type) && field.value !== field.defaultValue,
    );

  const snapshot = (parts = covers()) => ({
    covers: parts,
    cover: parts[0],
    unsaved: unsaved(),
    bar: shown('.deeds'),
    isEditing: Boolean(shown('.composer .about')?.textContent.startsWith('Editing')),
    writes: walk.writes.length,
    place: [
      location.hash,
      parts[0]?.localName,
      shown('dialog h2')?.textContent,
      all('[aria-pressed=true], [aria-expanded=true], details[open]').length,
    ].join(' | '),
  });

  /** People press these several times in a row, and a field or a checkbox takes each click on any page. */
  const repeats = ({ target }) =>
    target.closest('label, input') ||
    /next|previous|unread|speed|mention/i.test(walk.nameOf(target.closest('button') ?? target));

  /** Code, tables, a zoomed picture, and the administration's row of tabs. */
  const SCROLLS_SIDEWAYS = 'pre, .table, .viewer, .places';

  /** Each check yields its faults. Those in `WAITING` need a node's answer, so the test gives them more time. */
  const CHECKS = {
    *'one gesture does one thing'({ move, online, before, now, click, firstClick }) {
      const writes = walk.writes.slice(before.writes);
      if (!online || !click?.arrived || repeats(click)) return;
      if (move === 'SECOND_CLICK' && firstClick) {
        if (writes.length) yield `the second click sent ${writes}`;
        if (now.place !== before.place) yield `the second click went from "${before.place}" to "${now.place}"`;
      }
      const paths = writes.map((write) => write.split(' ')[1]);
      if (move === 'DOUBLE_CLICK' && new Set(paths).size < paths.length) yield `a double click sent ${writes}`;
    },

    *'the buttons of a message can be hit, and close'({ move, touch, before, now, click, controls }) {
      if (move !== 'CLICK' || !click?.arrived) return;
      if (touch && now.bar && now.bar === before.bar && !click.isOnMore) yield 'they stay after another tap';
      if (!touch || (now.bar === before.bar && !click.isOnMore)) return;
      for (const { element, isHit, hit, cutBy } of controls)
        if (element.closest('.deeds') && !isHit && !cutBy?.element.matches('.others') && !hit?.closest('.others'))
          yield `${walk.nameOf(element)} is under ${tagOf(hit ?? cutBy?.element)}`;
    },

    *'what covers the chat has the focus, and Esc closes it'({ move, before, now }) {
      const focus = document.activeElement;
      const isNew = !before.covers.includes(now.cover);
      if (now.cover && !now.cover.contains(focus) && (isNew || focus.closest('main, .admin')))
        yield `${tagOf(now.cover)} covers the chat, but ${tagOf(focus)} has the focus`;
      if (move === 'ESCAPE' && now.cover && now.cover === before.cover) yield `${tagOf(now.cover)} stays after Esc`;
    },

    *'a click outside keeps a changed dialog'({ move, before, now }) {
      if (move === 'BESIDE' && before.unsaved && now.unsaved !== before.unsaved)
        yield `"${before.unsaved.value}" is lost`;
    },

    *'a mistyped command is not posted'({ move, before }) {
      const write = walk.writes.slice(before.writes).find((one) => one.includes('"/dm.'));
      if (move === 'SLIP' && !before.isEditing && write) yield `the page sent ${write}`;
    },

    *'nothing scrolls sideways'({ controls }) {
      const frames = controls.flatMap(({ frames }) => frames.filter(({ scrolls }) => scrolls));
      for (const element of new Set([document.documentElement, ...frames.map((frame) => frame.element)]))
        if (element.scrollWidth > element.clientWidth + 1 && !element.matches(SCROLLS_SIDEWAYS))
          yield `${tagOf(element)} is ${element.scrollWidth} px wide in ${element.clientWidth} px`;
    },

    *'no control is covered'({ now, controls }) {
      // What follows a part that is loading is hidden on purpose.
      if (document.querySelector('.loading')) return;
      const isSticky = (part) => part && (getComputedStyle(part).position === 'sticky' || isSticky(part.parentElement));
      for (const { element, frames, isHit, hit, cutBy } of controls) {
        const isBehindCover = now.cover && !now.cover.contains(element);
        const isPassing = hit?.closest('.deeds, .names') || (isSticky(hit) && frames.some(({ scrolls }) => scrolls));
        const isFolded = cutBy && element.closest('.what');
        if (
          !isHit &&
          !cutBy?.scrolls &&
          !isBehindCover &&
          !isPassing &&
          !isFolded &&
          !element.matches('article, .shade')
        )
          yield `${walk.nameOf(element)} is under ${tagOf(hit ?? cutBy?.element)}`;
      }
    },
  };

  const WAITING = {
    *'the page connects and comes to rest'({ online, isSettled }) {
      if (!document.querySelector('main .pane')) yield 'it has not started';
      if (!isSettled) yield 'requests or changes go on';
      if (online && !document.querySelector('nav .state.live')) yield 'it is not connected';
      if (online && document.querySelector('.troubles .copy')) yield 'it shows the offline copy';
    },

    *'the outbox empties, or the screen says why not'({ online, outbox }) {
      if (!online) return;
      if (/notif/.test(shown('.question')?.textContent)) yield 'it asks before notifying a handful of people';
      const explains =
        shown('.outgoing.rejected') ||
        all('.trouble').some((bar) => isShown(bar) && /isn’t sent/.test(bar.textContent));
      if (outbox.length && !explains)
        yield `still unsent: ${outbox.map(({ kind, text, state }) => `${kind ?? text} (${state})`)}`;
    },
  };

  const faultsOf = (checks, facts) =>
    Object.entries(checks).flatMap(([promise, check]) => [...check(facts)].map((fault) => `${promise}: ${fault}`));

  /** Each message of the other people has a word of this form. */
  const marksIn = (text) => [...new Set(text.match(/zq\d+z/g))];

  /** A report keeps the message as it was, for moderators who may not be able to read it otherwise. */
  const screen = () =>
    all('.admin blockquote').reduce(
      (html, reported) => html.replace(reported.outerHTML, ''),
      document.title + document.body.innerHTML,
    );

  /** Returns a point on the dialog's backdrop, or beside a panel. */
  function beside(part) {
    const { left, right, top, height } = part?.getBoundingClientRect() ?? {};
    if (part?.matches('dialog')) return top > 8 ? { x: innerWidth / 2, y: 3 } : null;
    if (left > 8) return { x: left - 8, y: top + height / 2 };
    return right < innerWidth - 8 ? { x: right + 8, y: top + height / 2 } : null;
  }

  let last = {};

  /** Waits for the page, checks it, and lists its controls. Calls with the same `id` judge the same move. */
  walk.look = async (json) => {
    const { id, move, online, touch, withStorage } = JSON.parse(json);
    if (move === 'OF_THE_OWNER' && id !== last.id) walk.expectEvents();
    let outbox = [];
    const isSettled = await walk.settle(online, async () => {
      outbox = (await Promise.all(['line', 'reply'].map(walk.stored))).flat();
    });
    const storage = withStorage ? [await walk.stored(), { ...localStorage }, { ...sessionStorage }] : [];
    const now = snapshot();
    const { before, firstClick } = id === last.id ? last : { before: last.now ?? now, firstClick: last.click };
    const click = walk.click ?? (id === last.id ? last.click : null);
    walk.click = null;
    last = { id, before, now, click, firstClick };
    const facts = { ...last, move, online, touch, isSettled, outbox, controls: walk.survey() };
    return JSON.stringify({
      faults: faultsOf(CHECKS, facts),
      waiting: faultsOf(WAITING, facts),
      controls: walk.offer(facts.controls),
      marks: marksIn(screen()),
      storedMarks: marksIn(JSON.stringify(storage)),
      isCovered: Boolean(now.cover),
      besideCover: [beside(now.cover) ?? []].flat(),
      hasUnsaved: Boolean(now.unsaved),
      // The page itself may go back one more step, and the first one leads out of the chat.
      canGoBack: navigation.currentEntry.index > 1,
      writes: walk.writes.slice(before.writes),
    });
  };
}
