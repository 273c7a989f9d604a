// @ts-check
/** Marks the word that a search has found, in the message that its result has opened. */

/**
 * Returns the marked range, if there is one. Colours replace a block's text nodes, so call this after each change.
 *
 * @param {Element | undefined} row @param {{text: string, matches?: {searched: string, text?: number[][]}}} hit
 */
export function markMatch(row, { text, matches }) {
  const typed = row?.querySelector('.typed');
  const [start, end] = (matches?.searched === text && matches.text?.[0]) || [];
  if (!typed || !end) return undefined;
  const word = text.slice(start, end);
  const shown = typed.textContent ?? '';
  // The same letters may occur earlier, inside another word.
  const from = shown.split(word, text.slice(0, start).split(word).length).join(word).length;
  if (from >= shown.length) return undefined;
  const range = new Range();
  const nodes = document.createTreeWalker(typed, NodeFilter.SHOW_TEXT);
  for (let at = 0; at < from + word.length && nodes.nextNode(); at += nodes.currentNode.nodeValue?.length ?? 0) {
    if (at <= from) range.setStart(nodes.currentNode, Math.min(from - at, nodes.currentNode.nodeValue?.length ?? 0));
    range.setEnd(nodes.currentNode, Math.min(from + word.length - at, nodes.currentNode.nodeValue?.length ?? 0));
  }
  CSS.highlights?.set('match', new Highlight(range));
  return range;
}
