package dchat.chat.search;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.command.ChatSyntax;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.EventRows;
import dchat.chat.message.AttachedFile;
import dchat.chat.search.FilterNames.Place;
import dchat.chat.search.SearchIndex.Question;
import dchat.chat.search.SearchWords.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/** Finds messages with the {@link SearchIndex}, and reads them from the chat's tables. */
final class MessageSearch {
  /** How many candidates to look up in the chat at a time, at most. */
  private static final int MAX_CANDIDATES = 1_000;

  /**
   * How many messages a request reads in vain before it stops: they have all words, but not the
   * phrase, or the earlier index has found them without applying the filters.
   */
  static final int MAX_MISSES = 25_000;

  /** The index skips so many hidden rooms from the start, and others once the search meets them. */
  private static final int MAX_HIDDEN_ROOMS = 200;

  /** A search with its names looked up. The index uses the scope, the chat's tables the rest. */
  private record Plan(String words, Wanted wanted, Scope scope, List<Place> places) {
    Plan forAnyAuthorAndTime() {
      var wider =
          new Scope(
              scope.reader(),
              scope.places(),
              scope.hidden(),
              scope.after(),
              List.of(),
              scope.needsFile(),
              Period.ALWAYS);
      return new Plan(words, wanted, wider, places);
    }
  }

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
   * Returns matches in rooms and direct messages that the reader may see, newest first. Where the
   * search stops doesn't depend on messages that are hidden from the reader.
   */
  SearchPage run(Question question, int limit, int maxMisses) {
    SearchQuery query = question.query();
    OptionalLong reader = question.account();
    Optional<List<Place>> only = lookUp(reader, names -> places(names, question));
    List<Place> places = only.orElse(List.of());
    List<String> hidden =
        only.isPresent() && query.authors().isEmpty() ? List.of() : hidden(reader);
    List<String> authors =
        query.authors().stream()
            .flatMap(name -> authors(FilterNames.bare(name), reader, hidden).stream())
            .distinct()
            .toList();
    if (only.isPresent() && places.isEmpty()) {
      return SearchPage.last(List.of());
    }
    // Earlier rooms may have had the same name.
    long after = places.stream().mapToLong(place -> Math.max(0, place.id())).min().orElse(0);
    var scope =
        new Scope(
            reader,
            places.stream().map(Place::name).toList(),
            hidden,
            after,
            authors,
            query.needsFile(),
            query.period());
    var plan = new Plan(query.words(), query.wanted(), scope, places);
    return find(plan, question.before(), limit, maxMisses);
  }

  /** Counts readable messages, never lookups, whose number depends on hidden ones. */
  private SearchPage find(Plan plan, long olderThan, int limit, int maxMisses) {
    List<ChatEvent> found = new ArrayList<>();
    var hidden = new HiddenRanges();
    int misses = 0;
    long before = olderThan;
    for (int max = limit + 1; ; max = Math.min(2 * max, MAX_CANDIDATES)) {
      Scope scope = hidden.narrow(plan.scope(), before);
      // The earlier index knows no authors or times, so their filters cause misses too.
      boolean isUnfiltered = earlier.end() > indexed.getAsLong();
      List<Long> candidates = candidates(plan, scope, before, max);
      List<ChatEvent> wanted = readable(candidates, plan);
      List<ChatEvent> readable =
          isUnfiltered ? readable(candidates, plan.forAnyAuthorAndTime()) : wanted;
      Set<Long> passing = wanted.stream().map(ChatEvent::index).collect(Collectors.toSet());
      for (ChatEvent message : readable) {
        if (!passing.contains(message.index()) || !matches(message, plan)) {
          if (++misses == maxMisses) {
            return new SearchPage(found, Optional.of(message.index()), true);
          }
        } else if (found.size() == limit) {
          return new SearchPage(found, Optional.of(found.getLast().index()), false);
        } else {
          found.add(message);
        }
      }
      if (candidates.size() == max) {
        before = candidates.getLast();
        if (readable.size() < max) {
          hidden.add(chat, candidates, scope.reader().orElse(0));
        }
      } else if (scope.after() > plan.scope().after()) {
        before = scope.after() + 1;
      } else {
        return SearchPage.last(found);
      }
    }
  }

  private static boolean matches(ChatEvent message, Plan plan) {
    List<String> files = message.details().files().stream().map(AttachedFile::name).toList();
    return !(plan.scope().needsFile() && files.isEmpty())
        && plan.wanted().matches(message.text().orElseThrow(), files);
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

  private <T> T lookUp(OptionalLong reader, Function<FilterNames, T> lookUp) {
    return chat.inTransaction(handle -> lookUp.apply(new FilterNames(handle, reader)));
  }

  /** Returns the conversations to search, or empty for all. */
  private static Optional<List<Place>> places(FilterNames names, Question question) {
    Optional<List<Place>> room = question.room().map(name -> names.room(name).stream().toList());
    if (question.query().places().isEmpty()) {
      return room;
    }
    return Optional.of(
        question.query().places().stream()
            .flatMap(value -> names.places(value).stream())
            .filter(place -> room.isEmpty() || room.get().contains(place))
            .distinct()
            .toList());
  }

  /**
   * Returns the authors for a value of {@code from:}. A name without an account counts only if the
   * reader can see one of its messages, so the answer reveals nothing about private rooms.
   */
  private List<String> authors(String name, OptionalLong reader, List<String> hidden) {
    List<String> authors = new ArrayList<>();
    if (ChatSyntax.isName(name) && !name.equalsIgnoreCase("me")) {
      authors.add(SearchWords.guest(name));
      lookUp(reader, names -> names.unlistedAccounts(name))
          .forEach(account -> authors.add(SearchWords.member(account)));
    }
    Optional<Long> account = lookUp(reader, names -> names.account(name));
    account.map(SearchWords::member).ifPresent(authors::add);
    if (account.isPresent() || !authors.isEmpty() && hasWritten(authors, reader, hidden)) {
      return authors;
    }
    List<Long> similar = lookUp(reader, names -> names.accountsLike(name));
    if (similar.isEmpty()) {
      throw FilterNames.unknownPerson(name);
    }
    return similar.stream().map(SearchWords::member).toList();
  }

  private boolean hasWritten(List<String> authors, OptionalLong reader, List<String> hidden) {
    long complete = indexed.getAsLong();
    var scope = new Scope(reader, List.of(), hidden, 0, authors, false, Period.ALWAYS);
    var plan = new Plan("", Wanted.of(""), scope, List.of());
    return !find(plan, Long.MAX_VALUE, 1, MAX_MISSES).items().isEmpty()
        || chat.withHandle(
            handle ->
                select(handle, "SELECT 1 FROM chat_event WHERE log_index > :after", plan, "LIMIT 1")
                    .bind("after", complete)
                    .mapTo(Integer.class)
                    .findOne()
                    .isPresent());
  }

  private List<String> hidden(OptionalLong reader) {
    return chat.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT name FROM chat_conversation WHERE id >= 0 EXCEPT SELECT name FROM"
                        + " chat_conversation c WHERE "
                        + Conversations.IS_ROOM
                        + " AND "
                        + Visibility.KNOWN
                        + " LIMIT :max")
                .bind("me", reader.orElse(0))
                .bind("max", MAX_HIDDEN_ROOMS)
                .mapTo(String.class)
                .list());
  }

  private List<Long> candidates(Plan plan, Scope scope, long before, int max) {
    Wanted wanted = plan.wanted();
    return index.withHandle(
        handle -> {
          long complete = indexed.getAsLong();
          if (earlier.end() <= complete) {
            return words.find(handle, wanted, scope, before, max);
          }
          // The present index doesn't contain the newest messages yet.
          List<Long> found =
              new ArrayList<>(earlier.find(handle, plan.words(), scope, before, complete, max));
          found.addAll(
              words.find(
                  handle, wanted, scope, Math.min(before, complete + 1), max - found.size()));
          return found;
        });
  }

  /** Returns the messages that the reader may see and that pass the filters, newest first. */
  private List<ChatEvent> readable(List<Long> candidates, Plan plan) {
    return candidates.isEmpty()
        ? List.of()
        : chat.inTransaction(handle -> readable(handle, candidates, plan));
  }

  private static List<ChatEvent> readable(Handle handle, List<Long> candidates, Plan plan) {
    return select(
            handle,
            EventRows.MESSAGES + " WHERE log_index IN (<candidates>)",
            plan,
            "ORDER BY log_index DESC")
        .bindList("candidates", candidates)
        .map((row, context) -> EventRows.read(row))
        .list();
  }

  /** Adds the conditions of a plan to a query of {@code chat_event}. The index may be outdated. */
  private static Query select(Handle handle, String select, Plan plan, String end) {
    Scope scope = plan.scope();
    String places =
        plan.places().stream().map(place -> "" + place.id()).collect(Collectors.joining(", "));
    Query query =
        handle
            .createQuery(
                select
                    + " AND type = 'chat' AND text IS NOT NULL AND conversation IS NOT NULL"
                    + " AND at >= :from AND at < :until AND "
                    + Visibility.READABLE
                    // Adding 0 keeps the database from reading a whole room by its index.
                    + (places.isEmpty() ? "" : " AND conversation + 0 IN (" + places + ")")
                    + (scope.authors().isEmpty()
                        ? ""
                        : " AND " + Indexing.AUTHOR + " IN (<authors>)")
                    + " "
                    + end)
            .bind("me", scope.reader().orElse(0))
            .bind("from", scope.period().from())
            .bind("until", scope.period().until());
    return scope.authors().isEmpty() ? query : query.bindList("authors", scope.authors());
  }
}
