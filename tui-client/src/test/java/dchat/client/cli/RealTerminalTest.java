package dchat.client.cli;

import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.client.api.messages.ChatEvent;
import dchat.client.fake.ChatInTmux;
import dchat.client.fake.Cli;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.Tmux;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the client in a real terminal with tmux. The tests run concurrently because each has its own
 * terminal and cluster and mostly waits for them.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("gate")
class RealTerminalTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final FakeCluster cluster = new FakeCluster(3);
  @TempDir private Path state;
  private String nodes;
  private Tmux terminal;

  @BeforeEach
  void open() {
    assumeTrue(Tmux.isInstalled(), "tmux is not installed");
    nodes = cluster.urls().stream().map(URI::toString).collect(Collectors.joining(","));
    terminal = start(state);
    terminal.awaitText("your name>").type("ann").press("Enter").awaitText("LIVE");
  }

  private Tmux start(Path socket) {
    return ChatInTmux.start(socket, 80, nodes, state);
  }

  @AfterEach
  void close() {
    if (terminal != null) {
      terminal.close();
    }
    cluster.close();
  }

  private List<String> posted() {
    return cluster.log().stream().map(ChatEvent::text).toList();
  }

  /** Waits because the screen shows a message before it is committed. */
  private void awaitPosted(String text) {
    eventually(TIMEOUT, () -> assertThat(posted()).containsExactly(text));
  }

  @Test
  void a_typed_message_is_posted_and_the_name_is_saved() {
    terminal.type("hello").press("Enter").awaitPattern("you +hello");
    awaitPosted("hello");
    assertThat(state.resolve("dchat").resolve("name")).hasContent("ann");
  }

  @Test
  void wide_and_joined_characters_keep_the_columns() {
    String text =
        "\u4f60\u597d \ud83d\ude00 \ud83d\udc68\u200d\ud83d\udc69\u200d\ud83d\udc67 e\u0301|";
    terminal.type(text);
    // " [#general] ann> " is 17 columns wide, the text 4 + 1 + 2 + 1 + 2 + 1 + 2.
    eventually(TIMEOUT, () -> assertThat(terminal.cursor()).isEqualTo("30,23"));
    terminal.press("Enter").awaitText("you");
    awaitPosted(
        "\u4f60\u597d \ud83d\ude00 \ud83d\udc68\u200d\ud83d\udc69\u200d\ud83d\udc67" + " \u00e9|");
    terminal.awaitText("\u4f60\u597d \ud83d\ude00");

    // The number of chars doesn't give the width: this emoji has one, these letters have two.
    String misleading = "\u2705xyz q\u0308 \ud835\udc00|";
    terminal.type(misleading).awaitText("ann> " + misleading);
    terminal.press("Home").type("b").awaitText("ann> b" + misleading);
  }

  @Test
  void pasted_code_can_be_copied_and_selected() {
    String longLine = "+run: kubectl" + " --namespace prod".repeat(6);
    String code = "@@ -1,2 +1,2 @@\n \tkeep  \n-run: true\n" + longLine;
    terminal.paste(code).awaitText("^_ removes").press("C-_");
    eventually(TIMEOUT, () -> assertThat(terminal.screen()).doesNotContain("```"));
    terminal.press("C-u").paste(code).awaitText("^_ removes");
    terminal.press("Enter");
    awaitPosted("```diff\n" + code + "\n```");
    terminal.awaitPattern("\\d:\\d\\d you").allowCopying().press("C-x", "c").awaitText("copied");
    eventually(TIMEOUT, () -> assertThat(terminal.clipboard()).isEqualTo(code));
    terminal.press("C-x", "a").awaitText("Esc returns");
    assertThat(terminal.selection()).contains("\n" + longLine);
    assertThat(terminal.isReportingMouse()).isFalse();
    terminal.press("Escape").awaitText("LIVE");
    assertThat(terminal.isOnAlternateScreen()).isTrue();
    assertThat(terminal.isReportingMouse()).isTrue();
  }

  @Test
  void a_paste_of_two_lines_waits_for_enter_and_is_one_message() {
    terminal.paste("one\ntwo\n").awaitPattern("ann> one *\n +two");
    assertThat(posted()).isEmpty();
    terminal.press("Enter").awaitPattern("you +one");
    awaitPosted("one\ntwo");
  }

  @Test
  void hostile_text_can_not_drive_the_terminal() {
    cluster.say("eve\u001b[2J", "\u001b[2J\u001b[1;1H\u001b]0;title\u0007\u009b31m\u202egnp.exe");
    terminal.awaitPattern("eve\\[2J +\\[2J\\[1;1H\\]0;title31mgnp\\.exe");
    assertThat(terminal.screen()).contains("1:#general").contains("LIVE");
  }

  @Test
  void a_late_report_of_the_background_changes_the_colours_and_is_not_typed() {
    terminal.type("a\u001b]11;rgb:ffff/").type("ffff/ffff\u0007b").awaitText("ann> ab");
    eventually(TIMEOUT, () -> assertThat(terminal.colouredScreen()).contains("48;5;253"));
  }

  @Test
  void the_colours_follow_a_change_of_the_background() {
    boolean isLight = false;
    // The terminal's notification, the focus, ^L and the command.
    for (String cause : List.of("\u001b[?997;1n", "\u001b[I", "\f", "/theme auto\r")) {
      terminal.background(isLight ? "#ffffff" : "#000000").type(cause);
      String bar = isLight ? "48;5;253" : "48;5;237";
      eventually(TIMEOUT, () -> assertThat(terminal.colouredScreen()).contains(bar));
      isLight = !isLight;
    }
    terminal.type("x").awaitPattern("ann> x *\n");
  }

  @Test
  void an_editor_gets_every_key_while_notifications_still_arrive(@TempDir Path other)
      throws IOException {
    Path editor = other.resolve("editor");
    Files.writeString(editor, "echo editing; read -r line; echo \"$line\" >> \"$1\"");
    var environment =
        Map.of(
            "DCHAT_NODES",
            nodes,
            "XDG_STATE_HOME",
            other.toString(),
            "XDG_CONFIG_HOME",
            other.toString(),
            "VISUAL",
            "sh " + editor);
    Path notified = other.resolve("notified");
    try (Tmux bob = new Tmux(other, 80, 24, environment, Cli.command("chat"))) {
      bob.awaitText("your name>").type("bob").press("Enter").awaitText("LIVE");
      bob.type("/set notify-command touch " + notified).press("Enter").awaitText("command is");
      bob.type("one").press("C-x", "C-e").awaitText("editing");
      cluster.say("eve", "@bob look");
      eventually(TIMEOUT, () -> assertThat(notified).exists());
      bob.type("two").press("Enter").awaitPattern("bob> one *\n +two");
      assertThat(posted()).containsExactly("@bob look");
      bob.press("Enter");
      eventually(TIMEOUT, () -> assertThat(posted()).containsExactly("@bob look", "one\ntwo"));
    }
  }

  @Test
  void borders_are_ascii_if_the_locale_has_no_utf8(@TempDir Path other) {
    // The launcher sets LC_ALL in such a locale.
    var environment =
        Map.of(
            "DCHAT_NODES",
            nodes,
            "XDG_STATE_HOME",
            other.toString(),
            "LANG",
            "de_DE.ISO-8859-1",
            "LC_ALL",
            "C.UTF-8");
    try (Tmux latin = new Tmux(other, 80, 24, environment, Cli.command("chat"))) {
      latin.awaitText("your name>").type("bob").press("Enter").awaitText("LIVE");
      latin.type("hello").press("Enter").awaitPattern("\\d:\\d\\d you +hello");
      assertThat(latin.screen()).contains("|", "----").isASCII();
    }
  }

  @Test
  void the_client_survives_any_terminal_size() {
    terminal.type("hello").press("Enter").awaitPattern("you +hello");
    terminal.resize(20, 3).awaitText("needs 40x8");
    terminal.resize(40, 8).awaitPattern("you +hello");
    assertThat(terminal.screen()).doesNotContain("ROOMS");
    terminal.resize(120, 40).awaitText("ACTIVE").awaitText("ROOMS").awaitPattern("you +hello");
  }

  @Test
  void keys_that_terminals_encode_differently_work() {
    terminal.type("/create ops").press("Enter");
    terminal.awaitText("[#ops] ann>");
    terminal.press("M-1").awaitText("[#general] ann>");
    terminal.press("F1").awaitText("USEFUL KEYS").press("Escape").awaitText("[#general] ann>");
    terminal.type("ab").press("Left", "BSpace", "M-Enter").type("x");
    terminal.awaitPattern("ann> *\n +xb");
  }

  @Test
  void keys_that_stop_suspend_or_kill_do_nothing() {
    terminal.press("C-s", "C-z", "C-\\", "C-q", "C-v").type("alive").awaitText("ann> alive");
  }

  @Test
  void pending_messages_survive_kill_9_and_are_posted_once_after_the_next_start()
      throws IOException {
    cluster.holdElection();
    terminal.awaitText("ELECTING").type("first").press("Enter").awaitPattern("you +first");
    terminal.type("second").press("Enter").awaitPattern("you +second");
    terminal.process().destroyForcibly();
    terminal.awaitText("exit 137");
    assertThat(posted()).isEmpty();

    try (Tmux again = start(Files.createDirectory(state.resolve("again")))) {
      again.awaitText("2 unsent messages from last time");
      again.awaitPattern("\\? you +first").awaitPattern("you +second");
      cluster.lead(1);
      eventually(TIMEOUT, () -> assertThat(posted()).containsExactly("first", "second"));
      again.awaitText("LIVE").type("/quit").press("Enter").awaitText("exit 0");
    }
  }

  @Test
  void a_message_that_can_not_be_drawn_costs_nothing_that_was_typed() {
    cluster.commit("r1", ChatEvent.Type.ROOM_ADD, "bob", "ops", "");
    // No calendar has this time, so drawing the message fails.
    cluster.setClock(() -> Instant.MIN.plus(Duration.ofDays(9)));
    cluster.commit("m1", ChatEvent.Type.CHAT, "bob", "ops", "hi");
    terminal.awaitText("act: #").type("half a sentence").awaitText("ann> half a sentence");
    terminal.press("M-2").awaitText("exit 1");
    assertThat(terminal.isOnAlternateScreen()).isFalse();
    assertThat(state.resolve("dchat/outbox/ann.1.json")).content().contains("half a sentence");
  }

  @Test
  void quitting_saves_pending_messages_and_reports_them() {
    cluster.holdElection();
    terminal.awaitText("ELECTING").type("first").press("Enter").awaitPattern("you +first");
    terminal.type("/quit").press("Enter").awaitText("exit 0");
    assertThat(terminal.screen())
        .contains("1 message isn't committed yet; stored, and sent when you return as ann");
  }

  @Test
  void a_draft_survives_sigterm() {
    terminal.type("half a thought").awaitText("half a thought").process().destroy();
    terminal.awaitText("exit ");
    assertThat(state.resolve("dchat").resolve("outbox").resolve("ann.1.json"))
        .content()
        .contains("half a thought");
  }

  @Test
  void sigterm_restores_the_terminal() {
    assertThat(terminal.isOnAlternateScreen()).isTrue();
    terminal.process().destroy();
    terminal.awaitText("exit 143");
    assertThat(terminal.isOnAlternateScreen()).isFalse();
    terminal.type("stty -a; echo done").press("Enter").awaitPattern("(?m)^done$");
    assertThat(terminal.screen()).containsPattern("[^-]echo ").containsPattern("[^-]icanon");
  }

  @Test
  void the_wheel_scrolls_and_a_drag_leaves_the_mouse_to_the_terminal_until_the_next_key() {
    for (int i = 1; i <= 40; i++) {
      cluster.say("bob", "line " + i + ".");
    }
    // They have arrived after the last key, so they are unread.
    terminal.awaitText("line 40.").awaitText("unread above").press("End");
    terminal.type("\u001b[<64;30;9M".repeat(3)).awaitText("older lines, End");
    assertThat(terminal.screen()).doesNotContain("line 40.");
    assertThat(terminal.isReportingMouse()).isTrue();
    terminal.type("\u001b[<0;30;9M\u001b[<0;40;9m");
    eventually(TIMEOUT, () -> assertThat(terminal.isReportingMouse()).isFalse());
    terminal.type("x").awaitText("ann> x");
    eventually(TIMEOUT, () -> assertThat(terminal.isReportingMouse()).isTrue());
  }

  @Test
  void quitting_restores_the_terminal() {
    terminal.type("/quit").press("Enter").awaitText("exit 0");
    assertThat(terminal.isReportingMouse()).isFalse();
    assertThat(terminal.isOnAlternateScreen()).isFalse();
  }
}
