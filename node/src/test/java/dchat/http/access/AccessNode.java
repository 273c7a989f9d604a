package dchat.http.access;

import dchat.chat.command.AccountCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.CommandCodec;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand;
import dchat.http.HttpFixture;
import dchat.http.PlainClient;
import dchat.http.PlainClient.Answer;
import dchat.http.SsoTest;
import dchat.http.message.Json;
import dchat.raft.RaftActor;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** The node of an {@link AccessRun}. Its clock and its log show exactly the model's time. */
final class AccessNode implements AutoCloseable {
  private static final Optional<RaftActor.ProposeReply> LOST =
      Optional.of(new RaftActor.Overloaded("held by the test"));

  private final SsoTest test;
  private final AtomicReference<LogCommand> held = new AtomicReference<>();
  private volatile boolean holds;
  private PlainClient client;

  AccessNode(SsoTest test) {
    this.test = test;
    start();
  }

  private void start() {
    try {
      test.start(
          test.provider.settings(),
          "accounts.session-idle = " + AccessModel.IDLE,
          "accounts.session-total = " + AccessModel.TOTAL,
          "limits.commands-at-once = 10000");
    } catch (Exception e) {
      throw new AssertionError("the node doesn't start", e);
    }
    test.node.raft = this::commit;
    client = new PlainClient(test.node.server.address());
  }

  void restart() {
    long now = test.node.nowMillis;
    close();
    start();
    test.node.nowMillis = now;
  }

  HttpFixture fixture() {
    return test.node;
  }

  long index() {
    return test.node.chat.lastAppliedIndex();
  }

  /** Commands that nobody waits for get lost, so that a seed always has the same log. */
  private Optional<RaftActor.ProposeReply> commit(RaftActor.Propose propose) {
    LogCommand command = LogCommand.decode(propose.command());
    if (command instanceof AccountCommand.KeepAlive
        || command instanceof AccountCommand.SignInFailed
        || command instanceof ModerationCommand.Note note && !note.action().equals("export")) {
      return LOST;
    }
    if (holds) {
      held.set(command);
      return LOST;
    }
    return Optional.of(new RaftActor.Committed(index() + 1, apply(command)));
  }

  private byte[] apply(LogCommand command) {
    test.node.logMillis = test.node.nowMillis - index() - 1;
    test.node.asked.clear();
    test.node.proposed.clear();
    return test.node.apply(command.encoded());
  }

  boolean accepts(LogCommand command) {
    return CommandCodec.decodeResult(apply(command)) instanceof ChatResult.Accepted;
  }

  /** Returns the command that a request proposes, without committing it. */
  Optional<LogCommand> hold(String token, String request, Object... fields) {
    holds = true;
    ask(token, Map.of(), request, fields);
    holds = false;
    return Optional.ofNullable(held.getAndSet(null));
  }

  /** Sends a request such as {@code PUT /v1/policy}. Fields with an empty value are left out. */
  Answer ask(String token, Map<String, String> headers, String request, Object... fields) {
    var body = Json.object();
    for (int i = 0; i < fields.length; i += 2) {
      if (!"".equals(fields[i + 1])) {
        body.putPOJO((String) fields[i], fields[i + 1]);
      }
    }
    String[] line = request.split(" ");
    return client.ask(
        line[0],
        line[1],
        Optional.of(token).filter(given -> !given.isEmpty()),
        headers,
        body.isEmpty() ? "" : body.toString());
  }

  @Override
  public void close() {
    client.close();
  }
}
