package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.threads.ThreadRef;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Chat;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Place;
import dchat.client.tui.outbox.Outbox;
import dchat.client.tui.outbox.Pending;
import dchat.client.tui.view.Timeline;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Follows each command of a {@link Simulation} through the outbox: every change needs a reason. */
record OutboxCheck(Simulation simulation, Model before, Model after) {
  void check(Msg msg) {
    String entered =
        msg.equals(new Msg.Pressed(Key.of(Key.Name.ENTER))) ? before.pane().editor().text() : "";
    List<Pending> removed = new ArrayList<>();
    for (Pending old : before.outbox().pending()) {
      Optional<Pending> now = after.outbox().find(old.id());
      if (msg instanceof Msg.NotUploaded failed && failed.id().equals(old.id())) {
        assertThat(now).as("7: a caption isn't posted without its file").isEmpty();
      } else if (now.isEmpty()) {
        removed.add(old);
      } else {
        checkState(old, now.get(), msg, entered);
      }
    }
    if ("/drop".equals(entered) || "/edit".equals(entered)) {
      assertThat(removed).as("7: %s takes one command", entered).hasSizeLessThan(2);
      removed.forEach(
          old -> simulation.invariants.withdrawn(old.command(), "/drop".equals(entered)));
    } else {
      assertThat(removed)
          .as("7: only committed commands leave the outbox")
          .allMatch(old -> simulation.invariants.isCommitted(old.id()) || isNeedless(old, msg));
    }
    if (entered.startsWith("/retry")
        && simulation.count(Situation.RETRIED, before.outbox().rejected() > 0)) {
      assertThat(after.outbox().rejected())
          .as("7: rejected after %s", entered)
          .isEqualTo(entered.endsWith("all") ? 0 : before.outbox().rejected() - 1);
    }
    checkOrder();
    checkPrompt(msg);
    if (msg instanceof Msg.Answered(String id, Outcome.Done(Reply reply))
        && !reply.replayed()
        && reply.index() > before.chat().lastIndex()) {
      before.outbox().find(id).ifPresent(old -> checkShown(old.command(), reply.index()));
    }
  }

  /** The room exists already, or an earlier attempt may have deleted the message. */
  private static boolean isNeedless(Pending old, Msg msg) {
    return msg instanceof Msg.Answered(String id, var outcome)
        && id.equals(old.id())
        && (outcome.isRejected("room-exists")
            || outcome.isRejected("unknown-message")
                && old.mayBeCommitted()
                && old.command() instanceof Command.Change change
                && "DELETE".equals(change.method()));
  }

  private void checkState(Pending old, Pending now, Msg msg, String entered) {
    boolean isRejected = old.isRejected();
    boolean isUncertain = old.mayBeCommitted();
    if (msg instanceof Msg.NotUploaded failed
        && old.command() instanceof Command.Say say
        && !before.outbox().isUnderWay(old)) {
      isRejected |=
          before.outbox().pending().stream()
              .takeWhile(one -> one != old)
              .anyMatch(
                  one ->
                      one.id().equals(failed.id())
                          && Place.of(one.command()).equals(Place.of(say)));
    }
    if (msg instanceof Msg.Answered(String id, var outcome) && id.equals(old.id())) {
      assertThat(outcome.answer()).as("7: a confirmed command leaves the outbox").isEmpty();
      isUncertain |= !isRejected && outcome instanceof Outcome.Unknown;
      isRejected |=
          simulation.count(
              Situation.REJECTED,
              outcome instanceof Outcome.Rejected
                  && !(outcome.isRejected(Command.Say.CONVERSATION_CHANGED) && mayBeRenamed(old)));
      assertThat(simulation.c.sent()).as("7: the next attempt follows a pause").doesNotContain(id);
    }
    if (msg instanceof Msg.Streamed(StreamEvent.Happened(ChatEvent event))) {
      assertThat(event.id()).as("7: a message isn't shown twice").isNotEqualTo(old.id());
      isRejected |=
          event.type() == ChatEvent.Type.ROOM_DELETE
              && event.conversation().equals(old.command().conversation())
              && !(old.command() instanceof Command.AddRoom);
    }
    if (msg instanceof Msg.Streamed(StreamEvent.Snapshot snapshot)) {
      assertThat(snapshot.lines())
          .as("7: a message isn't shown twice")
          .noneMatch(line -> line.id().equals(old.id()));
    } else if (!entered.startsWith("/retry")) {
      assertThat(now.isRejected()).as("7: %s is rejected", old.id()).isEqualTo(isRejected);
    }
    assertThat(now.mayBeCommitted()).as("7: %s may be committed", old.id()).isEqualTo(isUncertain);
  }

  private boolean mayBeRenamed(Pending old) {
    Chat chat = before.chat();
    return chat.lastIndex() == Line.LOCAL
        || old.command() instanceof Command.Say say
            && chat.identified(say.conversationId())
                .filter(id -> chat.room(id).gone().isEmpty())
                .isPresent();
  }

  /** The first command of each conversation is sent as soon as it can be. */
  private void checkPrompt(Msg msg) {
    boolean reconnects = msg instanceof Msg.Streamed(StreamEvent.Live _);
    if (!after.link().isConnected()) {
      assertThat(simulation.c.sent()).as("7: nothing is sent without a connection").isEmpty();
    } else if (reconnects || msg instanceof Msg.Tick || msg instanceof Msg.Answered) {
      Set<ConversationId> busy =
          after.outbox().inFlight().stream().map(Outbox.Flight::queue).collect(Collectors.toSet());
      for (Pending one : after.outbox().pending()) {
        // A text with mentions waits for its audience.
        if (!one.isRejected()
            && !waitsForUpload(one)
            && busy.add(one.command().conversation())
            && !Timeline.text(one.command()).contains("@")) {
          assertThat(!reconnects && one.notBefore().isAfter(after.now()))
              .as("7: %s waits for a reason", one.id())
              .isTrue();
        }
      }
    }
  }

  private boolean waitsForUpload(Pending one) {
    List<Pending> all = after.outbox().pending();
    return simulation.uploading.contains(one.id())
        || simulation.count(
            Situation.BEHIND_UPLOAD,
            one.command() instanceof Command.Say say
                && all.subList(0, all.indexOf(one)).stream()
                    .anyMatch(
                        earlier ->
                            simulation.uploading.contains(earlier.id())
                                && !earlier.isRejected()
                                && Place.of(earlier.command()).equals(Place.of(say))));
  }

  private void checkOrder() {
    List<Pending> all = after.outbox().pending();
    if (!simulation.uploading.isEmpty()) {
      assertThat(all)
          .extracting(Pending::id)
          .as("7: an upload has its place in the outbox")
          .containsAll(simulation.uploading);
      assertThat(all)
          .as("7: no message overtakes an upload")
          .noneMatch(one -> waitsForUpload(one) && simulation.c.sent().contains(one.id()));
    }
    if (all.size() < 2) {
      return;
    }
    assertThat(
            all.stream()
                .filter(one -> !simulation.overtaken.contains(one.id()))
                .map(one -> Integer.valueOf(one.id().split("\\D+")[1]))
                .toList())
        .as("7: the outbox keeps the order of typing")
        .isSorted()
        .doesNotHaveDuplicates();
    Set<ConversationId> busy = new HashSet<>();
    for (Pending one : all) {
      if (simulation.count(
          Situation.QUEUED,
          !one.isRejected() && !waitsForUpload(one) && !busy.add(one.command().conversation()))) {
        assertThat(simulation.c.sent())
            .as("7: no command overtakes another")
            .doesNotContain(one.id());
      }
    }
  }

  /** A message must not disappear between its confirmation and its event. */
  private void checkShown(Command command, long index) {
    if (command instanceof Command.Say say && after.chat().isOpen(say.conversation())) {
      after
          .chat()
          .currentRoom()
          .places()
          .forEach(
              (place, state) -> {
                boolean belongs =
                    place.equals(Place.of(say))
                        || !place.isThread()
                            && say.thread().filter(ThreadRef::alsoInRoom).isPresent();
                boolean isRoot = place.thread().filter(say.id()::equals).isPresent();
                if (state.loaded().live() && !isRoot) {
                  assertThat(state.loaded().has(index))
                      .as("7: %s is shown in %s", say.id(), place)
                      .isEqualTo(belongs);
                }
              });
    }
  }

  /** Checks a restart. Only deletions and unfinished uploads are forgotten. */
  void checkRecalled() {
    List<Pending> kept =
        before.outbox().pending().stream()
            .filter(
                old ->
                    !(old.command() instanceof Command.Change change
                        && "/del".equals(change.shown())))
            .filter(old -> !before.outbox().isUploading(old))
            .toList();
    simulation.count(Situation.OUTBOX_RECALLED, !kept.isEmpty());
    assertThat(
            after.outbox().pending().stream()
                .map(now -> List.of(now.command(), now.isRejected(), now.mayBeCommitted()))
                .toList())
        .as("7: the outbox survives")
        .isEqualTo(
            kept.stream()
                .map(
                    old ->
                        List.of(
                            old.command(),
                            old.isRejected() || before.outbox().uploadAhead(old).isPresent(),
                            old.mayBeCommitted() || before.outbox().isUnderWay(old)))
                .toList());
  }
}
