// @ts-check

/** Returns the hash of the client's files, which the node has put into the page. */
export const pageVersion = () => globalThis.document?.documentElement?.dataset.version;
