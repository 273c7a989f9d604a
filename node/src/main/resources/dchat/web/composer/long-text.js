// @ts-check
/** Divides a text that is too long for a message into a file and the words around it. Pure. */

import { pastedIn } from '../messages/pasted.js';
import { blocksIn } from './markup.js';

/** The nodes' default limit, and the highest that they accept. */
export const MAX_CHARACTERS = 16_384;

const MAX_FIRST_LINE = 500;

/** Nodes count characters of Unicode. @param {string} text */
export const isTooLong = (text) =>
  text.length > 2 * MAX_CHARACTERS || (text.length > MAX_CHARACTERS && [...text].length > MAX_CHARACTERS);

/** Whether a paste has its own fences, or mentions somebody in a short first line. @param {string} text */
export const hasSentence = (text) => /```|^(?=.{0,500}\n).*(?<!\w)@\w/.test(text);

/**
 * Takes out the longest block. If there is no long one, the file has everything, and the message repeats a short first
 * line.
 *
 * @param {string} text
 */
export function withoutBlock(text) {
  const output = pastedIn(text).map(({ from, to }) => ({ from, to: to + 1, code: text.slice(from, to) }));
  const [block] = [...blocksIn(text), ...output].sort((a, b) => b.code.length - a.code.length);
  if (block?.code.length > text.length / 4) {
    const around = [text.slice(0, block.from).trimEnd(), text.slice(block.to).replace(/^\n/, '')];
    return { message: around.join('\n').trim(), file: block.code };
  }
  const [first] = text.split('\n', 1);
  // A paste may continue the line that mentions somebody.
  const [mentions = ''] = first.slice(0, MAX_FIRST_LINE).match(/^@.*?:/) ?? [];
  return { message: first.length > MAX_FIRST_LINE || first.includes('```') ? mentions : first, file: text };
}
