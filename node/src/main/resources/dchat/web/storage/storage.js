// @ts-check
/** Keeps small values in the browser. Private windows and full disks may refuse; the chat then works without. */

const PREFIX = 'dchat.';

/** @param {string} key @param {any} fallback */
export function recall(key, fallback) {
  try {
    return JSON.parse(localStorage.getItem(PREFIX + key) ?? 'null') ?? fallback;
  } catch {
    return fallback;
  }
}

/** @param {string} key @param {any} value null forgets it @returns {boolean} whether it was kept */
export function keep(key, value) {
  try {
    if (value === null) localStorage.removeItem(PREFIX + key);
    else localStorage.setItem(PREFIX + key, JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}

/** Returns all kept values whose keys begin with a prefix. @param {string} prefix @returns {any[]} */
export function recallAll(prefix) {
  try {
    return Object.keys(localStorage)
      .filter((key) => key.startsWith(PREFIX + prefix))
      .map((key) => recall(key.slice(PREFIX.length), null))
      .filter(Boolean);
  } catch {
    return [];
  }
}

/** Calls back when another tab changes a value. @param {(key: string, value: any) => void} changed */
export function onKept(changed) {
  addEventListener('storage', (event) => {
    if (event.key?.startsWith(PREFIX)) {
      const key = event.key.slice(PREFIX.length);
      changed(key, recall(key, null));
    }
  });
}
