package dchat.client.importer.exports;

import java.io.IOException;

/**
 * The room or direct conversation whose messages are being read.
 *
 * @param id the beginning of the ids of its messages
 */
record Destination(String id, boolean isPrivate, Sink sink) {

  /** Collects messages. */
  interface Sink {
    /** Adds a message that the user with this id has sent, or has made an app send. */
    void add(Message message, String user) throws IOException;
  }

  static Destination of(Spool.Contents room) {
    return new Destination(
        room.room().id(), room.room().members().isPresent(), (message, user) -> room.add(message));
  }

  /** Returns the user as the author of a message or a reaction here. */
  People.Author author(People people, String user, String... otherwise) {
    return isPrivate ? people.inPrivate(user, otherwise) : people.of(user, otherwise);
  }
}
