package dchat.node;

import dchat.acme.AcmeSettings;
import dchat.chat.snapshot.TableSize;
import dchat.health.HealthWatch;
import dchat.health.NodeReport.Certificate;
import dchat.health.NodeReport.Machine;
import dchat.node.config.NodeSettings;
import dchat.service.Services;
import dchat.service.SharedSettings;
import dchat.storage.DataPlace;
import dchat.storage.NodeData;
import dchat.storage.SetAside;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Starts the node's {@link HealthWatch}, and tells it about the disk and the certificates. */
final class HealthStart {
  private HealthStart() {}

  static HealthWatch start(
      NodeSettings settings, Services services, NodeData data, NodeTls tls, Executor blocking) {
    Duration absence = settings.config().getDuration("dchat.node.warn-of-absence-after");
    var tables = new TableSize(data.chat());
    var shared = new SharedSettings(settings.config(), settings.accounts().oidc(), settings.mail());
    // A local disk is checked only on request, because each check writes to it.
    Supplier<Optional<String>> server =
        data.disk().isEmpty() ? data::writeTrouble : Optional::empty;
    var watch =
        new HealthWatch(
            services,
            () -> machine(settings.data(), data, tables, tls),
            server,
            absence,
            shared.digests());
    watch.serve();
    services.jobs().every("health check", watch.pause(), blocking, watch::look);
    return watch;
  }

  private static Machine machine(DataPlace place, NodeData data, TableSize tables, NodeTls tls) {

    Optional<Path> ordered = tls.acme().map(AcmeSettings::certificate);
    List<Certificate> certificates =
        Stream.concat(tls.peers().stream(), tls.clients().stream())
            .flatMap(credentials -> credentials.expiries().entrySet().stream())
            .map(
                one ->
                    new Certificate(
                        one.getKey().toString(),
                        one.getValue().at().toEpochMilli(),
                        one.getValue().lifetime().toMillis(),
                        ordered.equals(Optional.of(one.getKey()))))
            .distinct()
            .toList();
    return data.disk()
        .map(
            disk ->
                new Machine(
                    disk.freeBytes(),
                    disk.totalBytes(),
                    tables.bytes(),
                    aside(place, any -> true),
                    aside(place, folder -> Files.exists(folder.resolve(SetAside.UNRECOVERED))),
                    certificates))
        .orElseGet(() -> new Machine(0, 0, 0, "", "", certificates));
  }

  private static String aside(DataPlace place, Predicate<Path> wanted) {
    try {
      return place instanceof DataPlace.Folder(Path folder)
          ? SetAside.foldersIn(folder).stream()
              .filter(wanted)
              .findFirst()
              .map(oldest -> oldest.getFileName().toString())
              .orElse("")
          : "";
    } catch (IOException | UncheckedIOException e) {
      // The write check reports a disk that has failed.
      return "";
    }
  }
}
