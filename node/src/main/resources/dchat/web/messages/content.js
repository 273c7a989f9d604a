// @ts-check
/**
 * Shows a message's text. The signs that format it can be neither seen nor selected.
 */

import { everybody, shownName } from '../accounts/directory.js';
import { Folding } from './folding.js';
import { foldOf } from './folds.js';
import { linesOf, piecesOfCell, wordsOf } from './format.js';
import { FORWARDED, forwardIn, placeInChat } from './links.js';
import { cellsOf } from './pasted.js';
import { EVERYBODY } from '../composer/audience.js';
import { CodeBlock } from '../code/code-block.js';
import { presentKey } from '../rooms/renaming.js';
import { roomKey } from '../state/conversation.js';
import { h } from '../preact.js';

/** @typedef {import('./format.js').Line} Line */
/** @typedef {import('./format.js').Piece} Piece */
/** @typedef {import('./text.js').Known & {me?: string, isForReader?: (piece: Piece) => boolean, origins: string[], showProfile?: (name: string) => void}} Reader */

const TAGS = { bold: 'strong', italic: 'i', struck: 's' };

/**
 * @param {{id: string, text: string, user?: string, member?: boolean, mentions?: string[], called?: boolean}} message @param {import('../state/model.js').Model} model
 * @param {boolean} [found] whether the reader looks for something in it @param {any} [actions]
 */
export function content({ id, text, user, member, mentions = [], called }, model, found = false, actions = null) {
  const me = model.me?.name.toLowerCase();
  /** @type {Reader} */ const reader = {
    me,
    // Nodes don't know the names of guests.
    mentions: me && !model.me?.token ? [...mentions, me] : mentions,
    isRoom: (name) => presentKey(model, roomKey(name)) in model.chats,
    origins: [location.origin, ...model.link.urls],
    showProfile: actions && model.me?.token ? (name) => actions.dialog({ kind: 'mention', name }) : undefined,
  };
  if (forwardIn(text, model.link.urls)) text = text.replace(FORWARDED, '[Forwarded message]($&)');
  // An action (/me) is stored with the name of the account.
  const acts = user && member && text.startsWith(`* ${user} `);
  const lines = linesOf(acts ? `* ${shownName(model, user)}${text.slice(user.length + 2)}` : text, reader);
  const names = called ? namesOfReader(lines, me, model) : [];
  reader.isForReader = (piece) => piece.kind === 'mention' && names.includes(nameIn(piece.text));
  const groups = grouped(lines).map((group) => ({ line: group[0], element: elementOf(group, reader) }));
  const fold = foldOf(lines, reader.isForReader);
  if (!fold) return groups.map(({ element }) => element);
  return h(Folding, { id, found, fold, groups, draw: (/** @type {Piece} */ piece) => pieceOf(piece, reader) });
}

/** @param {string} mention */
const nameIn = (mention) => mention.replace('@', '').toLowerCase();

/** Returns the reader's name if a message has it, or otherwise what may be their group. @param {Line[]} lines @param {string | undefined} me @param {import('../state/model.js').Model} model */
function namesOfReader(lines, me, model) {
  const names = lines.flatMap(({ pieces }) => pieces).flatMap(({ kind, text }) => (kind === 'mention' ? nameIn(text) : []));
  return me && names.includes(me) ? [me] : [...new Set(names)].filter((name) => !everybody(model).some((person) => person.name.toLowerCase() === name));
}

/** Joins lines that belong to the same element. @param {Line[]} lines */
function grouped(lines) {
  /** @type {Line[][]} */ const groups = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (last && last[0].kind === line.kind && line.kind !== 'block') last.push(line);
    else groups.push([line]);
  }
  return groups;
}

/** @param {Line[]} group @param {Reader} reader */
function elementOf(group, reader) {
  const [{ kind, pieces, table, code = '', language = '' }] = group;
  /** @param {Line} line */
  const inside = (line) => line.pieces.map((piece) => pieceOf(piece, reader));
  switch (kind) {
    case 'block':
      if (table) return tableOf(wordsOf(pieces), reader);
      // Colours would replace the links and mentions in output without fences.
      if (pieces[0]?.kind !== 'sign') return h(CodeBlock, { code, language: pieces.length > 1 ? '' : language }, inside(group[0]));
      return pieces.map(({ kind: part, text }) => (part === 'sign' ? h('div', SIGN, text.trim()) : h(CodeBlock, { code, language })));
    case 'quote': return h('blockquote', { dir: 'auto' }, group.map((line, index) => [index > 0 && '\n', h('span', SIGN, line.sign), inside(line)]));
    case 'item': return h('ul', { dir: 'auto' }, group.map((line) =>
      h('li', { class: /\d/.test(line.sign) ? 'numbered' : '', style: { '--depth': line.depth }, 'data-sign': line.sign }, markOf(line.sign), inside(line))));
    // A line end before another element would disappear.
    default: return [group.map((line, index) => [index > 0 && '\n', inside(line)]), !group.at(-1)?.pieces.length && '\n'];
  }
}

/** @param {string} text @param {Reader} reader */
function tableOf(text, reader) {
  const rows = cellsOf(text).map((cells, row) =>
    h('tr', null, cells.map((cell) => h(row ? 'td' : 'th', null, piecesOfCell(cell, reader).map((piece) => pieceOf(piece, reader))))));
  return h('div', { class: 'table', tabIndex: 0 }, h('table', null, h('tbody', null, rows)));
}

const SIGN = { class: 'sign', 'aria-hidden': 'true', translate: false };

/** Numbers stay visible, and dashes become dots. @param {string} sign */
const markOf = (sign) => [h('span', SIGN, sign.match(/^\s*/)), /\d/.test(sign) ? h('span', { class: 'number' }, sign.trimStart()) : h('span', SIGN, sign.trimStart())];

/** @param {Piece} piece @param {Reader} reader */
const pieceOf = (piece, reader) =>
  piece.looks.reduce((inner, look) => h(TAGS[look], null, inner), plainly(piece, reader));

/** @param {Piece} piece @param {Reader} reader @returns {any} */
function plainly(piece, reader) {
  const { me, origins, showProfile, isForReader } = reader;
  const { kind, text, url, host, label } = piece;
  switch (kind) {
    case 'sign': return h('span', text[0] === '#' ? { ...SIGN, class: 'sign hashes' } : SIGN, text);
    case 'code': return h('code', { translate: false }, text);
    case 'link': {
      const href = url ?? text.replace(/^(?=www\.)/i, 'https://');
      const place = placeInChat(href, origins);
      const link = h('a', { href: place || href, title: url, 'data-url': url, ...(!url && { translate: false }), ...(!place && { target: '_blank', rel: 'noreferrer' }) }, label?.map((one) => pieceOf(one, reader)) ?? text);
      // As a text node, the host would be copied into the link's markup.
      return host ? [link, h('bdi', { class: 'host', dir: 'ltr', 'data-host': host })] : link;
    }
    case 'room': return h('a', { class: 'room', href: `#/${text.slice(1)}`, translate: false }, text);
    case 'mention': {
      const name = nameIn(text);
      const onClick = showProfile && !EVERYBODY.includes(name) ? () => showProfile(name) : undefined;
      return h(onClick ? 'button' : 'span', { class: `mention${name === me ? ' me' : ''}${isForReader?.(piece) ? ' for-reader' : ''}`, onClick, translate: false }, text);
    }
    default: return text;
  }
}
