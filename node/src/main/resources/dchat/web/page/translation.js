// @ts-check
/**
 * Keeps the page current while a browser translates it. Chrome and Edge replace text nodes with `<font>` elements, and
 * Firefox rewrites and reorders them, so Preact would update nodes that are no longer shown. When the contents of such
 * an element change, it gets its own nodes back, and the browser translates them again. Unchanged texts aren't touched.
 *
 * No public API leads from an element to its nodes, so this uses names from Preact's mangle.json, which stay the same
 * throughout version 11. BrowserTranslationIT fails if they change.
 *
 * @typedef {{type: unknown, props: any, __: VNode | null, __k: (VNode | null)[] | null, __e: Element & Text}} VNode
 *     __: its parent; __k: its children; __e: its node in the DOM
 * @typedef {{node: Element & Text, text?: string}} Child
 */

import { options } from '../preact.js';

/** @type {WeakMap<Node, VNode>} */ const vnodes = new WeakMap();
/** The elements that a translator has changed, each with the children that Preact had given it. @type {WeakMap<Node, Child[]>} */
const translated = new WeakMap();

/** @param {VNode | undefined} vnode @returns {Child[]} */
const childrenOf = (vnode) =>
  (vnode?.__k ?? []).flatMap((child) => {
    if (!child) return [];
    if (typeof child.type === 'function') return childrenOf(child);
    return { node: child.__e, text: child.type ? undefined : String(child.props) };
  });

/** @param {MutationRecord[]} records of changes that Preact hasn't made */
function noteTranslated(records) {
  for (const { target } of records) {
    /** @type {Node | null} */ let element = target;
    while (element && !vnodes.has(element)) element = element.parentNode;
    if (!element || translated.has(element)) continue;
    translated.set(element, childrenOf(vnodes.get(element)));
    Object.assign(element, { insertBefore: insertAnywhere, moveBefore: insertAnywhere });
  }
}

/** The neighbour that Preact names may be gone. `restore` corrects the order. @template {Node} T @this {Node} @param {T} node @param {Node | null} next */
function insertAnywhere(node, next) {
  translated.set(this, []);
  Node.prototype.insertBefore.call(this, node, next?.parentNode === this ? next : null);
  return node;
}

/** @param {Node} element */
function isOutdated(element) {
  const [then, now] = [translated.get(element), childrenOf(vnodes.get(element))];
  return (
    then &&
    (then.length !== now.length || now.some(({ node, text }, at) => node !== then[at].node || text !== then[at].text))
  );
}

/** Moves only nodes that are out of order, because a moved element loses the focus. @param {Node} element */
function restore(element) {
  if (!translated.delete(element)) return;
  Reflect.deleteProperty(element, 'insertBefore');
  Reflect.deleteProperty(element, 'moveBefore');
  const children = childrenOf(vnodes.get(element));
  const own = new Set(children.map(({ node }) => /** @type {Node} */ (node)));
  for (const node of [...element.childNodes]) if (!own.has(node)) node.remove();
  children.forEach(({ node, text }, at) => {
    if (text !== undefined && node.data !== text) node.data = text;
    if (element.childNodes[at] !== node) element.insertBefore(node, element.childNodes[at] ?? null);
    restore(node);
  });
}

/** A translation moves words between the parts of a sentence, so all of them are restored. @param {Node} element @returns {Node} */
const sentenceOf = (element) =>
  element.parentNode && translated.has(element.parentNode) ? sentenceOf(element.parentNode) : element;

/** Call this before the first rendering. @param {HTMLElement} root */
export function followTranslation(root) {
  const observer = new MutationObserver(noteTranslated);
  observer.observe(root, { subtree: true, childList: true, characterData: true });
  /** The translated elements that the current rendering has passed. @type {Node[] | null} */ let passed = null;
  Object.assign(options, {
    /** Runs before each vnode is compared. */
    __b() {
      if (!passed) noteTranslated(observer.takeRecords());
      passed ??= [];
    },
    /** @param {VNode} vnode */
    diffed(vnode) {
      if (typeof vnode.type !== 'string') return;
      vnodes.set(vnode.__e, vnode);
      // Preact leaves out a value that equals the option's text, so a form would send the translation.
      if (vnode.type === 'option' && !vnode.__e.hasAttribute('value'))
        vnode.__e.setAttribute('value', vnode.props.value);
      if (translated.has(vnode.__e)) passed?.push(vnode.__e);
    },
    /** Runs after a rendering, before components measure the page. @param {VNode | null} vnode where it began */
    __c(vnode) {
      while (vnode && typeof vnode.type !== 'string') vnode = vnode.__;
      for (const element of [...(passed ?? []), vnode?.__e ?? root])
        if (isOutdated(element)) restore(sentenceOf(element));
      passed = null;
      observer.takeRecords();
    },
  });
}
