package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.MessageDetails;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.PaneChanges;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.PlaceState;
import dchat.client.tui.model.Request;
import dchat.client.tui.text.Row;
import dchat.client.tui.view.ThreadRows;
import dchat.client.tui.view.Timeline;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts a second client at a quiet moment, which must show what the long-running one shows: the
 * list of conversations, and in each the title, the input's state and the messages. These may
 * differ:
 *
 * <ul>
 *   <li>Notices, and lines such as "set the topic": only the client that saw them has them.
 *   <li>The scroll position, and how much is loaded: the new client loads as much as the other.
 *   <li>The order of the list: conversations keep the numbers that they got when they appeared.
 *   <li>The order of reactions: on the screen, an emoji keeps its place while anybody has it.
 *   <li>A conversation that is open or has a draft: it stays listed, even if it is closed.
 *   <li>A direct conversation without messages: it is listed once the user has opened it.
 *   <li>A room that is neither joined nor open: the stream skips it, and opening reloads it.
 *   <li>"(new)" on a thread: it depends on what the user has seen, so {@link SameAsNode} checks it.
 * </ul>
 */
final class SameAsNewClient {
  private final Simulation simulation;
  private final Model old;
  private final TestClient fresh;

  SameAsNewClient(Simulation simulation) {
    this.simulation = simulation;
    old = simulation.c.model;
    fresh = new TestClient(old.me(), 80, 24).restart();
    fresh.model =
        fresh
            .model
            .now(old.now())
            .identity(old.identity())
            .ui(fresh.model.ui().settings(old.ui().settings()));
  }

  void check() {
    fresh.commands.clear();
    fresh.stream(new StreamEvent.Live(URI.create("http://127.0.0.1:9000")));
    simulation
        .cluster
        .events(0, OptionalLong.empty(), Set.of())
        .forEach(numbered -> fresh.stream(numbered.event()));
    settle();
    assertThat(listed(old)).as("8: the list").isEqualTo(listed(fresh.model));
    for (ConversationId id : old.chat().ids()) {
      Conversation room = old.chat().room(id);
      if (room.gone().isEmpty() && (room.isJoined() || old.chat().isOpen(id))) {
        check(id);
      }
    }
  }

  private void check(ConversationId id) {
    if (!fresh.model.chat().has(id)) {
      assertThat(said(old.chat().room(id).main())).as("8: %s is gone", id).isEmpty();
      return;
    }
    fresh.model = Rooms.enter(fresh.model, id);
    checkMessages(Place.of(id));
    assertThat(about(old, id)).as("8: about %s", id).isEqualTo(about(fresh.model, id));
    Optional<Place> thread =
        old.chat().panes().thread().map(pane -> pane.place()).filter(_ -> old.chat().isOpen(id));
    if (thread.isPresent()) {
      fresh.model =
          fresh.model.chat(
              PaneChanges.openingThread(fresh.model.chat(), thread.get().thread().orElseThrow()));
      checkMessages(thread.get());
    }
  }

  private Set<String> listed(Model model) {
    return model.listing().ids().stream()
        .filter(id -> !old.chat().isOpen(id) && !hasDraft(id) && !isEmptyDirect(id))
        .filter(id -> !fresh.model.chat().isOpen(id))
        .map(
            id ->
                "%s badge %d, bold %s, star %s"
                    .formatted(
                        model.chat().displayNames().label(id),
                        model.listing().badge(id),
                        model.listing().isUnread(id),
                        model.listing().isStarred(id)))
        .collect(Collectors.toSet());
  }

  private boolean hasDraft(ConversationId id) {
    return old.chat().has(id)
        && old.chat().room(id).places().values().stream().anyMatch(it -> !it.draft().isEmpty());
  }

  /** An erased person's name must go, even from an empty conversation. */
  private boolean isEmptyDirect(ConversationId id) {
    return id.isDirect()
        && !simulation.cluster.isErased(id.name())
        && new SameAsNode(simulation).isEmptyDirect(id);
  }

  private static List<Object> about(Model model, ConversationId id) {
    Conversation room = model.chat().room(id);
    return List.of(
        model.chat().displayNames().label(id),
        room.topic(),
        room.isArchived(),
        id.isDirect() && model.chat().displayNames().isDeactivated(id));
  }

  private void checkMessages(Place place) {
    PlaceState shown = old.chat().in(place);
    List<Line> lines = said(shown);
    long first = shown.loaded().older() && !lines.isEmpty() ? lines.getFirst().index() : 0;
    long last = shown.loaded().live() ? Long.MAX_VALUE : lines.getLast().index();
    if (lines.isEmpty() && shown.loaded().older()) {
      return;
    }
    PlaceState loaded = load(place, first);
    List<String> kept = drawn(Stream.concat(shown.root().stream(), lines.stream()));
    Stream<Line> range =
        said(loaded).stream().filter(it -> it.index() >= first && it.index() <= last);
    List<String> read = drawn(Stream.concat(loaded.root().stream(), range));
    assertThat(kept)
        .withFailMessage(
            () ->
                "8: in %s, only the old client has %s, only the new one %s"
                    .formatted(place, without(kept, read), without(read, kept)))
        .isEqualTo(read);
  }

  private static List<String> without(List<String> rows, List<String> others) {
    return rows.stream().filter(row -> !others.contains(row)).limit(2).toList();
  }

  private PlaceState load(Place place, long from) {
    for (int page = 0; page < 200; page++) {
      settle();
      PlaceState state = fresh.model.chat().in(place);
      if (state.loaded().live() && state.loaded().covers(from)) {
        return state;
      }
      // The client opens a conversation at its first unread message.
      fresh.model = state.loaded().live() ? Keys.wantOlder(fresh.model) : Keys.toNow(fresh.model);
    }
    throw new AssertionError(
        "the new client doesn't load "
            + fresh.model.chat().in(place).loaded().wanted()
            + " in "
            + place);
  }

  private static List<Line> said(PlaceState state) {
    return state.lines().stream().filter(Line::isSaid).toList();
  }

  /** Lays out the messages of either client in the new one, so that only their content counts. */
  private List<String> drawn(Stream<Line> lines) {
    Timeline timeline = fresh.view.timeline();
    return lines
        .map(SameAsNewClient::withSortedReactions)
        .map(
            line -> {
              List<Row> rows = new ArrayList<>(timeline.rows(fresh.model, line, 200));
              if (line.root().isEmpty() || !line.isTakenBack()) {
                rows.add(new Row(ThreadRows.summary(timeline, fresh.model, line, false)));
              }
              Optional<String> root =
                  line.root().filter(_ -> !line.isTakenBack()).map(it -> it.user() + it.text());
              return rows.stream()
                      .flatMap(row -> row.spans().stream())
                      .map(Row.Span::text)
                      .collect(Collectors.joining())
                  + root.orElse("");
            })
        .toList();
  }

  private static Line withSortedReactions(Line line) {
    MessageDetails it = line.details();
    var sorted = new TreeMap<>(it.reactions());
    return line.details(
        new MessageDetails(
            it.answered(), sorted, it.flags(), it.files(), it.mentions(), it.threading()));
  }

  /** Answers what the new client reads. It must change nothing, so its writes are dropped. */
  private void settle() {
    fresh.pass(Duration.ZERO);
    while (!fresh.commands.isEmpty()) {
      if (fresh.commands.removeFirst() instanceof Cmd.Query<?> query && reads(query.request())) {
        fresh.send(answer(query));
      }
    }
  }

  private boolean reads(Request<?> request) {
    return switch (request) {
      case Request.Api<?> api -> "GET".equals(api.call().method());
      case Request.People _ -> simulation.readsPeople();
      case Request.Page _, Request.Replies _, Request.OneRoom _, Request.Quoted _ -> true;
      default -> false;
    };
  }

  private <T> Msg answer(Cmd.Query<T> query) {
    return query.replied(simulation.cluster.ask(0, query.request()));
  }
}
