// @ts-check
/**
 * Sends the calls of dialogs and panels, and shows how they went.
 *
 * @typedef {object} World
 * @prop {import('../api/nodes.js').Nodes} nodes
 * @prop {import('../state/loader.js').Load} load
 * @prop {() => import('../state/model.js').Model} model
 * @prop {(message: import('../app/update.js').Message, own?: import('../app/update.js').Handlers) => void} dispatch
 * @import { Call } from '../api/calls.js'
 */

import { OBSOLETE, send, sessionClient } from '../api/client.js';
import { NO_ANSWER } from '../api/nodes.js';
import { whoOf } from '../state/model.js';
import { newId } from '../composer/outbox.js';
import { confirmationOf } from './confirmations.js';

const ANSWERS_AGAIN = 'Connected again. Your last action may have failed, so check it.';

/** @param {World} world */
export function requests({ nodes, model, dispatch, load }) {
  const ask = sessionClient({ nodes, model });
  const key = () => newId(Date.now());
  const dialog = (/** @type {object | null} */ change) => dispatch({ type: 'dialog', dialog: change });
  const notify = (/** @type {string} */ notice) => dispatch({ type: 'set', change: { notice } });
  /** On a phone, the list of rooms would cover the notice. */
  const confirm = (/** @type {string} */ notice) =>
    notice && dispatch({ type: 'set', change: { notice, drawer: false } });

  /** @param {string} problem */
  function fail(problem) {
    dispatch({ type: 'set', change: { problem } });
    // Just removing the bar would hide the failure from somebody who has put the phone away.
    if (problem === NO_ANSWER) nodes.onAnswer.push(() => model().problem === NO_ANSWER && fail(ANSWERS_AGAIN));
  }

  /** Returns a check that the reader hasn't typed or gone elsewhere since. Only then may a response change the view. */
  function watchReader() {
    const place = ({ pane, dialog } = model()) => JSON.stringify([pane.visit, pane.thread?.id, dialog?.kind]);
    const [before, { drafts }] = [place(), model()];
    // A slash command leaves an empty draft.
    return () =>
      place() === before &&
      Object.entries(model().drafts).every(([at, { text }]) => !text || text === drafts[at]?.text);
  }

  /** Shows a refusal in the dialog, if one is open. @param {Call} call @param {string} [idempotencyKey] @param {string} [token] */
  async function attempt(call, idempotencyKey = key(), token = model().me?.token) {
    const who = whoOf(model().me);
    dialog({ busy: true, problem: '' });
    const received = await send(nodes, call, { token, key: idempotencyKey });
    // The token can't tell whether somebody else is here now, because some requests end the session themselves.
    const outcome = who === whoOf(model().me) ? received : OBSOLETE;
    dialog({ busy: false, problem: outcome.reason });
    if (outcome.reason && !model().dialog) fail(outcome.reason);
    return outcome;
  }

  /** Keeps the outcome in `model.data`. @param {Call} call @param {Partial<import('../state/loader.js').Job>} [options] */
  const read = (call, options) =>
    load(call.path, { ...options, call, apply: (answer) => dispatch({ type: 'loaded', path: call.path, answer }) });

  /** Reads what the page always needs. After an outage, the new connection asks again. @param {Call} call */
  const refresh = (call, delay = 0) => read(call, { delay, retryWhile: () => model().link.phase !== 'offline' });

  /** Makes a change, and reads again what it outdates. @param {Call} call @param {...Call} stale */
  async function change(call, ...stale) {
    const outcome = await ask(call, { key: key() });
    if (outcome !== OBSOLETE) fail(outcome.reason);
    if (outcome !== OBSOLETE) stale.forEach((one) => read(one, { written: outcome.data?.index }));
    return outcome;
  }

  /** Sends a change that the page already shows, until a node answers. @param {Call} call */
  async function insist(call) {
    const outcome = await ask(call, { key: key(), patience: Infinity });
    if (outcome.reason) fail(outcome.reason);
    return outcome;
  }

  /** Makes the change of a dialog, and if that works, closes it and says so. @param {Call} call @param {...Call} stale */
  async function submit(call, ...stale) {
    const from = model().dialog;
    const outcome = await attempt(call);
    if (outcome.ok && model().dialog?.kind === from?.kind) dialog(null);
    if (outcome.ok) confirm(confirmationOf(from, call));
    stale.forEach((one) => read(one, { written: outcome.data?.index }));
    return outcome;
  }

  return { ask, key, dialog, notify, confirm, fail, attempt, read, refresh, change, insist, submit, watchReader };
}
