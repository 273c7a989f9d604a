// @ts-check
/**
 * What lies over the conversation in a small window: the list of conversations, a side panel or a thread.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Model } from '../state/model.js'
 */

import { isComposing } from './input.js';

/** Returns the tag of the element that makes the conversation inert. @param {Model} model */
export function coverOf({ narrow, drawer, panel, panelCovers }) {
  if (narrow && drawer) return 'nav';
  return panel && (narrow || panelCovers) ? 'aside' : undefined;
}

/** Lets Esc close the topmost one. The focus may be nowhere, because its button has gone. @param {Actions} actions */
export function closeCoversByKey(actions) {
  /** Text closes a covering panel in time for the input to get the key. @param {KeyboardEvent} event */
  function typed({ key, ctrlKey, metaKey, altKey, target }) {
    const isText = /^\S$/u.test(key) && !ctrlKey && !metaKey && !altKey;
    const isTaken = target instanceof Element && target.closest('input, textarea, select, dialog');
    if (isText && !isTaken && coverOf(actions.model()) === 'aside') actions.set({ panel: null });
  }
  addEventListener('keydown', typed, true);
  addEventListener('keydown', (event) => {
    if (event.key !== 'Escape' || event.shiftKey || event.repeat || isComposing(event)) return;
    const target = /** @type {Element} */ (event.target);
    const model = actions.model();
    if (model.dialog) return;
    if (coverOf(model) === 'nav') actions.set({ drawer: false });
    else if (coverOf(model) || target.closest('aside')) actions.set({ panel: null });
    else if (target.matches('.pane.thread, .pane.thread > .top *')) actions.closeThread();
  });
}
