package dchat.client.api.threads;

/**
 * The thread that a new message goes into.
 *
 * @param id the id of the thread's root, or of any reply in it
 * @param alsoInRoom whether the reply also appears in the conversation itself
 */
public record ThreadRef(String id, boolean alsoInRoom) {}
