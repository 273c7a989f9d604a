// @ts-check
// The nodes on this machine know each other as 127.0.0.1, which is another site for the browser.
if (location.hostname === 'localhost' && 'loopback' in document.documentElement.dataset)
  location.replace(location.href.replace('//localhost', '//127.0.0.1'));

/** Reloads the page if its script fails or stalls. Each attempt gets twice as long, because the link may only be slow. */
{
  const { attempts = 0 } = history.state ?? {};
  const count = (/** @type {number} */ next) => history.replaceState({ ...history.state, attempts: next }, '');
  const retry = () => {
    // Without a network, the browser would replace this page with its own error.
    if (!navigator.onLine) return addEventListener('online', retry);
    count(Math.min(attempts + 1, 5));
    location.reload();
  };
  const timer = setTimeout(retry, 8000 * 2 ** attempts);
  const settled = (/** @type {Event} */ { type, target }) => {
    if (!(target instanceof HTMLScriptElement) || !target.src.endsWith('/bundle.js')) return;
    clearTimeout(timer);
    removeEventListener('online', retry);
    if (type === 'load') count(0);
    else if (['/', '/sign-in'].includes(location.pathname)) setTimeout(retry, 1000 * 2 ** attempts);
    else
      document
        .querySelector('.stalled')
        ?.replaceChildren('A proxy must serve DChat at the root of a host name, not under a path.');
  };
  for (const type of ['load', 'error']) document.addEventListener(type, settled, true);
}
