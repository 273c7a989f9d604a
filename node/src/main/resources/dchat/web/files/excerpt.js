// @ts-check
/**
 * The beginning of a text file, such as a log that was too long for a message.
 *
 * @import { SharedFile } from './files.js'
 * @typedef {{file: SharedFile, actions: any}} Props
 */

import { Component, h } from '../preact.js';
import { clean } from '../messages/text.js';

/** The whole file is downloaded, without being asked for. */
const MAX_SIZE = 512 * 1024;
const MAX_SHOWN = 32 * 1024;

/** @param {SharedFile} file */
export const hasExcerpt = ({ name, size }) => /\.(txt|log)$/i.test(name) && size <= MAX_SIZE;

/** Its height is fixed, so that nothing moves when the text arrives. @extends {Component<Props, {text: string, open: boolean}>} */
export class Excerpt extends Component {
  state = { text: '', open: false };
  /** @type {HTMLElement | null} */ box = null;
  loading = new AbortController();
  observer = new IntersectionObserver((seen) => seen.some((entry) => entry.isIntersecting) && this.load());

  componentDidMount() {
    if (this.box) this.observer.observe(this.box);
  }

  componentWillUnmount() {
    this.loading.abort();
    this.observer.disconnect();
  }

  async load() {
    this.observer.disconnect();
    const { signal } = this.loading;
    /** @type {Blob | null} */ const content = await this.props.actions.content(this.props.file, { signal });
    if (!content) return this.setState({ text: 'This file can’t be shown.' });
    const bytes = new Uint8Array(await content.slice(0, MAX_SHOWN).arrayBuffer());
    // PowerShell writes UTF-16. As a stream, a character that was cut in two is left out.
    const text = new TextDecoder(bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : 'utf-8').decode(bytes, {
      stream: true,
    });
    this.setState({ text: clean(text) + (content.size > MAX_SHOWN ? '\n… Save the file to read the rest.' : '') });
  }

  /** @param {Props} props @param {{text: string, open: boolean}} state */
  render({ file }, { text, open }) {
    const ref = (/** @type {HTMLElement | null} */ box) => void (this.box = box);
    return h(
      'div',
      { class: open ? 'excerpt open' : 'excerpt' },
      h('pre', { ref, tabIndex: 0, role: 'group', 'aria-label': clean(file.name) }, text),
      h(
        'button',
        { class: 'fold', 'aria-expanded': open, onClick: () => this.setState({ open: !open }) },
        open ? 'Collapse' : 'Expand',
      ),
    );
  }
}
