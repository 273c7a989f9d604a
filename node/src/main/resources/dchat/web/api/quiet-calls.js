// @ts-check
/**
 * The calls about quiet hours and time zones.
 *
 * @import { Call } from './calls.js'
 */

import { get, put, remove } from './calls.js';
import { path } from './paths.js';

const OWN = '/v1/accounts/me/quiet-hours';

/** @satisfies {Record<string, (...values: any[]) => Call>} */
export const quietApi = {
  set: (timeZone, hours) => (timeZone || hours ? put(OWN, { timeZone, hours }) : remove(OWN)),
  setBreakthrough: (room, on) => (on ? put : remove)(path`/v1/rooms/${room}/breakthrough`),
  localTime: (name) => get(path`/v1/accounts/${name}/local-time`),
};
