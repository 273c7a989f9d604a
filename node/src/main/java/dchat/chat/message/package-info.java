/**
 * Messages, their changes and read markers. {@code PostingRules} and {@code MessageRules} write
 * them, and {@code ConversationHistory} reads them.
 */
package dchat.chat.message;
