// @ts-check
/** The button that sends a test notification, and the test's result. */

import { Component, h } from '../preact.js';
import { caveats } from './push-check.js';

/**
 * @typedef {{model: import('../state/model.js').Model, actions: import('../app/actions.js').Actions}} Props
 * @extends {Component<Props, {report?: import('./push-check.js').Report}>}
 */
export class PushCheck extends Component {
  running = new AbortController();

  componentWillUnmount() {
    this.running.abort();
  }

  start = () => {
    // Disabling the button instead would take its focus away.
    if (this.state.report?.state === 'sending') return;
    this.running.abort();
    this.running = new AbortController();
    // The test reports the same problem again if it still exists.
    this.props.actions.set({ problem: '' });
    this.props.actions.checkPush((report) => this.setState({ report }), this.running.signal);
  };

  render() {
    const { report } = this.state;
    const { reason, node } = report?.result ?? {};
    const lines = report && [
      h('p', { key: report.text, class: report.state === 'failed' ? 'problem' : '' }, report.text),
      reason && h('p', { class: 'faint', translate: false }, `${node}: `, h('bdi', null, reason)),
      caveats(this.props.model, report.result).map((text) => h('p', { key: text }, text)),
    ];
    return h(
      'div',
      null,
      h('button', { onClick: this.start }, 'Send a test notification'),
      h('div', { class: 'push-test', role: 'status' }, lines),
    );
  }
}
