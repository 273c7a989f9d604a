package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.ChatResult;
import dchat.chat.command.CommandCodec;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.Origin;
import dchat.chat.command.Role;
import dchat.http.HttpFixture.Reply;
import dchat.process.Await;
import dchat.raft.RaftActor;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower acknowledges a write only when its own readers can see it. */
class OwnWritesTest extends HttpTest {
  private static final String GENERAL = "/v1/rooms/general";
  private static final String TEXT = "{\"text\":\"hello\"}";
  private static final RaftActor.ReadReply TOO_LATE =
      new RaftActor.ReadRefused(RaftActor.ReadRefusal.BEHIND, "this node didn't catch up in time");

  /** What the leader has committed, and this node hasn't applied. */
  private final List<byte[]> missing = new CopyOnWriteArrayList<>();

  private Person ann;
  private Person bob;
  private long first;
  private String hook;

  @BeforeEach
  void open() throws Exception {
    start();
    node.apply(new ModerationCommand.FoundPolicy(Map.of()).encoded());
    ann = Person.registered(node, "ann");
    bob = Person.registered(node, "bob");
    long owner = node.chat.accounts().named("ann").orElseThrow().id();
    node.apply(
        new ModerationCommand.SetRole(Origin.administrator(""), owner, Role.OWNER).encoded());
    first = ann.write(GENERAL, "first", "old").json().path("index").asLong();
    Reply added = ann.ask("POST", "/v1/hooks", "{\"name\":\"ci\",\"room\":\"general\"}");
    hook = URI.create(added.json().path("url").asText()).getPath();
  }

  @Test
  void no_kind_of_write_is_acknowledged_before_this_node_has_applied_it() throws Exception {
    giveUpSoon();
    lag(index -> new ChatResult.Accepted(index, false));
    String marker = "{\"index\":" + first + "}";
    Map<String, Supplier<Reply>> writes =
        Map.of(
            "a message", () -> ann.put(GENERAL + "/messages/m1", TEXT),
            "an edit", () -> ann.patch(GENERAL + "/messages/first", TEXT),
            "a marker", () -> bob.put(GENERAL + "/read-marker", marker),
            "several commands", () -> bob.put("/v1/read-markers", marker),
            "a file", () -> ann.put("/v1/files/f1?name=a.txt", "content"),
            "a registration", () -> withPassword("/v1/accounts", "carl"),
            "a sign-in", () -> withPassword("/v1/session", "bob"),
            "a sign-out", () -> bob.delete("/v1/session"),
            "a deactivation", () -> ann.put("/v1/accounts/bob/deactivation", ""),
            "a webhook", () -> Person.ask(node, "POST", hook, TEXT, "Idempotency-Key", "k1"));

    List<CompletableFuture<String>> answers =
        writes.entrySet().stream()
            .map(write -> describe(write.getKey(), write.getValue()))
            .toList();

    assertThat(answers.stream().map(CompletableFuture::join))
        .allMatch(answer -> answer.endsWith(": 504 outcome-unknown"));
  }

  @Test
  void a_part_of_a_file_is_neither_acknowledged_nor_proposed_again() throws Exception {
    giveUpSoon();
    node.raft =
        announcement -> {
          lag(index -> new ChatResult.Accepted(index, false));
          return node.commit(announcement);
        };
    assertProblem(ann.put("/v1/files/f1?name=a.txt", "content"), 504, "outcome-unknown");
    assertThat(missing).hasSize(1);
  }

  /** Clients have a limited time for each slice, and need some of it for another node. */
  @Test
  void an_upload_waits_no_longer_than_other_writes_and_can_be_repeated() throws Exception {
    start("propose-timeout = 3 s");
    ann = new Person(node, ann.name(), ann.token());
    lag(index -> new ChatResult.Accepted(index, false));
    AtomicBoolean isLate = new AtomicBoolean(true);
    node.awaitApplied = ask -> Optional.of(isLate.get() ? TOO_LATE : catchUp());

    var upload = describe("a file", () -> ann.put("/v1/files/f1?name=a.txt", "content"));
    Await.until("the file is announced", Duration.ofSeconds(30), () -> !missing.isEmpty());
    assertProblem(ann.put(GENERAL + "/messages/m1", TEXT), 504, "outcome-unknown");
    assertProblem(ann.put(GENERAL + "/messages/m2", TEXT), 504, "outcome-unknown");
    isLate.set(false);

    assertThat(upload.join()).startsWith("a file: 504 ");
    assertThat(describe("again", () -> ann.put("/v1/files/f1?name=a.txt", "content")).join())
        .isEqualTo("again: 200 ");
    assertThat(missing).as("this node has applied the part").isEmpty();
  }

  /** Its result has the index of the message, not that of the deletion. */
  @Test
  void a_repeated_deletion_is_not_acknowledged_while_this_node_shows_the_text() throws Exception {
    giveUpSoon();
    lag(index -> new ChatResult.Accepted(first, true));
    assertProblem(ann.delete(GENERAL + "/messages/first"), 504, "outcome-unknown");
  }

  @Test
  void a_write_waits_longer_than_a_read() {
    lag(index -> new ChatResult.Accepted(index, false));
    AtomicInteger waits = new AtomicInteger();
    node.awaitApplied = ask -> Optional.of(waits.incrementAndGet() < 3 ? TOO_LATE : catchUp());

    assertThat(ann.put(GENERAL + "/messages/m1", TEXT).status()).isEqualTo(201);
    assertThat(texts(ann)).containsExactly("old", "hello");
  }

  @Test
  void a_node_that_is_cut_off_during_a_write_stays_readable_and_stores_it_once() throws Exception {
    giveUpSoon();
    lag(index -> new ChatResult.Accepted(index, false));
    assertProblem(ann.put(GENERAL + "/messages/m1", TEXT), 504, "outcome-unknown");
    node.status.set(HttpFixture.following(1, Optional.empty()));
    assertThat(texts(bob)).containsExactly("old");
    assertThat(texts(ann)).containsExactly("old");

    catchUp();
    node.raft = node::commit;
    Reply again = ann.put(GENERAL + "/messages/m1", TEXT);
    assertThat(again.header("Idempotency-Replayed")).hasValue("true");
    assertThat(texts(bob)).containsExactly("old", "hello");
  }

  @Test
  void a_webhook_without_a_key_is_acknowledged_because_its_retry_would_be_a_duplicate() {
    lag(index -> new ChatResult.Accepted(index, false));
    assertThat(Person.ask(node, "POST", hook, TEXT).status()).isEqualTo(200);
    assertThat(missing).hasSize(1);
  }

  private void giveUpSoon() throws Exception {
    start("propose-timeout = 1 s");
    ann = new Person(node, ann.name(), ann.token());
    bob = new Person(node, bob.name(), bob.token());
  }

  /** Lets the leader commit each command with this result, while this node applies nothing. */
  private void lag(LongFunction<ChatResult> result) {
    node.status.set(HttpFixture.following(1, Optional.of(HttpFixture.NODE1)));
    node.awaitApplied = ask -> Optional.of(TOO_LATE);
    node.raft =
        propose -> {
          missing.add(propose.command());
          long index = node.chat.lastAppliedIndex() + missing.size();
          return Optional.of(
              new RaftActor.Committed(index, CommandCodec.encode(result.apply(index))));
        };
  }

  private RaftActor.ReadReply catchUp() {
    missing.forEach(node::apply);
    missing.clear();
    return node.ready();
  }

  private Reply withPassword(String path, String name) {
    return Person.ask(node, "POST", path, Person.credentials(name, Person.PASSWORD));
  }

  private static CompletableFuture<String> describe(String name, Supplier<Reply> write) {
    return CompletableFuture.supplyAsync(write, Thread::startVirtualThread)
        .thenApply(
            reply ->
                "%s: %d %s"
                    .formatted(name, reply.status(), reply.status() < 300 ? "" : reply.code()));
  }

  private static List<String> texts(Person reader) {
    return reader.values(GENERAL + "/messages", "text");
  }
}
