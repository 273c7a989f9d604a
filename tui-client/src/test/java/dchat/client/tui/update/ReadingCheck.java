package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.rooms.Unread;
import dchat.client.api.rooms.UnreadSet.Mention;
import dchat.client.api.threads.ThreadRoot;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Attention;
import dchat.client.tui.model.Chat;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Marks;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.PlaceState;
import dchat.client.tui.model.Reading;
import dchat.client.tui.model.Request;
import dchat.client.tui.text.Frame;
import dchat.client.tui.view.Viewport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks both directions: mentions and direct messages are read only on the screen, and nothing
 * stays unread that the user has seen, or has skipped by reaching the end of a room.
 */
final class ReadingCheck {
  private final Simulation simulation;
  private final TestClient c;

  /** The states that the user has looked at. Layout is slow, so it waits until a check needs it. */
  private final List<Screen> screens = new ArrayList<>();

  /** Whether the last key ran a command below unread messages, which it must leave unread. */
  private boolean ranCommandBelowUnread;

  /** The latest version of each message in the screens that were laid out. */
  private final Map<String, Long> seen = new HashMap<>();

  /** How far the user has marked each place as read. */
  private final Map<String, Long> givenUp = new HashMap<>();

  /** Up to here, the user may have skipped messages on purpose, but no mentions. */
  private final Map<String, Long> skipped = new HashMap<>();

  /** The markers that a killed client hadn't sent, until it sends another one for that place. */
  private final Map<String, Long> lost = new HashMap<>();

  /**
   * @param since the log index of the text that has to be seen
   */
  private record News(String id, long index, long since, boolean isMention) {}

  private record Screen(Model model, long witnessed) {}

  ReadingCheck(Simulation simulation) {
    this.simulation = simulation;
    c = simulation.c;
  }

  void look(Model model) {
    if (simulation.isLookingAt(model)) {
      screens.add(new Screen(model, simulation.witnessed()));
      for (Pane pane : model.visible()) {
        if (isAtEndOfRoom(model, pane)) {
          skipped.merge(
              key(pane.place(), model.chat().currentRoom().permanentId()),
              Math.min(simulation.witnessed(), model.chat().lastIndex()),
              Math::max);
        }
      }
    }
  }

  private static boolean isAtEndOfRoom(Model model, Pane pane) {
    return !pane.conversation().isDirect()
        && pane.anchor().isEmpty()
        && model.chat().in(pane.place()).loaded().live();
  }

  void checkStep(Model before, Msg msg) {
    look(c.model);
    if (msg instanceof Msg.Pressed(Key key)) {
      ranCommandBelowUnread =
          key.name() == Key.Name.ENTER
              && before.pane().editor().text().matches("/(?!/|read\\b|me\\b).*")
              && before.chat().current().equals(c.model.chat().current())
              && before.chat().shown().reading().hasNews();
    } else if (msg.equals(new Msg.Focused(true))) {
      ranCommandBelowUnread = false;
    }
    boolean skips =
        msg instanceof Msg.Pressed(Key key)
            && (key.name() == Key.Name.END
                || key.name() == Key.Name.ENTER
                    && before.pane().editor().text().startsWith("w")
                    && before.pane().anchor().isEmpty());
    if (skips && !before.chat().current().isDirect()) {
      note(skipped, before.chat());
    }
    for (Pane pane : before.visible()) {
      if (c.model.chat().find(pane.place()).isPresent()
          && c.model.chat().room(pane.conversation()).gone().isEmpty()) {
        checkTrace(before, pane.place());
        checkHint(before, pane.place(), msg);
      }
    }
    if (msg instanceof Msg.Streamed(StreamEvent.Happened(ChatEvent event))
        && event.type() == ChatEvent.Type.CHAT) {
      checkCounted(before.chat(), event);
      event.root().ifPresent(root -> checkRoot(before.chat(), root, event));
    }
    if (msg instanceof Msg.Streamed(StreamEvent.Live _) && c.model.hasOwnRooms()) {
      Attention.Refresh counts = c.model.chat().attention().refresh();
      assertThat(counts.stale() || counts.isAsking())
          .as("2: a reconnect leads to new counts")
          .isTrue();
    }
  }

  /** What this client reads unseen leaves a hint, so a key that leaves must not read it. */
  private void checkTrace(Model before, Place place) {
    long from = before.chat().in(place).reading().seen();
    Reading now = c.model.chat().in(place).reading();
    if (now.seen() <= from
        || Marks.unsent(c.model).stream()
            .noneMatch(marker -> marker.place().equals(place) && marker.index() == now.seen())) {
      return;
    }
    long dismissedTo =
        givenUp.getOrDefault(key(place, before.chat().currentRoom().permanentId()), 0L);
    Set<Long> unread = simulation.cluster.unreadMessages().keySet();
    for (Line line :
        before.chat().in(place).loaded().ofOthersAfter(Math.max(from, dismissedTo), before.me())) {
      boolean isPassed = line.index() <= now.seen() && unread.contains(line.index());
      if (simulation.count(
          Situation.OVERLOOKED,
          isPassed && !wasSeen(new News(line.id(), line.index(), 0, false)))) {
        assertThat(now.overlooked())
            .as("3: a hint leads to message %d, which was read unseen", line.index())
            .hasValueSatisfying(one -> assertThat(one.after()).isLessThan(line.index()));
      }
    }
  }

  /** A hint stays until the user sees its place, dismisses it or leaves, and no longer. */
  private void checkHint(Model before, Place place, Msg msg) {
    PlaceState now = c.model.chat().in(place);
    Optional<Reading.Overlooked> old = before.chat().in(place).reading().overlooked();
    if (old.isEmpty() || c.model.chat().panes().showing(place).isEmpty()) {
      boolean isNext =
          msg instanceof Msg.Pressed(Key key)
              && (key.name() == Key.Name.F4
                  || key.equals(Key.alt("a"))
                  || before.pane().editor().text().startsWith("/next"));
      assertThat(old.flatMap(any -> now.reading().overlooked()))
          .as("3: leaving ends the hint, unless F4 has to come back for it")
          .isEqualTo(old.filter(one -> isNext && !one.isKnown()));
      return;
    }
    boolean dismisses =
        msg instanceof Msg.Pressed(Key key)
            && (key.name() == Key.Name.ESCAPE || before.pane().editor().text().startsWith("/read"));
    List<Line> lines = now.loaded().ofOthersAfter(old.get().after(), before.me());
    if (now.reading().overlooked().isEmpty() && !dismisses && !lines.isEmpty()) {
      simulation.count(Situation.HINT_FOLLOWED, true);
      assertThat(wasSeen(new News(lines.getLast().id(), lines.getLast().index(), 0, false)))
          .as("3: the hint stays until its place was seen")
          .isTrue();
    }
  }

  /** Each mention that counts as seen has the reader's name on the screen. */
  private void checkNames(Model model, List<Line> seen) {
    String name = "@" + simulation.session.name();
    long mentions =
        seen.stream()
            .filter(line -> model.reader().isCalledBy(line) && line.text().contains(name))
            .count();
    if (mentions > 0) {
      Frame frame = c.view.draw(model);
      assertThat(
              IntStream.range(0, model.ui().size().rows())
                  .map(row -> frame.row(row).split(name, -1).length - 1)
                  .sum())
          .as("3: a mention is seen with its own row")
          .isGreaterThanOrEqualTo((int) mentions);
    }
  }

  private void checkRoot(Chat before, ThreadRoot root, ChatEvent reply) {
    Function<Chat, Optional<Line>> find =
        chat -> chat.find(Place.of(reply.conversation())).flatMap(room -> room.message(root.id()));
    Optional<MessageDetails> old =
        find.apply(before)
            .filter(line -> line.summary().version() < root.summary().version())
            .map(Line::details);
    Optional<MessageDetails> now = find.apply(c.model.chat()).map(Line::details);
    if (old.isPresent() && now.isPresent() && !reply.isTakenBack()) {
      boolean isOwn = reply.user().equals(simulation.session.name());
      assertThat(
              List.of(
                  now.get().is(MessageDetails.NEW_REPLIES), now.get().is(MessageDetails.FOLLOWING)))
          .as("2: whether %s is new and followed", root.id())
          .isEqualTo(
              List.of(
                  !isOwn || old.get().is(MessageDetails.NEW_REPLIES),
                  isOwn || reply.cause().isPresent() || old.get().is(MessageDetails.FOLLOWING)));
    }
  }

  /** The next counts from a node would hide a mistake here. */
  private void checkCounted(Chat before, ChatEvent message) {
    ConversationId id = message.conversation();
    if (!before.has(id)
        || before.room(id).gone().isPresent()
        || message.index() <= simulation.countedTo()
        || before.isOpen(id) && simulation.isLookingAt(c.model)) {
      return;
    }
    PlaceState old = before.room(id).main();
    PlaceState now = c.model.chat().room(id).main();
    boolean isNews =
        message.user().equals(simulation.colleague.name)
            && !message.isOnlyInThread()
            && !message.isTakenBack()
            && message.index() > old.reading().seen();
    simulation.count(Situation.COUNTED, isNews);
    // A page may have added it already, or the stream before a lagging node's snapshot.
    Mention item = new Mention(message.index(), message.index());
    boolean isListed = old.reading().unread().mentions().contains(item);
    boolean grows =
        old.unread() < 100 && !old.reading().unread().messages().contains(message.index());
    assertThat(List.of(now.unread() - old.unread(), now.mentions() - old.mentions()))
        .as("2: what message %d adds to unread messages and mentions", message.index())
        .isEqualTo(
            List.of(
                isNews && before.room(id).isJoined() && grows ? 1 : 0,
                isNews && !isListed && BellCheck.isMention(message.cause()) ? 1 : 0));
  }

  /** Notes that the user is about to mark a conversation as read. */
  void markedAsRead() {
    note(givenUp, c.model.chat());
  }

  private static void note(Map<String, Long> limits, Chat chat) {
    limits.merge(key(chat.place(), chat.currentRoom().permanentId()), chat.lastIndex(), Math::max);
  }

  /** Rooms change their names. */
  private static String key(Place place, OptionalLong id) {
    return place.thread().orElse(place.conversation().isDirect() ? place.key() : id.toString());
  }

  /** Sends a request, and checks the messages that it marks as read. */
  <T> Outcome<T> check(Request<T> request, Supplier<Outcome<T>> send) {
    boolean isRead =
        request instanceof Request.Marker
            || request instanceof Request.Api<T>(Call<T> call)
                && call.path().startsWith("/v1/activity/");
    if (simulation.isWild || !isRead) {
      return send.get();
    }
    Set<News> passed = unread();
    Outcome<T> response = send.get();
    passed.removeAll(unread());
    String place =
        request instanceof Request.Marker marker
            ? key(marker.place(), marker.conversationId())
            : "";
    lost.remove(place);
    for (News news : passed) {
      if (news.index() > givenUp.getOrDefault(place, 0L)
          && (news.isMention() || news.index() > skipped.getOrDefault(place, 0L))) {
        simulation.count(news.isMention() ? Situation.MENTION_READ : Situation.MESSAGE_READ, true);
        assertThat(wasSeen(news)).as("3: %s was on the screen before %s", news, request).isTrue();
      }
    }
    return response;
  }

  private Set<News> unread() {
    Set<News> all = new LinkedHashSet<>();
    simulation
        .cluster
        .unreadMentions(simulation.session.name())
        .forEach(
            item ->
                all.add(new News(item.message().id(), item.message().index(), item.index(), true)));
    simulation
        .cluster
        .unreadMessages()
        .forEach((index, id) -> all.add(new News(id, index, 0, false)));
    return all;
  }

  void lose(Request.Marker marker) {
    lost.put(key(marker.place(), marker.conversationId()), marker.index());
  }

  boolean wasReadInThread(Line reply) {
    return reply.isOnlyInThread()
        && reply.index() > lost.getOrDefault(reply.root().orElseThrow().id(), 0L)
        && wasSeen(new News(reply.id(), reply.index(), 0, false));
  }

  private boolean wasSeen(News news) {
    for (int i = screens.size() - 1;
        i >= 0 && seen.getOrDefault(news.id(), -1L) < news.since();
        i--) {
      Model model = screens.get(i).model();
      long witnessed = screens.get(i).witnessed();
      if (model.chat().currentRoom().places().values().stream()
          .anyMatch(place -> place.loaded().has(news.index()))) {
        screens.remove(i);
        model.visible().stream()
            .flatMap(pane -> shown(model, pane.place()).stream())
            .filter(line -> line.index() <= witnessed)
            .forEach(line -> seen.merge(line.id(), Math.min(witnessed, version(line)), Math::max));
      }
    }
    return seen.getOrDefault(news.id(), -1L) >= news.since();
  }

  private long version(Line line) {
    return simulation.colleague.versions.getOrDefault(line.text().split(" ", 2)[0], 0L);
  }

  List<Line> shown(Model model, Place place) {
    return Viewport.of(c.view.timeline(), model.focus(place)).seen();
  }

  /**
   * Returns whether a marker at the first unread message would read an earlier mention that the
   * leader has as unread. A conversation has the mentions of replies that were also sent to it.
   */
  boolean waitsForMention(Place place) {
    long first = c.model.chat().in(place).firstUnread(c.model.reader()).orElse(0);
    return mentions(place).anyMatch(one -> one.index() < first);
  }

  private Stream<Mention> mentions(Place place) {
    PlaceState state = c.model.chat().in(place);
    Unread counts = simulation.counts();
    Stream<Mention> inRoom =
        counts
            .entries()
            .getOrDefault(place.conversation(), Unread.Entry.UNJOINED)
            .unread()
            .allMentions()
            .filter(one -> !place.isThread() || isReply(state, one.message()));
    Stream<Mention> inThread =
        counts.threads().stream()
            .filter(thread -> place.equals(Place.of(thread.conversation(), thread.id())))
            .flatMap(thread -> thread.unread().allMentions());
    return Stream.concat(inRoom, inThread);
  }

  private static boolean isReply(PlaceState thread, long index) {
    return thread.lines().stream()
        .anyMatch(line -> line.index() == index && line.root().isPresent());
  }

  /** Neither a mention nor the first unread message stays unread while the user looks at it. */
  void checkAtRest() {
    Chat chat = c.model.chat();
    if (!simulation.isLookingAt(c.model) || chat.currentRoom().gone().isPresent()) {
      return;
    }
    Set<News> unread = unread();
    for (Pane pane : c.model.visible()) {
      PlaceState state = chat.in(pane.place());
      if (state.reading().phase() == Reading.Phase.HELD) {
        continue;
      }
      checkNames(c.model, shown(c.model, pane.place()));
      if (state.coversOverlooked()) {
        assertThat(state.overlooked(c.model.reader()).reversed().stream().limit(1))
            .as("3: no hint leads to a message on the screen")
            .noneMatch(
                line ->
                    line.index() <= simulation.witnessed()
                        && shown(c.model, pane.place()).contains(line));
      }
      List<Long> shown =
          shown(c.model, pane.place()).stream()
              .filter(line -> line.isOnlyInThread() == pane.place().isThread())
              .map(Line::index)
              .filter(index -> index <= simulation.witnessed())
              .toList();
      assertThat(unread)
          .as("3: mentions on the screen are read")
          .noneMatch(
              news ->
                  news.isMention()
                      && news.since() <= simulation.witnessed()
                      && shown.contains(news.index()));
      if (isAtEndOfRoom(c.model, pane) && !shown.isEmpty() && !ranCommandBelowUnread) {
        long mention =
            mentions(pane.place()).mapToLong(Mention::index).min().orElse(Long.MAX_VALUE);
        simulation.count(Situation.READ_AT_END, true);
        assertThat(state.reading().unread().messages())
            .as("3: at the end of a room, everything before the first unseen mention is read")
            .noneMatch(index -> index < mention && index <= shown.getLast());
      }
      if (state.unread() > 0
          && !waitsForMention(pane.place())
          && state.loaded().covers(state.reading().seen() + 1)) {
        assertThat(shown)
            .as("3: the screen is read")
            .doesNotContain(state.firstUnread(c.model.reader()).orElse(0));
      }
    }
  }
}
