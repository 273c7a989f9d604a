// @ts-check
/** Marks the word that a search has found, in the message that its result has opened. */

/**
 * Returns the marked range, if there is one. Colours replace a block's text nodes, so call this after each change.
 * In a translation that lacks the word, it marks nothing, and returns a range equally far into the text.
 *
 * @param {Element | undefined} row @param {{text: string, matches?: {searched: string, text?: number[][]}}} hit
 */
export function markMatch(row, { text, matches }) {
  const typed = row?.querySelector('.typed');
  const [start, end] = (matches?.searched === text && matches.text?.[0]) || [];
  if (!typed || !end) return undefined;
  const word = text.slice(start, end);
  /** @type {Node[]} */ const nodes = [];
  for (const walker = document.createTreeWalker(typed, NodeFilter.SHOW_TEXT); walker.nextNode();)
    if (!walker.currentNode.parentElement?.closest('.cited, .fold')) nodes.push(walker.currentNode);
  const shown = nodes.map((node) => node.nodeValue).join('');
  // The same letters may occur earlier, inside another word.
  const exact = shown.split(word, text.slice(0, start).split(word).length).join(word).length;
  const isShown = exact < shown.length;
  const from = isShown ? exact : Math.floor((start / text.length) * shown.length);
  const range = new Range();
  let at = 0;
  for (const node of nodes) {
    const { length } = node.nodeValue ?? '';
    if (at <= from) range.setStart(node, Math.min(from - at, length));
    if (at < from + word.length) range.setEnd(node, Math.min(from + word.length - at, length));
    at += length;
  }
  if (isShown) CSS.highlights?.set('match', new Highlight(range));
  return range;
}
