import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Nodes } from './api/nodes.js';

const NAME = 'https://chat.example.org';
const OWN = 'https://10.0.0.10:9000';

/** The browser reports a forbidden request only after it has failed. */
async function look({ movedAway = false, forbidden = false, refusals = Infinity, members = [NAME, OWN], link = {} }) {
  let refused = 0;
  let report = (event) => event;
  globalThis.document = { addEventListener: (type, listener) => (report = listener) };
  globalThis.addEventListener = () => {};
  globalThis.fetch = async (url) => {
    if (url.startsWith(OWN) && refused++ < refusals) {
      if (forbidden) setTimeout(() => report({ effectiveDirective: 'connect-src', blockedURI: url }));
      throw new TypeError('Failed to fetch');
    }
    await new Promise((resolve) => setTimeout(resolve, 5));
    return new Response(JSON.stringify({ members: [{ presence: 'up', http: OWN }] }));
  };
  const { Reach } = await import('./api/reach.js');
  const nodes = new Nodes(NAME, [OWN]);
  const changes = [];
  const reach = new Reach({
    nodes,
    model: () => ({ hidden: [], link }),
    dispatch: ({ change }) => changes.push({ hidden: change.hidden }),
    wait: async () => {},
  });
  if (movedAway) nodes.origin = OWN;
  reach.first = new Set(members);
  await reach.look();
  return changes;
}

test('a node that this browser does not trust is reported', async () => {
  assert.deepEqual(await look({}), [{ hidden: [OWN] }]);
});

test('a stopping node refuses connections, which says nothing about this browser', async () => {
  assert.deepEqual(await look({ link: { atRisk: true } }), []);
});

test('with one name for the chat, the own addresses of the nodes are not missed', async () => {
  assert.deepEqual(await look({ forbidden: true }), []);
});

test('through a tunnel, the own addresses of the nodes are not missed', async () => {
  assert.deepEqual(await look({ members: [OWN] }), []);
});

test('a node that has just started may refuse the page for a moment', async () => {
  assert.deepEqual(await look({ refusals: 1 }), []);
});

test('the node that sent the page is trusted, even if it has just failed', async () => {
  assert.deepEqual(await look({ movedAway: true, members: [OWN, NAME] }), []);
});

test('a node that has answered is probed again only after an hour', async (t) => {
  t.mock.timers.enable({ apis: ['Date'] });
  globalThis.document = { addEventListener() {} };
  const fetch = t.mock.method(globalThis, 'fetch', async () => new Response('OK'));
  const { Reach } = await import('./api/reach.js');
  const reach = new Reach({ nodes: new Nodes(NAME, [OWN]), model: () => ({ hidden: [] }), dispatch: assert.fail });
  reach.first = new Set([NAME, OWN]);
  for (let minute = 0; minute <= 60; minute++) {
    await reach.look();
    t.mock.timers.tick(60_000);
  }
  assert.equal(fetch.mock.callCount(), 2);
});
