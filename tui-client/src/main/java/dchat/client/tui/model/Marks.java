package dchat.client.tui.model;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Moves the reader's markers, so that unread counts are the same on every device. Each move is a
 * request and a change of the chat on every node, so moves are rare, and happen only for messages
 * of others.
 *
 * @param underWay whether a marker is being moved
 * @param notBefore when the next one may be moved
 * @param since when the first message arrived that the reader has seen and no marker covers
 * @param waiting changes of markers that must not overtake the move that is under way
 */
public record Marks(
    boolean underWay, Instant notBefore, Optional<Instant> since, List<Cmd> waiting) {
  public static final Marks START = new Marks(false, Instant.EPOCH, Optional.empty(), List.of());

  /** The pause between two moves. */
  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** The pause after a failed move. */
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(5);

  /**
   * Messages that arrive in the open conversation share a marker. Otherwise each message would
   * cause as many requests as it has readers.
   */
  private static final Duration TOGETHER = Duration.ofSeconds(30);

  /** If no key was pressed for this long, the reader may be away, so new messages stay unread. */
  private static final Duration ATTENTION = Duration.ofMinutes(1);

  /** Moves a marker if necessary. */
  public static Step update(Model model) {
    Marks marks = model.marks();
    if (!marks.underWay && !marks.waiting.isEmpty()) {
      return new Step(
          model.marks(new Marks(false, marks.notBefore, marks.since, List.of())), marks.waiting);
    }
    boolean possible =
        model.identity() instanceof Identity.Member
            && model.link().isConnected()
            && !marks.underWay
            && !marks.notBefore.isAfter(model.now());
    Optional<Cmd.MarkRead> move = possible ? next(model) : Optional.empty();
    if (move.isEmpty()) {
      return Step.of(model);
    }
    Instant since = marks.since.orElse(model.now());
    boolean open = move.get().place().equals(Place.of(model.chat().current()));
    if (open && since.plus(TOGETHER).isAfter(model.now())) {
      return Step.of(
          marks.since.isPresent()
              ? model
              : model.marks(new Marks(false, marks.notBefore, Optional.of(since), List.of())));
    }
    return Step.of(
        model.marks(
            new Marks(
                true, model.now().plus(PAUSE), open ? Optional.empty() : marks.since, List.of())),
        move.get());
  }

  /** Runs a command as soon as no marker is being moved. */
  public Marks then(Cmd command) {
    return new Marks(
        underWay, notBefore, since, Stream.concat(waiting.stream(), Stream.of(command)).toList());
  }

  /** Returns the next move of a marker. That of the open conversation comes last. */
  private static Optional<Cmd.MarkRead> next(Model model) {
    Chat chat = model.chat();
    return chat.conversations().all().stream()
        .flatMap(room -> due(room, !chat.isOpen(room.id())).stream())
        .findFirst()
        .or(() -> due(chat.currentRoom(), true))
        .map(place -> new Cmd.MarkRead(place, chat.in(place).reading().seen()));
  }

  private static Optional<Place> due(Conversation room, boolean itself) {
    return itself && room.isWorthMarking()
        ? Optional.of(Place.of(room.id()))
        : room.threads().dueMarker().map(root -> Place.of(room.id(), root));
  }

  /** Returns the move that is still due when the reader leaves. */
  public static Optional<Cmd.MarkRead> last(Model model) {
    return model.identity() instanceof Identity.Member && model.link().isConnected()
        ? next(model)
        : Optional.empty();
  }

  /** Returns the state after the reader has read messages that were waiting. */
  public Marks hurried() {
    return new Marks(underWay, notBefore, Optional.of(Instant.EPOCH), waiting);
  }

  /** Returns whether the reader is probably looking at the screen. */
  public static boolean isAttentive(Model model) {
    return Duration.between(model.ui().touched(), model.now()).compareTo(ATTENTION) < 0;
  }

  /** Returns whether the reader probably sees a message that arrives now. */
  public static boolean isWatching(Model model, Predicate<Place> showsIt) {
    return isAttentive(model)
        && model.visible().stream()
            .anyMatch(
                pane ->
                    showsIt.test(pane.place())
                        && pane.scroll().back() == 0
                        && model.chat().in(pane.place()).loaded().live());
  }

  public static Model onMarked(Model model, Msg.Marked marked) {

    Model free =
        model.marks(
            new Marks(
                false,
                marked.done() ? model.marks().notBefore : model.now().plus(PAUSE_AFTER_FAILURE),
                marked.done() ? model.marks().since : Optional.of(Instant.EPOCH),
                model.marks().waiting));
    return marked.done()
        ? afterMove(
            free.change(marked.place(), room -> room.marked(marked.index(), model.reader())),
            marked.place())
        : free;
  }

  /** Takes a thread off the list of unread ones, and drops its state if it is closed. */
  private static Model afterMove(Model model, Place place) {
    if (model.chat().thread(place).isEmpty()) {
      return model;
    }
    String root = place.thread().orElseThrow();
    Model listed =
        model.chat().room(place.conversation()).threads().isRead(root)
            ? model.attention(old -> old.threads(old.threads().without(place)))
            : model;
    return model.chat().panes().showing(place).isPresent()
        ? listed
        : listed.change(place.conversation(), room -> ThreadChanges.tidied(room, root));
  }
}
