package dchat.client.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.ClusterClient;
import dchat.client.api.Outcome;
import dchat.client.api.Paging;
import dchat.client.exports.Attachment;
import dchat.client.exports.Export;
import dchat.client.exports.People;
import dchat.client.exports.Room;
import dchat.client.exports.Spool;
import dchat.client.exports.UnusableExportException;
import dchat.client.tui.files.LocalFile;
import dchat.client.tui.model.PeopleRequest;
import dchat.client.tui.terminal.Shell;
import dchat.client.unicode.Sanitizer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;

/** Sends the requests of an import. Any of them may end it with a {@link StoppedException}. */
final class Importer {
  /** A node takes 64 KiB at once. */
  private static final int BATCH_BYTES = 56 * 1024;

  /** Longer than any election, and than most restarts. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** The codes for files that can never be stored. */
  private static final List<String> UNSUITABLE = List.of("file-too-large", "empty-file");

  private static final ObjectMapper JSON = new ObjectMapper();

  private final CommandSpec spec;
  private final ClusterClient client;
  private final PrintWriter out;

  /** The accounts that have a display name. */
  private final Set<String> named = new HashSet<>();

  /** Whether something may have been changed. */
  private boolean begun;

  /** A request has failed, and the reason was printed. */
  static final class StoppedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    final int exitCode;

    StoppedException(int exitCode) {
      super(null, null, false, false);
      this.exitCode = exitCode;
    }
  }

  Importer(CommandSpec spec, ClusterClient client) {
    this.spec = spec;
    this.client = client;
    this.out = spec.commandLine().getOut();
  }

  /** Returns the names of all accounts. */
  List<String> accounts() {
    JsonNode all =
        done(Paging.all("/v1/accounts?limit=1000", path -> send("GET", path, Optional.empty())));
    for (JsonNode account : all.path("accounts")) {
      if (account.has("displayName")) {
        named.add(account.path("name").asText());
      }
    }
    return all.path("names").valueStream().map(JsonNode::asText).toList();
  }

  /** Returns how many days messages are kept, or empty for ever. */
  Optional<Long> keptDays() {
    String retention = ask("GET", "/v1/policy", Optional.empty()).path("retention").asText();
    return retention.matches("\\d+d")
        ? Optional.of(Long.parseLong(retention.replace("d", "")))
        : Optional.empty();
  }

  /** Asks what would become of a room. */
  JsonNode preview(Room room) {
    ObjectNode body = JSON.createObjectNode().put("room", room.name()).put("preview", true);
    Outcome answer = send("PUT", path(room), Optional.of(body));
    return answer.isRejected("unknown-room")
        ? JSON.createObjectNode().put("gone", true)
        : done(answer);
  }

  private static String path(Room room) {
    return "/v1/imports/" + URLEncoder.encode(room.id(), StandardCharsets.UTF_8);
  }

  /** Imports the messages since a time, and returns the exit code. */
  int take(Export export, Spool spool, Map<Room, JsonNode> places, boolean keeps, long since)
      throws IOException {
    begun = true;
    var total = new Total();
    boolean showsProgress = Shell.isTerminal(2);
    PrintWriter err = spec.commandLine().getErr();
    for (Spool.Contents room : spool.rooms()) {
      Room where = room.room();
      if (places.get(where).path("gone").asBoolean()
          || where.members().filter(List::isEmpty).isPresent()) {
        continue;
      }
      ObjectNode begin = JSON.createObjectNode().put("room", where.name());
      begin.put("topic", where.topic());
      if (keeps) {
        begin.put("retention", "forever");
      }
      boolean isVisible = ask("PUT", path(where), Optional.of(begin)).path("visible").asBoolean();
      long before = total.added + total.updated;
      var batch = new Batch(export, spool, where, total);
      room.read(
          since,
          json -> {
            if (batch.add(json) && showsProgress) {
              err.printf(
                  "\r\u001b[K%,d messages, now #%s",
                  total.added + total.updated + total.known, where.name());
              err.flush();
            }
            return true;
          });
      batch.send();
      if (isVisible && total.added + total.updated == before) {
        continue;
      }
      ObjectNode end = JSON.createObjectNode();
      where.members().ifPresent(members -> end.set("members", JSON.valueToTree(members)));
      ask("POST", path(where) + "/end", Optional.of(end));
    }
    if (showsProgress) {
      err.print("\r\u001b[K");
      err.flush();
    }
    out.println("Imported " + ImportPlan.count(total.added, "message", "messages") + ".");
    if (total.updated > 0) {
      out.println(
          ImportPlan.count(total.updated, "message has its", "messages have their")
              + " account, reactions or files now.");
    }
    if (total.known > 0) {
      out.println(ImportPlan.count(total.known, "message was", "messages were") + " here already.");
    }
    return ExitCode.OK;
  }

  /** Gives people the names that others saw in the other chat, unless they have chosen one here. */
  void takeNames(People people) {
    long taken =
        people.realNames().entrySet().stream()
            .filter(person -> !named.contains(person.getKey()))
            .map(
                person ->
                    PeopleRequest.displayName(person.getKey(), Optional.of(person.getValue())))
            // Some names there aren't valid here.
            .filter(name -> send("PUT", name.path(), name.body()) instanceof Outcome.Done)
            .count();
    if (taken > 0) {
      out.println(ImportPlan.count(taken, "person has", "people have") + " a real name now.");
    }
  }

  /** How many messages were sent, and what was new. */
  private static final class Total {
    private long added;
    private long updated;
    private long known;
  }

  /** Messages that are sent with one request. */
  private final class Batch {
    private final Export export;
    private final Spool spool;
    private final Room room;
    private final Total total;
    private final ByteArrayOutputStream json = new ByteArrayOutputStream(BATCH_BYTES);

    Batch(Export export, Spool spool, Room room, Total total) {
      this.export = export;
      this.spool = spool;
      this.room = room;
      this.total = total;
    }

    /** Returns whether the messages before this one were sent. */
    boolean add(byte[] message) throws IOException {
      boolean isFull = json.size() + message.length > BATCH_BYTES;
      if (isFull) {
        send();
      }
      json.write(json.size() == 0 ? '[' : ',');
      json.write(message);
      return isFull;
    }

    void send() throws IOException {
      if (json.size() == 0) {
        return;
      }
      json.write(']');
      ObjectNode body = JSON.createObjectNode();
      body.set("messages", JSON.readTree(json.toByteArray()));
      json.reset();
      Outcome sent = Importer.this.send("POST", path(room) + "/messages", Optional.of(body));
      if (sent.isRejected("unknown-file")) {
        // Only now it's clear that these messages are new.
        store(body, export, spool);
        sent = Importer.this.send("POST", path(room) + "/messages", Optional.of(body));
      }
      JsonNode answer = done(sent);
      total.added += answer.path("added").asLong();
      total.updated += answer.path("updated").asLong();
      total.known += answer.path("known").asLong();
    }
  }

  /** Stores the files of messages. Those that are too large are only mentioned. */
  private void store(JsonNode messages, Export export, Spool spool) throws IOException {
    for (JsonNode message : messages.path("messages")) {
      for (Iterator<JsonNode> ids = message.path("files").iterator(); ids.hasNext(); ) {
        Attachment attachment = spool.files().get(ids.next().asText());
        Outcome stored = store(attachment, export);
        if (stored instanceof Outcome.Rejected(String code, String detail)
            && UNSUITABLE.contains(code)) {
          ids.remove();
          String text = message.path("text").asText() + "\n📎 " + attachment.name();
          ((ObjectNode) message).put("text", Sanitizer.sendable(text));
          Answers.complain(spec, attachment.name() + " is left out: " + detail);
        } else if (!stored.isRejected("unknown-file")) {
          // With that code, the file belongs to an earlier message, which this person can't see.
          done(stored);
        }
      }
    }
  }

  private Outcome store(Attachment attachment, Export export) throws IOException {
    try (InputStream content = export.open(attachment);
        LocalFile copy = copy(attachment, content)) {
      return client.upload(
          copy.as(attachment.id()), copy.content(), PATIENCE, sent -> {}, new ProgressNotes(spec));
    } catch (UnsuitableException e) {
      return new Outcome.Rejected(UNSUITABLE.getFirst(), e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /** A file is empty or very large, which is no reason to stop. */
  private static final class UnsuitableException extends IOException {
    private static final long serialVersionUID = 1L;

    UnsuitableException(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }

  private static LocalFile copy(Attachment attachment, InputStream content) throws IOException {
    try {
      return LocalFile.copy(attachment.name(), attachment.path(), content);
    } catch (UnusableExportException e) {
      throw e;
    } catch (IOException e) {
      throw new UnsuitableException(e);
    }
  }

  private Outcome send(String method, String path, Optional<JsonNode> body) {
    return client.request(method, path, body, PATIENCE, new ProgressNotes(spec));
  }

  private JsonNode ask(String method, String path, Optional<? extends JsonNode> body) {
    return done(send(method, path, body.map(JsonNode.class::cast)));
  }

  private JsonNode done(Outcome answer) {
    if (answer instanceof Outcome.Done(JsonNode body, boolean replayed)) {
      return body;
    }
    out.flush();
    int code = Answers.print(spec, answer, body -> ExitCode.OK);
    if (begun) {
      Answers.complain(spec, "import again to continue; nothing will appear twice");
    }
    throw new StoppedException(code);
  }
}
