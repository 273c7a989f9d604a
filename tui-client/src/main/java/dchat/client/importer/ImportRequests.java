package dchat.client.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.ClusterClient;
import dchat.client.api.admin.ImportCalls;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ExitCode;
import dchat.client.cli.common.ProgressNotes;
import dchat.client.importer.exports.Room;
import dchat.client.local.LocalFile;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;

/** Sends the requests of an import. Any of them may end it with a {@link StoppedException}. */
final class ImportRequests {
  /** A node takes 64 KiB at once. */
  static final int MAX_BYTES = 56 * 1024;

  /** How nodes of 0.3.0 refuse {@code members} at the beginning, and a preview of messages. */
  static final String OLD_NODE = "unknown-field";

  private static final String NO_SUCH_ROUTE = "not-found";

  /** Longer than any election, and than most restarts. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final CommandSpec spec;
  private final ClusterClient client;
  private String chat = "";
  private boolean isUpgraded;

  /** A request has failed, and the reason was printed. */
  static final class StoppedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    final int exitCode;

    StoppedException(int exitCode) {
      super(null, null, false, false);
      this.exitCode = exitCode;
    }
  }

  ImportRequests(CommandSpec spec, ClusterClient client) {
    this.spec = spec;
    this.client = client;
  }

  /** Names the chat that the export comes from, and returns what the cluster knows of it. */
  JsonNode introduce(String otherChat) {
    chat = otherChat;
    Outcome<Reply> answer = send(ImportCalls.people(otherChat));
    JsonNode known =
        answer.isRejected(NO_SUCH_ROUTE) ? MissingNode.getInstance() : done(answer).body();
    isUpgraded = known.path("upgraded").asBoolean();
    return known;
  }

  String chat() {
    return chat;
  }

  /** Returns whether all nodes import threads, direct messages and memberships. 0.3.0 doesn't. */
  boolean isUpgraded() {
    return isUpgraded;
  }

  /** Begins the import of a room, or previews that. */
  Outcome<Reply> begin(Room room, ObjectNode body) {
    Outcome<Reply> answer = send(ImportCalls.begin(room.id(), body));
    return answer.isRejected(OLD_NODE) && body.has("members")
        ? send(ImportCalls.begin(room.id(), body.deepCopy().without("members")))
        : answer;
  }

  Outcome<Reply> messages(Room room, ObjectNode body) {
    if (room.isDirect()) {
      for (Room.Participant participant : room.participants()) {
        ObjectNode json = body.withArrayProperty("participants").addObject();
        json.put("id", participant.id()).put("user", participant.name());
        participant.account().ifPresent(account -> json.put("account", account));
      }
      return send(ImportCalls.addDirectMessages(chat, body));
    }
    if (!isUpgraded) {
      body.path("messages").forEach(message -> turnIntoQuote((ObjectNode) message));
    }
    return send(ImportCalls.addMessages(room.id(), body));
  }

  private static void turnIntoQuote(ObjectNode message) {
    if (message.has("thread")) {
      message.set("replyTo", message.remove("thread"));
      message.remove("alsoInRoom");
    }
  }

  Outcome<Reply> upload(String id, LocalFile file) throws IOException {
    try {
      return client.upload(
          file.as(id), file.content(), TIMEOUT, sent -> {}, new ProgressNotes(spec));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  <T> Outcome<T> send(Call<T> call) {
    return client.call(call, TIMEOUT, new ProgressNotes(spec));
  }

  /** Returns the answer, or prints why there is none and stops the import. */
  <T> T done(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Done<T>(T answer)) {
      return answer;
    }
    spec.commandLine().getOut().flush();
    throw new StoppedException(Answers.print(spec, outcome, answer -> ExitCode.OK));
  }
}
