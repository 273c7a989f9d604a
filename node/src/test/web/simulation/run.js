/**
 * Simulates a page on a bad network while other people change the chat.
 *
 *     node simulation/run.js 1-5000    # prints the seeds that fail
 *     node simulation/run.js 17        # also prints what the page of one seed does
 */

import { COPY } from '../offline/copier.js';
import { presented } from '../offline/reading.js';
import { firstModel } from '../state/model.js';
import { MAIN } from '../state/panes.js';
import { update } from '../state/update.js';
import { Dice, seedsIn } from './dice.js';
import { Network, URLS, settle } from './network.js';
import { READER } from './node.js';
import { randomChange, randomReminder } from './others.js';
import { Page, Profile } from './page.js';
import { act } from './reader.js';
import { Referee } from './referee.js';

const STEPS = 400;

/** Returns the violated invariants. */
async function simulate(seed, trace) {
  const dice = new Dice(seed);
  const network = new Network(dice);
  const referee = new Referee(network.leader);
  network.install();
  network.onChange = (request) => referee.beforeChange(request);
  console.error = (error) => referee.problems.push(error);
  let page;
  const onShown = ({ index }) => referee.shown.add(index);

  function onUpdate(message, commands) {
    trace(message, commands);
    referee.checkNotifications(commands);
  }

  function load(profile, current) {
    network.forgetPage();
    page = new Page({ profile, current, origin: dice.pick(URLS), onShown, trace: onUpdate });
  }

  /** The page has to show what it has stored before a node answers. */
  async function reload() {
    page.close();
    const copy = storedCopy();
    await step(() => load(page.profile, page.model.panes[MAIN].chat));
    referee.check(() => referee.checkStart(presented(page.model), copy));
  }

  async function reloadOffline() {
    network.offline = true;
    await reload();
    for (let round = 0; round < 3; round++) await step(() => network.pass(500));
    for (let left = dice.below(12); left > 0; left--) await step(dice.pick([change, use]));
    network.offline = dice.chance(0.2);
  }

  const storedCopy = () => page.profile.items.get(String(COPY))?.[1];
  const use = () => (page.model.started || page.model.copiedAt) && act(page, dice, referee);

  function change(choose = randomChange) {
    const request = choose(network.leader, dice);
    if (request) trace(request, network.commit(request));
  }

  async function step(action) {
    const before = storedCopy();
    await action();
    await settle();
    page.paint();
    if (before !== storedCopy()) referee.check(() => referee.checkKept(before, storedCopy()));
  }

  /** Delivers everything until even the slowest timer has run. */
  async function calmDown() {
    network.offline = false;
    for (let round = 0, quiet = 0; quiet < 10; round++) {
      if (round > 300) throw new Error('endless requests');
      quiet = network.inFlight.length ? 0 : quiet + 1;
      network.replicate(Infinity);
      await step(() => network.push(Infinity));
      for (let left = network.inFlight.length; left > 0; left--) await step(() => network.deliver());
      await step(() => network.pass(2000));
    }
  }

  for (let left = dice.below(150); left > 0; left--) change();
  load(new Profile(), '#general');
  // Each seed has its own mix, so that some have a slow stream and others slow responses.
  const often = () => dice.pick([5, 15, 40]);
  const actions = [
    [often(), change],
    [often(), use],
    [often(), () => network.deliver(dice.chance(0.03))],
    [often(), () => network.push(dice.pick([1, 1, 3, 20]))],
    [15, () => network.pass(dice.pick([20, 200, 900]))],
    [5, () => network.replicate(network.follower.index + dice.below(20))],
    [1, () => network.breakStreams()],
    [1, () => (network.offline = !network.offline && dice.chance(0.5)) && network.breakStreams()],
    [1, reload],
    [0.3, reloadOffline],
    [seed % 3 ? 0 : 2, () => change(randomReminder)],
  ];
  for (let done = 1; done <= STEPS; done++) {
    await step(dice.weighted(actions));
    if (done % 200) continue;
    await calmDown();
    referee.check(() => referee.checkWords(page.model));
    referee.check(() => referee.checkMessages(page.model));
    referee.check(() => referee.checkBadges(page.model, freshModel(network.leader)));
    referee.check(() => referee.checkCopy(storedCopy()));
    if (referee.problems.length) break;
  }
  return referee.problems;
}

/** Returns the model of a page that has just started, and has read nothing. */
function freshModel(node) {
  const first = firstModel({ now: 0, me: { name: READER, token: 'token' }, current: '#general', cluster: 'c1' });
  return update(first, { type: 'events', events: [node.snapshot()] })[0];
}

const seeds = seedsIn(process.argv[2]);
const print = (...values) => console.log(values.map((value) => JSON.stringify(value)).join(' → '));
let failed = 0;
for (const seed of seeds) {
  const problems = await simulate(seed, seeds.length === 1 ? print : () => {}).catch((error) => [error]);
  if (problems.length) failed++;
  for (const { message, actual, expected, stack } of problems) {
    console.log(`seed ${seed}: ${message.split('\n')[0]}`);
    if (seeds.length === 1) print(actual ?? stack, expected);
  }
}
console.log(`${failed} of ${seeds.length} seeds failed`);
process.exitCode = failed ? 1 : 0;
