// @ts-check
/** Tells the reader of a reminder whose time has come. */

import { shownName, titleOf } from '../accounts/directory.js';
import { api } from '../api/calls.js';
import { oneLine } from '../messages/text.js';
import { isPaused } from '../notifications/levels.js';
import { conversationOf, keyIn } from '../state/conversation.js';

/**
 * The reader has chosen the time, so only a pause keeps this quiet. The event has no text, which may be deleted by now.
 *
 * @param {{index: number, messageIndex: number}} event
 * @param {object} world
 * @param {() => import('../state/model.js').Model} world.model
 * @param {ReturnType<typeof import('../api/client.js').sessionClient>} world.ask
 * @param {(reminder: import('../state/model.js').Model['reminder']) => void} world.notice shows it on the page
 * @param {(news: import('../notifications/notify.js').News) => void} world.notify
 */
export async function announce({ index: reminder, messageIndex }, { model, ask, notice, notify }) {
  const { ok, data } = await ask(api.message(messageIndex), { after: reminder });
  if (!ok || isPaused(model())) return;
  const { id, index, text, thread, from, member } = data;
  const chat = keyIn(data, model().me?.name);
  const user = shownName(model(), from ?? data.user, Boolean(from || member));
  const words = `Reminder: ${user} in ${titleOf(model(), conversationOf(chat))}: ${oneLine(text).slice(0, 200)}`;
  notice({ index: reminder, messageIndex, words });
  notify({ chat, user, text, id, index, thread, reminder });
}
