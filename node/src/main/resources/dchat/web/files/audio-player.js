// @ts-check
/**
 * The controls of an audio file in its message. Without a file, they follow whatever is playing: in the sidebar, or as a
 * single button in a phone's header.
 */

import { clean } from '../messages/text.js';
import { iconButton } from '../page/icons.js';
import { Component, h } from '../preact.js';
import { messageWith } from '../state/forget.js';
import { durationWords } from './duration.js';
import { playback } from './playback.js';
/** @import { Actions } from '../app/actions.js' */

/** @extends {Component<{file?: import('./files.js').SharedFile, size?: string, compact?: boolean, actions: Actions}, {saved?: number}>} */
export class AudioPlayer extends Component {
  changed = () => this.setState({});

  componentDidMount() {
    playback.addEventListener('change', this.changed);
  }

  componentWillUnmount() {
    playback.removeEventListener('change', this.changed);
    // The sidebar's player lasts as long as the session.
    if (!this.props.file && !this.props.compact) playback.stop();
  }

  save = async () => {
    if (!this.props.file || this.state.saved !== undefined) return;
    this.setState({ saved: 0 });
    await this.props.actions.save(this.props.file, (/** @type {number} */ saved) => this.setState({ saved }));
    this.setState({ saved: undefined });
  };

  render() {
    const { file = playback.file, size, compact, actions } = this.props;
    if (!file) return null;
    const current = file.id === playback.file?.id ? playback : null;
    const { currentTime = 0, duration = NaN, playbackRate = 1 } = current?.audio ?? {};
    const seeks = Number.isFinite(duration);
    const time = [currentTime, duration].filter(Number.isFinite).map(durationWords).join(' / ');
    const name = clean(file.name);
    const verb = current?.isPlaying() ? 'Pause' : 'Play';
    const toggle = () => {
      if (!current) actions.set({ playing: messageWith(actions.model(), file) });
      playback.toggle(file, actions);
    };
    if (compact) return iconButton(verb.toLowerCase(), `${verb} ${name}`, toggle);
    const received = current?.loading ? current.received : this.state.saved;
    const faster = () => (playback.element().playbackRate = playbackRate < 2 ? playbackRate + 0.5 : 1);
    const speed = h(
      'button',
      { class: 'quiet speed', title: 'Speed', 'data-repeats': true, disabled: !current, onClick: faster },
      `${playbackRate}×`,
    );
    const slider = h('input', {
      type: 'range',
      'aria-label': 'Position',
      'aria-valuetext': time,
      disabled: !seeks,
      max: seeks ? Math.ceil(duration) : 1,
      value: seeks ? currentTime : 0,
      // Reaching the end would unload the file in the middle of a drag.
      onInput: (/** @type {any} */ { target }) =>
        (playback.element().currentTime = Math.min(target.value, Math.max(0, duration - 1))),
    });
    return h(
      'div',
      // The timeline is a live region, which would announce every second.
      { class: 'audio', role: 'group', 'aria-label': name, 'aria-live': 'off' },
      iconButton(verb.toLowerCase(), verb, toggle, { class: 'main' }),
      h('b', { title: name }, name),
      h('small', null, received !== undefined ? `${Math.round((100 * received) / file.size)}%` : current ? time : size),
      current?.problem ? h('small', { role: 'alert' }, current.problem) : slider,
      this.props.file
        ? [speed, iconButton('download', 'Save', this.save)]
        : iconButton('close', 'Stop', () => playback.stop()),
    );
  }
}
