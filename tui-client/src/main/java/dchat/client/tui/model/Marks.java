package dchat.client.tui.model;

import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.messages.Command;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Moves the reader's markers, so that unread counts are the same on every device. Each move is a
 * request and a change of the chat on every node, so moves are rare, and happen only for messages
 * of others.
 *
 * @param underWay whether a marker is being moved
 * @param notBefore when the next one of a place on the screen may be moved
 * @param retryAt when they may be moved again after a failure
 * @param since when the first message arrived that the reader has seen and no marker covers
 * @param waiting changes of markers that must not overtake the move that is under way
 * @param recalled moves that an earlier run couldn't make
 */
public record Marks(
    boolean underWay,
    Instant notBefore,
    Map<Place, Instant> retryAt,
    Optional<Instant> since,
    List<Cmd.Query<?>> waiting,
    List<Request.Marker> recalled) {
  public static final Marks START =
      new Marks(false, Instant.EPOCH, Map.of(), Optional.empty(), List.of(), List.of());

  /** The pause between two moves while the reader stays in the same place. */
  private static final Duration PAUSE = Duration.ofSeconds(2);

  /**
   * Messages that arrive in the open conversation share a marker. Otherwise each message would
   * cause as many requests as it has readers.
   */
  private static final Duration TOGETHER = Duration.ofSeconds(30);

  /** Moves a marker if necessary. */
  public static Step update(Model model) {
    Marks marks = model.marks();
    if (marks.underWay) {
      return Step.of(model);
    }
    if (!marks.waiting.isEmpty()) {
      return new Step(model.marks(marks.waiting(List.of())), List.copyOf(marks.waiting));
    }
    List<Request.Marker> due =
        canSend(model)
            ? unsent(model).stream()
                .filter(marker -> !marks.isPaused(marker.place(), model.now()))
                .toList()
            : List.of();
    Optional<Request.Marker> left =
        due.stream()
            .filter(marker -> model.chat().panes().showing(marker.place()).isEmpty())
            .findFirst();
    if (left.isPresent()) {
      return move(model, left.get(), marks.since);
    }
    if (due.isEmpty() || marks.notBefore.isAfter(model.now())) {
      return Step.of(model);
    }
    Instant since = marks.since.orElse(model.now());
    boolean isThread = due.getFirst().place().isThread();
    if (isThread || !since.plus(TOGETHER).isAfter(model.now())) {
      return move(model, due.getFirst(), isThread ? marks.since : Optional.empty());
    }
    return Step.of(marks.since.isPresent() ? model : model.marks(marks.since(since)));
  }

  /** Returns whether there is a connection, and a snapshot has said what the rooms are called. */
  public static boolean canSend(Model model) {
    return model.identity() instanceof Identity.Member
        && model.link().isConnected()
        && model.chat().lastIndex() != Line.LOCAL;
  }

  private boolean isPaused(Place place, Instant now) {
    return retryAt.getOrDefault(place, now).isAfter(now);
  }

  private static Step move(Model model, Request.Marker marker, Optional<Instant> since) {
    Marks marks = model.marks();
    return Step.of(
        model.marks(
            new Marks(
                true,
                model.now().plus(PAUSE),
                marks.retryAt,
                since,
                marks.waiting,
                marks.recalled)),
        Cmd.Query.of(model, marker, (m, outcome) -> Step.of(onMarked(m, marker, outcome))));
  }

  private Marks since(Instant first) {
    return new Marks(underWay, notBefore, retryAt, Optional.of(first), waiting, recalled);
  }

  private Marks waiting(List<Cmd.Query<?>> next) {
    return new Marks(underWay, notBefore, retryAt, since, next, recalled);
  }

  /** Sends a query as soon as no marker is being moved. */
  public Marks then(Cmd.Query<?> query) {
    return waiting(Stream.concat(waiting.stream(), Stream.of(query)).toList());
  }

  /** Adds the moves that an earlier run couldn't make. */
  public Marks recalling(List<Request.Marker> earlier) {
    List<Request.Marker> all = Stream.concat(recalled.stream(), earlier.stream()).toList();
    return earlier.isEmpty()
        ? this
        : new Marks(underWay, notBefore, retryAt, since, waiting, all).hurried();
  }

  /** Returns the moves that the nodes don't know of, those of threads first. */
  public static List<Request.Marker> unsent(Model model) {
    Chat chat = model.chat();
    List<Request.Marker> all = new ArrayList<>();
    for (Request.Marker old : model.marks().recalled) {
      Place place = chat.identified(old.conversationId()).map(old.place()::in).orElse(old.place());
      all.add(new Request.Marker(place, old.index(), old.conversationId()));
    }
    boolean isOwn = model.identity() instanceof Identity.Member && chat.attention().isCounted();
    for (Conversation room : chat.conversations().all()) {
      if (isOwn && room.gone().isEmpty()) {
        room.places()
            .forEach(
                (place, state) -> {
                  if (state.isWorthMarking()) {
                    all.add(
                        new Request.Marker(
                            place, state.reading().marker().own(), room.permanentId()));
                  }
                });
      }
    }
    all.sort(
        Comparator.comparing(
            Request.Marker::place,
            Comparator.comparing((Place place) -> !place.isThread()).thenComparing(Place::key)));
    return all;
  }

  /** Returns the state after the reader has read messages that were waiting. */
  public Marks hurried() {
    return since(Instant.EPOCH);
  }

  private static Model onMarked(Model model, Request.Marker marker, Outcome<Reply> outcome) {
    Marks marks = model.marks();
    Place sent = marker.place();
    Map<Place, Instant> retryAt = new HashMap<>(marks.retryAt);
    retryAt.values().removeIf(model.now()::isAfter);
    Instant later = model.now().plus(Link.RETRY);
    boolean isAnswered = outcome instanceof Outcome.Done || outcome instanceof Outcome.Rejected;
    if (!isAnswered) {
      unsent(model).forEach(other -> retryAt.put(other.place(), later));
    } else if (outcome instanceof Outcome.Rejected) {
      retryAt.put(sent, later);
    }
    List<Request.Marker> recalled =
        marks.recalled.stream().filter(old -> !isAnswered || !old.isSameMove(marker)).toList();
    Marks free = new Marks(false, marks.notBefore, retryAt, marks.since, marks.waiting, recalled);
    Place place =
        sent.in(
            RoomChanges.presentName(model.chat(), sent.conversation(), marker.conversationId()));
    // The marker of a thread that is gone counts as moved, because a retry can't help.
    if (outcome instanceof Outcome.Done || isAnswered && place.isThread()) {
      long at = outcome.answer().map(Reply::index).orElse(0L);
      UnaryOperator<PlaceState> stored =
          old -> old.reading(old.reading().stored(marker.index(), at));
      return afterMove(model.marks(free).change(place, stored), place);
    }
    // The stream reports what has become of a room, but not that another account has a name now.
    boolean isOtherAccount =
        sent.conversation().isDirect() && outcome.isRejected(Command.Say.CONVERSATION_CHANGED);
    return model
        .marks(free.hurried())
        .change(
            sent.conversation(),
            known -> isOtherAccount ? known.refused(marker.conversationId()) : known);
  }

  /** Takes a thread off the list of unread ones, and drops its state if it is closed. */
  private static Model afterMove(Model model, Place place) {
    if (!place.isThread() || model.chat().find(place).isEmpty()) {
      return model;
    }
    Model listed =
        model.chat().in(place).isRead()
            ? model.attention(old -> old.threads(old.threads().without(place)))
            : model;
    return model.chat().panes().showing(place).isPresent()
        ? listed
        : listed.change(place.conversation(), room -> ThreadChanges.tidied(room, place));
  }
}
