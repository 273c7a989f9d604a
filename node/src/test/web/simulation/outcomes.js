/**
 * Prints what each failure costs a page, in virtual time. docs/develop/failover.md explains the table.
 * Usage: node outcomes.js, or node outcomes.js 'frozen,balancer,3' for the requests of one seed.
 */

import assert from 'node:assert/strict';
import { BALANCER, COMMON, NODES } from './sockets.js';
import { openPage } from './transport.js';

/**
 * One for each seed. A new page has many idle connections, and an older one has a standby. A late first message lets the
 * stream recover unaided.
 */
const VARIANTS = [
  { isNew: true, leads: true, sinceHeartbeat: 0, firstMessage: 0 },
  { isNew: false, leads: false, sinceHeartbeat: 0, firstMessage: 0 },
  { isNew: false, leads: true, sinceHeartbeat: 1500, firstMessage: 0 },
  { isNew: true, leads: false, sinceHeartbeat: 700, firstMessage: 2000 },
  { isNew: false, leads: true, sinceHeartbeat: 0, firstMessage: 1000 },
  { isNew: true, leads: false, sinceHeartbeat: 0, firstMessage: 7000 },
];
const LATER_MESSAGES = [3000, 10_000, 20_000];
const WINDOW = 30_000;
const ELECTION = 500;

const ROUTES = {
  'own urls': { origin: NODES[0] },
  'one name': { origin: COMMON },
  balancer: { origin: BALANCER, balancing: 'requests' },
  'tcp balancer': { origin: BALANCER, balancing: 'connections', only: ['frozen', 'cut off'] },
  'blind balancer': { origin: BALANCER, balancing: 'blind', only: ['frozen', 'cut off'] },
};

/** Lets a node fail. If it leads, the others notice that after a while, and elect one of them. */
function fail(net, at, fault) {
  const others = [0, 1, 2].filter((other) => other !== at);
  const { leader } = net.nodes[others[0]].state;
  net.set(at, { leader, isLeaderLost: true, ...fault });
  if (fault.cutOff) setTimeout(() => net.set(at, { ...fault, leader: null }), ELECTION - 100);
  if (leader !== `n${at}`) return;
  for (const other of others) {
    net.set(other, { leader, isLeaderLost: true });
    setTimeout(() => net.set(other, { leader: null }), ELECTION - 100);
    setTimeout(() => net.set(other, { leader: `n${others[0]}` }), ELECTION);
  }
}

function untilDelivery(net) {
  const began = net.now;
  return net.run(4 * WINDOW, () => net.deliveredAt > began);
}

const serving = (net) => net.nodes.indexOf([...net.sockets].findLast(({ announce }) => announce).node);

/** Changes all nodes without an extra heartbeat. */
function degrade(net, change) {
  for (const node of net.nodes) node.state = { ...node.state, ...change };
}

const FAULTS = {
  none() {},
  killed: (net) => fail(net, 0, { down: true }),
  frozen: (net) => fail(net, 0, { frozen: true }),
  async 'frozen again soon'(net) {
    for (let i = 0; i < 4; i++) {
      const at = serving(net);
      fail(net, at, { frozen: true });
      await net.run(8000);
      net.set(at, { leader: net.nodes[(at + 1) % 3].state.leader });
      await net.run(2000);
      await untilDelivery(net);
    }
    fail(net, serving(net), { frozen: true });
  },
  async 'frozen again at once'(net) {
    fail(net, 0, { frozen: true });
    await untilDelivery(net);
    net.set(0, { leader: net.nodes[1].state.leader });
    await untilDelivery(net);
    fail(net, serving(net), { frozen: true });
  },
  'cut off': (net) => fail(net, 0, { cutOff: true }),
  stopping(net) {
    net.setAll({ leader: 'n1' });
    net.set(0, { leader: 'n1', stopping: true, retryAfter: 0 });
    [...net.sockets].find(({ announce }) => announce).close();
    setTimeout(() => net.set(0, { down: true }), 1000);
  },
  'late heartbeats': (net) => degrade(net, { heartbeat: 4500 }),
  'network change': (net) => net.changeNetwork(),
  async 'network change again soon'(net) {
    net.changeNetwork();
    await net.run(20_000);
    net.changeNetwork();
  },
  'other leader killed': (net) => fail(net, 1, { down: true }),
  'other leader frozen': (net) => fail(net, 1, { frozen: true }),
  'other leader cut off': (net) => fail(net, 1, { cutOff: true }),
  'killed in a crowd': (net) => fail(net, 0, { down: true }),
  'frozen in a crowd': (net) => fail(net, 0, { frozen: true }),
  slow: (net) => degrade(net, { delay: 2500 }),
  'slow with late heartbeats': (net) => degrade(net, { delay: 2500, heartbeat: 8000 }),
};

async function simulate(fault, route, seed) {
  const { origin, balancing } = ROUTES[route];
  const spread = fault.endsWith('crowd') ? 2000 : 0;
  const { isNew, leads, sinceHeartbeat, firstMessage } = VARIANTS[seed];
  const page = await openPage(seed, { origin, spread, age: isNew ? 1000 : 50_000 });
  const { net, nodes } = page;
  net.setAll({ leader: leads && !fault.startsWith('other leader') ? 'n0' : 'n1' });
  for (let i = 0; i < (isNew ? 5 : 1); i++) nodes.ask('GET', '/v1/saved');
  page.say();
  await net.run(500);
  await untilDelivery(net);
  await net.run(sinceHeartbeat);
  assert.equal(net.stored.size, 1);
  net.balancing = balancing;
  await FAULTS[fault](net);
  return observe(page, firstMessage);
}

/** Writes four messages, and counts the page's load until the window ends. */
async function observe({ net, nodes, say, type, written }, firstMessage) {
  const [began, sent, opened] = [net.now, net.requests.length, net.connections.length];
  const writtenAt = new Map();
  for (const delay of [0, ...LATER_MESSAGES]) setTimeout(() => writtenAt.set(say(), net.now), firstMessage + delay);
  // Like the person in load.js, this one types all the time, and reads something every ten seconds.
  setInterval(type, 500);
  setInterval(() => nodes.ask('GET', '/v1/saved'), 9900);
  const firstDelivery = await net.run(WINDOW, () => net.deliveredAt > began);
  const stream = net.deliveredAt > began ? firstDelivery : Infinity;
  await net.run(began + WINDOW - net.now);
  const connections = net.connections.slice(opened).filter(({ isRefused }) => !isRefused).length;
  const trace = net.requests.slice(sent).map(({ at, node, path }) => `${at - began} ${node} ${path}`);
  await net.run(WINDOW, () => net.stored.size === written.length);
  assert.deepEqual([...net.stored.keys()], written.slice(0, net.stored.size));
  const stored = Math.max(...[...writtenAt].map(([text, at]) => (net.stored.get(text) ?? Infinity) - at));
  return { stored, stream, requests: trace.length, connections, trace };
}

const seconds = (millis) => (millis === Infinity ? 'stuck' : `${(Math.ceil(millis / 100) / 10).toFixed(1)} s`);

function print(fault, route, ...cells) {
  const figures = [7, 7, 9, 12].map((width, at) => String(cells[at]).padStart(width));
  console.log([fault.padEnd(27), route.padEnd(15), ...figures].join(' '));
}

/** These hold whatever the golden file says. */
function checkTargets(fault, route, worst, usualRequests) {
  const row = `${fault}, ${route}`;
  if (fault.startsWith('slow')) return assert.ok(worst('requests') <= 1.5 * usualRequests, row);
  // A page can't close the working connections that this balancer keeps at the failed node.
  if (row !== 'cut off, tcp balancer') assert.ok(worst('stored') <= 3000 && worst('stream') <= 6000, row);
}

async function printTable() {
  const usualRequests = {};
  print('failure', 'route', 'stored', 'stream', 'requests', 'connections');
  for (const fault of Object.keys(FAULTS)) {
    for (const [route, { only = [fault] }] of Object.entries(ROUTES)) {
      if (!only.includes(fault)) continue;
      const runs = [];
      for (const seed of VARIANTS.keys()) runs.push(await simulate(fault, route, seed));
      const worst = (column) => Math.max(...runs.map((run) => run[column]));
      print(fault, route, seconds(worst('stored')), seconds(worst('stream')), worst('requests'), worst('connections'));
      usualRequests[route] ??= worst('requests');
      checkTargets(fault, route, worst, usualRequests[route]);
    }
  }
}

const [fault, route, seed] = process.argv[2]?.split(',') ?? [];
if (fault) console.log(await simulate(fault, route, Number(seed)));
else await printTable();
