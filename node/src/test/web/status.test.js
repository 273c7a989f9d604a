import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PEOPLE, POLICY, shownName, statusOf } from './accounts/directory.js';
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

test('where guests can’t write, a name without an account is a bot', () => {
  const shown = (guests) => shownName({ ...opened(), data: { [POLICY]: { guests } } }, 'alerts', false);
  assert.deepEqual(['allow', 'deny'].map(shown), ['~alerts', 'alerts (bot)']);
});
