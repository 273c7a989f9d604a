package dchat.client.tui;

import dchat.client.api.messages.MessageLink;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.LentDraft;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Step;
import dchat.client.tui.terminal.TerminalDevice;
import dchat.client.tui.update.FoundNames;
import dchat.client.tui.update.Outgoing;
import dchat.client.tui.update.Update;
import dchat.client.tui.view.StatusLine;
import dchat.client.tui.view.View;
import dchat.time.TimeOrderedIds;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The full-screen chat. One thread owns model and screen; all others only post messages to it. The
 * screen is drawn only if it has changed: at once after keys, otherwise at most thirty times a
 * second.
 */
public final class ScreenChat {
  private static final long FRAME_NANOS = Duration.ofMillis(33).toNanos();

  private final Inbox messages = new Inbox();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private final View view = new View(ZoneId.systemDefault());
  private final Update update =
      new Update(view, new TimeOrderedIds(InstantSource.system())::next, true);
  private final ChatSession session;
  private Model model;
  private Optional<ExternalEditor> editor = Optional.empty();
  private boolean dirty = true;
  private boolean over;
  private long lastDrawn = System.nanoTime() - FRAME_NANOS;

  private ScreenChat(ChatSession session) {
    this.session = session;
    this.model = session.model(session.name(), 80, 24);
  }

  /** Returns whether there is a suitable terminal. */
  public static boolean isPossible() {
    return TerminalDevice.isThere();
  }

  /**
   * Runs the chat until the reader leaves.
   *
   * @return a message to print afterwards, if there is one
   * @throws IOException if the terminal can't be used; it is restored by then
   */
  public static Optional<String> run(ChatSession session) throws IOException, InterruptedException {
    return new ScreenChat(session).run();
  }

  private Optional<String> run() throws IOException, InterruptedException {
    Thread.setDefaultUncaughtExceptionHandler((thread, e) -> fail(e));
    try (TerminalDevice device = TerminalDevice.open(messages::addKey)) {
      model = update.apply(model, device.size()).model();
      // Draw before there is a connection, so that the reader sees something at once.
      draw(device);
      chat(device);
    }
    // Throw only now, because the restored terminal can show the error.
    if (failure.get() != null) {
      throw new IllegalStateException("a fault in dchat itself", failure.get());
    }
    return Outgoing.farewell(model);
  }

  private void chat(TerminalDevice device) throws IOException, InterruptedException {
    try (Effects effects = session.start(model.identity().signedIn(), messages::add)) {
      if (session.name().isPresent()) {
        apply(effects.recall(session.name().get()), device, effects);
        if (model.identity() instanceof Identity.Guest) {
          effects.run(FoundNames.check(session.name().get()));
        } else if (model.identity() instanceof Identity.Joining) {
          effects.run(new Cmd.Extra(Cmd.Extra.JOIN, session.name().get()));
        }
      }
      try {
        while (!over && failure.get() == null) {
          turn(device, effects);
        }
      } finally {
        // Also after a fault, so that the next start brings back what was typed.
        if (editor.isPresent()
            && editor.get().stop() instanceof Msg.Edited(LentDraft draft, String text)) {
          model = draft.returned(model, text);
        }
        effects.finish(model);
      }
    }
  }

  private void fail(Throwable e) {
    failure.compareAndSet(null, e);
    messages.add(new Msg.Closed());
  }

  private void turn(TerminalDevice device, Effects effects)
      throws IOException, InterruptedException {
    long untilFrame = lastDrawn + FRAME_NANOS - System.nanoTime();
    long wait = dirty ? Math.max(0, untilFrame) : Update.untilTick(model).toNanos();
    Optional<Msg> next = messages.next(wait);
    apply(new Msg.Tick(Instant.now()), device, effects);
    while (next.isPresent() && !over) {
      apply(next.get(), device, effects);
      if (messages.hasTypingPaused() && dirty) {
        draw(device);
      }
      // Draw in between, because thousands of events may be waiting.
      next = isFrameDue() ? Optional.empty() : messages.next(0);
    }
    if (isFrameDue()) {
      draw(device);
    }
    if (!dirty && Update.awaitsFrame(model)) {
      apply(new Msg.Drawn(), device, effects);
    }
  }

  private boolean isFrameDue() {
    return dirty && System.nanoTime() - lastDrawn >= FRAME_NANOS;
  }

  private void draw(TerminalDevice device) throws IOException {
    if (model.pane().mode() instanceof Mode.Bare(String text)) {
      device.print(text);
    } else {
      device.draw(view.draw(model), model.ui().settings().theme());
    }
    device.title(StatusLine.title(model));
    lastDrawn = System.nanoTime();
    dirty = false;
  }

  private void apply(Msg msg, TerminalDevice device, Effects effects) throws IOException {
    if (editor.isPresent()
        && (msg instanceof Msg.Pressed
            || msg instanceof Msg.Pasted
            || msg instanceof Msg.Focused)) {
      // Input that was read just before the editor started must not send the draft or read
      // messages.
      return;
    }
    if (msg instanceof Msg.Edited || msg instanceof Msg.NotEdited) {
      device.resume();
      apply(device.size(), device, effects);
      // If the terminal is gone, the lines above throw, and the saved text must still be fetched.
      editor = Optional.empty();
    }
    Step step = effects.apply(update, model, msg);
    dirty |= step.model() != model;
    model = step.model();
    for (Cmd command : step.commands()) {
      switch (command) {
        case Cmd.Quit q -> over = true;
        case Cmd.Bell b -> device.bell();
        case Cmd.Notify n -> {
          // The reader's own command replaces the terminal's notification.
          if (n.command().isEmpty()) {
            device.notify(n.title(), n.text());
          }
          effects.run(n);
        }
        case Cmd.CopyLink(long index) -> {
          device.copy(MessageLink.of(session.client(), index).toString());
          effects.run(command);
        }
        case Cmd.Copy(String text) -> device.copy(text);
        case Cmd.CopySecret copy -> device.copy(copy.secret().text());
        case Cmd.Suspend s -> {
          device.suspend();
          apply(device.size(), device, effects);
          dirty = true;
        }
        case Cmd.Edit(LentDraft draft) -> {
          device.lend();
          editor = Optional.of(new ExternalEditor(draft, System.getenv(), messages::add));
        }
        case Cmd.Redraw r -> {
          device.forget();
          dirty = true;
        }
        default -> effects.run(command);
      }
    }
  }
}
