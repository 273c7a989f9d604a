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
        jq --unbuffered -c 'select(.round and .paged) | .root | select(.page.state == "waiting")
          | {page: .page.id, text: (if .page.id == .index then .text else "A reply to: " + .text end)}' |
        while IFS= read -r page; do
          curl -fsS --max-time 10 -H 'Content-Type: application/json' --data-raw "$page" "$GATEWAY"
        done
      """;

  /** Defines {@code dchat} as the script's arguments. */
  private static final String PREAMBLE =
      "client=(\"$@\"); dchat() { \"${client[@]}\" \"$@\"; }; cd \"$HOME\"\n";

  private static final String AWKWARD = "@oncall $(touch a) `touch b` '; touch c; \" \\n %s\nGrüße";

  private static final String BOT = "phonebot";
  private static final String ABOUT_REPLY = "A reply to: deploying";

  private final List<String> calls = new CopyOnWriteArrayList<>();
  @TempDir private Path folder;

  @Test
  @SuppressWarnings("try") // The recipe only has to run.
  void the_gateway_gets_the_rounds_of_its_groups_waiting_pages_with_their_text() throws Exception {
    assumeTrue(WebBrowser.program("jq").isPresent(), "jq is not installed");
    assumeTrue(WebBrowser.program("curl").isPresent(), "curl is not installed");
    System.setProperty("dchat.home", Path.of("..").toAbsolutePath().normalize().toString());
    var gateway = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    gateway.createContext("/", this::answer);
    gateway.start();
    try (var company = new Company(folder)) {
      company.start();
      company.setUpPaging();
      JsonNode bot = company.send("POST", "/v1/bots", OWNER, Map.of("name", BOT));
      company.send("PUT", "/v1/groups/oncall", OWNER, Map.of("members", List.of(ON_CALL, BOT)));
      company.send("PUT", "/v1/groups/backup/paging", OWNER, Map.of("every", 10));
      // The recipe starts with the last few messages, which include this round.
      JsonNode old = page(company, "old", "@oncall this is over");
      eventually(TIMEOUT, () -> assertThat(company.rounds(company.working(), old)).isNotEmpty());
      company.send("POST", "/v1/pages/take", ON_CALL, Map.of("pages", List.of(old.get("index"))));

      try (ProcessGroup recipe = startRecipe(company, bot.required("token").asText(), gateway)) {
        page(company, "other", "@backup this is for another team");
        JsonNode page = page(company, "first", AWKWARD);
        company.send("PUT", GENERAL + "/root", OWNER, Map.of("text", "deploying"));
        company.send(
            "PUT", GENERAL + "/reply", OWNER, Map.of("text", "@oncall help", "thread", "root"));
        eventually(TIMEOUT, () -> assertThat(calls).contains(AWKWARD, ABOUT_REPLY));
        company.killLeader();
        eventually(
            TIMEOUT, () -> assertThat(calls).filteredOn(AWKWARD::equals).hasSizeGreaterThan(1));
        assertThat(calls).containsOnly(AWKWARD, ABOUT_REPLY);
        List<String> received = calls.stream().filter(AWKWARD::equals).toList();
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

  private ProcessGroup startRecipe(Company company, String token, HttpServer gateway)
      throws IOException {
    String login = "echo '%s' | dchat login %s\n".formatted(token, BOT);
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
