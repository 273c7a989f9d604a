// @ts-check
/** How people look: their picture, or the first letters of their name, and the name in its colour. */

import { LABELS, hasAccount, personOf, pictureOf, shownName, statusOf } from './directory.js';
import { Component, h } from '../preact.js';
import { clean, dayOf, dayIn, hueOf, initialsOf, timeOf } from '../messages/text.js';
import { isLimited } from './limited.js';

/** @typedef {import('../state/model.js').Model} Model */
/** @import { AuthorKind } from './directory.js' */

/** @param {Model} model @param {string} name @param {boolean} member @param {any} actions @param {boolean} [large] */
export const faceOf = (model, name, member, actions, large) =>
  h(Face, { name, initials: initialsOf((member && personOf(model, name)?.displayName) || name), file: member ? pictureOf(model, name) : undefined, actions, large });

/** @param {Model} model @param {string} name */
const externalTag = (model, name) => isLimited(model, name) && name !== model.me?.name && [' ', h('small', { class: 'external' }, 'external')];

/** @type {Record<string, string | undefined>} */
const TITLES = { false: 'a guest', guest: 'a guest', webhook: 'a webhook', gone: 'a deleted account' };

/** The name of a person as others see it. The account is in the tooltip. @param {Model} model @param {string} name @param {AuthorKind | boolean} [kind] */
export function nameTag(model, name, kind = true) {
  const [member, label] = [hasAccount(kind), LABELS[`${kind}`]];
  return h('b', { class: 'name', style: { '--hue': hueOf(name) }, title: member ? name : `${name}, ${TITLES[`${kind}`]}` },
    h('bdi', { translate: false }, label && !member ? name : shownName(model, name, kind)),
    label && [' ', h('small', { class: 'bot' }, label)],
    member && externalTag(model, name));
}

/** "On holiday (expires tomorrow, 09:00)". Midnight is the end of the day before. @param {import('./directory.js').Status} status @param {number} now */
export function statusWords({ text, until }, now) {
  if (!until) return clean(text);
  const end = Date.parse(until);
  return `${clean(text)} (expires ${dayOf(end) === end ? `at the end of ${dayIn(end - 1, now)}` : `${dayIn(end, now)}, ${timeOf(end)}`})`;
}

/** A person's status, to stand beside the name. @param {Model} model @param {string} name */
export function statusTag(model, name) {
  const status = statusOf(model, name);
  return status && h('small', { class: 'status', title: statusWords(status, model.now) }, h('bdi', null, clean(status.text)));
}

/** The same in a list, where the account stands beside it. @param {Model} model @param {string} name @param {AuthorKind | boolean} [kind] */
export function nameWithAccount(model, name, kind = true) {
  const displayName = hasAccount(kind) && personOf(model, name)?.displayName;
  return displayName
    ? h('span', { class: 'names-of' }, h('b', { class: 'name', style: { '--hue': hueOf(name) } }, h('bdi', { translate: false }, displayName), externalTag(model, name)), ' ', h('small', { translate: false }, name))
    : nameTag(model, name, kind);
}

/** Each picture is loaded once, however often it is shown. @type {Map<string, Promise<string>>} */
const addresses = new Map();

/** @typedef {{name: string, initials: string, file?: string, actions: any, large?: boolean}} Props */

/** @extends {Component<Props, {url: string}>} */
export class Face extends Component {
  constructor() {
    super();
    this.state = { url: '' };
  }

  componentDidMount() {
    this.load();
  }

  /** @param {Props} old */
  componentDidUpdate(old) {
    if (old.file !== this.props.file) this.load();
  }

  async load() {
    const { file, actions } = this.props;
    if (file && !addresses.has(file)) {
      addresses.set(file, actions.content({ id: file }).then((/** @type {Blob | null} */ content) => content ? URL.createObjectURL(content) : ''));
    }
    const url = file ? await addresses.get(file) : '';
    // Otherwise it stays missing until the page is loaded again.
    if (file && !url) addresses.delete(file);
    if (file === this.props.file) this.setState({ url });
  }

  /** @param {Props} props @param {{url: string}} state */
  render({ name, initials, large }, { url }) {
    // The style sheet shows the letters, so nobody copies them together with messages.
    return h('span', { class: large ? 'face large' : 'face', style: { '--hue': hueOf(name) }, 'data-initials': url ? undefined : initials },
      url && h('img', { src: url, alt: '' }));
  }
}
