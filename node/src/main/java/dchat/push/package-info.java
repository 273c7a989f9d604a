/**
 * Sends notifications to browsers in which the chat is closed (Web Push, RFC 8030). {@code
 * PushEndpoint} takes subscriptions, {@code PushSender} decides what is sent, and {@code Notices}
 * when.
 */
package dchat.push;
