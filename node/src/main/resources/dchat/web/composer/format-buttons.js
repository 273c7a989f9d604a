// @ts-check
/** The formatting buttons, their edits and the preview. `format-row.js` loads this script on demand. */

/** @type {any} */ (globalThis).formatButtons = (/** @type {typeof import('./format-row.js').TOOLS} */ tools) => {
  /** @typedef {(text: string, start: number, end: number) => import('./markup.js').Edit} Format */
  /** @typedef {{composer: import('./composer.js').Composer, text: string}} Props */
  const { Component, h, commandKey, content, everybody, isTooLong, isTouch } = tools.page;
  const { afterCommand, blockAt, blocksIn, toggledBlock, widened } = tools.markup;
  const { ITEM, applied, edit: inserted, formatEnded, lineBefore, openAt, switched } = tools.cursor;
  const { linesOf, wordsOf } = tools.parser;

  const LINK = /\[([^[\]\n]*)\]\((?:https?:\/\/|mailto:)(?:[^\s()]|\([^\s()]*\))*\)/g;
  const CODE = /`([^`\n]+)`/g;
  /** The parser's limit for the text of a link. */
  const MAX_LABEL = 200;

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

  /** Adds a sign to the selected lines, or removes it if all have it. @param {string} sign @param {RegExp} pattern of what precedes the sign, and this or a similar sign @returns {Format} */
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
    const removes = lines.every(({ line, counts }) => !counts || /^\D/.test(line.match(pattern)?.[2] ?? ''));
    const change = (/** @type {string} */ line) => line.replace(pattern, (_, lead) => lead + (removes ? '' : sign));
    const written = lines.map(({ line, counts }) => (counts ? change(line) : line)).join('\n');
    // The sign must not become part of a command's first word.
    const edit = replaced(from, to, /\S/.test(text[from - 1] ?? '') ? ' ' : '', written, '');
    const cursor = Math.max(from, start + edit.text.length - (to - from));
    return start === end ? { ...edit, start: cursor, end: cursor } : edit;
  };

  /** Begins the next item of a list, or removes an empty one. @param {string} text @param {number} at */
  function nextItem(text, at) {
    const line = lineBefore(text, at);
    const [sign, indent, bullet, number] = line.match(ITEM) ?? [];
    if (!sign || blockAt(text, at)) return undefined;
    if (line !== sign) return inserted(at, at, `\n${indent}${bullet ?? `${Number(number) + 1}.`} `);
    return /^./.test(text.slice(at)) ? undefined : inserted(at - sign.length, at, '');
  }

  /** Keeps only the writer's own sign if the item has one already. @param {string} text @param {number} at */
  function withOneSign(text, at) {
    const line = lineBefore(text, at);
    const [sign = '', indent, bullet] = line.match(ITEM) ?? [];
    const own = line.slice(sign.length);
    const isTwice = sign && (bullet ? /^[-*•] $/ : /^\d+\. $/).test(own);
    return isTwice && !blockAt(text, at) ? inserted(at - line.length, at, indent + own) : undefined;
  }

  /** Returns an address as a URL that the parser reads, or nothing if it is none. @param {string} typed */
  function urlOf(typed) {
    const address = typed.trim();
    const isMail = /^[^@/:]+@[^@/:]+$/.test(address);
    const hasScheme = /^[a-z][a-z\d+-]*:(?!\d)/i.test(address);
    const url = (hasScheme ? '' : isMail ? 'mailto:' : 'https://') + address;
    const isValid = /^(?:https?:\/\/(?!https?:)[^\s/]+(?:\/|$)|mailto:.)/i.test(url) && URL.canParse(url);
    const encoded = (/** @type {string} */ sign) => ({ '(': '%28', ')': '%29' })[sign] ?? encodeURIComponent(sign);
    return isValid ? url.replace(/[\s()`]/g, encoded) : undefined;
  }

  /** @param {string} text */
  const shownOf = (text) => linesOf(text).map(({ sign, pieces }) => sign + wordsOf(pieces));

  /** Returns the words that can become a link. They include each format that they cut. @param {string} text @param {number} start @param {number} end */
  function labelAt(text, start, end) {
    const [first, last] = afterCommand(text, start, end);
    const lead = text.slice(first, last).match(/^\s*(?:(?:[-*•>]|\d+\.) +)*/)?.[0].length ?? 0;
    // A link's text has one line, and no square brackets.
    const [words] = text.slice(first + lead, Math.min(last, first + lead + MAX_LABEL)).split(/[\n[\]]/);
    const selected = [first + lead, first + lead + words.trimEnd().length];
    const isWhole = (/** @type {number[]} */ [from, to]) =>
      `${shownOf(applied(text, { from, to, text: `[${text.slice(from, to)}](mailto:a)` }))}` === `${shownOf(text)}`;
    if (!words || isWhole(selected)) return selected;
    return ['**', '_', '~~'].reduce(([from, to], sign) => widened(text, from, to, sign), selected);
  }

  /** Writes a whole link, and puts the cursor after it. @param {string} text @param {number} start @param {number} end @param {string} url @param {string} label for an empty selection */
  function linked(text, start, end, url, label) {
    const [from, to] = labelAt(text, start, end);
    if (from < to) return replaced(from, to, `[${text.slice(from, to)}](${url})`, '', '');
    const space = /[\p{L}\p{N}]/u.test(text[from - 1] ?? '') ? ' ' : '';
    const words = label.trim().slice(0, MAX_LABEL).replaceAll('[', '(').replaceAll(']', ')');
    return replaced(from, to, `${space}[${words}](${url})${label.endsWith(' ') ? ' ' : ''}`, '', '');
  }

  /** Leaves only the words of a link or of code. @param {RegExpExecArray} found */
  const unwrapped = (found) => replaced(found.index, found.index + found[0].length, '', found[1], '');

  /** Removes the link at the selection, and leaves code alone. Elsewhere, the writer must be asked. @param {string} text @param {number} start @param {number} end */
  function unlinked(text, start, end) {
    const found = around(text, LINK, start, end);
    if (blockAt(text, start) || (!found && start === end && around(text, CODE, start, end)))
      return replaced(start, end, '', text.slice(start, end), '');
    return found && unwrapped(found);
  }

  /** Words in a line get backticks, and anything else becomes a block. At the end of code, the cursor leaves it. @type {Format} */
  function code(text, start, end) {
    const block = blocksIn(text).find(({ from, to }) => from < end && start < to);
    if (block?.code.trim() && !block.isOpen && start === block.start + block.code.length)
      return replaced(block.to, block.to + Number(text[block.to] === '\n'), '\n', '', '');
    if (block) return toggledBlock(text, start, end);
    const ended = start === end && formatEnded(text, start, '`');
    if (ended) return ended;
    const found = around(text, CODE, start, end);
    if (found) return unwrapped(found);
    const [first, last] = afterCommand(text, start, end);
    const [from, to] = trimmed(text, first, last);
    const [top, bottom] = wholeLines(text, from, to);
    if (!text.slice(top, bottom).trim()) return toggledBlock(text, first, last);
    // Three backticks in a row would begin a block.
    if (from === to && text[from - 1] === '`') return replaced(from - 1, from, '', '', '`');
    if (!/[\n`]/.test(text.slice(from, to))) return replaced(from, to, '`', text.slice(from, to), '`');
    return toggledBlock(text, top, bottom);
  }

  /** Each format has a label, the key of its shortcut, an edit and an icon. Link asks first. @type {[string, string, (...at: Parameters<Format>) => ReturnType<Format> | undefined, string][]} */
  const FORMATS = [
    ['Bold', 'B', (...at) => switched(...at, '**'), 'M6 4h4.500a3 3 0 0 1 0 6H6zM6 10h5.500a3 3 0 0 1 0 6H6z'],
    ['Italic', 'I', (...at) => switched(...at, '_'), 'M9 4h6M5 16h6M12 4l-4 12'],
    [
      'Strikethrough',
      '',
      (...at) => switched(...at, '~~'),
      'M3 10h14M13.500 6C12 2.500 4 4 7 8M6 14c2 3.500 9 2.500 7.500-2',
    ],
    [
      'Link',
      '',
      unlinked,
      'M8 12l4-4M9 6l1.500-1.500a3.500 3.500 0 0 1 5 5L14 11M11 14l-1.500 1.500a3.500 3.500 0 0 1-5-5L6 9',
    ],
    ['List', '', prefixed('• ', /^((?:> )?[ \t]*)((?:[-*•]|\d+\.) )?/), 'M4 5h.1M4 10h.1M4 15h.1M8 5h8M8 10h8M8 15h8'],
    ['Quote', '', prefixed('> ', /^()(> )?/), 'M4 4v12M8 6h8M8 10h8M8 14h5'],
    ['Code', '', code, 'M7 6l-4 4l4 4M13 6l4 4l-4 4'],
  ];

  /** The labels of the buttons, by sign and by look. @type {Record<string, string>} */
  const LABELS = {
    '**': 'Bold',
    _: 'Italic',
    '~~': 'Strikethrough',
    '`': 'Code',
    bold: 'Bold',
    italic: 'Italic',
    struck: 'Strikethrough',
    code: 'Code',
  };

  /** Returns the labels of the formats that are on at a selection. @param {string} text @param {number} start @param {number} end */
  function pressedAt(text, start, end) {
    if (blockAt(text, start)) return ['Code'];
    const [top, bottom] = wholeLines(text, start, start);
    const [{ sign, pieces }] = linesOf(text.slice(top, bottom));
    let next = top + sign.length;
    const piece = pieces.find((one) => (next += one.text.length) > start);
    const open = (start === end && openAt(text, start)?.spans.map((span) => span.sign)) || [];
    return [
      ...[...open, ...(piece && piece.kind !== 'sign' ? [piece.kind, ...piece.looks] : [])].map((one) => LABELS[one]),
      around(text, LINK, start, end) && 'Link',
      /^(?:> )?\s*[-*•] /.test(text.slice(top, bottom)) && 'List',
      text.startsWith('> ', top) && 'Quote',
    ];
  }

  /** Shows the message as readers will see it. @param {Props} props */
  function preview({ composer, text }) {
    const { model } = composer.props;
    const message = !isTooLong(text) && composer.meaningOf(composer.ready(text));
    if (!message || !('text' in message) || !message.text) return null;
    const mentions = everybody(model).map(({ name }) => name.toLowerCase());
    // What was typed last is in view.
    const ref = (/** @type {Element | null} */ box) => {
      const { input } = composer;
      if (box && input)
        queueMicrotask(
          () => (box.scrollTop = (box.scrollHeight * input.selectionEnd) / input.value.length - box.clientHeight / 2),
        );
    };
    return h(
      'div',
      { class: 'what draft', role: 'region', 'aria-label': 'Preview', tabIndex: 0, ref },
      content({ id: 'draft', text: message.text, mentions }, model, true),
    );
  }

  /** @extends {Component<Props, {stop?: number, words?: string}>} words: those of the link that is being asked for */
  class FormatRow extends Component {
    /** @param {(...at: Parameters<Format>) => ReturnType<Format> | undefined} format */
    apply(format) {
      const { composer } = this.props;
      const { input } = composer;
      if (!input) return;
      input.focus();
      composer.followCursor(true);
      // Signs mean nothing inside code.
      if (format !== code) composer.editAtCursor((text, at) => formatEnded(text, at, '`'));
      const { value, selectionStart: start, selectionEnd: end } = input;
      const edit = format(value, start, end);
      if (edit) return composer.mark(input, edit);
      const words = value.slice(...labelAt(value, start, end));
      this.setState({ words }, () => input.parentElement?.querySelector('form')?.querySelector('input')?.focus());
    }

    /** @param {string} words */
    linkForm(words) {
      const { composer } = this.props;
      const close = () => {
        composer.input?.focus();
        this.setState({ words: undefined });
      };
      /** @param {any} event */
      const onSubmit = (event) => {
        event.preventDefault();
        const { address, label } = event.currentTarget.elements;
        const url = urlOf(address.value);
        address.setCustomValidity(url ? '' : 'Enter a web address such as example.org/plan, or an e-mail address.');
        if (!url) return address.reportValidity();
        close();
        this.apply((...at) => linked(...at, url, label?.value.trim() ? label.value : address.value));
      };
      /** @param {KeyboardEvent} event */
      const onKeyDown = (event) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        close();
      };
      /** @param {string} name @param {string} title @param {object} more */
      const field = (name, title, more) =>
        h('input', { name, placeholder: title, 'aria-label': title, autocomplete: 'off', ...more });
      return h(
        'form',
        { class: 'formats linking', 'aria-label': 'New link', onSubmit, onKeyDown },
        !words && field('label', 'Text', { maxLength: MAX_LABEL }),
        field('address', 'Address', {
          required: true,
          inputMode: 'url',
          autocapitalize: 'off',
          defaultValue: /^\S+\.\p{L}{2}\S*$/u.test(words) ? words : '',
          onInput: (/** @type {any} */ { target }) => target.setCustomValidity(''),
        }),
        h('button', { class: 'main' }, 'Add link'),
        h('button', { type: 'button', onClick: close }, 'Cancel'),
      );
    }

    /** The row is one Tab stop, and the arrows move inside it. @param {KeyboardEvent & {currentTarget: HTMLElement}} event */
    key(event) {
      const { input } = this.props.composer;
      const row = [...event.currentTarget.children];
      const [stop, last] = [row.indexOf(/** @type {Element} */ (event.target)), row.length - 1];
      const next = {
        Tab: event.shiftKey && input?.closest('.pane')?.querySelector('.lines'),
        ArrowLeft: row[stop ? stop - 1 : last],
        ArrowRight: row[stop < last ? stop + 1 : 0],
        Home: row[0],
        End: row[last],
        Escape: input,
      }[event.key];
      if (!next) return;
      event.preventDefault();
      event.stopPropagation();
      /** @type {HTMLElement} */ (next).focus({ preventScroll: true });
    }

    /** @param {Props} props @param {{stop?: number, words?: string}} state */
    render(props, { stop = 0, words }) {
      const { value = '', selectionStart: start = 0, selectionEnd: end = 0 } = props.composer.input ?? {};
      const pressed = isTooLong(value) ? [] : pressedAt(value, start, end);
      const buttons = FORMATS.map(([label, key, format, path], index) =>
        h(
          'button',
          {
            class: 'quiet',
            title: key ? `${label} (${commandKey()} ${key})` : label,
            'aria-label': label,
            'aria-pressed': String(pressed.includes(label)),
            tabIndex: index === stop ? 0 : -1,
            onFocus: () => this.setState({ stop: index }),
            onClick: () => this.apply(format),
          },
          h('svg', { viewBox: '0 0 20 20', class: 'icon', 'aria-hidden': 'true' }, h('path', { d: path })),
        ),
      );
      // If the input lost the focus, a phone would close its keyboard and drop the selection.
      const onMouseDown = (/** @type {Event} */ event) => event.preventDefault();
      const onKeyDown = (/** @type {any} */ event) => this.key(event);
      return [
        preview(props),
        !isTouch() &&
          nextItem(value, start) &&
          h('p', { class: 'about', role: 'status' }, `Enter adds an item. ${commandKey()} Enter sends.`),
        words === undefined
          ? h('div', { class: 'formats', role: 'toolbar', 'aria-label': 'Formats', onMouseDown, onKeyDown }, buttons)
          : this.linkForm(words),
      ];
    }
  }

  return { FORMATS, FormatRow, linked, nextItem, pressedAt, urlOf, withOneSign };
};
