import assert from 'node:assert/strict';
import { test } from 'node:test';
import { indicators } from './notifications/indicators.js';
import { notifier } from './notifications/notify.js';
import { isAttended, watchAttention, withAttention } from './page/attention.js';
import { PeoplePanel } from './app/panels.js';
import { MEMBER, after, line, opened, receive, sent, shown, wordsIn } from './sample.js';
import { isLooking } from './state/model.js';

const settle = () => new Promise(setImmediate);

/** Returns a page that has just loaded and has the focus. */
function loaded(t, { isPhone = false, type = 'navigate' } = {}) {
  const listeners = [];
  const page = { now: 0, model: opened({ me: MEMBER }), toWorker: [], timers: [] };
  const addEventListener = (type, listener) => listeners.push({ type, listener });
  const ready = Promise.resolve({ active: { postMessage: (message) => page.toWorker.push(message) } });
  const Notification = { permission: 'granted' };
  const globals = {
    addEventListener,
    Notification,
    matchMedia: () => ({ matches: isPhone }),
    window: { Notification },
    document: { hasFocus: () => true, querySelector() {} },
    navigator: { serviceWorker: { addEventListener, ready, getRegistration: () => ready } },
  };
  for (const [name, value] of Object.entries(globals))
    Object.defineProperty(globalThis, name, { value, configurable: true });
  t.mock.method(Date, 'now', () => page.now);
  t.mock.method(globalThis, 'setTimeout', (action) => page.timers.push(action));
  t.mock.method(performance, 'getEntriesByType', () => [{ type }]);
  page.current = () => page.model;
  page.fire = (type, event) => listeners.filter((one) => one.type === type).forEach((one) => one.listener(event));
  page.runTimers = () => {
    page.now += 400;
    return Promise.all(page.timers.splice(0).map((action) => action()));
  };
  page.isLookingAfter = (seconds, step = 1) => {
    for (let left = seconds; left > 0; left -= step) {
      page.now += step * 1000;
      page.model = withAttention(page.model);
    }
    return isLooking(page.model);
  };
  watchAttention({ model: page.current, dispatch: (message) => (page.model = after(page.model, message)) });
  return page;
}

test('input counts for two minutes, but loading, the focus and a resting pointer are no input', (t) => {
  const page = loaded(t);
  for (const type of ['visibilitychange', 'focus', 'pointermove', 'pointermove']) page.fire(type, { screenX: 5 });
  assert.equal(page.isLookingAfter(0), false);
  page.fire('pointermove', { screenX: 6 });
  assert.deepEqual([page.isLookingAfter(0), page.isLookingAfter(119), page.isLookingAfter(1)], [true, true, false]);
});

test('even a short sleep requires new input', (t) => {
  const page = loaded(t);
  page.fire('keydown');
  assert.deepEqual([page.isLookingAfter(20, 20), page.isLookingAfter(5)], [false, false]);
  page.fire('wheel');
  assert.equal(page.isLookingAfter(5), true);
});

test('scrolling a window without the focus counts for a few seconds', (t) => {
  const page = loaded(t);
  globalThis.document.hasFocus = () => false;
  page.fire('wheel');
  assert.deepEqual([page.isLookingAfter(2), page.isLookingAfter(1)], [true, false]);
  page.fire('wheel');
  page.fire('blur');
  assert.equal(page.isLookingAfter(0), false);
});

for (const type of ['navigate', 'reload'])
  test(`opening the app on a phone counts after a moment, but a reload does not: ${type}`, async (t) => {
    const page = loaded(t, { isPhone: true, type });
    await page.runTimers();
    assert.equal(page.isLookingAfter(1), type === 'navigate');
    page.now += 600_000;
    page.fire('visibilitychange');
    assert.equal(page.isLookingAfter(0), false);
    await page.runTimers();
    assert.equal(page.isLookingAfter(0), true);
  });

for (const returns of [true, false])
  test(`a message on the screen notifies only if it stays unseen: the reader ${returns ? 'returns' : 'is away'}`, async (t) => {
    const page = loaded(t);
    const [model, [news]] = receive(page.model, ['chat', line(3, { cause: 'mention' })]);
    page.model = after(model, shown(1, 3));
    notifier(page.current, () => {})(news);
    await page.runTimers();
    assert.deepEqual(page.toWorker, []);
    if (returns) page.fire('keydown');
    while (page.timers.length) await page.runTimers();
    assert.equal(page.toWorker.length, returns ? 0 : 1);
  });

test('a tapped notification is input, but not for the conversation that it leaves', (t) => {
  const page = loaded(t);
  notifier(page.current, (chat, { index }) => {
    assert.equal(isAttended(), false);
    page.model = after(page.model, { type: 'link', index });
  });
  page.fire('message', { data: { open: '@bob', line: { index: 7 } } });
  assert.deepEqual([isAttended(), page.isLookingAfter(1)], [true, false]);
});

test('messages that arrive together notify once for each conversation', async (t) => {
  const page = loaded(t);
  const notify = notifier(page.current, () => {});
  ['@bob', '@carl', '@bob'].forEach((chat, index) => notify({ chat, index }));
  await page.runTimers();
  assert.deepEqual(page.toWorker, [{ news: { chat: '@bob', index: 2 } }, { news: { chat: '@carl', index: 1 } }]);
});

test('a reader is notified of everything but the messages on the screen', async (t) => {
  const page = loaded(t);
  const notify = notifier(page.current, () => {});
  page.fire('keydown');
  for (const message of [line(3, { room: 'ops' }), line(4), line(5)]) {
    const [model, commands] = receive(page.model, ['chat', { ...message, text: '@ann', cause: 'mention' }]);
    page.model = after(model, shown(1, 4));
    notify(commands.find((command) => command.do === 'notify'));
    while (page.timers.length) await page.runTimers();
  }
  assert.deepEqual(
    page.toWorker.map(({ news }) => news.index),
    [3, 5],
  );
});

test('a page tries once more to close a notification, because Safari may have refused', async (t) => {
  const page = loaded(t);
  page.model = { ...page.model, me: null };
  indicators(page.current);
  page.fire('message', { data: { shown: [{ tag: '@bob' }] } });
  await page.runTimers();
  page.fire('message', { data: { shown: [{ tag: '@bob' }], isRetry: page.toWorker.at(-1).isRetry } });
  await settle();
  assert.deepEqual([page.toWorker.filter(({ close }) => close).length, page.timers], [2, []]);
});

test('idle people are listed apart, unless the node is too old to name them', () => {
  const listed = (idle) =>
    wordsIn(PeoplePanel({ model: { ...opened(), people: { connected: ['bob', 'carl'], spoke: [], idle } } }));
  assert.match(listed(['bob']), /^Here now, 1 carl .* Idle, 1 bob$/);
  assert.match(listed(undefined), /^Here now, 2 bob carl /);
});

const direct = (type, index, more) => [type, { index, from: 'bob', to: 'ann', ...more }];
const UNREAD = [3, 4].map((index) => direct('dm', index, { id: `m${index}`, text: 'secret' }));

test('a direct message above the screen outlasts an answer and Esc, even if its edge is visible', () => {
  const [model] = receive(opened({ me: MEMBER, current: '@bob' }), ...UNREAD);
  for (const report of [shown(4, 4), shown(3, 4, { clipped: true })]) {
    const answered = after(model, report, sent('yes', { chat: '@bob', who: 'ann' }), { type: 'catch-up' });
    assert.equal(answered.chats['@bob'].unread, 2);
    assert.equal(after(answered, shown(3, 4)).chats['@bob'].unread, 0);
  }
});

test('paging in either direction reads a message that the edge of the screen divides', () => {
  const [model] = receive(opened({ me: MEMBER, current: '@bob' }), ...UNREAD);
  const pages = [shown(3, 3), shown(4, 4, { clipped: true })];
  for (const reports of [pages, [...pages].reverse()]) assert.equal(after(model, ...reports).chats['@bob'].unread, 0);
});

test('a notification follows the edits and the deletion of its message while others are unread', async (t) => {
  const page = loaded(t);
  [page.model] = receive(page.model, ...UNREAD);
  const indicate = indicators(page.current);
  page.fire('message', { data: { shown: [{ tag: '@bob', chat: '@bob', line: { id: 'm4', index: 4 } }] } });
  for (const event of [
    direct('dm_edit', 5, { message: 'm4', text: 'corrected' }),
    direct('dm_edit', 6, { message: 'm3', text: 'another message' }),
    direct('dm_edit', 7, { message: 'm4', text: 'another conversation', from: 'carl' }),
    direct('dm_delete', 8, { message: 'm4' }),
  ]) {
    [page.model] = receive(page.model, event);
    indicate();
  }
  await settle();
  assert.deepEqual(
    page.toWorker.flatMap(({ revise }) => revise?.text ?? []),
    ['corrected', 'Message deleted'],
  );
});

test('a text that is deleted before its notification appears is never shown', async (t) => {
  const page = loaded(t);
  const [model, commands] = receive(page.model, ...UNREAD, direct('dm_delete', 5, { message: 'm4' }));
  page.model = model;
  notifier(page.current, () => {})(commands.findLast((command) => command.do === 'notify'));
  await page.runTimers();
  assert.equal(page.toWorker[0].news.text, 'Message deleted');
});

test('without a worker, an edit replaces a notification unless it was dismissed', async (t) => {
  const page = loaded(t);
  const notes = [];
  const value = class {
    static permission = 'granted';
    constructor(title, options) {
      notes.push(Object.assign(this, options));
    }
    close() {}
  };
  Object.defineProperty(globalThis, 'Notification', { value });
  delete navigator.serviceWorker;
  [page.model] = receive(page.model, ...UNREAD);
  notifier(page.current, () => {})({ chat: '@bob', ...UNREAD[1][1] });
  await page.runTimers();
  for (const index of [5, 6]) {
    [page.model] = receive(page.model, direct('dm_edit', index, { message: 'm4', text: `edit ${index}` }));
    indicators(page.current)();
    notes.at(-1).onclose?.();
  }
  assert.deepEqual([notes.length, notes.at(-1).body, notes.at(-1).silent], [2, 'edit 5', true]);
});
