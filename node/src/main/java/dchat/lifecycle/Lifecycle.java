package dchat.lifecycle;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dchat.storage.StorageException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Stage} of one node and all its transitions. Each irreversible step is stored before it
 * is taken, so a start after a crash resumes where the node was. Thread-safe; transitions block on
 * the disk.
 */
public final class Lifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(Lifecycle.class);
  private static final ObjectMapper JSON = JsonMapper.builder().addModule(new Jdk8Module()).build();

  /** Holds the node's data. Its methods throw a {@link StorageException} if they fail. */
  public interface Place {
    /** Returns the stored stage. Setting the data aside doesn't affect it. */
    Optional<String> readStage();

    /** Replaces or deletes the stored stage, atomically. Durable on return. */
    void writeStage(Optional<String> stage);

    /** Moves the stopped node's data out of the way, if there is any. */
    void setAside();
  }

  private final Place place;
  private volatile Stage stage;
  private Optional<String> stored;
  private boolean hasFailed;

  private Lifecycle(Place place) {
    this.place = place;
    stored = place.readStage();
    stage = stored.map(this::decode).orElseGet(Stage.New::new);
  }

  /** Reads the stage, and finishes a repair. Call it before the databases are opened. */
  public static Lifecycle resume(Place place) {
    var lifecycle = new Lifecycle(place);
    if (lifecycle.stage instanceof Stage.Repairing(var cluster)) {
      place.setAside();
      lifecycle.enter(new Stage.Rejoining(cluster));
    }
    return lifecycle;
  }

  public Stage stage() {
    return stage;
  }

  /** Returns the cluster that the node belonged to before it set its data aside. */
  public Optional<JoinedCluster> formerCluster() {
    return stage instanceof Stage.Rejoining(var cluster) ? Optional.of(cluster) : Optional.empty();
  }

  /** Returns whether the node is {@link Stage.Upgraded}, or was before its dispute. */
  public boolean isUpgraded() {
    return switch (stage) {
      case Stage.Upgraded _ -> true;
      case Stage.Disputed disputed -> disputed.upgraded();
      default -> false;
    };
  }

  /** Returns whether the node's tables are disputed or outvoted. */
  public boolean isContradicted() {
    Stage now = stage;
    return now instanceof Stage.Disputed || now instanceof Stage.Outvoted;
  }

  // --- starting and stopping

  /**
   * The databases are open, and the journal names the {@link #formerCluster}. What was stored about
   * other data than this no longer applies.
   *
   * @param wasEmpty whether the journal was empty before this start
   * @param knowsCluster whether it names a cluster that the node has joined
   */
  public synchronized void opened(boolean wasEmpty, boolean knowsCluster) {
    if (wasEmpty) {
      enter(knowsCluster ? new Stage.Joining() : new Stage.New());
    } else if (!isContradicted() && !isUpgraded()) {
      enter(new Stage.Member());
    }
  }

  /** The node has stopped and gives up its data. The next {@link #resume} sets it aside. */
  public synchronized void repair(JoinedCluster cluster) {
    enter(new Stage.Repairing(cluster));
  }

  // --- while the node runs. These take effect even if they can't be stored yet

  /** The tables come from a version without verifications. */
  public synchronized void upgraded() {
    if (stage instanceof Stage.Member) {
      change(new Stage.Upgraded());
    }
  }

  /** Another node contradicts these tables, and there is no majority. */
  public synchronized void disputed(List<String> tables, long index) {
    if (!isContradicted()) {
      change(new Stage.Disputed(tables, index, isUpgraded()));
    }
  }

  /** A majority has had the same tables. After a power cut, that may be old news. */
  public synchronized void verified(long index) {
    boolean isOld = stage instanceof Stage.Disputed disputed && index < disputed.index();
    if (!isOld && !(stage instanceof Stage.Outvoted)) {
      change(new Stage.Member());
    }
  }

  /** A majority has other tables. */
  public synchronized void outvoted(List<String> tables, long index) {
    if (!(stage instanceof Stage.Outvoted)) {
      change(new Stage.Outvoted(tables, index));
    }
  }

  /** An administrator has decided that this node's tables are right. */
  public synchronized void trusted() {
    change(new Stage.Member());
  }

  /** An administrator has decided for the tables of another node. */
  public synchronized void overruled() {
    if (stage instanceof Stage.Disputed disputed) {
      change(new Stage.Outvoted(disputed.tables(), disputed.index()));
    }
  }

  /** Stores the stage if that has failed so far, and returns whether it is stored now. */
  public synchronized boolean store() {
    try {
      enter(stage);
      hasFailed = false;
      return true;
    } catch (StorageException e) {
      if (!hasFailed) {
        LOG.error("The node keeps trying to store its stage: {}", e.getMessage());
      }
      hasFailed = true;
      return false;
    }
  }

  /** Returns whether the stage would survive a crash. */
  public synchronized boolean isStored() {
    return !hasFailed;
  }

  private void change(Stage next) {
    if (!next.equals(stage)) {
      stage = next;
      store();
    }
  }

  private void enter(Stage next) {
    Optional<String> encoded = encode(next);
    // A write that has failed may have taken effect.
    if (hasFailed || !encoded.equals(stored)) {
      place.writeStage(encoded);
      stored = encoded;
    }
    stage = next;
  }

  private static Optional<String> encode(Stage stage) {
    if (stage instanceof Stage.New
        || stage instanceof Stage.Joining
        || stage instanceof Stage.Member) {
      return Optional.empty();
    }
    try {
      return Optional.of(JSON.writeValueAsString(stage));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }

  private Stage decode(String text) {
    try {
      return JSON.readValue(text, Stage.class);
    } catch (JsonProcessingException e) {
      throw new StorageException(
          "the stage that is stored in %s is damaged; see `dchat manual operate/repair`"
              .formatted(place),
          e);
    }
  }
}
