/** Keeps the page, so that it opens even if the node it came from is down, and shows notifications. It keeps no messages: see offline/copier.js. */

const VERSION = '{{version}}';
const FILES = '{{files}}'.split(' ');
const ICON = FILES.find((file) => file.endsWith('/icon.png'));
/** A node that takes longer to answer is treated as down. */
const PATIENCE = 1000;

addEventListener('install', (event) => {
  event.waitUntil((async () => {
    await (await caches.open(VERSION)).addAll(FILES);
    // During an upgrade, a load balancer may send another version's page, whose script would be missing.
    if (!isOwn(await fetchPage('/'))) throw new Error('The page has another version.');
    await skipWaiting();
  })());
});

addEventListener('activate', (event) => {
  event.waitUntil((async () => {
    for (const name of await caches.keys()) if (name !== VERSION && name !== SHOWN) await caches.delete(name);
    await clients.claim();
  })());
});

addEventListener('fetch', (event) => {
  const { pathname, origin } = new URL(event.request.url);
  if (origin !== location.origin) return;
  if (event.request.mode === 'navigate' && ['/', '/sign-in'].includes(pathname)) event.respondWith(page(event));
  else if (FILES.includes(pathname)) event.respondWith(caches.match(pathname).then((kept) => kept ?? fetch(event.request)));
  else if (pathname.startsWith('/help/')) event.respondWith(manual(event.request));
});

/** Returns the answer, unless the node fails or is late. */
const inTime = (answer) => Promise.race([answer.catch(() => null), new Promise((late) => setTimeout(late, PATIENCE))]);

/** Takes the manual from any node, but keeps it at this address, where its link to the chat finds the reader signed in. */
async function manual(request) {
  const own = fetch(request);
  if ((await inTime(own))?.status < 500) return own;
  const kept = await caches.match('/', { cacheName: VERSION });
  const members = kept?.headers.get('Content-Security-Policy')?.match(/https?:\/\/[^ ;*]+/g) ?? [];
  return Promise.any(members.map(async (member) => {
    const answer = await fetch(request.url.replace(location.origin, member));
    return answer.ok ? new Response(answer.body, answer) : Promise.reject();
  })).catch(() => own);
}

/** Answers with the kept page at once. Only a reload waits for the node, which may have a new version or new members. */
async function page(event) {
  const fresh = fetchPage(event.request);
  event.waitUntil(fresh.catch(() => {}));
  const kept = await caches.match('/', { cacheName: VERSION });
  if (!kept) return fresh;
  if (!event.request.isReloadNavigation && !['no-cache', 'reload'].includes(event.request.cache)) return kept;
  const answer = await inTime(fresh);
  return answer?.ok || answer?.type === 'opaqueredirect' ? answer : kept;
}

const isOwn = (answer) => answer.ok && answer.headers.get('X-DChat-Page') === VERSION;

/** Returns the node's page once all of it has arrived, and keeps it, because its headers name the current members. */
async function fetchPage(request) {
  const answer = await fetch(request);
  await answer.clone().arrayBuffer();
  try {
    if (isOwn(answer)) await (await caches.open(VERSION)).put('/', new Response(answer.clone().body, answer));
    // The next visit has to follow a redirect, for example to the chat's new URL.
    if (answer.type === 'opaqueredirect') await (await caches.open(VERSION)).delete('/');
  } catch {
    // The disk may be full.
  }
  return answer;
}

/** The open windows, without those that show the manual. */
const chats = async () => (await clients.matchAll({ type: 'window' })).filter(({ url }) => !/^\w+:\/\/[^/]+\/help\b/.test(url));

/** A message of which nobody knows yet: from an open tab, or from the nodes if there is none. */
addEventListener('message', (event) => {
  if (event.data.news) event.waitUntil(notify(event.data.news, event.source ?? {}));
  if (event.data.list) event.waitUntil(inTurn(() => list(event.source, event.data.isRetry)));
  if (event.data.opened) event.waitUntil(inTurn(async () => (await caches.open(SHOWN)).delete('/tap')));
  if (event.data.close) event.waitUntil(inTurn(() => closeRead(event.data.close)));
  if (event.data.revise) event.waitUntil(inTurn(() => revise(event.data.revise)));
  if (event.data.badge) event.waitUntil(inTurn(() => keepBadge(event.data.badge)));
});
// Every push must show a notification. Safari ends the subscription after three that don't.
addEventListener('push', (event) => event.waitUntil(receive(event.data)));

addEventListener('pushsubscriptionchange', (event) => event.waitUntil(inTurn(showLapse)));

/** The push service has dropped the subscription. Only a page has the token to replace it. */
async function showLapse() {
  await registration.showNotification('Open DChat to keep getting notifications', { body: 'This device gets none until then.', tag: 'lapsed', icon: ICON, data: { lapsed: true }, requireInteraction: true });
  for (const page of await chats()) page.postMessage({ shown: [{ tag: 'lapsed', lapsed: true }] });
}

async function receive(data) {
  try {
    const news = data.json();
    if (news.sessionEnds) await inTurn(() => showExpiry(news));
    else await (news.test ? inTurn(() => showTest(news.test)) : notify(news));
  } catch {
    await registration.showNotification('DChat', { body: 'New message', tag: 'dchat', icon: ICON, data: {} });
  }
}

/** Shows a test notification even while a page has the focus, and reports its arrival. */
async function showTest(id) {
  await registration.showNotification('DChat', { body: 'This is a test notification.', tag: 'test', icon: ICON, data: {}, renotify: true });
  for (const page of await clients.matchAll({ type: 'window', includeUncontrolled: true })) page.postMessage({ tested: id });
}

/** Warns that the session is about to expire. Any request renews an idle one, and a page sends one when it appears. */
function showExpiry({ sessionEnds, renewable, quiet }) {
  const when = new Date(sessionEnds).toLocaleString(undefined, { weekday: 'long', day: 'numeric', month: 'long', hour: '2-digit', minute: '2-digit', hourCycle: 'h23' });
  const body = `Your session on this device expires on ${when}. After that, it notifies you only if you are paged.`;
  const title = renewable ? 'Open DChat to stay signed in' : 'Sign in to DChat again';
  return registration.showNotification(title, { body, tag: 'session', icon: ICON, data: { expiry: true }, ...(quiet ? { silent: true } : { renotify: true }) });
}

/** Browsers stop a worker that has nothing to do, so it can't remember what it has shown. */
const SHOWN = 'shown';
/** Enough for several rounds of 200 pages. */
const MOST_SHOWN = 1000;

/** Whether this browser hasn't shown a message yet. */
async function isNew(key) {
  try {
    const store = await caches.open(SHOWN);
    const keys = (await (await store.match('/'))?.json()) ?? [];
    if (keys.includes(key)) return false;
    await store.put('/', new Response(JSON.stringify([...keys, key].slice(-MOST_SHOWN))));
  } catch {
    // Rather notify twice than never.
  }
  return true;
}

let latest = Promise.resolve();

/** Shows one after the other. Copies may arrive together, and a notification that Chromium is still showing loses its data when a copy asks for it. */
const notify = (news, tab) => inTurn(() => show(news, tab));

function inTurn(action) {
  const done = latest.then(action);
  latest = done.catch(() => {});
  return done;
}

/** Sets the number on the app's icon. `cursor` is the position up to which a page has counted. */
async function keepBadge({ count, cursor }) {
  await (await caches.open(SHOWN)).put('/badge', new Response(JSON.stringify({ count, cursor })));
  await navigator.setAppBadge?.(count);
}

/** A push has no total, so it adds to the page's last number. Like that one, it counts only mentions and direct messages. */
async function raiseBadge({ chat, cause = 'thread', index }) {
  if (chat.startsWith('#') && cause === 'thread') return;
  const { count = 0, cursor = 0 } = (await (await (await caches.open(SHOWN)).match('/badge'))?.json()) ?? {};
  if (index > cursor) await keepBadge({ count: count + 1, cursor });
}

/** A push has no `tab`. */
async function show({ chat, user, reminder, text, id, index, thread, cause, edit, revisedAt, page: paged }, tab) {
  const pages = await chats();
  // The focused tab gets the message too, and only it knows whether anybody has seen it.
  const focused = pages.filter((page) => page.focused);
  if (tab && !paged && focused.length && !focused.some((page) => page.id === tab.id)) return;
  const fresh = await isNew(reminder ? `${reminder} ${id}` : `${chat} ${id}`);
  if (!tab && fresh && !reminder) await raiseBadge({ chat, cause, index }).catch(() => {});
  if (tab && !fresh) return;
  // Each thread and each reminder has a notification apart from its conversation's, because it is read apart.
  const usualTag = reminder || thread ? `${chat} ${reminder ?? thread}` : chat;
  const tag = paged ? `page ${paged}` : usualTag;
  const place = chat.startsWith('#') || chat.includes(',') ? ` in ${chat}` : '';
  // Neither a repetition nor a late push may replace a newer message, so they show the present notification again.
  const earlier = await newestFirst({ tag }).catch(() => []);
  const shown = earlier.find((one) => !fresh || (!tab && positionOf(one) > (edit ?? index) && Date.now() - one.data.shownAt < OVERTAKEN));
  const { title, body, data } = shown ?? {
    title: (paged ? `Page from ${user}` : reminder ? `Reminder: ${user}` : thread ? `${user} replied in a thread` : user) + place,
    body: bodyOf(text) ?? (paged ? 'Open the chat to take it.' : reminder ? 'A saved message' : 'New message'),
    data: { chat, line: { id, index }, thread, reminder, edit, revisedAt, shownAt: Date.now(), hasText: text !== undefined, ...(paged && { page: paged, thread: thread ?? id }) },
  };
  if (!REPLACES) for (const one of earlier) one.close();
  await registration.showNotification(title, { body, tag, icon: ICON, data, requireInteraction: Boolean(paged), ...(fresh ? { renotify: true } : { silent: true }) });
  // Only pages know when it has been read.
  for (const page of pages) page.postMessage({ shown: [{ ...data, tag }] });
}

/** Safari, which lacks this option, doesn't replace a notification that has the same tag. */
const REPLACES = 'renotify' in (globalThis.Notification?.prototype ?? {});
/** How long a page may take to start after a tap. */
const TAP_TIMEOUT = 30_000;
/** Nodes retry a push for this long. Later, a smaller index means that the chat was restored. */
const OVERTAKEN = 600_000;

const indexOf = ({ data }) => data?.line?.index ?? 0;
/** An edit that adds a mention is newer than its message. */
const positionOf = (one) => one.data?.edit ?? indexOf(one);
const revisionOf = ({ data }) => data?.revisedAt ?? 0;
const newestFirst = async (filter) => [...await registration.getNotifications(filter)].sort((a, b) => positionOf(b) - positionOf(a) || revisionOf(b) - revisionOf(a));

/** Sends a page any tap that it has missed, and the newest notification of each tag. Closes the others. */
async function list(page, isRetry) {
  const tap = await caches.open(SHOWN).then(async (store) => (await store.match('/tap'))?.json()).catch(() => {});
  if (tap && !isRetry && Date.now() - tap.at < TAP_TIMEOUT) page.postMessage(tap);
  const shown = [];
  for (const one of await newestFirst()) {
    if (shown.some(({ tag }) => tag === one.tag)) one.close();
    else shown.push({ ...one.data, tag: one.tag });
  }
  page.postMessage({ shown, isRetry });
}

/** A newer message may have replaced the notification meanwhile. */
async function closeRead({ tag, line }) {
  for (const shown of await registration.getNotifications({ tag })) if (indexOf(shown) <= (line?.index ?? 0)) shown.close();
}

/** A forward's link means nothing in a notification. */
const bodyOf = (text) => text?.replace(/(^|\n)https?:\/\/[^\s/#]+\/?#\/message\/\d+$/, '$1Forwarded message').slice(0, 200);

/** Replaces the text of an edited or deleted message, unless its notification is gone or another tab was faster. */
async function revise({ tag, line, text, revisedAt }) {
  const [shown] = await newestFirst({ tag });
  // A push without text keeps it off the lock screen.
  if (!shown?.data?.hasText || shown.data.line.id !== line.id || revisionOf(shown) >= revisedAt) return;
  const data = { ...shown.data, revisedAt };
  if (!REPLACES) shown.close();
  await registration.showNotification(shown.title, { body: bodyOf(text), tag, icon: ICON, data, requireInteraction: Boolean(data.page), silent: true });
  for (const page of await chats()) page.postMessage({ shown: [{ ...data, tag }] });
}

addEventListener('notificationclick', (event) => {
  const { chat, line, thread, expiry, lapsed } = event.notification.data;
  event.notification.close();
  // iOS may ignore the URL, or list a window that can't receive messages yet.
  const tap = new Response(JSON.stringify({ open: chat, line, thread, lapsed, at: Date.now() }));
  event.waitUntil(inTurn(async () => (await caches.open(SHOWN)).put('/tap', tap)));
  event.waitUntil((async () => {
    const [open] = await chats();
    if (expiry) open?.postMessage({ expiry });
    if (!chat) return open ? open.focus() : clients.openWindow('/');
    if (!open && thread) return clients.openWindow(`/#/message/${line.index}`);
    if (!open) return clients.openWindow(`/#/${chat.replace('#', '')}/${line.index}-${encodeURIComponent(line.id)}`);
    open.postMessage({ open: chat, line, thread });
    return open.focus();
  })());
});
