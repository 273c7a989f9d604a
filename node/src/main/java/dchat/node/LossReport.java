package dchat.node;

import dchat.node.config.NodeSettings;
import dchat.node.recover.LostMessages;
import dchat.storage.SetAside;
import dchat.storage.StorageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts once for each folder that was set aside how many of its messages the chat lacks. If there
 * are any, it marks the folder, so that the owners are warned. Depends only on what is on the disk,
 * so it doesn't matter who has made the folder, or when. Runs must not overlap.
 */
public final class LossReport implements Runnable {
  /** How often a node looks for new folders. */
  static final Duration EVERY = Duration.ofSeconds(5);

  /** A count reads the whole folder, so a failed one isn't repeated at once. */
  private static final Duration RETRY_AFTER = Duration.ofMinutes(5);

  private static final Logger log = LoggerFactory.getLogger(LossReport.class);

  private final NodeSettings settings;
  private final Path data;
  private final BooleanSupplier hasTheChat;
  private final InstantSource clock;
  private final Map<Path, Instant> retryAt = new HashMap<>();

  /**
   * @param data the node's data folder
   * @param hasTheChat whether the node has caught up, and nothing contradicts its tables. May block
   */
  public LossReport(
      NodeSettings settings, Path data, BooleanSupplier hasTheChat, InstantSource clock) {
    this.settings = settings;
    this.data = data;
    this.hasTheChat = hasTheChat;
    this.clock = clock;
  }

  @Override
  public void run() {
    try {
      for (Path aside : SetAside.foldersIn(data)) {
        if (isDue(aside) && hasTheChat.getAsBoolean()) {
          count(aside);
        }
      }
    } catch (IOException | UncheckedIOException e) {
      // The write check reports a disk that has failed.
    }
  }

  private boolean isDue(Path aside) {
    return !Files.exists(aside.resolve(SetAside.COUNTED))
        && !clock.instant().isBefore(retryAt.getOrDefault(aside, Instant.MIN));
  }

  private void count(Path aside) {
    try {
      LostMessages.Loss loss = LostMessages.countLacking(aside, data);
      // The node may have stopped meanwhile, or learned that its tables are wrong.
      if (hasTheChat.getAsBoolean()) {
        mark(aside, loss);
        log(aside, loss);
      }
    } catch (IOException | RuntimeException e) {
      // A damaged folder can cause any exception, and must not hold up the other folders.
      if (retryAt.put(aside, clock.instant().plus(RETRY_AFTER)) == null) {
        log.warn(
            "{} can't count the messages in {} that the chat lacks, and keeps trying: {}",
            settings.id(),
            aside,
            e instanceof StorageException ? e.getMessage() : e.toString());
      }
    }
  }

  /** In this order, a crash or a full disk only leads to another count. */
  private static void mark(Path aside, LostMessages.Loss loss) throws IOException {
    if (loss.messages() > 0) {
      SetAside.mark(aside, SetAside.UNRECOVERED);
    } else {
      Files.deleteIfExists(aside.resolve(SetAside.UNRECOVERED));
    }
    SetAside.mark(aside, SetAside.COUNTED);
  }

  private void log(Path aside, LostMessages.Loss loss) {
    loss.damage().forEach(what -> log.warn("The database in {} is damaged. {}", aside, what));
    if (loss.messages() == 0) {
      String which = loss.damage().isEmpty() ? "all" : "all readable";
      log.info("{} has joined again. The chat has {} messages in {}", settings.id(), which, aside);
    } else {
      log.warn(
          "{} has joined again. The chat lacks {} of its messages. To bring them back:"
              + " dchat recover --data {} --node {}",
          settings.id(),
          loss.messages(),
          aside,
          settings.clientUrl());
    }
  }
}
