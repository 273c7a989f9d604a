// @ts-check
/** Starts the page: connects the state, the screen and the cluster. */

import { h, render } from './preact.js';
import { Connection } from './api/connection.js';
import { effects } from './app/effects.js';
import { forget, forgetUnused, upload } from './files/files.js';
import { closeCoversByKey } from './page/covers.js';
import { watchDoubleClicks } from './page/double-click.js';
import { dropRefusal } from './files/file-actions.js';
import { playback } from './files/playback.js';
import { settleFocus, watchFocus } from './page/focus.js';
import { commandKey, isComposing, shortcutOf } from './page/input.js';
import { Keeper, UNSAVED } from './storage/keeper.js';
import { Markers } from './messages/markers.js';
import { firstModel, whoOf } from './state/model.js';
import { Nodes } from './api/nodes.js';
import { idleTime, watchAttention, withAttention } from './page/attention.js';
import { followTranslation } from './page/translation.js';
import { watchViewport } from './page/viewport.js';
import { presented } from './offline/reading.js';
import { offline } from './offline/offline.js';
import { Outbox, newId } from './composer/outbox.js';
import { pushes } from './notifications/push.js';
import { keep, onKept, recall } from './storage/storage.js';
import { onWritten, put, read, write } from './storage/store.js';
import { update } from './app/update.js';
import { endVisit } from './accounts/visits.js';
import { openInvitation, trackInvitation } from './accounts/invitation.js';
import { NOT_ENDED, endPendingSessions } from './accounts/sign-outs.js';
import { Reach } from './api/reach.js';
import { Watcher } from './cluster/watcher.js';
import { actionsOf } from './app/actions.js';
import { App } from './app/view.js';
import { GENERAL } from './state/conversation.js';
import { openThread, startAt, threadPane, withPane } from './state/panes.js';
import { demoOf } from './page/demo.js';
import { hashOf, routeOf } from './page/route.js';
import { acceptFiles } from './composer/composer.js';
import { api } from './api/calls.js';
import { Reloader, formerPosition } from './page/reloader.js';
import { preload } from './page/preload.js';
import { scriptUrl } from './page/scripts.js';
import { requests } from './page/requests.js';
import { following } from './rooms/sections.js';
import { indicators } from './notifications/indicators.js';
import { tellWorker } from './notifications/shown.js';
import { isTimeToOffer } from './notifications/offer.js';
import { presentKey } from './rooms/renaming.js';
import { hasPaging } from './paging/pages.js';
import { loader } from './state/loader.js';

// This restores the address from before the visit to the provider, so it comes first.
const returned = location.pathname === '/sign-in' && endVisit();
const route = routeOf(location.hash);
const demo = readDemo();
const kept = recall('me', null);
const me = kept?.ended ? null : kept;
const last = recall('current', null);

let model = firstModel({
  now: Date.now(),
  me,
  current: route.chat ?? (last?.who === whoOf(me) ? last.chat : GENERAL),
  panel: route.panel ?? (demo && innerWidth > 1000 ? 'cluster' : null),
  cluster: recall('cluster', null),
  urls: recall('nodes', []),
  demo,
});

const narrow = matchMedia('(max-width: 700px)');
const medium = matchMedia('(max-width: 1000px)');
const layout = () => ({ narrow: narrow.matches, panelCovers: medium.matches });
model = { ...model, ...layout(), folded: recall('folded', []), linked: route.linked, admin: route.admin ?? null };
model = withPane(model, route.line ? { ...startAt(route.line.index), jump: { id: route.line.id } } : formerPosition());
if (route.thread) [model] = update(model, { type: 'thread', thread: route.thread });
for (const width of [narrow, medium]) width.addEventListener('change', () => actions.set(layout()));

const nodes = new Nodes(location.origin, recall('nodes', []));
const current = () => model;
const world = {
  nodes,
  model: current,
  dispatch,
  load: loader({ nodes, model: current }),
  restart: () => connection.restart(),
  outbox: new Outbox(nodes, current, dispatch, { upload, forget }, navigator.locks),
  markers: new Markers(nodes),
};
const keeper = new Keeper(world, { read, write });
const run = effects({ ...world, reach: new Reach(world) });
const copy = offline(world, { read, put });
// No event tells that a direct conversation has another id, but the counts do.
world.markers.onChanged = () => run({ do: 'unread', own: true });
const watcher = new Watcher(world);
const { ask, refresh } = requests(world);
const push = pushes(world);
const indicate = indicators(current);
const accountCalls = () => [...(model.me?.token ? [api.me(), api.saved()] : []), api.policy(), ...(hasPaging(model) ? [api.groups(), api.pages()] : [])];
const connection = new Connection(world, (complete) => {
  // Only after a failure do other pages ask at the same time.
  const turn = nodes.settledAt === Infinity ? connection.stagger() : 0;
  run({ do: 'deliver' });
  // It may have been opened while no node answered.
  if (model.started) run({ do: 'open', chat: model.pane.chat });
  if (model.panel === 'search' && model.search.problem) dispatch({ type: 'search', text: model.search.text });
  if (!complete) setTimeout(people, 500);
  const isStale = ({ path }) => !complete || !model.data[path] || model.data[path].problem || model.data[path].outdated;
  // The start has requested these already. Repeating them now would take the connections that the messages need.
  setTimeout(async () => {
    if (isStale(api.people())) run({ do: 'people' });
    // One after the other, because each parallel request would need a TLS handshake.
    for (const call of accountCalls().filter(isStale)) await refresh(call);
    // Only once, because a chat without mail would refuse it after each reconnect.
    if (model.me?.token && !model.data[api.email().path]) refresh(api.email());
  }, me?.token && me === model.me && !model.started ? 1000 : turn);
});

const actions = actionsOf({ ...world, run, watcher, push });
acceptFiles((files, pane, thread = openThread(model), problem = dropRefusal(model)) =>
  (problem ? actions.set({ problem }) : actions.inPane(thread?.covers ? threadPane(thread.id) : pane).attachHere(files)));

/** @param {import('./app/update.js').Message} message @param {import('./app/update.js').Handlers} [handlers] */
function dispatch(message, handlers) {
  const before = model;
  const [next, commands] = copy.update(withAttention(model), { now: Date.now(), ...message }, handlers);
  model = next;
  copy.follow(message);
  if (model !== before) {
    keeper.follow(before, model);
    push.follow(before, model);
    trackInvitation(before, model);
    if (model.me?.token && model.me.token !== before.me?.token) tellWorker({ close: { tag: 'session' } });
    indicate();
    connection.widen();
    if (before.pane.chat !== model.pane.chat) world.markers.send();
    if (before.pane.chat !== model.pane.chat || (model.started && !before.started)) keep('current', { chat: model.pane.chat, who: whoOf(model.me) });
    if (model.preferencesAt > before.preferencesAt) refresh(api.saved());
    if (before.playing && !model.playing) playback.stop();
    if (isTimeToOffer(before, model)) model = { ...model, offersNotifications: true };
    // On a slow device, the next key comes before the next frame, and it already belongs to the new dialog or conversation.
    if (takesKeysElsewhere(before, model)) queueMicrotask(paint);
    else paintSoon();
  }
  commands.forEach(run);
}

/** Whether typing goes to another place now, or means something else. @param {typeof model} before @param {typeof model} after */
const takesKeysElsewhere = (before, after) =>
  before.dialog !== after.dialog || before.panel !== after.panel || before.admin !== after.admin || before.me !== after.me || openThread(before)?.id !== openThread(after)?.id
  || Object.keys({ ...before.drafts, ...after.drafts }).some((key) => before.drafts[key]?.about !== after.drafts[key]?.about)
  || before.pane.chat !== after.pane.chat || before.pane.jump !== after.pane.jump || openThread(before)?.jump !== openThread(after)?.jump;

let painting = false;

/** Hidden tabs get no animation frames. */
function paintSoon() {
  if (painting) return;
  painting = true;
  (document.hidden ? (paint) => setTimeout(paint, 200) : requestAnimationFrame)(() => {
    painting = false;
    paint();
  });
}

function paint() {
  const draw = () => render(h(App, { model: presented(model), actions }), /** @type {HTMLElement} */ (document.getElementById('app')));
  const drawn = model;
  draw();
  // What has just got on the screen is read, and must not flash as unread.
  if (model.chats !== drawn.chats || model.threads !== drawn.threads || model.listFits !== drawn.listFits) draw();
  settleFocus(model);
  showRoute();
  watcher.watch(model.panel === 'cluster');
}

setInterval(() => {
  dispatch({ type: 'set', change: { now: Date.now() } });
  // Other tabs may have been closed before they could send their lines.
  if (model.link.phase !== 'offline') run({ do: 'deliver' });
  if (model.me?.token && model.link.phase === 'live' && idleTime() < 10_000 && !nodes.isBusy()) run({ do: 'active' });
  if (model.demo?.guide && !document.hidden) watcher.askDemo(idleTime() < 10_000 ? 'input' : undefined);
}, 1000);

async function people() {
  if (document.hidden || (model.people.connected.length && nodes.isBusy())) return;
  const answer = await ask(api.activeUsers(), { patience: 0 });
  if (answer.ok) dispatch({ type: 'set', change: { people: answer.data } });
}
/** Every page asks, and the answer grows with the number of people. So a crowd asks less often. */
function watchPeople() {
  setTimeout(() => {
    people();
    watchPeople();
  }, Math.max(10_000, Math.min(60_000, 20 * (model.people?.connected?.length ?? 0))));
}
watchPeople();

/** A closed chat refuses the stream of a page that is signed out, so this can't wait for a connection. */
async function watchSignOuts() {
  const ended = await endPendingSessions(nodes);
  if (model.notice === NOT_ENDED && ended.every(Boolean)) actions.set({ notice: '' });
  setTimeout(watchSignOuts, 10_000);
}
watchSignOuts();

let routed = false;
/** The history's current entry was added for a dialog, the drawer or a menu. It stays when they close, because removing it would race with the next step. */
let isOverlayEntry = false;
let routedJump = model.pane.jump;

const hasOverlay = () => model.dialog || (model.narrow && model.drawer) || document.querySelector('.deeds .others');
// A message's menu isn't part of the model.
addEventListener('click', (/** @type {any} */ { target }) => target.closest?.('.deeds') && paintSoon(), true);

/** Whether the model differs from a route only by a panel or thread that was closed. @param {ReturnType<typeof routeOf>} shown */
function hasClosed({ chat, panel, thread }) {
  const open = openThread(model);
  const isSamePlace = chat === model.pane.chat && routedJump === model.pane.jump && !model.admin;
  return isSamePlace && (open ? thread === open.id && panel : panel || thread);
}

function showRoute() {
  // The link has to outlast a reload before the reader signs in.
  if (model.linked) return;
  const key = actions.current();
  const hash = hashOf(model);
  // A link's entry has no state until it is shown, and that is how following a link differs from Back.
  if (!history.state) history.replaceState({}, '');
  if (location.hash !== hash) {
    const shown = routeOf(location.hash);
    // Neither the first address nor a former name of this room is a step to which anybody wants to go back.
    const renamed = shown.chat && shown.chat !== key && presentKey(model, shown.chat) === key;
    const pushed = routed && !renamed && !shown.linked;
    const { state } = history;
    // Back must not reopen what was closed. If the entry then repeats the one below, it is skipped like an overlay's.
    if (hasClosed(shown)) history.replaceState(state.below?.hash === hash ? { ...state.below, overlay: true } : state, '', hash);
    else history[pushed && !state.overlay ? 'pushState' : 'replaceState']({ pushed, below: pushed && { hash: location.hash, pushed: state.pushed } }, '', hash);
  }
  if (hasOverlay() && !history.state.overlay) history.pushState({ ...history.state, below: null, overlay: true }, '');
  routedJump = model.pane.jump;
  isOverlayEntry = Boolean(history.state.overlay);
  routed = true;
}

/** The demo's address contains the key to its buttons, which shouldn't stay visible. */
function readDemo() {
  const found = demoOf(location);
  if (!found) return recall('demo', null);
  // An earlier demo may have left its user at this origin.
  if (found.joining) keep('me', null);
  keep('demo', found);
  history.replaceState(null, '', location.pathname);
  return found;
}

/** The link that a device shows while it waits to be signed in. */
function followCode() {
  const [, code] = location.hash.match(/^#code=([\w-]+)/) ?? [];
  if (code) actions.dialog({ kind: 'approve', code, next: { kind: 'approve', code } });
}

/** @param {string} [kept] the code from before a reload */
function followInvitation(kept) {
  const [, invitation = kept] = location.hash.match(/^#invite=([\w-]+)$/) ?? [];
  if (invitation) actions.dialog({ kind: model.me?.token ? 'accept-invitation' : 'register', invitation });
}

addEventListener('popstate', ({ state }) => {
  if (demoOf(location)) return location.reload();
  const leavesOverlay = isOverlayEntry && state && !state.overlay && location.hash === hashOf(model);
  isOverlayEntry = Boolean(state?.overlay);
  if (leavesOverlay && !hasOverlay()) return history.back();
  const isKept = leavesOverlay && document.querySelector('dialog')?.dispatchEvent(new Event('back', { cancelable: true })) === false;
  // Not even a link may close what can't be shown again.
  if (!isKept && !document.querySelector('dialog [data-shown-once]')) actions.set(model.dialog ? { dialog: null, problem: '' } : { drawer: false });
  if (leavesOverlay) return paintSoon();
  followCode();
  followInvitation();
  const { chat, panel = null, thread, linked, admin } = routeOf(location.hash);
  if (admin) actions.set({ admin, drawer: false, problem: '', notice: '', dialog: null });
  else if (linked) actions.openMessage(linked);
  // The conversation stays where it is while a thread opens or closes.
  else if (chat === actions.current() && (thread || openThread(model))) dispatch({ type: 'thread', thread, panel });
  else if (chat) dispatch({ type: 'open', chat, panel, thread });
});

/** Returns the pane that has a way back and the reader's attention. Without one, the key is the browser's. */
function paneToGoBack() {
  const thread = openThread(model);
  const isInThread = thread && (thread.covers || (thread.back.length && document.activeElement?.closest('.thread')));
  const { id, back } = isInThread ? { ...thread, id: threadPane(thread.id) } : model.pane;
  return (back.length > 0 || (!isInThread && model.pane.origin)) && !model.dialog && !model.admin && id;
}

addEventListener('keydown', (event) => {
  if (isComposing(event)) return;
  // Alt ↓ opens a field's list of choices.
  const step = !model.dialog && !document.activeElement?.matches('select, [list]') && { ArrowUp: -1, ArrowDown: 1 }[event.key];
  const isCommand = commandKey() === 'Ctrl' ? event.ctrlKey : event.metaKey;
  if ((event.ctrlKey || event.metaKey) && !event.altKey && shortcutOf(event) === 'k') actions.dialog({ kind: 'switch' });
  else if (isCommand && !event.altKey && shortcutOf(event) === 'o' && paneToGoBack()) dispatch({ type: 'back', pane: paneToGoBack() });
  else if (event.altKey && event.shiftKey && step) actions.nextUnread(step);
  else if (event.altKey && step) actions.open(following(model, step)[0]?.key ?? actions.current());
  else if (event.shiftKey && event.key === 'Escape' && !model.dialog) actions.markAllRead();
  else return;
  event.preventDefault();
});
followTranslation(/** @type {HTMLElement} */ (document.getElementById('app')));
watchFocus();
watchDoubleClicks();
closeCoversByKey(actions);
watchViewport(world);

addEventListener('online', () => {
  nodes.recovered();
  nodes.check();
});
addEventListener('visibilitychange', people);
addEventListener('pagehide', () => keeper.leave(model));
addEventListener('beforeunload', (event) => {
  if (model.preparing || model.outbox.some((line) => line.state !== 'sent' && line.stored === false)) event.preventDefault();
});
onWritten((items) => keeper.take(items));
onKept((key, value) => {
  // Later, these writes could replace newer ones of this tab.
  if (key === UNSAVED && value) keeper.recover();
  if (key !== 'me') return;
  dispatch({ type: 'become', me: value, id: newId(Date.now()), elsewhere: true });
  connection.restart();
});

// The reader has tapped a warning, and may have dismissed the offer before.
navigator.serviceWorker?.addEventListener('message', ({ data }) => data.expiry && actions.set({ dismissedExpiry: '' }));
navigator.serviceWorker?.register(scriptUrl('serviceWorker')).catch(() => {});

followInvitation(returned ? undefined : openInvitation());
if (returned) actions.returnFromProvider(returned);
else followCode();

// The network and the store work while the first screen is drawn.
world.markers.resume(model.me?.token ?? '', () => connection.run());
watchAttention(world);
if (demo) watcher.askDemo('input');
keeper.follow(model, model);
people();
// Another tab may follow the chat for this one.
run({ do: 'people' });
if (me?.token) accountCalls().forEach((call) => refresh(call));
// It reads the history's state, which painting may replace.
new Reloader(world);
paint();
forgetUnused();
preload(world);
