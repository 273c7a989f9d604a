// @ts-check
/**
 * A code block in a message. Its buttons have no text nodes, which would be copied with a selection.
 *
 * @typedef {{code: string, language: string, children?: any}} Props
 */

import { copied } from '../page/input.js';
import { Component, h } from '../preact.js';
import { Code, wrapsWell } from './code.js';
import { languageOf } from './languages.js';

/** @extends {Component<Props, {wraps?: boolean, outcome?: string}>} */
export class CodeBlock extends Component {
  async copy() {
    this.setState({ outcome: (await copied(this.props.code)) ? 'Copied' : 'Can’t copy' });
    setTimeout(() => this.setState({ outcome: undefined }), 2000);
  }

  /** @param {Props} props */
  render({ code, language, children }) {
    const { wraps = wrapsWell(code), outcome = 'Copy' } = this.state;
    const buttons = [
      h('button', { 'aria-label': outcome, onClick: () => this.copy() }),
      /.{25}/.test(code) &&
        h('button', {
          class: /.{81}/.test(code.replaceAll('\t', ' '.repeat(8))) ? '' : 'if-narrow',
          'aria-label': wraps ? 'Unwrap' : 'Wrap',
          onClick: () => this.setState({ wraps: !wraps }),
        }),
    ];
    const shown = h(Code, { key: `${language} ${code}`, code, language: languageOf(language), wraps }, children);
    return h('div', { class: 'code-block', dir: 'ltr' }, h('div', { 'data-language': language }, buttons), shown);
  }
}
