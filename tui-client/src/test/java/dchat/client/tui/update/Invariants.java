package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Reply;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.MessageLink;
import dchat.client.api.rooms.Unread;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Choices;
import dchat.client.tui.model.Drafts;
import dchat.client.tui.model.Entry;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Request;
import dchat.client.tui.outbox.Outbox;
import dchat.client.tui.outbox.Pending;
import dchat.client.tui.text.Frame;
import dchat.client.tui.view.Timeline;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a {@link Simulation} checks.
 *
 * <ol>
 *   <li>Text goes to the conversation in which it was typed, once. A filter goes nowhere.
 *   <li>When the network is quiet, the client shows what the leader has.
 *   <li>A message is read exactly if it was on the screen, and what was read stays read.
 *   <li>The message that is being read stays in place.
 *   <li>Drafts survive the end of the client.
 *   <li>The bell rings for what concerns the user, unless something silences it.
 *   <li>The outbox sends what the user meant, in order, and forgets nothing.
 *   <li>When the network is quiet, the client shows what a newly started one shows.
 * </ol>
 */
final class Invariants {

  /** Only ever typed in a list. It matches nothing. */
  static final String FILTER = "w0.";

  private static final Pattern WORD = Pattern.compile("w\\d+\\.");

  private final Simulation simulation;
  private final TestClient c;

  /** Where each word was typed. */
  private final Map<String, Target> typed = new HashMap<>();

  private final Set<String> posted = new HashSet<>();
  private final Set<String> committed = new HashSet<>();

  private final BellCheck bell;

  /** Words that were taken out of the outbox. The client warns that they may have been sent. */
  private final Set<String> withdrawn = new HashSet<>();

  private boolean awaitsMove;
  private int steps;
  private int rests;

  /** A conversation or thread as the user recognizes it, because rooms change their names. */
  private record Target(String topicOrName, Optional<String> thread) {
    static Target of(Place place, String topic) {
      ConversationId id = place.conversation();
      return new Target(
          id.isDirect() || id.equals(ConversationId.GENERAL) ? id.key() : topic, place.thread());
    }
  }

  Invariants(Simulation simulation) {
    this.simulation = simulation;
    c = simulation.c;
    bell = new BellCheck(simulation);
  }

  void checkStep(Model before, Msg msg) {
    if (!before.identity().maySend() && !c.model.identity().maySend()) {
      assertThat(c.sent()).as("nothing is sent while the user can't post").isEmpty();
    }
    if (++steps % (simulation.isWild ? 32 : 256) == 0) {
      Frame frame = c.view.draw(c.model);
      assertThat(frame.cells()).allMatch(row -> row.size() == frame.columns());
    }
    if (!simulation.isWild) {
      checkKeyboard(before, msg);
      checkList(before, msg);
      bell.check(before, msg);
      new OutboxCheck(simulation, before, c.model).check(msg);
      new StaysInPlace(c.view, before, c.model).check(msg);
      simulation.reading.checkStep(before, msg);
    }
  }

  private void checkKeyboard(Model before, Msg msg) {
    if (c.model.pane().mode() instanceof Mode.Picking
        && !(before.pane().mode() instanceof Mode.Picking)) {
      assertThat(msg)
          .as("1: only ^X turns letters into commands")
          .isEqualTo(new Msg.Pressed(Key.control('x')));
    }
    if (msg instanceof Msg.Pressed(Key key)) {
      awaitsMove = key.name() == Key.Name.ENTER || key.name() == Key.Name.F4;
    } else if (!awaitsMove && !(msg instanceof Msg.Recalled) && !isStarting(before)) {
      assertThat(keyboard(c.model))
          .as("1: only the user moves the keyboard")
          .isEqualTo(keyboard(before));
    }
  }

  private void checkList(Model before, Msg msg) {
    assertThat(c.model.pane().editor().text())
        .as("1: a filter stays out of the input")
        .doesNotContain(FILTER);
    if (before.pane().mode() instanceof Mode.Choosing list
        && msg.equals(new Msg.Pressed(Key.of(Key.Name.ENTER)))) {
      assertThat(c.model.outbox().pending())
          .as("1: Enter in a list posts nothing")
          .hasSameSizeAs(before.outbox().pending());
      if (Choices.of(before, list).chosen().orElse(null) instanceof Entry.Chatting chosen) {
        assertThat(c.model.chat().place())
            .as("1: Enter goes to the chosen conversation")
            .isEqualTo(Place.of(chosen.id()));
      }
    }
  }

  /** The first snapshot leads from a room that it lacks to #general, unless something is typed. */
  private boolean isStarting(Model before) {
    return before.chat().lastIndex() == Line.LOCAL
        && before.pane().draft().isEmpty()
        && c.model.chat().lastIndex() != Line.LOCAL;
  }

  /** A conversation keeps its number when it is renamed. */
  private static String keyboard(Model model) {
    return model.chat().number(model.chat().current()) + " " + model.chat().place().thread();
  }

  void checkTyped(String word) {
    if (!simulation.isWild) {
      assertThat(c.model.pane().editor().text()).as("1: letters reach the input").contains(word);
      typed.put(word, Target.of(c.model.chat().place(), c.model.chat().currentRoom().topic()));
    }
  }

  void checkSending(Command command, List<Msg> responses) {
    Outbox outbox = c.model.outbox();
    assertThat(outbox.find(command.id()).filter(Pending::isRejected))
        .as("a rejected command is sent only after a retry")
        .isEmpty();
    for (Msg response : responses) {
      if (response instanceof Msg.Answered(String id, var _) && !isCommitted(id)) {
        assertThat(outbox.find(id).map(other -> other.command().conversation()))
            .as("only one command is in flight in each conversation")
            .isNotEqualTo(Optional.of(command.conversation()));
      }
    }
  }

  boolean isCommitted(String id) {
    return committed.contains(id);
  }

  void checkCommitted(Command command, Reply reply) {
    committed.add(command.id());
    simulation.count(Situation.REPEATED, reply.replayed());
    if (command instanceof Command.Say say && !reply.replayed() && !simulation.isWild) {
      String topic =
          say.conversation().isDirect()
              ? ""
              : read(new Request.OneRoom(say.conversation())).topic();
      simulation.colleague.notice(say);
      for (String word : words(say.text())) {
        assertThat(posted.add(word) || withdrawn.contains(word))
            .as("1: %s is posted once", word)
            .isTrue();
        if (typed.containsKey(word) && !typed.get(word).topicOrName().isEmpty()) {
          assertThat(Target.of(Place.of(say), topic))
              .as("1: %s goes where it was typed", word)
              .isEqualTo(typed.get(word));
        }
      }
    }
  }

  private static List<String> words(String text) {
    return WORD.matcher(text).results().map(match -> match.group()).toList();
  }

  private <T> T read(Request<T> request) {
    return simulation.cluster.ask(0, request).answer().orElseThrow();
  }

  /** Notes that the user has taken a command out of the outbox. */
  void withdrawn(Command command, boolean isDropped) {
    List<String> words = words(Timeline.text(command));
    withdrawn.addAll(words);
    if (isDropped) {
      words.forEach(typed::remove);
    }
  }

  void checkStaysRead() {
    if (simulation.isWild || !c.model.link().isConnected()) {
      return;
    }
    Unread unread = simulation.counts();
    unread
        .entries()
        .forEach(
            (id, entry) -> {
              if (entry.joined()
                  && entry.unread().messageCount() > 0
                  && c.model.chat().has(id)
                  && c.model.chat().room(id).gone().isEmpty()) {
                assertThat(c.model.chat().room(id).main().lines())
                    .as("3: what was read in %s stays read", id)
                    .noneMatch(
                        line ->
                            line.index() > entry.marker()
                                && line.index() <= c.model.chat().room(id).main().reading().seen()
                                && isLive(id, line));
              }
            });
  }

  /**
   * Returns whether a line is a message of the colleague that still exists in this conversation.
   */
  private boolean isLive(ConversationId id, Line line) {
    return simulation
        .cluster
        .ask(0, new Request.Message(new MessageLink(Optional.empty(), line.index())))
        .answer()
        .filter(
            message ->
                message.conversation().equals(id)
                    && message.user().equals(simulation.colleague.name))
        .isPresent();
  }

  void restarted() {
    awaitsMove = false;
  }

  void checkDraftsSurvive(Model before) {
    if (!simulation.isWild) {
      assertThat(drafts(c.model)).as("5: drafts survive").isEqualTo(drafts(before));
      simulation.count(Situation.DRAFT_RECALLED, !drafts(before).isEmpty());
      new OutboxCheck(simulation, before, c.model).checkRecalled();
    }
  }

  private static Set<String> drafts(Model model) {
    return Drafts.of(model.chat()).entrySet().stream()
        .filter(draft -> !draft.getValue().editor().isEmpty())
        .map(
            draft ->
                draft.getKey().key()
                    + " "
                    + draft.getValue().editor().text()
                    + " "
                    + draft.getValue().about().map(about -> about.line().id()))
        .collect(Collectors.toSet());
  }

  void checkAtRest() {
    Outbox outbox = c.model.outbox();
    assertThat(outbox.waiting()).as("nothing is waiting").isZero();
    // The client can't learn what has become of a message if its room is gone.
    assertThat(outbox.pending())
        .as("no committed message stays in the outbox")
        .noneMatch(
            pending ->
                isCommitted(pending.id())
                    && !pending.rejection().orElse("").contains("closed meanwhile"));
    Set<String> kept = new HashSet<>(posted);
    outbox.pending().forEach(pending -> kept.addAll(words(Timeline.text(pending.command()))));
    Drafts.of(c.model.chat()).values().forEach(draft -> kept.addAll(words(draft.editor().text())));
    assertThat(kept).as("1: no text is lost").containsAll(typed.keySet());
    assertThat(outbox.inFlight()).as("nothing is being sent").isEmpty();
    new SameAsNode(simulation).check();
    if (!simulation.isWild) {
      simulation.reading.checkAtRest();
      // A second client is expensive.
      if (rests++ % 8 == 0) {
        new SameAsNewClient(simulation).check();
      }
    }
  }
}
