/**
 * Events in the order of the log. {@code PublicHistory} reads stored ones, and {@code EventFeed}
 * delivers new ones.
 */
package dchat.chat.event;
