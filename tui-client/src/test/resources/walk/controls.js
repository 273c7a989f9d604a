/* global addEventListener, document, getComputedStyle, innerHeight, innerWidth, location, walk */
/** Finds what a person could press, and whether a press would hit it. */

{
  const CONTROL = 'button, a[href], input, textarea, select, summary, [role=option], article[data-id]';
  const REGION = '.deeds, .composer, .lines, .top, dialog, aside, nav, .admin';

  /** These would end the walk for one of the two people. */
  const FINAL = /^(sign out|end (all|the|this|session)|ban\b|kick|deactivate|erase|delete (the )?account|reset)/i;

  const wordsOf = (element) =>
    (element.ariaLabel || element.labels?.[0]?.textContent || element.textContent || element.title || '').trim();

  /** Controls that differ only in a number or an emoji are of one kind. */
  walk.nameOf = (element) => {
    const region = element.closest(REGION);
    const place = region?.matches('dialog, aside, nav') ? region.localName : (region?.classList[0] ?? 'page');
    const isItem = element.matches('article, [role=option], .hit, .item, .quote, .replies, .linked > a, .files *');
    const words = isItem ? element.classList[0] || element.role || 'item' : wordsOf(element);
    const kind = words.replace(/[^a-z#@ ]+/gi, '').slice(0, 24);
    return `${element.closest('.pane.thread') ? 'thread ' : ''}${place}: ${kind.trim() || element.localName}`;
  };

  const leavesPage = (link) => link.target || link.origin !== location.origin || link.pathname !== '/';
  const isAvoided = (element) => (element.matches('a') ? leavesPage(element) : FINAL.test(wordsOf(element)));

  // Enter, or a second click, may reach them too.
  addEventListener(
    'click',
    (event) => {
      const control = event.target.closest('a[href], button');
      if (!control || !isAvoided(control)) return;
      event.preventDefault();
      event.stopImmediatePropagation();
    },
    true,
  );
  // The list of a <select> is outside of the page, and would take the next keys.
  const keepClosed = (event) => {
    if (!event.target.matches('select') || (event.key && event.key !== 'Enter')) return;
    event.preventDefault();
    event.target.focus();
  };
  for (const type of ['mousedown', 'keydown']) addEventListener(type, keepClosed, true);

  /** Returns the boxes that cut off an element, from the inside out. */
  function framesOf(element, known) {
    const { parentElement: parent } = element;
    if (!parent || parent === document.body || getComputedStyle(element).position === 'fixed') return [];
    if (!known.has(parent)) {
      const { overflowX, overflowY } = getComputedStyle(parent);
      const scrolls = /auto|scroll/.test(overflowX + overflowY);
      const own = overflowY === 'visible' ? [] : [{ element: parent, box: parent.getBoundingClientRect(), scrolls }];
      known.set(parent, [...own, ...framesOf(parent, known)]);
    }
    return known.get(parent);
  }

  /** Returns where to press an element, and what is there. */
  function locate(element, known) {
    const frames = framesOf(element, known);
    const { left, right, top, bottom } = element.getClientRects()[0];
    const list = element.matches('article') && frames[0]?.box;
    const x = (left + right) / 2;
    const y = list ? (Math.max(top, list.top) + Math.min(bottom, list.bottom)) / 2 : (top + bottom) / 2;
    const cutBy = frames.find(
      ({ box }) => x < box.left + 1 || x > box.right - 1 || y < box.top + 1 || y > box.bottom - 1,
    );
    const hit = !cutBy && x < innerWidth && y < innerHeight ? document.elementFromPoint(x, y) : null;
    const isHit = Boolean(hit) && (element.contains(hit) || hit.closest('label')?.control === element);
    return { element, frames, x, y, cutBy, hit, isHit };
  }

  /** Lists the controls of the open dialog, or else of the page. */
  walk.survey = () => {
    const known = new Map();
    return [...(document.querySelector('dialog[open]') ?? document).querySelectorAll(CONTROL)]
      .filter((element, at) => at < 5 || !element.matches('.emoji-picker li'))
      .filter((element) => element.checkVisibility({ visibilityProperty: true }) && element.offsetWidth > 1)
      .filter((element) => !element.disabled && !element.closest('[inert]'))
      .map((element) => locate(element, known));
  };

  const kindOf = (element) => {
    if (element.matches('.composer textarea')) return 'COMPOSER';
    if (element.matches('select')) return 'LIST';
    if (element.matches('[type=search]')) return 'SEARCH';
    return /^(text|textarea)$/.test(element.type) && !element.readOnly ? 'FIELD' : 'BUTTON';
  };

  let offered = [];

  /** Describes the controls that can be pressed, at once or after scrolling. */
  walk.offer = (controls) => {
    offered = controls.filter(({ element, isHit, cutBy }) => (isHit || cutBy?.scrolls) && !isAvoided(element));
    return offered.map(({ element, x, y, isHit }, index) => {
      return { index, name: walk.nameOf(element), kind: kindOf(element), point: { x, y }, inSight: isHit };
    });
  };

  /** Scrolls to an offered control. Returns where it is then, or null if it has gone. */
  walk.reveal = async (index) => {
    const { element } = offered[index];
    element.scrollIntoView({ block: 'center' });
    await walk.settle();
    const { x, y, isHit } = element.checkVisibility() ? locate(element, new Map()) : {};
    return JSON.stringify(isHit ? { x, y } : null);
  };
}
