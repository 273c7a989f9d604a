package dchat.client.tui.terminal;

import com.googlecode.lanterna.SGR;
import com.googlecode.lanterna.TerminalSize;
import com.googlecode.lanterna.terminal.ansi.UnixTerminal;
import dchat.client.local.Shell;
import dchat.client.tui.model.Msg;
import dchat.client.tui.text.Frame;
import dchat.client.tui.text.Palette;
import dchat.client.tui.text.Theme;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The terminal: reads keys, shows frames, and restores everything at the end. Only this class uses
 * the terminal library. It works around several defects:
 *
 * <ul>
 *   <li>The library writes text one {@code char} at a time, which tears emoji apart, and relies on
 *       the terminal for the cursor's position. This class writes whole clusters with known widths,
 *       and places the cursor again after each that isn't ASCII.
 *   <li>Its {@code TerminalScreen} guesses widths from the number of {@code char}s, and loses
 *       characters if the guess is wrong. This class compares frames itself.
 *   <li>It makes a system call per character. Here everything goes through a buffer.
 *   <li>It asks the terminal for its size through the input and waits seconds for the answer. Here
 *       {@code stty} is asked.
 *   <li>Its decoder leaves unknown sequences in the text and doesn't know pastes. Here {@link
 *       KeyDecoder} decodes the raw input.
 *   <li>Without a terminal it may open a window: see {@link #isThere}.
 * </ul>
 */
public final class TerminalDevice implements AutoCloseable {
  private static final int OUTPUT_BUFFER_BYTES = 64 * 1024;

  /** A lone ESC is the key itself if nothing follows within this time. */
  private static final long ESCAPE_MILLIS = 50;

  /** How long the answer about the background may be on its way over a slow connection. */
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Marks pastes, and reports changes of the focus and between dark and light. */
  private static final String REPORTS_ON = "\u001b[?2004h\u001b[?1004h\u001b[?2031h";

  private static final String REPORTS_OFF = "\u001b[?2004l\u001b[?1004l\u001b[?2031l";
  private static final String ASK_STATUS = "\u001b[5n";

  /** Reports presses of buttons, to which the wheel belongs. */
  private static final String MOUSE_ON = "\u001b[?1000h\u001b[?1006h";

  private static final String MOUSE_OFF = "\u001b[?1000l\u001b[?1006l";

  /**
   * Without mouse reports, most terminals translate the wheel to arrow keys on the alternate
   * screen, which would select earlier input. In terminals that can't restore this setting, it is
   * on by default.
   */
  private static final String WHEEL_ARROWS_OFF = "\u001b[?1007s\u001b[?1007l";

  private static final String WHEEL_ARROWS_BACK = "\u001b[?1007h\u001b[?1007r";
  private static final String NORMAL_SCREEN = "\u001b[?1049l";
  private static final String ALTERNATE_SCREEN = "\u001b[?1049h";
  private static final String UPDATE_BEGINS = "\u001b[?2026h\u001b[?25l";
  private static final String UPDATE_ENDS = "\u001b[?25h\u001b[?2026l";

  /** The program that currently receives keyboard input. */
  private enum Owner {
    CHAT,
    /** The chat reads up to the answer to {@link #ASK_STATUS}. */
    CHANGING,
    OTHER
  }

  private final Tty tty;
  private final boolean hasLines = Shell.hasBlockCharacters() && seemsUtf8();
  private Theme theme = Theme.NONE;
  private Palette palette = Palette.NONE;
  private Optional<Palette> reported = Optional.empty();
  private long askedAt;
  private int unanswered;
  private boolean isBackgroundDue = true;
  private Owner owner = Owner.CHAT;
  private final ExitHook exitHook;
  private Optional<Frame> shown = Optional.empty();
  private String title = "";
  private boolean restored;
  private boolean selecting;
  private boolean printing;

  private TerminalDevice(Tty tty, Consumer<Msg> events) {
    this.tty = tty;
    this.exitHook = new ExitHook(events, this::restore);
  }

  /** Returns whether input and output are a terminal that can move its cursor. */
  public static boolean isThere() {
    return Shell.isTerminal(0, 1);
  }

  /** Takes over the terminal and passes its events to {@code events}. */
  public static TerminalDevice open(Consumer<Msg> events) throws IOException {
    InputStream in = new FileInputStream(FileDescriptor.in);
    Tty tty = new Tty(in);
    TerminalDevice device = new TerminalDevice(tty, events);
    tty.begin();
    tty.addResizeListener((t, size) -> events.accept(resized(size)));
    Thread.ofPlatform().daemon().name("keys").start(() -> device.read(in, events));
    return device;
  }

  private static Msg resized(TerminalSize size) {
    return new Msg.Resized(size.getColumns(), size.getRows());
  }

  /** Returns the size, as an event like those for later changes. */
  public Msg size() throws IOException {
    return resized(tty.getTerminalSize());
  }

  /** Shows {@code frame} by writing only the differences. */
  public synchronized void draw(Frame frame, Theme colours) throws IOException {
    theme = colours;
    Palette wanted = theme.palette(reported, System.getenv());
    if (wanted != palette) {
      palette = wanted;
      shown = Optional.empty();
    }
    if (!isOurs() || shown.filter(frame::equals).isPresent()) {
      return;
    }
    if (isBackgroundDue) {
      askBackground();
    }
    tty.write((printing ? ALTERNATE_SCREEN + MOUSE_ON : "") + UPDATE_BEGINS);
    printing = false;
    Optional<Frame> before =
        shown.filter(s -> s.columns() == frame.columns() && s.rows() == frame.rows());
    if (before.isEmpty()) {
      tty.resetColorAndSGR();
      tty.clearScreen();
    }
    new Painter(before, frame).paint();
    tty.resetColorAndSGR();
    tty.setCursorPosition(frame.cursorColumn(), frame.cursorRow());
    tty.write(UPDATE_ENDS);
    tty.flush();
    shown = Optional.of(frame);
  }

  /**
   * Shows sanitized text on the normal screen until the next frame. The terminal wraps and scrolls
   * it, so a selection gets no extra line breaks.
   */
  public synchronized void print(String text) throws IOException {
    if (isOurs() && !printing) {
      printing = true;
      shown = Optional.empty();
      tty.write(MOUSE_OFF + NORMAL_SCREEN + text.replace("\n", "\r\n"));
      tty.flush();
    }
  }

  /** Draws the next frame completely, and asks for the background again. */
  public synchronized void forget() {
    isBackgroundDue = true;
    shown = Optional.empty();
  }

  public synchronized void bell() throws IOException {
    tty.write("\u0007");
    tty.flush();
  }

  /** Shows a notification on the desktop, if the terminal can do that. */
  public synchronized void notify(String about, String text) throws IOException {
    tty.write(Osc.notification(System.getenv(), about, text));
    tty.flush();
  }

  /** Puts a text on the clipboard, if the terminal allows that. */
  public synchronized void copy(String text) throws IOException {
    tty.write(Osc.clipboard(text));
    tty.flush();
  }

  /** Sets the title of the window. */
  public synchronized void title(String text) throws IOException {
    if (isOurs() && !text.equals(title)) {
      title = text;
      tty.write(Osc.title(text));
      tty.flush();
    }
  }

  /** Returns to the shell until it continues this program. */
  public synchronized void suspend() throws IOException {
    awaitAnswer();
    tty.end(selecting);
    tty.exitPrivateMode();
    tty.restoreTerminalSettings();
    // The whole job, because the shell waits for the program that it has started.
    Shell.succeeds("kill -TSTP 0");
    resume();
  }

  /** Leaves screen and keys to another program until {@link #resume}. Notifications still work. */
  public synchronized void lend() throws IOException {
    owner = Owner.CHANGING;
    tty.end(selecting);
    // A blocked read can't be interrupted, and would take the program's first key. The answer to
    // this request ends the read instead.
    askedAt = System.nanoTime();
    tty.write(ASK_STATUS);
    tty.flush();
    await(() -> owner == Owner.OTHER);
    owner = Owner.OTHER;
    tty.exitPrivateMode();
    tty.restoreTerminalSettings();
  }

  /** Takes over the terminal again, in whatever state another program has left it. */
  public synchronized void resume() throws IOException {
    tty.restoreTerminalSettings();
    tty.takeKeys();
    owner = Owner.CHAT;
    notifyAll();
    tty.begin();
    selecting = false;
    printing = false;
    title = "";
    forget();
  }

  /** Restores the terminal. May be called repeatedly and on any thread. */
  @Override
  public void close() {
    restore();
    exitHook.remove();
  }

  /** Keeps the terminal while an answer may be on its way, which the shell would take for keys. */
  private synchronized void awaitAnswer() {
    await(() -> unanswered == 0);
  }

  /** Gives up some time after the last request, because not every terminal answers. */
  private synchronized void await(BooleanSupplier isAnswered) {
    try {
      while (!isAnswered.getAsBoolean() && System.nanoTime() - askedAt < ANSWER_NANOS) {
        TimeUnit.NANOSECONDS.timedWait(this, askedAt + ANSWER_NANOS - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized boolean isOurs() {
    return !restored && owner == Owner.CHAT;
  }

  private synchronized void askBackground() throws IOException {
    if (isOurs() && theme == Theme.AUTO) {
      isBackgroundDue = false;
      askedAt = System.nanoTime();
      unanswered++;
      tty.write(Osc.ASK_BACKGROUND);
      tty.flush();
    }
  }

  private synchronized void restore() {
    awaitAnswer();
    if (restored) {
      return;
    }
    restored = true;
    try {
      if (owner == Owner.CHAT) {
        tty.end(selecting);
      }
      tty.close();
    } catch (IOException | IllegalStateException e) {
      // The terminal was closed, or the library's own hook was faster. There is nothing left to
      // restore.
    }
  }

  /**
   * Switches mouse reports off after a drag, because terminals allow selecting text only without
   * them. The next key switches them on again.
   */
  private synchronized void select(boolean now) throws IOException {
    if (!isOurs() || selecting == now) {
      return;
    }
    selecting = now;
    tty.write(now ? MOUSE_OFF + WHEEL_ARROWS_OFF : WHEEL_ARROWS_BACK + MOUSE_ON);
    tty.flush();
  }

  private synchronized void adopt(Background.Report report, Optional<Palette> latest)
      throws IOException {
    switch (report) {
      // The report names the desktop's preference, which the background may not follow.
      case CHANGE -> askBackground();
      case STATUS -> owner = owner == Owner.CHANGING ? Owner.OTHER : owner;
      case COLOUR -> {
        unanswered = Math.max(0, unanswered - 1);
        reported = latest;
        if (shown.isPresent()) {
          draw(shown.get(), theme);
        }
      }
    }
    notifyAll();
  }

  private synchronized void awaitKeyboard() throws InterruptedException {
    while (owner == Owner.OTHER) {
      wait();
    }
  }

  private void read(InputStream in, Consumer<Msg> events) {
    KeyDecoder decoder = new KeyDecoder(InstantSource.system());
    byte[] buffer = new byte[8192];
    try {
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        List<Msg> messages = decoder.feed(buffer, n);
        messages.stream().map(msg -> checkFocus(msg, System.getenv())).forEach(events);
        for (Background.Report report : decoder.reports()) {
          adopt(report, decoder.palette());
        }
        if (messages.contains(new Msg.Focused(true))) {
          askBackground();
        }
        if (decoder.wantsMouse()) {
          select(true);
        } else if (!messages.isEmpty()) {
          select(false);
        }
        if (decoder.isIncomplete() && !comesSoon(in)) {
          decoder.flush().forEach(events);
        }
        awaitKeyboard();
      }
    } catch (IOException | InterruptedException e) {
      // Treat an error like the end of the input.
    }
    events.accept(new Msg.Closed());
  }

  /**
   * Distrusts the focus where its loss may go unreported. By default, tmux reports attaching but
   * not switching windows, and a dead SSH connection reports nothing.
   */
  static Msg checkFocus(Msg msg, Map<String, String> environment) {
    return msg instanceof Msg.Focused focus
            && (Stream.of("TMUX", "STY", "ZELLIJ", "SSH_CONNECTION", "SSH_TTY")
                    .anyMatch(environment::containsKey)
                || environment.getOrDefault("TERM", "").matches("(tmux|screen).*"))
        ? new Msg.Focused(focus.here(), false)
        : msg;
  }

  /** Looks at all variables, because the launcher sets LC_ALL if the locale has no UTF-8. */
  private static boolean seemsUtf8() {
    return Stream.of("LC_ALL", "LC_CTYPE", "LANG")
        .allMatch(name -> System.getenv().getOrDefault(name, "").matches("(?i)|.*utf-?8.*"));
  }

  private static boolean comesSoon(InputStream in) throws IOException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ESCAPE_MILLIS);
    while (System.nanoTime() < deadline) {
      if (in.available() > 0) {
        return true;
      }
      try {
        Thread.sleep(5);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return false;
  }

  /** Writes the difference between two frames. */
  private final class Painter {
    private final Optional<Frame> before;
    private final Frame frame;
    private int row = -1;
    private int column = -1;
    private Optional<Palette.Style> style = Optional.empty();
    private String link = "";

    Painter(Optional<Frame> before, Frame frame) {
      this.before = before;
      this.frame = frame;
    }

    void paint() throws IOException {
      for (int r = 0; r < frame.rows(); r++) {
        for (int c = 0; c < frame.columns(); c++) {
          Frame.Cell cell = frame.cells().get(r).get(c);
          if (!cell.isRestOfWide() && !isShown(r, c, cell)) {
            paint(r, c, cell);
          }
        }
      }
      leadTo("");
    }

    private void leadTo(String url) throws IOException {
      if (!url.equals(link)) {
        link = url;
        tty.write(Osc.link(url));
      }
    }

    private boolean isShown(int r, int c, Frame.Cell cell) {
      Frame.Cell blank = Frame.Cell.BLANK;
      return before.map(b -> same(b, r, c, cell)).orElseGet(() -> cell.equals(blank));
    }

    /** A wide cell is unchanged only if all its columns are. */
    private boolean same(Frame b, int r, int c, Frame.Cell cell) {
      int end = c + cell.width();
      return b.cells().get(r).subList(c, end).equals(frame.cells().get(r).subList(c, end));
    }

    private void paint(int r, int c, Frame.Cell cell) throws IOException {
      if (row != r || column != c) {
        tty.setCursorPosition(c, r);
      }
      Palette.Style wanted = palette.style(cell.tone(), cell.looks());
      if (style.filter(wanted::equals).isEmpty()) {
        dress(wanted);
        style = Optional.of(wanted);
      }
      leadTo(cell.link());
      if (cell.width() > 1) {
        // Clear the other columns first, in case the terminal treats the cluster as narrower.
        tty.write(" ".repeat(cell.width()));
        tty.setCursorPosition(c, r);
      }
      tty.write(hasLines ? cell.text() : cell.text().replace('│', '|').replace('─', '-'));
      boolean sure = cell.text().length() == 1 && cell.text().charAt(0) < 0x7F;
      row = sure ? r : -1;
      column = c + 1;
    }

    private void dress(Palette.Style style) throws IOException {
      tty.resetColorAndSGR();
      for (SGR sgr : style.emphasis()) {
        tty.enableSGR(sgr);
      }
      if (palette != Palette.NONE) {
        tty.setForegroundColor(style.foreground());
        tty.setBackgroundColor(style.background());
      }
    }
  }

  /** The library's terminal, with its defects corrected. */
  private static final class Tty extends UnixTerminal {
    Tty(InputStream in) throws IOException {
      super(
          in,
          new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), OUTPUT_BUFFER_BYTES),
          StandardCharsets.UTF_8,
          CtrlCBehaviour.TRAP);
      takeKeys();
    }

    /** Disables keys that would pause or kill the program, or change Enter. */
    private void takeKeys() throws IOException {
      canonicalMode(false);
      keyEchoEnabled(false);
      runSTTYCommand("-ixon", "-icrnl", "-isig", "-iexten");
    }

    void begin() throws IOException {
      enterPrivateMode();
      write(REPORTS_ON + MOUSE_ON + Osc.SAVE_TITLE);
      flush();
    }

    void end(boolean selecting) throws IOException {
      write(Osc.RESTORE_TITLE + REPORTS_OFF + MOUSE_OFF + (selecting ? WHEEL_ARROWS_BACK : ""));
      flush();
    }

    @Override
    protected void restoreTerminalSettings() throws IOException {
      super.restoreTerminalSettings();
    }

    void write(String text) throws IOException {
      writeToTerminal(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    protected TerminalSize findTerminalSize() throws IOException {
      String[] size = runSTTYCommand("size").strip().split("\\s+");
      if (size.length != 2 || !size[0].matches("\\d+") || !size[1].matches("\\d+")) {
        return new TerminalSize(80, 24);
      }
      int rows = Integer.parseInt(size[0]);
      int columns = Integer.parseInt(size[1]);
      // A terminal that doesn't know its size reports 0.
      return rows == 0 || columns == 0 ? new TerminalSize(80, 24) : new TerminalSize(columns, rows);
    }
  }
}
