// @ts-check
/**
 * Decides how long a stream may be silent before it is checked, from the last gaps between heartbeats. A replaced stream
 * counts as a gap too. Otherwise late heartbeats, which a new stream doesn't cure, would make the page reconnect again
 * and again.
 */

import { DEAD_STREAM, QUIET } from './timings.js';

export class SilenceLimit {
  limits = [0, 0, 0];
  lastAt = Infinity;

  heartbeat() {
    const gap = Date.now() - this.lastAt;
    // A longer gap was an outage, or the device was asleep.
    const isLate = gap > QUIET && gap < DEAD_STREAM;
    this.limits = [...this.limits.slice(1), isLate ? Math.min(DEAD_STREAM, 1.5 * gap) : 0];
    this.lastAt = Date.now();
  }

  millis() {
    return Math.max(QUIET, ...this.limits);
  }
}
