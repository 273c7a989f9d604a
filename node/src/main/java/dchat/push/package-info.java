/**
 * Sends notifications to browsers in which the chat is closed (Web Push, RFC 8030). {@code
 * PushEndpoint} takes subscriptions, {@code Recipients} decides who is notified, {@code Notices}
 * when, and {@code PushSender} sends.
 */
package dchat.push;
