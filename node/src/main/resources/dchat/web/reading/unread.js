// @ts-check
/**
 * The sets of unread messages and mentions in a conversation or thread. Pure.
 *
 * @typedef {object} Item          an unread item of Activity
 * @prop {number} index            of the message, or of the edit that added the mention
 * @prop {number} [messageIndex]   absent if the reader was added to the room, and in a placeholder
 * @prop {boolean} [isPlaceholder] a node has counted it without listing it
 *
 * @typedef {ReturnType<typeof unreadSets>} Unread
 */

export const MAX_UNREAD = 100;

/** A marker reads only these items. An edit may have come after its message was shown. @param {Item} item */
export const isOriginal = (item) => item.index === item.messageIndex;

/** @param {number[]} unreadIndexes the newest ones, ascending @param {Item[]} mentionItems in the order of messages */
export const unreadSets = (unreadIndexes, mentionItems) => ({
  unreadIndexes,
  mentionItems,
  unread: unreadIndexes.length,
  mentions: mentionItems.length,
  firstMention: mentionItems.length && (mentionItems[0].messageIndex ?? mentionItems[0].index),
});

/** Reads an entry of /v1/unread. It may count more mentions than it lists. @param {any} entry */
export function setsIn({ unreadIndexes = [], mentions = 0, mentionItems = [], firstMention = 0 }) {
  const rest = Array(mentions - mentionItems.length).fill({ index: firstMention, isPlaceholder: true });
  return unreadSets(unreadIndexes, [...mentionItems, ...rest]);
}

/** @param {Unread} sets @param {number} marker */
export const unreadAfter = ({ unreadIndexes, mentionItems }, marker) =>
  unreadSets(
    unreadIndexes.filter((index) => index > marker),
    mentionItems.filter((item) => item.index > marker || !isOriginal(item)),
  );
