// @ts-check
/**
 * Shows code as plain text, and adds colours once it is on the screen.
 *
 * @typedef {{code: string, language: string, wraps: boolean, label?: string, children?: any}} Props
 */

import { scriptUrl } from '../page/scripts.js';
import { Component, createRef, h } from '../preact.js';
import { diffTokens } from './diff.js';
import { Highlighter } from './highlighter.js';

/** More elements would slow down the page, so the rest stays plain. */
const MAX_TOKENS = 4000;

const highlighter = new Highlighter(() => new Worker(scriptUrl('highlighter')));

/** Wrapping would scramble columns, and fill the screen with a minified line. @param {string} code */
export const wrapsWell = (code) => !/^.{1000}|^\w.*\S(?: {3}|\t)|--\+--/m.test(code);

/** Takes only lengths from the tokens, so a faulty grammar can't change the text. @param {string} code @param {[string, string][]} tokens */
function drawLines(code, tokens) {
  /** @type {import('../preact.js').ComponentChild[][]} */ const lines = [[]];
  let end = 0;
  for (const [{ length }, colour] of [...tokens, [code, '']]) {
    for (const [at, text] of code
      .slice(end, (end += length))
      .split('\n')
      .entries()) {
      if (at) lines.push([]);
      if (text) lines.at(-1)?.push(colour ? h('span', { 'data-token': colour }, text) : text);
    }
  }
  return code.split('\n').map((text, at) => {
    // A wrapped line continues to the right of its own indentation.
    const indent = text.match(/^\s*/)?.[0].replaceAll('\t', '    ').length;
    return [
      at > 0 && '\n',
      indent ? h('span', { class: 'indented', style: `--indent: ${indent + 2}ch` }, lines[at]) : lines[at],
    ];
  });
}

/** Its key must change with its code or language. @extends {Component<Props, {coloured: any}>} */
export class Code extends Component {
  box = createRef();

  componentDidMount() {
    const { code, language } = this.props;
    if (!language) return;
    this.observer = new IntersectionObserver((seen) => {
      this.cancel?.();
      if (!seen.at(-1)?.isIntersecting) return;
      if (language === 'diff') this.show(diffTokens(code));
      else this.cancel = highlighter.request(language, code, (tokens) => this.show(tokens));
    });
    this.observer.observe(this.box.current);
  }

  componentWillUnmount() {
    this.observer?.disconnect();
    this.cancel?.();
  }

  /** @param {[string, string][]} tokens */
  show(tokens) {
    this.observer?.disconnect();
    this.setState({ coloured: drawLines(this.props.code, tokens.slice(0, MAX_TOKENS)) });
  }

  /** @param {Props} props */
  render({ code, wraps, label, children }) {
    const attributes = {
      ref: this.box,
      class: wraps ? 'wraps' : '',
      tabIndex: 0,
      translate: false,
      ...(label && { role: 'group', 'aria-label': label }),
    };
    return h('pre', /** @type {{}} */ (attributes), this.state.coloured ?? children ?? drawLines(code, []));
  }
}
