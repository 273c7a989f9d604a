package dchat.client.cli;

import static dchat.client.fake.Eventually.eventually;
import static dchat.client.fake.Eventually.found;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.accounts.DeviceCodes;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.Part;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.api.rooms.Unread;
import dchat.client.api.threads.ThreadRef;
import dchat.client.demo.DemoCluster;
import dchat.client.fake.ChatInTmux;
import dchat.client.fake.Cli;
import dchat.client.fake.PatientClient;
import dchat.client.fake.RealNodes;
import dchat.client.fake.Tmux;
import dchat.client.local.NameFile;
import dchat.client.local.SessionFolder;
import dchat.client.tui.ChatSession;
import dchat.client.tui.Host;
import dchat.client.tui.PlainChat;
import dchat.client.tui.files.SettingsFile;
import dchat.client.tui.text.Theme;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The commands and the terminal client, on one real node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TerminalIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  private DemoCluster cluster;

  @TempDir private Path folder;

  @BeforeAll
  void start(@TempDir Path data) throws Exception {
    cluster = RealNodes.prepare(1, data, Optional.empty());
    cluster.start();
    try (ClusterClient client = connect()) {
      eventually(TIMEOUT, () -> assertThat(cluster.urls()).allMatch(client::isReady));
    }
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private ClusterClient connect() {
    return PatientClient.of(cluster.urls());
  }

  @Test
  void a_message_that_was_sent_can_be_read() {
    dchat("send", "--name", "gus", "general", "good morning");

    assertThat(dchat("tail", "--all", "--no-follow"))
        .containsPattern("#general .?gus.*good morning");
  }

  /** Returns the output of a command that has to succeed. */
  private String dchat(String... arguments) {
    var out = new StringWriter();
    var err = new StringWriter();
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(1, List.of("--node", cluster.urls().getFirst().toString()));
    int code = Main.run(new PrintWriter(out), new PrintWriter(err), all.toArray(String[]::new));
    assertThat(code).as("%s%s", out, err).isZero();
    return out.toString();
  }

  @Tag("gate")
  @Test
  void a_new_password_signs_other_devices_out_and_no_message_is_lost() {
    assumeTrue(Tmux.isInstalled(), "tmux is not installed");
    try (ClusterClient bob = connect();
        ClusterClient second = connect();
        Tmux terminal = chat()) {
      terminal.awaitText("your name>").type("ann").press("Enter").awaitText("a guest");
      terminal.type("/register").press("Enter").awaitText("password for ann>");
      terminal.type("correct horse").press("Enter").awaitText("once more>");
      terminal.type("correct horse").press("Enter").awaitText("you are signed in as ann");
      assertThat(terminal.screen()).doesNotContain("horse");

      Session bobs = register(bob, "bob");
      bob.use(Optional.of(bobs));
      say(
          bob,
          new Command.Say(
              UUID.randomUUID().toString(), "bob", ConversationId.direct("ann"), "psst"));
      terminal.awaitPattern("DIRECT.*\\s+[0-9] @bob +1!");
      terminal.press("F4").awaitPattern("bob +psst").type("what is it?").press("Enter");
      eventually(
          TIMEOUT,
          () ->
              assertThat(
                      bob.library().read(ConversationId.direct("ann"), new Part.Newest()).answer())
                  .hasValueSatisfying(
                      found ->
                          assertThat(found.lines())
                              .extracting(ChatEvent::text)
                              .containsExactly("psst", "what is it?")));

      Session elsewhere = signIn(second, "ann");
      assertThat(
              second
                  .accounts(TIMEOUT)
                  .changePassword(
                      elsewhere, "correct horse", "battery staple", "new-password", s -> {}))
          .isInstanceOf(Outcome.Done.class);
      terminal.awaitText("password of ann>").press("Escape");
      // Typed immediately, the first letter and Escape would be decoded as an Alt key.
      terminal.awaitText("] ann>").type("held").press("Enter");
      terminal.awaitPattern("~ you +held").type("/login").press("Enter");
      terminal.awaitText("password of ann>").type("battery staple").press("Enter");
      terminal.awaitPattern("(?m)[0-9:]{5} you +held$");

      letsAnotherDeviceIn(terminal, second);
      terminal.type("/logout").press("Enter").awaitText("signed out;");
      signsInWithACode(terminal, bob);
    }
  }

  private static void letsAnotherDeviceIn(Tmux terminal, ClusterClient other) {
    var shown = new CompletableFuture<DeviceCodes.Issued>();
    var waiting = new FutureTask<>(() -> new DeviceCodes(other, TIMEOUT).signIn(shown::complete));
    Thread.startVirtualThread(waiting);
    terminal.type("/pair " + shown.orTimeout(1, TimeUnit.MINUTES).join().code()).press("Enter");
    terminal.awaitText("go on? y/n").type("y").press("Enter");
    assertThat(waiting)
        .succeedsWithin(TIMEOUT)
        .returns(Optional.of("ann"), outcome -> outcome.answer().map(Session::name));
  }

  private static void signsInWithACode(Tmux terminal, ClusterClient bob) {
    terminal.type("/pair").press("Enter").awaitText("waiting for up to 10 minutes");
    Matcher code = Pattern.compile("[A-Z2-9]{4}(-[A-Z2-9]{4}){2}").matcher(terminal.screen());
    assertThat(code.find()).isTrue();
    assertThat(bob.call(DeviceCodes.approve(code.group()), TIMEOUT, progress -> {}))
        .isInstanceOf(Outcome.Done.class);
    terminal.awaitText("you are signed in as bob");
  }

  @Tag("gate")
  @Test
  void the_plain_chat_prints_a_thread_and_replies_there_until_it_is_closed(@TempDir Path state)
      throws Exception {
    ConversationId ops = ConversationId.room("ops");
    try (ClusterClient client = connect()) {
      say(client, new Command.AddRoom("ops", "gus", ops));
      say(client, new Command.Say("question", "gus", ops, "disk full?"));
      say(
          client,
          new Command.Say("answer", "gus", ops, "on db1")
              .in(Optional.of(new ThreadRef("question", false))));
      var session =
          new ChatSession(
              client,
              Optional.of("pia"),
              Optional.of(ops),
              new NameFile(state.resolve("name")),
              Optional.empty(),
              new SettingsFile(state.resolve("client.toml"), Theme.NONE),
              Optional.empty(),
              Host.NONE);
      String input =
          "/thread answer\nlooking\n/also\nfixed\n/close\nlunch?\n/thread unknown\nnever sent\n";
      var out = new StringWriter();

      int code =
          PlainChat.run(
              session,
              new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
              new PrintWriter(out));

      assertThat(code).as("%s", out).isEqualTo(2);
      assertThat(out.toString())
          .containsSubsequence(
              "-- in the thread of message",
              "gus: disk full?",
              "gus: on db1",
              "-- back in #ops",
              "-- can't open the thread");
      assertThat(
              client
                  .library()
                  .replies(ops, "question", new Part.Newest())
                  .answer()
                  .orElseThrow()
                  .replies()
                  .lines())
          .extracting(ChatEvent::text)
          .containsExactly("on db1", "looking", "fixed");
      assertThat(
              client
                  .library()
                  .readCollapsed(ops, OptionalLong.empty(), new Part.Newest())
                  .answer()
                  .orElseThrow()
                  .lines())
          .extracting(ChatEvent::text)
          .endsWith("disk full?", "fixed", "lunch?");
    }
  }

  @Tag("gate")
  @Test
  void the_plain_chat_moves_its_read_markers_when_a_signal_ends_it(@TempDir Path state)
      throws Exception {
    Map<String, String> environment =
        Map.of(
            "DCHAT_NODES",
            cluster.urls().getFirst().toString(),
            "XDG_STATE_HOME",
            state.toString());
    ConversationId talk = ConversationId.room("talk");
    try (ClusterClient writer = connect();
        ClusterClient reader = connect()) {
      say(writer, new Command.AddRoom("talk", "gus", talk));
      reader.use(Optional.of(register(reader, "sam")));
      SessionFolder.of(environment, reader::nodes).write(reader.session().orElseThrow());
      Path output = state.resolve("output");
      ProcessBuilder builder =
          new ProcessBuilder(Cli.command("chat", "--name", "sam"))
              .redirectErrorStream(true)
              .redirectOutput(output.toFile());
      builder.environment().putAll(environment);
      Process chat = builder.start();
      try {
        // A pipe marks messages as read only once it pages through them.
        chat.outputWriter().append("/join talk\n/more\nhello\n").flush();
        eventually(TIMEOUT, () -> assertThat(output).content().contains("sam: hello"));
        say(writer, new Command.Say("news", "gus", talk, "good news"));
        eventually(TIMEOUT, () -> assertThat(output).content().contains("gus: good news"));
        // The next line shows that the message has been seen.
        chat.outputWriter().append("/unread\n").flush();
        eventually(
            TIMEOUT, () -> assertThat(output).content().containsPattern("(?s)good news.*unread"));

        // Process.destroy would also close the input, which ends the chat in the usual way.
        chat.toHandle().destroy();

        eventually(
            TIMEOUT,
            () ->
                assertThat(reader.library().read(AttentionCalls.unread()).answer())
                    .hasValueSatisfying(
                        reply ->
                            assertThat(
                                    Unread.of(reply.body())
                                        .entries()
                                        .get(talk)
                                        .unread()
                                        .messageCount())
                                .isZero()));
      } finally {
        chat.destroyForcibly();
      }
    }
  }

  private Tmux chat() {
    String nodes = cluster.urls().stream().map(Object::toString).collect(joining(","));
    return ChatInTmux.start(folder, 90, nodes, folder);
  }

  private static Session register(ClusterClient client, String name) {
    assertThat(client.accounts(TIMEOUT).register(name, "correct horse", name + "-registers"))
        .isInstanceOf(Outcome.Done.class);
    return signIn(client, name);
  }

  private static Session signIn(ClusterClient client, String name) {
    Outcome<Session> outcome =
        client.accounts(TIMEOUT).signIn(name, "correct horse", true, UUID.randomUUID().toString());
    assertThat(outcome).isInstanceOf(Outcome.Done.class);
    return outcome.answer().orElseThrow();
  }

  private static void say(ClusterClient client, Command line) {
    assertThat(client.send(line, TIMEOUT, progress -> {})).isInstanceOf(Outcome.Done.class);
  }
}
