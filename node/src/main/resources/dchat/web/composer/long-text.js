// @ts-check
/** Divides a text that is too long for a message into a file and the words around it. Pure. */

import { pastedIn } from '../messages/pasted.js';
import { languageOf } from './code-detection.js';
import { MAX_LINE, isEverybody, missing, nameOf, withLead, withMentions } from './excerpts.js';
import { blocksIn, withCodeEnded } from './markup.js';

/** The nodes' default limit, and the highest that they accept. */
export const MAX_CHARACTERS = 16_384;

/** The language of the fences that the page puts around a long paste. Unlike the sender's own, they hide no names. */
export const LONG_PASTE = 'plain';

/**
 * @typedef {{message: string, file: string, whole: string}} Parts `whole` is the text as the sender wrote it
 * @typedef {(text: string) => {message: string, file: string}} Choice divides a text in the way that the sender chose
 */

/** Nodes count characters of Unicode. @param {string} text */
export const isTooLong = (text) =>
  text.length > 2 * MAX_CHARACTERS || (text.length > MAX_CHARACTERS && [...text].length > MAX_CHARACTERS);

/** Fences, or a mention in a short first line. */
const SENTENCE = /```|^(?=.{0,500}\n).*(?<!\w)@\w/;

/** Returns the sentence that a paste has brought, or else a short first line that notifies nobody. @param {string} paste */
function messageOf(paste) {
  const sentence = SENTENCE.test(paste) && languageOf(paste) === null ? withoutBlock(paste).message : '';
  const [line] = paste.trim().split(/\n|```/, 1);
  if (sentence || line.length > MAX_LINE) return sentence;
  const first = withLead(line.trim(), '');
  return missing(first, '').length ? `\`${line.trim().replaceAll('`', '')}\`` : first;
}

/**
 * Takes out the longest block. If it is small, or the rest is still too long, the file has everything, and the message
 * repeats a short first line. The file also has all of a paste without other words.
 *
 * @param {string} draft
 * @returns {Parts}
 */
export function withoutBlock(draft) {
  const text = withCodeEnded(draft);
  const blocks = blocksIn(text);
  const [paste] = blocks;
  if (paste?.language === LONG_PASTE && !(text.slice(0, paste.from) + text.slice(paste.to)).trim())
    return { message: messageOf(paste.code), file: paste.code, whole: withCodeEnded(paste.code) };
  const whole = blocks
    .filter(({ language }) => language === LONG_PASTE)
    .reduceRight((all, { from, to, code }) => all.slice(0, from) + code + all.slice(to), text);
  const output = pastedIn(text).map(({ from, to }) => ({ from, to: to + 1, code: text.slice(from, to) }));
  const [block] = [...blocks, ...output].sort((a, b) => b.code.length - a.code.length);
  if (block?.code.length > text.length / 4) {
    const around = [text.slice(0, block.from).trimEnd(), text.slice(block.to).replace(/^\n+/, '')];
    const message = withLead(around.join('\n').trim(), whole);
    if (!isTooLong(message) && !missing(message, whole).length) return { message, file: block.code, whole };
  }
  const [first] = text.split('\n', 1);
  const isHeading = first.length <= MAX_LINE && !first.includes('```');
  return { message: isHeading ? withLead(first.trim(), text) : '', file: draft, whole };
}

/**
 * Returns the names that only the file has, and that may be people or groups.
 *
 * @param {Parts} parts
 */
export const candidatesIn = ({ whole, message }) => missing(whole, message).filter((one) => !isEverybody(one));

/**
 * Returns whom the sender can choose to notify, the message that does so, and the names that never notify from a file.
 *
 * @param {Parts} parts
 * @param {string[]} [existing] the names that a node knows. Without its answer, all may exist
 */
export function offerFor({ message, file, whole }, existing) {
  const known = existing && new Set(existing.map(nameOf));
  const found = missing(whole, message).filter((one) => isEverybody(one) || !known || known.has(one.name));
  const people = found.filter((one) => !isEverybody(one));
  const notifying = withMentions(message, whole, people);
  if (isTooLong(notifying)) return { people: [], silent: found, message, file };
  return { people, silent: found.filter(isEverybody), message: notifying, file };
}
