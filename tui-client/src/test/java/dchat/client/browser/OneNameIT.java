package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.Servers.NAME;
import static dchat.client.browser.Servers.SIZE;
import static dchat.client.browser.Servers.TIMEOUT;
import static dchat.client.fake.Eventually.eventually;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.cluster.ClusterChange;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.ClusterStatus;
import dchat.client.api.common.Outcome;
import dchat.client.api.events.EventStream;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.Command;
import dchat.client.fake.Cli;
import dchat.client.fake.RealNodes;
import dchat.client.fake.Tmux;
import dchat.client.fake.WebBrowser;
import dchat.testing.Hosts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The browser, the terminal client and {@code dchat send} know only the chat's common name, and the
 * server that it has led them to fails. One of each kind writes, and one only reads. The profile
 * {@code benchmark} tries every fault on a leader and on a follower.
 */
@Tag("benchmark")
@Timeout(1200)
@Isolated("Chromium aborts its requests when a network interface comes or goes")
@Tag("extended")
@Tag("network")
class OneNameIT {
  private static final boolean IS_BENCHMARK = Boolean.getBoolean("dchat.benchmark");
  private static final String TOKEN = "the-admin-token-of-this-test";
  private static final String MANY_ACCOUNTS = "-Ddchat.accounts.limits.registrations.at-once=100";
  private static final List<String> WRITERS = List.of("browser", "terminal", "send");

  private enum Fault {
    KILLED,
    POWERED_OFF,
    FROZEN,
    CUT_OFF
  }

  private final Map<String, Long> reachedNanos = new ConcurrentHashMap<>();
  private Servers servers;
  private List<URI> nodes;
  private ClusterClient administrator;
  private WebBrowser browser;
  private URI address;
  private Optional<Process> nginx = Optional.empty();
  private int trials;

  @BeforeEach
  void connectMachines(@TempDir Path folder) throws Exception {
    assumeTrue(WebBrowser.missing().isEmpty() && Tmux.isInstalled(), "needs Chromium and tmux");
    Hosts.assumeSupported(getClass());
    System.setProperty("dchat.home", Path.of("..").toAbsolutePath().normalize().toString());
    PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT.toMillis());
    servers = new Servers(folder);
    // Stands for a certificate that browsers and Java trust without being told to.
    servers.certificate("public", "DNS:%s,DNS:*.%1$s".formatted(NAME));
    String store = "sql:" + Files.createDirectories(folder.resolve("home/.pki/nssdb"));
    servers.run("certutil -N --empty-password -d " + store);
    servers.run("certutil -A -t C,, -n public -i public.pem -d " + store);
    servers.run(
        Path.of(System.getProperty("java.home"), "bin", "keytool")
            + " -importcert -noprompt -file public.pem -keystore cacerts -storepass changeit");
    String chromium = WebBrowser.chromium().orElseThrow().toString();
    String start = String.join(" ", servers.withDns(List.of(chromium)));
    browser =
        new WebBrowser(
            servers.script("chromium", "exec " + start + " \"$@\"\n"),
            List.of("--no-proxy-server"),
            Map.of("HOME", folder.resolve("home").toString()));
  }

  @AfterEach
  void stop() throws IOException {
    nginx.ifPresent(Process::destroy);
    Optional.ofNullable(browser).ifPresent(WebBrowser::close);
    Optional.ofNullable(administrator).ifPresent(ClusterClient::close);
    if (servers != null) {
      servers.close();
    }
  }

  @Test
  void with_dns_alone() throws Exception {
    setUpAsTheManualSays();
    if (IS_BENCHMARK) {
      allTrials();
    } else {
      trial(Fault.FROZEN, true);
      trial(Fault.CUT_OFF, false);
    }
  }

  @Test
  void behind_nginx() throws Exception {
    assumeTrue(WebBrowser.program("nginx").isPresent(), "needs nginx");
    setUpBehindNginx();
    if (IS_BENCHMARK) {
      allTrials();
    } else {
      trial(Fault.FROZEN, false);
    }
  }

  private void allTrials() throws Exception {
    for (Fault fault : Fault.values()) {
      trial(fault, false);
      trial(fault, true);
    }
  }

  private void setUpAsTheManualSays() throws Exception {
    address = URI.create("https://" + NAME);
    nodes = urls("https://%s");
    String first =
        "--open --http-port 443 --name %s --certificate public.pem --key public-key.pem"
            .formatted(NAME);
    servers.setUp(0, NamedChat.java(), first);
    administrator = servers.administrator(nodes);
    for (int i = 0; i < SIZE; i++) {
      if (i > 0) {
        servers.awaitReady(administrator, nodes.getFirst());
        servers.setUp(i, NamedChat.java(), servers.joinOptions());
      }
      servers.start(i, node(), "--config " + servers.etc(i) + "/dchat.conf");
    }
    awaitNames();
    FirstAccount.register(administrator);
  }

  private static List<String> node(String... options) throws IOException {
    List<String> command = NamedChat.java(options);
    command.add(1, MANY_ACCOUNTS);
    command.addAll(1, IS_BENCHMARK ? List.of() : RealNodes.NO_STRAY_ELECTIONS);
    if (IS_BENCHMARK) {
      // On their own machines, clients wouldn't take the processors from an election. Linux may
      // share them by session, and then ignores priorities across sessions.
      String first = "echo -10 > /proc/self/autogroup; exec nice -n -10 \"$@\"";
      command.addAll(0, List.of("setsid", "sh", "-c", first, "node"));
    }
    return command;
  }

  private void awaitNames() {
    eventually(
        TIMEOUT,
        () ->
            Assertions.assertThat(administrator.refresh(nodes.getFirst()).stream())
                .flatMap(reply -> reply.status().members())
                .filteredOn(member -> member.publicUrl().isPresent())
                .hasSize(SIZE));
  }

  private void setUpBehindNginx() throws Exception {
    Hosts hosts = servers.hosts;
    address = URI.create("http://lb.test:8080");
    nodes = urls("http://%s:9000");
    Path examples = Path.of("..", "conf", "balanced");
    String proxy =
        Files.readString(examples.resolve("nginx.conf"))
            .replace("127.0.0.1:8080", hosts.ownAddress() + ":8080");
    String cluster =
        Files.readString(examples.resolve("cluster.conf"))
            .replace("127.0.0.1:8080", address.getAuthority())
            .replace("[\"127.0.0.1\"]", "[\"" + hosts.ownAddress() + "\"]");
    for (int i = 0; i < SIZE; i++) {
      proxy = proxy.replace("127.0.0.1:900" + i, hosts.address(i) + ":9000");
      cluster =
          cluster.replace(
              "node%d=127.0.0.1:1000%1$d".formatted(i),
              "n%d=%s:10000".formatted(i + 1, hosts.address(i)));
    }
    Path config = Files.writeString(servers.folder.resolve("cluster.conf"), cluster);
    for (int i = 0; i < SIZE; i++) {
      servers.start(
          i,
          node(
              "-Ddchat.raft.insecure=yes",
              "-Ddchat.http.admin-token=" + TOKEN,
              "-Ddchat.raft.host=" + hosts.address(i),
              "-Ddchat.http.host=" + hosts.address(i)),
          "--config %s --id n%d --data %s/data%2$d".formatted(config, i + 1, servers.folder));
    }
    Path file = Files.writeString(servers.folder.resolve("nginx.conf"), proxy);
    String folder = servers.folder.toString();
    nginx =
        Optional.of(
            new ProcessBuilder("nginx", "-p", folder, "-c", file.toString(), "-g", "daemon off;")
                .start());
    administrator =
        new ClusterClient(
            ClientSettings.of(nodes, Optional.empty(), Optional.empty(), Optional.of(TOKEN)));
    nodes.forEach(node -> servers.awaitReady(administrator, node));
    FirstAccount.register(administrator);
  }

  private List<URI> urls(String pattern) {
    return IntStream.range(0, SIZE)
        .mapToObj(i -> URI.create(pattern.formatted(servers.hosts.address(i))))
        .toList();
  }

  /** Lets the first machine fail, and prints how long each client has needed. */
  private void trial(Fault fault, boolean leads) throws Exception {
    String mark = "t" + ++trials + "-";
    nodes.forEach(node -> servers.awaitReady(administrator, node));
    if (nginx.isEmpty()) {
      awaitNames();
    }
    loadPages();
    awaitBalancer("n1");
    // A balancer would spread the clients, and on a busy machine they may move by themselves.
    String fromClients = "-p tcp -s %s -j REJECT --reject-with tcp-reset";
    for (int other = 1; other < SIZE; other++) {
      servers.hosts.filter(other, fromClients.formatted(servers.hosts.ownAddress()));
    }
    try (Tmux typist = terminal("typist" + trials);
        Tmux reader = terminal("reader" + trials)) {
      Page writing = page("ann" + trials);
      Page reading = page("ben" + trials);
      DemoInBrowser.say(writing, mark + "hello");
      assertThat(DemoInBrowser.lines(reading).last()).hasText(mark + "hello");
      typist.awaitText(mark + "hello");
      reader.awaitText(mark + "hello");
      servers.hosts.heal();
      awaitBalancer("n2", "n3");
      makeLeader(leads ? "n1" : "n2");
      try (ClusterClient healthy = clientOf(nodes.getLast());
          EventStream stored = healthy.events(OptionalLong.empty(), this::note)) {
        typist.type(mark + "terminal");
        DemoInBrowser.type(writing, mark + "browser");
        eventually(
            TIMEOUT,
            () ->
                Assertions.assertThat(healthy.transport().seen.get())
                    .as("%s", stored)
                    .isPositive());

        long began = fail(fault);
        CompletableFuture<?> incoming = post(healthy, mark + "incoming");
        writing.keyboard().press("Enter");
        typist.press("Enter");
        Process send = send(mark + "send");
        awaitAll(mark, reading, reader);
        Assertions.assertThat(NamedChat.exitCode(send)).isZero();
        incoming.join();
        print(fault + (leads ? " leader" : " follower"), mark, began);

        DemoInBrowser.reload(writing);
        DemoInBrowser.say(writing, mark + "reloaded");
        assertThat(DemoInBrowser.lines(reading).last()).hasText(mark + "reloaded");
        for (String writer : WRITERS) {
          assertThat(DemoInBrowser.lines(writing).getByText(mark + writer)).hasCount(1);
        }
      }
    }
    browser.closePages();
    repair(fault);
  }

  /** A node compresses its pages for the first browser, which a busy machine doesn't do in time. */
  private void loadPages() throws IOException, InterruptedException {
    for (URI node : nodes) {
      administrator
          .transport()
          .http()
          .send(HttpRequest.newBuilder(node).build(), BodyHandlers.discarding());
    }
  }

  /** nginx avoids a node for ten seconds after it has failed. */
  private void awaitBalancer(String... ids) {
    if (nginx.isPresent()) {
      URI balancer = URI.create("http://" + servers.hosts.ownAddress() + ":8080");
      try (ClusterClient client = new ClusterClient(ClientSettings.of(List.of(balancer)))) {
        for (String node : ids) {
          eventually(
              TIMEOUT,
              () ->
                  Assertions.assertThat(client.refresh(balancer).map(r -> r.status().node()))
                      .contains(node));
        }
      }
    }
  }

  private ClusterClient clientOf(URI node) {
    ClientSettings all = administrator.settings();
    return new ClusterClient(
        ClientSettings.of(List.of(node), Optional.empty(), all.trust(), Optional.empty()));
  }

  private void note(StreamEvent event) {
    if (event instanceof StreamEvent.Happened happened) {
      WRITERS.stream()
          .map(writer -> "t" + trials + "-" + writer)
          .filter(happened.toString()::contains)
          .forEach(text -> reachedNanos.putIfAbsent(text, System.nanoTime()));
    }
  }

  private void awaitAll(String mark, Page reading, Tmux reader) {
    String incoming = mark + "incoming";
    eventually(
        TIMEOUT,
        () -> {
          if (DemoInBrowser.lines(reading).getByText(incoming).count() > 0) {
            reachedNanos.putIfAbsent(mark + "browser-reads", System.nanoTime());
          }
          if (reader.screen().contains(incoming)) {
            reachedNanos.putIfAbsent(mark + "terminal-reads", System.nanoTime());
          }
          Assertions.assertThat(reachedNanos.keySet())
              .filteredOn(key -> key.startsWith(mark))
              .hasSize(WRITERS.size() + 2);
        });
  }

  private void print(String title, String mark, long began) {
    Map<String, String> seconds = new TreeMap<>();
    reachedNanos.forEach(
        (key, at) -> {
          if (key.startsWith(mark)) {
            seconds.put(
                key.substring(mark.length()),
                String.format(Locale.ROOT, "%.1f", (at - began) / 1e9));
          }
        });
    System.out.println("failover at " + address + ", " + title + ": " + seconds);
  }

  private static CompletableFuture<?> post(ClusterClient client, String text) {
    var line = new Command.Say(UUID.randomUUID().toString(), "cleo", ConversationId.GENERAL, text);
    return CompletableFuture.runAsync(
        () ->
            Assertions.assertThat(client.send(line, TIMEOUT, progress -> {}))
                .isInstanceOf(Outcome.Done.class),
        Thread::startVirtualThread);
  }

  private void makeLeader(String id) {
    eventually(
        TIMEOUT,
        () -> {
          Optional<String> leader =
              administrator.survey(Duration.ofSeconds(2)).state().flatMap(ClusterStatus::leader);
          if (!leader.equals(Optional.of(id))) {
            administrator.change(ClusterChange.transfer(Optional.of(id)), TIMEOUT, progress -> {});
          }
          Assertions.assertThat(leader).contains(id);
        });
  }

  private long fail(Fault fault) throws IOException, InterruptedException {
    switch (fault) {
      case KILLED -> servers.program(0).kill();
      case FROZEN -> servers.program(0).pause();
      case POWERED_OFF -> servers.hosts.cutOff(0, "0.0.0.0/0");
      case CUT_OFF ->
          servers.hosts.cutOff(0, servers.hosts.address(1) + "," + servers.hosts.address(2));
    }
    return System.nanoTime();
  }

  private void repair(Fault fault) throws IOException, InterruptedException {
    switch (fault) {
      case KILLED -> servers.program(0).start();
      case FROZEN -> servers.program(0).resume();
      case POWERED_OFF, CUT_OFF -> servers.hosts.heal();
    }
  }

  private Page page(String name) {
    Page page = browser.visit(address);
    DemoInBrowser.register(page, name);
    if (nginx.isEmpty()) {
      page.evaluate("async () => Boolean(await navigator.serviceWorker.ready)");
    }
    return page;
  }

  private Tmux terminal(String name) throws IOException {
    Path home = Files.createDirectories(servers.folder.resolve(name));
    Map<String, String> environment =
        Map.of("XDG_STATE_HOME", home.toString(), "LC_ALL", "C.UTF-8");
    return new Tmux(home, 100, 40, environment, client("chat", "--name", name));
  }

  private Process send(String text) throws IOException {
    var builder =
        new ProcessBuilder(client("send", "--name", "script", "--timeout", "2m", "general", text));
    builder.environment().put("XDG_STATE_HOME", servers.folder.resolve("script").toString());
    return builder
        .redirectErrorStream(true)
        .redirectOutput(servers.folder.resolve("send.log").toFile())
        .start();
  }

  private List<String> client(String... arguments) {
    List<String> command = new ArrayList<>(Cli.command(arguments));
    command.add(1, "-Djavax.net.ssl.trustStore=" + servers.folder.resolve("cacerts"));
    command.add(1, "-Djavax.net.ssl.trustStorePassword=changeit");
    command.addAll(List.of("--node", address.toString()));
    return servers.withDns(command);
  }
}
