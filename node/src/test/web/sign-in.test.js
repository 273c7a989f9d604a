import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { codeActions } from './accounts/code-actions.js';
import { providerActions } from './accounts/provider-actions.js';
import { twoFactorActions } from './accounts/two-factor-actions.js';
import { endVisit } from './accounts/visits.js';
import { isPassing } from './api/nodes.js';
import { after, opened } from './sample.js';

const SESSION = { status: 201, data: { name: 'ann', token: 'secret' } };
const TO_PROVIDER = { status: 200, data: { url: 'https://provider.example/auth' } };
const refused = (status, code) => ({ status, data: { code, detail: code } });

/** A page at an address, whose nodes give these answers in turn. */
function page(hash, ...answers) {
  const stored = {};
  const storage = Object.defineProperties(stored, {
    getItem: { value: (key) => stored[key] ?? null },
    setItem: { value: (key, value) => (stored[key] = value) },
    removeItem: { value: (key) => delete stored[key] },
  });
  const tab = {
    sent: [],
    keys: [],
    left: [],
    became: [],
    model: after(opened(), { type: 'dialog', dialog: { kind: 'sign-in' } }),
  };
  Object.defineProperty(globalThis, 'localStorage', { value: storage, configurable: true });
  globalThis.location = { origin: 'https://chat.example', hash, assign: (url) => tab.left.push(url) };
  globalThis.history = { replaceState: (state, title, url) => (tab.address = url) };
  const ask = async (method, path, { body, key }) => {
    tab.sent.push(body);
    tab.keys.push(key);
    return { wait: 0, ...answers.shift() };
  };
  const world = {
    nodes: { ask },
    model: () => tab.model,
    dispatch: (message) => (tab.model = after(tab.model, message)),
  };
  const identity = { become: (me, next) => tab.became.push({ me, next }), device: () => 'browser' };
  const provider = providerActions(world, identity);
  return Object.assign(
    tab,
    provider,
    twoFactorActions(world, identity),
    codeActions(world, identity, async () => tab.whileWaiting?.()),
    {
      comeBack(query) {
        globalThis.location.search = query;
        return provider.returnFromProvider(endVisit());
      },
    },
  );
}

test('the return keeps the address, the invitation and the waiting dialog, and proves the challenge', async () => {
  const tab = page('#/message/17', TO_PROVIDER, SESSION);
  const next = { kind: 'approve', code: 'ABCD' };
  await tab.visitProvider({ invitation: 'welcome', next });
  const [{ state, challenge }] = tab.sent;
  await tab.comeBack(`?code=c1&state=${state}&iss=here`);

  const { code, iss, invitation, verifier } = tab.sent[1];
  assert.deepEqual([code, iss, invitation], ['c1', 'here', 'welcome']);
  assert.equal(createHash('sha256').update(verifier).digest('base64url'), challenge);
  assert.equal(tab.address, '/#/message/17');
  assert.deepEqual(tab.became, [{ me: SESSION.data, next }]);
});

test('a foreign, missing or used state reaches no node', async () => {
  const tab = page('', TO_PROVIDER, SESSION);
  await tab.visitProvider({});
  const own = `?code=c1&state=${tab.sent[0].state}`;
  for (const query of ['?code=c1&state=foreign', '?code=c1', '?error=access_denied&state=foreign']) {
    await tab.comeBack(query);
    assert.match(tab.model.dialog.problem, /wasn’t started in this browser/);
    assert.equal(tab.address, '/');
  }
  assert.equal(tab.sent.length, 1);
  await tab.comeBack(own);
  await tab.comeBack(own);
  assert.equal(tab.sent.length, 2);
});

test('an interrupted sign-in starts again, once', async () => {
  for (const failure of [refused(401, 'sso-failed'), refused(503, 'outcome-unknown')]) {
    const tab = page('', TO_PROVIDER, failure, TO_PROVIDER, failure);
    await tab.visitProvider({});
    await tab.comeBack(`?code=c1&state=${tab.sent[0].state}`);
    await tab.comeBack(`?code=c2&state=${tab.sent[2].state}`);
    assert.equal(tab.left.length, 2);
    assert.equal(tab.model.dialog.kind, 'provider-failed');
  }
});

test('a refusal or a provider that is down is shown at once', async () => {
  for (const failure of [refused(403, 'sso-not-admitted'), refused(503, 'sso-unavailable')]) {
    const tab = page('', TO_PROVIDER, failure);
    await tab.visitProvider({});
    await tab.comeBack(`?code=c1&state=${tab.sent[0].state}`);
    assert.equal(isPassing(failure), false);
    assert.equal(tab.left.length, 1);
    assert.equal(tab.model.dialog.code, failure.data.code);
  }
});

const ISSUED = { status: 201, data: { deviceCode: 'mine', code: 'ABCD', link: 'there', intervalSeconds: 2 } };

test('a code is polled through lost nodes until it is approved', async () => {
  const tab = page('', ISSUED, { status: 202, data: {} }, { status: 0 }, SESSION);
  await tab.showCode();
  assert.deepEqual(tab.became[0].me, SESSION.data);
});

test('polling ends when the code expires or its dialog closes', async () => {
  const late = page('', ISSUED, refused(410, 'code-expired'));
  await late.showCode();
  assert.deepEqual([late.model.dialog.code, late.model.dialog.problem], ['', 'code-expired']);

  const closed = page('', ISSUED, SESSION);
  closed.whileWaiting = () => (closed.model = after(closed.model, { type: 'dialog', dialog: null }));
  await closed.showCode();
  assert.deepEqual(closed.became, []);
});

const NO_ANSWER = { status: 0, data: null };
const RECOVERY_CODES = { status: 200, data: { recoveryCodes: ['abcd-efgh-ijkm-npqr'] } };

test('the next code first fetches the recovery codes of a lost answer', async () => {
  const tab = page('', NO_ANSWER, RECOVERY_CODES);
  await tab.confirmTwoFactor({ code: '271828' });
  await tab.confirmTwoFactor({ code: '314159' });

  assert.deepEqual(tab.sent, [{ code: '271828' }, { code: '271828' }]);
  assert.equal(tab.keys[1], tab.keys[0]);
  assert.deepEqual(tab.model.dialog.codes, RECOVERY_CODES.data.recoveryCodes);
});

for (const refusal of [refused(401, 'wrong-code'), refused(429, 'too-many-attempts')]) {
  test(`the next code is sent if the unanswered one gets ${refusal.data.code}`, async () => {
    const tab = page('', NO_ANSWER, refusal, SESSION);
    await tab.signIn({ name: 'ann', password: 'horse', code: '271828' });
    await tab.signIn({ name: 'ann', password: 'horse', code: 'abcd-efgh-ijkm-npqr' });

    assert.equal(tab.sent[2].code, 'abcd-efgh-ijkm-npqr');
    assert.notEqual(tab.keys[2], tab.keys[0]);
    assert.equal(tab.became.length, 1);
  });
}

test('a required setup that ends without recovery codes says so', async () => {
  const tab = page('', refused(403, 'two-factor-required'), { status: 200, data: { secret: 'JBSW' } }, SESSION);
  await tab.signIn({ name: 'ann', password: 'horse' });
  await tab.signIn({ name: 'ann', password: 'horse', code: '271828' });

  assert.match(tab.model.notice, /recovery codes/);
});

test('signing in again replaces the present session, which a failure leaves alone', async () => {
  const tab = page('', refused(401, 'bad-credentials'), SESSION, { status: 204 });
  tab.model = { ...tab.model, me: { name: 'ann', token: 'old' } };
  await tab.signIn({ name: 'ann', password: 'wrong' });
  assert.deepEqual([tab.sent.length, tab.became], [1, []]);
  await tab.signIn({ name: 'ann', password: 'right' });
  // The former session ends after the push subscription has moved.
  await new Promise(setImmediate);
  assert.deepEqual([tab.sent[1].takeover, tab.became[0].me.token, tab.sent.length], [true, 'secret', 3]);
});

test('a reset code works as people paste it, and a password that can’t be one is just wrong', async () => {
  const codeAfter = async (password) => {
    const tab = page('', refused(401, 'bad-credentials'));
    await tab.signIn({ name: 'dan', password });
    return tab.model.dialog.code;
  };
  for (const typed of [' abcd2345efgh6789', 'Abcd2345efgh6789.'])
    assert.equal(await codeAfter(typed), 'abcd2345efgh6789');
  assert.equal(await codeAfter('correcthorsebatt'), undefined);
});
