package dchat.client.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.ClusterClient;
import dchat.client.api.Outcome;
import dchat.client.api.transport.Paging;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ExitCode;
import dchat.client.cli.common.ProgressNotes;
import dchat.client.importer.exports.Room;
import dchat.client.local.LocalFile;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** Sends the requests of an import. Any of them may end it with a {@link StoppedException}. */
final class ImportRequests {
  /** A node takes 64 KiB at once. */
  static final int MAX_BYTES = 56 * 1024;

  /** How nodes of 0.3.0 refuse {@code members} at the beginning, and a preview of messages. */
  static final String OLD_NODE = "unknown-field";

  /** Longer than any election, and than most restarts. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final CommandSpec spec;
  private final ClusterClient client;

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

  Outcome get(String path) {
    return send("GET", path, Optional.empty());
  }

  JsonNode accounts() {
    return done(Paging.all("/v1/accounts?limit=1000", this::get));
  }

  /** Begins the import of a room, or previews that. */
  Outcome begin(Room room, ObjectNode body) {
    Outcome answer = send("PUT", path(room), Optional.of(body));
    return answer.isRejected(OLD_NODE) && body.has("members")
        ? send("PUT", path(room), Optional.of(body.deepCopy().without("members")))
        : answer;
  }

  Outcome messages(Room room, ObjectNode body) {
    return send("POST", path(room) + "/messages", Optional.of(body));
  }

  Outcome end(Room room, ObjectNode body) {
    return send("POST", path(room) + "/end", Optional.of(body));
  }

  private static String path(Room room) {
    return "/v1/imports/" + URLEncoder.encode(room.id(), StandardCharsets.UTF_8);
  }

  Outcome upload(String id, LocalFile file) throws IOException {
    try {
      return client.upload(
          file.as(id), file.content(), TIMEOUT, sent -> {}, new ProgressNotes(spec));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  Outcome send(String method, String path, Optional<JsonNode> body) {
    return client.request(method, path, body, TIMEOUT, new ProgressNotes(spec));
  }

  /** Returns the body of an answer, or prints why there is none and stops the import. */
  JsonNode done(Outcome answer) {
    if (answer instanceof Outcome.Done(JsonNode body, boolean replayed)) {
      return body;
    }
    spec.commandLine().getOut().flush();
    throw new StoppedException(Answers.print(spec, answer, body -> ExitCode.OK));
  }
}
