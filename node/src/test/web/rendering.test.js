/** What the timeline needs from Preact. Version 10.28.0 leaves out new elements of a list that loses its beginning. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Fragment, h, options, render } from './preact.js';

/** As much of an element as Preact needs for a list. */
class Element {
  childNodes = [];
  parentNode = null;

  get firstChild() {
    return this.childNodes[0] ?? null;
  }

  get nextSibling() {
    return this.parentNode?.childNodes[this.parentNode.childNodes.indexOf(this) + 1] ?? null;
  }

  setAttribute(name, value) {
    this[name] = value;
  }

  insertBefore(child, next) {
    child.parentNode?.removeChild(child);
    this.childNodes.splice(next ? this.childNodes.indexOf(next) : Infinity, 0, child);
    child.parentNode = this;
    return child;
  }

  removeChild(child) {
    this.childNodes.splice(this.childNodes.indexOf(child), 1);
    child.parentNode = null;
  }

  remove() {
    this.parentNode?.removeChild(this);
  }
}

globalThis.document = { createElementNS: () => new Element() };

const asElement = (index) => h('article', { key: `m${index}`, 'data-id': index });
const asFragment = (index) => h(Fragment, { key: `m${index}` }, h('article', { 'data-id': index }));

/** Returns a function that draws a range of messages as the timeline does, and returns what the page has then. */
function timeline(draw) {
  const page = new Element();
  const drawn = [];
  const row = (index) => (drawn[index] ??= draw(index));
  const Outgoing = () => h('p', { 'data-id': 'outgoing' });
  return (from, to) => {
    const day = h('h2', { key: `day ${from}`, 'data-id': 'day' });
    render(h('div', null, false, [day, ...range(from, to).map(row)], h(Outgoing)), page);
    return page.firstChild.childNodes.map((child) => child['data-id']);
  };
}

const range = (from, to) => Array.from({ length: to - from }, (_, i) => from + i);

for (const row of [asElement, asFragment]) {
  test(`every message is on the page, in order, however far the loaded part has moved between two paintings (${row.name})`, () => {
    const draw = timeline(row);
    let seed = 1;
    const below = (limit) => (seed = (seed * 48_271) % 2_147_483_647) % limit;
    for (let i = 0; i < 2000; i++) {
      const from = below(40);
      const to = from + below(40);
      assert.deepEqual(draw(from, to), ['day', ...range(from, to), 'outgoing']);
    }
  });
}

test('the messages that were drawn before are not compared again', (t) => {
  const draw = timeline(asFragment);
  draw(0, 100);
  const compared = [];
  options.diffed = ({ type, props }) => type === 'article' && compared.push(props['data-id']);
  t.after(() => delete options.diffed);
  draw(1, 101);
  assert.deepEqual(compared, [100]);
});
