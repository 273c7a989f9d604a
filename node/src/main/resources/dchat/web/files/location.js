// @ts-check
/**
 * Overwrites the coordinates in a photo. Nothing moves, so the picture stays valid in formats that this browser can't decode.
 * The terminal client's PhotoLocation gives the same bytes.
 */

/* eslint-disable no-control-regex -- these patterns search bytes */

/** JPEG, PNG, GIF, WebP, TIFF and raw formats, JPEG XL, and HEIF with AVIF and Canon's raw. */
const PHOTO =
  /^(\xff\xd8\xff|\x89PNG|GIF8|RIFF....WEBP|II[*U]\0|IIR[OS]|MM\0\*|FUJIFILM|....JXL |....ftyp(hei.|hev.|mif.|msf1|avi[fs]|crx ))/s;
const HEAD_BYTES = 16;

/** Exif has the form of a TIFF file. Canon's box CMT4 has the coordinates at its top level. */
const EXIF = /(CMT4)?(II\*\0|MM\0\*|^II[RU])/g;

/** Coordinates in XMP, where makers have their own names, and in the video that phones append to a motion photo (ISO 6709). */
const TEXT =
  /(?:[Ll]atitude|[Ll]ongt?itude|TargetL(?:at|on))(?:=["']|>)([-+]?\d[^"'<]{0,63})|([-+]\d\d\.\d{2,9}[-+]\d{3}\.\d{2,9})/g;

/** PNG chunks with Exif or XMP that is compressed or hexadecimal, so it can't be searched. */
const OPAQUE_CHUNK =
  /^((tEXt|zTXt|iTXt)Raw profile type (exif|xmp|APP1)|zTXtXML:com\.adobe\.xmp|iTXtXML:com\.adobe\.xmp\0\x01)/;

const GPS_TAG = 0x8825;
const ENTRY_BYTES = 12;
const MAX_ENTRIES = 256;
const MAX_VALUE_BYTES = 4096;
const SPACE = 0x20;

/** The size of one value of each TIFF type. */
const TYPE_BYTES = [0, 1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8, 4];

/**
 * Returns the file itself unless it is a photo with coordinates. Its first bytes decide that, not its name.
 *
 * @param {File} file
 * @returns {Promise<File>}
 */
export async function withoutLocation(file) {
  if (!PHOTO.test(String.fromCharCode(...new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer())))) return file;
  const photo = new Uint8Array(await file.arrayBuffer());
  // One character for each byte.
  const text = new TextDecoder('latin1').decode(photo);
  const changes = [clearExif(photo, text), clearText(photo, text), clearPng(photo, text)];
  return changes.includes(true) ? new File([photo], file.name, { type: file.type }) : file;
}

/** @typedef {{view: DataView, bytes: Uint8Array, little: boolean}} Tiff */

/** @param {Uint8Array} photo @param {string} text */
function clearExif(photo, text) {
  let changed = false;
  for (const { 1: canon = '', 2: header, index } of text.matchAll(EXIF)) {
    const bytes = photo.subarray(index + canon.length);
    const view = new DataView(bytes.buffer, bytes.byteOffset);
    const little = header.startsWith('I');
    const tiff = { view, bytes, little };
    const first = bytes.length < 8 ? 0 : view.getUint32(4, little);
    const pointers = entries(tiff, first).filter(
      (entry) => view.getUint16(entry, little) === GPS_TAG && view.getUint32(entry + 4, little) === 1,
    );
    for (const directory of canon ? [first] : pointers.map((entry) => view.getUint32(entry + 8, little))) {
      changed = clearDirectory(tiff, directory) || changed;
    }
  }
  return changed;
}

/** Returns where each entry begins; none for bytes that only look like a directory. @param {Tiff} tiff @param {number} directory */
function entries({ view, bytes, little }, directory) {
  const count = directory < 8 || directory > bytes.length - 2 ? 0 : view.getUint16(directory, little);
  return Array.from({ length: count > MAX_ENTRIES ? 0 : count }, (_, at) => directory + 2 + ENTRY_BYTES * at).filter(
    (entry) => entry + ENTRY_BYTES <= bytes.length,
  );
}

/** @param {Tiff} tiff @param {number} directory */
function clearDirectory(tiff, directory) {
  const { view, bytes, little } = tiff;
  const all = entries(tiff, directory);
  for (const entry of all) {
    const size = (TYPE_BYTES[view.getUint16(entry + 2, little)] ?? 0) * view.getUint32(entry + 4, little);
    const value = view.getUint32(entry + 8, little);
    // Values of up to four bytes are inside the entry.
    if (size > 4 && size <= MAX_VALUE_BYTES && value >= 8 && value + size <= bytes.length)
      bytes.fill(0, value, value + size);
  }
  if (all.length) bytes.fill(0, directory, directory + 2 + ENTRY_BYTES * all.length);
  return all.length > 0;
}

/** @param {Uint8Array} photo @param {string} text */
function clearText(photo, text) {
  const found = [...text.matchAll(TEXT)];
  for (const { 0: whole, 1: xmp, 2: video, index } of found) {
    const end = index + whole.length;
    photo.fill(SPACE, end - (xmp ?? video).length, end);
  }
  return found.length > 0;
}

/** Empties what can't be searched, and corrects the checksums of the other metadata. @param {Uint8Array} photo @param {string} text */
function clearPng(photo, text) {
  const view = new DataView(photo.buffer);
  let changed = false;
  for (let chunk = 8; text.startsWith('PNG', 1) && chunk + 12 <= photo.length;) {
    const end = chunk + 8 + view.getUint32(chunk);
    if (end + 4 > photo.length) break;
    if (OPAQUE_CHUNK.test(text.slice(chunk + 4, end))) {
      // Readers skip a private chunk.
      photo.fill(0, chunk + 8, end).set(new TextEncoder().encode('skIp'), chunk + 4);
      changed = true;
    }
    if (/[a-z]/.test(text[chunk + 4])) view.setUint32(end, crc32(photo.subarray(chunk + 4, end)));
    chunk = end + 4;
  }
  return changed;
}

/** @param {Uint8Array} bytes */
function crc32(bytes) {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}
