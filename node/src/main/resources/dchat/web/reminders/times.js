// @ts-check
/** Reads a time as people type it, in this device's time zone. Pure. */

/** @type {Record<string, number>} */
const MINUTES = { m: 1, h: 60, d: 24 * 60, w: 7 * 24 * 60 };
const WEEKDAYS = ['sunday', 'monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday'];
const MORNING = '9:00';

const AMOUNT = /(\d{1,5} ?|an? )(m(?:in(?:ute)?s?)?|h(?:(?:ou)?rs?)?|d(?:ays?)?|w(?:eeks?)?)(?![a-z])(?: and)? ?/g;
const DAY = /\b(?:on )?(next )?(today|tomorrow|(?:mon(?!th)|tue|wed|thu|fri|sat|sun)[a-z]*|\d{4}-\d\d-\d\d)t?/;
const WITH_OFFSET = /^[\d-]{10}t[\d:.]+(z|[+-][\d:]+)$/;
const CLOCK = /^(?:at )?(\d\d?)(?:[:.]([0-5]\d))? ?(am|pm)?$/;

/** These could well mean the afternoon or evening, unlike 7:00 or 06:00. */
const AMBIGUOUS = /^(?:at )?([1-6](?:[:.][0-5]\d)?|7)$/;

/** The end that a status may begin with. Narrower than the grammar, because "3D printing" and "Friday off" are texts. */
export const LEADING_TIME = /^((\d{1,4}[mhdw])+|\d\d?(:\d\d|(:\d\d)?[ap]m)|\d{4}-\d\d-\d\d(T[\d:.Z+-]+)?)(?=\s)/;

/** @param {string} typed */
const normalized = (typed) =>
  typed
    // "1M" may be meant as a month.
    .replace(/^(\d+)M$/, '$1 months')
    .toLowerCase()
    .replace(/[\s,]+/g, ' ')
    .trim()
    .replace(/^(me )?(in |for |until )?/, '')
    .replace(/\b(12 )?noon\b/, '12pm')
    .replace(/^(at )?midnight$/, '12am')
    .replace(/^tonight$/, 'today 8pm')
    .replace(/ morning$/, ' 9am')
    .replace(/([ap])\.m\.?/, '$1m');

/** Returns the question to ask if the hour is ambiguous. @param {string} typed */
export function questionAbout(typed) {
  const text = normalized(typed);
  const [, hour] = text.replace(DAY, '').trim().match(AMBIGUOUS) ?? [];
  return hour && text.length > 1 ? `${hour}am or ${hour}pm? Add am or pm.` : '';
}

/** Returns the end of a pause or status, or NaN unless it is in the future. A date means its beginning. @param {string} typed @param {number} now */
export function endFrom(typed, now) {
  const end = timeFrom(normalized(typed).replace(/^[\d-]{10}$/, '$& 00:00'), now);
  return end > now ? end : NaN;
}

/** Returns NaN if the text is ambiguous or isn't understood. The time may be in the past. @param {string} typed @param {number} now */
export function timeFrom(typed, now) {
  const text = normalized(typed);
  // A number alone may mean minutes or a time of day.
  if (/^\d*$/.test(text) || questionAbout(typed)) return NaN;
  if (!text.replace(AMOUNT, '')) return now + sumOf(text) * 1000;
  const [, next, day = ''] = text.match(DAY) ?? [];
  if (WITH_OFFSET.test(text)) return onDate(day, 12, 0) && Date.parse(text.toUpperCase());
  const [hour, minute] = clockOf(text.replace(DAY, '').trim() || MORNING);
  if (/^\d/.test(day)) return onDate(day, hour, minute);
  const today = new Date(now);
  const inDays = (/** @type {number} */ days) =>
    new Date(today.getFullYear(), today.getMonth(), today.getDate() + days, hour, minute);
  if (day === 'today' || day === 'tomorrow') return inDays(day === 'today' ? 0 : 1).getTime();
  const days = [0, 1, 2, 3, 4, 5, 6, 7].slice(next ? 1 : 0).map(inDays);
  return days.find((date) => date.getTime() > now && WEEKDAYS[date.getDay()].startsWith(day))?.getTime() ?? NaN;
}

/** Reads a length of time, which may also be in seconds alone: "90s", "1h30m". Returns NaN for other texts. @param {string} typed */
export function secondsFrom(typed) {
  const text = normalized(typed);
  return text.replace(AMOUNT, '') ? Number(text.match(/^(\d{1,5}) ?s(ec(ond)?s?)?$/)?.[1]) : sumOf(text);
}

/** Returns the seconds of all amounts. @param {string} text */
const sumOf = (text) =>
  [...text.matchAll(AMOUNT)].reduce((sum, [, count, unit]) => sum + amount(count) * MINUTES[unit[0]] * 60, 0);

/** @param {string} count a number, "a" or "an" */
const amount = (count) => (count.startsWith('a') ? 1 : Number(count));

/** Returns the hour and the minute. @param {string} text */
function clockOf(text) {
  const [, digits, minute = '0', half] = text.match(CLOCK) ?? [];
  const hour = Number(digits);
  if (half ? hour < 1 || hour > 12 : hour > 23) return [NaN, NaN];
  return [half ? (hour % 12) + (half === 'pm' ? 12 : 0) : hour, Number(minute)];
}

/** @param {string} date @param {number} hour @param {number} minute */
function onDate(date, hour, minute) {
  const [year, month, day] = date.split('-').map(Number);
  const time = new Date(year, month - 1, day, hour, minute);
  // Browsers take February 30 for a day in March.
  return time.getMonth() === month - 1 && time.getDate() === day ? time.getTime() : NaN;
}
