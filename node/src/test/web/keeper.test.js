import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Keeper } from './storage/keeper.js';
import { firstModel } from './state/model.js';
import { GUEST, MEMBER, kept, sent, typed } from './sample.js';
import { update } from './app/update.js';
import { draftOf } from './composer/writing.js';

/** A store that tabs share, in memory. */
function sharedStore() {
  const items = new Map();
  const tabs = new Set();
  return {
    items,
    full: false,
    connect(tab) {
      tabs.add(tab);
      return {
        read: async (...prefix) => [...items].map(([key, value]) => [JSON.parse(key), value])
          .filter(([key]) => prefix.every((part, at) => key[at] === part)),
        write: async (changes) => {
          for (const [key, value] of changes) {
            if (value === undefined) items.delete(JSON.stringify(key));
            else if (!this.full) items.set(JSON.stringify(key), structuredClone(value));
          }
          for (const other of tabs) if (other !== tab) other.keeper.take(changes);
          return !this.full;
        },
      };
    },
  };
}

const settled = () => new Promise((resolve) => setImmediate(() => setImmediate(resolve)));

/** Opens a page with this store. */
async function tab(store, me = GUEST, more = {}) {
  const page = {
    model: firstModel({ ...kept, me, ...more }),
    async does(...messages) {
      for (const message of messages) this.dispatch(message);
      // Doesn't wait for the pause after typing.
      await this.keeper.save(this.model);
      await settled();
    },
    dispatch(message) {
      const before = this.model;
      this.model = update(before, message)[0];
      if (this.model !== before) this.keeper.follow(before, this.model);
    },
  };
  page.keeper = new Keeper({ model: () => page.model, dispatch: (message) => page.dispatch(message) }, store.connect(page));
  page.keeper.follow(page.model, page.model);
  await settled();
  return page;
}

const become = (me) => ({ type: 'become', me, id: 'i' });

test('texts are there after the browser has crashed, and the page knows when they are safe', async () => {
  const store = sharedStore();
  const page = await tab(store);
  await page.does(sent('offline'), typed('half a'));
  assert.equal(page.model.outbox[0].stored, true);
  const again = await tab(store);
  assert.deepEqual([again.model.outbox[0].text, draftOf(again.model).text], ['offline', 'half a']);
});

test('files that wait for a message are still there after a reload', async () => {
  const store = sharedStore();
  const files = [{ id: 'f1', name: 'a.png', type: 'image/png', size: 9 }];
  await (await tab(store, MEMBER)).does({ type: 'attach', chat: '#general', files });
  assert.deepEqual(draftOf((await tab(store, MEMBER)).model).files, files);
});

test('a browser that stores nothing doesn’t promise anything', async () => {
  const store = sharedStore();
  store.full = true;
  const page = await tab(store);
  await page.does(sent('offline'));
  assert.equal(page.model.outbox[0].stored, false);
});

test('each person finds only their own texts', async () => {
  const store = sharedStore();
  const page = await tab(store, MEMBER);
  await page.does(typed('from ann'), typed('for carol', '@carol'), { type: 'mute', chat: '#ops', muted: true });
  await page.does(become({ name: 'bob', token: 'b' }));
  assert.deepEqual([page.model.drafts, page.model.muted], [{}, {}]);
  await page.does(typed('from bob'));
  await page.does(become({ name: 'ann', token: 't3' }));
  assert.deepEqual(Object.values(page.model.drafts).map(({ text }) => text), ['from ann', 'for carol']);
  assert.deepEqual(page.model.muted, { '#ops': true });
});

test('texts belong to a chat, not to its address', async () => {
  const store = sharedStore();
  await (await tab(store)).does(typed('for the first chat'));
  const other = await tab(store, GUEST, { cluster: 'c2' });
  assert.deepEqual(other.model.drafts, {});
});

test('a message that one tab sends again or discards isn’t left in the other', async () => {
  const store = sharedStore();
  const [one, two] = [await tab(store), await tab(store)];
  await one.does(sent('hello'), { type: 'delivery', id: 'x1', change: { state: 'rejected', reason: 'muted' } });
  assert.deepEqual(two.model.outbox.map(({ text, state }) => [text, state]), [['hello', 'rejected']]);
  await two.does({ type: 'rewrite', id: 'x1' });
  assert.deepEqual([one.model.outbox, two.model.outbox], [[], []]);
});

test('a tab leaves alone what is being typed in another one', async () => {
  const store = sharedStore();
  const [one, two] = [await tab(store), await tab(store)];
  two.dispatch(typed('two'));
  await one.does(typed('one'));
  assert.deepEqual([draftOf(one.model).text, draftOf(two.model).text], ['one', 'two']);
});

test('a guest who registers takes the draft along, and leaves none behind', async () => {
  const store = sharedStore();
  const page = await tab(store);
  await page.does(typed('half a'));
  await page.does(become(MEMBER));
  assert.deepEqual([...store.items.keys()].filter((key) => key.includes('drafts')), [JSON.stringify(['drafts', 'c1', 'ann', '#general'])]);
});

/** Gives the pages of one test a localStorage. */
function withLocalStorage(context) {
  const values = new Map();
  const value = { getItem: (key) => values.get(key), setItem: (key, text) => values.set(key, text), removeItem: (key) => values.delete(key) };
  Object.defineProperty(globalThis, 'localStorage', { value, configurable: true });
  context.after(() => delete globalThis.localStorage);
}

test('a draft survives a page that closes before the store has it', async (context) => {
  withLocalStorage(context);
  const store = sharedStore();
  const page = await tab(store);
  page.keeper.store.write = () => new Promise(() => {});
  page.dispatch(typed('half a'));
  page.keeper.leave(page.model);
  assert.equal(draftOf((await tab(store)).model).text, 'half a');
});

test('a page that the browser brings back keeps what is typed afterwards', async (context) => {
  withLocalStorage(context);
  const store = sharedStore();
  const page = await tab(store);
  page.dispatch(typed('half a'));
  page.keeper.leave(page.model);
  await page.does(typed('half a sentence'));
  assert.equal(draftOf((await tab(store)).model).text, 'half a sentence');
});

test('a tab learns of a draft that another one stores while it is reading the store', async () => {
  const reads = [];
  const page = await tab({ connect: () => ({ read: () => new Promise((resolve) => reads.push(resolve)), write: async () => true }) }, MEMBER);
  page.keeper.take([[['drafts', 'c1', 'ann', '#general'], { text: 'late' }]]);
  for (const resolve of reads) resolve([]);
  await settled();
  assert.equal(draftOf(page.model).text, 'late');
});
