package dchat.client.browser;

import static dchat.client.browser.DemoInBrowser.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.cli.Main;
import dchat.client.cli.common.ExitCode;
import dchat.client.demo.DemoCluster;
import dchat.client.fake.Cli;
import dchat.client.fake.RealNodes;
import dchat.client.fake.WebBrowser;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script of the manual's page "A standby chat", with nothing but the admin token. */
@Tag("extended")
@Tag("scenarios")
class StandbyScriptIT {
  private static final String TOKEN = "the-admin-token-of-this-test";
  private static final String PROGRAM = "http://127.0.0.1:1";
  private static final Pattern INVITATION = Pattern.compile("/register NAME (\\S+)");
  private static final Pattern HOOK = Pattern.compile("http\\S+/v1/hooks/alerts/\\S+");

  /** Defines {@code dchat} as the script's arguments. */
  private static final String PREAMBLE = "client=(\"$@\"); dchat() { \"${client[@]}\" \"$@\"; }\n";

  private final JsonClient http = new JsonClient();
  @TempDir private Path folder;
  private URI node;

  private record Run(int code, String out, String err) {}

  @Test
  void the_script_invites_then_sets_up_and_then_changes_nothing() throws Exception {
    assumeTrue(WebBrowser.program("jq").isPresent(), "jq is not installed");
    String page = Files.readString(Path.of("../node/docs/admin/standby.md"));
    String script = page.split("```sh\n")[1].split("```")[0];
    List<String> options =
        List.of(
            "-Ddchat.http.admin-token=" + TOKEN, "-Ddchat.http.hooks.allowed-targets.0=" + PROGRAM);
    Files.writeString(folder.resolve("token"), TOKEN);
    try (http;
        DemoCluster cluster =
            RealNodes.prepare(1, folder.resolve("data"), Optional.empty(), options)) {
      cluster.start();
      node = cluster.urls().getFirst();
      http.text(node.resolve("/ready"));

      Run first = bash(script);
      assertThat(first.code()).as("%s", first).isEqualTo(ExitCode.FAILED);
      register(first, List.of("carl", "ann", "bob"));

      Run second = bash(script);
      assertThat(second.code()).as("%s", second).isZero();
      URI alerts = URI.create(HOOK.matcher(second.out()).results().findAny().orElseThrow().group());
      JsonNode audit = get("/v1/audit");

      Run third = bash(script);
      assertThat(third.code()).as("%s", third).isZero();
      assertThat(third.out() + third.err()).doesNotContainPattern("[\\w-]{43}");
      assertThat(get("/v1/audit")).isEqualTo(audit);

      an_alert_pages(alerts);
      changed_options_are_applied_and_the_url_stays(alerts);
      what_cannot_be_reused_is_an_error();
      what_has_stopped_is_an_error();
    }
  }

  private void register(Run invited, List<String> names) {
    List<String> codes =
        INVITATION.matcher(invited.out()).results().map(code -> code.group(1)).toList();
    assertThat(codes).as("%s", invited).hasSameSizeAs(names);
    for (String name : names) {
      String code = codes.get(names.indexOf(name));
      send(
          "POST",
          "/v1/accounts",
          "",
          Map.of("name", name, "password", PASSWORD, "invitation", code));
    }
  }

  private void an_alert_pages(URI alerts) {
    http.post(alerts, "a drill");
    JsonNode pages = http.get(node.resolve("/v1/pages"), signIn("ann")).path("pages");
    assertThat(pages)
        .singleElement()
        .asString()
        .contains("a drill", "\"called\":true", "incidents");
  }

  private void changed_options_are_applied_and_the_url_stays(URI alerts) {
    dchat("room rename incidents outages");
    Run changed = dchat("hook add Alerts --room #incidents --expect 1h --if-missing");
    assertThat(changed.code()).as("%s", changed).isZero();
    assertThat(changed.out()).isEmpty();
    assertThat(changed.err()).contains("keeps its --pages");
    assertThat(dchat("hook list").out())
        .contains("in #outages, pages @oncall, expects a request every 1");
    http.post(alerts, "the same URL");

    String outgoing = "hook add deploy --room outages --if-missing -o json --to " + PROGRAM;
    assertThat(dchat(outgoing + " --on !deploy").out()).contains("secret");
    assertThat(dchat(outgoing + " --on !deploy"))
        .isEqualTo(new Run(0, "{\"name\":\"deploy\"}\n", ""));
    assertRefused(outgoing + " --on !ship", "can't be changed");
    assertRefused(outgoing + "/other --on !deploy", "can't be changed");

    dchat("account role prometheus moderator --yes");
    assertThat(dchat("account create prometheus --role bot --if-missing").code()).isZero();
  }

  private void what_cannot_be_reused_is_an_error() {
    assertRefused("hook add alerts --room outages", "already a webhook");
    assertRefused("hook add alerts --room general --if-missing", "can't be changed");
    assertRefused("hook add deploy --room outages --if-missing", "can't be changed");
    assertRefused("hook add alerts --room outages --pages nobody --if-missing", "nobody");
    assertRefused("hook add bob --room outages --if-missing", "name of an account");
    assertRefused("account create bob --role bot --if-missing", "not by a bot");
  }

  private void what_has_stopped_is_an_error() {
    String carl = signIn("carl");
    send("POST", "/v1/hooks", carl, Map.of("name", "nightly", "room", "general"));
    send("POST", "/v1/bots", carl, Map.of("name", "ci"));
    dchat("account deactivate carl --yes");
    assertRefused("hook add nightly --room general --if-missing", "dchat hook renew nightly");
    assertRefused("account create ci --role bot --if-missing", "dchat account renew ci");
  }

  private void assertRefused(String words, String reason) {
    Run run = dchat(words);
    assertThat(run.code()).as("%s", run).isEqualTo(ExitCode.REJECTED);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains(reason);
  }

  private String signIn(String name) {
    return send("POST", "/v1/session", "", Map.of("name", name, "password", PASSWORD))
        .required("token")
        .asText();
  }

  private JsonNode send(String method, String path, String token, Object body) {
    return http.send(method, node.resolve(path), token, body);
  }

  private JsonNode get(String path) {
    return http.get(node.resolve(path), TOKEN);
  }

  private Run dchat(String words) {
    var out = new StringWriter();
    var err = new StringWriter();
    List<String> all = new ArrayList<>(List.of(words.split(" ")));
    all.addAll(List.of("--node=" + node, "--admin-token-file=" + folder.resolve("token")));
    int code = Main.run(new PrintWriter(out), new PrintWriter(err), all.toArray(String[]::new));
    return new Run(code, out.toString(), err.toString());
  }

  private Run bash(String script) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("bash", "-c", PREAMBLE + script, "bash"));
    command.addAll(Cli.command());
    Path out = folder.resolve("out");
    Path err = folder.resolve("err");
    var builder =
        new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
    builder.environment().put("XDG_STATE_HOME", folder.resolve("state").toString());
    builder.environment().put("DCHAT_NODES", node.toString());
    builder.environment().put("DCHAT_ADMIN_TOKEN", TOKEN);
    Process process = builder.start();
    try {
      assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
      return new Run(process.exitValue(), Files.readString(out), Files.readString(err));
    } finally {
      process.destroyForcibly();
    }
  }
}
