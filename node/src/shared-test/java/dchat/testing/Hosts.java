package dchat.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Simulates machines with separate addresses by network namespaces. A virtual switch connects them
 * with each other and with this machine. Firewall rules cut connections. Closing removes
 * everything.
 */
public final class Hosts implements AutoCloseable {
  private final String name =
      "dc" + Integer.toString(ThreadLocalRandom.current().nextInt(46_656), 36);
  private final String net =
      "10." + ThreadLocalRandom.current().nextInt(200, 250) + "." + (name.hashCode() & 0x7f);
  private final int size;
  private Optional<Process> lines = Optional.empty();
  private boolean closed;

  private Hosts(int size) {
    this.size = size;
  }

  /** Skips the calling test class if this machine doesn't support network namespaces. */
  public static void assumeSupported(Class<?> test) {
    Optional<String> problem = problem();
    assumeTrue(problem.isEmpty(), () -> test.getSimpleName() + ": " + problem.orElse(""));
  }

  private static Optional<String> problem() {
    for (String tool : List.of("ip", "iptables")) {
      boolean installed =
          Stream.of(System.getenv("PATH").split(":"))
              .anyMatch(bin -> Files.isExecutable(Path.of(bin, tool)));
      if (!installed) {
        return Optional.of(tool + " isn't on the path");
      }
    }
    // Several tests may ask at the same time.
    String probe = "dcprobe" + Long.toString(ThreadLocalRandom.current().nextLong() >>> 1, 36);
    boolean works =
        run("ip", "netns", "add", probe)
            && run("ip", "netns", "exec", probe, "iptables", "-A", "INPUT", "-j", "ACCEPT")
            && run("ip", "-n", probe, "link", "add", "b0", "type", "bridge");
    run("ip", "netns", "del", probe);
    return works
        ? Optional.empty()
        : Optional.of("network namespaces need root and kernel support");
  }

  /** Connects {@code size} machines and this one to a switch. */
  public static Hosts connect(int size) {
    Hosts hosts = new Hosts(size);
    try {
      hosts.build();
      return hosts;
    } catch (RuntimeException | Error e) {
      hosts.close();
      throw e;
    }
  }

  private void build() {
    runOrFail("ip", "netns", "add", name);
    runOrFail("ip", "-n", name, "link", "add", "switch", "type", "bridge");
    runOrFail("ip", "-n", name, "link", "set", "switch", "up");
    plug("", name, ownAddress());
    for (int i = 0; i < size; i++) {
      runOrFail("ip", "netns", "add", host(i));
      runOrFail("ip", "-n", host(i), "link", "set", "lo", "up");
      plug(host(i), "eth0", address(i));
    }
  }

  /** Connects a machine to the switch, or this one if {@code host} is empty. */
  private void plug(String host, String device, String address) {
    String port = host.isEmpty() ? "uplink" : "p" + host;
    List<String> cable = new ArrayList<>(List.of("ip"));
    if (!host.isEmpty()) {
      cable.addAll(List.of("-n", host));
    }
    List<String> prefix = List.copyOf(cable);
    runOrFail(
        with(prefix, "link", "add", device, "type", "veth", "peer", "name", port, "netns", name));
    runOrFail("ip", "-n", name, "link", "set", "dev", port, "master", "switch");
    runOrFail("ip", "-n", name, "link", "set", "dev", port, "up");
    runOrFail(with(prefix, "addr", "add", address + "/24", "dev", device));
    runOrFail(with(prefix, "link", "set", "dev", device, "up"));
  }

  private static String[] with(List<String> prefix, String... rest) {
    return Stream.concat(prefix.stream(), Stream.of(rest)).toArray(String[]::new);
  }

  private String host(int i) {
    return name + "h" + i;
  }

  public String address(int i) {
    return net + "." + (i + 1);
  }

  /** Returns the address of this machine on the switch. */
  public String ownAddress() {
    return net + ".254";
  }

  /** Returns the file of the machine's network namespace. */
  public String namespace(int i) {
    return "/run/netns/" + host(i);
  }

  /** Returns the prefix that runs a command on machine {@code i}. */
  public List<String> on(int i) {
    return List.of("ip", "netns", "exec", host(i));
  }

  /** Slows each link between two machines until {@link #close}. This machine's links stay fast. */
  public void limitLinks(int megabits, int roundTripMillis) throws IOException {
    List<String> command = new ArrayList<>(List.of("python3", "../node/src/test/sites/attach.py"));
    for (int i = 0; i < size; i++) {
      command.add(namespace(i) + "=" + address(i));
    }
    Process started = new ProcessBuilder(command).redirectErrorStream(true).start();
    lines = Optional.of(started);
    String answer = started.inputReader().readLine();
    if (!"ready".equals(answer)) {
      throw new AssertionError("no slow links: " + answer + started.inputReader().lines().toList());
    }
    started.outputWriter().append("%d 0 %d 0%n".formatted(roundTripMillis / 2, megabits)).flush();
  }

  /** Drops everything that {@code from} sends to {@code to}. */
  public void drop(int from, int to) {
    runOrFail(with(on(to), "iptables", "-A", "INPUT", "-s", address(from), "-j", "DROP"));
  }

  /** Drops everything between two machines on TCP port {@code port}, in both directions. */
  public void dropPort(int one, int other, int port) {
    for (int at : List.of(one, other)) {
      String from = address(at == one ? other : one);
      for (String end : List.of("--dport", "--sport")) {
        runOrFail(
            with(
                on(at),
                "iptables",
                "-A",
                "INPUT",
                "-s",
                from,
                "-p",
                "tcp",
                end,
                "" + port,
                "-j",
                "DROP"));
      }
    }
  }

  /** Adds a firewall rule for the packets that reach a machine, such as {@code -j DROP}. */
  public void filter(int at, String rule) {
    runOrFail(with(on(at), ("iptables -A INPUT " + rule).split(" ")));
  }

  /** An established TCP connection, as the machine that opened it sees it. */
  public record Connection(int from, int fromPort, int to, int toPort) {}

  /** Returns the connections from one machine to a port of another, the busiest first. */
  public List<Connection> connections(int from, int to, int port) {
    String listed =
        runOrFail(
            with(
                on(from), "ss", "-HOnti", "state", "established", "dst", address(to) + ":" + port));
    return listed
        .lines()
        .sorted(Comparator.comparing((String line) -> number("bytes_sent:(\\d+)", line)).reversed())
        .map(line -> new Connection(from, (int) number(":(\\d+)\\s", line), to, port))
        .toList();
  }

  private static long number(String pattern, String text) {
    Matcher found = Pattern.compile(pattern).matcher(text);
    return found.find() ? Long.parseLong(found.group(1)) : 0;
  }

  /** Drops the packets of one connection in both directions, as a firewall that has lost it. */
  public void forget(Connection connection) {
    String rule = "-s %s -p tcp --sport %d --dport %d -j DROP";
    int from = connection.from();
    int to = connection.to();
    filter(to, rule.formatted(address(from), connection.fromPort(), connection.toPort()));
    filter(from, rule.formatted(address(to), connection.toPort(), connection.fromPort()));
  }

  /** Drops everything between a machine and these addresses or networks, separated by commas. */
  public void cutOff(int at, String others) {
    filter(at, "! -i lo -s " + others + " -j DROP");
    runOrFail(with(on(at), ("iptables -A OUTPUT ! -o lo -d " + others + " -j DROP").split(" ")));
  }

  /** Removes all firewall rules. */
  public void heal() {
    for (int i = 0; i < size; i++) {
      runOrFail(with(on(i), "iptables", "-F"));
    }
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    lines.ifPresent(process -> process.descendants().forEach(ProcessHandle::destroy));
    for (int i = 0; i < size; i++) {
      run("ip", "netns", "del", host(i));
    }
    // This also removes its link to this machine.
    run("ip", "netns", "del", name);
  }

  /** Returns the output. */
  private static String runOrFail(String... command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() != 0) {
        throw new AssertionError(String.join(" ", command) + ": " + output);
      }
      return output;
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(String.join(" ", command), e);
    }
  }

  private static boolean run(String... command) {
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
