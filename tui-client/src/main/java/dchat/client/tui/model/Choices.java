package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.ChatEvent;
import dchat.client.tui.text.Filter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The entries of a list that match its filter, the best first.
 *
 * @param at the position of the chosen one
 */
public record Choices(List<Choice> all, int at) {
  /**
   * An entry that matches.
   *
   * @param number its position without a filter, from 1, as {@code /activity 3} takes it
   */
  public record Choice(Entry entry, int number, int rank) {}

  public static Choices of(Model model, Mode.Choosing list) {
    Filter filter = new Filter(list.filter());
    boolean isFiltered = !list.filter().isBlank();
    List<Choice> all = new ArrayList<>();
    int number = 0;
    for (Entry entry : Offers.of(model, list)) {
      OptionalInt rank = isFiltered ? rank(model.chat(), entry, filter) : OptionalInt.of(0);
      number++;
      if (rank.isPresent()) {
        all.add(new Choice(entry, number, rank.getAsInt()));
      }
    }
    all.sort(
        Comparator.comparingInt(Choice::rank)
            .thenComparing(one -> isFiltered && isGroup(one.entry())));
    Predicate<Entry> isChosen =
        entry ->
            list.key()
                .map(key -> key.equals(key(model.chat(), entry)))
                .orElse(!isFiltered && entry.isUnread());
    int at =
        IntStream.concat(IntStream.of(list.at()), IntStream.range(0, all.size()))
            .filter(i -> i < all.size())
            .filter(i -> isChosen.test(all.get(i).entry()))
            .findFirst()
            .orElse(list.at());
    return new Choices(all, 0).moved(at);
  }

  /** Chooses the entry at a position, or the nearest one. */
  public Choices moved(int position) {
    return new Choices(all, Math.clamp(position, 0, Math.max(0, all.size() - 1)));
  }

  /** Returns the entry that Enter opens. */
  public Optional<Entry> chosen() {
    return all.isEmpty() ? Optional.empty() : Optional.of(all.get(at).entry());
  }

  /** Shows the list. The chosen entry stays the same when others arrive or change their order. */
  public Model shown(Model model, Mode.Choosing list) {
    Optional<String> key = chosen().map(entry -> key(model.chat(), entry));
    return model.mode(new Mode.Choosing(list.source(), list.outcome(), list.filter(), key, at));
  }

  private static String key(Chat chat, Entry entry) {
    return switch (entry) {
      case Entry.Chatting(ConversationId id, boolean _) -> {
        OptionalLong permanent = id.isDirect() ? OptionalLong.empty() : chat.permanentId(id);
        yield permanent.isPresent() ? "room " + permanent.getAsLong() : id.label();
      }
      case Entry.Called called -> "item " + called.item().index();
      case Entry.Followed thread -> "thread " + thread.target().place().key();
      case Entry.Saved saved -> "message " + saved.message().index();
      case Entry.Listed listed -> listed.id().label();
      case Entry.Found found -> "message " + found.message().index();
    };
  }

  private static OptionalInt rank(Chat chat, Entry entry, Filter filter) {
    return switch (entry) {
      case Entry.Chatting(ConversationId id, boolean _) when id.isDirect() ->
          rankDirect(chat, (ConversationId.Direct) id, filter);
      case Entry.Chatting room ->
          filter.rank(List.of(room.id().label()), chat.room(room.id()).topic());
      case Entry.Listed listed -> filter.rank(List.of(listed.id().label()), listed.room().topic());
      case Entry.Followed thread -> {
        String root = thread.root().map(line -> words(chat, line.user(), line.text())).orElse("");
        yield filter.rank(List.of(), words(chat, thread.target().place().conversation(), root));
      }
      case Entry.Called called -> filter.rank(List.of(), words(chat, called.item().message()));
      case Entry.Saved saved -> filter.rank(List.of(), words(chat, saved.message()));
      case Entry.Found found -> filter.rank(List.of(), words(chat, found.message()));
    };
  }

  private static boolean isGroup(Entry entry) {
    return entry instanceof Entry.Chatting one && one.id().isGroup();
  }

  /** A group never ranks above a member who matches too, or private words would reach others. */
  private static OptionalInt rankDirect(Chat chat, ConversationId.Direct id, Filter filter) {
    Function<ConversationId, OptionalInt> byName =
        one -> filter.rank(List.of(one.label(), "@" + chat.displayNames().label(one)), "");
    OptionalInt own = byName.apply(id);
    return own.isEmpty() || !id.isGroup()
        ? own
        : Stream.concat(Stream.of(id), id.others().stream().map(ConversationId::direct))
            .flatMapToInt(one -> byName.apply(one).stream())
            .max();
  }

  private static String words(Chat chat, ChatEvent message) {
    return words(chat, message.conversation(), words(chat, message.user(), message.text()));
  }

  private static String words(Chat chat, ConversationId where, String text) {
    return String.join(" ", where.label(), chat.displayNames().label(where), text);
  }

  private static String words(Chat chat, String author, String text) {
    return String.join(" ", author, chat.displayNames().of(author), text);
  }
}
