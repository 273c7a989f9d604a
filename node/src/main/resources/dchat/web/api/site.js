// @ts-check
/** Requests about the browser client's own files. */

/** Returns the headers of the page that a reload would get. @param {number} timeout in milliseconds */
export async function pageHeaders(timeout) {
  const signal = AbortSignal.timeout(timeout);
  return (await fetch('/', { method: 'HEAD', cache: 'no-store', credentials: 'omit', signal })).headers;
}

/** Puts a file into the browser's HTTP cache, if its node answers. @param {string} url */
export const cacheFile = (url) =>
  fetch(url)
    .then((answer) => answer.blob())
    .catch(() => {});

/** Clears the browser's HTTP cache, which each origin has to do for its own files. @param {string[]} nodes */
export function clearCaches(nodes) {
  for (const origin of new Set([location.origin, ...nodes])) {
    // Browsers ignore Clear-Site-Data without credentials.
    fetch(`${origin}/web/clear-cache`, { mode: 'no-cors', credentials: 'include' }).catch(() => {});
  }
}
