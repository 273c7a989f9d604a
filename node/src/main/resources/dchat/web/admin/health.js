// @ts-check
/**
 * The cluster's health at a glance: what is wrong and what to do, the nodes, and the last backup.
 *
 * @typedef {object} Member
 * @prop {string} id
 * @prop {string} suffrage
 * @prop {boolean} leader
 * @prop {string} state
 * @prop {string} [since]
 * @prop {number} [diskFreeBytes]
 * @prop {number} [diskBytes]
 * @prop {string} [certificateExpires]
 *
 * @typedef {{name: string, text: string, advice: string}} Matter
 * @typedef {{state: string, summary: string, matters: Matter[], nodes: Member[], lastBackup: string | null}} Report
 * @typedef {{model: import('../state/model.js').Model, actions: Actions, brief?: boolean}} Props
 */

import { Component, h } from '../preact.js';
import { adminApi } from '../api/admin-calls.js';
import { momentOf, spanWords } from '../messages/text.js';
/** @import { Actions } from '../app/actions.js' */

const REFRESH_MILLIS = 4000;
const BACKUP_ADVICE = ' Make one every night, for example with `dchat setup --backups FOLDER` on a server.';
const GIB = 2 ** 30;

/** @extends {Component<Props>} */
export class Health extends Component {
  componentDidMount() {
    const refresh = async () => {
      await this.props.actions.read(adminApi.health());
      if (!this.closed) this.timer = setTimeout(refresh, REFRESH_MILLIS);
    };
    refresh();
  }

  componentWillUnmount() {
    this.closed = true;
    clearTimeout(this.timer);
  }

  /** @param {Props} props */
  render({ model, brief }) {
    const report = model.data[adminApi.health().path];
    if (!report) return h('p', { class: 'faint loading' }, 'Asking the nodes …');
    // An earlier answer must not stay green while no node answers.
    const problem = report.problem ?? report.outdated;
    if (problem || model.link.phase === 'offline') {
      const words = `The cluster’s health is unknown. ${problem ?? 'No server answers.'}`;
      return h('div', { class: 'health' }, h('p', { class: 'verdict stopped', role: 'status' }, words));
    }
    return overview(report, model.now, brief);
  }
}

/** @param {Report} report @param {number} now @param {boolean} [brief] */
function overview({ state, summary, matters, nodes, lastBackup }, now, brief) {
  const listed = matters.map(({ name, text, advice }) =>
    h('li', { key: name }, h('b', null, withCode(text)), !brief && h('span', null, withCode(advice))),
  );
  const backup = lastBackup ? `The last backup was stored ${momentOf(lastBackup)}.` : 'No backup is known.';
  return h(
    'div',
    { class: 'health' },
    h('p', { class: `verdict ${state}`, role: 'status' }, summary),
    listed.length > 0 && h('ul', { class: 'matters', 'aria-label': 'What needs attention' }, listed),
    brief && !lastBackup && !matters.some(({ name }) => name.startsWith('backup')) && h('p', null, backup),
    !brief && [
      h('h3', null, 'Nodes'),
      h(
        'ul',
        { class: 'nodes', 'aria-label': 'Nodes' },
        nodes.map((node) => member(node, now)),
      ),
      h('h3', null, 'Backup'),
      h('p', null, backup, !lastBackup && withCode(BACKUP_ADVICE)),
      h('p', { class: 'faint' }, 'Owners get a direct message from dchat when a problem lasts, and when it is over.'),
    ],
  );
}

/** @param {string} text */
const withCode = (text) => text.split('`').map((part, at) => (at % 2 ? h('code', { translate: false }, part) : part));

/** @param {number} bytes */
const size = (bytes) => (bytes < GIB ? `${Math.round(bytes / 2 ** 20)} MiB` : `${(bytes / GIB).toFixed(1)} GiB`);

/** @param {Member} node @param {number} now */
function stateWords({ state, since, leader, suffrage }, now) {
  const span = since ? ` for ${spanWords(Math.max(0, now - Date.parse(since)))}` : '';
  const words = { up: 'Works', away: `Away${span}`, 'not-working': `Not working${span}` }[state] ?? 'Not known';
  return [words, leader && 'leads', suffrage !== 'voter' && suffrage].filter(Boolean).join(', ');
}

/** @param {Member} node @param {number} now */
function member(node, now) {
  const { id, diskBytes, diskFreeBytes = 0, certificateExpires } = node;
  return h(
    'li',
    { key: id, class: node.state },
    h('b', null, id),
    h('span', { class: 'doing' }, stateWords(node, now)),
    diskBytes && [
      h('meter', { max: diskBytes, value: diskBytes - diskFreeBytes, 'aria-label': `Used disk of ${id}` }),
      h('small', null, `${size(diskBytes - diskFreeBytes)} used, ${size(diskFreeBytes)} free`),
    ],
    certificateExpires &&
      h(
        'small',
        null,
        `Certificate until ${new Date(certificateExpires).toLocaleDateString([], { dateStyle: 'medium' })}`,
      ),
  );
}
