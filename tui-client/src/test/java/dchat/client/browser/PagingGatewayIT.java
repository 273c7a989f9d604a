package dchat.client.browser;

import static dchat.client.browser.Company.GENERAL;
import static dchat.client.browser.Company.ON_CALL;
import static dchat.client.browser.Company.OWNER;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dchat.client.fake.Cli;
import dchat.client.fake.WebBrowser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's recipe that passes rounds to a gateway for calls or text messages. */
@Tag("extended")
@Tag("scenarios")
class PagingGatewayIT {
  private static final String RECIPE =
      """
      dchat tail -o json |
        jq --unbuffered -c 'select(.round == true and .root.page.state == "waiting") | {text: .root.text}' |
        while IFS= read -r page; do
          curl -fsS --max-time 10 -H 'Content-Type: application/json' --data-raw "$page" "$GATEWAY"
        done
      """;

  /** Defines {@code dchat} as the script's arguments. */
  private static final String PREAMBLE =
      "client=(\"$@\"); dchat() { \"${client[@]}\" \"$@\"; }; cd \"$HOME\"\n";

  private static final String AWKWARD = "@oncall $(touch a) `touch b` '; touch c; \" \\n %s\nGrüße";

  private final List<String> calls = new CopyOnWriteArrayList<>();
  @TempDir private Path folder;

  @Test
  @SuppressWarnings("try") // The recipe only has to run.
  void the_gateway_gets_the_rounds_of_waiting_pages_with_their_text_unchanged() throws Exception {
    assumeTrue(WebBrowser.program("jq").isPresent(), "jq is not installed");
    assumeTrue(WebBrowser.program("curl").isPresent(), "curl is not installed");
    System.setProperty("dchat.home", Path.of("..").toAbsolutePath().normalize().toString());
    var gateway = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    gateway.createContext("/", this::answer);
    gateway.start();
    try (var company = new Company(folder)) {
      company.start();
      company.setUpPaging();
      // The recipe starts with the last few messages, which include this round.
      JsonNode old = page(company, "old", "@oncall this is over");
      eventually(TIMEOUT, () -> assertThat(company.rounds(company.working(), old)).isNotEmpty());
      company.send("POST", "/v1/pages/take", ON_CALL, Map.of("pages", List.of(old.get("index"))));

      try (ProcessGroup recipe = startRecipe(company, gateway)) {
        JsonNode page = page(company, "first", AWKWARD);
        eventually(TIMEOUT, () -> assertThat(calls).isNotEmpty());
        company.killLeader();
        eventually(TIMEOUT, () -> assertThat(calls).hasSizeGreaterThan(1));
        List<String> received = List.copyOf(calls);
        assertThat(received).containsOnly(AWKWARD);
        assertThat(company.rounds(company.working(), page))
            .hasSizeGreaterThanOrEqualTo(received.size());
        assertThat(folder).isDirectoryNotContaining("glob:**/[abc]");
      }
    } finally {
      gateway.stop(0);
    }
  }

  private static JsonNode page(Company company, String id, String text) {
    company.send("PUT", GENERAL + "/" + id, OWNER, Map.of("text", text));
    return company.awaitPage();
  }

  private ProcessGroup startRecipe(Company company, HttpServer gateway) throws IOException {
    String login = "echo '%s' | dchat login %s\n".formatted(DemoInBrowser.PASSWORD, OWNER);
    List<String> command =
        new ArrayList<>(List.of("bash", "-c", PREAMBLE + login + RECIPE, "bash"));
    command.addAll(Cli.command());
    Map<String, String> environment =
        Map.of(
            "HOME", folder.toString(),
            "XDG_STATE_HOME", folder.resolve("state").toString(),
            "GATEWAY", "http://127.0.0.1:" + gateway.getAddress().getPort(),
            "DCHAT_NODES",
                company.urls().stream().map(URI::toString).collect(Collectors.joining(",")));
    return new ProcessGroup(command, environment, folder.resolve("recipe.log"));
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      calls.add(new ObjectMapper().readTree(exchange.getRequestBody()).path("text").asText());
      exchange.sendResponseHeaders(204, -1);
    }
  }
}
