// @ts-check
/**
 * Signs in through the OpenID provider, and links an account to it.
 *
 * @import { Return, Wish } from './visits.js'
 * @import { Outcome } from '../api/client.js'
 */

import { send } from '../api/client.js';
import { signInApi } from '../api/sign-in-calls.js';
import { requests } from '../page/requests.js';
import { keep } from '../storage/storage.js';
import { keepInvitation } from './invitation.js';
import { endReplacedSession } from '../notifications/push.js';
import { beginVisit, proofOf } from './visits.js';

const NO_STORAGE = 'This browser doesn’t let the page store anything. Allow site data for this chat, then try again.';
const FOREIGN =
  'This sign-in wasn’t started in this browser at this address, or it took longer than half an hour. Start it again.';

/** The provider's code works once, so it is lost if a node fails while using it. @param {Outcome} outcome */
const wasInterrupted = ({ passing, code }) => passing || code === 'sso-failed';

/** @param {import('../page/requests.js').World} world @param {import('./accounts.js').Identity} identity */
export function providerActions(world, { become, device }) {
  const { nodes, model, dispatch } = world;
  const { dialog, key, notify } = requests(world);

  /** @param {Wish} wish @param {string} problem @param {string} [code] */
  const showFailure = (wish, problem, code) =>
    dialog({ kind: 'provider-failed', wish: { ...wish, repeated: false }, problem, code });

  /** Goes to the provider. @param {Wish} wish @param {{password: string, code?: string}} [proof] needed for linking */
  async function visitProvider(wish, proof) {
    const visit = beginVisit(wish);
    if (!visit) return showFailure(wish, NO_STORAGE);
    dialog({ busy: true, problem: '' });
    const request = { state: visit.state, origin: location.origin, ...(await proofOf(visit)) };
    const outcome = await (wish.linking
      ? send(nodes, signInApi.beginLink({ ...request, ...proof }), { token: model().me?.token, key: key() })
      : send(nodes, signInApi.beginSignIn(request)));
    // The Back button may show this page again as it is.
    dialog({ busy: false });
    if (!model().dialog) return undefined;
    if (outcome.ok) {
      // The node may be dead on the way back, and a closed chat names the others only to members.
      if (outcome.data.nodes) keep('nodes', outcome.data.nodes);
      return location.assign(outcome.data.url);
    }
    if (outcome.code === 'code-required') dialog({ needsCode: true });
    return wish.linking ? dialog({ problem: outcome.reason }) : showFailure(wish, outcome.reason, outcome.code);
  }

  /** @param {Wish} wish @param {object} proof */
  async function finishLink(wish, proof) {
    const outcome = await send(nodes, signInApi.finishLink(proof), { token: model().me?.token, key: key() });
    if (!outcome.ok) return showFailure(wish, outcome.reason, outcome.code);
    dialog(null);
    return notify(`Your account is linked to ${outcome.data.identity}.`);
  }

  /** @param {Wish} wish @param {object} proof */
  async function finishSignIn(wish, proof) {
    const { invitation, takeover, newAccount, next } = wish;
    const call = signInApi.finishSignIn({ ...proof, device: device(), invitation, takeover, newAccount });
    const outcome = await send(nodes, call, { key: key() });
    if (outcome.ok || outcome.code === 'invitation-invalid') keepInvitation('');
    if (!outcome.ok) {
      const again = wasInterrupted(outcome) && !wish.repeated && !('error' in proof);
      return again ? visitProvider({ ...wish, repeated: true }) : showFailure(wish, outcome.reason, outcome.code);
    }
    const former = model().me?.token;
    const isUnused = invitation && !outcome.data.created && !next;
    become(
      { name: outcome.data.name, token: outcome.data.token },
      isUnused ? { kind: 'accept-invitation', invitation } : next,
    );
    if (former) endReplacedSession(nodes, model(), former);
    return dispatch({ type: 'set', change: { newcomer: Boolean(outcome.data.created) } });
  }

  return {
    visitProvider,

    /** Finishes what a visit to the provider was for. @param {Return} returned */
    async returnFromProvider({ visit, answer }) {
      if (!answer.code && !answer.error) return model().me?.token ? undefined : dialog({ kind: 'sign-in' });
      if (!visit) return showFailure({}, FOREIGN);
      dialog({ kind: 'provider-returned' });
      const proof = { ...answer, verifier: visit.verifier, origin: location.origin };
      return (visit.wish.linking ? finishLink : finishSignIn)(visit.wish, proof);
    },
  };
}
