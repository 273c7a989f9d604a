package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.Part;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.api.rooms.Unread;
import dchat.client.api.threads.UnreadThread;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Lines;
import dchat.client.tui.model.Listing;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.PlaceState;
import dchat.client.tui.model.Reading;
import dchat.client.tui.model.Request;
import dchat.client.tui.view.Viewport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Short tasks at a quiet moment of a {@link Simulation}. Nothing interferes, so each has one right
 * result.
 */
record Errands(Simulation simulation, RandomUser user) {
  void runOne() {
    user.closeThread();
    simulation.settle();
    if (!model().pane().draft().isEmpty()) {
      return;
    }
    switch (simulation.random.nextInt(19)) {
      case 0, 1, 2 -> openUnread();
      case 3, 4 -> openThread();
      case 5 -> read();
      case 6, 7 -> markUnread();
      case 9, 10 -> stayAway();
      case 12, 13 -> lunch();
      case 8 -> nextUnread();
      case 14, 15, 16, 17, 18 -> simulation.openings.wanderAndReturn(user);
      default -> scrollToStart();
    }
    simulation.settle();
  }

  private Model model() {
    return simulation.c.model;
  }

  private Unread.Entry counts(ConversationId id) {
    return simulation.counts().entries().getOrDefault(id, Unread.Entry.UNJOINED);
  }

  private void enter(String command) {
    user.enter(command);
    simulation.settle();
  }

  private void openUnread() {
    List<ConversationId> unread =
        model().listing().unread().stream()
            .filter(id -> !model().chat().isOpen(id) && counts(id).joined())
            // Openings checks the conversations that have a place.
            .filter(id -> model().chat().room(id).main().bookmark().isEmpty())
            .toList();
    if (unread.isEmpty()) {
      return;
    }
    ConversationId id = user.any(unread);
    Unread.Entry old = counts(id);
    List<Long> news = new SameAsNode(simulation).unreadIn(id, old);
    enter((id.isDirect() ? "/dm " : "/room ") + id.name());
    if (simulation.count(
        Situation.OPENED_AT_UNREAD,
        !news.isEmpty() && news.getFirst() <= old.unread().firstMention().orElse(Long.MAX_VALUE))) {
      boolean isCutOff =
          model().chat().shown().firstUnread(model().reader()).orElse(0) == news.getFirst()
              && isFirstUnreadCutOff();
      assertThat(counts(id).marker())
          .as("3: %s opens at its first unread message", id)
          .isGreaterThanOrEqualTo(isCutOff ? old.marker() : news.getFirst());
      assertThat(model().chat().shown().newSince())
          .as("3: the line above new messages")
          .hasValue(news.getFirst());
    }
  }

  private void nextUnread() {
    Listing old = model().listing();
    List<ConversationId> called =
        model().chat().ids().stream()
            .filter(id -> old.badge(id) > 0 && !model().chat().isOpen(id))
            .toList();
    Place here = model().chat().place();
    user.press(Key.of(Key.Name.LEFT));
    Reading reading = model().chat().shown().reading();
    boolean isBehind =
        reading.overlooked().filter(one -> !one.isKnown()).isPresent()
            || reading.phase() == Reading.Phase.READING
                && Viewport.of(simulation.c.view.timeline(), model()).hasUnreadAbove();
    boolean waits = !here.isThread() && isCalledAwayFrom(here.conversation());
    user.press(Key.of(Key.Name.F4));
    if (isBehind && !waits) {
      assertThat(model().chat().place()).as("F4 begins with the open conversation").isEqualTo(here);
    } else if (!called.isEmpty()) {
      assertThat(model().chat().current()).as("F4 goes to a badge first").isIn(called);
    }
  }

  private void openThread() {
    List<UnreadThread> threads = simulation.counts().threads();
    if (threads.isEmpty()) {
      return;
    }
    UnreadThread thread = user.any(threads);
    if (simulation.random.nextInt(4) == 0) {
      // Another device reads it.
      simulation.cluster.ask(
          0,
          new Request.Marker(
              Place.of(thread.conversation(), thread.id()),
              model().chat().lastIndex(),
              OptionalLong.empty()));
      return;
    }
    Request.Replies page =
        new Request.Replies(thread.conversation(), thread.id(), new Part.Newest());
    long before = simulation.cluster.ask(0, page).answer().orElseThrow().marker();
    enter("/thread " + thread.root());
    if (!model().chat().place().isThread()) {
      return;
    }
    // The counts have only the newest 100 replies, so they may not change when the marker moves.
    boolean hasMoved = simulation.cluster.ask(0, page).answer().orElseThrow().marker() > before;
    boolean isHidden = hasMoved && thread.unread().messageCount() == 100;
    assertThat(isHidden ? List.<UnreadThread>of() : simulation.counts().threads())
        .as("3: a thread opens at its first unread reply")
        .noneMatch(
            one ->
                one.equals(thread)
                    && !simulation.reading.waitsForMention(model().chat().place())
                    && !isFirstUnreadCutOff());
    if (model().pane().draft().isEmpty() && simulation.random.nextInt(3) == 0) {
      enter("/unfollow");
      assertThat(simulation.counts().threads())
          .as("an unfollowed thread isn't unread")
          .noneMatch(one -> one.id().equals(thread.id()) && one.unread().mentionCount() == 0);
    }
  }

  /** In a low pane, the first unread message may start near the top and still not fit. */
  private boolean isFirstUnreadCutOff() {
    List<Line> shown = simulation.reading.shown(model(), model().chat().place());
    PlaceState state = model().chat().shown();
    long first = state.firstUnread(model().reader()).orElse(0);
    return shown.size() <= 1
        && state.lines().stream()
            .filter(line -> line.index() == first && !shown.contains(line))
            .anyMatch(line -> simulation.c.screen().contains(line.text().split(" ")[0]));
  }

  private void stayAway() {
    ConversationId id = model().chat().current();
    if (!counts(id).joined() || counts(id).unread().messageCount() > 0) {
      return;
    }
    simulation.focus(false);
    List<Long> missed = simulation.colleague.postTwice(id);
    simulation.settle();
    if (simulation.count(Situation.MISSED, !missed.isEmpty())) {
      assertThat(model().chat().shown().newSince())
          .as("3: the line above missed messages")
          .hasValue(missed.getFirst());
      assertThat(counts(id).marker())
          .as("3: missed messages stay unread")
          .isLessThan(missed.getFirst());
    }
    simulation.focus(true);
  }

  /** More than a screen arrives unseen. The user returns for the next unread, or only to leave. */
  private void lunch() {
    ConversationId id = model().chat().current();
    if (!counts(id).joined()
        || model().chat().shown().reading().hasNews()
        || model().listing().ids().size() < 2) {
      return;
    }
    // F4 would go to an earlier hint's place.
    user.press(Key.of(Key.Name.ESCAPE));
    simulation.focus(false);
    List<Long> missed = new ArrayList<>();
    while (missed.size() < model().ui().size().rows()
        && missed.addAll(simulation.colleague.postTwice(id))) {
      simulation.fetchLatest();
    }
    simulation.settle();
    if (missed.isEmpty() || model().chat().shown().reading().phase() == Reading.Phase.HELD) {
      return;
    }
    boolean leaves = simulation.count(Situation.LEFT_ON_RETURN, simulation.random.nextBoolean());
    simulation.focus(true);
    if (!leaves && simulation.random.nextBoolean()) {
      simulation.settle();
    }
    boolean isCalledAway = isCalledAwayFrom(id);
    boolean isCalledHere = !id.isDirect() && model().listing().badge(id) > 0;
    user.press(leaves ? Key.control('n') : Key.of(Key.Name.F4));
    simulation.settle();
    if (!leaves && isCalledAway) {
      assertThat(model().chat().place())
          .as("3: F4 visits mentions first")
          .isNotEqualTo(Place.of(id));
    } else if (!leaves && isCalledHere) {
      assertThat(model().chat().current()).as("3: F4 visits a mention here first").isEqualTo(id);
    } else if (simulation.count(Situation.NEXT_UNREAD_HERE, !leaves)) {
      assertThat(simulation.reading.shown(model(), model().chat().place()))
          .as("3: F4 shows what has scrolled by")
          .anyMatch(line -> line.index() == missed.getFirst());
    } else {
      assertThat(counts(id).marker())
          .as("3: a key that leaves reads nothing unseen")
          .isLessThan(missed.getFirst());
    }
  }

  private boolean isCalledAwayFrom(ConversationId id) {
    Listing listing = model().listing();
    if (id.isDirect() && listing.badge(id) > 0) {
      return false;
    }
    return listing.badges() > listing.badge(id)
        || listing.badge(id) == 0
            && listing.threads().stream()
                .anyMatch(one -> one.unread().mentionCount() > 0 || one.conversation().isDirect());
  }

  private void read() {
    boolean all = simulation.random.nextBoolean();
    simulation.reading.markedAsRead();
    enter(all ? "/read all" : "/read");
    simulation.count(Situation.ALL_READ, all);
    assertThat(all ? model().chat().ids() : List.of(model().chat().current()))
        .as("3: /read leaves nothing unread")
        .allMatch(id -> !counts(id).joined() || counts(id).unread().messageCount() == 0);
  }

  private void markUnread() {
    ConversationId id = model().chat().current();
    if (!counts(id).joined() || counts(id).unread().messageCount() > 0) {
      return;
    }
    Optional<Line> chosen = user.select(line -> line.user().equals(simulation.colleague.name));
    if (chosen.isEmpty()) {
      return;
    }
    long index = chosen.get().index();
    boolean isHere = simulation.random.nextBoolean();
    user.press(Key.ofChar(isHere ? "u" : "q"));
    if (!isHere) {
      simulation.settle();
      simulation.cluster.change(simulation.session.name(), AttentionCalls.markUnread(id, index));
    }
    simulation.settle();
    simulation.count(Situation.MARKED_UNREAD, true);
    assertThat(counts(id).marker()).as("3: message %d stays unread", index).isEqualTo(index - 1);
    assertThat(model().chat().shown().newSince())
        .as("3: the line above new messages")
        .hasValue(index);
  }

  private void scrollToStart() {
    for (int i = 0;
        i < 3
            && model().chat().shown().loaded().older()
            && model().chat().currentRoom().gone().isEmpty();
        i++) {
      Lines old = model().chat().shown().loaded();
      user.press(Key.of(Key.Name.HOME));
      simulation.settle();
      assertThat(model().chat().shown().loaded())
          .as("2: older messages are loaded")
          .isNotEqualTo(old);
      simulation.count(Situation.SCROLLED_TO_START, !model().chat().shown().loaded().older());
    }
  }
}
