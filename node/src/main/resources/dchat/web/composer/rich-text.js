// @ts-check
/**
 * Finds the formats in a clipboard's HTML. The page's policy forbids parsing HTML, so it is only scanned.
 *
 * @typedef {object} Format
 * @prop {string} kind   link, item, block, code or bold
 * @prop {number} from   counts the characters that aren't white space
 * @prop {number} to
 * @prop {string} value  a link's URL, or an item's marker
 */

const HIDDEN = /<!--[^]*?-->|<(style|script|title)\b[^]*?<\/\1>/gi;
const TOKEN = /<(\/?)([^\s<>/]+)((?:"[^"]*"|[^<>"])*)>|[^<]+/g;
/** @type {Record<string, string>} */
const ENTITIES = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", nbsp: ' ' };
/** @type {Record<string, string>} */
const KINDS = { a: 'link', li: 'item', ol: 'list', ul: 'list', pre: 'block', code: 'code' };

/** @param {string} html */
const decoded = (html) =>
  html.replace(/&(?:#(x[\da-f]{1,5}|\d{1,6})|(amp|lt|gt|quot|apos|nbsp));/gi, (all, code, name) =>
    code ? String.fromCodePoint(Number(`0${code}`)) : (ENTITIES[name] ?? all),
  );

/** @param {string} tag @param {string} attributes */
function kindOf(tag, attributes) {
  // Editors and terminals use bold for syntax, and lists for line numbers.
  const isEditor =
    /font-family:(&quot;|[^;])*(mono|courier|consolas|menlo)/i.test(attributes) ||
    (tag === 'div' && /white-space: ?pre[;"]/.test(attributes));
  if (isEditor && !/^(a|pre|code)$/.test(tag)) return 'editor';
  if (KINDS[tag]) return KINDS[tag];
  // Google Docs wraps everything in a <b> of normal weight.
  const weight = attributes.match(/[\s;"']font-weight: ?(\w+)/)?.[1];
  return (weight ? /^(bold|[6-9])/.test(weight) : tag === 'b' || tag === 'strong') ? 'bold' : '';
}

/** Returns the text without white space, and its formats, inner ones first. @param {string} html */
export function formatsIn(html) {
  let letters = '';
  let endOfProse = 0;
  /** @type {Format[]} */ const formats = [];
  /** @type {(Omit<Format, 'to'> & {tag: string, next: number})[]} */ const open = [];
  for (const [token, closes, name = '', attributes] of html.replace(HIDDEN, '').matchAll(TOKEN)) {
    const tag = name.toLowerCase();
    if (!tag) {
      const more = decoded(token).replace(/\s/g, '');
      letters += more;
      if (more && !open.some(({ kind }) => kind === 'editor')) endOfProse = letters.length;
    } else if (closes) {
      const at = open.findLastIndex((element) => element.tag === tag);
      if (at < 0) continue;
      const [{ kind, from, value }] = open.splice(at);
      const isLiteral = open.some(
        (outer) => /block|link/.test(outer.kind) || (kind === 'bold' && /bold|code/.test(outer.kind)),
      );
      const end = /link|block/.test(kind) ? letters.length : endOfProse;
      if (!/link|item|block|code|bold/.test(kind) || isLiteral || from >= end) continue;
      const last = formats.at(-1);
      // Some editors make a block of each line.
      if (kind === 'block' && last?.kind === kind && last.to === from) last.to = end;
      else formats.push({ kind, from, to: letters.length, value });
    } else if (!/^(br|img|meta|hr|input)$/.test(tag)) {
      const lists = open.filter(({ kind }) => kind === 'list');
      const list = lists.pop();
      const given = decoded(attributes.match(/\s(?:href|start)=(["'])(.*?)\1/i)?.[2] ?? '');
      const value = tag === 'li' ? '  '.repeat(lists.length) + (list?.tag === 'ol' ? `${list.next++}. ` : '- ') : given;
      open.push({ tag, kind: kindOf(tag, attributes), from: letters.length, value, next: Number(given) || 1 });
    }
  }
  return { letters, formats };
}
