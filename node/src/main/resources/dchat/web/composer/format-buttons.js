// @ts-check
/** The formatting buttons and their edits. `format-row.js` loads this script on demand. */

/** @type {any} */ (globalThis).formatButtons = (/** @type {typeof import('./format-row.js').TOOLS} */ tools) => {
  /** @typedef {(text: string, start: number, end: number) => import('./markup.js').Edit} Format */
  const { h, commandKey, afterCommand, blockAt, blocksIn, toggled, toggledBlock } = tools;
  const URL = /^(?:https?:\/\/|mailto:)\S+$/;

  /** @param {string} text @param {number} start @param {number} end */
  function trimmed(text, start, end) {
    const from = end - text.slice(start, end).trimStart().length;
    return [from, from + text.slice(from, end).trimEnd().length];
  }

  /** A selection that ends with a line break doesn't include the next line. @param {string} text @param {number} start @param {number} end */
  function wholeLines(text, start, end) {
    const last = end > start && text[end - 1] === '\n' ? end - 1 : end;
    return [text.slice(0, start).lastIndexOf('\n') + 1, `${text}\n`.indexOf('\n', last)];
  }

  /** @param {number} from @param {number} to @param {string} before @param {string} selected @param {string} after */
  function replaced(from, to, before, selected, after) {
    const start = from + before.length;
    return { from, to, text: before + selected + after, start, end: start + selected.length };
  }

  /** Returns the match that contains the selection. @param {string} text @param {RegExp} pattern @param {number} from @param {number} to */
  const around = (text, pattern, from, to) =>
    [...text.matchAll(pattern)].find(
      ({ 0: all, index }) => index <= from && to <= index + all.length && from < index + all.length && index < to,
    );

  /** Adds a sign to the selected lines, or removes it if all have it. @param {string} sign @param {RegExp} pattern of what precedes the sign, and the sign @returns {Format} */
  const prefixed = (sign, pattern) => (text, start, end) => {
    const [from, to] = afterCommand(text, .../** @type {[number, number]} */ (wholeLines(text, start, end)));
    const blocks = blocksIn(text);
    let next = from;
    const lines = text
      .slice(from, to)
      .split('\n')
      .map((line, _, all) => {
        const at = next;
        next += line.length + 1;
        const isCode = blocks.some((block) => block.from <= at && at < block.to);
        return { line, counts: !isCode && (all.length === 1 || Boolean(line.trim())) };
      });
    const removes = lines.every(({ line, counts }) => !counts || line.match(pattern)?.[2]);
    const change = (/** @type {string} */ line) =>
      line.replace(pattern, (_, lead, own) => lead + (removes ? '' : (own ?? sign)));
    const written = lines.map(({ line, counts }) => (counts ? change(line) : line)).join('\n');
    const edit = replaced(from, to, '', written, '');
    const cursor = Math.max(from, start + written.length - (to - from));
    return start === end ? { ...edit, start: cursor, end: cursor } : edit;
  };

  /** Selects the part of the link that is still to be written. @type {Format} */
  function link(text, start, end) {
    const found = around(text, /\[([^[\]\n]*)\]\((?:[^\s()]|\([^\s()]*\))*\)/g, start, end);
    if (found) return replaced(found.index, found.index + found[0].length, '', found[1], '');
    const [first, last] = afterCommand(text, start, end);
    const [from, next] = trimmed(text, first, last);
    // A link's text has one line, and no square brackets.
    const words = text
      .slice(from, next)
      .split(/[\n[\]]/)[0]
      .trimEnd();
    const to = from + words.length;
    if (!words || URL.test(words)) return replaced(from, to, '[', words, `](${words || 'https://'})`);
    return replaced(from, to, `[${words}](`, 'https://', ')');
  }

  /** Words in a line get backticks, and anything else becomes a block. @type {Format} */
  function code(text, start, end) {
    if (blocksIn(text).some(({ from, to }) => from < end && start < to)) return toggledBlock(text, start, end);
    const found = around(text, /`([^`\n]+)`/g, start, end);
    if (found) return replaced(found.index, found.index + found[0].length, '', found[1], '');
    const [first, last] = afterCommand(text, start, end);
    const [from, to] = trimmed(text, first, last);
    if (from === to) return toggledBlock(text, first, last);
    if (!/[\n`]/.test(text.slice(from, to))) return replaced(from, to, '`', text.slice(from, to), '`');
    const [top, bottom] = wholeLines(text, from, to);
    return toggledBlock(text, top, bottom);
  }

  /** Adds the scheme that people don't type. Without a URL, only the words are left. @param {string} text */
  const withLinksFinished = (text) =>
    text.replace(/`[^`\n]+`|\[([^[\]\n]*)\]\(((?:[^\s()]|\([^\s()]*\))*) ?\)/g, (all, words, url, at) => {
      if (url === undefined || blockAt(text, at)) return all;
      if (!url || url === 'https://') return words;
      if (/^[^@/:]+@[^@/:]+$/.test(url)) return `[${words}](mailto:${url})`;
      return /^[^/:]+[./]\w|^[\w-]+:\d/.test(url) ? `[${words}](https://${url})` : all;
    });

  /** A dash makes a list only with a second item, so a single one gets a real bullet. @param {string} draft */
  function withListsFinished(draft) {
    const text = draft.replace(/^- $/gm, (all, at) => (blockAt(draft, at) ? all : ''));
    const isItem = (/** @type {string} */ line) => /^\s*(?:[-*]|\d+\.) /.test(line);
    return text.replace(/^- /gm, (sign, at) => {
      const neighbours = [text.slice(0, at).split('\n').reverse(), text.slice(at).split('\n').slice(1)];
      const hasOthers = neighbours.some((lines) => isItem(lines.find((one) => isItem(one) || /^\S/.test(one)) ?? ''));
      return hasOthers || blockAt(text, at) ? sign : '• ';
    });
  }

  /** These repair a message when it is sent, but only if their button was pressed for it. @type {Record<string, (text: string) => string>} */
  const FINISHERS = { Link: withLinksFinished, List: withListsFinished };

  /** Each format has a label, the key of its shortcut, an edit and an icon. @type {[string, string, Format, string][]} */
  const FORMATS = [
    ['Bold', 'B', (...at) => toggled(...at, '**'), 'M6 4h4.500a3 3 0 0 1 0 6H6zM6 10h5.500a3 3 0 0 1 0 6H6z'],
    ['Italic', 'I', (...at) => toggled(...at, '_'), 'M9 4h6M5 16h6M12 4l-4 12'],
    [
      'Strikethrough',
      '',
      (...at) => toggled(...at, '~~'),
      'M3 10h14M13.500 6C12 2.500 4 4 7 8M6 14c2 3.500 9 2.500 7.500-2',
    ],
    [
      'Link',
      '',
      link,
      'M8 12l4-4M9 6l1.500-1.500a3.500 3.500 0 0 1 5 5L14 11M11 14l-1.500 1.500a3.500 3.500 0 0 1-5-5L6 9',
    ],
    ['List', '', prefixed('- ', /^((?:> )?[ \t]*)((?:[-*]|\d+\.) )?/), 'M4 5h.1M4 10h.1M4 15h.1M8 5h8M8 10h8M8 15h8'],
    ['Quote', '', prefixed('> ', /^()(> )?/), 'M4 4v12M8 6h8M8 10h8M8 14h5'],
    ['Code', '', code, 'M7 6l-4 4l4 4M13 6l4 4l-4 4'],
  ];

  /** @param {import('./composer.js').Composer} composer */
  function view(composer) {
    /** @param {string} label @param {Format} format */
    function apply(label, format) {
      const { input } = composer;
      if (!input) return;
      input.focus();
      if (FINISHERS[label]) composer.finishers.add(FINISHERS[label]);
      composer.edit(input, format(input.value, input.selectionStart, input.selectionEnd));
    }
    /** @param {KeyboardEvent & {target: HTMLElement}} event */
    function onKeyDown(event) {
      const { previousElementSibling, nextElementSibling } = event.target;
      const next = { ArrowLeft: previousElementSibling, ArrowRight: nextElementSibling, Escape: composer.input }[
        event.key
      ];
      if (next === undefined) return;
      event.stopPropagation();
      /** @type {HTMLElement | null} */ (next)?.focus();
    }
    const buttons = FORMATS.map(([label, key, format, path]) =>
      h(
        'button',
        {
          class: 'quiet',
          title: key ? `${label} (${commandKey()} ${key})` : label,
          'aria-label': label,
          onClick: () => apply(label, format),
        },
        h('svg', { viewBox: '0 0 20 20', class: 'icon', 'aria-hidden': 'true' }, h('path', { d: path })),
      ),
    );
    // If the input lost the focus, a phone would close its keyboard and drop the selection.
    const onMouseDown = (/** @type {Event} */ event) => event.preventDefault();
    return h('div', { class: 'formats', role: 'toolbar', 'aria-label': 'Formats', onMouseDown, onKeyDown }, buttons);
  }

  return { FORMATS, FINISHERS, view };
};
