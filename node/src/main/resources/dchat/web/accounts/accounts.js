// @ts-check
/** Rare actions: signing in and out, creating rooms, changing an account. */

import { PEOPLE } from './directory.js';
import { whoOf } from '../state/model.js';
import { reasonOf } from '../api/nodes.js';
import { newId } from '../composer/outbox.js';
import { path } from '../api/paths.js';
import { openingQuestion } from '../rooms/questions.js';
import { includes, liftedWords, restrictionWords, subjectOf } from '../moderation/restrictions.js';
import { sessionReader } from '../api/session.js';
import { keep } from '../storage/storage.js';
import { roleWords } from '../messages/text.js';
import { GENERAL, roomKey } from '../state/conversation.js';
import { MAIN } from '../state/panes.js';

/** The address under which the chat invites people. @param {{code: string, link?: string}} invitation */
export const linkOf = ({ code, link }) => link ?? `${location.origin}/#invite=${code}`;

/**
 * @param {{
 *   nodes: import('../api/nodes.js').Nodes,
 *   markers: import('../messages/markers.js').Markers,
 *   model: () => import('../state/model.js').Model,
 *   dispatch: (message: object) => void,
 *   restart: () => void,
 * }} world
 */
export function accounts({ nodes, markers, model, dispatch, restart }) {
  const key = () => newId(Date.now());
  const dialog = (change) => dispatch({ type: 'dialog', dialog: change });
  const close = () => dialog(null);
  const notify = (notice) => dispatch({ type: 'set', change: { notice } });
  const get = sessionReader({ nodes, model });

  function become(me) {
    keep('me', me);
    dispatch({ type: 'become', me, id: key() });
    restart();
  }

  /** Sends a request; returns the answer, or shows the reason: in the dialog, if one is open. */
  async function attempt(method, place, body) {
    const who = whoOf(model().me);
    dialog({ busy: true, problem: '' });
    const answer = await nodes.ask(method, place, { token: model().me?.token, body, key: key() });
    // The token can't tell whether somebody else is here now, because some requests end the session themselves.
    if (who !== whoOf(model().me)) {
      dialog({ busy: false });
      return { ...answer, status: 0, data: null };
    }
    const done = answer.status >= 200 && answer.status < 300;
    dialog({ busy: false, problem: done ? '' : reasonOf(answer) });
    if (!done && !model().dialog) notify(reasonOf(answer));
    return done ? answer : { ...answer, status: 0 };
  }

  async function signIn({ name, password, takeover = false }) {
    const device = `browser on ${/** @type {any} */ (navigator).userAgentData?.platform || navigator.platform}`;
    const answer = await attempt('POST', '/v1/session', { name, password, device, ...(takeover && { takeover }) });
    if (answer.status) become({ name: answer.data.name, token: answer.data.token });
    else if (answer.data?.code === 'already-logged-in') {
      dialog({ problem: 'You are signed in on another device.', takeover: true });
    } else if (answer.data?.code === 'bad-credentials' && /^[a-z2-9]{16}$/.test(password)) {
      // The code for a lost password, entered where the password belongs.
      dialog({ kind: 'new-password', name, code: password, problem: '' });
    }
  }

  /**
   * Returns whether the room is private now, or shows why not. A node of 0.2.0 ignores the wish and creates a public room.
   * @param {string} name @param {boolean} isNew A room that was there before is left as it is.
   */
  async function ensurePrivate(name, isNew) {
    const list = await attempt('GET', '/v1/rooms?consistency=linearizable');
    const room = list.data?.rooms?.find((one) => one.name === name);
    if (room?.private || (isNew && (await attempt('PATCH', path`/v1/rooms/${name}`, { private: true })).status)) return true;
    const problem = room && !isNew
      ? `#${name} exists and is public. Choose another name, or make it private in its settings.`
      : `#${name} may be public. Make it private in its settings before you write there.`;
    dialog({ problem });
    return false;
  }

  async function read(place) {
    const answer = await get(place);
    if (!answer) return;
    const found = answer.status === 200 ? answer.data : { problem: reasonOf(answer) };
    dispatch({ type: 'set', change: { data: { ...model().data, [place]: found } } });
  }

  return {
    signIn,

    talkAsGuest: ({ name }) => become({ name }),

    async register({ name, password, invitation, displayName }) {
      const isOther = displayName.trim() !== name;
      const answer = await attempt('POST', '/v1/accounts', { name, password, ...(invitation && { invitation }), ...(isOther && { displayName }) });
      if (!answer.status) return;
      await signIn({ name, password });
      // The first account of a chat.
      if (answer.data.role === 'owner') dispatch({ type: 'set', change: { notice: roleWords('owner') } });
    },

    async choosePassword({ name, code, next }) {
      const answer = await attempt('PUT', path`/v1/accounts/${name}/password`, { resetCode: code, new: next });
      if (answer.status) await signIn({ name, password: next });
    },

    async signOut() {
      const { me } = model();
      become(null);
      // What was read stays read.
      await markers.send();
      if (me?.token) nodes.ask('DELETE', '/v1/session', { token: me.token });
    },

    async changePassword({ old, next }) {
      // The stream may report the end of the old session before the answer arrives.
      const name = model().me?.name ?? '';
      const answer = await attempt('PUT', '/v1/accounts/me/password', { old, new: next });
      // A repeated request gets no token, because the first answer was lost.
      if (answer.status) answer.data.token ? become({ name, token: answer.data.token }) : await signIn({ name, password: next, takeover: true });
    },

    /** Without a name, others see the account. @param {string} displayName */
    async setDisplayName(displayName) {
      const place = '/v1/accounts/me/display-name';
      await (displayName ? attempt('PUT', place, { displayName }) : attempt('DELETE', place));
      read(PEOPLE);
    },

    async deleteAccount({ password }) {
      if ((await attempt('DELETE', '/v1/accounts/me', { password })).status) become(null);
    },

    async createRoom({ name, access }) {
      const { me } = model();
      const answer = me?.token
        ? await attempt('PUT', path`/v1/rooms/${name}`, access ? { private: true } : undefined)
        : await attempt('POST', '/chat', { type: 'room_add', room: name, user: me?.name, id: key() });
      // Somebody else's private room has the same name, but can't be opened.
      const known = answer.data?.code === 'room-exists' && model().chats[roomKey(name)];
      if (!answer.status && !known) return;
      if (access && !(await ensurePrivate(name, answer.status === 201))) return;
      close();
      dispatch({ type: 'open', chat: roomKey(name) });
    },

    async deleteRoom({ room }) {
      const { me } = model();
      const answer = me?.token
        ? await attempt('DELETE', path`/v1/rooms/${room}`)
        : await attempt('POST', '/chat', { type: 'room_delete', room, user: me?.name, id: key() });
      if (!answer.status) return;
      close();
      if (model().panes[MAIN].chat === roomKey(room)) dispatch({ type: 'open', chat: GENERAL });
    },

    /** Makes a room private or public. */
    async setAccess({ room, hidden }) {
      if ((await attempt('PATCH', path`/v1/rooms/${room}`, { private: hidden })).status) close();
    },

    async leaveRoom({ room }) {
      if ((await attempt('DELETE', path`/v1/rooms/${room}/members/${model().me?.name ?? ''}`)).status) close();
    },

    /** Restores a deleted room. If its name is taken, asks for another one. */
    async restoreRoom({ id, name, as = name }) {
      const answer = await attempt('POST', path`/v1/rooms/${as}/restore`, { id });
      read('/v1/deleted-rooms');
      if (answer.status) close();
      else if (/room-exists|name-taken/.test(answer.data?.code)) {
        notify('');
        dialog({ kind: 'restore-room', id, name, wanted: `${as}-2`.slice(-32) });
      }
    },

    /** Asks first if a shorter retention erases messages. */
    /** @param {'retention' | 'files.keep'} setting @param {string} period */
    async keepFor(setting, period) {
      const answer = await get(`/v1/policy/preview?${setting}=${encodeURIComponent(period)}`);
      if (!answer) return;
      const erasure = answer.data?.erasures?.find((/** @type {any} */ one) => one.setting === setting && (one.messages || one.files));
      if (erasure) dialog({ kind: 'shorten', setting, period, erasure });
      else await this.setPeriod({ setting, period });
    },

    async setPeriod({ setting, period }) {
      const answer = await attempt('PATCH', '/v1/policy', { [setting]: period });
      ['/v1/policy', '/v1/policy/preview'].forEach(read);
      if (answer.status) close();
    },

    /** Asks first if this lets more people in. Another owner may have changed the policy since it was shown. */
    async setAdmission(setting, value) {
      const present = await get('/v1/policy');
      if (!present) return;
      const question = openingQuestion(setting, present.data?.[setting], value);
      const request = { method: 'PATCH', place: '/v1/policy', body: { [setting]: value }, stale: ['/v1/policy'] };
      if (question) dialog({ kind: 'confirm', question, request });
      else await this.change(request.method, request.place, request.body, ...request.stale);
    },

    /** Makes a change that the reader has confirmed. */
    async confirmed({ method, place, body, stale = [] }) {
      if ((await attempt(method, place, body)).status) close();
      stale.forEach(read);
    },

    async setRoom({ room, topic, slow, slowMode }) {
      const place = path`/v1/rooms/${room}`;
      if (!(await attempt('PUT', `${place}/topic`, { topic })).status) return;
      const slower = slow !== undefined && Number(slow) !== slowMode;
      if (!slower || (await attempt('PATCH', place, { slowMode: Number(slow) })).status) close();
    },

    read,

    /** Changes something, and reads again what has changed by it. @param {...string} stale */
    async change(method, place, body, ...stale) {
      const token = model().me?.token;
      const answer = await nodes.ask(method, place, { token, body, key: key() });
      if (token !== model().me?.token) return null;
      const done = answer.status >= 200 && answer.status < 300;
      if (!done) dispatch({ type: 'set', change: { notice: reasonOf(answer) } });
      stale.forEach(read);
      return done ? answer.data : null;
    },

    async invite({ uses, expires }) {
      const answer = await attempt('POST', '/v1/invitations', { uses: Number(uses), expires });
      if (answer.status) dialog({ kind: 'invited', link: linkOf(answer.data) });
    },

    /** @param {import('../moderation/restrictions.js').Restriction} restriction */
    async restrict(restriction) {
      const { name, member, kind, duration, room, reason } = restriction;
      const body = { kind, [member ? 'account' : 'guest']: name };
      if (duration) body.duration = duration;
      if (room) body.room = room;
      if (reason) body.reason = reason;
      // Under a new id, an earlier and longer one would stay in force. Owners of rooms may not read the list.
      const list = await get('/v1/restrictions');
      if (!list) return;
      const earlier = list.data?.restrictions?.find((one) => includes(restriction, one) && (one.room ?? '') === (room ?? ''));
      if (!(await attempt('PUT', path`/v1/restrictions/${earlier?.id ?? key()}`, body)).status) return;
      close();
      notify(`${subjectOf(restriction)} is ${restrictionWords(restriction)}.`);
    },

    /** Ends a person's bans or mutes. @param {import('../moderation/restrictions.js').Restriction} wanted */
    async lift(wanted) {
      const { status, data } = await attempt('GET', '/v1/restrictions');
      if (!status) return;
      for (const { id } of data.restrictions.filter((one) => includes(wanted, one))) {
        if (!(await attempt('DELETE', path`/v1/restrictions/${id}`)).status) return;
      }
      notify(liftedWords(wanted, data.restrictions));
      read('/v1/restrictions');
    },

    async resetPassword(name) {
      const answer = await attempt('POST', path`/v1/accounts/${name}/reset`);
      if (answer.status) dialog({ code: answer.data.code });
    },

    async report({ room, message, reason }) {
      const body = reason ? { room, message, reason } : { room, message };
      if ((await attempt('PUT', `/v1/reports/${key()}`, body)).status) close();
    },

    /** Names for a direct conversation. @param {string} prefix @returns {Promise<string[]>} */
    async namesLike(prefix) {
      if (!/^[\w.-]{2,32}$/.test(prefix)) return [];
      const answer = await get(`/v1/accounts?prefix=${prefix}&limit=6`);
      return answer?.data?.names ?? [];
    },
  };
}
