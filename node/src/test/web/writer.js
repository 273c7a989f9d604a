/**
 * Somebody who writes from left to right with the formatting buttons. The intended message comes first, and then the
 * steps. `writer.test.js` takes them in a stand-in for the input, and `BrowserComposerIT` in Chromium.
 */

const WORDS = [
  'doors',
  'close',
  'well-known',
  'größe',
  'it’s',
  'done.',
  'why?',
  'Note:',
  'a_b',
  '3.5',
  'yes,',
  '(soon)',
];
const LOOKS = { bold: 'Bold', italic: 'Italic', struck: 'Strikethrough' };
const BUTTONS = { item: 'List', quote: 'Quote' };
const ADDRESSES = {
  'example.org/plan': 'https://example.org/plan',
  ' https://example.org/_a_ ': 'https://example.org/_a_',
  'example.org/a (1)': 'https://example.org/a%20%281%29',
  'ann@example.org': 'mailto:ann@example.org',
};

/** Returns the steps, and the lines that readers must get. A word is followed by its formats. */
export function writing(seed) {
  let state = (seed * 7919) % 2147483647;
  const below = (limit) => (state = (state * 48271) % 2147483647) % limit;
  const any = (all) => all[below(all.length)];
  const some = (most, make) => Array.from({ length: 1 + below(most) }, make);
  const shuffled = (all) =>
    all
      .flatMap((one) => [[below(100), one]])
      .sort(([a], [b]) => a - b)
      .map(([, one]) => one);

  const message = some(4, () => ({
    kind: any(['plain', 'plain', 'item', 'item', 'quote', 'block']),
    words: some(5, () => ({
      text: any(WORDS),
      looks: Object.keys(LOOKS).filter(() => below(3) === 0),
      ...any([{}, {}, {}, { isCode: true }, { address: any(Object.keys(ADDRESSES)) }]),
    })),
  }));

  const steps = [];
  const step = (...parts) => steps.push(parts);
  let open = [];

  function write(text) {
    step(below(4) ? 'type' : 'paste', text);
    if (below(5)) return;
    step('type', ' x');
    step('key', 'Backspace');
    step('key', 'Backspace');
  }

  /** Ends the formats that the next word lacks, before or after the space. */
  function space(looks) {
    const ending = shuffled(open.filter((look) => !looks.includes(look)));
    const isEarly = below(2);
    if (isEarly) step('type', ' ');
    if (below(4)) {
      for (const look of ending) step('press', LOOKS[look]);
      open = open.filter((look) => looks.includes(look));
    } else {
      step(...any([['key', 'End'], ['reload']]));
      open = [];
    }
    if (!isEarly) step('type', ' ');
  }

  function word({ text, looks, isCode, address }) {
    const isLate = !open.length && !isCode && !address && below(4) === 0;
    if (isLate) {
      write(text);
      step('select', text.length);
    }
    for (const look of shuffled(looks.filter((one) => !open.includes(one)))) step('press', LOOKS[look]);
    open = isLate ? [] : looks;
    if (isLate) step('key', 'End');
    else if (address && below(2)) step('link', address, text);
    else if (address) {
      write(text);
      step('select', text.length);
      step('link', address);
    } else if (isCode) {
      step('press', 'Code');
      write(text);
      step('press', 'Code');
    } else write(text);
  }

  message.forEach(({ kind, words }, at) => {
    const before = message[at - 1]?.kind;
    if (before && before !== 'block') step('key', 'Shift+Enter');
    if (before === 'item' && kind !== 'item') step('key', 'Shift+Enter');
    open = [];
    if (kind === 'block') {
      step('press', 'Code');
      write(words.map(({ text }) => text).join(' '));
      step('press', 'Code');
      return;
    }
    // On an empty line, Code begins a block.
    words[0].isCode = false;
    const button = !(kind === 'item' && before === 'item') && BUTTONS[kind];
    const isLate = below(3) === 0;
    if (button && !isLate) step('press', button);
    words.forEach((one, index) => {
      if (index) space(one.looks);
      word(one);
    });
    // Phones add a space to each word.
    if (below(2)) step('type', ' ');
    if (button && isLate) step('press', button);
  });
  // The writer changes their mind.
  if (below(3) === 0) {
    if (message.at(-1).kind !== 'block') step('key', 'Shift+Enter');
    step('press', any([...Object.values(LOOKS), 'List', 'Quote', 'Code']));
  }

  const intended = ({ text, looks, isCode, address }) =>
    [text, ...looks, isCode && 'code', ADDRESSES[address]].filter(Boolean).join('|');
  const lines = message.map(({ kind, words }) => [
    kind,
    ...words.map((one) => (kind === 'block' ? `${one.text}|code` : intended(one))),
  ]);
  return { steps, lines };
}
