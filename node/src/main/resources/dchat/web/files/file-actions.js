// @ts-check
/**
 * Attaching, uploading and saving files.
 *
 * @import { World } from '../page/requests.js'
 * @import { SharedFile } from './files.js'
 */

import { POLICY } from '../accounts/directory.js';
import { api } from '../api/calls.js';
import { MOST_FILES, attachedTo, draftOf, obstacle } from '../composer/writing.js';
import { requests } from '../page/requests.js';
import { whoOf } from '../state/model.js';
import { downloadWithRetries } from './downloads.js';
import { enqueue, forget, prepared, upload } from './files.js';
import { portrait } from './photos.js';
import { saveFile } from './save.js';

/** Says why a dropped or pasted file would be attached in vain. @param {import('../state/model.js').Model} model */
export function dropRefusal(model) {
  const { dialog, admin, chats, pane } = model;
  if (dialog || admin) return 'Go back to the conversation to add files.';
  return chats[pane.chat]?.archived ? obstacle(model, pane.chat) : '';
}

/** Adds files to a pane's next message, one after the other. @param {World} world @param {string} pane @param {File[]} files */
export function attach(world, pane, files) {
  const { model, dispatch } = world;
  const { fail } = requests(world);
  const { chat } = model().pane;
  if (!model().me?.token) return fail('Sign in to send files.');
  if (draftOf(model(), chat, pane).about?.act === 'edit')
    return fail('Files can’t be added to a message that was sent. Finish editing, then send them.');
  const who = whoOf(model().me);
  // Refusals are added up, and some come later.
  fail('');
  for (const file of files) {
    if (attachedTo(model(), chat, pane).length >= MOST_FILES)
      return fail(`A message can have ${MOST_FILES} files. Send the others with the next one.`);
    const change = { preparing: { pane, chat, name: file.name } };
    const onStart = () => who === whoOf(model().me) && dispatch({ type: 'set', change });
    const queued = enqueue(file, model().data[POLICY]?.['files.max-mib'], onStart);
    if (typeof queued === 'string') {
      fail(`${model().problem} ${queued}`.trim());
      continue;
    }
    const { placeholder, ready } = queued;
    dispatch({ type: 'attach', pane, chat, files: [placeholder] });
    ready.then((result) => dispatch({ type: 'prepared', id: placeholder.id, result }));
  }
}

/** @param {World} world */
export function fileActions(world) {
  const { nodes, model, dispatch } = world;
  const { change, dialog, fail, notify } = requests(world);

  /** The ids of the files that are being downloaded to be saved. */
  const saving = new Set();

  return {
    /**
     * Sends the long part of a refused text as a file.
     *
     * @param {import('../state/model.js').Outgoing} line
     * @param {import('../composer/long-text.js').Choice} choose
     */
    async asFile(line, choose) {
      const { message: text, file: code } = choose(line.text);
      const file = await prepared(new File([code], 'text.txt', { type: 'text/plain' }));
      if (typeof file !== 'string') dispatch({ type: 'as-file', id: line.id, text, file });
    },

    /** Gives the reader's account a picture. @param {File} file */
    async setPicture(file) {
      const content = await portrait(file);
      const ready = content ? await prepared(content) : `This browser can’t read ${file.name} as a picture.`;
      if (typeof ready === 'string') return fail(ready);
      const { ok, reason } = await upload(
        nodes,
        ready,
        () => model().me?.token,
        () => {},
      );
      if (!ok) return fail(reason);
      await change(api.setPicture(ready.id), api.people());
      return forget([ready]);
    },

    /** @param {SharedFile} file @param {import('./downloads.js').Options} [options] */
    content: (file, options) => downloadWithRetries(world, file, options),

    /** Continues after the reader has left the conversation. @param {SharedFile} file @param {(bytes: number) => void} [onProgress] */
    async save(file, onProgress) {
      if (saving.has(file.id)) return;
      saving.add(file.id);
      const who = whoOf(model().me);
      const notice = `${file.name} will be saved when the connection returns.`;
      const onOutage = () => who === whoOf(model().me) && notify(notice);
      const content = await downloadWithRetries(world, file, { onProgress, onOutage });
      saving.delete(file.id);
      if (model().notice === notice) notify('');
      if (who !== whoOf(model().me)) return;
      if (!content) return fail(`${file.name} can’t be read at the moment, or its message was deleted.`);
      const submit = async () =>
        (await saveFile(content, file)) ? dialog(null) : fail('This device can’t save the file.');
      if (!(await saveFile(content, file))) dialog({ kind: 'save', file, submit });
    },
  };
}
