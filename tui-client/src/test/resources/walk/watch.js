/* global addEventListener, document, indexedDB, location, MutationObserver, requestAnimationFrame, walk */
/** Watches the page from outside: its requests, the clicks that reach it, and what it stores. Runs before the page. */

globalThis.walk = { writes: [], click: null };

{
  /** These follow from reading and typing, or are the parts of an upload. */
  const BACKGROUND = /\/(read-marker|typing|active|audience|read)$|^\/v1\/files\//;
  const { fetch } = globalThis;
  let network = new AbortController();
  let requests = 0;
  let changes = 0;

  // Chromium's offline mode refuses new requests, but leaves the event stream open.
  addEventListener('offline', () => {
    network.abort();
    network = new AbortController();
  });

  globalThis.fetch = async (url, options = {}) => {
    const { method = 'GET', body, signal = network.signal } = options;
    const { pathname } = new URL(url, location.href);
    if (/PUT|POST|PATCH|DELETE/.test(method) && !BACKGROUND.test(pathname))
      walk.writes.push(`${method} ${pathname} ${typeof body === 'string' ? body : ''}`);
    requests++;
    try {
      const response = await fetch(url, { ...options, signal: AbortSignal.any([signal, network.signal]) });
      if (pathname !== '/v1/events') await response.clone().arrayBuffer();
      return response;
    } finally {
      requests--;
      changes++;
    }
  };

  new MutationObserver(() => changes++).observe(document, { subtree: true, childList: true });

  const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

  /** Returns whether the page has come to rest. It gives up early, so that the test decides how long to wait. */
  walk.settle = async () => {
    for (let frames = 0; frames < 60; frames++) {
      const before = changes;
      await frame();
      if (frames > 0 && !requests && changes === before) return true;
    }
    return false;
  };

  addEventListener(
    'click',
    (event) => {
      const { target } = event;
      const click = { target, arrived: false, isOnMore: Boolean(target.closest('.deeds > [aria-expanded]')) };
      if (event.detail) walk.click = click;
      target.addEventListener('click', () => (click.arrived = true), { once: true, capture: true });
    },
    true,
  );

  const outcome = (request) =>
    new Promise((resolve, reject) => {
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error);
    });

  let database;

  /** Returns the values in IndexedDB whose keys begin with a word, or all of them. */
  walk.stored = async (word) => {
    if (!database && !(await indexedDB.databases()).some(({ name }) => name === 'dchat')) return [];
    database ??= await outcome(indexedDB.open('dchat'));
    const range = word && globalThis.IDBKeyRange.bound([word], [word, []]);
    return outcome(database.transaction('texts').objectStore('texts').getAll(range));
  };
}
