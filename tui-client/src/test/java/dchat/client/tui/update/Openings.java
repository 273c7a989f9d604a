package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.rooms.Unread;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.PlaceState;
import dchat.client.tui.model.Request;
import dchat.client.tui.view.Viewport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Checks that a conversation with something new opens at its first new message, or at a place among
 * the new ones. The node decides what is unread.
 */
final class Openings {
  private final Simulation simulation;

  /** Where the messages begin that the user has skipped, and not scrolled through to the end. */
  private final Map<String, Long> skippedAfter = new HashMap<>();

  /** The most that was visible where the user last stayed. The window may have shrunk since. */
  private final Map<String, List<Line>> lastShown = new HashMap<>();

  Openings(Simulation simulation) {
    this.simulation = simulation;
  }

  void note(Model model) {
    PlaceState room = model.chat().currentRoom().main();
    String key = key(model, model.chat().current());
    room.reading().overlooked().ifPresent(one -> skippedAfter.merge(key, one.after(), Math::min));
    if (room.reading().overlooked().isEmpty()
        && room.loaded().live()
        && !room.loaded().isJumping()
        && !room.reading().hasNews()
        && model.chat().panes().room().anchor().isEmpty()) {
      skippedAfter.remove(key);
    }
    if (!model.chat().place().isThread()) {
      List<Line> now = model.pane().anchor().isPresent() ? shown(model) : List.of();
      lastShown.merge(key, now, (old, any) -> isPartOf(now, old) ? old : now);
    }
  }

  /** Returns whether a screen shows the beginning of an earlier one. */
  private static boolean isPartOf(List<Line> now, List<Line> earlier) {
    return !now.isEmpty()
        && !earlier.isEmpty()
        && now.getFirst().index() == earlier.getFirst().index()
        && now.getLast().index() <= earlier.getLast().index();
  }

  /** Rooms change their names. */
  private static String key(Model model, ConversationId id) {
    return id.isDirect() ? id.key() : model.chat().permanentId(id).toString();
  }

  /** The user scrolls, looks things up and leaves, while messages arrive and are read elsewhere. */
  void wanderAndReturn(RandomUser user) {
    List<ConversationId> joined =
        model().listing().ids().stream().filter(id -> id.isValid() && counts(id).joined()).toList();
    if (joined.size() < 2) {
      return;
    }
    ConversationId id = user.any(joined);
    ConversationId other = user.any(joined.stream().filter(one -> !one.equals(id)).toList());
    if (simulation.random.nextInt(4) > 0) {
      open(user, other);
      post(id, user.any(List.of(0, 20, 20)));
      open(user, id);
      for (int i = simulation.random.nextInt(4); i > 0 && model().pane().draft().isEmpty(); i--) {
        wander(user, id);
      }
    }
    open(user, other);
    if (simulation.random.nextInt(3) == 0) {
      long index = model().chat().lastIndex() - user.any(List.of(0, 10));
      var marker = new Request.Marker(Place.of(id), Math.max(0, index), OptionalLong.empty());
      simulation.cluster.ask(0, marker);
    }
    post(id, user.any(List.of(0, 1, 1, 10)));
    if (!model().chat().isOpen(id) && model().pane().draft().isEmpty()) {
      checkOpening(user, id);
    }
  }

  private void wander(RandomUser user, ConversationId id) {
    List<Line> lines = model().chat().room(id).main().lines();
    switch (simulation.random.nextInt(5)) {
      case 0, 1 -> user.press(Key.of(Key.Name.PAGE_UP));
      case 2 -> user.press(Key.of(Key.Name.PAGE_DOWN));
      case 3 -> post(id, 1);
      default ->
          user.enter("/open " + (lines.isEmpty() ? 1 : Math.max(1, user.any(lines).index())));
    }
    simulation.settle();
  }

  private void checkOpening(RandomUser user, ConversationId id) {
    Unread.Entry old = counts(id);
    boolean isMuted = model().listing().isMuted(id);
    List<Long> unread = new SameAsNode(simulation).unreadIn(id, old);
    boolean hasUnread = old.unread().messageCount() > 0 && !unread.isEmpty();
    long firstUnread = hasUnread ? unread.getFirst() : Long.MAX_VALUE;
    long mention = old.unread().firstMention().orElse(Long.MAX_VALUE);
    long skipped = skippedAfter.getOrDefault(key(model(), id), Long.MAX_VALUE);
    long first = Math.min(firstUnread, mention);
    if ((isMuted ? mention : first) == Long.MAX_VALUE) {
      return;
    }
    List<Line> left = lastShown.getOrDefault(key(model(), id), List.of());
    open(user, id);
    List<Line> shown = shown(model());
    if (shown.isEmpty()) {
      return;
    }
    long bottom = shown.getLast().index();
    // Being added to a room counts as a mention, but may have no line.
    boolean isAtEnd = model().pane().anchor().isEmpty();
    long top = shown.getFirst().index();
    boolean isAtFirst =
        List.of(first, isMuted ? mention : first).stream()
            .anyMatch(index -> top <= next(index) && (next(index) <= bottom || isAtEnd));
    long reached = isPartOf(shown, left) ? left.getLast().index() : bottom;
    boolean isAmongNew =
        !isMuted && (hasUnread && firstUnread <= next(reached + 1) || reached > skipped);
    simulation.count(isAtFirst ? Situation.OPENED_AT_FIRST_NEW : Situation.OPENED_AMONG_NEW, true);
    assertThat(isAtFirst || isAmongNew)
        .as("3: %s opens at %d or among new messages, not at %d to %d", id, first, top, bottom)
        .isTrue();
  }

  private List<Line> shown(Model model) {
    return Viewport.of(simulation.c.view.timeline(), model).touched();
  }

  /** Returns the first loaded message of somebody else from an index on. */
  private long next(long index) {
    List<Line> later = model().chat().shown().loaded().ofOthersAfter(index - 1, model().me());
    return later.isEmpty() ? index : later.getLast().index();
  }

  private void post(ConversationId id, int pairs) {
    for (int i = 0; i < pairs; i++) {
      simulation.colleague.postTwice(id);
    }
    simulation.settle();
  }

  private void open(RandomUser user, ConversationId id) {
    if (model().pane().draft().isEmpty()) {
      user.enter((id.isDirect() ? "/dm " : "/room ") + id.name());
      simulation.settle();
    }
  }

  private Model model() {
    return simulation.c.model;
  }

  private Unread.Entry counts(ConversationId id) {
    return simulation.counts().entries().getOrDefault(id, Unread.Entry.UNJOINED);
  }
}
