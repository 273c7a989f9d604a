// @ts-check
/** Prepares pictures for sending. */

import { withoutLocation } from './location.js';
import { isVideo } from './formats.js';
import { needsPreview, previewOf, videoPreview } from './previews.js';

/** More than that is too much for the canvas of some phones. */
const MOST_PIXELS = 16e6;
const QUALITY = 0.9;

const ENDINGS = { 'image/jpeg': 'jpg', 'image/png': 'png', 'image/webp': 'webp' };

/**
 * Draws a picture again, upright, if it says where it was taken, or if only some browsers can show it. Nothing but the picture
 * is left then. A photo that this browser can't draw loses only its coordinates.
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
    const again = /hei[cf]$/.test(file.type) || (file.type !== 'image/gif' && cleared !== file);
    const result = again ? await redrawn(file, photo) : { ...same, width, height };
    const preview = needsPreview(result.content) ? await previewOf(photo, width, height) : null;
    photo.close();
    return { ...result, preview };
  } catch {
    // This browser can't read the picture, so it is sent like any other file.
    return same;
  }
}

/** @param {File} file @param {ImageBitmap} photo */
async function redrawn(file, photo) {
  const scale = Math.min(1, Math.sqrt(MOST_PIXELS / (photo.width * photo.height)));
  const canvas = document.createElement('canvas');
  const width = (canvas.width = Math.round(photo.width * scale));
  const height = (canvas.height = Math.round(photo.height * scale));
  canvas.getContext('2d')?.drawImage(photo, 0, 0, width, height);
  const type = file.type in ENDINGS ? /** @type {keyof typeof ENDINGS} */ (file.type) : 'image/jpeg';
  const content = await new Promise((/** @type {(blob: Blob | null) => void} */ resolve) => canvas.toBlob(resolve, type, QUALITY));
  if (!content) throw new Error('The picture is too large for this browser.');
  return { content, name: type === file.type ? file.name : file.name.replace(/\.\w+$/, '') + '.' + ENDINGS[type], width, height };
}

const SIDE = 192;

/** The middle of a picture as a small square, for a person. @param {File} file @returns {Promise<File | null>} null if it isn't a picture */
export async function portrait(file) {
  try {
    const photo = await createImageBitmap(file, { imageOrientation: 'from-image' });
    const side = Math.min(photo.width, photo.height);
    const canvas = document.createElement('canvas');
    canvas.width = canvas.height = SIDE;
    const pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
    pen.fillStyle = 'white';
    pen.fillRect(0, 0, SIDE, SIDE);
    pen.imageSmoothingQuality = 'high';
    pen.drawImage(photo, (photo.width - side) / 2, (photo.height - side) / 2, side, side, 0, 0, SIDE, SIDE);
    const content = await new Promise((/** @type {(blob: Blob | null) => void} */ resolve) => canvas.toBlob(resolve, 'image/jpeg', QUALITY));
    return content && new File([content], 'picture.jpg', { type: content.type });
  } catch {
    return null;
  }
}
