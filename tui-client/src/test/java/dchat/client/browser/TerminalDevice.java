package dchat.client.browser;

import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.fake.Cli;
import dchat.client.fake.Tmux;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The terminal client in a window that has room for a thread beside the room. */
record TerminalDevice(String user, Tmux terminal) implements Device, AutoCloseable {
  private static final String THREAD = "THREAD";

  static TerminalDevice start(String user, Path folder, List<URI> nodes) {
    Map<String, String> environment =
        Map.of(
            "DCHAT_NODES", nodes.stream().map(URI::toString).collect(Collectors.joining(",")),
            "XDG_STATE_HOME", folder.resolve("state").toString(),
            "LC_ALL", "C.UTF-8");
    return new TerminalDevice(user, new Tmux(folder, 190, 50, environment, Cli.command("chat")));
  }

  void signIn(String room) {
    terminal.awaitText("your name>").type(user).press("Enter");
    terminal.awaitText("password of " + user + ">").type(DemoInBrowser.PASSWORD).press("Enter");
    terminal.awaitText("you are signed in as " + user).awaitText("LIVE");
    terminal.type("/join " + room).press("Enter").awaitText("[#" + room + "] " + user + ">");
  }

  @Override
  public void open(Root root) {
    if (terminal.screen().contains(THREAD)) {
      closeThread();
    }
    terminal.type("/thread " + root.index()).press("Enter").awaitText(" thread] " + user + ">");
  }

  @Override
  public void reply(String text) {
    terminal.type(text).press("Enter");
  }

  @Override
  public void closeThread() {
    terminal.type("/close").press("Enter");
    eventually(TIMEOUT, () -> assertThat(terminal.screen()).doesNotContain(THREAD));
  }

  @Override
  public void showsReplies(List<String> replies) {
    eventually(
        TIMEOUT,
        () -> {
          String screen = terminal.screen();
          assertThat(screen).contains(THREAD).doesNotContain("pending");
          String pane = threadPane(screen);
          assertThat(pane).containsPattern(THREAD + ".* " + replies.size() + " replies");
          assertThat(pane).containsSubsequence(replies);
          // Notifications repeat the lines of earlier ones.
          replies.stream()
              .filter(reply -> !reply.contains(Alertmanager.ALERT))
              .forEach(reply -> assertThat(pane).containsOnlyOnce(reply));
        });
    // In tmux, only a key shows that somebody has read them.
    terminal.press("Left");
  }

  /** Cuts the room off. An emoji has two columns, and also two UTF-16 units. */
  private static String threadPane(String screen) {
    int left = screen.lines().mapToInt(row -> row.indexOf(THREAD)).max().orElseThrow();
    return screen
        .lines()
        .map(row -> row.substring(Math.min(left, row.length())))
        .collect(Collectors.joining("\n"));
  }

  @Override
  public void showsRoom(List<String> messages, List<String> hidden) {
    eventually(
        TIMEOUT,
        () -> {
          String screen = terminal.screen();
          messages.forEach(message -> assertThat(screen).contains(message));
          assertThat(screen).doesNotContain(hidden);
        });
  }

  @Override
  public void showsSummary(Root root, String state, int replies, boolean hasNew) {
    String count = replies == 0 ? "" : " " + replies + " replies" + (hasNew ? " (new)," : ",");
    terminal.awaitText(label(state) + count);
  }

  @Override
  public void showsStateOnReply(String state) {
    terminal.awaitText(label(state) + " in the thread of");
  }

  private static String label(String state) {
    return state.isEmpty() ? "" : "[" + state.toUpperCase(Locale.ROOT) + "]";
  }

  @Override
  public void showsUnread(int threads, int activity) {
    terminal.awaitPattern("F2 threads" + count(threads) + "  ");
    terminal.awaitPattern("F3 activity" + count(activity) + "  ");
  }

  private static String count(int unread) {
    return unread == 0 ? "" : " " + unread + "!";
  }

  @Override
  public void picture(Path file) throws IOException {
    Files.writeString(Path.of(file + ".txt"), terminal.screen());
  }

  @Override
  public void close() {
    terminal.close();
  }
}
