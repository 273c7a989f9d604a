package dchat.chat.webhook;

import static dchat.chat.command.NamedThread.State.FIRING;
import static dchat.chat.command.NamedThread.State.RESOLVED;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.EarlierCommands;
import dchat.chat.People;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.DeleteMessage;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.NamedThread;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RetentionCommand.EraseGuest;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.PostByHook;
import dchat.chat.command.WebhookCommand.PostByHook.Delivery;
import dchat.chat.command.WebhookCommand.RemoveHook;
import dchat.chat.thread.Threading;
import dchat.raft.log.LogEntry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The live events of alerts, and how long their keys last. */
class HookThreadRulesTest {
  private static final String KEYS = "chat_hook_thread";

  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder);
    people = new People(node);
    people.join("olga");
    people.accepted(people.create("olga", "ops"));
    people.accepted(new AddHook(People.ADMINISTRATOR, "request", "alerts", "ops", "token"));
  }

  @AfterEach
  void close() {
    node.close();
  }

  private PostByHook alert(String key, NamedThread.State state) {
    String id = people.id();
    var thread = new NamedThread(key, Optional.empty(), Optional.of(state), List.of(), false);
    return new PostByHook(
        "token",
        id,
        Optional.empty(),
        key + " is " + state,
        Delivery.of(id, key),
        Optional.empty(),
        Optional.empty(),
        Optional.of(thread));
  }

  /** Returns what the live event of a message says about its thread. */
  private String posted(LogCommand command) {
    people.accepted(command);
    return switch (node.chatEvents.getLast().details().threading()) {
      case Threading.None _ -> "plain";
      case Threading.Root root -> "root, " + root.summary().state().orElseThrow();
      case Threading.Within reply ->
          "reply " + reply.summary().replies() + ", " + reply.summary().state().orElseThrow();
    };
  }

  @Test
  void each_event_has_the_state_that_its_message_reports() {
    assertThat(posted(alert("db1", FIRING))).isEqualTo("root, firing");
    assertThat(posted(alert("db1", RESOLVED))).isEqualTo("reply 1, resolved");
    assertThat(posted(alert("db1", FIRING))).isEqualTo("reply 2, firing");
  }

  @Test
  void in_an_old_log_an_alert_is_posted_in_the_room() {
    LogCommand earlier = EarlierCommands.before(alert("db1", FIRING)).orElseThrow();
    assertThat(LogCommand.formatOf(earlier.encoded())).isLessThan(LogCommand.VERIFIED_REPLICAS);
    assertThat(posted(earlier)).isEqualTo("plain");
    assertThat(posted(alert("db1", RESOLVED))).isEqualTo("root, resolved");
  }

  @Test
  void the_longest_unused_key_is_forgotten_but_those_of_firing_alerts_last() throws Exception {
    people.accepted(alert("firing", FIRING));
    people.accepted(alert("used", RESOLVED));
    long first = node.chat.lastAppliedIndex() + 1;
    node.apply(
        IntStream.range(0, HookThreadTables.MAX_KEYS - 2)
            .mapToObj(
                i ->
                    new LogEntry(
                        first + i,
                        1,
                        people.now,
                        LogEntry.Kind.COMMAND,
                        alert("key" + i, RESOLVED).encoded()))
            .toList());
    people.accepted(alert("used", RESOLVED));
    people.accepted(alert("one-more", RESOLVED));

    assertThat(node.rows(KEYS)).hasSize(HookThreadTables.MAX_KEYS);
    for (String kept : List.of("firing", "used", "key1")) {
      assertThat(posted(alert(kept, RESOLVED))).as(kept).startsWith("reply");
    }
    assertThat(posted(alert("key0", FIRING))).isEqualTo("root, firing");
  }

  @ParameterizedTest
  @ValueSource(strings = {"webhook", "root", "room", "author", "age"})
  void a_key_goes_away_with_its_thread_or_its_webhook(String cause) throws Exception {
    PostByHook root = alert("db1", FIRING);
    people.accepted(root);
    people.accepted(alert("db1", RESOLVED));
    assertThat(node.rows(KEYS)).hasSize(1);
    people.accepted(
        switch (cause) {
          case "webhook" -> new RemoveHook(People.ADMINISTRATOR, "alerts");
          case "root" -> new DeleteMessage(people.session("olga"), "ops", root.id());
          case "room" -> people.delete("olga", "ops");
          case "author" -> new EraseGuest(People.ADMINISTRATOR, "alerts");
          default -> new ChangePolicy(People.ADMINISTRATOR, Map.of("retention", "30d"));
        });
    people.now += Duration.ofDays(60).toMillis();
    for (int i = 0; i < 30; i++) {
      people.now += Duration.ofHours(1).toMillis();
      people.accepted(new CleanUp());
    }
    assertThat(node.rows(KEYS)).isEmpty();
  }
}
