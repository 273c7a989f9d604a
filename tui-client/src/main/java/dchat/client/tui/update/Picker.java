package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.tui.input.Editor;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Draft;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.PlaceState;
import dchat.client.tui.model.Reading;
import dchat.client.tui.model.Step;
import dchat.client.tui.model.ThreadTarget;
import dchat.client.tui.view.Timeline;
import dchat.client.tui.view.Viewport;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * {@code ^X}: chooses a message to answer, edit, delete or react to, or to use its files and links.
 */
final class Picker {
  private static final int PAGE = 10;

  private final Timeline timeline;
  private final Supplier<String> newId;
  private final boolean hasScreen;

  Picker(Timeline timeline, Supplier<String> newId, boolean hasScreen) {
    this.hasScreen = hasScreen;
    this.timeline = timeline;
    this.newId = newId;
  }

  /**
   * Chooses the message that a key or command acts on: the highlighted one while it is on the
   * screen, otherwise the last in the given order. While the pane is scrolled back, those on the
   * screen are preferred.
   */
  Optional<Line> target(Model model, Predicate<Line> eligible, Comparator<Line> order) {
    List<Line> candidates = messages(model).stream().filter(eligible).toList();
    List<Line> shown = isScrolledBack(model) ? Viewport.of(timeline, model).shown() : List.of();
    Comparator<Line> visible = Comparator.comparing(shown::contains);
    return highlighted(model)
        .filter(candidates::contains)
        .or(() -> candidates.stream().max(visible.thenComparing(order).thenComparing(Line::index)));
  }

  /** Chooses among the messages that aren't deleted, falling back to the newest. */
  Optional<Line> target(Model model, Predicate<Line> eligible) {
    return target(
        model, eligible.and(line -> !line.isTakenBack()), Comparator.comparing(Line::index));
  }

  /** Chooses among a person's messages, or among all if the name is empty. */
  Optional<Line> target(Model model, String name) {
    String author = DirectMessages.bare(name);
    return target(model, line -> author.isEmpty() || author.equalsIgnoreCase(line.user()));
  }

  boolean hasScreen() {
    return hasScreen;
  }

  boolean hasUnreadAbove(Model model) {
    return hasScreen && Viewport.of(timeline, model).hasUnreadAbove();
  }

  boolean isScrolledBack(Model model) {
    return hasScreen && model.pane().anchor().isPresent();
  }

  Optional<Line> highlighted(Model model) {
    return Viewport.of(timeline, model).chosen();
  }

  /** Selects the highlighted message if it is on the screen, and otherwise the lowest one there. */
  Model open(Model model) {
    Viewport port = Viewport.of(timeline, model);
    // An expanded message may fill the screen.
    List<Line> shown = port.shown().isEmpty() ? port.touched() : port.shown();
    return target(model, line -> true, Comparator.comparing(shown::contains))
        .map(line -> show(model, line.index()))
        .orElseGet(() -> model.hint("there is no message here"));
  }

  /** Goes to a message. A reply is shown in its thread. */
  Step open(Model model, ChatEvent message) {
    return message.root().isPresent()
        ? ThreadPanes.open(model, ThreadTarget.of(message), this)
        : open(model, message.conversation(), message.index());
  }

  /** Opens a conversation at one message, which may have to be loaded. */
  Step open(Model model, ConversationId conversation, long index) {
    if (!conversation.isDirect() && !model.chat().has(conversation)) {
      return RoomLookup.find(model, conversation, (m, id) -> open(m, id, index));
    }
    Model there = Rooms.enter(model.chat(model.chat().withRoom(conversation)), conversation);
    return Step.of(choose(there, index));
  }

  /**
   * Highlights a message of the pane, and unfolds it, because somebody has looked for words in it.
   */
  Model choose(Model model, long index) {
    return highlight(model.pane(model.pane().unfolded(index, true)), index);
  }

  /** Goes to a message of the pane. The keyboard stays in the input. */
  Model highlight(Model model, long index) {
    Viewport port = Viewport.of(timeline, model);
    // A search may scroll within a message that is higher than the pane.
    boolean stays =
        port.showing(index) == port
            && port.touched().stream()
                .anyMatch(
                    line ->
                        line.index() == index
                            && timeline.rows(model, line, port.width()).size() <= port.height());
    Pane pane = stays ? model.pane() : jumping(model);
    return seek(model.pane(pane.visiting(true).highlight(OptionalLong.of(index))));
  }

  /** Remembers the position, unless the conversation has just opened and has none yet. */
  static Pane jumping(Model model) {
    PlaceState state = model.chat().shown();
    boolean isNew = state.reading().phase() == Reading.Phase.OPENING || !state.isCounted();
    return isNew && model.pane().anchor().isEmpty() ? model.pane() : model.pane().jumping();
  }

  /** Marks the words that a search has found in the highlighted message, and shows them. */
  Model mark(Model model, long index, List<String> words) {
    return model.pane().chosen().equals(OptionalLong.of(index))
        ? seek(model.pane(model.pane().highlight(OptionalLong.of(index), words)))
        : model;
  }

  /** Shows the chosen message. If it isn't loaded, the part of the conversation around it is. */
  Model seek(Model model) {
    PlaceState room = model.chat().shown();
    if (model.pane().chosen().isEmpty() || room.loaded().isJumping()) {
      return model;
    }
    long index = model.pane().chosen().getAsLong();
    if (room.loaded().has(index)) {
      return Viewport.of(timeline, model).showing(index).anchored();
    }
    Model unanchored = model.pane(model.pane().anchor(Optional.empty()));
    if (!room.loaded().covers(index)) {
      return unanchored.changeShown(r -> r.loaded(all -> all.at(index)));
    }
    if (index > model.chat().lastIndex()) {
      // The stream is about to bring it, so follow the newest messages.
      return unanchored;
    }
    return model
        .pane(model.pane().highlight(OptionalLong.empty()))
        .error("this message doesn't exist any more");
  }

  Step press(Model model, long index, Key key) {
    List<Line> messages = messages(model);
    Optional<Line> chosen = messages.stream().filter(line -> line.index() == index).findFirst();
    if (chosen.isEmpty() || Prompts.isLeaving(key) || key.equals(Key.control('x'))) {
      return Step.of(Prompts.back(model));
    }
    Line line = chosen.get();
    if (key.equals(Key.ofChar("t")) || key.equals(Key.control('t'))) {
      return model.chat().place().isThread()
          ? Step.of(Prompts.back(model))
          : ThreadPanes.open(model, ThreadTarget.of(model.chat().current(), line), this);
    }
    if (line.isTakenBack() && !isMove(key)) {
      return Step.of(
          Prompts.back(model).error("this message was deleted; only its thread is left"));
    }
    return switch (key.name()) {
      case UP -> Step.of(move(model, messages, line, -1));
      case DOWN -> Step.of(move(model, messages, line, 1));
      case PAGE_UP -> Step.of(move(model, messages, line, -PAGE));
      case PAGE_DOWN -> Step.of(move(model, messages, line, PAGE));
      case HOME -> Step.of(move(model, messages, line, -messages.size()));
      case END -> Step.of(move(model, messages, line, messages.size()));
      case ENTER -> Step.of(write(model, Mode.Act.REPLY, line));
      case DELETE -> Step.of(delete(model, line));
      case CHAR -> key.isPlainChar() ? letter(model, messages, line, key.text()) : Step.of(model);
      default -> Step.of(model);
    };
  }

  private static boolean isMove(Key key) {
    return key.isPlainChar()
        ? Set.of("j", "k", "q").contains(key.text())
        : key.name() != Key.Name.ENTER && key.name() != Key.Name.DELETE;
  }

  private Step letter(Model model, List<Line> messages, Line line, String letter) {
    return switch (letter) {
      case "k" -> Step.of(move(model, messages, line, -1));
      case "j" -> Step.of(move(model, messages, line, 1));
      case "r" -> Step.of(write(model, Mode.Act.REPLY, line));
      case "e" -> Step.of(write(model, Mode.Act.EDIT, line));
      case "d" -> Step.of(delete(model, line));
      case "p" -> pin(Prompts.back(model), line);
      case "v" -> view(model, line);
      case "s" -> Attachments.save(Prompts.back(model), line, false);
      case "o" ->
          Attachments.files(model, line).isEmpty()
              ? MessageLinks.openIn(Prompts.back(model), line, this)
              : Attachments.save(Prompts.back(model), line, true);
      case "g" -> MessageLinks.openIn(Prompts.back(model), line, this);
      case "l" -> Step.of(Prompts.back(model), new Cmd.CopyLink(line.index()));
      case "c" -> Copying.code(Prompts.back(model), line);
      case "y" -> Copying.text(Prompts.back(model), line.text());
      case "a" -> Step.of(Copying.bare(model, timeline));
      case "f" -> Step.of(Forwarding.offer(Prompts.back(model), line, ""));
      case "u" -> ReadCommands.markUnread(Prompts.back(model), line);
      case "b" -> SavedMessages.save(Prompts.back(model), line);
      case "m" -> Step.of(write(model, Mode.Act.REMINDER, line));
      case "+" -> Step.of(write(model, Mode.Act.REACTION, line));
      case "q" -> Step.of(Prompts.back(model));
      default -> {
        List<String> reactions = Mode.Picking.REACTIONS;
        int number = letter.matches("[1-9]") ? Integer.parseInt(letter) : 0;
        yield number >= 1 && number <= reactions.size()
            ? react(Prompts.back(model), line, reactions.get(number - 1))
            : Step.of(model);
      }
    };
  }

  /** Expands a message and previews its text file, or folds the message again. */
  private Step view(Model model, Line line) {
    boolean expands = !model.pane().unfolded().contains(line.index());
    Model shown = show(model.pane(model.pane().unfolded(line.index(), expands)), line.index());
    Viewport port = Viewport.of(timeline, shown);
    int rows = timeline.rows(shown, line, port.width()).size();
    boolean folds = rows < timeline.rows(model, line, port.width()).size();
    Model there =
        expands && rows > port.height() ? port.startingAt(line.index()).anchored() : shown;
    return Attachments.files(model, line).stream()
        .filter(file -> file.hasPreview() && !folds)
        .findFirst()
        .map(file -> Attachments.view(there, file))
        .orElseGet(() -> Step.of(there));
  }

  private static List<Line> messages(Model model) {
    return model.chat().shown().lines().stream().filter(Line::isChoosable).toList();
  }

  private Model move(Model model, List<Line> messages, Line from, int step) {
    int wanted = messages.indexOf(from) + step;
    int to = Math.clamp(wanted, 0, messages.size() - 1);
    Model moved = show(model.pane(model.pane().visiting(false)), messages.get(to).index());
    return wanted < 0 ? Keys.wantOlder(moved) : moved;
  }

  /** Selects a loaded message, and scrolls if it isn't on the screen. */
  private Model show(Model model, long index) {
    return seek(
        model.pane(model.pane().mode(new Mode.Picking(index)).highlight(OptionalLong.empty())));
  }

  /**
   * Starts writing. A reply uses the draft as its text; an edit or a reaction sets the draft aside.
   */
  static Model write(Model model, Mode.Act act, Line line) {
    Optional<String> obstacle = obstacle(model, act, line);
    if (obstacle.isPresent()) {
      return Prompts.back(model).error(obstacle.get());
    }
    Editor draft = model.pane().draft().editor();
    Editor input =
        switch (act) {
          case REPLY -> draft;
          case EDIT ->
              SharedFile.isOnlyNames(line.text(), line.details().files())
                  ? Editor.EMPTY
                  : Editor.of(line.text());
          case REACTION, REMINDER -> Editor.EMPTY;
        };
    Editor kept = act == Mode.Act.REPLY ? Editor.EMPTY : draft;
    return model.pane(
        model
            .pane()
            .mode(new Mode.Typing())
            .draft(new Draft(input, Optional.of(new Mode.About(act, line, kept)))));
  }

  private static Optional<String> obstacle(Model model, Mode.Act act, Line line) {
    Optional<String> readOnly = readOnly(model);
    if (readOnly.isPresent() && act != Mode.Act.REMINDER) {
      return readOnly;
    }
    boolean member = model.identity() instanceof Identity.Member;
    return switch (act) {
      case REPLY -> DirectMessages.obstacle(model, model.chat().current());
      case REACTION -> member ? Optional.empty() : Optional.of("sign in to react: /login");
      case REMINDER -> member ? Optional.empty() : Optional.of("sign in to set reminders: /login");
      case EDIT ->
          !member
              ? Optional.of("sign in to edit messages: /login")
              : isOwn(model, line)
                  ? Optional.empty()
                  : Optional.of("you can only edit your own messages");
    };
  }

  private static Optional<String> readOnly(Model model) {
    ConversationId id = model.chat().current();
    return Rooms.obstacle(model, id).or(() -> RoomLookup.readOnly(model, id));
  }

  private static boolean isOwn(Model model, Line line) {
    return (line.kind() == Line.Kind.CHAT || line.kind() == Line.Kind.CHAT_OF_BOT)
        && model.me().filter(line.user()::equals).isPresent();
  }

  Model delete(Model model, Line line) {
    Model typing = Prompts.back(model);
    if (!(model.identity() instanceof Identity.Member)) {
      return typing.error("sign in to delete messages: /login");
    }
    Optional<String> gone = Rooms.obstacle(model, model.chat().current());
    if (gone.isPresent()) {
      return typing.error(gone.get());
    }
    return isOwn(model, line)
        ? DirectMessages.askToTakeBack(typing, line, newId.get())
        : typing.error("you can only delete your own messages");
  }

  /** Sends what was written about an earlier message. */
  Step send(Model model, Mode.About about, String text) {
    Model taken = model.pane(model.pane().draft(Draft.of(about.kept())));
    Model typing = about.act() == Mode.Act.REPLY ? Keys.posting(taken) : Keys.toNow(taken);
    ConversationId conversation = model.chat().current();
    String id = about.line().id();
    return switch (about.act()) {
      case REPLY -> Outgoing.sayHere(typing, newId.get(), text, Optional.of(id));
      case EDIT ->
          text.equals(about.line().text())
              ? Step.of(typing)
              : Outgoing.add(
                  typing,
                  Command.Change.edit(
                      newId.get(),
                      model.me().orElse(""),
                      conversation,
                      id,
                      Forwarding.edited(about.line(), text)));
      case REACTION -> react(typing, about.line(), text.strip());
      case REMINDER -> Reminders.set(taken, about.line().index(), text, model);
    };
  }

  /** Adds a reaction, or removes it if the reader has already added the same one. */
  private Step react(Model model, Line line, String emoji) {
    Optional<String> obstacle = obstacle(model, Mode.Act.REACTION, line);
    if (obstacle.isPresent()) {
      return Step.of(model.error(obstacle.get()));
    }
    String me = model.me().orElse("");
    return Outgoing.add(
        model,
        Command.Change.react(
            newId.get(),
            me,
            model.chat().current(),
            line.id(),
            emoji,
            !line.details().has(me, emoji)));
  }

  /** Pins a message for everybody who reads it, or unpins it. */
  private Step pin(Model model, Line line) {
    if (!(model.identity() instanceof Identity.Member)) {
      return Step.of(model.error("sign in to pin messages: /login"));
    }
    Optional<String> readOnly = readOnly(model);
    if (readOnly.isPresent()) {
      return Step.of(model.error(readOnly.get()));
    }
    boolean pinned = line.details().is("pinned");
    ConversationId conversation = model.chat().current();
    return Outgoing.add(
        model,
        new Command.Change(
            newId.get(),
            model.me().orElse(""),
            conversation,
            pinned ? "DELETE" : "PUT",
            conversation.path(line.id()) + "/pin",
            Map.of(),
            pinned ? "unpin" : "pin",
            true));
  }
}
