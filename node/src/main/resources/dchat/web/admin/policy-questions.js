// @ts-check
/**
 * Finds out whether a change of the policy lets people in, locks them out or erases something, and so needs a question.
 *
 * @import { Send } from './changes.js'
 * @import { Erasure, Question } from '../rooms/questions.js'
 * @typedef {{question?: Question | null, reason?: string}} Check   reason: why it is unknown, so nothing may be sent
 */

import { adminApi } from '../api/admin-calls.js';
import { api } from '../api/calls.js';
import { count, erasingWords, isAdmission, openingQuestion } from '../rooms/questions.js';

/** @type {Record<string, string>} */
const ERASED = { retention: 'messages', 'files.keep': 'files', 'rooms.keep-deleted': 'deleted rooms' };

/** What each new entry of a list gives. @type {Record<string, (added: string) => Question>} */
const GRANTS = {
  'sso.admit-domains': (added) => ({
    title: `Admit everybody at ${added}?`,
    words:
      'Anyone whom the provider signs in with such an e-mail address will get an account and can read all public rooms.',
    done: 'Admit them',
  }),
  'sso.admit-groups': (added) => ({
    title: `Admit everybody in ${added}?`,
    words: 'Anyone whom the provider lists there will get an account and can read all public rooms.',
    done: 'Admit them',
  }),
  'sso.owners': (added) => ({
    title: `Make everybody in ${added} an owner?`,
    words:
      'They will be able to change the policy and everyone’s role, and so will whoever can add people there at the provider.',
    done: 'Make them owners',
  }),
  'sso.moderators': (added) => ({
    title: `Make everybody in ${added} a moderator?`,
    words: 'They will be able to invite and ban people, delete messages, and read the audit log.',
    done: 'Make them moderators',
  }),
};

/** @param {Send} send @returns {Promise<Check>} */
async function checkPasswordsOff(send) {
  const { ok, data, reason } = await send(adminApi.policyPreview({ passwords: 'owners' }));
  if (!ok) return { reason };
  const unlinked = data.unlinked
    ? `${count(data.unlinked, 'person has', 'people have')} not linked their account, and can’t sign in once their sessions expire.`
    : 'Everybody else has linked their account.';
  const words = `Others will sign in only through the provider, and reset codes won’t work for them. ${unlinked}`;
  return { question: { title: 'Turn off passwords for everybody but owners?', words, done: 'Turn off passwords' } };
}

/** @param {Send} send @param {string} wanted @returns {Promise<Check>} */
async function checkAdmittedGroups(send, wanted) {
  const { ok, status, data, reason } = await send(adminApi.policyPreview({ 'sso.admit-groups': wanted }));
  // COMPAT(0.12.0): its nodes refuse this parameter. The change itself gets a 400 too if the value is wrong.
  if (!ok) return status === 400 ? {} : { reason };
  if (!data.admitted) return {};
  const title = data.removedGroups.length
    ? `Stop admitting ${data.removedGroups.join(', ')}?`
    : `Admit only ${wanted}?`;
  const words =
    `Groups have admitted ${count(data.admitted, 'person', 'people')}. Those who aren’t in ${wanted} will be signed out, ` +
    'and their bots will stop. Everybody who is listed there can get an account.';
  return { question: { title, words, done: 'Change the groups' } };
}

/** @param {Erasure} erasure */
export const erasesSomething = ({ messages, rooms, files }) => Boolean(messages || rooms || files);

/** @param {import('../api/client.js').Outcome} preview @param {string} setting @returns {Check} */
export function checkErasures(preview, setting) {
  if (!preview.ok) return { reason: preview.reason };
  /** @type {Erasure[]} */ const erasures = preview.data.erasures;
  const erasure = erasures.find((one) => one.setting === setting && erasesSomething(one));
  return {
    question: erasure && {
      title: `Erase older ${ERASED[setting]}?`,
      words: `${erasingWords(erasure)} Until then, you can undo it on this page.`,
      done: 'Erase them in a day',
    },
  };
}

/** @param {string} list */
const entriesOf = (list) =>
  list
    .split(',')
    .map((entry) => entry.trim())
    .filter((entry) => entry && entry !== 'none');

/** @param {Send} send @param {string} setting @param {string} wanted @returns {Promise<Check>} */
export async function checkPolicy(send, setting, wanted) {
  if (setting in ERASED) return checkErasures(await send(adminApi.policyPreview({ [setting]: wanted })), setting);
  if (setting === 'passwords') return wanted === 'owners' ? checkPasswordsOff(send) : {};
  if (!isAdmission(setting) && !(setting in GRANTS)) return {};
  const shutsOut = setting === 'sso.admit-groups' ? await checkAdmittedGroups(send, wanted) : {};
  if (shutsOut.question || shutsOut.reason) return shutsOut;
  // Another owner may have changed the policy since it was shown.
  const present = (await send(api.policy())).data?.[setting];
  if (isAdmission(setting)) return { question: openingQuestion(setting, present, wanted) };
  const added = entriesOf(wanted).filter((entry) => !entriesOf(present ?? '').includes(entry));
  return { question: added.length ? GRANTS[setting](added.join(', ')) : null };
}
