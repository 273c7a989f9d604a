package dchat.http.endpoint.cluster;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.HealthCommand.Matter;
import dchat.chat.command.HealthCommand.RecordBackup;
import dchat.chat.command.HealthCommand.RecordFolder;
import dchat.chat.command.Role;
import dchat.chat.health.HealthRecord;
import dchat.health.BackupDamage;
import dchat.health.FolderVerdict;
import dchat.health.Health;
import dchat.health.HealthWatch;
import dchat.health.NodeReport;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.Responses;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cluster's health for owners, and the confirmation that a backup was stored. */
public final class WatchEndpoints extends Endpoint {
  private static final Logger LOG = LoggerFactory.getLogger(WatchEndpoints.class);
  private static final long READ_WITHIN_SECONDS = 3;

  private final HealthWatch watch;
  private final HealthEndpoints probes;

  /** Creates the routes of this watch. */
  public WatchEndpoints(Context context, HealthWatch watch, HealthEndpoints probes) {
    super(context);
    this.watch = watch;
    this.probes = probes;
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/cluster/health", () -> get(() -> asAuthority(this::health))),
        api.resource(
            "/v1/cluster/backup/stored", () -> post(() -> asAdministrator(this::recordBackup))));
  }

  private HttpResponse recordBackup(Request request) {
    request.parameters();
    JsonFields fields =
        await(
            request.optionalFields(
                "incident", "damage", "machine", "folder", "backups", "newFolder"));
    if (Stream.of("machine", "folder", "backups", "newFolder").anyMatch(fields::has)) {
      return recordFolder(request, fields);
    }
    if (fields.has("incident") || fields.has("damage")) {
      var report =
          BackupDamage.report(
              fields.requiredId("incident"),
              fields.optional("damage").orElse(""),
              query(() -> HealthRecord.read(services.history())),
              services.clock().millis());
      return proposals.submit(request, report, "", Responses::ok);
    }
    return proposals.submit(request, new RecordBackup(), "", Responses::ok);
  }

  private HttpResponse recordFolder(Request request, JsonFields fields) {
    RecordFolder seen =
        FolderVerdict.folder(
            fields.required("machine"),
            fields.required("folder"),
            fields.numbers("backups", RecordFolder.MAX_BACKUPS));
    boolean isNew = fields.flag("newFolder");
    FolderVerdict verdict =
        query(() -> FolderVerdict.of(seen, isNew, services.history(), services.clock().millis()));
    ObjectNode body = Json.object().put("warning", verdict.warning());
    return proposals.submitAsOne(
        request,
        verdict.commands(),
        () -> Json.response(body.put("index", services.chat().get().appliedIndex())));
  }

  /** Needs no leader, because owners want it most when there is none. */
  private HttpResponse health(Request request, Authority by) {
    request.parameters();
    require(Role.OWNER, by);
    Health health = watch.health(refresh());
    ObjectNode body =
        Json.object().put("state", code(health.state())).put("summary", health.summary());
    ArrayNode matters = body.putArray("matters");
    for (Matter matter : health.matters()) {
      matters
          .addObject()
          .put("name", matter.name())
          .put("text", matter.text())
          .put("advice", matter.advice());
    }
    ArrayNode nodes = body.putArray("nodes");
    health.nodes().forEach(node -> put(nodes.addObject(), node));
    return Json.response(
        body.put("lastBackup", health.lastBackupMillis().map(Json::time).orElse(null)));
  }

  /** Returns why this node isn't ready. Doesn't wait long for the database, which may be why. */
  private Optional<String> refresh() {
    if (watch.databaseTrouble().isPresent()) {
      return probes.unreadiness(consensus.status()).or(watch::databaseTrouble);
    }
    var read = CompletableFuture.runAsync(watch::refresh, blocking);
    var refusal = probes.refusal(consensus.status());
    try {
      CompletableFuture.allOf(read, refusal)
          .orTimeout(READ_WITHIN_SECONDS, TimeUnit.SECONDS)
          .join();
    } catch (CompletionException e) {
      LOG.debug("the health can't be refreshed", e);
    }
    if (read.isCompletedExceptionally() && refusal.getNow(Optional.empty()).isEmpty()) {
      // Don't answer with an old result that says that all is well.
      return Optional.of("Its database can't be read.");
    }
    return refusal.getNow(Optional.of("Its disk or database doesn't answer."));
  }

  private static void put(ObjectNode json, Health.Node node) {
    json.put("id", node.member().id().value())
        .put("suffrage", code(node.member().suffrage()))
        .put("leader", node.leads())
        .put("state", state(node));
    node.absentSinceMillis().ifPresent(since -> json.put("since", Json.time(since)));
    node.report().map(NodeReport::machine).ifPresent(machine -> put(json, machine));
  }

  private static String state(Health.Node node) {
    if (node.absentSinceMillis().isPresent()) {
      return node.report().isPresent() ? "not-working" : "away";
    }
    return node.report().isPresent() ? "up" : "unknown";
  }

  private static void put(ObjectNode json, NodeReport.Machine machine) {
    if (machine.totalBytes() > 0) {
      json.put("diskFreeBytes", machine.freeBytes()).put("diskBytes", machine.totalBytes());
    }
    machine.certificates().stream()
        .mapToLong(NodeReport.Certificate::expiresAtMillis)
        .min()
        .ifPresent(first -> json.put("certificateExpires", Json.time(first)));
  }

  private static String code(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
