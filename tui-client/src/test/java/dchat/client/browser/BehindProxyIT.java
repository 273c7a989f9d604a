package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.browser.NamedChat.HOST;
import static dchat.client.fake.Eventually.eventually;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.FilePayload;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.Outcome;
import dchat.client.api.messages.Command;
import dchat.client.browser.ReverseProxy.Kind;
import dchat.client.demo.DemoCluster;
import dchat.client.demo.DemoNode;
import dchat.client.fake.Cli;
import dchat.client.fake.RealNodes;
import dchat.client.fake.Tmux;
import dchat.client.fake.WebBrowser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** People chat in a browser and a terminal through Caddy, Apache, HAProxy and nginx. */
@Tag("extended")
@Tag("network")
@Timeout(1200)
class BehindProxyIT {
  /** More than nginx takes by default, and enough for the largest slices. */
  private static final String ADMIN_TOKEN = "the-admin-token-of-this-test";

  private static final int FILE_BYTES = 4 << 20;

  @TempDir private Path folder;

  @BeforeEach
  void needsClients() {
    assumeTrue(WebBrowser.missing().isEmpty() && Tmux.isInstalled(), "needs Chromium and tmux");
    System.setProperty("dchat.home", Path.of("..").toAbsolutePath().normalize().toString());
    PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT.toMillis());
  }

  /** The lines of each proxy's own manual. They take the proxy's port, and the node's. */
  private static String shortest(Kind kind) {
    return switch (kind) {
      case CADDY -> "http://" + HOST + ":%d {\nreverse_proxy localhost:%d\n}\n";
      case APACHE -> "<VirtualHost *:%d>\nProxyPass / http://localhost:%d/\n</VirtualHost>\n";
      case HAPROXY ->
          "listen chat\nbind :%d\noption httpchk GET /ready\nserver one 127.0.0.1:%d check\n"
              + "option log-health-checks\n";
      case NGINX -> "server { listen %d; location / { proxy_pass http://localhost:%d; } }";
    };
  }

  @Test
  void the_shortest_configurations_work_with_and_without_compression() throws Exception {
    int port = NamedChat.freePorts();
    URI address = URI.create("http://" + HOST + ":" + port);
    List<String> options =
        List.of(
            "-Ddchat.http.public-host=" + address.getAuthority(),
            "-Ddchat.http.public-scheme=http",
            "-Ddchat.http.admin-token=" + ADMIN_TOKEN,
            "-Ddchat.http.trusted-proxies.0=127.0.0.1");
    try (DemoCluster cluster =
            RealNodes.prepare(1, folder.resolve("d"), Optional.empty(), options);
        var direct =
            new ClusterClient(
                ClientSettings.of(
                    cluster.urls(), Optional.empty(), Optional.empty(), Optional.of(ADMIN_TOKEN)));
        var browser =
            new WebBrowser(List.of("--host-resolver-rules=MAP " + HOST + " 127.0.0.1"), Map.of())) {
      cluster.start();
      URI node = cluster.urls().getFirst();
      eventually(TIMEOUT, () -> Assertions.assertThat(direct.isReady(node)).isTrue());
      FirstAccount.register(direct);
      writeHistory(direct);
      for (Kind kind : Kind.values()) {
        String site = shortest(kind).formatted(port, node.getPort());
        for (boolean compresses : List.of(false, true)) {
          String name = kind + (compresses ? "-gzip" : "");
          try (var proxy = new ReverseProxy(kind, site, compresses, port, folder);
              Tmux terminal = terminal(name, address)) {
            chat(browser, address, terminal, name);
            if (kind == Kind.HAPROXY) {
              Assertions.assertThat(proxy.log()).contains("check passed").doesNotContain("DOWN");
            }
            Assertions.assertThat(
                    direct
                        .refresh(node)
                        .orElseThrow()
                        .status()
                        .warnings()
                        .toString()
                        .contains("option forwardfor"))
                .as("a warning after %s", name)
                .isEqualTo(kind == Kind.HAPROXY || kind == Kind.NGINX);
            browser.closePages();
          }
        }
      }
    }
  }

  @Test
  void with_the_lines_of_the_setup_a_kill_loses_nothing() throws Exception {
    try (var chat = NamedChat.behindProxy(folder);
        WebBrowser browser = chat.browser()) {
      chat.start();
      FirstAccount.register(chat.client);
      writeHistory(chat.client);
      for (Kind kind : Kind.values()) {
        String site = withCertificate(kind, chat.reconfigure("--proxy", kind.toString()));
        Assertions.assertThat(site).contains(chat.urls().stream().map(URI::getAuthority).toList());
        try (var proxy = new ReverseProxy(kind, site, true, chat.address().getPort(), folder);
            Tmux terminal = terminal("" + kind, chat.address(), "--ca", "" + chat.authority())) {
          Page page = chat(browser, chat.address(), terminal, "" + kind);
          DemoNode killed = chat.killLeader();
          List<String> texts = new ArrayList<>();
          for (int i = 0; i < 3; i++) {
            texts.addAll(List.of(kind + " page " + i, kind + " terminal " + i));
            DemoInBrowser.say(page, kind + " page " + i);
            terminal.type(kind + " terminal " + i).press("Enter");
          }
          for (String text : texts) {
            assertThat(DemoInBrowser.lines(page).getByText(text)).hasCount(1);
            terminal.awaitText(text);
          }
          chat.restart(killed);
          for (URI node : chat.urls()) {
            String stored = chat.events(node).toString();
            texts.forEach(text -> Assertions.assertThat(stored).containsOnlyOnce(text));
            Assertions.assertThat(chat.client.refresh(node).orElseThrow().status().warnings())
                .as(proxy.log())
                .isEmpty();
          }
          browser.closePages();
        }
      }
    }
  }

  /** Takes the indented lines of the output. A node's certificate stands for the public one. */
  private String withCertificate(Kind kind, String printed) throws IOException {
    Path keys = folder.resolve("etc0");
    String both =
        Files.readString(keys.resolve("node.pem")) + Files.readString(keys.resolve("node-key.pem"));
    Path pem = Files.writeString(folder.resolve("public.pem"), both);
    String site =
        printed.lines().filter(line -> line.startsWith("  ")).collect(Collectors.joining("\n"));
    return (kind == Kind.CADDY
            ? site.replaceFirst("reverse_proxy", "tls %s %1$s\nreverse_proxy".formatted(pem))
            : site.replaceAll("/etc/(letsencrypt|haproxy)/[\\w./]+", pem.toString()))
        + "\n";
  }

  /** A compressing proxy holds nothing back while the stream's beginning is short. */
  private static void writeHistory(ClusterClient client) {
    for (int i = 0; i < 15; i++) {
      String id = UUID.randomUUID().toString();
      var say = new Command.Say(id, "cleo", ConversationId.GENERAL, "earlier message " + i);
      Assertions.assertThat(client.send(say, TIMEOUT, progress -> {}))
          .isInstanceOf(Outcome.Done.class);
    }
  }

  private Page chat(WebBrowser browser, URI address, Tmux terminal, String name)
      throws IOException {
    Page page = browser.visit(address);
    DemoInBrowser.register(page, "ann-" + name);
    Assertions.assertThat(page.url()).startsWith(address.toString());
    DemoInBrowser.say(page, "hello from " + name);
    terminal.awaitText("hello from " + name).type("answer to " + name).press("Enter");
    assertThat(DemoInBrowser.lines(page).last()).hasText("answer to " + name);

    byte[] content = attach(page);
    DemoInBrowser.say(page, "file of " + name);
    terminal.awaitText("file of " + name);
    Locator file = page.locator("[data-id] .what").last().locator(".file");
    Assertions.assertThat(page.waitForDownload(file::click).path()).hasBinaryContent(content);
    return page;
  }

  private static byte[] attach(Page page) {
    byte[] content = new byte[FILE_BYTES];
    new Random(1).nextBytes(content);
    page.locator(".composer input[type=file]")
        .setInputFiles(new FilePayload("50% of a+b #1.bin", "application/octet-stream", content));
    return content;
  }

  private Tmux terminal(String name, URI address, String... options) throws IOException {
    Path home = Files.createTempDirectory(folder, "terminal");
    Path hosts = Files.writeString(home.resolve("hosts"), "127.0.0.1 localhost " + HOST + "\n");
    List<String> command =
        new ArrayList<>(Cli.command("chat", "--name", "bob-" + name, "--node", "" + address));
    command.add(1, "-Djdk.net.hosts.file=" + hosts);
    command.addAll(List.of(options));
    Map<String, String> environment = Map.of("XDG_STATE_HOME", "" + home, "LC_ALL", "C.UTF-8");
    return new Tmux(home, 100, 40, environment, command);
  }
}
