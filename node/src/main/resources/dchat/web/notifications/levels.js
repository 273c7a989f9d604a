// @ts-check
/**
 * Which messages notify the reader. Pure.
 *
 * @import { Chat, Line, Model } from '../state/model.js'
 */

import { previewOf } from '../messages/preview.js';
import { kindOf, shownName } from '../accounts/directory.js';
import { callIn } from '../paging/pages.js';
import { endFrom } from '../reminders/times.js';
import { levelOf } from '../state/model.js';

/** The levels of a conversation: name, label and effect. */
export const LEVELS = [
  ['all', 'All messages', 'Every message notifies you.'],
  ['mentions', 'Mentions', 'Mentions, replies to you, threads that you follow, @here and @channel notify you.'],
  ['muted', 'Muted', 'Never bold. Only your name, your groups, replies to you and your threads notify you.'],
  ['nothing', 'Nothing', 'Never bold, and only your reminders notify you. Mentions still show a badge.'],
];

/** @param {Model} model */
export const isPaused = (model) => Date.parse(model.pausedUntil) > model.now;

/** Returns whether quiet hours silence a conversation now, or any. @param {Model} model @param {Chat} [chat] */
export function isQuiet({ quietHours: quiet, now }, chat) {
  const id = chat?.conversationId;
  if (!quiet?.hours) return false;
  if (
    chat?.kind === 'room' &&
    quiet.rooms.some((one) => (id === undefined ? one.room === chat.name : one.conversationId === id))
  )
    return false;
  try {
    const clock = new Date(now).toLocaleString('en-US', {
      timeZone: quiet.timeZone,
      weekday: 'short',
      hour: '2-digit',
      minute: '2-digit',
      hourCycle: 'h23',
    });
    const [day, hour, minute] = clock.split(/\W+/);
    const at = ('Mon Tue Wed Thu Fri Sat Sun'.split(' ').indexOf(day) * 24 + Number(hour)) * 60 + Number(minute);
    return quiet.periods.some(({ from, to }) => from <= at && at < to);
  } catch {
    // This browser doesn't know the zone. No alert should be lost for that.
    return false;
  }
}

/**
 * Returns the command that notifies of a message, or none.
 *
 * @param {Model} model @param {Chat} chat @param {Line} line @param {boolean} calls whether it is meant for the reader
 * @returns {import('../app/update.js').Command[]}
 */
export function notification(model, chat, line, calls) {
  const call = callIn(model, line);
  const { user, text, mentions, id, index, thread, cause } = { ...line, ...call };
  const level = levelOf(model, chat);
  const isWanted = level !== 'nothing' && (calls || cause || (level === 'all' && chat.joined !== false));
  const isSilent = line.round || (line.pageNotice && !line.alsoInRoom);
  if (!call && (isSilent || !isWanted || isPaused(model) || isQuiet(model, chat))) return [];
  return [
    {
      do: 'notify',
      chat: chat.key,
      text: previewOf({ text, mentions, cause }, model.me?.name),
      user: shownName(model, user, kindOf(model, { ...line, ...call })),
      id,
      index,
      ...(thread && { thread }),
      ...(call && { page: call.page }),
    },
  ];
}

const YEAR = 365 * 86_400_000;

/** Returns the end of a pause, or an empty text unless it is within a year. @param {string} text @param {number} now */
export function pauseEnd(text, now) {
  const end = endFrom(text, now);
  return end - now <= YEAR ? new Date(end).toISOString() : '';
}
