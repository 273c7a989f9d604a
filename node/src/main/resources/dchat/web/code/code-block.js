// @ts-check
/**
 * A code block in a message. Its buttons have no text nodes, which would be copied with a selection.
 *
 * @typedef {{code: string, language: string, children?: any}} Props
 */

import { copied } from '../page/input.js';
import { Component, createRef, h } from '../preact.js';
import { Code, wrapsWell } from './code.js';
import { languageOf } from './languages.js';

/** @extends {Component<Props, {wraps?: boolean, outcome?: string, columns?: number}>} */
export class CodeBlock extends Component {
  box = createRef();
  /** Measuring the unwrapped text would move the timeline. A character of a monospaced font is about 0.6 em wide. */
  observer = new ResizeObserver(([{ target, contentRect }]) => {
    const em = parseFloat(getComputedStyle(target.querySelector('pre') ?? target).fontSize);
    this.setState({ columns: (contentRect.width / em - 2) / 0.61 });
  });

  componentDidMount() {
    this.observer.observe(this.box.current);
  }

  componentWillUnmount() {
    this.observer.disconnect();
  }

  async copy() {
    this.setState({ outcome: (await copied(this.props.code)) ? 'Copied' : 'Can’t copy' });
    setTimeout(() => this.setState({ outcome: undefined }), 2000);
  }

  /** @param {Props} props */
  render({ code, language, children }) {
    const { wraps = wrapsWell(code), outcome = 'Copy', columns = Infinity } = this.state;
    const buttons = [
      h('button', { 'aria-label': outcome, onClick: () => this.copy() }),
      code.split('\n').some((line) => line.replace(/\t/g, '    ').replace(/[\u2e80-\ud7ff]/g, '  ').length > columns) &&
        h('button', { 'aria-label': wraps ? 'Unwrap' : 'Wrap', onClick: () => this.setState({ wraps: !wraps }) }),
    ];
    const shown = h(Code, { key: `${language} ${code}`, code, language: languageOf(language), wraps }, children);
    const bar = h('div', { 'data-language': language }, buttons);
    return h('div', { class: 'code-block', dir: 'ltr', ref: this.box }, bar, shown);
  }
}
