package dchat.client.tui.model;

import dchat.client.api.Outcome;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.api.threads.ThreadPage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds pages to conversations and threads, after replaying the events that have overtaken them. */
public final class PageChanges {
  private PageChanges() {}

  /**
   * Applies the answer to a request for messages. A thread's marker may have moved since the node
   * read the page, and no event replays that. So the counts, which are fetched again after each
   * move, decide which threads are new.
   */
  public static Conversation messages(
      Conversation room,
      Part part,
      Outcome<MessagePage> outcome,
      List<ChatEvent> later,
      Model model) {
    UnreadThreads threads = model.chat().attention().threads();
    Place place = Place.of(room.id());
    Outcome<Lines> page =
        outcome
            .map(
                answer ->
                    replayed(place, Lines.of(part, answer), Optional.empty(), later, model.reader())
                        .loaded())
            .map(lines -> ThreadChanges.told(lines, room.id(), threads));
    return room.main(state -> state.loaded(all -> all.answered(part, page)));
  }

  /** Applies the answer to a request for replies. Its root is news for the conversation, too. */
  public static Conversation replies(
      Conversation room,
      Place place,
      Part part,
      Outcome<ThreadPage> outcome,
      List<ChatEvent> later,
      Reader reader) {
    Outcome<PlaceState> page =
        outcome.map(
            answer ->
                replayed(
                    place,
                    Lines.of(part, withRoot(answer)),
                    Optional.of(Line.of(answer.root())),
                    later,
                    reader));
    Conversation next =
        room.change(
            place,
            thread -> thread.loaded(all -> all.answered(part, page.map(PlaceState::loaded))));
    if (!(outcome instanceof Outcome.Done(ThreadPage answer))) {
      return next;
    }
    Line root = page.answer().flatMap(PlaceState::root).orElseThrow();
    return next.change(
            place,
            thread ->
                (thread.isCounted() ? thread : counted(thread, root, answer.marker(), reader))
                    .root(Optional.of(root), true))
        .each(
            state ->
                state.withMessage(
                    root.id(),
                    line ->
                        line.summary(line.summary().updatedBy(root.summary()))
                            .flagged(
                                MessageDetails.FOLLOWING,
                                root.details().is(MessageDetails.FOLLOWING))));
  }

  private static MessagePage withRoot(ThreadPage page) {
    MessagePage replies = page.replies();
    return replies.older()
        ? replies
        : new MessagePage(
            Stream.concat(Stream.of(page.root()), replies.lines().stream()).toList(),
            false,
            replies.newer());
  }

  /** A thread in which nothing is new to the reader opens at its end. */
  private static PlaceState counted(PlaceState thread, Line root, long stored, Reader reader) {
    long marker = Math.max(stored, root.index());
    long seen = thread.isWorthMarking() ? Math.max(marker, thread.reading().seen()) : marker;
    boolean hasNews =
        root.details().is(MessageDetails.NEW_REPLIES) && root.summary().lastReply() > seen;
    int unread =
        hasNews ? Math.max(1, thread.loaded().ofOthersAfter(seen, reader.name()).size()) : 0;
    return thread.reading(Reading.of(unread, seen, marker)).entered();
  }

  private static PlaceState replayed(
      Place place, Lines page, Optional<Line> root, List<ChatEvent> later, Reader reader) {
    PlaceState state = new PlaceState(page, Reading.NONE, Draft.EMPTY, root, false);
    for (ChatEvent event : later) {
      if (event.conversation().equals(place.conversation())) {
        PlaceState changed =
            event.type().changesMessage()
                ? state.changed(event, reader)
                : place.shows(event) ? state.with(Line.of(event), true) : state;
        state = ThreadChanges.summarized(changed, event, reader);
      }
    }
    return state;
  }
}
