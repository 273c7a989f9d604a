package dchat.chat.search;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;

/** Stores and finds the terms of messages, depending on the kind of database. */
sealed interface SearchWords permits SqliteWords, PostgresWords {

  /**
   * A message to index.
   *
   * @param room empty for a direct message
   * @param participants the accounts in a direct conversation, in ascending order
   */
  record Line(long index, Optional<String> room, List<Long> participants, String text) {}

  /**
   * The messages to search.
   *
   * @param reader whose direct messages are included; empty for a guest
   * @param room the only room
   * @param hidden rooms that the reader can't see, so that their messages don't have to be read
   * @param after only messages with a higher log index
   */
  record Scope(OptionalLong reader, Optional<String> room, List<String> hidden, long after) {}

  /** Returns the term for a participant of a direct conversation. No word is equal to it. */
  static String person(long account) {
    return "=" + account;
  }

  /** Called in a transaction that adds many messages. */
  void expectMany(Handle handle);

  /** Adds or replaces messages, each of them only once. */
  void put(Handle handle, List<Line> lines);

  void remove(Handle handle, Collection<Long> messages);

  /** Called after many messages were added. */
  default void manyAdded(Handle handle) {}

  /** Returns the log indexes of indexed messages after this one, in order. */
  List<Long> after(Handle handle, long index, int max);

  /** Returns which messages from {@code first} to {@code last} are indexed in this room. */
  List<Long> inRoom(Handle handle, String room, long first, long last);

  /** Returns the log indexes of messages that may match, newest first. */
  List<Long> find(Handle handle, Wanted wanted, Scope scope, long before, int max);
}
