// @ts-check
/** Changes by moderators and owners that take more than one call. */

import { openingQuestion } from '../rooms/questions.js';
import { includes, liftedWords, restrictionWords, subjectOf } from './restrictions.js';
import { api } from '../api/calls.js';
import { OBSOLETE } from '../api/client.js';
import { requests } from '../page/requests.js';
/** @import { Restriction } from './restrictions.js' */

/** The address under which the chat invites people. @param {{code: string, link?: string}} invitation */
export const linkOf = ({ code, link }) => link ?? `${location.origin}/#invite=${code}`;

/** @param {import('../page/requests.js').World} world */
export function moderationActions(world) {
  const { ask, attempt, change, dialog, key, notify, read, submit } = requests(world);
  return {
    /** Asks first if a shorter retention erases messages. @param {string} setting @param {string} period */
    async keepFor(setting, period) {
      const preview = await ask(api.policyPreview({ [setting]: period }));
      if (preview === OBSOLETE) return;
      /** @type {import('../rooms/questions.js').Erasure[]} */ const erasures = preview.data?.erasures ?? [];
      const erasure = erasures.find((one) => one.setting === setting && (one.messages || one.files));
      if (erasure) dialog({ kind: 'shorten', setting, period, erasure });
      else await submit(api.changePolicy(setting, period), api.policy(), api.policyPreview());
    },

    /** Asks first if this lets more people in. @param {string} setting @param {string} value */
    async setAdmission(setting, value) {
      // Another owner may have changed the policy since it was shown.
      const present = await ask(api.policy());
      if (present === OBSOLETE) return;
      const question = openingQuestion(setting, present.data?.[setting], value);
      if (question)
        dialog({ kind: 'confirm', question, call: api.changePolicy(setting, value), stale: [api.policy()] });
      else await change(api.changePolicy(setting, value), api.policy());
    },

    /** @param {{uses: string, expires: string}} given */
    async invite({ uses, expires }) {
      const { ok, data } = await attempt(api.invite(Number(uses), expires));
      if (ok) dialog({ kind: 'invited', link: linkOf(data) });
    },

    /** @param {Restriction} restriction */
    async restrict(restriction) {
      const { name, member, kind, duration, room, reason } = restriction;
      const fields = Object.entries({ kind, [member ? 'account' : 'guest']: name, duration, room, reason });
      // Under a new id, an earlier and longer one would stay in force. Owners of rooms may not read the list.
      const list = await ask(api.restrictions());
      if (list === OBSOLETE) return;
      /** @type {import('../accounts/people.js').Restriction[]} */ const all = list.data?.restrictions ?? [];
      const earlier = all.find((one) => includes(restriction, one) && (one.room ?? '') === (room ?? ''));
      const call = api.restrict(earlier?.id ?? key(), Object.fromEntries(fields.filter(([, value]) => value)));
      if ((await submit(call)).ok) notify(`${subjectOf(restriction)} is ${restrictionWords(restriction)}.`);
    },

    /** Ends a person's bans or mutes. @param {Restriction} wanted */
    async lift(wanted) {
      const { ok, data } = await attempt(api.restrictions());
      if (!ok) return;
      for (const one of data.restrictions) if (includes(wanted, one) && !(await attempt(api.lift(one.id))).ok) return;
      notify(liftedWords(wanted, data.restrictions));
      read(api.restrictions());
    },
  };
}
