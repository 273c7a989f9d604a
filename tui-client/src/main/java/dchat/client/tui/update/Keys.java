package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.tui.input.Editor;
import dchat.client.tui.input.Fences;
import dchat.client.tui.input.History;
import dchat.client.tui.input.Key;
import dchat.client.tui.input.Slash;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Completion;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Lines;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Source;
import dchat.client.tui.model.Step;
import dchat.client.tui.model.Transient;
import dchat.client.tui.model.Ui;
import dchat.client.tui.text.LongText;
import dchat.client.tui.view.InputLine;
import dchat.client.tui.view.Layout;
import dchat.client.tui.view.Timeline;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Handles key presses in each mode. */
public final class Keys {

  /** How many rows one step of the mouse wheel scrolls. */
  static final int WHEEL_ROWS = 3;

  private final Scrolling scrolling;
  private final SlashCommands commands;
  private final Prompts prompts;
  private final Picker picker;
  private final ListKeys lists;
  private final Mouse mouse;
  private final Supplier<String> newId;
  private final boolean isTyped;

  Keys(
      Timeline timeline,
      SlashCommands commands,
      SigningIn signingIn,
      Picker picker,
      Supplier<String> newId,
      boolean isTyped) {
    this.isTyped = isTyped;
    this.picker = picker;
    this.lists = new ListKeys(timeline, picker, newId);
    this.scrolling = new Scrolling(timeline, picker);
    this.mouse = new Mouse(scrolling, picker);
    this.commands = commands;
    this.prompts = new Prompts(new RoomCommands(newId), signingIn, picker, newId, this::post);
    this.newId = newId;
  }

  Step press(Model before, Key key) {
    boolean stops =
        key.equals(Key.control('c'))
            || key.equals(Key.control('d')) && before.pane().editor().isEmpty()
            || key.equals(Key.control('z'));
    Step step = handle(Seen.leaving(before, stops), key);
    // The answer to a key such as ^O may open another conversation.
    boolean waits = step.model().ui().awaited().isPresent();
    return waits ? step.then(m -> Step.of(Seen.leaving(m, true))) : step;
  }

  private Step handle(Model before, Key key) {
    Optional<Step> chord =
        key.equals(Key.control('e')) ? EditorChord.complete(before) : Optional.empty();
    if (chord.isPresent()) {
      return chord.get();
    }
    int covered =
        key.name() == Key.Name.PAGE_DOWN && before.pane().mode() instanceof Mode.Typing
            ? scrolling.covered(before)
            : 0;
    Model model = Moves.touched(before);
    if (covered > 0) {
      return Step.of(scrolling.scroll(model, covered - scrolling.page(model)));
    }
    if (key.equals(Key.control('l'))) {
      return Step.of(model, new Cmd.Redraw());
    }
    if (key.equals(Key.control('z'))) {
      return Step.of(model, new Cmd.Suspend());
    }
    boolean isWheel = key.name() == Key.Name.WHEEL_UP || key.name() == Key.Name.WHEEL_DOWN;
    if (key.name() == Key.Name.CLICK) {
      return key.pointer().map(at -> mouse.click(model, at)).orElse(Step.of(model));
    }
    if (isWheel && !model.pane().mode().isPage()) {
      return Step.of(mouse.wheel(model, key));
    }
    Mode mode = model.pane().mode();
    if (leadsOn(model, key)
        && (mode.isPage() || mode instanceof Mode.Picking || mode instanceof Mode.Browsing)) {
      return typing(Prompts.back(model), key);
    }
    return switch (model.pane().mode()) {
      case Mode.Typing t -> typing(model, key);
      case Mode.Naming n -> prompts.naming(model, key);
      case Mode.Asking asking -> prompts.asking(model, asking, key);
      case Mode.Confirming confirming -> prompts.confirming(model, confirming, key);
      case Mode.Recalling recalling -> Prompts.recalling(model, recalling, key);
      case Mode.Browsing(ConversationId room) -> RoomListKeys.press(model, room, key);
      case Mode.Picking(long index) -> picker.press(model, index, key);
      case Mode.NewRoom n -> prompts.newRoom(model, key);
      case Mode.Help help -> Pages.help(model, help, key);
      case Mode.Preview preview -> Pages.preview(model, preview, key);
      case Mode.Choosing list -> lists.press(model, list, key);
      case Mode.Bare b -> Step.of(Prompts.back(model));
      case Mode.ClusterView c ->
          Prompts.isLeaving(key) ? Step.of(Prompts.back(model)) : Step.of(model);
    };
  }

  /** Returns whether a key closes a page or a list, and then does what it does in the input. */
  private static boolean leadsOn(Model model, Key key) {
    Mode mode = model.pane().mode();
    if (key.isPlainChar()) {
      // Lists are filtered by what is typed, unless it begins a command.
      boolean isCommand = key.text().startsWith("/") && model.pane().draft().isEmpty();
      return switch (mode) {
        case Mode.Choosing list -> isCommand && list.filter().isEmpty();
        case Mode.Browsing any -> isCommand;
        default -> mode.isPage();
      };
    }
    return switch (key.name()) {
      case F1 -> mode instanceof Mode.Choosing;
      case F2 -> !(mode instanceof Mode.Choosing list && list.source() instanceof Source.Threads);
      case F3 -> !(mode instanceof Mode.Choosing list && list.source() instanceof Source.Activity);
      case F4, F6 -> true;
      default -> key.equals(Key.control('g'));
    };
  }

  private Step typing(Model model, Key key) {
    Pane pane = model.pane();
    if (key.control()) {
      return control(model, key);
    }
    if (key.alt()) {
      return alt(model, key);
    }
    return switch (key.name()) {
      case ENTER -> enter(model);
      case TAB -> tab(model, 1);
      case BACK_TAB -> tab(model, -1);
      case UP ->
          Step.of(
              InputLine.toRow(model, -1)
                  .map(moved -> edit(model, moved))
                  .orElseGet(() -> history(model, pane.history().back(pane.editor().kept()))));
      case DOWN ->
          Step.of(
              InputLine.toRow(model, 1)
                  .map(moved -> edit(model, moved))
                  .orElseGet(() -> history(model, pane.history().forward(pane.editor().kept()))));
      case PAGE_UP -> Step.of(scrolling.scroll(model, scrolling.page(model)));
      case PAGE_DOWN -> Step.of(scrolling.scroll(model, -scrolling.page(model)));
      case HOME -> Step.of(pane.editor().isEmpty() ? scrolling.toStart(model) : edited(model, key));
      case END ->
          Step.of(
              pane.editor().isEmpty()
                  ? toNow(ReadingPosition.skip(model, true))
                  : edited(model, key));
      case F1 -> Step.of(commands.help(model));
      case F2 -> Lists.open(model, new Source.Threads(false), "");
      case F3 -> Lists.open(model, new Source.Activity(false), "");
      case F4 -> ReadCommands.next(model, picker);
      case F6 -> ThreadPanes.toggle(model, picker);
      case F7 -> Step.of(toggle(model, true, false));
      case F8 -> Step.of(togglePeople(model));
      case ESCAPE ->
          Step.of(ThreadPanes.isClosedByEscape(model) ? ThreadPanes.close(model) : escape(model));
      case CHAR, BACKSPACE, DELETE, LEFT, RIGHT -> Step.of(edited(model, key));
      case WHEEL_UP, WHEEL_DOWN, CLICK -> Step.of(model);
    };
  }

  private Step control(Model model, Key key) {
    Pane pane = model.pane();
    return switch (key.name() == Key.Name.CHAR ? key.text() : key.name().name()) {
      case "c" ->
          pane.editor().isEmpty()
              ? Leaving.leave(model)
              // The Up key brings it back, because many people press this to copy something.
              : Step.of(
                  model.pane(
                      pane.history(Prompts.remembering(model, pane.editor()))
                          .editor(pane.editor().cleared())));
      case "d" ->
          pane.editor().isEmpty() ? Leaving.leaveUnlessPending(model) : Step.of(edited(model, key));
      case "g" -> Lists.switcher(model, "");
      case "k" -> pane.editor().isEmpty() ? Lists.switcher(model, "") : Step.of(edited(model, key));
      case "r" -> Step.of(pane.edited().isPresent() ? model : Prompts.startRecalling(model));
      case "y" ->
          pane.editor().paste() == pane.editor()
              ? Pasting.paste(model, pane.editor().cut())
              : Step.of(edited(model, key));
      case "_" -> Step.of(edit(model, Fences.remove(pane.editor())));
      case "o" -> MessageLinks.openLast(model, picker);
      case "t" -> ThreadPanes.toggle(model, picker);
      case "x" -> Step.of(picker.open(Prompts.withoutAbout(EditorChord.begin(model))));
      case "n" -> Step.of(Rooms.enter(model, model.listing().neighbour(1)));
      case "p" -> Step.of(Rooms.enter(model, model.listing().neighbour(-1)));
      default -> Step.of(edited(model, key));
    };
  }

  private Step alt(Model model, Key key) {
    Pane pane = model.pane();
    if (key.name() == Key.Name.ENTER) {
      return Step.of(edit(model, pane.editor().insert("\n")));
    }
    // In a text, Left and Right move by words.
    int step =
        switch (key.name()) {
          case UP -> -1;
          case DOWN -> 1;
          case LEFT -> pane.editor().isEmpty() ? -1 : 0;
          case RIGHT -> pane.editor().isEmpty() ? 1 : 0;
          default -> 0;
        };
    if (step != 0) {
      return Step.of(Rooms.enter(model, model.listing().neighbour(step)));
    }
    return switch (key.text()) {
      case "a" -> ReadCommands.next(model, picker);
      case "c" -> Step.of(edit(model, Fences.toggle(pane.editor())));
      case "r" -> Step.of(Scrolling.back(model));
      case "s" -> Step.of(ThreadPanes.toggleAlso(model));
      case "/" -> Lists.search(model, "");
      case "u" -> Step.of(ReadCommands.firstNew(model, picker));
      case "+", "=" -> Step.of(RoomListKeys.askForRoom(model));
      case "-" -> RoomCommands.askToDelete(model, model.chat().current().key());
      case "1", "2", "3", "4", "5", "6", "7", "8", "9" -> {
        int number = Integer.parseInt(key.text());
        yield Step.of(
            model.listing().numbered(number).map(name -> Rooms.enter(model, name)).orElse(model));
      }
      default -> Step.of(edited(model, key));
    };
  }

  private Step enter(Model model) {
    Editor input = model.pane().editor().withoutFinalBreaks();
    String text = input.withEmoji();
    Optional<Line> edited = model.pane().edited();
    if (text.isBlank() && edited.isPresent()) {
      return Step.of(picker.delete(Prompts.withoutAbout(model), edited.get()));
    }
    if (text.isBlank()) {
      return Step.of(toNow(edit(model, model.pane().editor().cleared())));
    }
    Optional<String> command = edited.isPresent() ? Optional.empty() : Slash.command(text);
    if (command.isPresent()) {
      return command(model, command.get());
    }
    boolean isMessage =
        model.pane().about().stream().allMatch(about -> about.act() == Mode.Act.REPLY);
    boolean mayPost = DirectMessages.obstacle(model, model.chat().current()).isEmpty();
    return isTyped && isMessage && mayPost && Slash.mayBeSlip(text) && !Slash.isPastedCode(input)
        ? Step.of(Prompts.ask(taken(model, input.kept()), new Question.Slip(input)))
        : post(model);
  }

  /** Sends the input, which isn't a command. */
  private Step post(Model model) {
    Editor input = model.pane().editor().withoutFinalBreaks();
    String text = input.withEmoji();
    Optional<Mode.About> about = model.pane().about();
    boolean edits = model.pane().edited().isPresent();
    Optional<String> obstacle = DirectMessages.obstacle(model, model.chat().current());
    boolean reminds = about.filter(message -> message.act() == Mode.Act.REMINDER).isPresent();
    if (obstacle.isPresent() && !reminds) {
      return Step.of(model.hint(obstacle.get()));
    }
    if (LongText.isTooLong(text)
        && about.isEmpty()
        && model.identity() instanceof Identity.Member) {
      return Prompts.offerFile(model, model.pane().editor().text());
    }
    return about
        .map(message -> picker.send(model, message, edits ? text : input.message()))
        .orElseGet(
            () ->
                Outgoing.sayHere(
                    posting(taken(model, input.kept())),
                    newId.get(),
                    input.message(),
                    Optional.empty()));
  }

  private Step command(Model model, String text) {
    // A command doesn't take the reader away from unread messages, or from the one it acts on.
    boolean stays =
        SlashCommands.navigates(text) && picker.hasScreen()
            || model.chat().shown().reading().hasNews()
            || SlashCommands.actsOnMessage(text)
                && (picker.highlighted(model).isPresent() || picker.isScrolledBack(model));
    // If nothing is unread, the command mustn't keep later messages from being read.
    boolean mayLeave =
        SlashCommands.navigates(text)
            || model.visible().stream()
                .anyMatch(pane -> model.chat().in(pane.place()).reading().hasNews());
    Model cleared = Seen.leaving(stays ? taken(model, text) : toNow(taken(model, text)), mayLeave);
    return commands
        .run(cleared, text)
        .map(step -> Transient.ofCommand(cleared, step))
        .orElseGet(
            () ->
                Step.of(
                    cleared.hint(
                        "there is no command "
                            + text.split("\\s", 2)[0]
                            + "; F1 lists all. To send it as text, press Up and begin with //")));
  }

  /** Takes a line out of the input. The Up key brings it back. */
  private static Model taken(Model model, String text) {
    Pane pane = model.pane().history(model.pane().history().add(text));
    Model cleared = model.pane(pane.editor(pane.editor().cleared()));
    return Transient.HINT.remove(Transient.DECLINED.remove(cleared));
  }

  private Step tab(Model model, int step) {
    Pane pane = model.pane();
    if (pane.editor().isEmpty()) {
      return Step.of(model.pane(pane.mode(new Mode.Browsing(model.chat().current()))));
    }
    if (step > 0 && pane.editor().before().matches("(?s).*\n\\s*")) {
      return Step.of(edit(model, pane.editor().insert("\t")));
    }
    boolean cycles = pane.input().completion().filter(c -> c.candidates().size() > 1).isPresent();
    Optional<Step> path = cycles ? Optional.empty() : Attachments.complete(model);
    if (path.isPresent()) {
      return path.get();
    }
    Optional<Completion> next =
        pane.input()
            .completion()
            .map(c -> c.next(step))
            .or(() -> Completion.of(pane.editor().before(), model.chat(), commands.usages(model)));
    return Step.of(next.map(c -> model.pane(pane.completing(c))).orElse(model));
  }

  private static Model history(Model model, Optional<History> next) {
    Pane pane = model.pane();
    return next.filter(any -> pane.edited().isEmpty())
        .map(h -> model.pane(pane.editor(Editor.of(h.shown()).withCutOf(pane.editor())).history(h)))
        .orElse(model);
  }

  static Model edit(Model model, Editor next) {
    return model.pane(model.pane().editor(next));
  }

  static Model edited(Model model, Key key) {
    return edit(model, EditKeys.press(model.pane().editor(), key));
  }

  private static Model togglePeople(Model model) {
    Model toggled = toggle(model, false, true);
    return Layout.of(toggled).peopleWidth() == Layout.of(model).peopleWidth()
        ? toggled.hint("there is no room for the list of people; /who shows them")
        : toggled;
  }

  private static Model toggle(Model model, boolean rooms, boolean people) {
    Ui.Sidebars shown = model.ui().sidebars();
    return model.ui(
        model.ui().sidebars(new Ui.Sidebars(shown.rooms() ^ rooms, shown.people() ^ people)));
  }

  /** Returns to the newest messages. */
  static Model toNow(Model model) {
    Pane pane = model.pane().anchor().isPresent() ? model.pane().jumping() : model.pane();
    return model.pane(pane.atEnd()).changeShown(state -> state.loaded(Lines::atNow));
  }

  /** Esc ends one thing at a time, so the hint to overlooked messages goes last. */
  private static Model escape(Model model) {
    return model.pane().about().isEmpty() && model.pane().anchor().isEmpty()
        ? toNow(model.changeShown(state -> state.reading(state.reading().dismissed())))
        : toNow(Prompts.withoutAbout(model));
  }

  /** Returns to the newest messages. A reader who posts there gives up the unread ones above. */
  static Model posting(Model model) {
    return model.pane().anchor().isEmpty() && model.chat().shown().loaded().live()
        ? toNow(ReadingPosition.skip(model.pane(model.pane().origins(List.of())), false))
        : toNow(model);
  }

  static Model wantOlder(Model model) {
    return model.changeShown(state -> state.loaded(Lines::wantingOlder));
  }
}
