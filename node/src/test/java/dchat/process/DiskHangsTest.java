package dchat.process;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Freezes the leader's file system while clients write. */
@Tag("processes")
@Tag("extended")
@Tag("disks")
class DiskHangsTest {
  private static final int MEGABYTES = 64;

  /**
   * The write never times out, so the leader steps down only because the others are ahead of its
   * disk.
   */
  @RegisterExtension
  final ProcessCluster cluster =
      ProcessCluster.withDefaultTimeouts(3, "dchat.raft.journal.write-timeout=1h");

  @TempDir Path images;
  private Optional<SmallDisk> disk = Optional.empty();

  @AfterEach
  void unmount() {
    // A process that is blocked by the disk can't be killed.
    disk.ifPresent(SmallDisk::thaw);
    cluster.nodes().forEach(NodeProcess::kill);
    disk.ifPresent(SmallDisk::close);
  }

  @Test
  void rule_17_another_node_takes_over_while_the_leaders_disk_hangs() throws Exception {
    NodeProcess node = cluster.node(0);
    disk = SmallDisk.mountFreezable(node.data(), images.resolve("disk"), MEGABYTES);
    assumeTrue(disk.isPresent(), "freezing a file system isn't possible here");
    cluster.startAll();
    cluster.makeLeader(node);
    try (Load load = new Load(cluster)) {
      load.awaitMore(20);

      disk.orElseThrow().freeze();
      load.awaitMore(100);

      disk.orElseThrow().thaw();
      cluster.awaitReady(node);
      load.stop();
      load.requireAllOn(cluster.nodes());
    }
  }
}
