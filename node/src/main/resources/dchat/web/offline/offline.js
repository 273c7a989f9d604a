// @ts-check
/**
 * Connects the page to its offline copy.
 *
 * @import { Model } from '../state/model.js'
 * @import { Handlers, Message } from '../state/update.js'
 * @import { Store, World } from './copier.js'
 */

import { update } from '../state/update.js';
import { COPY, Copier } from './copier.js';

/** @param {World} world @param {Store} store */
export function offline(world, store) {
  /** @type {Copier} */ let copier;
  /** @type {string | undefined | null} */ let token = null;
  return {
    /** @param {Model} model @param {Message} message @param {Handlers} [own] */
    update: (model, message, own) =>
      model.copiedAt ? copier.update(model, message, own) : update(model, message, own),

    /** Called after every message to `update`. @param {Message} message */
    follow(message) {
      const present = world.model().me?.token;
      if (present !== token && (token || !present)) store.put(COPY, undefined);
      token = present;
      if (token) (copier ??= new Copier(world, store)).follow(message, token);
    },
  };
}
