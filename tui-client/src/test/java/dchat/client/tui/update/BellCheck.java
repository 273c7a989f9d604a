package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.Cause;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.rooms.Level;
import dchat.client.api.rooms.QuietHours;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Settings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that the bell rings exactly when the manual says so. The client learns of settings late,
 * so this uses its copy of them, which {@link SameAsNode} compares with the node's.
 */
final class BellCheck {
  private final Simulation simulation;
  private Instant rang = Instant.EPOCH;
  private final Map<List<Object>, Instant> notified = new HashMap<>();

  /** Later events are live. Empty until the connection's first heartbeat. */
  private OptionalLong backlogEnd = OptionalLong.empty();

  /** The requests for messages whose reminders are due. */
  private final Set<Request<?>> reminders = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The messages that arrived on the screen after the last key, and when they have to notify. */
  private final Map<ChatEvent, Instant> delayed = new LinkedHashMap<>();

  BellCheck(Simulation simulation) {
    this.simulation = simulation;
  }

  void check(Model before, Msg msg) {
    TestClient c = simulation.c;
    boolean rings = c.commands.contains(new Cmd.Bell());
    switch (msg) {
      case Msg.Recalled _ -> {
        rang = Instant.EPOCH;
        notified.clear();
        delayed.clear();
      }
      case Msg.Pressed _ -> forgetSeen(before);
      case Msg.Pasted _ -> forgetSeen(before);
      case Msg.Focused _ -> forgetSeen(before);
      case Msg.Tick(Instant now) -> {
        forgetSeen(before);
        List<ChatEvent> due =
            delayed.keySet().stream().filter(one -> !delayed.get(one).isAfter(now)).toList();
        due.forEach(delayed::remove);
        expect(
            before.now(now),
            due.stream().filter(one -> !isSilenced(before.now(now), one)).toList());
        simulation.count(Situation.BELL_AFTER_LAST_KEY, rings);
      }
      case Msg.Streamed(StreamEvent.Live _) -> backlogEnd = OptionalLong.empty();
      case Msg.Streamed(StreamEvent.Heartbeat beat) ->
          backlogEnd = OptionalLong.of(backlogEnd.orElse(beat.appliedIndex()));
      case Msg.Streamed(StreamEvent.Reminded _) -> {
        assertThat(c.requests(Request.Message.class)).as("6: a reminder is announced").hasSize(1);
        reminders.addAll(c.requests(Request.Message.class));
      }
      case Msg.Replied reply when reminders.contains(reply.request()) -> {
        assertThat(rings)
            .as("6: the bell for a reminder")
            .isEqualTo(
                reply.outcome().answer().isPresent()
                    && !isPaused(before)
                    && before.ui().settings().ringing() != Settings.Ringing.NONE);
        simulation.count(Situation.BELL_FOR_REMINDER, rings);
      }
      case Msg.Replied _ when !c.requested(Cmd.Notify.class).isEmpty() -> {
        // Only a real node's counts reveal that the reader was added to a private room.
        assertThat(c.requested(Cmd.Notify.class))
            .as("6: counts notify only of being added to a room")
            .allMatch(note -> note.toString().contains("added you"));
        assertThat(rings)
            .as("6: the bell for being added")
            .isEqualTo(!before.now().isBefore(rang.plusSeconds(1)));
        rang = rings ? before.now() : rang;
      }
      case Msg.Streamed(StreamEvent.Happened(ChatEvent event)) -> {
        boolean notifies = concernsReader(before, event) && !isSilenced(before, event);
        if (notifies && isOnScreen(c.model, event)) {
          notifies = false;
          if (!simulation.count(
              Situation.SILENT_ON_SCREEN, event.index() <= simulation.witnessed())) {
            delayed.put(event, before.now().plusSeconds(3));
          }
        }
        expect(before, notifies ? List.of(event) : List.of());
        boolean isOpen = before.isVisible(Place.of(event));

        simulation.count(
            Situation.BELL_WHILE_COVERED, rings && isOpen && Simulation.isCovered(before));

        simulation.count(isEdit(event) ? Situation.BELL_FOR_EDIT : Situation.BELL, rings);
      }
      default -> {}
    }
  }

  private void forgetSeen(Model model) {
    simulation.count(
        Situation.SILENT_AFTER_NEXT_KEY,
        delayed
            .keySet()
            .removeIf(one -> one.index() <= simulation.witnessed() && isOnScreen(model, one)));
  }

  /** Checks that exactly these events notify, within the rate limits. */
  private void expect(Model model, List<ChatEvent> events) {
    List<String> words = new ArrayList<>();
    for (ChatEvent event : events) {
      if (model.ui().settings().ringing() != Settings.Ringing.NONE
          && !model
              .now()
              .isBefore(notified.getOrDefault(source(event), Instant.EPOCH).plusSeconds(1))) {
        notified.put(source(event), model.now());
        words.add(event.text().split(" ")[0]);
      }
    }
    boolean rings = simulation.c.commands.contains(new Cmd.Bell());
    assertThat(rings)
        .as("6: the bell for %s", words)
        .isEqualTo(!words.isEmpty() && !model.now().isBefore(rang.plusSeconds(1)));
    rang = rings ? model.now() : rang;
    simulation.count(Situation.NOTIFIED_WITHOUT_BELL, !words.isEmpty() && !rings);
    assertThat(simulation.c.requested(Cmd.Notify.class))
        .zipSatisfy(words, (note, word) -> assertThat(note.toString()).contains(word));
  }

  private static List<Object> source(ChatEvent event) {
    return List.of(event.conversation(), event.user());
  }

  private static boolean isEdit(ChatEvent event) {
    return event.type() == ChatEvent.Type.MESSAGE_EDIT;
  }

  static boolean isMention(Optional<Cause> cause) {
    return cause.isPresent() && cause.get() != Cause.THREAD;
  }

  private static Optional<Conversation> room(Model model, ChatEvent event) {
    return Optional.of(event.conversation()).filter(model.chat()::has).map(model.chat()::room);
  }

  private static Level level(Model model, ChatEvent event) {
    return room(model, event)
        .flatMap(room -> room.subscription().level())
        .orElse(event.conversation().isDirect() ? Level.ALL : Level.MENTIONS);
  }

  private boolean concernsReader(Model model, ChatEvent event) {
    if (event.user().equals(simulation.session.name())) {
      return false;
    }
    if (isEdit(event)) {
      // A thread's page may be ahead of the stream, so the room's copy of a root decides.
      return isMention(event.cause())
          && room(model, event).stream()
              .flatMap(
                  room -> Stream.concat(Stream.of(room.main()), room.places().values().stream()))
              .flatMap(place -> place.message(event.id()).stream())
              .limit(1)
              .noneMatch(line -> isMention(line.cause()));
    }
    Level level = level(model, event);
    boolean wantsAll =
        level == Level.ALL
            || level == Level.MENTIONS && model.ui().settings().ringing() == Settings.Ringing.ALL;
    return event.type() == ChatEvent.Type.CHAT
        && !event.isTakenBack()
        && (event.cause().isPresent()
            || wantsAll
                && !event.isOnlyInThread()
                && room(model, event).map(Conversation::isJoined).orElse(true));
  }

  private boolean isSilenced(Model model, ChatEvent event) {
    boolean isOld =
        event.index() <= backlogEnd.orElse(Long.MAX_VALUE)
            && model.chat().presence().age(event.at(), model.now()).toSeconds() >= 60;
    boolean isRead =
        !event.isOnlyInThread()
            && room(model, event).filter(room -> room.main().isMarked(event.index())).isPresent();
    QuietHours quiet = model.chat().attention().quietHours();
    boolean isQuiet =
        simulation.cluster.silences(event.index())
            || quiet.include(model.now())
                && !quiet.allow(
                    event.conversation(), model.chat().permanentId(event.conversation()));
    return isRead
        || simulation.count(Situation.SILENT_WHEN_OLD, isOld)
        || simulation.count(Situation.SILENT_BY_LEVEL, level(model, event) == Level.NOTHING)
        || simulation.count(Situation.SILENT_BY_PAUSE, isPaused(model))
        || simulation.count(Situation.SILENT_BY_QUIET_HOURS, isQuiet);
  }

  private static boolean isPaused(Model model) {
    return model.chat().attention().pausedUntil().orElse(Instant.EPOCH).isAfter(model.now());
  }

  private boolean isOnScreen(Model model, ChatEvent event) {
    return simulation.isLookingAt(model)
        && model.visible().stream()
            .flatMap(pane -> simulation.reading.shown(model, pane.place()).stream())
            .anyMatch(line -> line.id().equals(event.id()));
  }
}
