package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.rooms.Activity;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Marks;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Reading;
import dchat.client.tui.model.Step;
import dchat.client.tui.view.Timeline;
import dchat.client.tui.view.Viewport;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Opens a conversation at its first unread message, and counts as read what is on the screen. */
final class ReadingPosition {
  private final Timeline timeline;

  ReadingPosition(Timeline timeline) {
    this.timeline = timeline;
  }

  /** Follows a change of the model. */
  Step update(Model before, Model after) {
    Model model = open(after);
    boolean same =
        before.chat().currentRoom() == model.chat().currentRoom()
            && before.pane().scroll().equals(model.pane().scroll())
            && before.pane().mode() == model.pane().mode()
            && before.ui() == model.ui();
    return same ? Step.of(model) : look(model);
  }

  private Model open(Model model) {
    Conversation room = model.chat().currentRoom();
    Reading.Phase phase = room.reading().phase();
    if (phase != Reading.Phase.OPENING && phase != Reading.Phase.LOADING) {
      return model;
    }
    if (model.pane().mode() instanceof Mode.Picking || !room.reading().hasNews()) {
      return model.change(room.id(), r -> r.phase(Reading.Phase.READING));
    }
    if (room.loaded().isJumping()) {
      return model;
    }
    long start = room.reading().start();
    if (phase == Reading.Phase.OPENING && !room.loaded().covers(start)) {
      return model.change(room.id(), r -> r.at(start).phase(Reading.Phase.LOADING));
    }
    Model marked = withRule(model.change(room.id(), r -> r.phase(Reading.Phase.READING)));
    long first =
        start <= room.reading().seen()
            ? start
            : marked.chat().currentRoom().newSince().orElse(start);
    return marked
        .pane(marked.pane().scroll(Viewport.of(timeline, marked).backTo(first), 0))
        .marks(marked.marks().hurried());
  }

  /** Puts "new" above the first unread message. */
  private static Model withRule(Model model) {
    Conversation room = model.chat().currentRoom();
    OptionalLong first =
        room.unread() == 0 ? OptionalLong.empty() : room.firstUnread(model.reader());
    return model.change(room.id(), r -> r.reading(r.reading().since(first)));
  }

  private Step look(Model model) {
    Conversation room = model.chat().currentRoom();
    Reading reading = room.reading();
    boolean skips = reading.phase() == Reading.Phase.SKIPPING;
    boolean hasMore =
        reading.hasNews()
            || room.loaded().last().filter(line -> line.index() > reading.seen()).isPresent();
    boolean isLoaded =
        !room.loaded().isJumping() && (room.loaded().last().isPresent() || !room.loaded().older());
    if (!(skips || reading.phase() == Reading.Phase.READING && hasMore)
        || !isLoaded
        || !Marks.isAttentive(model)
        || Keys.isPage(model.pane().mode())) {
      return Step.of(model);
    }
    List<Line> shown = Viewport.of(timeline, model).shown();
    Step step = readMentions(model, shown);
    if (shown.isEmpty()) {
      return step;
    }
    long top = shown.getFirst().index();
    if (!skips && room.hasUnreadBefore(top, model.reader())) {
      return step;
    }
    // The marker would take along a mention that the reader has jumped over.
    long mention = reading.firstMention().orElse(Long.MAX_VALUE);
    long end = reading.seen() < mention && mention < top ? mention - 1 : shown.getLast().index();
    boolean waited =
        skips && room.unread() > 0 || model.pane().scroll().back() > 0 || room.unread() > 1;
    return step.then(
        m ->
            Step.of(
                m.change(room.id(), r -> r.seen(end, m.reader()).phase(Reading.Phase.READING))
                    .marks(waited ? m.marks().hurried() : m.marks())));
  }

  /** Marks the items of Activity that are on the screen as read, wherever the marker is. */
  private static Step readMentions(Model model, List<Line> shown) {
    Conversation room = model.chat().currentRoom();
    if (!model.hasOwnRooms() || room.mentions() == 0) {
      return Step.of(model);
    }
    // Being added to a room is an item, but may have no line. It lies between two lines, or beyond.
    List<Line> all = room.lines().stream().filter(line -> !line.isLocal()).toList();
    if (shown.isEmpty() && !all.isEmpty()) {
      return Step.of(model);
    }
    boolean atStart =
        !room.loaded().older() && (all.isEmpty() || shown.getFirst() == all.getFirst());
    boolean atEnd = room.loaded().live() && (all.isEmpty() || shown.getLast() == all.getLast());
    long from = atStart ? 0 : shown.getFirst().index();
    long to =
        atEnd
            ? Math.max(model.chat().lastIndex(), room.reading().firstMention().orElse(0))
            : shown.getLast().index();
    Set<Long> items =
        LongStream.concat(
                shown.stream().filter(model.reader()::isCalledBy).mapToLong(Line::index),
                room.reading().firstMention().stream()
                    .filter(index -> from <= index && index <= to))
            .boxed()
            .collect(Collectors.toSet());
    return model.chat().attention().checked().containsAll(items)
        ? Step.of(model)
        : Step.of(
            model.attention(old -> old.checked(items)),
            findItems(model, new Range(room.id(), from, to), OptionalLong.empty()));
  }

  /** The messages of a conversation between two log indexes, including these. */
  private record Range(ConversationId conversation, long from, long to) {
    boolean contains(ChatEvent message) {
      return message.conversation().equals(conversation)
          && from <= message.index()
          && message.index() <= to;
    }
  }

  /** An item has to be looked up, because one that an edit has caused has the index of the edit. */
  private static Cmd findItems(Model model, Range range, OptionalLong before) {
    return Cmd.Query.of(
        model,
        AttentionCalls.activity(true, before),
        (m, outcome) -> {
          Activity page = ActivityKeys.read(m, outcome).answer().orElse(Activity.EMPTY);
          List<Cmd> next = new ArrayList<>();
          page.items().stream()
              .filter(item -> range.contains(item.message()))
              .forEach(item -> next.add(ActivityKeys.markRead(m, item)));
          if (page.more() && page.items().getLast().index() > range.from()) {
            next.add(findItems(m, range, OptionalLong.of(page.items().getLast().index())));
          }
          return new Step(m, next);
        });
  }
}
