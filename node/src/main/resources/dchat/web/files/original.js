// @ts-check
/** @typedef {{file: import('./files.js').SharedFile, actions: Actions, autoplay: boolean}} Props */

import { Component, h } from '../preact.js';
import { clean } from '../messages/text.js';
import { backdropOf, playableType } from './formats.js';
import { Source } from './source.js';
/** @import { Actions } from '../app/actions.js' */

/** A picture or video in the viewer, with its preview until it has arrived. @extends {Component<Props>} */
export class Original extends Component {
  state = { unsupported: false, soundOnly: false };
  /** @type {Source} */ preview = new Source(this);
  /** @type {Source} */ original = new Source(this);
  load = () => this.original.load({ distance: () => -1 });

  componentDidMount() {
    if (this.props.file.preview) this.preview.load({ preview: true, distance: () => -2 });
    this.load();
  }

  componentWillUnmount() {
    this.preview.drop();
    this.original.drop();
  }

  /** With an unknown video codec, browsers play the sound and report no error. @param {{target: any}} event */
  opened = ({ target }) => {
    this.setState({ soundOnly: target.videoWidth === 0 });
    if (this.props.autoplay) target.focus();
  };

  content() {
    const { file, autoplay } = this.props;
    const src = this.state.unsupported ? '' : this.original.url;
    const poster = this.preview.url || undefined;
    const onError = () => (src ? this.setState({ unsupported: true }) : this.preview.drop());
    if (!src || !playableType(file))
      return (
        (src || poster) && h('img', { src: src || poster, alt: clean(file.name), class: backdropOf(file), onError })
      );
    const player = { src, poster, autoplay, controls: true, playsInline: true, onError, onLoadedMetadata: this.opened };
    return h('video', player);
  }

  status() {
    const { file, actions } = this.props;
    const { loading, failed, percent } = this.original;
    /** @param {string} text @param {string} label @param {() => void} onClick */
    const problem = (text, label, onClick) => h('p', { role: 'alert' }, text, h('button', { onClick }, label));
    const save = () => actions.save(file);
    if (loading) return h('progress', { max: 100, value: percent, 'aria-label': 'Downloaded' });
    if (failed) return problem('This file couldn’t be loaded.', 'Try again', this.load);
    if (this.state.unsupported) return problem('This browser can’t open this file.', 'Download', save);
    return this.state.soundOnly && problem('This browser can only play the sound.', 'Download', save);
  }

  render() {
    return [this.content(), this.status()];
  }
}
