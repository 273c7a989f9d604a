// @ts-check
/** The demo's sample chat: choosing the owner's name, and the bar with the latest result and the next step. */

import { Component, h } from '../preact.js';
import { parse } from '../composer/writing.js';
import { whoOf } from '../state/model.js';

/** @typedef {{model: import('../state/model.js').Model, actions: any}} Props */

/** Reads the demo's link. A demo runs only on loopback. @param {{hostname: string, hash: string}} url */
export function demoOf({ hostname, hash }) {
  const [, port, token, owner] = hash.match(/^#demo=(\d+)\.([\w-]+)(\.owner)?$/) ?? [];
  if (!port || hostname !== '127.0.0.1') return null;
  return { url: `http://127.0.0.1:${port}`, token, nodes: [], sample: Boolean(owner), joining: Boolean(owner) };
}

/** Runs a command of the demo. Returns false for any other. @param {{name: string, what: string}} typed @param {Props['model']} model @param {any} actions */
export function runInDemo({ name, what }, model, actions) {
  if (!model.demo?.sample) return false;
  if (name === 'demo')
    actions.set({ notice: `To open this chat in a terminal: ${model.demo.guide?.terminal ?? 'dchat chat'}` });
  else if (/^((kill|pause) leader|(kill|pause|start|resume) node\d)$/.test(`${name} ${what}`))
    actions.demo(`${name}/${what}`);
  else return false;
  return true;
}

/** Asks for a name, then collects what the user types until the account exists. @extends {Component<Props, {}>} */
export class DemoWelcome extends Component {
  /** The name, followed by the waiting messages. @type {string[]} */
  lines = [];
  /** @type {{current: HTMLInputElement | null}} */
  input = { current: null };
  hasFailed = false;

  componentDidMount() {
    this.input.current?.focus();
    // The owner may have been named in the terminal.
    this.join('');
  }

  /** @param {string} name */
  async join(name) {
    const { model, actions } = this.props;
    const answer = await actions.demo(`join?${encodeURIComponent(name)}`);
    if (!this.input.current) return;
    // The demo is over, and something else serves this page.
    if (!answer && !name) return actions.joinDemo(null);
    this.hasFailed = Boolean(name) && !answer?.me;
    if (!answer?.me) return this.forceUpdate();
    const unsent = this.lines.length ? [this.input.current.value] : [];
    actions.joinDemo(answer.me);
    for (const line of this.lines.slice(1)) {
      const typed = parse(line);
      if ('text' in typed) actions.send(actions.current(), typed.text, whoOf(answer.me));
      else if (!runInDemo(typed, model, actions)) unsent.unshift(line);
    }
    actions.dispatch({ type: 'draft', chat: actions.current(), text: unsent.filter(Boolean).join('\n') });
  }

  /** @param {Event} event */
  submit(event) {
    event.preventDefault();
    const input = /** @type {HTMLInputElement} */ (this.input.current);
    const mustJoin = this.hasFailed || !this.lines.length;
    if (input.value.trim()) this.lines.push(input.value.trim());
    input.value = '';
    this.hasFailed = false;
    if (mustJoin && this.lines.length) this.join(this.lines[0]);
    this.forceUpdate();
  }

  render() {
    const [name, ...waiting] = this.lines;
    const status = this.hasFailed
      ? 'The demo couldn’t sign you in. Press Enter to try again.'
      : 'Setting up your chat. You can start typing.';
    return h(
      'footer',
      { class: 'composer' },
      waiting.map((text) => h('p', { class: 'faint' }, text)),
      h(
        'form',
        { class: 'welcome', onSubmit: (/** @type {Event} */ event) => this.submit(event) },
        h('label', { for: 'name' }, name ? 'Message' : 'Your name'),
        h('input', { id: 'name', ref: this.input, autocomplete: 'off' }),
        h('button', { class: 'main' }, name ? 'Send' : 'Start'),
        h('span', { class: 'or', role: 'status' }, name ? status : 'You’ll own this chat. No password needed.'),
      ),
    );
  }
}

/** @param {Props} props */
export function DemoBar({ model: { demo, me }, actions }) {
  if (!demo?.guide || !me) return null;
  const { report, hint } = demo.guide;
  const shown = `${demo.notice} ${report} ${hint.command}`;
  if (demo.hidden === shown) return null;
  const hide = () => actions.set({ demo: { ...demo, hidden: shown } });
  const [verb, target] = hint.command.slice(1).split(' ');
  function onClick() {
    if (verb !== 'search') return actions.demo(`${verb}/${target}`);
    hide();
    actions.set({ panel: 'search' });
    actions.dispatch({ type: 'search', text: target });
  }
  return h(
    'section',
    { class: 'newcomer', 'aria-label': 'Demo' },
    h('p', { role: 'status' }, h('b', null, demo.notice || report)),
    // A command is still under way.
    !demo.notice?.endsWith('...') &&
      h(
        'p',
        null,
        `${hint.text}:`,
        h('button', { onClick }, `${verb[0].toUpperCase()}${verb.slice(1)} ${target.replace('leader', 'the leader')}`),
        h('button', { class: 'quiet', onClick: hide }, 'Hide'),
      ),
  );
}
