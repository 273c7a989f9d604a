// @ts-check
/** The messages that the reader has saved for later. */

import { api } from '../api/calls.js';

export const SAVED = api.saved().path;

/** @param {import('../state/model.js').Model} model @param {{index: number}} message */
export const isSaved = (model, { index }) =>
  Boolean(model.data[SAVED]?.messages?.some((/** @type {{index: number}} */ saved) => saved.index === index));
