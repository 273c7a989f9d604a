// @ts-check
import { playableType } from './formats.js';
/** @import { Actions } from '../app/actions.js' */

/** The blob URL of a component's file. An element can't load the file's own URL, which needs the session's token. */
export class Source {
  url = '';
  percent = 0;
  failed = false;
  loading = false;
  /** It outlasts a failure that an outage has caused. @type {AbortController | undefined} */ download;

  /** @param {import('../preact.js').Component<{file: import('./files.js').SharedFile, actions: Actions}, any>} view */
  constructor(view) {
    this.view = view;
  }

  /** @param {import('./downloads.js').Options} options */
  async load(options) {
    if (this.url || this.loading) return;
    const { file, actions } = this.view.props;
    this.download?.abort();
    const { signal } = (this.download = new AbortController());
    const onProgress = (/** @type {number} */ bytes) =>
      this.show({ loading: true, failed: false, percent: (100 * bytes) / file.size });
    const onOutage = () => this.show({ loading: false, failed: true });
    onProgress(0);
    const content = await actions.content(file, { ...options, signal, onProgress, onOutage });
    if (signal.aborted) return;
    const type = (!options.preview && playableType(file)) || content?.type;
    this.show({
      loading: false,
      failed: !content,
      url: content ? URL.createObjectURL(new Blob([content], { type })) : '',
    });
  }

  /** @param {Partial<Source>} change */
  show(change) {
    Object.assign(this, change);
    this.view.setState({});
  }

  /** Cancels the download, or releases its result. @param {boolean} [failed] */
  drop(failed = false) {
    this.download?.abort();
    URL.revokeObjectURL(this.url);
    this.show({ loading: false, url: '', failed });
  }
}
