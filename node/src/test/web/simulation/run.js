/**
 * Simulates a page on a bad network while other people change the chat.
 *
 *     node simulation/run.js 1-5000    # prints the seeds that fail
 *     node simulation/run.js 17        # also prints what the page of one seed does
 */

import { COPY } from '../offline/copier.js';
import { presented } from '../offline/reading.js';
import { openThread } from '../state/panes.js';
import { Dice, seedsIn } from './dice.js';
import { runErrand } from './errands.js';
import { Network, URLS, settle } from './network.js';
import { noteSkipped } from './openings.js';
import { randomChange, randomJoin, randomLimit, randomReminder, shortPause } from './others.js';
import { Page, Profile } from './page.js';
import { act } from './reader.js';
import { Referee } from './referee.js';

const STEPS = 400;
const COPY_KEY = String(COPY);

/** What the invariants are about. With --complete, the seeds must reach each of these. */
const SITUATIONS = `badge, unread thread, muted and unread, mention in an unjoined room, message read, mention read,
  notification, notification for a mention, notification for an edit, notification for a reminder, silent by level,
  silent by pause, silent by quiet hours, post with replyTo, post with files, post with alsoInRoom, edit, delete, react,
  unreact, forwarded message, repeated request, rejection, retry, drop, rewrite, draft reloaded, outbox reloaded,
  opened at unread, thread opened at unread, link followed, marked unread, older page, flood,
  arrival while idle, arrival while covered, limited, room gone, sleep, upload passed, end reached, scrolled without focus,
  seen in time, read with a bar, bar followed, left on return, next unread here,
  place kept, place kept in a thread, returned from a jump, opened at first new, opened among new,
  discarded for certain, discarded in doubt, setting refused, setting delayed, left with an unread thread`.split(
  /,\s+/,
);
const reached = {};

/** Returns the violated invariants. */
async function simulate(seed, trace) {
  const dice = new Dice(seed, 0.6);
  const network = new Network(dice);
  const referee = new Referee(network.leader, reached);
  network.install();
  network.onChange = (request) => referee.beforeChange(request);
  network.onSend = (request) => referee.check(() => referee.deliveries.checkStart(request));
  console.error = (error) => referee.problems.push(error);
  const skippedAfter = new Map();
  let page;
  referee.isVisible = () => page.isVisible;
  referee.returnedAt = () => page.returnedAt;

  const onShown = (line) => referee.saw(line);
  const onEnd = (line, isThread) => referee.sawEnd(line, isThread);

  function onUpdate(message, commands, before, after) {
    trace(message, commands);
    if (before.pane !== after.pane) noteSkipped(skippedAfter, network.leader, after);
    if (message.events?.some(({ type, data }) => type === 'chat' && `#${data.room}` === before.pane.chat))
      referee.count(`arrival while ${page.isCovered ? 'covered' : 'idle'}`, page.hasFocus, !page.isVisible);
    referee.check(() => referee.checkUpdate(message, commands, before, after));
  }

  async function upload(nodes, file) {
    const ok = await network.upload();
    referee.deliveries.upload(file.id, ok);
    return ok ? { ok } : { ok, status: 507, reason: 'The disk is full.' };
  }

  function load(profile, current) {
    network.forgetPage();
    page = new Page({ profile, current, origin: dice.pick(URLS), onShown, onEnd, trace: onUpdate, upload });
    Object.defineProperty(navigator, 'onLine', { get: () => !network.offline });
    if (dice.chance(0.7)) page.pressKey();
  }

  /** The person leaves the desk. Neither the focus nor a resting pointer shows that they are back. */
  async function idle() {
    while (Date.now() < page.leavesAt) await calmDown();
    page.setFocus(true);
    page.fire('pointermove', { screenX: 1, screenY: 1 });
  }

  /** The laptop wakes up unattended, and messages may arrive before any timer runs. */
  function sleep() {
    referee.count('sleep', page.isVisible);
    page.leavesAt = 0;
    network.now += dice.pick([20_000, 600_000]);
  }

  /** The page has to show what it has stored before a node answers. */
  async function reload() {
    const before = page.model;
    page.close();
    const copy = storedCopy();
    await step(() => load(page.profile, page.model.pane.chat));
    referee.check(() => referee.checkReload(before, page.model));
    referee.check(() => referee.checkStart(presented(page.model), copy));
  }

  async function reloadOffline() {
    network.offline = true;
    await reload();
    for (let round = 0; round < 3; round++) await step(() => network.pass(500));
    for (let left = dice.below(12); left > 0; left--) await step(dice.pick([change, use]));
    network.offline = dice.chance(0.2);
  }

  const storedCopy = () => page.profile.items.get(COPY_KEY)?.[1];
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
    network.isCalm = true;
    for (let round = 0, quiet = 0; quiet < 5; round++) {
      if (round > 300) throw new Error('endless requests');
      quiet = network.inFlight.length ? 0 : quiet + 1;
      network.replicate(Infinity);
      await step(() => network.push(Infinity));
      for (let left = network.inFlight.length; left > 0; left--) await step(() => network.deliver());
      await step(() => network.pass(quiet ? 4500 : 500));
    }
    network.isCalm = false;
  }

  /** After a failed request, a thread shows the error and waits for "Load again". */
  async function retryThread() {
    const { problem, gone } = openThread(page.model) ?? {};
    if (!problem || gone) return;
    page.views()[1].tell({ type: 'reload' });
    await calmDown();
  }

  function compare() {
    referee.check(() => referee.checkLimit(page.model));
    referee.check(() => referee.checkWords(page.model));
    referee.check(() => referee.deliveries.checkAtRest(page.model));
    referee.check(() => referee.checkMessages(page.model));
    referee.check(() => referee.checkBadges(page.model));
    referee.check(() => referee.checkScreen(page));
    referee.check(() => referee.checkCopy(storedCopy()));
  }

  for (let left = dice.below(250); left > 0; left--) change();
  load(new Profile(), '#general');
  // Each seed has its own mix, so that some have a slow stream and others slow responses.
  const often = () => dice.pick([5, 15, 40]);
  const actions = [
    [often(), change],
    [often(), use],
    [often(), () => network.deliver(network.fails('losses', 0.08))],
    [often(), () => network.push(dice.pick([1, 1, 3, 20]))],
    [15, () => network.pass(dice.pick([20, 200, 900]))],
    [5, () => network.replicate(network.follower.index + dice.below(20))],
    [1, () => network.breakStreams(), 'broken streams'],
    [1, () => (network.offline = !network.offline && dice.chance(0.5)) && network.breakStreams(), 'outages'],
    [0.5, () => page.connection.restart(), 'snapshots'],
    [1, reload, 'reloads'],
    [0.3, reloadOffline, 'reloads'],
    [0.5, () => change(randomReminder), 'reminders'],
    [0.4, () => change(shortPause), 'pauses'],
    [2, () => change(randomJoin), 'joins'],
    [seed % 4 ? 0 : 1.5, () => change(randomLimit)],
    [0.3, idle, 'idleness'],
    [0.3, sleep, 'sleep'],
  ];
  // Frequent rests reveal mistakes before something repairs them. Rare ones allow long races.
  const betweenRests = dice.pick([20, 25, 40, 80, 200]);
  for (let done = 1; done <= STEPS && !referee.problems.length; done++) {
    await step(dice.weighted(actions));
    if (done % betweenRests) continue;
    await calmDown();
    await retryThread();
    compare();
    if (referee.problems.length || dice.chance(0.5)) continue;
    await runErrand({ page, network, referee, dice, calmDown, idle, step, skippedAfter });
    compare();
  }
  return referee.problems;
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
const missed = process.argv[3] === '--complete' ? SITUATIONS.filter((situation) => !reached[situation]) : [];
console.log(`reached: ${SITUATIONS.map((situation) => `${situation} ${reached[situation] ?? 0}`).join(', ')}`);
if (missed.length) console.log(`never reached: ${missed.join(', ')}`);
process.exitCode = failed || missed.length ? 1 : 0;
