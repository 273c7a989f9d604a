package dchat.client.tui;

import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.Audience;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.MessageLink;
import dchat.client.local.NameFile;
import dchat.client.local.Shell;
import dchat.client.text.PipedText;
import dchat.client.text.TwoFactorText;
import dchat.client.tui.input.Editor;
import dchat.client.tui.input.Form;
import dchat.client.tui.input.Key;
import dchat.client.tui.input.Slash;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Draft;
import dchat.client.tui.model.Gaze;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Link;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Source;
import dchat.client.tui.model.Step;
import dchat.client.tui.outbox.Pending;
import dchat.client.tui.terminal.Echo;
import dchat.client.tui.terminal.ExitHook;
import dchat.client.tui.update.Outgoing;
import dchat.client.tui.update.Update;
import dchat.client.tui.view.ClusterPage;
import dchat.client.tui.view.Help;
import dchat.client.tui.view.InputLine;
import dchat.client.tui.view.Layout;
import dchat.client.tui.view.View;
import dchat.time.TimeOrderedIds;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.nio.charset.CodingErrorAction;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The chat line by line: reads lines and prints events. It uses the same model as the full screen,
 * so messages are handled in the same way.
 *
 * <p>In a pipe, each line waits for the outcome of the previous one. After a failed command nothing
 * more is sent, because it might end up in the wrong room.
 */
public final class PlainChat {

  /** Much longer than a message can be. */
  private static final int LONGEST_LINE = 100_000;

  /** Not the usual U+FFFD, which copied logs may contain. */
  private static final String UNDECODABLE = "\uFFFF";

  /** How long to wait for each message to be committed after the end of the input. */
  private static final long LAST_LINES_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final char BELL = 7;

  private static final int ALL_COMMITTED = 0;
  private static final int WRONG_USE = 2;
  private static final int NOT_COMMITTED = 3;
  private static final int REJECTED = 4;
  private static final int NOTHING_CHANGED = 5;

  private final LinkedBlockingQueue<Object> inputs = new LinkedBlockingQueue<>();
  private final Deque<String> typed = new ArrayDeque<>();

  private final View view = new View(ZoneId.systemDefault());
  private final TimeOrderedIds ids = new TimeOrderedIds(InstantSource.system());
  private final ClusterClient client;
  private final PrintWriter out;
  private final PlainOutput output;
  private final Echo echo;
  private Update update;
  private Model model;
  private Mode asked = new Mode.Typing();

  private boolean inCommand;
  private int questions;
  private Optional<ConversationId> deletedRoom = Optional.empty();
  private boolean over;
  private boolean failed;
  private boolean inputEnded;
  private boolean hasCommitted;
  private long lastProgress;

  /** A line of input, or its end. */
  private record Read(Optional<String> line) {}

  private PlainChat(ChatSession session, PrintWriter out, Echo echo) {
    this.client = session.client();
    this.out = out;
    this.output = new PlainOutput(out, view.timeline(), echo.isTyped());
    this.echo = echo;
    this.update = Update.plain(view, ids::next, echo.isPossible(), echo.isTyped(), echo.isTyped());
    Optional<String> name = session.name().or(() -> Optional.of(NameFile.ofSystemUser()));
    this.model = session.model(name, 80, 24);
  }

  /**
   * Chats until the input ends or the reader leaves.
   *
   * @return 0; 3 if a message may not be committed; 4 if one was rejected; 5 if no node could
   *     accept the first one; 2 if a command in a pipe failed or needs an answer from a person
   */
  public static int run(ChatSession session, InputStream in, PrintWriter out)
      throws InterruptedException {
    PlainChat chat = new PlainChat(session, out, in == System.in ? Echo.ofInput() : Echo.none());
    ExitHook exitHook = new ExitHook(chat.inputs::add, chat.echo::close);
    try (Effects effects = session.start(chat.model.identity().signedIn(), chat.inputs::add)) {
      effects.leaveUnfinished();
      chat.model.me().ifPresent(name -> chat.apply(effects.recall(name), effects));
      Thread.ofPlatform().daemon().name("lines").start(() -> chat.read(in));
      while (!chat.isOver()) {
        chat.turn(effects);
      }
      effects.finish(chat.model);
    } finally {
      chat.echo.close();
      exitHook.remove();
    }
    if (chat.failed) {
      out.println("-- stopped: the rest of the input is not sent");
    }
    Outgoing.farewell(chat.model).ifPresent(words -> out.println("-- " + words));
    out.flush();
    return chat.exitCode();
  }

  private void read(InputStream in) {
    try (BufferedReader reader = new BufferedReader(decoded(in))) {
      for (Optional<String> line = line(reader); line.isPresent(); line = line(reader)) {
        boolean hasLostLetters = !isPipe() && line.get().contains(UNDECODABLE);
        inputs.add(hasLostLetters ? Msg.Told.notUtf8("that line is ignored") : new Read(line));
      }
    } catch (IOException e) {
      inputs.add(new Msg.Told(String.valueOf(e.getMessage()), true));
    }
    inputs.add(new Read(Optional.empty()));
  }

  private Reader decoded(InputStream in) throws IOException {
    var decoder =
        Shell.charset()
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .onUnmappableCharacter(CodingErrorAction.REPLACE)
            .replaceWith(UNDECODABLE);
    return isPipe() ? PipedText.reader(in) : new InputStreamReader(in, decoder);
  }

  /**
   * Returns the next line, or empty at the end. Cuts a line that no node would accept, because it
   * may be endless.
   */
  private static Optional<String> line(Reader reader) throws IOException {
    StringBuilder line = new StringBuilder();
    int next = reader.read();
    if (next < 0) {
      return Optional.empty();
    }
    for (; next >= 0 && next != '\n'; next = reader.read()) {
      if (line.length() < LONGEST_LINE) {
        line.append((char) next);
      }
    }
    boolean windows = !line.isEmpty() && line.charAt(line.length() - 1) == '\r';
    return Optional.of(line.substring(0, line.length() - (windows ? 1 : 0)));
  }

  private boolean isOver() {
    boolean waited =
        inputEnded
            && (typed.isEmpty() && (isSettled() || isLockedOut())
                || System.nanoTime() - lastProgress > LAST_LINES_NANOS);
    return over || failed || waited || out.checkError();
  }

  private boolean isPipe() {
    return !echo.isTyped();
  }

  /** Returns whether messages wait for a password that nobody can enter. */
  private boolean isLockedOut() {
    return !model.identity().maySend() && isPipe();
  }

  /** Returns whether the next line can be handled. For example, /join needs the list of rooms. */
  private boolean takesLines() {
    boolean knowsRooms = model.chat().lastIndex() != Line.LOCAL;
    return isPipe()
        ? isLockedOut() || knowsRooms && isSettled()
        : knowsRooms || !model.identity().maySend() || model.link().stage() == Link.Stage.OFFLINE;
  }

  /** Returns whether the outcome of everything typed so far is known. */
  private boolean isSettled() {
    return model.outbox().waiting() == 0
        && questions == 0
        && model.marks().waiting().isEmpty()
        && deletedRoom.filter(model.chat()::has).isEmpty()
        && !(model.pane().mode() instanceof Mode.ClusterView);
  }

  private int exitCode() {
    if (failed || isPipe() && model.pane().mode() instanceof Mode.Confirming) {
      return WRONG_USE;
    }
    boolean unsure = model.outbox().pending().stream().anyMatch(Pending::mayBeCommitted);
    if (isLockedOut() && model.outbox().waiting() > 0 && !unsure) {
      return REJECTED;
    }
    if (model.outbox().waiting() > 0 || !over && !typed.isEmpty()) {
      boolean nothingSent = !hasCommitted && !unsure && model.outbox().inFlight().isEmpty();
      return nothingSent ? NOTHING_CHANGED : NOT_COMMITTED;
    }
    return model.outbox().rejected() > 0
        ? REJECTED
        : isPipe() && questions > 0 ? NOT_COMMITTED : ALL_COMMITTED;
  }

  private void turn(Effects effects) throws InterruptedException {
    inCommand &= !isSettled();
    if (!typed.isEmpty() && takesLines() && !isChecking(model.pane().mode())) {
      lastProgress = System.nanoTime();
      apply(new Msg.Tick(Instant.now()), effects);
      enter(typed.poll(), effects);
    } else {
      Object input = inputs.poll(Update.untilTick(model).toNanos(), TimeUnit.NANOSECONDS);
      apply(new Msg.Tick(Instant.now()), effects);
      switch (input) {
        case null -> {}
        case Read(Optional<String> line) -> {
          line.ifPresent(typed::add);
          inputEnded = line.isEmpty();
          lastProgress = System.nanoTime();
        }
        case Msg msg -> receive(msg, effects);
        default -> throw new IllegalStateException("unexpected " + input);
      }
    }
    Optional<Outcome<?>> page = output.printPage(model);
    if (page.isPresent()) {
      failed |= isPipe() && page.get() instanceof Outcome.Failed;
      model = model.mode(new Mode.Typing());
    }
    output.printPlace(model);
    output.printUnread(model);
    failed |= output.printNotes(model) && isPipe();
    output.printHealth(model);
    output.printExternals(model);
    printQuestion(effects);
    out.flush();
  }

  private void receive(Msg msg, Effects effects) {
    output.print(model, msg);
    switch (msg) {
      case Msg.Uploading u -> lastProgress = System.nanoTime();
      case Msg.Ended e -> questions--;
      case Msg.Replied r -> questions -= isAwaited(r.request()) ? 1 : 0;
      case Msg.Answered(String id, Outcome.Done(Reply c)) -> {
        hasCommitted = true;
        deletedRoom =
            model.outbox().find(id).map(Pending::command).stream()
                .filter(command -> command instanceof Command.Change change && change.deletesRoom())
                .map(Command::conversation)
                .findFirst();
      }
      default -> {}
    }
    // A renamed room keeps its number.
    int room = model.chat().number(model.chat().current());
    int rejected = model.outbox().rejected();
    apply(msg, effects);
    if (msg instanceof Msg.Polled && model.pane().mode() instanceof Mode.ClusterView) {
      ClusterPage.rows(model).forEach(output::printRow);
      model = model.mode(new Mode.Typing());
    }
    over |= isPipe() && inCommand && model.outbox().rejected() > rejected;
    // Stop, because the room was deleted, and the following lines weren't meant for another one.
    boolean gone =
        model.chat().number(model.chat().current()) != room
            || model.chat().currentRoom().gone().isPresent();
    failed |= isPipe() && !inCommand && gone;
  }

  /** Prints a new question, which the next line answers. */
  private void printQuestion(Effects effects) {
    if (model.pane().mode() instanceof Mode.Asking(Form.SaveCodes page, var nothing)) {
      out.println("-- " + TwoFactorText.SAVE_CODES);
      page.codes().recoveryCodes().forEach(out::println);
      model = model.mode(new Mode.Typing());
    }
    Mode mode = model.pane().mode();
    boolean wantsCode = mode instanceof Mode.Asking next && next.form() instanceof Form.Code;
    if (isChecking(asked)
        && !isChecking(mode)
        && !wantsCode
        && model.identity().signedIn().isEmpty()
        && !typed.isEmpty()) {
      typed.clear();
      out.println("-- what you typed while waiting was discarded");
    }
    if (mode instanceof Mode.Asking asking) {
      if (!echo.isPossible()) {
        // Stop here, because the next line in the pipe may be the password, which must not be
        // posted.
        failed = isPipe();
        model = model.mode(new Mode.Typing());
        out.println("-- no terminal to ask for a password; sign in with 'dchat login' first");
        return;
      }
      if (!mode.equals(asked) && !isChecking(mode)) {
        if (asking.form() instanceof Form.Code code && code.problem().isEmpty()) {
          code.challenge()
              .setup()
              .map(TwoFactorText::printed)
              .ifPresent(all -> all.forEach(out::println));
        }
        out.println("-- " + asking.form().prompt() + " (not shown; an empty line cancels):");
        echo.off();
      }
    } else {
      echo.on();
      if (mode instanceof Mode.Confirming && !mode.equals(asked)) {
        out.println("-- " + InputLine.prompt(model, Layout.of(model)));
      }
    }
    asked = mode;
  }

  private static boolean isChecking(Mode mode) {
    return mode instanceof Mode.Asking asking && asking.form() instanceof Form.Checking;
  }

  private void enter(String text, Effects effects) {
    inCommand = Slash.command(text).isPresent();
    // A script leaves messages unread unless it asks to page through them.
    if (text.strip().matches("/more|/next")) {
      update = Update.plain(view, ids::next, echo.isPossible(), true, echo.isTyped());
      // Otherwise this key would first read a screen that was never printed.
      model =
          model.ui(model.ui().gaze(new Gaze(model.now(), model.chat().lastIndex(), false, false)));
    }
    if (model.pane().mode() instanceof Mode.Asking) {
      apply(new Msg.Pressed(text.isEmpty() ? Key.of(Key.Name.ESCAPE) : Key.ofChar(text)), effects);
      apply(new Msg.Pressed(Key.of(Key.Name.ENTER)), effects);
      return;
    }
    if (model.pane().mode() instanceof Mode.Confirming) {
      inCommand = true;
      apply(new Msg.Pressed(Key.ofChar(text)), effects);
      apply(new Msg.Pressed(Key.of(Key.Name.ENTER)), effects);
      if (!model.pane().editor().isEmpty()) {
        out.println("-- that isn't an answer, so it wasn't sent");
        failed = isPipe();
      }
      return;
    }
    model = model.pane(model.pane().mode(new Mode.Typing()).draft(Draft.of(Editor.typed(text))));
    apply(new Msg.Pressed(Key.of(Key.Name.ENTER)), effects);
    if (model.pane().mode() instanceof Mode.Help help) {
      Help.rows(help.commands(), 80).forEach(output::printRow);
    } else if (model.pane().mode() instanceof Mode.Choosing list
        && list.source() instanceof Source.Forward(Line line, String words, var source)) {
      // There is no list to choose from, so the first word is the destination.
      if (words.matches("[#@]\\S.*")) {
        out.println("-- only those who can read the original will see its text");
        enter("/msg " + words + "\n" + MessageLink.of(client, line.index()), effects);
      } else {
        model = model.mode(new Mode.Typing()).error("say where: /forward #ROOM or /forward @NAME");
      }
    }
  }

  private void apply(Msg msg, Effects effects) {
    Step step = effects.apply(update, model, msg);
    model = step.model();
    for (Cmd command : step.commands()) {
      switch (command) {
        case Cmd.Quit q -> over = true;
        case Cmd.Bell b when !isPipe() && pagesReader(msg) -> out.print(BELL);
        case Cmd.Save s -> ask(s, effects);
        case Cmd.CopyLink c -> ask(c, effects);
        // Quotes aren't printed, so a script mustn't wait for them.
        case Cmd.Query<?> q when q.request() instanceof Request.Quoted -> {}
        case Cmd.Query<?> q when isAside(q.request()) && isPipe() -> {}
        // Scripts are never asked.
        case Cmd.Query<?> q when q.request() instanceof Request.Reach && isPipe() -> {
          questions++;
          inputs.add(nobody(q));
        }
        case Cmd.Query<?> q when isAwaited(q.request()) -> ask(q, effects);
        default -> effects.run(command);
      }
    }
  }

  private static boolean pagesReader(Msg msg) {
    return msg instanceof Msg.Streamed(StreamEvent.Happened(var event)) && event.pagesReader();
  }

  private static boolean isAwaited(Request<?> request) {
    return !(request instanceof Request.Marker
        || request instanceof Request.People
        || isAside(request));
  }

  /** Returns whether the answer only adds a remark, which a script doesn't expect. */
  private static boolean isAside(Request<?> request) {
    return request instanceof Request.Away || request instanceof Request.OwnEmail;
  }

  /** Runs a query, and waits for its answer before the next line. */
  private void ask(Cmd question, Effects effects) {
    questions++;
    effects.run(question);
  }

  @SuppressWarnings("unchecked")
  private static Msg nobody(Cmd.Query<?> reach) {
    return ((Cmd.Query<Audience>) reach).replied(new Outcome.Done<>(Audience.NOBODY));
  }
}
