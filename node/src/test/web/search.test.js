import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AT, after, line, opened } from './sample.js';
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

test('a search that stopped early says so, and can go on after a failure', () => {
  const stopped = { more: 'c7', stoppedEarly: true };
  assert.equal(status(stopped), '0 found so far. Older messages haven’t been searched yet.');
  const found = (answer) => ({ type: 'found', text: 'fish', found: [], ...answer });
  const failed = after(
    opened(),
    { type: 'search', text: 'fish' },
    found(stopped),
    found({ append: true, problem: 'No node answers.' }),
  );
  assert.equal(failed.search.more, 'c7');
  assert.equal(searchStatus(after(failed, found({ append: true, found: [line(1)] })).search, NOW), '1 found');
});
