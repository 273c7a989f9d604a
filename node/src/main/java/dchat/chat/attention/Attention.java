package dchat.chat.attention;

/**
 * How an account follows a conversation, and what waits for it there.
 *
 * @param mentions the number of its unread items of activity
 * @param firstMention the log index of the oldest one's message; 0 if there is none
 */
public record Attention(
    boolean joined,
    boolean starred,
    String level,
    int mentions,
    long firstMention,
    UnreadIndexes indexes) {}
