// @ts-check
/** Fits the page above an on-screen keyboard. Safari would slide it up instead, and hide the messages at its top. */

import { isTouch } from './input.js';

/** Safari zooms in a little by itself when an input gets the focus. */
const MAX_SCALE = 1.2;

/** Below this height, the header and the input leave no room for a message. */
const MIN_HEIGHT = 180;

let tallest = { width: 0, height: 0 };

/** Returns the window's height. Android's keyboard reduces it, so on a phone this is the greatest at this width. */
export function heightWithoutKeyboard() {
  const mayHaveKeyboard = isTouch() && innerWidth === tallest.width && innerHeight < tallest.height;
  if (!mayHaveKeyboard) tallest = { width: innerWidth, height: innerHeight };
  return tallest.height;
}

/** @param {Pick<import('./requests.js').World, 'model' | 'dispatch'>} world */
export function watchViewport({ model, dispatch }) {
  function fit() {
    heightWithoutKeyboard();
    const { style, clientHeight } = document.documentElement;
    const { height = clientHeight, offsetTop = 0, scale = 1 } = visualViewport ?? {};
    const hasKeyboard = scale <= MAX_SCALE && height * scale < clientHeight - 1;
    for (const [name, pixels] of Object.entries({ '--height': height, '--top': offsetTop, '--bottom': 0 }))
      style.setProperty(name, hasKeyboard ? `${pixels}px` : null);
    const obscured = scale > MAX_SCALE || (height < MIN_HEIGHT && isTouch());
    if (obscured !== model().obscured) dispatch({ type: 'set', change: { obscured } });
  }
  for (const type of ['resize', 'scroll']) visualViewport?.addEventListener(type, fit);
  // Safari may report a resize before it has the new height, or not at all when the app resumes.
  setInterval(fit, 500);
}
