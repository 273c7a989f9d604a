// @ts-check
/**
 * Says in a form what its action against an account would stop.
 *
 * @typedef {{name: string, action: string, room?: string}} Intent
 * @typedef {{actions: any, intent: (given: any) => Intent | false}} Props   intent: false unless the form names an account
 */

import { Component, createRef, h } from '../preact.js';
import { api } from '../api/calls.js';
import { ignoreHeldEnter } from '../page/forms.js';

const UNKNOWN = 'No server could say what this stops.';

/**
 * Holds back its form until the warnings for the form's present values have been shown.
 *
 * @extends {Component<Props, {warnings: string[], isHeld: boolean}>}
 */
class Consequences extends Component {
  state = { warnings: /** @type {string[]} */ ([]), isHeld: false };
  place = createRef();
  /** The path of the preview that is shown. */
  shown = '';
  /** Only the newest request counts. */
  requests = 0;

  /** @returns {HTMLFormElement | undefined} */
  get form() {
    return this.place.current?.closest('form');
  }

  /** The preview for the form's present values, if it needs one. */
  get call() {
    const intent = this.form && this.props.intent(Object.fromEntries(new FormData(this.form)));
    return intent ? api.accountPreview(intent.name, { action: intent.action, room: intent.room }) : undefined;
  }

  componentDidMount() {
    this.form?.addEventListener('submit', this.hold, true);
    this.form?.addEventListener('input', this.dropIfOutdated);
    this.form?.addEventListener('keydown', ignoreHeldEnter);
    this.check(false);
  }

  dropIfOutdated = () => {
    if (this.call?.path === this.shown) return;
    this.shown = '';
    this.setState({ warnings: [] });
  };

  hold = (/** @type {Event} */ event) => {
    if (!this.call || this.call.path === this.shown) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    this.check(true);
  };

  /** @param {boolean} isHeld whether the form was submitted */
  async check(isHeld) {
    const { call } = this;
    if (!call) return;
    const request = ++this.requests;
    const outcome = await this.props.actions.ask(call);
    if (request !== this.requests || call.path !== this.call?.path) return;
    // After a refusal, the action itself gives the better error.
    const warnings = outcome.passing ? [UNKNOWN] : (outcome.data?.warnings ?? []);
    this.shown = call.path;
    this.setState({ warnings, isHeld });
    if (isHeld && !warnings.length) this.form?.requestSubmit();
  }

  render() {
    const { warnings, isHeld } = this.state;
    return h(
      'div',
      { class: 'consequences', role: 'alert', ref: this.place, hidden: !warnings.length },
      warnings.map((words) => h('p', { key: words }, words)),
      isHeld && h('p', null, h('b', null, 'Nothing has changed yet. Confirm again to continue.')),
    );
  }
}

/** @param {Props['actions']} actions @param {Props['intent']} intent */
export const consequences = (actions, intent) => h(Consequences, { actions, intent });
