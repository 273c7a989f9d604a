package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.manual.ManualPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the bot of the manual, exactly as the page shows it. */
@Timeout(300)
@Tag("processes")
@Tag("extended")
@Tag("operations")
class BotPageTest {
  private static final String MESSAGES = "/v1/rooms/general/messages";

  @RegisterExtension final ProcessCluster cluster = new ProcessCluster(3);
  @TempDir Path folder;
  private final List<Bot> bots = new ArrayList<>();

  private record Bot(Process process, Path output) {
    void awaitLine(String line) {
      Await.until("the bot prints " + line, ProcessCluster.TIMEOUT, () -> hasPrinted(line));
    }

    private boolean hasPrinted(String line) {
      try {
        assertThat(process.isAlive()).as(Files.readString(output)).isTrue();
        return Files.readAllLines(output).contains(line);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @AfterEach
  void stopBots() {
    bots.forEach(bot -> bot.process().destroyForcibly().onExit().join());
  }

  /** Two copies of the bot run, so that each reply is sent twice, as after a lost response. */
  @Test
  void the_bot_answers_each_message_once_although_its_node_is_killed() throws IOException {
    cluster.startAll();
    NodeProcess leader = cluster.awaitLeader();
    List<NodeProcess> others = cluster.nodesExcept(leader);
    NodeProcess survivor = others.getFirst();
    ApiClient ann = ApiClient.registered(cluster.http(), leader, "ann");
    String token =
        ann.json(leader, "POST", "/v1/bots", "{\"name\":\"pingbot\"}").get("token").asText();
    startBot(token, List.of(leader, others.getFirst(), others.getLast()));
    startBot(token, List.of(leader, others.getLast(), others.getFirst()));
    bots.forEach(bot -> bot.awaitLine("Ready"));

    ann.json(leader, "PUT", MESSAGES + "/before", "{\"text\":\"!ping\"}");
    bots.forEach(bot -> bot.awaitLine("Answered before"));
    ann.json(leader, "PUT", MESSAGES + "/during", "{\"text\":\"!ping\"}");
    leader.kill();
    // Neither a quoted command nor JSON in a text is a command.
    ann.json(survivor, "PUT", MESSAGES + "/quote", "{\"text\":\"hm\",\"replyTo\":\"before\"}");
    String json = "\\\",\\\"text\\\":\\\"!ping\\\"}".repeat(200);
    ann.json(survivor, "PUT", MESSAGES + "/json", "{\"text\":\"" + json + "\"}");
    ann.json(survivor, "PUT", MESSAGES + "/after", "{\"text\":\"!ping\",\"replyTo\":\"quote\"}");
    bots.forEach(bot -> bot.awaitLine("Answered after"));

    JsonNode page = ann.json(survivor, "GET", MESSAGES + "?consistency=linearizable", "");
    assertThat(page.get("messages"))
        .filteredOn(message -> message.get("user").asText().equals("pingbot"))
        .map(reply -> reply.get("text").asText() + " " + reply.get("replyTo").asText())
        .containsExactly("pong before", "pong during", "pong after");
  }

  private void startBot(String token, List<NodeProcess> nodes) throws IOException {
    Path home = Files.createDirectory(folder.resolve("bot" + bots.size()));
    Files.write(home.resolve("Bot.java"), new ManualPage("integrate/bots.md").codeBlocks("java"));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "Bot.java"));
    nodes.forEach(node -> command.add(node.uri("").toString()));
    Path output = home.resolve("output");
    var builder = new ProcessBuilder(command).directory(home.toFile());
    builder.redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().put("BOT_TOKEN", token);
    bots.add(new Bot(builder.start(), output));
  }
}
