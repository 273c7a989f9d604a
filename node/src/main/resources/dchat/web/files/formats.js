// @ts-check
/**
 * The files that the page shows or plays. A blob URL has the page's origin, so its type always comes from these lists:
 * as HTML or SVG, a file could read the session.
 */

export const PICTURE_TYPE = /^image\/(png|jpeg|gif|webp|avif)$/;

/** By file extension. Browsers play many QuickTime and Matroska files as their relatives, MP4 and WebM. */
const PLAYABLE = Object.entries({
  'video/mp4': /\.(mp4|m4v|mov)$/i,
  'video/webm': /\.(webm|mkv)$/i,
  'audio/mpeg': /\.mp3$/i,
  'audio/mp4': /\.m4a$/i,
  'audio/aac': /\.aac$/i,
  'audio/ogg': /\.(ogg|oga|opus)$/i,
  'audio/webm': /\.weba$/i,
  'audio/wav': /\.wav$/i,
  'audio/flac': /\.flac$/i,
});

/** Returns the type for a video or audio player, or an empty string. @param {{name: string, type: string}} file */
export function playableType({ name, type }) {
  if (PICTURE_TYPE.test(type)) return '';
  return (PLAYABLE.find(([known]) => known === type) ?? PLAYABLE.find(([, ending]) => ending.test(name)))?.[0] ?? '';
}

/** @param {{name: string, type: string}} file */
export const isVideo = (file) => playableType(file).startsWith('video/');

/** Returns the class for a picture that may be transparent. @param {{type: string}} file */
export const backdropOf = ({ type }) => (PICTURE_TYPE.test(type) && type !== 'image/jpeg' ? 'checkered' : '');

/** Gives content a type that can't run as a page or script. @param {Blob} content */
export const inert = (content) =>
  PICTURE_TYPE.test(content.type) ? content : new Blob([content], { type: 'application/octet-stream' });
