// @ts-check
/**
 * The reader's e-mail address. A chat that sends no mail answers 404, and then nothing here is shown.
 *
 * @import { Actions } from '../app/actions.js'
 * @import { Model } from '../state/model.js'
 * @typedef {{address?: string, status: string, undelivered?: boolean, inUse?: string}} Email
 * @typedef {{model: Model, actions: Actions}} Props
 */

import { h } from '../preact.js';
import { api } from '../api/calls.js';
import { Quietly, Remote, field, form } from '../page/forms.js';
import { keep, recall } from '../storage/storage.js';

const OFFERED = 'offered-email';

/** No event reports that an address was confirmed or refused, so the page checks for five minutes. */
const CHECKS = 60;
const CHECK_INTERVAL = 5000;

/** Returns nothing unless the chat is known to send mail. @param {Model} model @returns {string | undefined} */
export const emailStatus = (model) => model.data[api.email().path]?.status;

/** @param {Email} email */
const emailWords = ({ address, status, undelivered, inUse }) =>
  ({
    unconfirmed: undelivered
      ? `The confirmation to ${address} couldn’t be delivered.`
      : `To confirm ${address}, open the link in the e-mail that DChat sends there.`,
    confirmed: `E-mail notifications go to ${address}${undelivered ? ', but the last one couldn’t be delivered' : ''}.`,
    stopped: `E-mails to ${address} were stopped.`,
    refused: `The mail server refused ${address}, so it gets no e-mails.`,
  })[status]?.concat(inUse ? ` E-mail notifications still go to ${inUse}.` : '') ?? 'You get no e-mails.';

/** @param {Actions} actions @param {string} address empty to remove it */
async function save(actions, address, send = actions.change) {
  const { ok, data } = await send(address ? api.setEmail(address) : api.removeEmail(), api.email());
  if (!ok) return;
  keep(OFFERED, true);
  const notice = emailWords(address ? data : { status: 'none' });
  actions.set({ notice, drawer: false });
  if (data?.status === 'unconfirmed') awaitConfirmation(actions, notice);
}

/** @param {Actions} actions @param {string} notice asks for the confirmation, and goes when that is outdated */
async function awaitConfirmation(actions, notice) {
  for (let left = CHECKS; left > 0; left--) {
    await actions.read(api.email(), { delay: CHECK_INTERVAL });
    const model = actions.model();
    const email = model.data[api.email().path];
    if (email?.undelivered) return actions.set({ notice: emailWords(email) });
    if (email?.status !== 'unconfirmed') return model.notice === notice && actions.set({ notice: '' });
  }
}

/** @param {string} typed @param {Model} model @param {Actions} actions */
export function emailCommand(typed, model, actions) {
  if (!model.me?.token) return 'Sign in first.';
  if (!typed) return actions.dialog({ kind: 'email' });
  if (!/^(off|\S+@\S+)$/i.test(typed)) return 'Write /email ADDRESS, or /email off.';
  save(actions, typed.includes('@') ? typed : '');
}

/** @param {string} label @param {() => void} onClick */
const button = (label, onClick) => h('button', { type: 'button', onClick }, label);

/** @param {Email} email */
const statusLine = (email) =>
  h('p', { class: email.status === 'refused' || email.undelivered ? 'problem' : '' }, emailWords(email));

/** @param {Props & {busy?: boolean, problem?: string}} props */
export function EmailDialog({ model, actions, ...state }) {
  const submit = ({ address = '' }) => state.busy || save(actions, address.trim(), actions.submit);
  const show = (/** @type {Email} */ email) =>
    form(
      { done: 'Save', submit, ...state },
      email.address && [
        statusLine(email),
        h(
          'p',
          { class: 'buttons' },
          email.status !== 'confirmed' && h('button', null, 'Send the confirmation again'),
          email.inUse && button(`Keep ${email.inUse}`, () => submit({ address: email.inUse })),
          button(email.inUse ? 'Remove both' : 'Remove address', () => submit({})),
        ),
      ],
      field('Your e-mail address', {
        name: 'address',
        type: 'email',
        value: email.address,
        autocomplete: 'email',
        autofocus: true,
      }),
      h(
        'p',
        { class: 'faint' },
        'If no device can notify you, an e-mail tells you who wrote and where, without the text. ',
        'Other members don’t see your address.',
      ),
    );
  return [h('h2', null, 'E-mail notifications'), h(Remote, { model, actions, call: api.email(), show })];
}

/** The part of the account dialog. @param {Props} props */
export function EmailChoice({ model, actions }) {
  const show = (/** @type {Email} */ email) => [
    email.address && statusLine(email),
    h(
      'p',
      null,
      button(`${email.address ? 'Change' : 'Add an'} e-mail address …`, () => actions.dialog({ kind: 'email' })),
    ),
  ];
  return h(Quietly, { model, actions, call: api.email(), show });
}

/** Offers e-mail once on each device, and reports a refused address until it is replaced or removed. @param {Props} props */
export function EmailOffer({ model, actions }) {
  const status = emailStatus(model);
  const isRefused = status === 'refused';
  if (!isRefused && (status !== 'none' || model.offersNotifications || recall(OFFERED, false))) return null;
  function decline() {
    keep(OFFERED, true);
    if (isRefused) save(actions, model.data[api.email().path].inUse ?? '');
    else actions.set({});
  }
  return h(
    'p',
    { class: 'offer' },
    h('span', null, isRefused ? emailWords(model.data[api.email().path]) : 'Get an e-mail when you miss a message?'),
    h('button', { class: 'main', onClick: () => actions.dialog({ kind: 'email' }) }, isRefused ? 'Change' : 'Set up'),
    button(isRefused ? 'Remove' : 'No thanks', decline),
  );
}
