// @ts-check
/**
 * The beginning of a text file, such as a log that was too long for a message.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { SharedFile } from './files.js'
 * @typedef {{file: SharedFile, actions: Actions}} Props
 */

import { Component, createRef, h } from '../preact.js';
import { Code, wrapsWell } from '../code/code.js';
import { languageOfFile } from '../code/languages.js';
import { clean } from '../messages/text.js';

/** The whole file is downloaded, without being asked for. */
const MAX_SIZE = 512 * 1024;
const MAX_SHOWN = 32 * 1024;
const UNREADABLE = 'This file can’t be shown.';

/** @param {SharedFile} file */
export const hasExcerpt = ({ name, size }) =>
  (/\.(txt|log|csv|md|conf|ini|properties)$/i.test(name) || languageOfFile(name) !== '') && size <= MAX_SIZE;

/** Its height is fixed, so that nothing moves when the text arrives. @extends {Component<Props, {text: string, open: boolean}>} */
export class Excerpt extends Component {
  state = { text: '', open: false };
  box = createRef();
  loading = new AbortController();
  observer = new IntersectionObserver((seen) => seen.some((entry) => entry.isIntersecting) && this.load());

  componentDidMount() {
    this.observer.observe(this.box.current);
  }

  componentWillUnmount() {
    this.loading.abort();
    this.observer.disconnect();
  }

  async load() {
    this.observer.disconnect();
    const { signal } = this.loading;
    /** @type {Blob | null} */ const content = await this.props.actions.content(this.props.file, { signal });
    if (!content) return this.setState({ text: UNREADABLE });
    const bytes = new Uint8Array(await content.slice(0, MAX_SHOWN).arrayBuffer());
    // PowerShell writes UTF-16. As a stream, a character that was cut in two is left out.
    const text = new TextDecoder(bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : 'utf-8').decode(bytes, {
      stream: true,
    });
    // A .ts file may be a video.
    if (languageOfFile(this.props.file.name) && text.includes('\0')) return this.setState({ text: UNREADABLE });
    this.setState({ text: clean(text) + (content.size > MAX_SHOWN ? '\n… Save the file to read the rest.' : '') });
  }

  /** @param {Props} props @param {{text: string, open: boolean}} state */
  render({ file }, { text, open }) {
    const language = text && text !== UNREADABLE ? languageOfFile(file.name) : '';
    const wraps = open && (language === 'json' || wrapsWell(text));
    return h(
      'div',
      { class: open ? 'excerpt open' : 'excerpt', ref: this.box },
      h(Code, { key: text, code: text, language, wraps, label: clean(file.name) }),
      h(
        'button',
        { class: 'fold', 'aria-expanded': open, onClick: () => this.setState({ open: !open }) },
        open ? 'Collapse' : 'Expand',
      ),
    );
  }
}
