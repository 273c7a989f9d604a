/** Random pages stay current under a translator that replaces, rewrites and reorders their nodes. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { followTranslation } from './page/translation.js';
import { Component, h, options, render } from './preact.js';

let records = [];

/** As much of the DOM as Preact needs. */
class Node {
  childNodes = [];
  parentNode = null;

  constructor(data) {
    this.data = data;
  }

  get nextSibling() {
    return this.parentNode?.childNodes[this.parentNode.childNodes.indexOf(this) + 1] ?? null;
  }

  insertBefore(child, next) {
    assert.ok(!next || next.parentNode === this, 'NotFoundError');
    const before = next === child ? child.nextSibling : next;
    child.remove();
    this.childNodes.splice(before ? this.childNodes.indexOf(before) : Infinity, 0, child);
    child.parentNode = this;
    records.push({ target: this });
  }

  moveBefore(child, next) {
    Node.prototype.insertBefore.call(this, child, next);
  }

  removeChild(child) {
    this.childNodes.splice(this.childNodes.indexOf(child), 1);
    child.parentNode = null;
    records.push({ target: this });
  }

  remove() {
    this.parentNode?.removeChild(this);
  }
}

/** Without the attribute, an option's value is its text. */
class Option extends Node {
  attributes = new Map();
  hasAttribute = (name) => this.attributes.has(name);
  setAttribute = (name, value) => this.attributes.set(name, value);

  get value() {
    return this.attributes.get('value') ?? wordsOf(this).join('');
  }

  set value(value) {
    this.setAttribute('value', value);
  }
}

globalThis.Node = Node;
globalThis.document = {
  createElementNS: (_, name) => (name === 'option' ? new Option() : new Node()),
  createTextNode: (data) => new Node(String(data)),
};
globalThis.MutationObserver = class {
  observe() {}
  takeRecords = () => records.splice(0);
};
options.debounceRendering = (flush) => flush();

const all = (node) => [node, ...node.childNodes.flatMap(all)];
const wordsOf = (page) => all(page).flatMap(({ data }) => data ?? []);

/** A translated text is in capitals. */
function translate(page, below, reorders) {
  for (const text of all(page).filter(({ data }) => /[a-z]/.test(data ?? ''))) {
    const { parentNode: parent, nextSibling: next } = text;
    if (below(2)) {
      text.data = text.data.toUpperCase();
      records.push({ target: text });
    } else {
      const font = new Node();
      font.insertBefore(new Node(text.data.toUpperCase()), null);
      parent.insertBefore(font, text);
      text.remove();
    }
    if (reorders && next) parent.insertBefore(next, parent.childNodes[0]);
  }
}

for (let start = 1; start <= 100; start++) {
  test(`a translated page shows every change, and keeps the translation of the rest (seed ${start})`, () => {
    let seed = start;
    const below = (limit) => (seed = (seed * 48_271) % 2_147_483_647) % limit;
    const counters = new Set();
    const counts = [0, 0, 0];
    class Counter extends Component {
      componentWillUnmount = () => counters.delete(this);
      render({ at }) {
        counters.add(this);
        return Array.from({ length: counts[at] % 3 }, () => `count${counts[at]}`);
      }
    }
    const kinds = [
      () => null,
      () => `word${below(3)}`,
      () => h(Counter, { at: below(3) }),
      (depth) => parts(depth + 1),
      (depth) => h(below(2) ? 'b' : 'i', null, parts(depth + 1)),
    ];
    const parts = (depth) => Array.from({ length: below(5) }, () => kinds[below(depth > 2 ? 3 : 5)](depth));
    const expected = (part) => {
      if (Array.isArray(part)) return part.flatMap(expected);
      if (part?.type === Counter) return Array(counts[part.props.at] % 3).fill(`count${counts[part.props.at]}`);
      return part?.type ? expected(part.props.children) : (part ?? []);
    };
    const page = new Node();
    const reorders = start % 2 === 0;
    const inOrder = (words) => (reorders ? words.toSorted() : words);
    records = [];
    followTranslation(page);
    const rows = [[], [], []];
    const draw = () => render(h('main', null, ...rows.map((row) => h('p', null, row))), page);
    for (let step = 0; step < 30; step++) {
      rows[below(3)] = parts(0);
      draw();
      translate(page, below, reorders);
      counts[below(3)]++;
      for (const counter of [...counters]) counter.forceUpdate();
      assert.deepEqual(inOrder(wordsOf(page).map((word) => word.toLowerCase())), inOrder(expected(rows)));
      translate(page, below, reorders);
      const translated = wordsOf(page);
      draw();
      assert.deepEqual(wordsOf(page), translated);
    }
  });
}

test('a translated option keeps a value that equals its text', () => {
  const page = new Node();
  followTranslation(page);
  render(h('option', { value: 'member' }, 'member'), page);
  translate(page, () => 1, false);
  assert.deepEqual(wordsOf(page), ['MEMBER']);
  assert.equal(page.childNodes[0].value, 'member');
});

test('elements change their order after a translator has wrapped one of them', () => {
  const page = new Node();
  followTranslation(page);
  const draw = (keys) => render(h('p', null, ...keys.map((key) => h('b', { key }, key))), page);
  draw(['a', 'b', 'c', 'd']);
  const [sentence] = page.childNodes;
  const font = new Node();
  sentence.insertBefore(font, sentence.childNodes[0]);
  font.insertBefore(sentence.childNodes[1], null);
  draw(['d', 'a', 'b', 'c']);
  assert.deepEqual(wordsOf(page), ['d', 'a', 'b', 'c']);
});
