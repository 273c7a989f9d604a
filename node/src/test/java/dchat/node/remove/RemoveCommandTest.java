package dchat.node.remove;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.node.config.CommandRunner;
import dchat.node.join.FakeNode;
import dchat.node.join.FakeNode.Answer;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ExitCode;

class RemoveCommandTest {
  private static final Answer DONE = Answer.json(200, "{}");
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @Test
  void it_follows_the_redirect_and_retries_until_the_removal_is_committed() throws Exception {
    try (FakeNode leader =
            new FakeNode(Answer.problem(409, "change-under-way", "another change"), DONE);
        FakeNode follower =
            new FakeNode(
                new Answer(302, Map.of("Location", leader.url() + "/v1/cluster/members/n4"), ""))) {
      assertThat(remove("--node", follower.url().toString(), "--id", "n4")).isZero();
      assertThat(leader.requests)
          .hasSize(2)
          .allMatch(r -> r.equals("DELETE /v1/cluster/members/n4 "));
      assertThat(output()).isEqualTo("n4 is no longer a member of the cluster");
    }
  }

  @Test
  void it_tries_the_next_node_when_one_is_down() throws Exception {
    URI dead;
    try (FakeNode node = new FakeNode(DONE)) {
      dead = node.url();
    }
    try (FakeNode node = new FakeNode(DONE)) {
      assertThat(remove("--node", dead + "," + node.url(), "--id", "n4")).isZero();
    }
  }

  @Test
  void a_permanent_failure_is_one_line_and_exit_code_1() throws Exception {
    try (FakeNode node = new FakeNode(Answer.problem(409, "last-voter", "n4 is the last voter."))) {
      assertThat(remove("--node", node.url().toString(), "--id", "n4"))
          .isEqualTo(ExitCode.SOFTWARE);
      assertThat(output())
          .isEqualTo("dchat remove: " + node.url() + " answered: n4 is the last voter.");
    }
  }

  @Test
  void a_missing_leader_is_one_line_and_exit_code_1() throws Exception {
    try (FakeNode node = new FakeNode(Answer.problem(503, "no-quorum", "no leader is known"))) {
      assertThat(remove("--node", node.url().toString(), "--id", "n4", "--within", "0"))
          .isEqualTo(ExitCode.SOFTWARE);
      assertThat(output()).startsWith("dchat remove: n4 wasn't removed within 0 s: ");
    }
  }

  @Test
  void wrong_options_are_one_line_and_exit_code_2() {
    assertThat(remove("--id", "n4")).isEqualTo(ExitCode.USAGE);
    assertThat(output()).startsWith("dchat remove: Missing required option: '--node=URLS'");
  }

  private int remove(String... options) {
    PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
    List<String> arguments = new ArrayList<>(List.of(options));
    return CommandRunner.run(
        "remove", new RemoveCommand(stream), arguments.toArray(String[]::new), stream);
  }

  private String output() {
    return output.toString(StandardCharsets.UTF_8).strip();
  }
}
