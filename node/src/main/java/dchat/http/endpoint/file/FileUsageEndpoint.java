package dchat.http.endpoint.file;

import static org.apache.pekko.http.javadsl.server.Directives.get;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.Role;
import dchat.chat.file.FileHistory;
import dchat.chat.file.FileUsage;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code GET /v1/files}: what uses the space for files, and how much is left. */
public final class FileUsageEndpoint extends Endpoint {
  private final FileUsage usage;
  private final FileHistory history;

  public FileUsageEndpoint(Context context) {
    super(context);
    usage = new FileUsage(services.history());
    history = new FileHistory(services.history());
  }

  @Override
  public Route routes() {
    return api.resource("/v1/files", () -> get(() -> asAuthority(this::report)));
  }

  private HttpResponse report(Request request, Authority by) {
    request.parameters();
    require(Role.MODERATOR, by);
    return answerFromDatabase(() -> json(usage.report(by.id())));
  }

  private ObjectNode json(FileUsage.Report report) {
    ObjectNode body = Json.object();
    body.put("files", report.all().files());
    body.put("bytes", report.all().bytes());
    left().ifPresent(left -> body.put("left", Math.max(0, left)));
    write(body.putArray("people"), "user", report.people());
    write(body.putArray("rooms"), "room", report.rooms());
    ArrayNode largest = body.putArray("largest");
    for (FileUsage.Large file : report.largest()) {
      ObjectNode one = largest.addObject();
      one.put("id", file.id());
      one.put("name", file.name());
      one.put("room", file.room());
      one.put("user", file.user());
      one.put("at", Json.time(file.atMillis()));
      one.put("size", file.bytes());
    }
    return body;
  }

  /** Returns what the disk or the policy leaves, whichever is less. */
  private OptionalLong left() {
    return LongStream.concat(
            services.spaceLeft().get().stream(),
            services.policy().totalFileBytes().stream().map(most -> most - history.total("")))
        .min();
  }

  private static void write(ArrayNode list, String field, List<FileUsage.Share> shares) {
    for (FileUsage.Share share : shares) {
      ObjectNode one = list.addObject();
      one.put(field, share.name());
      one.put("files", share.files());
      one.put("bytes", share.bytes());
    }
  }
}
