// @ts-check
/**
 * The failover times, in milliseconds. The terminal shares the first group, and the benchmark imitates both. Tests hold
 * all three to examples/timings.json, and `dchat manual develop/failover` has the rules.
 */

/** On a fast connection, a healthy node answers sooner. */
export const LATE_REQUEST = 400;
/** After this time, a message is also sent another way. */
export const HEDGE_DELAY = 700;
/** If a copy wasn't faster, the whole cluster is probably slow. Each such pause doubles. */
export const FIRST_HEDGE_PAUSE = 1000;
export const LONGEST_HEDGE_PAUSE = 60_000;
/** The timeout of a read or a probe. */
export const REQUEST_TIMEOUT = 20_000;
/** A `Retry-After` is only an estimate, and its reason may end sooner. */
export const LONGEST_RETRY_AFTER = 30_000;
/** Nodes send a heartbeat every two seconds. */
export const QUIET = 2600;
/** After this much silence, a stream is given up even if no node answers. */
export const DEAD_STREAM = 13_000;
/** An election is over sooner, so a node without a leader may be cut off from the others. */
export const LEADERLESS = 600;
/** A node whose stream works is left when its requests have failed for this long. */
export const FAILING = 15_000;
/** A stream that ends sooner wasn't a success. */
export const STABLE_STREAM = 5000;
export const WATCH_EVERY = 250;
/** A crowd leaves this time to the election, and to those who connect to send a message. */
export const HEAD_START = 500;
export const LONGEST_SPREAD = 8000;

/** A node answers a change within 6 seconds. */
export const CHANGE_TIMEOUT = 8000;
/** A busy node queues handshakes, and a page that gives up loses its place. */
export const OPEN_TIMEOUT = 10_000;
export const READY_TIMEOUT = 3000;
export const LONGEST_TIMEOUT = 30_000;
/** How long a request other than a message is retried. */
export const PATIENCE = 8000;
export const FIRST_PAUSE = 100;
export const LONGEST_PAUSE = 4000;
/** Between searches for a ready node, which find none while there is no majority. */
export const FIRST_SEARCH_PAUSE = 200;
export const LONGEST_SEARCH_PAUSE = 6500;
/** How long a node has to answer a probe before the others are probed too. */
export const PROBE_HEAD_START = 300;
/** After a move, optional requests are skipped for at least this long. */
export const SETTLING = 5000;
/** Many proxies close a connection after 60 idle seconds. */
export const STANDBY_REFRESH = 45_000;
/** Pages that have moved together spread their next handshakes over the window, once the failover is over. */
export const STANDBY_DELAY = 5000;
export const STANDBY_WINDOW = 30_000;
