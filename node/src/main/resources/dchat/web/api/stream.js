// @ts-check
/** Reads server-sent events. EventSource can't send a token, so this uses fetch. */

/**
 * @typedef {object} StreamEvent
 * @prop {string} type
 * @prop {number | null} id   log index after which to resume
 * @prop {any} data
 */

/** Returns a function that takes pieces of a stream and returns the events they complete. */
export function parser() {
  let rest = '';
  return (/** @type {string} */ piece) => {
    const frames = (rest + piece).split('\n\n');
    rest = frames.pop() ?? '';
    return frames.map(read).filter((event) => event !== null);
  };
}

/** @param {string} frame @returns {StreamEvent | null} */
function read(frame) {
  /** @type {StreamEvent} */ const event = { type: 'message', id: null, data: '' };
  for (const line of frame.split('\n')) {
    const colon = line.indexOf(':');
    const value = line.slice(colon + 1).replace(/^ /, '');
    if (colon === 5 && line.startsWith('event')) event.type = value;
    else if (colon === 4 && line.startsWith('data')) event.data += value;
    else if (colon === 2 && line.startsWith('id')) event.id = Number(value);
  }
  return event.data ? { ...event, data: JSON.parse(event.data) } : null;
}

/** @param {StreamEvent} event */
const changesRooms = ({ type }) => type === 'snapshot' || type === 'room_add' || type === 'room_change';

/**
 * Reads events until the stream ends or breaks.
 *
 * @param {Response} response
 * @param {(events: StreamEvent[]) => void} deliver
 */
export async function readEvents(response, deliver) {
  const parse = parser();
  const pieces = /** @type {ReadableStream} */ (response.body).pipeThrough(new TextDecoderStream()).getReader();
  for (;;) {
    const { value, done } = await pieces.read();
    if (done) return;
    const events = parse(value);
    // These may reveal that the stream leaves out an open room. The page then resumes from them, and drops the rest.
    do deliver(events.splice(0, events.findIndex(changesRooms) + 1 || events.length));
    while (events.length);
  }
}
