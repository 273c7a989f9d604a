// @ts-check
/**
 * Turns the selected part of a message into plain text and HTML. It reads the elements, so it copies a translation too.
 *
 * @typedef {{words: string, text: string, html: string}} Copy   words: the text without any signs
 * @typedef {Copy & {node: any}} Child
 */

/** Marks the edges of blocks. No message contains it. */
const EDGE = '\0';
const NOTHING = { words: '', text: '', html: '' };
const SKIPPED = '.sign, .number, .fold, .code-block > div, .cited:not(.shown), .reactions, .edited, .pin';
const KEPT = /^(STRONG|I|S|CODE|TABLE|TR|TH|TD|BLOCKQUOTE|DIV|P)$/;

/** @param {string} text */
export const escaped = (text) => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** @param {string} text */
export const quoted = (text) => text.replace(/^/gm, '> ').replace(/^> $/gm, '>');

/** @param {string} text */
const withoutEdges = (text) => text.replace(/^\0+|\n?\0+$/g, '').replace(/\n?\0+/g, '\n');

/**
 * A selection inside one item, quote or link gets no signs, and neither does code alone.
 *
 * @param {Element} root @param {Range} range @param {boolean} [isAlone] nothing but this message is selected @returns {Copy}
 */
export function copyOf(root, range, isAlone) {
  const all = isAlone ? visit(root, range).words.trim() : undefined;
  const code = [...root.querySelectorAll('pre, code')].find((one) => all && visit(one, range).words.trim() === all);
  const { words, text, html } = visit(code ?? root, range, all);
  return { words: words.trim(), text: withoutEdges(text), html };
}

/** @param {any} node @param {Range} range @param {string} [all] the words of the whole selection @returns {Copy} */
function visit(node, range, all) {
  if (!range.intersectsNode(node)) return NOTHING;
  if (node.matches?.('.hashes') && (all ?? '\n').includes('\n')) return { ...NOTHING, text: node.textContent };
  if (node.matches?.(SKIPPED)) return NOTHING;
  if (node instanceof Text) {
    const from = node === range.startContainer ? range.startOffset : 0;
    const text = node.data.slice(from, node === range.endContainer ? range.endOffset : undefined);
    return { words: text, text, html: escaped(text).replaceAll('\n', '<br>') };
  }
  // An excerpt repeats a line of the folded body.
  if (node.matches('.cited') && range.intersectsNode(node.parentNode.firstChild)) return NOTHING;
  /** @type {Child[]} */ const children = [...node.childNodes].map((one) => ({ ...visit(one, range, all), node: one }));
  const [words, text, html] = /** @type {const} */ (['words', 'text', 'html']).map((form) =>
    children.map((child) => child[form]).join(''),
  );
  if (!words && !node.matches('td, th')) return NOTHING;
  const tag = node.localName;
  const inner = { words, text, html: KEPT.test(node.nodeName) ? `<${tag}>${html}</${tag}>` : html };
  const isAll = words.trim() === all;
  const isFragment = isAll && !all.includes('\n') && visit(node, rangeOf(node)).words.trim() !== all;
  if (isFragment && tag !== 'code' && tag !== 'pre') return { words, text: withoutEdges(text), html };
  /** @param {string} lines @param {string} [markup] */
  const block = (lines, markup = inner.html) => ({ words: `${words}\n`, text: EDGE + lines + EDGE, html: markup });
  switch (tag) {
    case 'a': {
      const url = node.matches('.forwarded > a') ? node.href : node.dataset.url;
      return {
        words,
        text: url && !isAll ? `[${text}](${url})` : text,
        html: `<a href="${escaped(url ?? node.href)}">${html}</a>`,
      };
    }
    case 's':
      return { ...inner, text: isAll ? text : `~~${text}~~` };
    case 'li': {
      if (!isAll) return block(node.dataset.sign + text);
      const number = node.querySelector('.number');
      const sign = number && range.isPointInRange(number.firstChild, 0) ? number.textContent : '';
      return block(sign + text, sign + html);
    }
    case 'ul': {
      const items = children.filter((item) => item.words);
      return block(text, isAll && items.length === 1 ? html : listOf(items));
    }
    case 'blockquote':
      return block(quoted(text.trimEnd()));
    case 'pre':
      return block(`${text}\n`, `<pre>${escaped(text)}</pre>`);
    case 'tr':
      return block(children.flatMap((cell) => (cell.html || cell.text ? cell.text : [])).join('\t'));
    case 'p':
      return block(isAll || node.matches('.end') ? text : `${text}\n…`);
    case 'div':
      return block(text);
    default:
      return inner;
  }
}

/** @param {Node} node */
export function rangeOf(node) {
  const range = new Range();
  range.selectNodeContents(node);
  return range;
}

/** Nests the items, which the page only indents. @param {Child[]} items @returns {string} */
function listOf(items, depth = 0) {
  const depthAt = (/** @type {number} */ at) => Number(items[at]?.node.style.getPropertyValue('--depth'));
  let html = '';
  for (let at = 0, end = 1; at < items.length; at = end++) {
    while (depthAt(end) > depth) end++;
    const own = depthAt(at) === depth ? items[at] : undefined;
    const number = own?.node.dataset.sign.match(/\d+/)?.[0];
    const [open, close] = number ? [`<ol start="${number}">`, '</ol>'] : ['<ul>', '</ul>'];
    const below = listOf(items.slice(own ? at + 1 : at, end), depth + 1);
    html = html.endsWith(close) ? html.slice(0, -close.length) : html + open;
    html += `<li${number ? ` value="${number}"` : ''}>${own?.html ?? ''}${below}</li>${close}`;
  }
  return html;
}
