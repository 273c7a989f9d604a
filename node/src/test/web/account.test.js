import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as invitations from './accounts/invitation.js';
import { AT, MEMBER, after, opened, wordsIn } from './sample.js';

const provide = (name, value) => Object.defineProperty(globalThis, name, { value, configurable: true });

// The store opens a channel when it is imported, and a real one would keep the process alive.
provide(
  'BroadcastChannel',
  class {
    postMessage() {}
  },
);
const { ACCOUNT_DIALOGS } = await import('./accounts/account-dialogs.js');
const { Devices } = await import('./accounts/devices.js');
const { accounts } = await import('./accounts/accounts.js');

function storage() {
  const stored = {};
  return Object.defineProperties(stored, {
    getItem: { value: (key) => stored[key] ?? null },
    setItem: { value: (key, value) => (stored[key] = String(value)) },
    removeItem: { value: (key) => delete stored[key] },
  });
}

/** A page whose nodes answer with this function. */
function page(me, answer = () => ({ status: 200, data: {} })) {
  provide('localStorage', storage());
  provide('sessionStorage', storage());
  provide('location', { hostname: 'localhost' });
  provide('navigator', { platform: 'test' });
  const tab = { model: opened({ me }) };
  const dispatch = (message) => {
    const before = tab.model;
    tab.model = after(before, message);
    invitations.trackInvitation(before, tab.model);
  };
  const nodes = { all: [], ask: async () => ({ wait: 0, ...answer(tab) }) };
  const world = { nodes, model: () => tab.model, dispatch, markers: { send() {} }, restart() {}, load() {} };
  const dialog = (change) => dispatch({ type: 'dialog', dialog: change });
  return Object.assign(tab, accounts(world), { dialog, nodeUrl: () => '' });
}

/** Returns the first part of the open dialog that fits. */
function partOf(tab, fits) {
  const parts = (node) => [node].flat(9).flatMap((one) => (one?.props ? [one, ...parts(one.props.children)] : []));
  const { dialog } = tab.model;
  return parts(ACCOUNT_DIALOGS[dialog.kind]({ ...dialog, model: tab.model, actions: tab })).find(fits);
}

test('the last use of a session has no time of day, which nodes know only roughly', () => {
  const tab = page(MEMBER);
  tab.model = { ...tab.model, now: Date.parse(AT) };
  tab.dialog({ kind: 'account' });
  const list = Devices(partOf(tab, ({ type }) => type === Devices).props).props.show({
    sessions: [{ createdAt: AT, lastUsed: AT }],
  });
  assert.match(wordsIn(list), /last used today(?!,)/);
});

test('"Saved" goes when the name is edited again, even before the answer', async () => {
  let meanwhile = () => {};
  const tab = page(MEMBER, () => meanwhile() ?? { status: 200, data: { people: [] } });
  tab.dialog({ kind: 'account' });
  const form = () => {
    const { type, props } = partOf(tab, (part) => part.type.name === 'NameChoice');
    return type(props);
  };
  const edit = () => void form().props.onInput?.();
  for (let round = 0; round < 2; round++) {
    await tab.setDisplayName('Ann');
    assert.match(wordsIn(form()), /Saved/);
    edit();
    assert.doesNotMatch(wordsIn(form()), /Saved/);
  }
  meanwhile = edit;
  await tab.setDisplayName('Ann');
  assert.doesNotMatch(wordsIn(form()), /Saved/);
});

test('a sign-out says so if no node has ended the session', async () => {
  for (const status of [0, 503, 200, 401]) {
    const tab = page(MEMBER, () => ({ status }));
    await tab.signOut();
    assert.equal(/isn’t ended yet.*another device/.test(tab.model.notice), [0, 503].includes(status), `${status}`);
  }
});

test('an invitation is dropped when a node refuses that very code', async () => {
  for (const [invitation, code, kept] of [
    ['abc', 'invitation-invalid', undefined],
    ['typo', 'invitation-invalid', 'abc'],
    ['abc', 'name-taken', 'abc'],
  ]) {
    const tab = page(null, () => ({ status: 403, data: { code, detail: 'No.' } }));
    tab.dialog({ kind: 'register', invitation: 'abc' });
    await tab.register({ name: 'ida', displayName: 'ida', password: 'password', invitation });
    assert.deepEqual([invitations.keptInvitation(), tab.model.dialog.invitation], [kept, kept]);
  }
});

test('a reload reopens an invitation only if its dialog was open', () => {
  const tab = page(null);
  tab.dialog({ kind: 'register', invitation: 'abc' });
  assert.equal(invitations.openInvitation(), 'abc');
  tab.dialog(null);
  assert.deepEqual([invitations.openInvitation(), invitations.keptInvitation()], [undefined, 'abc']);
  tab.dialog({ kind: 'register' });
  assert.equal(invitations.openInvitation(), 'abc');
});

test('a slow export replaces no other dialog', async () => {
  for (const [open, shown] of [
    [{ kind: 'account' }, 'save'],
    [null, 'save'],
    [{ kind: 'report' }, 'report'],
  ]) {
    const tab = page(MEMBER, ({ dialog }) => dialog(open) ?? { status: 200, data: {} });
    provide('navigator', { standalone: true, canShare: () => true, share: () => Promise.reject(new Error('no tap')) });
    provide('matchMedia', () => ({ matches: true }));
    tab.dialog({ kind: 'account' });
    await tab.exportData();
    assert.equal(tab.model.dialog.kind, shown);
    assert.equal(/wasn’t saved/.test(tab.model.notice), shown !== 'save');
  }
});
