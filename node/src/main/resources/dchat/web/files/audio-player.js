// @ts-check
/** The controls of an audio file in its message. Without a file, they follow whatever is playing, for the sidebar. */

import { clean } from '../messages/text.js';
import { iconButton } from '../page/icons.js';
import { Component, h } from '../preact.js';
import { durationWords } from './duration.js';
import { playback } from './playback.js';

/** @extends {Component<{file?: import('./files.js').SharedFile, size?: string, actions: any}>} */
export class AudioPlayer extends Component {
  changed = () => this.setState({});

  componentDidMount() {
    playback.addEventListener('change', this.changed);
  }

  componentWillUnmount() {
    playback.removeEventListener('change', this.changed);
    // The sidebar's player lasts as long as the session.
    if (!this.props.file) playback.stop();
  }

  render() {
    const { file = playback.file, size, actions } = this.props;
    if (!file) return null;
    const current = file.id === playback.file?.id ? playback : null;
    const { currentTime = 0, duration = NaN } = current?.audio ?? {};
    const seeks = Number.isFinite(duration);
    const time = [currentTime, duration].filter(Number.isFinite).map(durationWords).join(' / ');
    const name = clean(file.name);
    const verb = current?.isPlaying() ? 'Pause' : 'Play';
    const slider = h('input', {
      type: 'range',
      'aria-label': 'Position',
      'aria-valuetext': time,
      disabled: !seeks,
      max: seeks ? Math.ceil(duration) : 1,
      value: seeks ? currentTime : 0,
      onInput: (/** @type {any} */ { target }) => (playback.element().currentTime = target.value),
    });
    return h(
      'div',
      // The timeline is a live region, which would announce every second.
      { class: 'audio', role: 'group', 'aria-label': name, 'aria-live': 'off' },
      iconButton(verb.toLowerCase(), verb, () => playback.toggle(file, actions), { class: 'main' }),
      h('b', { title: name }, name),
      h(
        'small',
        null,
        current?.loading ? `${Math.round((100 * current.received) / file.size)}%` : current ? time : size,
      ),
      current?.problem ? h('small', { role: 'alert' }, current.problem) : slider,
      this.props.file
        ? iconButton('download', 'Save', () => actions.save(file))
        : iconButton('close', 'Stop', () => playback.stop()),
    );
  }
}
