// @ts-check
/**
 * Copies a selection without buttons and reactions. Several messages become a transcript.
 *
 * @import { Line, Model } from '../state/model.js'
 */

import { kindOf, shownName } from '../accounts/directory.js';
import { copyOf, escaped, quoted, rangeOf } from './copy.js';
import { clean, momentOf } from './text.js';

/** @param {ClipboardEvent} event @param {Element} list @param {Line[]} lines one per row @param {Model} model */
export function copyMessages(event, list, lines, model) {
  const selection = getSelection();
  if (!selection || document.activeElement?.matches('textarea, input')) return;
  const entersList = list.contains(selection.focusNode) && list.closest('.pane')?.contains(selection.anchorNode);
  if (!list.contains(selection.anchorNode) && !entersList) return;
  // Firefox splits a selection at everything that can't be selected.
  const [range, last] = [selection.getRangeAt(0).cloneRange(), selection.getRangeAt(selection.rangeCount - 1)];
  range.setEnd(last.endContainer, last.endOffset);
  const rows = [...list.querySelectorAll('.line > .what')]
    .map((body, at) => ({ body, line: lines.at(at) }))
    .filter(({ body, line }) => !line?.deleted && range.intersectsNode(body))
    .filter(({ body }, at, { length }) => {
      const isOuter = at === 0 || at === length - 1;
      const isOnlyTouched = isOuter && body.querySelector('.typed') && !copyOf(body, range).words;
      return !isOnlyTouched;
    });
  const name = rows[0]?.body.parentElement?.querySelector('.who');
  const isTranscript = rows.length > 1 || Boolean(name && copyOf(name, range).words);
  const copies = rows.flatMap(({ body, line }) => {
    if (!isTranscript) return partsOf(body, range, '.typed, .forwarded > [dir], .excerpt pre', true);
    const author = shownName(
      model,
      line?.user ?? model.me?.name ?? '',
      line ? kindOf(model, line) : Boolean(model.me?.token),
    );
    const when = line ? momentOf(line.at) : 'not sent yet';
    const head = { text: `\n${author} (${when})`, html: `<br><b>${escaped(author)}</b> (${escaped(when)})` };
    return [head, ...entryOf(body, range, line)];
  });
  if (!copies.length) return;
  if (isTranscript) copies[0] = { text: copies[0].text.slice(1), html: copies[0].html.replace('<br>', '') };
  const tag = copies.length > 1 || copies[0].text.includes('\n') ? 'div' : 'span';
  const html = copies.map((copy) => `<${tag} style="white-space: pre-wrap">${copy.html}</${tag}>`).join('');
  event.clipboardData?.setData('text/plain', clean(copies.map(({ text }) => text).join('\n')));
  event.clipboardData?.setData('text/html', clean(html));
  event.preventDefault();
}

/** @param {Element} body @param {Range} range @param {string} selector @param {boolean} [isAlone] */
function partsOf(body, range, selector, isAlone) {
  const parts = [...body.querySelectorAll(selector)]
    .map((part) => ({ part, ...copyOf(part, range) }))
    .filter(({ words }) => words);
  if (isAlone && parts.length === 1) return [copyOf(parts[0].part, range, true)];
  return parts.map(({ part, text, html }) =>
    part.closest('.quote, .forwarded')
      ? { text: quoted(text), html: `<blockquote>${html}</blockquote>` }
      : { text, html },
  );
}

/** Returns a message's part of a transcript, with the names of its files. @param {Element} body @param {Range} range @param {Line} [line] */
function entryOf(body, range, line) {
  const parts = partsOf(body, range, '.quote, .typed, .forwarded');
  const typed = body.querySelector('.typed');
  const isWhole = () => !typed || copyOf(typed, range).words === copyOf(typed, rangeOf(typed)).words;
  const others = line?.files && isWhole() ? line.files.map(({ name }) => name) : [];
  if (!parts.length && !others.length) others.push(line?.text ?? '');
  return [...parts, ...others.map((text) => ({ text, html: escaped(text) }))];
}
