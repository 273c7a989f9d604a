// @ts-check
/** Finds the question below a log. Java's `Previews` follows the same rule. */

/** A mention within this many lines belongs to the beginning. */
const OPENING_LINES = 5;

/** A line with no more than this beside its names, such as "cc", says nothing by itself. */
const MAX_ASIDE = 3;

/** Only with these causes can another name than the reader's own mean the reader. */
const OF_SEVERAL = ['group', 'here', 'channel'];

const MENTION = /(?<![A-Za-z0-9@])@([\w.-]*[A-Za-z0-9])/g;

/**
 * Returns a text from the line that mentions its reader, or all of it if that line is near the beginning.
 *
 * @param {{text: string, mentions?: string[], cause?: string}} message
 */
export function previewOf({ text, mentions = [], cause = '' }, reader = '') {
  const own = reader.toLowerCase();
  const names = mentions.includes(own) ? [own] : OF_SEVERAL.includes(cause) ? mentions : [];
  const lines = names.length ? text.split('\n') : [];
  const at = lines.findIndex((line) =>
    [...line.matchAll(MENTION)].some(([, name]) => names.includes(name.toLowerCase())),
  );
  const rest = lines.slice(at).join('\n');
  return at < OPENING_LINES || rest.replace(MENTION, '').replace(/\s/g, '').length <= MAX_ASIDE ? text : `… ${rest}`;
}
