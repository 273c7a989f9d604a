package dchat.client.api.threads;

import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessagePage;

/**
 * A thread's root with some of its replies.
 *
 * @param marker the log index up to which the reader has read the thread; 0 if never
 */
public record ThreadPage(ChatEvent root, MessagePage replies, long marker) {}
