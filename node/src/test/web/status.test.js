import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PEOPLE, POLICY, kindOf, shownName, statusOf } from './accounts/directory.js';
import { expiryOf } from './accounts/status-dialog.js';
import { AT, opened } from './sample.js';

test('a status is shown until it expires', () => {
  const data = { [PEOPLE]: { people: [{ name: 'bob', status: { text: 'away', until: AT } }] } };
  const shown = (now) => statusOf({ ...opened(), data, now }, 'bob')?.text;
  assert.deepEqual([Date.parse(AT) - 1, Date.parse(AT)].map(shown), ['away', undefined]);
});

test('a status expires by the calendar of the device, also when the clocks change', () => {
  process.env.TZ = 'Europe/Berlin';
  const expiry = (end, now) => expiryOf(end, '2026-11-02T09:00', Date.parse(now))?.toISOString();
  assert.deepEqual(
    ['never', 'today', 'week', 'date'].map((end) => expiry(end, '2026-10-23T12:00Z')),
    [undefined, '2026-10-23T22:00:00.000Z', '2026-10-25T23:00:00.000Z', '2026-11-02T08:00:00.000Z'],
  );
  assert.equal(expiry('week', '2026-10-25T12:00Z'), '2026-10-25T23:00:00.000Z');
});

test('the node’s word decides how an author is shown, whatever the policy says', () => {
  const model = { ...opened(), data: { [POLICY]: { guests: 'deny' } } };
  const shown = (authorKind) => shownName(model, 'eve', kindOf(model, { authorKind }));
  assert.deepEqual(['member', 'guest', 'webhook', 'gone'].map(shown), ['eve', '~eve', 'eve (bot)', 'eve (deleted)']);
});

test('without it, a name without an account is a bot where guests can’t write', () => {
  const shown = (guests) => {
    const model = { ...opened(), data: { [POLICY]: { guests } } };
    return shownName(model, 'alerts', kindOf(model, {}));
  };
  assert.equal(kindOf(opened(), { gone: true }), 'gone');
  assert.deepEqual(['allow', 'deny'].map(shown), ['~alerts', 'alerts (bot)']);
});
