// @ts-check
/** Makes the small JPEG that a conversation shows for a picture or video. Nodes never decode uploaded files. */

import { withDuration } from './duration.js';
import { playableType } from './formats.js';

/** Nodes accept 96 KiB and 1,280 pixels a side. */
const MAX_BYTES = 80_000;
const MAX_SIDE = 1280;
const MAX_PIXELS = 960 * 720;
const VIDEO_TIMEOUT = 10_000;

/** A larger picture is only downloaded on request. */
export const MAX_AUTOMATIC_BYTES = 2 ** 20;

/** A GIF would lose its animation. @param {Blob} picture */
export const needsPreview = ({ type, size }) => size > (type === 'image/gif' ? MAX_AUTOMATIC_BYTES : 96 * 1024);

/** Black and white drawings are both readable on this. It matches `--checkers` in the style sheet. @param {CanvasRenderingContext2D} context */
function drawCheckers(context) {
  const { width, height } = context.canvas;
  const side = Math.ceil(Math.max(width, height) / 48);
  for (let row = 0; row * side < height; row++) {
    for (let column = 0; column * side < width; column++) {
      context.fillStyle = (row + column) % 2 ? '#999' : '#a2a2a2';
      context.fillRect(column * side, row * side, side, side);
    }
  }
}

/** @param {CanvasImageSource} source @param {number} width @param {number} height @param {number} scale */
export function scaled(source, width, height, scale, checkered = false) {
  const canvas = document.createElement('canvas');
  [canvas.width, canvas.height] = [width, height].map((side) => Math.max(1, Math.round(side * scale)));
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
  // JPEG has no transparency.
  context.fillStyle = 'white';
  context.fillRect(0, 0, canvas.width, canvas.height);
  // Protection against fingerprinting may replace a canvas with noise.
  if (context.getImageData(0, 0, 1, 1).data.some((value) => value < 250)) throw new Error('The canvas is unreadable.');
  if (checkered) drawCheckers(context);
  // In one large step, browsers skip pixels, which breaks up text.
  const larger = scale < 0.4 ? scaled(source, width, height, 2 * scale, checkered) : source;
  context.drawImage(larger, 0, 0, canvas.width, canvas.height);
  return canvas;
}

/** @param {CanvasImageSource} source @param {number} width @param {number} height @returns {Promise<Blob | null>} */
export async function previewOf(source, width, height) {
  const scale = Math.min(1, MAX_SIDE / Math.max(width, height), Math.sqrt(MAX_PIXELS / (width * height)));
  try {
    const full = scaled(source, width, height, scale, true);
    for (const step of [1, 0.8, 0.6, 0.4]) {
      const canvas = scaled(full, full.width, full.height, step);
      const jpeg = await new Promise((resolve) => canvas.toBlob(resolve, 'image/jpeg', step === 1 ? 0.75 : 0.6));
      if (jpeg.size <= MAX_BYTES) return jpeg;
    }
  } catch {
    // The file is sent without a preview.
  }
  return null;
}

/** Safari can report a seek before it can draw the frame, which then has a single colour. @param {HTMLVideoElement} video */
async function hasFrame(video) {
  for (let tries = 0; tries < 4; tries++) {
    const context = /** @type {CanvasRenderingContext2D} */ (scaled(video, 128, 128, 1).getContext('2d'));
    if (context.getImageData(0, 0, 128, 128).data.some((value, at, all) => Math.abs(value - all[at % 4]) > 4))
      return true;
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
  return false;
}

/** Returns an early frame and the video's size, or null if this browser can't decode it. @param {File} file */
export async function videoPreview(file) {
  // With `auto`, iOS never finishes the seek.
  const video = Object.assign(document.createElement('video'), { muted: true, playsInline: true, preload: 'metadata' });
  const url = URL.createObjectURL(new Blob([file], { type: playableType(file) }));
  const decoded = await new Promise((resolve) => {
    // The first frame is often black.
    video.onloadedmetadata = () => (video.currentTime = Math.min(1, video.duration / 2 || 0));
    video.onseeked = () => resolve(true);
    video.onerror = () => resolve(false);
    setTimeout(resolve, VIDEO_TIMEOUT, false);
    video.src = url;
  });
  const { videoWidth: width, videoHeight: height, duration } = video;
  const preview =
    decoded && width && (await hasFrame(video).catch(() => false)) ? await previewOf(video, width, height) : null;
  // Releases the decoder.
  video.removeAttribute('src');
  video.load();
  URL.revokeObjectURL(url);
  return preview && { preview: withDuration(preview, duration), width, height };
}
