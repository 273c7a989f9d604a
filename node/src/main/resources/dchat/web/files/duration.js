// @ts-check
/** A video's duration travels as a comment at the start of its preview. */

/** @param {Blob} jpeg @param {number} seconds infinite if a recording doesn't state it */
export function withDuration(jpeg, seconds) {
  if (!(seconds < 999_999)) return jpeg;
  const comment = `duration=${Math.max(1, Math.round(seconds))}`;
  const marker = new Uint8Array([0xff, 0xfe, 0, comment.length + 2]);
  return new Blob([jpeg.slice(0, 2), marker, comment, jpeg.slice(2)], { type: jpeg.type });
}

/** Returns seconds, or 0. @param {Blob | null} jpeg */
export const durationIn = async (jpeg) => Number((await jpeg?.slice(6, 21).text())?.match(/^duration=(\d+)/)?.[1] ?? 0);

/** "0:07", "12:30" or "1:02:03". @param {number} seconds */
export function durationWords(seconds) {
  const parts = [seconds / 3600, (seconds / 60) % 60, seconds % 60];
  return parts
    .map((part) => String(Math.floor(part)).padStart(2, '0'))
    .join(':')
    .replace(/^(00:)?0?/, '');
}
