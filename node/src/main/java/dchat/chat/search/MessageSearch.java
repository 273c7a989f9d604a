package dchat.chat.search;

import dchat.chat.Page;
import dchat.chat.ReadOnlyJdbi;
import dchat.chat.command.Conversation;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.Event;
import dchat.chat.event.EventRows;
import dchat.chat.search.SearchIndex.Question;
import dchat.chat.search.SearchWords.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.Handle;

/** Finds messages with the {@link SearchIndex}, and reads them from the chat's tables. */
final class MessageSearch {
  /** How many candidates to look up in the chat at a time, at most. */
  private static final int MAX_CANDIDATES = 1_000;

  /**
   * After so many lookups, the search ends. This happens only if tens of thousands of messages
   * contain all words, but not the phrase.
   */
  private static final int MAX_LOOKUPS = 30;

  /** With more hidden rooms than this, their messages are looked up in vain. */
  private static final int MAX_HIDDEN_ROOMS = 200;

  private final ReadOnlyJdbi index;
  private final ReadOnlyJdbi chat;
  private final SearchWords words;
  private final EarlierIndex earlier;
  private final LongSupplier indexed;

  /**
   * @param indexed the log index up to which {@code index} is complete
   */
  MessageSearch(
      ReadOnlyJdbi index,
      ReadOnlyJdbi chat,
      SearchWords words,
      EarlierIndex earlier,
      LongSupplier indexed) {
    this.index = index;
    this.chat = chat;
    this.words = words;
    this.earlier = earlier;
    this.indexed = indexed;
  }

  /**
   * Returns matches in rooms and direct messages that the reader may see, newest first. Whether
   * there are more doesn't depend on messages that are hidden from the reader.
   */
  Page<Event> run(Question question, int limit) {
    Wanted wanted = Wanted.of(question.text());
    Optional<Scope> scope = chat.inTransaction(handle -> scope(handle, question));
    if (scope.isEmpty()) {
      return Page.of(List.of(), limit);
    }
    List<Event> found = new ArrayList<>();
    long before = question.before();
    int max = limit + 1;
    for (int lookup = 0; lookup < MAX_LOOKUPS && found.size() <= limit; lookup++) {
      List<Long> candidates = candidates(question.text(), wanted, scope.get(), before, max);
      if (!candidates.isEmpty()) {
        chat.inTransaction(handle -> readable(handle, candidates, question.account())).stream()
            .filter(event -> wanted.matches(event.text().orElseThrow()))
            .forEach(found::add);
      }
      if (candidates.size() < max) {
        break;
      }
      before = candidates.getLast();
      max = Math.min(2 * max, MAX_CANDIDATES);
    }
    return Page.of(found, limit);
  }

  /** Returns the time of the first message after a log index. */
  Optional<Long> firstTimeAfter(long index) {
    return chat.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT at FROM chat_event WHERE type = 'chat' AND log_index > :index ORDER BY"
                        + " log_index LIMIT 1")
                .bind("index", index)
                .mapTo(Long.class)
                .findOne());
  }

  /** Returns where to search, or empty if the reader can't see the room. */
  private static Optional<Scope> scope(Handle handle, Question question) {
    if (question.room().isPresent()) {
      return Visibility.find(
              handle, new Conversation.InRoom(question.room().get()), question.account().orElse(0))
          .map(
              id -> {
                String name =
                    handle
                        .select("SELECT name FROM chat_conversation WHERE id = ?", id)
                        .mapTo(String.class)
                        .one();
                return new Scope(question.account(), Optional.of(name), List.of(), id);
              });
    }
    List<String> hidden =
        handle
            .createQuery(
                "SELECT name FROM chat_conversation WHERE id >= 0 EXCEPT SELECT name FROM"
                    + " chat_conversation c WHERE "
                    + Conversations.IS_ROOM
                    + " AND "
                    + Visibility.KNOWN
                    + " LIMIT :max")
            .bind("me", question.account().orElse(0))
            .bind("max", MAX_HIDDEN_ROOMS)
            .mapTo(String.class)
            .list();
    return Optional.of(new Scope(question.account(), Optional.empty(), hidden, 0));
  }

  private List<Long> candidates(String text, Wanted wanted, Scope scope, long before, int max) {
    return index.withHandle(
        handle -> {
          long complete = indexed.getAsLong();
          if (earlier.end() <= complete) {
            return words.find(handle, wanted, scope, before, max);
          }
          // The present index doesn't contain the newest messages yet.
          List<Long> found =
              new ArrayList<>(earlier.find(handle, text, scope, before, complete, max));
          found.addAll(
              words.find(
                  handle, wanted, scope, Math.min(before, complete + 1), max - found.size()));
          return found;
        });
  }

  /** Returns the messages that the reader may see, newest first. */
  private static List<ChatEvent> readable(
      Handle handle, List<Long> candidates, OptionalLong account) {
    return handle
        .createQuery(
            EventRows.MESSAGES
                + " WHERE log_index IN (<candidates>) AND text IS NOT NULL AND conversation IS NOT"
                + " NULL AND "
                + Visibility.READABLE
                + " ORDER BY log_index DESC")
        .bind("me", account.orElse(0))
        .bindList("candidates", candidates)
        .map((row, context) -> EventRows.read(row))
        .list();
  }
}
