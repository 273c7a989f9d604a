// @ts-check
/**
 * Converts between quiet hours, which nodes store, and the times at which somebody wants notifications. Pure.
 *
 * @typedef {{days: number[], from: string, to: string}} TimeWindow   Monday is 0. Unless `to` is later, it is on the next day
 */

export const DAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'];
const DAY = 24 * 60;
const WEEK = 7 * DAY;

const clock = (/** @type {number} */ minutes) => new Date(minutes * 60_000).toISOString().slice(11, 16);
const minutesOf = (/** @type {string} */ time) => Date.parse(`1970-01-01T${time}Z`) / 60_000;

/** Groups minutes of the week into windows that end by midnight. @param {(minute: number) => boolean} includes */
function grouped(includes) {
  /** @type {Record<string, TimeWindow>} */ const windows = {};
  for (let start = 0, end = 1; start < WEEK; start = end++) {
    if (!includes(start)) continue;
    while (end % DAY && includes(end)) end++;
    const [from, to] = [clock(start), clock(end)];
    (windows[from + to] ??= { days: [], from, to }).days.push(Math.floor(start / DAY));
  }
  return Object.values(windows);
}

/** Returns for each minute of the week whether a window includes it. @param {TimeWindow[]} windows */
function weekOf(windows) {
  const week = Array(WEEK).fill(false);
  for (const { days, from, to } of windows.filter((one) => one.from && one.to)) {
    const start = minutesOf(from);
    const end = minutesOf(to) + (to > from ? 0 : DAY);
    for (const day of days) for (let at = start; at < end; at++) week[(day * DAY + at) % WEEK] = true;
  }
  return week;
}

/** Returns the times outside of quiet periods. @param {{from: number, to: number}[]} periods */
export const windowsOf = (periods) => grouped((at) => !periods.some(({ from, to }) => from <= at && at < to));

/** Returns the times outside of the windows, in the syntax of quiet hours. @param {TimeWindow[]} windows */
export function quietText(windows) {
  const week = weekOf(windows);
  return grouped((at) => !week[at])
    .map(
      ({ days, from, to }) => `${days.map((day) => DAYS[day]).join(' ')} ${from === to ? 'all day' : `${from}-${to}`}`,
    )
    .join('; ')
    .toLowerCase();
}

/** @param {TimeWindow[]} windows */
export function windowsWords(windows) {
  const week = weekOf(windows);
  const parts = grouped((at) => week[at]).map(({ days, from, to }) => {
    const times = from === to ? 'all day' : `${from}–${to.replace('00:00', '24:00')}`;
    return `${days.length === DAYS.length ? 'daily' : days.map((day) => DAYS[day]).join(', ')} ${times}`;
  });
  return parts.length ? `You are notified ${parts.join('; ')}.` : 'The whole week is quiet.';
}
