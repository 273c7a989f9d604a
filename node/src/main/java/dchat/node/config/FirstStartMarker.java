package dchat.node.config;

import dchat.io.DurableFile;
import dchat.node.config.StartException.InTheWay;
import dchat.storage.DataPlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The file that {@code dchat setup} leaves beside the data folder, and that the node deletes at its
 * first start. Without it, an empty folder means a lost disk rather than a new chat. A record of
 * the first start couldn't tell: it would be lost with the disk, and the service can't write to its
 * configuration.
 */
public final class FirstStartMarker {
  /** Every version of {@code dchat setup} has written these beside the configuration. */
  private static final List<String> SETUP_FILES = List.of("join-command", "client.env");

  private FirstStartMarker() {}

  /** Returns the marker of this data folder. */
  public static Path of(Path data) {
    return data.resolveSibling(data.getFileName() + ".first-start");
  }

  /** Returns whether {@code dchat setup} configured this node, and it has been started before. */
  public static boolean isUsedUp(NodeSettings settings) {
    return of(settings).filter(marker -> !Files.exists(marker)).isPresent();
  }

  /** Deletes the marker, if there is one. Durable on return. */
  public static void useUp(NodeSettings settings) {
    of(settings).ifPresent(FirstStartMarker::delete);
  }

  private static void delete(Path marker) {
    try {
      if (Files.deleteIfExists(marker)) {
        DurableFile.syncFolder(marker.getParent());
      }
    } catch (IOException e) {
      throw new InTheWay("can't delete " + marker + "; let the node's user write to that folder");
    }
  }

  private static Optional<Path> of(NodeSettings settings) {
    String file = settings.config().getValue("dchat.node.id").origin().filename();
    return file != null
            && SETUP_FILES.stream().map(Path.of(file)::resolveSibling).anyMatch(Files::exists)
            && settings.peers().isEmpty()
            && settings.data() instanceof DataPlace.Folder(Path data)
        ? Optional.of(of(data.toAbsolutePath()))
        : Optional.empty();
  }
}
