import assert from 'node:assert/strict';
import { test } from 'node:test';
import { WEBHOOK_DIALOGS, Webhooks } from './admin/webhooks.js';
import { api } from './api/calls.js';
import { localOutcome } from './api/client.js';
import { AT, MEMBER, opened, wordsIn } from './sample.js';

const NIGHTLY = { name: 'nightly', room: 'ops', by: 'ann', pages: 'oncall', expect: 90_000 };

/** Submits a dialog's form. Returns the bodies of its requests, its problem, and the secret that it shows. */
async function submitted(kind, about, given) {
  const result = { bodies: [] };
  const actions = { dialog() {}, reveal: (secret) => (result.secret = secret) };
  const send = async ({ body }) => result.bodies.push(body) && localOutcome(200, { name: 'nightly', url: 'http://u' });
  const { show } = WEBHOOK_DIALOGS[kind]({ model: opened({ me: MEMBER }), actions, ...about }).props;
  const form = show({ run: async (work) => (result.problem = (await work(send)).reason) });
  globalThis.FormData = function FormData() {
    return Object.entries(given);
  };
  form.props.onSubmit({ preventDefault() {} });
  await new Promise(setImmediate);
  return result;
}

const added = (given) => submitted('new-webhook', { token: 'k' }, { name: 'nightly', room: 'ops', ...given });
const changed = (given, hook = NIGHTLY) => submitted('change-webhook', { hook }, given);

test('a new webhook gets its group and interval, and shows how to send a sign of life', async () => {
  const { bodies, secret } = await added({ pages: 'oncall', expect: '25h' });
  assert.deepEqual(bodies, [{ name: 'nightly', room: 'ops', token: 'k', pages: 'oncall', expect: 90_000 }]);
  assert.match(secret.values[1].label, /pages @oncall/);
  assert.equal(secret.values[2].value, 'curl -fsS -X POST http://u');
});

test('a plain webhook is added without the fields that older nodes refuse', async () => {
  const { bodies, secret } = await added({ pages: '', expect: '' });
  assert.deepEqual(bodies, [{ name: 'nightly', room: 'ops', token: 'k' }]);
  assert.equal(secret.values.length, 2);
});

test('a change sends only what has changed, so that the interval doesn’t restart', async () => {
  const cases = [
    [{ pages: 'dba', expect: '25 hours' }, [{ pages: 'dba' }]],
    [{ pages: 'oncall', expect: '8d' }, [{ expect: 691_200 }]],
    [{ pages: '', expect: '' }, [{ pages: null, expect: null }]],
    [{ pages: 'oncall', expect: '25 hours' }, []],
    [{ expect: '90s' }, [{ expect: 90 }]],
  ];
  for (const [given, bodies] of cases) assert.deepEqual((await changed(given)).bodies, bodies);
  const odd = await changed({ pages: '', expect: '100,001 seconds' }, { ...NIGHTLY, expect: 100_001 });
  assert.deepEqual(odd.bodies, [{ pages: null }]);
});

test('an interval that can’t be read is refused, and turns nothing off', async () => {
  for (const expect of ['25', 'daily', '1.5h', '-5m', '10000000000000s']) {
    const { bodies, problem } = await changed({ pages: 'oncall', expect });
    assert.deepEqual(bodies, [], expect);
    assert.match(problem, /such as 25h/);
  }
});

test('the list says whom a webhook pages, when it was last heard, and whether it is silent', () => {
  function listed(hook) {
    const model = { ...opened({ me: MEMBER }), now: Date.parse(AT), data: { [api.hooks().path]: { hooks: [hook] } } };
    return wordsIn(Webhooks({ model, actions: {}, revision: 0 }));
  }
  assert.match(
    listed(NIGHTLY),
    /nightly Posts in #ops\. Pages @oncall\..* \(an empty request\) every 25 hours; none has come yet\./,
  );
  assert.match(listed({ ...NIGHTLY, lastHeard: AT, silent: true }), /nightly silent .*the last came today/);
});
