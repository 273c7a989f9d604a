package dchat.client.api.files;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ClusterClient;
import dchat.client.api.Session;
import dchat.client.api.transport.Failures;
import dchat.client.api.transport.Json;
import dchat.client.api.transport.LongAnswer;
import dchat.client.api.transport.Problem;
import dchat.client.api.transport.Request;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Reads answers of any length, each from the first node that can provide it. */
public final class Downloads {
  private static final int LONGEST_PROBLEM = 64 * 1024;

  /** How long a node may search before it sends the first part. */
  private static final Duration LONGEST_PREPARATION = Duration.ofSeconds(30);

  /** A node that sends no data for this long hangs or is unreachable. */
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  /** The same while a node sends the history. */
  private static final Duration LONGEST_PAUSE_IN_HISTORY = Duration.ofSeconds(15);

  /**
   * Takes the body of a successful answer. Errors of the disk are an {@link UncheckedIOException}.
   */
  public interface Reader {
    Download read(LongAnswer answer) throws IOException;
  }

  /** Tries one node. */
  public interface Attempt {
    Download at(URI node) throws IOException, InterruptedException;
  }

  /**
   * @param isUnverified whether the node reports that it couldn't compare its data with a majority.
   *     Nodes of 0.3.0 report nothing
   */
  public record BackupResult(Download download, boolean isUnverified) {}

  private final ClusterClient cluster;

  public Downloads(ClusterClient cluster) {
    this.cluster = cluster;
  }

  /**
   * Copies a JSON object. If a node is lost meanwhile, no other one is asked: such a request may
   * need more memory than a node has.
   *
   * @param indented whether to write it for people
   * @param files receives the files in its list of this name
   */
  public Download json(String path, Writer out, boolean indented, Consumer<SharedFile> files)
      throws IOException, InterruptedException {
    Reader copy = body -> new Download.Whole(Json.copy(body, out, indented, files));
    return fromFirst(node -> fetch(node, new Request("GET", path), copy));
  }

  /**
   * Fetches the whole chat into {@code file}. If a node is lost, begins again at the next.
   *
   * @param fresh whether it has to contain everything acknowledged before, which needs a majority
   * @param progress receives the number of bytes so far
   * @throws IOException if {@code file} can't be written
   */
  public BackupResult backup(boolean fresh, FileChannel file, LongConsumer progress)
      throws IOException, InterruptedException {
    String path = "/v1/cluster/backup?consistency=" + (fresh ? "linearizable" : "local");
    Request request = new Request("GET", path).waiting(LONGEST_PREPARATION);
    AtomicBoolean isUnverified = new AtomicBoolean();
    Download download =
        fromFirst(
            node -> {
              Reader receive =
                  body -> {
                    isUnverified.set(body.header("DChat-Verified").equals(Optional.of("false")));
                    return Backup.receive(node, body, file, progress);
                  };
              Download result = fetch(node, request, receive);
              if (result instanceof Download.Broken(String detail)) {
                file.truncate(0);
                return new Download.NotThere(detail);
              }
              return result;
            });
    return new BackupResult(download, isUnverified.get());
  }

  /**
   * Fetches a file of a message, and checks it.
   *
   * @param out may contain the beginning from an earlier attempt
   * @param received receives the number of bytes so far
   * @return {@link Download.Broken} or {@link Download.NotThere} if it can be continued later
   * @throws IOException if {@code out} can't be written
   */
  public Download file(SharedFile file, FileChannel out, LongConsumer received)
      throws IOException, InterruptedException {
    return new FileDownload(this, file, out, received).run();
  }

  /**
   * Passes public events to {@code each}, in log order and as nodes send them. If a node is lost,
   * continues at the next.
   *
   * @param after returns the index of the last event that the reader has
   */
  public Download history(LongSupplier after, Consumer<JsonNode> each)
      throws IOException, InterruptedException {
    return fromFirst(node -> history(node, after.getAsLong(), each));
  }

  public Download history(URI node, long after, Consumer<JsonNode> each)
      throws InterruptedException {
    HttpRequest request = cluster.get(node, "/messages?after=" + after).build();
    Duration patience = cluster.settings().attemptTimeout();
    try (LongAnswer answer =
        LongAnswer.to(cluster.http(), request, patience, LONGEST_PAUSE_IN_HISTORY)) {
      String refusal = Failures.show(node) + " " + Failures.answered(answer.status());
      return switch (answer.status()) {
        case 200 -> new Download.Whole(Json.elements(answer, each));
        case 401 -> new Download.Refused("sign-in-required", refusal);
        default -> new Download.NotThere(refusal);
      };
    } catch (IOException e) {
      return new Download.NotThere(Failures.show(node) + " " + Failures.describe(e));
    }
  }

  /** Tries one node after another while the result is {@link Download.NotThere}. */
  public Download fromFirst(Attempt attempt) throws IOException, InterruptedException {
    List<String> reasons = new ArrayList<>();
    for (URI node : cluster.nodes()) {
      Download result = attempt.at(node);
      if (!(result instanceof Download.NotThere(String reason))) {
        return result;
      }
      reasons.add(reason);
    }
    return new Download.NotThere(String.join(", ", reasons));
  }

  /**
   * Asks one node, as administrator or with the session.
   *
   * @throws IOException if the reader can't store what it gets. Another node wouldn't help
   */
  public Download fetch(URI node, Request request, Reader reader)
      throws IOException, InterruptedException {
    Optional<Session> user = cluster.isAdministrator() ? Optional.empty() : cluster.session();
    try {
      // First something small, so that a failure of the download means that it had begun.
      cluster.chats().ask(node);
    } catch (IOException e) {
      return new Download.NotThere(Failures.show(node) + " " + Failures.describe(e));
    }
    if (user.filter(session -> !cluster.chats().isHome(session, node)).isPresent()) {
      return new Download.NotThere(Failures.show(node) + " serves another chat");
    }
    try {
      return read(node, request.as(user), reader);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private Download read(URI node, Request request, Reader reader) throws InterruptedException {
    HttpRequest.Builder get = request.to(node);
    cluster
        .adminTokens()
        .of(node)
        .ifPresent(token -> get.setHeader("Authorization", "Bearer " + token));
    Duration patience = request.patience().orElse(LONGEST_PREPARATION);
    try (LongAnswer answer = LongAnswer.to(cluster.http(), get.build(), patience, LONGEST_PAUSE)) {
      if (answer.status() == 200 || answer.status() == 206) {
        return reader.read(answer);
      }
      Optional<Download> refusal = refusal(node, answer.status(), answer);
      return refusal.isPresent() ? refusal.get() : read(node, request, reader);
    } catch (IOException e) {
      return new Download.Broken(
          "the answer of " + Failures.show(node) + " broke off: " + Failures.describe(e));
    }
  }

  /** Returns empty if the request can be repeated with the node's admin token. */
  private Optional<Download> refusal(URI node, int status, InputStream body) throws IOException {
    Problem problem =
        Problem.of(status, new String(body.readNBytes(LONGEST_PROBLEM), StandardCharsets.UTF_8));
    String detail = problem.detail("answered " + status);
    if (status >= 500 || status == 429) {
      return Optional.of(new Download.NotThere(Failures.show(node) + ": " + detail));
    }
    return problem
        .adminTokenFile()
        .map(file -> cluster.adminTokens().find(node, file, detail))
        .orElse(Optional.of(detail))
        .map(reason -> new Download.Refused(problem.code(), reason));
  }
}
