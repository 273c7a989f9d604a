// @ts-check
/** Prepares pictures for sending. */

import { withoutLocation } from './location.js';
import { isVideo } from './formats.js';
import { needsPreview, previewOf, scaled, videoPreview } from './previews.js';

/** More than that is too much for the canvas of some phones. */
const MOST_PIXELS = 16e6;
const QUALITY = 0.9;

/**
 * Removes a photo's coordinates and makes its preview. Only HEIC is converted, because few browsers can show it.
 *
 * @param {File} file
 * @returns {Promise<{content: Blob, name: string, width?: number, height?: number, preview?: Blob | null}>} only pictures and videos have a size
 */
export async function drawn(file) {
  const cleared = await withoutLocation(file);
  const same = { content: cleared, name: file.name };
  if (isVideo(file)) return { ...same, ...(await videoPreview(file)) };
  if (!/^image\/(jpeg|png|webp|gif|avif|hei[cf])$/.test(file.type)) return same;
  try {
    const photo = await createImageBitmap(file, { imageOrientation: 'from-image' });
    const { width, height } = photo;
    const result = /hei[cf]$/.test(file.type) ? await asJpeg(file, photo) : { ...same, width, height };
    const preview = needsPreview(result.content) ? await previewOf(photo, width, height) : null;
    photo.close();
    return { ...result, preview };
  } catch {
    // This browser can't read the picture, so it is sent like any other file.
    return same;
  }
}

/** @param {File} file @param {ImageBitmap} photo */
async function asJpeg(file, photo) {
  const scale = Math.min(1, Math.sqrt(MOST_PIXELS / (photo.width * photo.height)));
  const canvas = scaled(photo, photo.width, photo.height, scale);
  const content = await new Promise((/** @type {(blob: Blob | null) => void} */ resolve) => canvas.toBlob(resolve, 'image/jpeg', QUALITY));
  if (!content) throw new Error('The picture is too large for this browser.');
  return { content, name: file.name.replace(/\.\w+$/, '') + '.jpg', width: canvas.width, height: canvas.height };
}

const SIDE = 192;

/** The middle of a picture as a small square, for a person. @param {File} file @returns {Promise<File | null>} null if it isn't a picture */
export async function portrait(file) {
  try {
    const photo = await createImageBitmap(file, { imageOrientation: 'from-image' });
    const side = Math.min(photo.width, photo.height);
    const square = await createImageBitmap(photo, (photo.width - side) / 2, (photo.height - side) / 2, side, side);
    const canvas = scaled(square, side, side, SIDE / side);
    const content = await new Promise((/** @type {(blob: Blob | null) => void} */ resolve) => canvas.toBlob(resolve, 'image/jpeg', QUALITY));
    return content && new File([content], 'picture.jpg', { type: content.type });
  } catch {
    return null;
  }
}
