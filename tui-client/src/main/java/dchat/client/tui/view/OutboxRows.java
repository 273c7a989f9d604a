package dchat.client.tui.view;

import dchat.client.api.messages.Command;
import dchat.client.tui.model.Chat;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Place;
import dchat.client.tui.outbox.Pending;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import dchat.client.unicode.Sanitizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lays out the messages that aren't committed, below the timeline of the pane they belong to. */
public final class OutboxRows {
  private OutboxRows() {}

  /** Returns the messages that aren't committed, oldest first, with the reason. */
  static List<Row> rows(Model model, int width) {
    List<Row> rows = new ArrayList<>();
    boolean explained = false;
    for (Pending pending : model.outbox().pending()) {
      if (!belongsHere(model, pending)) {
        continue;
      }
      Tone tone = pending.isRejected() ? Tone.ERROR : Tone.PENDING;
      List<Row.Span> head = pendingHead(model, mark(model, pending), tone);
      String text =
          Sanitizer.text(where(model, place(model, pending.command())) + text(model, pending));
      rows.addAll(Row.wrap(head, text, tone, width));
      if (pending.isRejected()) {
        String why = pending.rejection().orElse("") + "  (/retry /edit /drop)";
        rows.addAll(Row.wrap(pendingHead(model, "", tone), why, tone, width));
      } else if (!explained && !waitingFor(model, pending).isEmpty()) {
        explained = true;
        String why = "(" + waitingFor(model, pending) + ")";
        rows.addAll(Row.wrap(pendingHead(model, "", tone), why, tone, width));
      }
    }
    return rows;
  }

  /**
   * Returns what the messages here are waiting for, or empty if nothing waits or it isn't known.
   */
  static Optional<String> reason(Model model) {
    return model.outbox().pending().stream()
        .filter(p -> !p.isRejected() && belongsHere(model, p))
        .map(p -> waitingFor(model, p))
        .filter(why -> !why.isEmpty())
        .findFirst();
  }

  private static String waitingFor(Model model, Pending pending) {
    if (!model.identity().maySend()) {
      return model.identity().locked().isPresent()
          ? "kept until you sign in"
          : "waiting for the demo to start";
    }
    return model.outbox().uploadAhead(pending).isPresent() && !model.outbox().isUploading(pending)
        ? "waiting for the upload; /now sends it first"
        : pending.waitingFor();
  }

  private static String text(Model model, Pending pending) {
    String text = Timeline.text(pending.command());
    return model
        .outbox()
        .upload(pending.id())
        .map(upload -> (text + "\nsending " + upload.label()).strip())
        .orElse(text);
  }

  static String mark(Model model, Pending pending) {
    if (pending.isRejected()) {
      return "!";
    }
    if (pending.mayBeCommitted()) {
      return "?";
    }
    boolean moving =
        model.outbox().isUnderWay(pending)
            || model.link().isConnected() && model.identity().maySend();
    return moving ? "..." : "~";
  }

  private static List<Row.Span> pendingHead(Model model, String mark, Tone tone) {
    int width = Timeline.textColumn(model);
    String padded = mark.isEmpty() ? "" : "  " + " ".repeat(3 - mark.length()) + mark + " you";
    return List.of(new Row.Span(padded + " ".repeat(width - padded.length()), tone));
  }

  /**
   * Returns whether a pane shows a command. A message is shown where it was typed, and a reply
   * whose thread is hidden in its conversation. Rejected ones and other commands are always shown
   * in one of the panes.
   */
  public static boolean belongsHere(Model model, Pending pending) {
    boolean isAlwaysShown = pending.isRejected() || !(pending.command() instanceof Command.Say);
    return isHere(model, place(model, pending.command()), isAlwaysShown);
  }

  private static boolean isHere(Model model, Place typed, boolean isAlwaysShown) {
    Chat chat = model.chat();
    if (model.isVisible(typed)) {
      return typed.equals(chat.place());
    }
    boolean isFirstPane = !model.isSplit() || !chat.place().isThread();
    return isFirstPane
        && (isAlwaysShown || chat.isOpen(typed.conversation()) || !chat.has(typed.conversation()));
  }

  /**
   * Returns where a command was typed. A change of a reply belongs to its thread, while that is
   * open.
   */
  public static Place place(Model model, Command command) {
    return model
        .chat()
        .panes()
        .thread()
        .map(Pane::place)
        .filter(
            thread ->
                command instanceof Command.Change change
                    && model.chat().in(thread).lines().stream()
                        .filter(line -> line.root().isPresent())
                        .anyMatch(
                            line ->
                                (change.path() + "/")
                                    .startsWith(thread.conversation().path(line.id()) + "/")))
        .orElse(Place.of(command));
  }

  /** Names the place of something that is shown in another one. */
  private static String where(Model model, Place typed) {
    Chat chat = model.chat();
    if (typed.equals(chat.place()) || !typed.isThread() && !chat.has(typed.conversation())) {
      return "";
    }
    String label = typed.conversation().label();
    if (!typed.isThread()) {
      return label + ": ";
    }
    return !chat.isOpen(typed.conversation())
        ? "in a thread in " + label + ": "
        : chat.place().isThread() ? "in another thread: " : "in a thread: ";
  }
}
