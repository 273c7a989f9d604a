// @ts-check
/**
 * Sends changes, and shows how they went beside the control that made them.
 *
 * @import { Call, Child, Props } from './parts.js'
 * @import { Outcome } from '../api/client.js'
 * @typedef {(call: Call) => Promise<Outcome>} Send
 * @typedef {(send: Send) => Promise<Outcome | void>} Work
 * @typedef {{run: (work: Work) => Promise<void>, busy: boolean, problem: string}} Progress
 */

import { Component, h } from '../preact.js';
import { newId } from '../composer/outbox.js';
import { form } from '../page/forms.js';

/** Longer than an election and the restart of a node. */
const TIMEOUT = 20_000;

/**
 * Returns a function that sends calls. If the outcome of one is unknown, sending it again repeats its idempotency key,
 * so that it takes effect once.
 *
 * @param {(call: Call, options: object) => Promise<Outcome>} ask
 * @returns {Send}
 */
export function sender(ask) {
  let undecided = { request: '', key: '' };
  return async (call) => {
    const request = JSON.stringify(call);
    const key = request === undecided.request ? undecided.key : newId(Date.now());
    const outcome = await ask(call, { key, patience: TIMEOUT });
    undecided = { request: outcome.passing ? request : '', key };
    return outcome;
  };
}

/** @extends {Component<{actions: Props['actions'], show: (progress: Progress) => Child}, {busy: boolean, problem: string}>} */
class Change extends Component {
  state = { busy: false, problem: '' };
  send = sender(this.props.actions.ask);
  running = false;
  gone = false;

  componentWillUnmount() {
    this.gone = true;
  }

  run = async (/** @type {Work} */ work) => {
    if (this.running) return;
    this.running = true;
    this.setState({ busy: true, problem: '' });
    const problem = (await work(this.send))?.reason ?? '';
    this.running = false;
    this.setState({ busy: false, problem });
    // The reader has gone on meanwhile, and must still learn that it failed.
    if (this.gone && problem) this.props.actions.set({ problem });
    this.props.actions.refresh();
  };

  render() {
    return this.props.show({ run: this.run, ...this.state });
  }
}

/** @param {{actions: Props['actions']}} props @param {(progress: Progress) => Child} show */
export const changing = ({ actions }, show) => h(Change, { actions, show });

/** @param {string} problem */
export const problemOf = (problem) => problem && h('p', { class: 'problem', role: 'alert' }, problem);

/**
 * A button that makes a change at once.
 *
 * @param {Props} props
 * @param {string} label
 * @param {Work} work
 * @param {object} [attributes]
 */
export const changeButton = (props, label, work, attributes) =>
  changing(props, ({ run, busy, problem }) => [
    h('button', { type: 'button', 'aria-disabled': busy, onClick: () => run(work), ...attributes }, label),
    problemOf(problem),
  ]);

/**
 * A dialog's form. It stays open, with all that was typed, until the change is made.
 *
 * @param {Props} props
 * @param {{title: string, done: string, careful?: boolean, work: (send: Send, given: any) => Promise<Outcome>}} about
 * @param {...Child} fields
 */
export const changeForm = (props, { work, ...about }, ...fields) =>
  changing(props, ({ run, busy, problem }) => {
    const submit = (/** @type {any} */ given) =>
      run(async (send) => {
        const outcome = await work(send, given);
        if (outcome.ok) props.actions.dialog(null);
        return outcome;
      });
    return form({ ...about, busy, problem, submit }, fields);
  });
