package dchat.client.api.events;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ClusterClient;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import dchat.client.fake.PatientClient;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StandbyTest {
  private final FakeCluster cluster = new FakeCluster(2);
  private final FakeNode other = cluster.node(1);
  private final ClusterClient client = PatientClient.of(cluster.urls());
  private long nowNanos;
  private final Standby standby = new Standby(client, () -> nowNanos, Runnable::run);

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  private void refreshLater(FakeNode current) {
    nowNanos += Standby.REFRESH.toNanos();
    standby.refresh(current.id(), List.of(other.url()));
  }

  @Test
  void a_ready_node_is_the_standby_and_is_not_replaced_during_the_failover() {
    refreshLater(cluster.node(0));
    assertThat(standby.take()).contains(other.url());
    standby.refresh(other.id(), List.of(cluster.node(0).url()));
    assertThat(standby.take()).isEmpty();
  }

  @Test
  void another_url_of_the_current_node_is_not_used() {
    refreshLater(other);
    assertThat(standby.take()).isEmpty();
  }

  @Test
  void a_standby_that_is_no_longer_ready_is_dropped() {
    refreshLater(cluster.node(0));
    other.catchUpAfter(5);
    refreshLater(cluster.node(0));
    assertThat(standby.take()).isEmpty();
  }
}
