package dchat.client.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.cli.Main;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClusterReadyTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster(2);
  private final FakeNode node = cluster.node(1);
  private final StringWriter output = new StringWriter();

  private int ready(String timeout) {
    var out = new PrintWriter(output);
    return Main.run(out, out, "cluster", "ready", "--node=" + node.url(), "--timeout=" + timeout);
  }

  @Test
  void it_waits_for_a_node_that_is_catching_up() {
    node.catchUpAfter(1);
    assertThat(ready("1m")).as("%s", output).isZero();
    assertThat(output.toString()).contains(node.url() + " is ready");
  }

  @Test
  void it_fails_with_the_reason_even_if_another_member_is_ready() {
    node.catchUpAfter(Integer.MAX_VALUE);
    assertThat(ready("1ms")).isEqualTo(5);
    assertThat(output.toString()).contains("isn't ready: The node is catching up.");
  }

  @Test
  void a_stopped_node_is_not_ready() {
    node.stop();
    assertThat(ready("1ms")).isEqualTo(5);
  }
}
