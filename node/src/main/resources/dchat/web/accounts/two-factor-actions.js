// @ts-check
/**
 * Signs in with a password and a code, and changes the reader's second factor.
 *
 * @typedef {{name: string, password: string, code?: string, takeover?: boolean}} Credentials
 * @typedef {'set-up' | 'renew' | 'turn-off'} Change
 * @import { Call } from '../api/calls.js'
 */

import { api } from '../api/calls.js';
import { signInApi } from '../api/sign-in-calls.js';
import { requests } from '../page/requests.js';
import { count } from '../rooms/questions.js';
import { endReplacedSession } from '../notifications/push.js';

const FEW_RECOVERY_CODES = 3;

/** Phones capitalize the first letter, and people copy a space or full stop with it. */
const RESET_CODE = /^\W*([a-kmnp-z2-9]{16})\W*$/i;

const CHANGES = {
  'set-up': signInApi.beginTwoFactor,
  renew: signInApi.renewRecoveryCodes,
  'turn-off': signInApi.endTwoFactor,
};

/** @param {Call} call @returns {string | undefined} */
const codeOf = (call) => /** @type {any} */ (call.body).code;

/** @param {Call} call */
const withoutCode = (call) => JSON.stringify(call, (name, value) => (name === 'code' ? undefined : value));

/** @param {import('../page/requests.js').World} world @param {import('./accounts.js').Identity} identity */
export function twoFactorActions(world, { become, device }) {
  const { attempt, dialog, key, notify } = requests(world);

  /**
   * Sends a call that may have a code. An unanswered attempt goes first, even if the app shows the next code by now: it
   * may have succeeded, and then only its repetition gets the recovery codes.
   *
   * @param {Call} call
   * @returns {ReturnType<typeof attempt>}
   */
  async function attemptOnce(call) {
    const earlier = world.model().dialog?.unanswered;
    const sent = earlier && withoutCode(earlier.call) === withoutCode(call) ? earlier : { call, key: key() };
    const outcome = await attempt(sent.call, sent.key);
    dialog({ unanswered: outcome.passing && codeOf(sent.call) ? sent : null });
    return outcome.ok || outcome.passing || codeOf(sent.call) === codeOf(call) ? outcome : attemptOnce(call);
  }

  /** @param {{name: string, token: string, recoveryCodes?: string[], recoveryCodesLeft?: number}} session */
  function enter({ name, token, recoveryCodes, recoveryCodesLeft = Infinity }) {
    const next = world.model().dialog?.next;
    const missedCodes = world.model().dialog?.setup && !recoveryCodes;
    const former = world.model().me?.token;
    become({ name, token }, recoveryCodes ? { kind: 'recovery-codes', codes: recoveryCodes, next } : next);
    if (former) endReplacedSession(world.nodes, world.model(), former);
    if (missedCodes) notify('You haven’t seen your recovery codes. Click your name to get new ones.');
    else if (recoveryCodesLeft <= FEW_RECOVERY_CODES) {
      notify(`You have ${count(recoveryCodesLeft, 'recovery code')} left. Click your name to get new ones.`);
    }
  }

  return {
    /** @param {Credentials} credentials */
    async signIn({ name, password, code, takeover = false }) {
      const { me } = world.model();
      const replacesOwn = Boolean(me?.token) && me?.name === name;
      const answer = await attemptOnce(
        api.signIn({ name, password, code, device: device(), ...((takeover || replacesOwn) && { takeover: true }) }),
      );
      const kept = { credentials: { name, password }, takeover, next: world.model().dialog?.next };
      if (answer.ok) enter(answer.data);
      else if (answer.code === 'already-logged-in') {
        dialog({ problem: 'You are signed in on another device.', takeover: true });
      } else if (answer.code === 'code-required') dialog({ kind: 'sign-in-code', ...kept });
      else if (answer.code === 'two-factor-required') {
        const begun = await attempt(signInApi.beginTwoFactor({ name, password }), key(), '');
        if (begun.ok) dialog({ kind: 'two-factor-setup', setup: begun.data, ...kept });
      } else if (answer.code === 'bad-credentials' && RESET_CODE.test(password)) {
        // The code for a lost password, entered where the password belongs.
        dialog({
          kind: 'new-password',
          name,
          code: password.replace(RESET_CODE, '$1').toLowerCase(),
          problem: '',
          next: kept.next,
        });
      }
    },

    /** @param {Change} change @param {{password: string, code?: string}} proof */
    async changeTwoFactor(change, proof) {
      const { ok, data } = await attemptOnce(CHANGES[change](proof));
      if (!ok) return;
      if (change === 'set-up') dialog({ kind: 'two-factor-setup', setup: data });
      else if (change === 'renew') dialog({ kind: 'recovery-codes', codes: data.recoveryCodes });
      else {
        dialog(null);
        notify('Two-factor authentication is off.');
      }
    },

    /** @param {{code: string}} given */
    async confirmTwoFactor({ code }) {
      const { ok, data } = await attemptOnce(signInApi.confirmTwoFactor(code));
      if (ok) dialog({ kind: 'recovery-codes', codes: data.recoveryCodes });
    },
  };
}
