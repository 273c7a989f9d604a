package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.Command;
import dchat.client.api.threads.ThreadRef;
import dchat.client.tui.input.Editor;
import dchat.client.tui.input.Slash;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Draft;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.RoomChanges;
import dchat.client.tui.model.Step;
import dchat.client.tui.model.ThreadTarget;
import dchat.client.tui.outbox.Outbox;
import dchat.client.tui.outbox.Pending;
import dchat.client.tui.outbox.Upload;
import dchat.client.tui.view.OutboxRows;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Slash commands for messages that aren't committed yet. */
final class Waiting {
  private static final String MAY_BE_SENT = "it may have been sent already";

  private Waiting() {}

  /** {@code /drop} drops one waiting message of this room, {@code /drop all} drops all. */
  static Step drop(Model model, String argument) {
    List<Pending> here = here(model);
    if (here.isEmpty()) {
      return nothing(model);
    }
    // An upload goes before the text behind it, which may well say that it was the wrong file.
    List<Pending> urgent =
        here.stream().filter(one -> one.isRejected() || model.outbox().isUploading(one)).toList();
    Step step = Step.of(model);
    for (Pending line :
        argument.equals("all") ? here : List.of(next(urgent.isEmpty() ? here : urgent))) {
      step = step.then(m -> giveUp(m, line));
    }
    return step.then(Outgoing::pump);
  }

  /** {@code /now} sends the messages that wait for an upload in this pane. */
  static Step now(Model model) {
    Outbox passed = model.outbox().uploadsLast(one -> OutboxRows.belongsHere(model, one));
    return passed.equals(model.outbox())
        ? Step.of(model.note("no message is waiting for an upload here"))
        : Outgoing.pump(model.outbox(passed));
  }

  /** {@code /retry} sends the last rejected message again, and {@code /retry all} all of them. */
  static Step retry(Model model, String argument) {
    List<Pending> rejected = model.outbox().pending().stream().filter(Pending::isRejected).toList();
    Outbox outbox = model.outbox();
    List<Pending> shown =
        rejected.stream().filter(line -> OutboxRows.belongsHere(model, line)).toList();
    for (Pending line :
        "all".equals(argument) || rejected.isEmpty()
            ? rejected
            : List.of(next(shown.isEmpty() ? rejected : shown))) {
      outbox = outbox.retry(line.id());
    }
    return Outgoing.pump(model.outbox(outbox));
  }

  /** {@code /edit} puts a waiting message of this room back into the input. */
  static Step edit(Model model, Picker picker) {
    List<Pending> here =
        here(model).stream()
            .filter(p -> text(p.command()).isPresent() && !model.outbox().isUploading(p))
            .toList();
    if (here.isEmpty()) {
      return nothing(model);
    }
    Pending line = next(here);
    ConversationId conversation = line.command().conversation();
    if (line.command() instanceof Command.Say say) {
      ConversationId now =
          RoomChanges.presentName(model.chat(), conversation, say.conversationId());
      if (!now.isValid()) {
        // The input of the room that has the name now would send the text to other people.
        return giveUp(model.chat(model.chat().withRoom(now)), line)
            .then(m -> Step.of(typing(m, say, Place.of(now), plain(say).orElseThrow(), picker)))
            .then(Outgoing::pump);
      }
    }
    return draft(model, line.command())
        .map(
            draft ->
                giveUp(model, line)
                    .then(
                        m ->
                            Step.of(
                                typing(
                                    m,
                                    line.command(),
                                    OutboxRows.place(model, line.command()),
                                    draft,
                                    picker)))
                    .then(Outgoing::pump))
        .orElseGet(
            () ->
                Step.of(
                    model.error(
                        "this belongs to an earlier message; scroll up to it in "
                            + conversation.label()
                            + ", or open its thread, and repeat /edit")));
  }

  /**
   * Returns the input in which a command was typed, or empty if it belongs to an earlier message
   * that isn't loaded.
   */
  private static Optional<Draft> draft(Model model, Command command) {
    return switch (command) {
      case Command.Say say when say.replyTo().isPresent() -> {
        String answered = say.conversation().path(say.replyTo().get());
        yield about(model, say, Mode.Act.REPLY, answered, Slash.escaped(say.text()))
            .or(
                () ->
                    say.thread().isEmpty() && mayBeLoaded(model, say.conversation())
                        ? Optional.empty()
                        : plain(say));
      }
      case Command.Change change when change.body().containsKey("text") ->
          about(model, change, Mode.Act.EDIT, change.path(), Editor.of(change.body().get("text")));
      default -> plain(command);
    };
  }

  private static Optional<Draft> plain(Command command) {
    return text(command).map(Draft::of);
  }

  /**
   * @param path of the earlier message in the HTTP API
   */
  private static Optional<Draft> about(
      Model model, Command command, Mode.Act act, String path, Editor text) {
    ConversationId conversation = command.conversation();
    return Stream.of(OutboxRows.place(model, command), Place.of(conversation))
        .flatMap(place -> model.chat().find(place).stream())
        .flatMap(state -> state.lines().stream())
        .filter(line -> line.isSaid() && conversation.path(line.id()).equals(path))
        .findFirst()
        .map(line -> new Mode.About(act, line, Editor.EMPTY))
        .map(about -> new Draft(text, Optional.of(about)));
  }

  /** Returns whether a message that isn't here may still exist. */
  private static boolean mayBeLoaded(Model model, ConversationId conversation) {
    return model.chat().has(conversation)
        && model.chat().room(conversation).main().loaded().older();
  }

  /** A reply returns to the input of its thread, even if the thread doesn't exist any more. */
  private static Model typing(
      Model model, Command command, Place place, Draft draft, Picker picker) {
    Model entered =
        place.equals(model.chat().place())
            ? model
            : place.isThread() && model.chat().has(place.conversation())
                ? ThreadPanes.open(model, ThreadTarget.of(place), picker).model()
                : Rooms.enter(model, place.conversation());
    boolean also =
        command instanceof Command.Say say
            && say.thread().filter(ThreadRef::alsoInRoom).isPresent();
    Model there = Prompts.withoutAbout(entered.pane(entered.pane().alsoInRoom(also)));
    // Keep the draft of the message's room in the history, where the Up key finds it.
    Pane kept = there.pane().history(Prompts.remembering(there, there.pane().editor()));
    return there.pane(kept.draft(draft));
  }

  private static Step giveUp(Model model, Pending line) {
    boolean underWay = model.outbox().isUnderWay(line);
    Model without = model.outbox(model.outbox().givenUp(line.id()));
    Optional<Upload> upload = model.outbox().upload(line.id());
    if (upload.isPresent()) {
      return Step.of(
          without.note("not sent: " + upload.get().names()), new Cmd.Withdraw(line.id()));
    }
    Model told = underWay || line.mayBeCommitted() ? without.warning(MAY_BE_SENT) : without;
    return underWay ? Step.of(told, new Cmd.Withdraw(line.id())) : Step.of(told);
  }

  private static List<Pending> here(Model model) {
    List<Pending> all = model.outbox().pending();
    List<Pending> shown = all.stream().filter(line -> OutboxRows.belongsHere(model, line)).toList();
    // The other pane may show a rejected message, and with it these commands.
    return shown.isEmpty() ? all.stream().filter(Pending::isRejected).toList() : shown;
  }

  /**
   * Returns the last rejected message, because it needs the reader's attention, or otherwise the
   * last one.
   */
  private static Pending next(List<Pending> here) {
    return here.reversed().stream()
        .filter(Pending::isRejected)
        .findFirst()
        .orElseGet(here::getLast);
  }

  private static Step nothing(Model model) {
    return Step.of(model.note("no messages are waiting here"));
  }

  /** Returns what was typed for a command, or empty if it can't be edited. */
  private static Optional<Editor> text(Command command) {
    return switch (command) {
      case Command.Say say ->
          say.files().isEmpty() ? Optional.of(Slash.escaped(say.text())) : Optional.empty();
      case Command.AddRoom add -> Optional.of(Editor.of("/create " + add.conversation().name()));
      case Command.Change edit when edit.body().containsKey("text") ->
          Optional.of(Slash.escaped(edit.body().get("text")));
      case Command.Change change ->
          Optional.of(change.shown()).filter(shown -> shown.startsWith("/")).map(Editor::of);
    };
  }
}
