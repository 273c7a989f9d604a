// @ts-check
/** Tells the reader of a reminder whose time has come. */

import { sessionClient } from '../api/client.js';
import { kindOf, shownName, titleOf } from '../accounts/directory.js';
import { api } from '../api/calls.js';
import { oneLine } from '../messages/text.js';
import { isPaused } from '../notifications/levels.js';
import { conversationOf, keyIn } from '../state/conversation.js';
import { forgetAfter } from '../state/forget.js';

/**
 * The reader has chosen the time, so only a pause keeps this quiet. The event has no text, which may be deleted by now.
 *
 * @param {{index: number, messageIndex: number}} event
 * @param {object} world
 * @param {() => import('../state/model.js').Model} world.model
 * @param {ReturnType<typeof import('../api/client.js').sessionClient>} world.ask
 * @param {(reminder: import('../state/model.js').Model['reminders'][number]) => void} world.notice shows it on the page
 * @param {(news: import('../notifications/notify.js').News) => void} world.notify
 */
export async function announce({ index: reminder, messageIndex }, { model, ask, notice, notify }) {
  const { ok, data } = await ask(api.message(messageIndex), { after: reminder });
  if (!ok || isPaused(model())) return;
  const { id, index, text, thread, from } = data;
  const chat = keyIn(data, model().me?.name);
  const user = shownName(model(), from ?? data.user, kindOf(model(), data));
  const words = `Reminder: ${user} in ${titleOf(model(), conversationOf(chat))}: ${oneLine(text).slice(0, 200)}`;
  notice({ index: reminder, message: data, words });
  notify({ chat, user, text, id, index, thread, reminder });
}

/** @type {import('../app/update.js').Handlers} */
const HANDLERS = {
  due(model, { reminder }) {
    const others = model.reminders.filter(({ message }) => message.index !== reminder.message.index);
    return forgetAfter({ ...model, reminders: [...others, reminder] }, reminder.index);
  },

  /** Takes the first page of the unread items of Activity. */
  'still-unread'(
    model,
    /** @type {{items: {index: number}[], more: boolean, since: number}} */ { items, more, since },
  ) {
    const isUnknown = (/** @type {number} */ index) => index > since || (more && index < items[items.length - 1].index);
    return {
      ...model,
      reminders: model.reminders.filter(({ index }) => isUnknown(index) || items.some((item) => item.index === index)),
    };
  },
};

/** @param {import('../page/requests.js').World} world @param {Parameters<typeof announce>[1]['notify']} notify */
export function reminderEffects(world, notify) {
  const { model, dispatch, load } = world;
  const notice = (/** @type {object} */ reminder) => dispatch({ type: 'due', reminder }, HANDLERS);
  return {
    remind: (/** @type {any} */ event) => announce(event, { model, ask: sessionClient(world), notice, notify }),
    'check-reminders': () =>
      load('reminders', {
        call: api.activity({ unread: true }),
        delay: 1000,
        retryWhile: () => model().reminders.length,
        apply: ({ ok, data, since, isBehind }) =>
          ok && !isBehind && dispatch({ type: 'still-unread', ...data, since }, HANDLERS),
      }),
  };
}
