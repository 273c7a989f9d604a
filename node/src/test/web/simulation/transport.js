/** The real transport, outbox and effects of one page, on simulated sockets. */

import { Connection } from '../api/connection.js';
import { Nodes } from '../api/nodes.js';
import { Reach } from '../api/reach.js';
import { Outbox } from '../composer/outbox.js';
import { MEMBER, kept, sent, typed, withLoader } from '../sample.js';
import { effects } from '../app/effects.js';
import { firstModel, whoOf } from '../state/model.js';
import { update } from '../app/update.js';
import { Dice } from './dice.js';
import { BALANCER, NODES, Sockets } from './sockets.js';

const BROWSER = {
  window: {},
  navigator: {},
  document: { addEventListener() {}, hasFocus: () => false, getElementById: () => null },
  localStorage: { getItem() {}, setItem() {} },
  BroadcastChannel: class {
    postMessage() {}
  },
};

/** Opens a page on the first node. By default, it runs long enough to have a standby. */
export async function openPage(seed, { origin = NODES[0], spread = 0, age = 40_000 } = {}) {
  const net = Object.assign(new Sockets(new Dice(seed)), { spread });
  net.install();
  for (const [name, value] of Object.entries(BROWSER))
    Object.defineProperty(globalThis, name, { value, configurable: true });
  let model = firstModel({ ...kept, now: net.now, me: MEMBER });
  const nodes = new Nodes(origin, []);
  net.forbids = (url) => {
    const isForbidden = origin === BALANCER && url !== origin;
    // The browser reports the violation a moment later.
    if (isForbidden) setTimeout(() => nodes.forbid(url));
    return isForbidden;
  };
  const world = withLoader({ nodes, model: () => model, dispatch });
  const run = effects({ ...world, outbox: new Outbox(nodes, world.model, dispatch), reach: new Reach(world) });
  const connection = new Connection(world, () => {});
  const written = [];

  function dispatch(message, own) {
    const [next, commands] = update(model, { now: net.now, ...message }, own);
    model = next;
    commands.forEach(run);
  }

  function say(chat = '#general') {
    const text = `text ${written.length}`;
    written.push(text);
    dispatch(sent(text, { chat, id: text, who: whoOf(MEMBER) }));
    return text;
  }

  const type = () => dispatch(typed(`${net.now}`));

  /** Types all the time, and sends a message and reads something every ten seconds. */
  function chat() {
    setInterval(type, 500);
    setInterval(say, 10_000);
    setInterval(() => nodes.ask('GET', '/v1/saved'), 9900);
  }

  /** Returns the requests and new connections of the next period. */
  async function during(millis) {
    const [sent, opened] = [net.requests.length, net.connections.length];
    await net.run(millis);
    const requests = net.requests.slice(sent);
    const connections = net.connections.slice(opened).filter(({ isRefused }) => !isRefused).length;
    return { requests, connections, streams: requests.filter(({ isStream }) => isStream) };
  }

  const isLiveSince = (time) => connection.heardAt > time && model.link.phase === 'live';
  setInterval(() => (model = { ...model, now: net.now }), 1000);
  connection.tabs.lead();
  connection.run();
  await net.run(age + net.dice.below(2000));
  return { net, nodes, connection, written, run, say, type, chat, during, isLiveSince };
}
