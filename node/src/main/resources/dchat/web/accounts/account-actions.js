// @ts-check
/** What the dialogs about the reader's account do. */

import { adminApi } from '../api/admin-calls.js';
import { api } from '../api/calls.js';
import { saveFile } from '../files/save.js';
import { roleWords } from '../messages/text.js';
import { requests } from '../page/requests.js';
import { codeActions } from './code-actions.js';
import { keepInvitation, keptInvitation } from './invitation.js';
import { providerActions } from './provider-actions.js';
import { usesPassword } from './provider-dialogs.js';
import { twoFactorActions } from './two-factor-actions.js';

const EXPORT_TIMEOUT = 600_000;

/** @param {import('../page/requests.js').World} world @param {import('./accounts.js').Identity['become']} become */
export function accountActions(world, become) {
  const { ask, attempt, confirm, dialog, fail, notify } = requests(world);
  const device = () => `browser on ${/** @type {any} */ (navigator).userAgentData?.platform || navigator.platform}`;
  const { signIn, ...twoFactor } = twoFactorActions(world, { become, device });

  return {
    ...providerActions(world, { become, device }),
    ...codeActions(world, { become, device }),
    ...twoFactor,
    signIn,

    /** @param {{name: string, password: string, invitation: string, displayName: string}} given */
    async register({ name, password, invitation, displayName }) {
      const isOther = displayName.trim() !== name;
      const answer = await attempt(
        api.register({ name, password, ...(invitation && { invitation }), ...(isOther && { displayName }) }),
      );
      if (answer.code === 'invitation-invalid' && invitation === keptInvitation()) {
        keepInvitation('');
        dialog({ invitation: undefined });
      }
      if (!answer.ok) return;
      keepInvitation('');
      await signIn({ name, password });
      // The first account of a chat.
      if (answer.data.role === 'owner') notify(roleWords('owner'));
    },

    /** @param {{name: string, code: string, next: string}} given */
    async choosePassword({ name, code, next }) {
      const answer = await attempt(api.setPassword(name, { resetCode: code, new: next }));
      if (!answer.ok) return;
      await signIn({ name, password: next });
      confirm('Your new password is saved.');
    },

    /** @param {{old: string, next: string}} given */
    async changePassword({ old, next }) {
      // The stream may report the end of the old session before the answer arrives.
      const name = world.model().me?.name ?? '';
      const isFirst = !usesPassword(world.model());
      const answer = await attempt(api.setPassword('me', { old, new: next }));
      if (answer.code === 'sign-in-too-old') dialog({ tooOld: true });
      if (!answer.ok) return;
      if (isFirst) {
        // COMPAT(0.12.0): its nodes end all sessions for a first password too.
        if (answer.data.token && answer.data.token !== world.model().me?.token)
          become({ name, token: answer.data.token });
        // The account's dialog now offers a second factor.
        dialog({ kind: 'account' });
        return confirm('Your password is saved. Protect it with two-factor authentication.');
      }
      // A repeated request gets no token, because the first answer was lost.
      if (answer.data.token) become({ name, token: answer.data.token });
      else await signIn({ name, password: next, takeover: true });
      confirm('Your new password is saved. Your other devices are signed out.');
    },

    async exportData() {
      const name = world.model().me?.name;
      dialog({ isExporting: true });
      const { ok, data, reason } = await ask(adminApi.exportOf(name), { longest: EXPORT_TIMEOUT });
      dialog({ isExporting: false });
      fail(reason);
      if (!ok) return;
      const file = { name: `${name}.json`, type: 'application/json' };
      const save = () => saveFile(new Blob([JSON.stringify(data, null, 2)], file), file);
      if (await save()) return;
      const open = world.model().dialog;
      if (open && open.kind !== 'account') notify('Your data wasn’t saved. Click your name to download it again.');
      else dialog({ kind: 'save', file, submit: async () => (await save()) && dialog(null) });
    },

    /** @param {{password: string}} given */
    async deleteAccount({ password }) {
      const answer = await attempt(api.deleteAccount(password));
      if (answer.code === 'sign-in-too-old') dialog({ tooOld: true });
      if (!answer.ok) return;
      become(null);
      confirm('Your account is deleted.');
    },
  };
}
