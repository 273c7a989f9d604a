package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.process.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.Props;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A process that waits for a part that never ends would stay there, without serving anybody. */
@Tag("gate")
@Timeout(120)
class StuckPartTest {
  private static final CountDownLatch END = new CountDownLatch(1);

  /** Adds an actor to the node that blocks when it has to stop. */
  static final class StuckPart extends AbstractExtensionId<Extension> {
    @Override
    public Extension createExtension(ExtendedActorSystem system) {
      system.systemActorOf(Props.create(StuckActor.class, StuckActor::new), "stuck");
      return new Extension() {};
    }
  }

  private static final class StuckActor extends AbstractActor {
    @Override
    public Receive createReceive() {
      return receiveBuilder().build();
    }

    @Override
    public void postStop() throws InterruptedException {
      END.await();
    }
  }

  @AfterEach
  void end() {
    END.countDown();
  }

  @Test
  void a_node_that_fails_ends_even_if_a_part_of_it_does_not(@TempDir Path data) throws Exception {
    List<Integer> ports = FreePorts.take(2);
    Map<String, ?> withStuckPart = Map.of("pekko.extensions", List.of(StuckPart.class.getName()));
    Node node = Node.start(LocalNode.settings(data, ports.get(0), ports.get(1), withStuckPart));

    Files.delete(data.resolve("journal.db"));

    assertThat(node.awaitEnd()).isInstanceOf(StopReason.Failed.class);
  }
}
