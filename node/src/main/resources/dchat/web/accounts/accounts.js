// @ts-check
/**
 * Signing in and out, and changing an account.
 *
 * @typedef {object} Identity
 * @prop {(me: any, next?: object) => void} become changes who is here; next: a dialog that has waited for a session
 * @prop {() => string} device returns this browser's name in the list of sessions
 */

import { keep } from '../storage/storage.js';
import { api } from '../api/calls.js';
import { clearCaches } from '../api/site.js';
import { accountActions } from './account-actions.js';
import { keptInvitation } from './invitation.js';
import { externalsAmong } from './limited.js';
import { NOT_ENDED, endSession } from './sign-outs.js';
import { forget } from '../files/files.js';
import { unsentOf } from '../composer/writing.js';
import { requests } from '../page/requests.js';

/** @param {import('../page/requests.js').World & {markers: import('../messages/markers.js').Markers, restart: () => void}} world */
export function accounts(world) {
  const { nodes, markers, model, dispatch, restart } = world;
  const { ask, attempt, confirm, dialog, key, notify, read } = requests(world);

  /** @type {Identity['become']} */
  function become(me, next = model().dialog?.next) {
    const invitation = keptInvitation();
    keep('me', me);
    dispatch({ type: 'become', me, id: key() });
    if (me?.token && (next || invitation)) dialog(next ?? { kind: 'accept-invitation', invitation });
    restart();
  }

  return {
    ...accountActions(world, become),

    talkAsGuest: ({ name }) => become({ name }),

    /** @param {{name: string, token: string} | null} me the owner of the demo's sample chat */
    joinDemo(me) {
      const demo = { ...model().demo, joining: false };
      keep('demo', { ...demo, nodes: [], guide: undefined });
      dispatch({ type: 'set', change: { demo } });
      become(me);
    },

    /** Asks first if an account has unsent texts. @param {{unsent?: 'keep' | 'discard'}} [answer] */
    async signOut({ unsent } = {}) {
      const { me } = model();
      if (me?.token || me?.ended) {
        const texts = unsentOf(model());
        if (texts.length && !unsent) return dialog({ kind: 'sign-out' });
        if (unsent !== 'keep') {
          forget(texts.flatMap(({ files = [] }) => files));
          dispatch({ type: 'discard-all' });
        }
        keep('current', null);
        clearCaches(nodes.all);
      }
      become(null);
      // What was read stays read.
      const marked = markers.send();
      const isEnded = await (me?.token ? endSession(nodes, me.token, marked) : true);
      if (!isEnded) confirm(NOT_ENDED);
      await marked;
    },

    /** Without a name, others see the account. @param {string} displayName */
    async setDisplayName(displayName) {
      dialog({ isNameEdited: false });
      const { ok } = await attempt(displayName ? api.setDisplayName(displayName) : api.removeDisplayName('me'));
      dialog({ isNameSaved: ok });
      read(api.people());
    },

    /** Adds people to a room, up to the first who is refused. Asks first if some are external. @param {string} room @param {string[]} names */
    async addPeople(room, names, confirmed = false) {
      if (!confirmed) {
        // The page's own list may be missing or outdated.
        const { ok, data } = await attempt(api.people());
        if (!ok) return;
        const externals = externalsAmong(data.people, names);
        if (externals.length) return dialog({ kind: 'add-external', room, names, externals });
      }
      for (const name of names) if (!(await attempt(api.addMember(room, name))).ok) return;
      dialog(null);
      notify(`${names.join(', ')} ${names.length === 1 ? 'is' : 'are'} in #${room} now.`);
    },

    /** Names for a direct conversation. @param {string} prefix @returns {Promise<string[]>} */
    async namesLike(prefix) {
      if (!/^[\w.-]{2,32}$/.test(prefix)) return [];
      return (await ask(api.accounts({ prefix, limit: 6 }))).data?.names ?? [];
    },
  };
}
