package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.api.rooms.Level;
import dchat.client.api.rooms.Unread;
import dchat.client.api.threads.ThreadPage;
import dchat.client.api.threads.ThreadRoot;
import dchat.client.tui.model.Chat;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Lines;
import dchat.client.tui.model.Listing;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.ThreadChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the client with the leader, at a quiet moment of a {@link Simulation}. */
record SameAsNode(Simulation simulation) {
  void check() {
    Model model = simulation.c.model;
    for (ConversationId id : model.chat().ids()) {
      Conversation room = model.chat().room(id);
      assertThat(
              room.main().lines().stream()
                  .filter(line -> !line.isLocal())
                  .map(Line::index)
                  .toList())
          .as("the order in %s", id)
          .isSorted()
          .doesNotHaveDuplicates();
      // The stream doesn't carry other rooms, so the client loads them when it opens them.
      if (room.gone().isEmpty() && (room.isJoined() || model.chat().isOpen(id))) {
        checkLines(Place.of(id));
      }
    }
    model
        .chat()
        .panes()
        .thread()
        .map(Pane::place)
        .filter(place -> model.chat().currentRoom().gone().isEmpty())
        .ifPresent(this::checkLines);
    if (!simulation.isWild) {
      checkCounts(model);
      assertThat(rooms(model)).as("2: the rooms").isEqualTo(listedRooms());
    }
  }

  private static Set<String> rooms(Model model) {
    return model.chat().ids().stream()
        .map(model.chat()::room)
        .filter(room -> !room.id().isDirect() && room.gone().isEmpty())
        .map(room -> room.id().name() + " " + room.topic())
        .collect(Collectors.toSet());
  }

  private Set<String> listedRooms() {
    return simulation.cluster.events(0, OptionalLong.empty(), Set.of()).stream()
        .flatMap(
            first ->
                first.event() instanceof StreamEvent.Snapshot all
                    ? all.rooms().stream()
                    : Stream.empty())
        .map(room -> room.name() + " " + room.topic())
        .collect(Collectors.toSet());
  }

  private void checkCounts(Model model) {
    Unread counts = simulation.counts();
    assertThat(model.chat().ids())
        .as("2: the conversations")
        .containsAll(counts.entries().keySet().stream().filter(id -> !isEmptyDirect(id)).toList());
    for (ConversationId id : model.chat().ids()) {
      checkCounts(model, id, counts.entries().getOrDefault(id, Unread.Entry.UNJOINED));
    }
    assertThat((long) model.listing().mentions())
        .as("2: Activity")
        .isEqualTo(counts.activity().orElseThrow());
    assertThat(model.listing().threads()).as("2: unread threads").isEqualTo(counts.threads());
    simulation.count(Situation.UNREAD_THREAD, !counts.threads().isEmpty());
    assertThat(model.chat().attention().pausedUntil())
        .as("2: the pause")
        .isEqualTo(counts.pausedUntil());
    assertThat(model.chat().attention().quietHours())
        .as("2: quiet hours")
        .isEqualTo(counts.quietHours());
  }

  private void checkCounts(Model model, ConversationId id, Unread.Entry entry) {
    Listing listing = model.listing();
    Conversation room = model.chat().room(id);
    int unread = entry.joined() ? entry.unread().messageCount() : 0;
    boolean isMuted =
        entry.level().filter(Set.of(Level.MUTED, Level.NOTHING)::contains).isPresent();
    int badge = Math.max(entry.unread().mentionCount(), id.isDirect() && !isMuted ? unread : 0);
    simulation.count(Situation.BADGE, badge > 0);
    simulation.count(isMuted ? Situation.MUTED_ROOM : Situation.UNREAD_ROOM, unread > 0);
    assertThat(List.of(listing.badge(id), listing.isUnread(id), room.main().unread() > 0))
        .as("2: badge, bold and unread of %s", id)
        .isEqualTo(List.of(badge, badge > 0 || unread > 0 && !isMuted, unread > 0));
    if (room.gone().isPresent() || id.isDirect() && entry.level().isEmpty()) {
      return;
    }
    assertThat(List.of(room.isJoined(), listing.level(id), listing.isStarred(id)))
        .as("2: the settings of %s", id)
        .isEqualTo(List.of(entry.joined(), entry.level().orElse(Level.MENTIONS), entry.starred()));
    assertThat(room.main().reading().firstMention())
        .as("2: the first mention in %s", id)
        .isEqualTo(entry.unread().firstMention());
    if (badge > 0 || entry.joined() && !model.ui().settings().closed().contains(id)) {
      assertThat(listing.ids()).as("2: the list").contains(id);
    }
    if (unread > 0) {
      // For a room, nodes only say whether something is unread.
      List<Long> news = unreadIn(id, entry);
      assertThat(room.main().unread()).as("2: unread in %s", id).isBetween(unread, news.size());
      assertThat(room.main().reading().seen()).as("2: read in %s", id).isLessThan(news.getFirst());
    }
  }

  /** The stream leaves out deleted direct messages, so it may never report such a conversation. */
  boolean isEmptyDirect(ConversationId id) {
    return id.isDirect() && stored(Place.of(id), 0, 0).filter(List::isEmpty).isPresent();
  }

  /** Returns the indexes of a conversation's unread messages. */
  List<Long> unreadIn(ConversationId id, Unread.Entry entry) {
    return stored(Place.of(id), entry.marker(), Long.MAX_VALUE).orElseThrow().stream()
        .filter(line -> !line.isTakenBack() && !line.user().equals(simulation.session.name()))
        .map(Line::index)
        .toList();
  }

  /**
   * A followed thread looks new if it has unread replies. Unseen replies from before the user
   * followed it may keep it new, although the nodes don't count them.
   */
  private void checkRoots(Conversation room, List<Line> stored) {
    for (Line root : stored) {
      if (root.summary().replies() > 0 && root.details().is(MessageDetails.FOLLOWING)) {
        room.main().message(root.id()).ifPresent(line -> checkRoot(room, line, root));
      }
    }
  }

  private void checkRoot(Conversation room, Line shown, Line stored) {
    boolean isNew = ThreadChanges.isNew(room, shown);
    boolean hasUnread = stored.details().is(MessageDetails.NEW_REPLIES);
    if (isNew && !hasUnread && !shown.details().is(MessageDetails.FOLLOWING)) {
      assertThat(stored(Place.of(room.id(), stored.id()), 0, Long.MAX_VALUE).orElseThrow())
          .as("2: unseen replies to %s", stored.id())
          .anyMatch(
              line ->
                  line.root().isPresent()
                      && line.user().equals(simulation.colleague.name)
                      && mayPrecedeFollowing(line)
                      && !simulation.reading.wasReadInThread(line));
    } else {
      assertThat(isNew).as("2: new replies to %s", stored.id()).isEqualTo(hasUnread);
    }
  }

  /** A reply that reaches a follower has a cause. An earlier one gets it only from an edit. */
  private static boolean mayPrecedeFollowing(Line reply) {
    return reply.cause().isEmpty()
        || BellCheck.isMention(reply.cause()) && reply.details().is(MessageDetails.EDITED);
  }

  /** Nothing is missing or outdated between the first and the last message that are loaded. */
  private void checkLines(Place place) {
    Chat chat = simulation.c.model.chat();
    Lines loaded = chat.in(place).loaded();
    List<Line> shown = loaded.all().stream().filter(Line::isSaid).toList();
    long first = loaded.older() && !shown.isEmpty() ? shown.getFirst().index() : 0;
    long last = loaded.live() ? Long.MAX_VALUE : loaded.last().map(Line::index).orElse(0L);
    Optional<List<Line>> stored = stored(place, Math.max(0, first - 1), last);
    if (stored.isEmpty()) {
      return;
    }
    if (chat.panes().showing(place).isPresent()) {
      assertThat(shown.isEmpty()).as("2: %s is loaded", place).isEqualTo(stored.get().isEmpty());
      assertThat(loaded.wanted().isPresent()).as("2: %s is loading", place).isFalse();
    } else if (loaded.older() && shown.isEmpty()) {
      return;
    }
    if (place.isThread()) {
      assertThat(describe(chat.in(place).root().stream()))
          .as("2: the root of %s", place)
          .isEqualTo(describe(stored.get().stream().limit(1)));
    } else if (!simulation.isWild) {
      checkRoots(chat.room(place.conversation()), stored.get());
    }
    assertThat(describe(shown.stream()))
        .as("2: the messages of %s", place)
        .isEqualTo(
            describe(
                stored.get().stream()
                    .filter(line -> line.index() >= first && line.index() <= last)));
  }

  /** Reads at least a range of messages. Returns empty if the node doesn't have the place. */
  private Optional<List<Line>> stored(Place place, long after, long upTo) {
    List<ChatEvent> all = new ArrayList<>();
    for (boolean more = true; more; ) {
      Part part = new Part.After(all.isEmpty() ? after : all.getLast().index());
      Optional<MessagePage> page;
      if (place.isThread()) {
        Optional<ThreadPage> thread =
            ask(new Request.Replies(place.conversation(), place.thread().orElseThrow(), part));
        thread.filter(any -> all.isEmpty()).ifPresent(first -> all.add(first.root()));
        page = thread.map(ThreadPage::replies);
      } else {
        page = ask(new Request.Page(place.conversation(), part, OptionalLong.empty()));
      }
      if (page.isEmpty()) {
        return Optional.empty();
      }
      all.addAll(page.get().lines());
      more = page.get().newer() && all.getLast().index() < upTo;
    }
    return Optional.of(all.stream().map(Line::of).filter(Line::isSaid).toList());
  }

  private <T> Optional<T> ask(Request<T> request) {
    return simulation.cluster.ask(0, request).answer();
  }

  private static List<List<Object>> describe(Stream<Line> lines) {
    return lines
        .map(
            line ->
                List.<Object>of(
                    line.id(),
                    line.user(),
                    line.text(),
                    BellCheck.isMention(line.cause()),
                    line.details().is("pinned"),
                    line.summary().lastReply(),
                    line.details().is(MessageDetails.EDITED),
                    line.details().reactions().entrySet().stream()
                        .map(reaction -> reaction.getKey() + new TreeSet<>(reaction.getValue()))
                        .sorted()
                        .toList(),
                    line.summary().replies(),
                    line.details().answered().map(MessageDetails.Quote::text).orElse(""),
                    line.root()
                        .filter(root -> !line.isTakenBack())
                        .map(ThreadRoot::text)
                        .orElse("")))
        .toList();
  }
}
