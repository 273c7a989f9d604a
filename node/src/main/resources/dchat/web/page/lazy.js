// @ts-check
/** Parts of the page that the first screen doesn't wait for. */

import { Component, h } from '../preact.js';

/**
 * Returns a component whose script is loaded after the first screen was drawn. It doesn't wait until somebody needs it,
 * because the node that served the page may be down by then.
 *
 * @param {() => Promise<any>} load imports the script
 * @param {string} name the component among its exports
 */
export function lazy(load, name) {
  /** @type {any} */
  let part = null;
  const loaded = new Promise((begin) => setTimeout(begin)).then(load).then((script) => script[name], () => Missing).then((found) => (part = found));
  return class extends Component {
    componentDidMount() {
      if (!part) loaded.then(() => this.forceUpdate());
    }

    render() {
      return part && h(part, this.props);
    }
  };
}

/** Browsers don't ask for a script again that they have failed to load. */
const Missing = () =>
  h('p', { class: 'missing', role: 'alert' }, 'This part of the page couldn’t be loaded. ', h('button', { onClick: () => location.reload() }, 'Reload'));
