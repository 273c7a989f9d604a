/* global addEventListener, document, history, indexedDB, location, MutationObserver, requestAnimationFrame, walk */
/** Watches the page from outside: its requests, the clicks that reach it, and what it stores. Runs before the page. */

globalThis.walk = { writes: [], click: null };

{
  /** These follow from reading and typing, or are the parts of an upload. */
  const BACKGROUND = /\/(read-marker|typing|active|audience|read)$|^\/v1\/files\//;
  const HEARTBEAT_MILLIS = 1800;
  const { fetch } = globalThis;
  let network = new AbortController();
  let requests = 0;
  let changes = 0;

  // Chromium's offline mode refuses new requests, but leaves the event stream open.
  addEventListener('offline', () => {
    network.abort();
    network = new AbortController();
  });

  /** A change's events come apart from its answer. The first heartbeat after it may overtake them. */
  let heartbeatsDue = 0;
  walk.expectEvents = () => (heartbeatsDue = 2);

  /** The walk's node sends many heartbeats. The page repaints for each, so it gets only as many as usual. */
  function followed(response) {
    let [rest, passedAt] = ['', 0];
    function transform(text, output) {
      const frames = (rest + text).split('\n\n');
      rest = frames.pop();
      const passed = frames.filter((frame) => {
        if (!/^event: cluster$/m.test(frame)) return true;
        if (heartbeatsDue) heartbeatsDue--;
        if (Date.now() - passedAt < HEARTBEAT_MILLIS) return false;
        passedAt = Date.now();
        return true;
      });
      if (passed.length) output.enqueue(`${passed.join('\n\n')}\n\n`);
    }
    const texts = response.body.pipeThrough(new TextDecoderStream()).pipeThrough(new TransformStream({ transform }));
    return new Response(texts.pipeThrough(new TextEncoderStream()), response);
  }

  /** The page repeats these when a timer says so, and not because of the present move. */
  const unanswered = new Set();

  globalThis.fetch = async (url, options = {}) => {
    const { method = 'GET', body, signal = network.signal } = options;
    const { pathname } = new URL(url, location.href);
    const isWrite = /PUT|POST|PATCH|DELETE/.test(method) && !BACKGROUND.test(pathname);
    const write = `${method} ${pathname} ${typeof body === 'string' ? body : ''}`;
    if (isWrite && !unanswered.delete(write)) walk.writes.push(write);
    let isAnswered = false;
    requests++;
    try {
      const response = await fetch(url, { ...options, signal: AbortSignal.any([signal, network.signal]) });
      if (pathname === '/v1/events' && response.ok) return followed(response);
      await response.clone().arrayBuffer();
      isAnswered = response.status < 500;
      return response;
    } finally {
      if (isWrite && isAnswered) walk.expectEvents();
      if (isWrite && !isAnswered) unanswered.add(write);
      requests--;
      changes++;
    }
  };

  new MutationObserver(() => changes++).observe(document, { subtree: true, childList: true });
  for (const type of ['scroll', 'resize']) addEventListener(type, () => changes++, true);

  /** Scripts that are loaded on demand don't use `fetch`. */
  const loaded = new WeakSet();
  for (const type of ['load', 'error']) document.addEventListener(type, ({ target }) => loaded.add(target), true);
  const isLoading = () => [...document.scripts].some((script) => script.src && !loaded.has(script));

  /** Another process of the browser does this, some time later. */
  let isGoingBack = false;
  const back = history.back.bind(history);
  history.back = () => {
    isGoingBack = true;
    back();
  };
  addEventListener('popstate', () => (isGoingBack = false));

  const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

  /**
   * Returns whether the page has come to rest. It gives up early, so that the test decides how long to wait.
   * `read` is called until the page has stayed at rest during a call.
   */
  walk.settle = async (online = false, read = () => {}) => {
    const isBusy = () => requests || isGoingBack || isLoading() || (online && heartbeatsDue);
    for (let frames = 0, quiet = 0; frames < 60; frames++) {
      const [before, wasBusy] = [changes, isBusy()];
      await frame();
      if (quiet) await read();
      quiet = wasBusy || isBusy() || changes !== before ? 0 : quiet + 1;
      if (quiet === 2) return true;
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
