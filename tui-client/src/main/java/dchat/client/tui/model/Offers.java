package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.unicode.Sanitizer;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The entries of a list before its filter: what a node has sent, and what this client knows. */
final class Offers {
  private Offers() {}

  static List<Entry> of(Model model, Mode.Choosing list) {
    List<Entry> sent = list.loaded().entries();
    return switch (list.source()) {
      case Source.Switcher(boolean joins) when joins -> conversations(model).toList();
      case Source.Switcher _ ->
          Stream.of(conversations(model), threads(model, sent, false), people(model, sent))
              .flatMap(some -> some)
              .sorted(Comparator.comparing(entry -> !entry.isUnread()))
              .toList();
      case Source.Forward _ -> Stream.concat(conversations(model), people(model, sent)).toList();
      case Source.Threads(boolean onlyUnread) -> threads(model, sent, onlyUnread).toList();
      default -> sent;
    };
  }

  /** Those that draw attention come first, then the reader's own. */
  private static Stream<Entry> conversations(Model model) {
    Listing listing = model.listing();
    Set<ConversationId> unread = new LinkedHashSet<>(listing.unread());
    return Stream.of(unread, listing.ids(), model.chat().ids())
        .flatMap(Collection::stream)
        .distinct()
        .map(id -> new Entry.Chatting(id, unread.contains(id)));
  }

  /** Returns those to whom the reader could begin to write. */
  private static Stream<Entry> people(Model model, List<Entry> sent) {
    Chat chat = model.chat();
    Stream<String> found =
        sent.stream()
            .flatMap(
                entry ->
                    entry instanceof Entry.Chatting one
                        ? Stream.of(one.id().name())
                        : Stream.empty());
    Stream<String> inGroups =
        chat.ids().stream()
            .filter(ConversationId::isGroup)
            .flatMap(id -> ((ConversationId.Direct) id).others().stream());
    return Stream.of(chat.presence().people().stream(), inGroups, found)
        .flatMap(names -> names)
        .distinct()
        .filter(name -> !(model.identity() instanceof Identity.Guest))
        .filter(name -> !chat.presence().guests().contains(name))
        .<ConversationId>map(ConversationId::direct)
        .filter(id -> !chat.has(id) && !chat.displayNames().isDeactivated(id))
        .map(id -> new Entry.Chatting(id, false));
  }

  /** A draft is listed even if its thread is gone. */
  private static Stream<Entry> threads(Model model, List<Entry> sent, boolean onlyUnread) {
    Map<Place, Entry.Followed> followed = new LinkedHashMap<>();
    sent.stream()
        .filter(Entry.Followed.class::isInstance)
        .map(Entry.Followed.class::cast)
        .forEach(entry -> followed.putIfAbsent(entry.target().place(), entry));
    Map<Place, Entry> all = new LinkedHashMap<>();
    Drafts.of(model.chat()).entrySet().stream()
        .filter(draft -> draft.getKey().isThread() && !onlyUnread)
        .sorted(Comparator.comparing(draft -> draft.getKey().key()))
        .forEach(
            draft -> {
              Entry.Followed known =
                  followed.getOrDefault(
                      draft.getKey(), local(model, ThreadTarget.of(draft.getKey()), false, ""));
              String state =
                  (known.state() + " draft: " + Sanitizer.line(draft.getValue().editor().text()))
                      .strip();
              all.put(
                  draft.getKey(),
                  new Entry.Followed(known.target(), known.root(), known.isUnread(), state));
            });
    // A mention can be unread in a thread that the reader doesn't follow.
    model.listing().threads().stream()
        .filter(thread -> thread.unread().messageCount() == 0)
        .map(ThreadTarget::of)
        .filter(target -> !followed.containsKey(target.place()))
        .forEach(
            target -> all.putIfAbsent(target.place(), local(model, target, true, "mentions you")));
    followed.forEach(all::putIfAbsent);
    return all.values().stream();
  }

  private static Entry.Followed local(
      Model model, ThreadTarget target, boolean isUnread, String state) {
    Place place = target.place();
    Optional<Line> root =
        model
            .chat()
            .find(place)
            .flatMap(PlaceState::root)
            .or(
                () ->
                    place
                        .thread()
                        .filter(id -> model.chat().has(place.conversation()))
                        .flatMap(id -> model.chat().room(place.conversation()).main().message(id)));
    return new Entry.Followed(
        root.map(line -> ThreadTarget.of(place.conversation(), line)).orElse(target),
        root,
        isUnread,
        state);
  }
}
