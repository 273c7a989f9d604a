// @ts-check
/**
 * Copies a selection of several messages as a transcript, without buttons and reactions.
 *
 * @import { Line, Model } from '../state/model.js'
 */

import { shownName } from '../accounts/directory.js';
import { clean, momentOf } from './text.js';

/** @param {ClipboardEvent} event @param {Element} list @param {Line[]} lines one per row @param {Model} model */
export function copyMessages(event, list, lines, model) {
  const selection = getSelection();
  if (!selection || !list.contains(selection.anchorNode) || document.activeElement?.matches('textarea, input')) return;
  // Firefox splits a selection at everything that can't be selected.
  const [range, last] = [selection.getRangeAt(0).cloneRange(), selection.getRangeAt(selection.rangeCount - 1)];
  range.setEnd(last.endContainer, last.endOffset);
  if ([...list.querySelectorAll('.outgoing')].some((unsent) => range.intersectsNode(unsent))) return;
  const entries = [...list.querySelectorAll('[data-id] > .what')].flatMap((body, at) => {
    const line = lines[at];
    const text = !line.deleted && range.intersectsNode(body) && selectedText(range, body, line);
    return text ? `${shownName(model, line.user, Boolean(line.member))} (${momentOf(line.at)})\n${text}` : [];
  });
  if (entries.length < 2) return;
  event.clipboardData?.setData('text/plain', clean(entries.join('\n\n')));
  event.preventDefault();
}

/** Returns the selected words, and the names of files if all words are selected. @param {Range} range @param {Element} body @param {Line} line */
function selectedText(range, body, line) {
  const typed = body.querySelector('.typed');
  if (!typed) return line.text;
  const part = new Range();
  part.selectNodeContents(typed);
  const all = textIn(part);
  if (range.compareBoundaryPoints(Range.START_TO_START, part) > 0)
    part.setStart(range.startContainer, range.startOffset);
  if (range.compareBoundaryPoints(Range.END_TO_END, part) < 0) part.setEnd(range.endContainer, range.endOffset);
  const text = textIn(part);
  return text === all ? [text, ...(line.files ?? []).map(({ name }) => name)].join('\n') : text;
}

/** NUL, which no message contains, marks the edges of blocks. @param {Range} range */
function textIn(range) {
  const copy = range.cloneContents();
  copy.querySelectorAll('.fold, .sign').forEach((element) => element.remove());
  copy.querySelectorAll('li:not(.numbered)').forEach((item) => item.prepend('• '));
  copy.querySelectorAll('td + td, th + th').forEach((cell) => cell.before('\t'));
  copy
    .querySelectorAll('div, pre, li, tr, blockquote')
    .forEach((block) => block.replaceWith('\0', ...block.childNodes, '\0'));
  return (copy.textContent ?? '').split('\0').filter(Boolean).join('\n');
}
