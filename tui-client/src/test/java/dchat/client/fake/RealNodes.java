package dchat.client.fake;

import dchat.client.demo.DemoCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Prepares clusters of real nodes. Each gets its own ports, because two tests run at once. */
public final class RealNodes {
  /** After the ports of demos and benchmarks, which some tests start. */
  private static final int FIRST_BLOCK = 20;

  private static final int BLOCKS = 60;
  private static final int FIRST_PORT = 9000;
  private static final int PORTS_PER_BLOCK = 10;

  /**
   * On a busy machine, a node can stall for longer than the default election timeout. Followers
   * still notice a killed leader by its broken connection.
   */
  public static final List<String> NO_STRAY_ELECTIONS =
      List.of("-Ddchat.raft.election-timeout.min=2s", "-Ddchat.raft.election-timeout.max=3s");

  /** No client test is about the strength of a hash, and many of them sign in repeatedly. */
  public static final List<String> CHEAP_PASSWORDS =
      List.of("-Ddchat.accounts.argon2id.memory-kib=64", "-Ddchat.accounts.argon2id.iterations=1");

  // checkstyle-ignore StaticMutableState: all tests of a process share the machine's ports
  private static final AtomicInteger NEXT_BLOCK = new AtomicInteger();

  private RealNodes() {}

  /**
   * @param control the address to which the browser's cluster page sends its commands, if any
   */
  public static DemoCluster prepare(int size, Path data, Optional<URI> control) throws IOException {
    return prepare(size, data, control, List.of());
  }

  /** Does the same with further options for the nodes' JVMs, which override the usual ones. */
  public static synchronized DemoCluster prepare(
      int size, Path data, Optional<URI> control, List<String> options) throws IOException {
    System.setProperty("dchat.home", Path.of("..").toAbsolutePath().normalize().toString());
    int block = FIRST_BLOCK + NEXT_BLOCK.get() % BLOCKS;
    List<String> all = new ArrayList<>(CHEAP_PASSWORDS);
    if (size > 1) {
      all.addAll(NO_STRAY_ELECTIONS);
    }
    all.addAll(options);
    var cluster = DemoCluster.prepare(block, size, Optional.of(data), control, all, words -> {});
    // It may have skipped busy blocks, and its own ports look free until its nodes have started.
    int taken = (cluster.urls().getFirst().getPort() - FIRST_PORT) / PORTS_PER_BLOCK;
    NEXT_BLOCK.set(taken + 1 - FIRST_BLOCK);
    return cluster;
  }
}
