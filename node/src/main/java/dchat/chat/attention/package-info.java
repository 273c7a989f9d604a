/**
 * Whom messages reach, and what each account follows: mentions, activity, joined rooms, stars,
 * notification levels and saved messages.
 */
package dchat.chat.attention;
