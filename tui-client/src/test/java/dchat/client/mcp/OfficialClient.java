package dchat.client.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.transport.Json;
import dchat.client.fake.Cli;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The official TypeScript client, connected to a process of {@code dchat mcp}. */
final class OfficialClient implements AutoCloseable {
  private final Process process;
  private final Path log;
  private final JsonNode tools;

  /** Starts it in a folder that has both the installed client and the stored sessions. */
  OfficialClient(Path folder, URI node, String... options) throws IOException {
    List<String> command = new ArrayList<>(List.of("node", folder.resolve("client.js").toString()));
    command.addAll(Cli.command("mcp", "--node=" + node, "--timeout=90s"));
    command.addAll(List.of(options));
    log = Files.createTempFile(folder, "client", ".log");
    var builder = new ProcessBuilder(command).redirectError(log.toFile());
    builder.environment().put("XDG_STATE_HOME", folder.toString());
    process = builder.start();
    tools = next().get("tools");
  }

  static void install(Path folder) throws IOException, InterruptedException {
    for (String file : List.of("package.json", "package-lock.json", "client.js")) {
      Files.copy(Path.of("src/test/mcp-client", file), folder.resolve(file));
    }
    Process npm =
        new ProcessBuilder("npm", "ci", "--prefer-offline", "--ignore-scripts", "--no-audit")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(npm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(npm.waitFor()).as(output).isZero();
  }

  List<String> tools() {
    return tools.findValuesAsText("name");
  }

  JsonNode call(String tool, String... args) throws IOException {
    send(tool, args);
    return Json.tree(result(false)).orElseThrow();
  }

  String error(String tool, String... args) throws IOException {
    send(tool, args);
    return result(true);
  }

  /** Queues a call whose arguments alternate between names and values. */
  void send(String tool, String... args) throws IOException {
    ObjectNode call = Json.object().put("name", tool);
    for (int i = 0; i < args.length; i += 2) {
      call.withObject("arguments").put(args[i], args[i + 1]);
    }
    process.outputWriter(StandardCharsets.UTF_8).append(call + "\n").flush();
  }

  String result(boolean fails) throws IOException {
    JsonNode result = next();
    assertThat(result.path("isError").asBoolean()).as("%s", result).isEqualTo(fails);
    return result.at("/content/0/text").asText();
  }

  private JsonNode next() throws IOException {
    String line = process.inputReader(StandardCharsets.UTF_8).readLine();
    assertThat(line).as(Files.readString(log)).isNotNull();
    return Json.tree(line).orElseThrow();
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }
}
