package dchat.client.demo;

import dchat.io.StartupCache;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The ports and command lines of nodes on this machine. The offset is added to all ports. */
public record LocalNodes(int size, int offset) {
  /**
   * Options for nodes that share one machine. The last two prevent the full collections that
   * loading and compiling classes would cause, which can take longer than an election timeout.
   */
  static final List<String> SMALL_AND_QUICK =
      List.of(
          "-Xmx256m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:MetaspaceSize=256m",
          "-XX:ReservedCodeCacheSize=512m");

  private static final int FIRST_HTTP_PORT = 9000;
  private static final int FIRST_RAFT_PORT = 10_000;

  /** The first port of Pekko Cluster: dchat.presence.port depends on the raft port. */
  private static final int FIRST_PRESENCE_PORT = 11_000;

  private static final int BLOCK = 10;
  private static final int BLOCKS = 20;

  /** Chooses the first block in which all ports are free, usually the one at offset 0. */
  public static LocalNodes onFreePorts(int firstBlock, int size) throws IOException {
    int start = firstBlock * BLOCK;
    int end = start + BLOCKS * BLOCK;
    for (int offset = start; offset < end; offset += BLOCK) {
      var nodes = new LocalNodes(size, offset);
      if (nodes.ports().allMatch(LocalNodes::isFree)) {
        return nodes;
      }
    }
    throw new IOException(
        "no free ports from %d to %d".formatted(FIRST_HTTP_PORT + start, FIRST_HTTP_PORT + end));
  }

  private Stream<Integer> ports() {
    return Stream.concat(
        indexes().map(this::httpPort),
        peerPorts().values().stream()
            .flatMap(List::stream)
            .flatMap(port -> Stream.of(port, port + DemoNetwork.BIND_OFFSET)));
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private Stream<Integer> indexes() {
    return IntStream.range(0, size).boxed();
  }

  int httpPort(int i) {
    return FIRST_HTTP_PORT + offset + i;
  }

  int raftPort(int i) {
    return FIRST_RAFT_PORT + offset + i;
  }

  /** Returns the ports at which the other nodes reach each node. */
  Map<String, List<Integer>> peerPorts() {
    return indexes()
        .collect(
            Collectors.toMap(
                i -> "node" + i, i -> List.of(raftPort(i), FIRST_PRESENCE_PORT + offset + i)));
  }

  List<String> command(int i, Path jar, List<String> jvmOptions, Path data) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("--enable-native-access=ALL-UNNAMED");
    command.add("--sun-misc-unsafe-memory-access=allow");
    command.addAll(StartupCache.options(jar));
    command.addAll(jvmOptions);
    command.addAll(List.of("-jar", jar.toString(), "--id", "node" + i));
    command.addAll(List.of("--http-port", "" + httpPort(i), "--raft-port", "" + raftPort(i)));
    command.addAll(List.of("--peers", peers(i), "--data", data.resolve("node" + i).toString()));
    return command;
  }

  private String peers(int self) {
    return indexes()
        .filter(i -> i != self)
        .map(i -> "node" + i + "=127.0.0.1:" + raftPort(i))
        .collect(Collectors.joining(","));
  }

  public static Path home() {
    return Path.of(System.getProperty("dchat.home", "")).toAbsolutePath();
  }

  /**
   * Returns the node's program.
   *
   * @param home the folder of the sources, or of an installed release
   */
  public static Path nodeJar(Path home) throws IOException {
    for (String place : List.of("node/target/dchat-node.jar", "node/dchat-node.jar")) {
      if (Files.isReadable(home.resolve(place))) {
        return home.resolve(place);
      }
    }
    throw new IOException(
        "there is no dchat-node.jar in "
            + home.resolve("node")
            + "; install the whole release, or build it with: mvn package");
  }
}
