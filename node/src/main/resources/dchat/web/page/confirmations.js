// @ts-check
/** What the page says after a dialog's form has worked. Pure. */

/** By the kind of dialog. @type {Record<string, (dialog: any, removes: boolean) => string>} */
const SENTENCES = {
  report: () => 'Your report was sent to the moderators.',
  status: (_, removes) => `Your status is ${removes ? 'cleared' : 'saved'}.`,
  'edit-group': ({ name }) => `The members of @${name} are saved.`,
  'group-paging': ({ name }, removes) => `Paging is ${removes ? 'off' : 'on'} for @${name}.`,
  room: ({ room }) => `The settings of #${room} are saved.`,
  'rename-room': () => 'The room is renamed.',
  'archive-room': ({ room }) => `#${room} is archived.`,
  'hide-room': ({ room }) => `#${room} is private now.`,
  'show-room': ({ room }) => `#${room} is public now.`,
  'leave-room': ({ room }) => `You left #${room}.`,
  'delete-room': ({ room }) => `#${room} is deleted.`,
  'accept-invitation': () => 'The rooms of this invitation are in your list now.',
  // These show their results themselves.
  email: () => '',
  quiet: () => '',
  confirm: ({ change }) => (change ? '' : 'Done.'),
};

/** @param {{kind: string} | null} dialog @param {import('../api/calls.js').Call} call what it has sent */
export const confirmationOf = (dialog, { method }) =>
  SENTENCES[dialog?.kind ?? '']?.(dialog, method === 'DELETE') ?? 'Done.';

export const OWN_EXPORT =
  'The download has your profile, settings and messages. It lists your files, without their contents or your picture.';
