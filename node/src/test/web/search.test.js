import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AT, line, opened } from './sample.js';
import { searchStatus } from './messages/text.js';
import { update } from './app/update.js';

const NOW = Date.parse(AT) + 60_000;

/** Returns what stands above the results. */
function status(answer) {
  const [asked] = update(opened(), { type: 'search', text: 'fish' });
  return searchStatus(update(asked, { type: 'found', text: 'fish', found: [], ...answer })[0].search, NOW);
}

test('a search shows since when messages are missing, also if it finds nothing', () => {
  assert.equal(status({}), '0 found');
  assert.match(status({ missingSince: AT }), /^0 found\. Messages since today, \d\d:00, can’t be found yet/);
  assert.match(status({ missingSince: AT, found: [line(1)], more: 1 }), /^1 or more found\. Messages since today/);
  assert.equal(status({ problem: 'No node answers.' }), 'No node answers.');
});
