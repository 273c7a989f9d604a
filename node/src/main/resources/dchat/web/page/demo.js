// @ts-check
/** The demo: its commands, choosing the owner's name, and the bar with the latest result and the next step. */

import { Component, h } from '../preact.js';
import { parse } from '../composer/writing.js';
import { chatOf, whoOf } from '../state/model.js';

/** @typedef {{model: import('../state/model.js').Model, actions: import('../app/actions.js').Actions}} Props */

/** Reads the demo's link. A demo runs only on loopback. @param {{hostname: string, hash: string}} url */
export function demoOf({ hostname, hash }) {
  const [, port, token, owner] = hash.match(/^#demo=(\d+)\.([\w-]+)(\.owner)?$/) ?? [];
  if (!port || hostname !== '127.0.0.1') return null;
  return { url: `http://127.0.0.1:${port}`, token, nodes: [], sample: Boolean(owner), joining: Boolean(owner) };
}

/**
 * Passes a command to the demo, and shows the picture of the cluster if there is room for it.
 * @param {string} verb @param {string} nodes @param {Props['model']} model @param {Props['actions']} actions
 */
function experiment(verb, nodes, model, actions) {
  const targets = nodes.split(/[\s,]+/).join('+');
  if (!/^[a-z\d+]*$/i.test(targets)) return `Name a node, as in /${verb} node1.`;
  if (!model.panelCovers) actions.set({ panel: 'cluster' });
  actions.demo(`${verb}/${targets}`);
  return '';
}

/** @param {string} verb @param {string} what @param {string} does @returns {import('../composer/slash.js').Command} */
const command = (verb, what, does) => ({
  names: [verb],
  what,
  does: `demo: ${does}`,
  run: (nodes, model, actions) => experiment(verb, nodes, model, actions),
});

/** @type {import('../composer/slash.js').Command[]} */
const COMMANDS = [
  command('kill', 'leader|nodeN', 'kill a node, like a power failure'),
  command('start', 'nodeN', 'start a node that was killed'),
  command('cut', 'leader|nodeN …', 'cut nodes off from the others; they keep running'),
  command('heal', '', 'reconnect the nodes that were cut off'),
  command('pause', 'leader|nodeN', 'freeze a node'),
  command('resume', 'nodeN', 'continue a paused node'),
  {
    names: ['demo'],
    does: 'demo: show how to open this chat in a terminal',
    run: (_, { demo }, actions) =>
      void actions.set({ notice: `To open this chat in a terminal: ${demo?.guide?.terminal || 'dchat chat'}` }),
  },
];

/** Returns none in a real chat. @param {Props['model']} model */
export const demoCommands = ({ demo }) => (demo?.sample || demo?.nodes?.length ? COMMANDS : []);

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
      if ('text' in typed) {
        actions.send(actions.current(), typed.text, whoOf(answer.me));
        continue;
      }
      const known = COMMANDS.find(({ names }) => names.includes(typed.name));
      if (!known || known.run(typed.what, model, actions, chatOf(model, actions.current()))) unsent.unshift(line);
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
      !name && h('h2', { class: 'invitation' }, 'Welcome to the DChat demo. What’s your name?'),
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

/** @type {Record<string, string>} */
const BUTTONS = { '/kill leader': 'Kill the leader', '/cut leader': 'Cut off the leader', '/heal': 'Heal the network' };

/** Spans the page, so that no panel or thread covers it. @param {Props} props */
export function DemoBar({ model, actions }) {
  const { demo, me } = model;
  if (!demo?.guide || (demo.sample && !me)) return null;
  const { report, hint } = demo.guide;
  const shown = `${demo.notice} ${report} ${hint?.command}`;
  if (demo.hidden === shown) return null;
  const hide = () => actions.set({ demo: { ...demo, hidden: shown } });
  function follow() {
    const [verb, target = ''] = hint.command.slice(1).split(' ');
    if (verb !== 'search') return experiment(verb, target, model, actions);
    actions.set({ panel: 'search' });
    actions.dispatch({ type: 'search', text: target });
  }
  const [, verdict, details] = report.match(/^(.*?\.) (.*)/) ?? ['', report, ''];
  const label = hint && (BUTTONS[hint.command] ?? hint.command[1].toUpperCase() + hint.command.slice(2));
  return h(
    'section',
    { class: 'newcomer demo-bar', 'aria-label': 'Demo' },
    h(
      'p',
      { role: 'status' },
      h('b', null, verdict),
      ' ',
      h('span', { class: 'details' }, details),
      demo.notice && h('span', null, demo.notice),
    ),
    // There is no hint while a command runs.
    hint
      ? h(
          'p',
          null,
          `${hint.text}:`,
          h('button', { class: 'main', onClick: follow }, label),
          h('button', { class: 'quiet', onClick: hide }, 'Hide'),
        )
      : h('p', { class: 'faint' }, 'Watching the nodes …'),
  );
}
