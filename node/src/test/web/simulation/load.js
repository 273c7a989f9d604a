/**
 * Checks that no fault of the nodes drives a page's requests and new connections above a budget, and that the page is
 * live again soon after a node recovers. Usage: node load.js 1-100
 */

import assert from 'node:assert/strict';
import { seedsIn } from './dice.js';
import { COMMON, NODES } from './sockets.js';
import { openPage } from './transport.js';

/** In any minute. With healthy nodes, this person causes about 35 requests. */
const MAX_REQUESTS = 150;
const MAX_CONNECTIONS = 60;
/** The page doesn't enforce this. The gate's seeds must stay within it, and all but two in 100 of the others. */
const USUAL_CONNECTIONS = 40;
const LAST_GATE_SEED = 50;
/** One attempt may just have begun to wait for its longest timeout. */
const MAX_RECOVERY = 60_000;

const faults = (dice) => [
  {},
  { down: true },
  { stopping: true, streamStatus: 503, retryAfter: 0 },
  { frozen: true },
  { deaf: true },
  { leader: null },
  { leader: null, delay: 4000 },
  { delay: 500 + dice.below(12_000) },
  { handshake: dice.below(15_000), delay: dice.below(3000) },
  { heartbeat: 2000 + dice.below(6000), delay: dice.below(3000) },
  { drops: dice.below(6000) },
  { status: 503 },
  { status: 502, streamStatus: 502, retryAfter: 0, delay: dice.pick([10, 2500]) },
  { status: 429, streamStatus: 429 },
];

const busiestMinute = (events) =>
  Math.max(...events.map(({ at: from }) => events.filter(({ at }) => at >= from && at < from + 60_000).length));

async function simulate(seed, print) {
  const page = await openPage(seed, { origin: seed % 2 ? COMMON : NODES[0], spread: [0, 2000, 8000][seed % 3] });
  const { net } = page;
  const { dice } = net;
  page.chat();
  for (let step = 0; step < 5; step++) {
    const fault = dice.pick(faults(dice));
    const victims = dice.pick([[0, 1, 2], [dice.below(3)], [Math.max(0, NODES.indexOf(page.nodes.current))]]);
    for (const at of victims) net.set(at, fault);
    print(victims, fault);
    const { requests } = await page.during(dice.below(70_000));
    for (const { at, node, path } of requests) print(new Date(at).toISOString(), node, path);
  }
  const reachable = dice.pick([[0, 1, 2], [dice.below(3)]]);
  for (const at of [0, 1, 2]) net.set(at, { down: !reachable.includes(at) });
  const [healedAt, written] = [net.now, [...page.written]];
  const isBack = () => page.isLiveSince(healedAt) && written.every((text) => net.stored.has(text));
  const recovery = await net.run(MAX_RECOVERY, isBack);
  const requests = busiestMinute(net.requests);
  const connections = busiestMinute(net.connections.filter(({ isRefused }) => !isRefused));
  print({ requests, connections, recovery });
  assert.ok(isBack(), 'the page did not recover');
  assert.deepEqual([...net.stored.keys()].slice(0, written.length), written, 'messages changed their order');
  assert.ok(requests <= MAX_REQUESTS, `${requests} requests in a minute`);
  const limit = seed <= LAST_GATE_SEED ? USUAL_CONNECTIONS : MAX_CONNECTIONS;
  assert.ok(connections <= limit, `${connections} new connections in a minute`);
  return connections;
}

const seeds = seedsIn(process.argv[2]);
const unusual = [];
let failed = 0;
for (const seed of seeds) {
  try {
    if ((await simulate(seed, seeds.length === 1 ? console.log : () => {})) > USUAL_CONNECTIONS) unusual.push(seed);
  } catch ({ message }) {
    failed++;
    console.log(`seed ${seed}: ${message}`);
  }
}
if (unusual.length) console.log(`more than ${USUAL_CONNECTIONS} new connections in a minute: seeds ${unusual}`);
if (unusual.length > Math.ceil(seeds.length / 50)) failed += unusual.length;
console.log(`${failed} of ${seeds.length} seeds failed`);
process.exitCode = failed ? 1 : 0;
