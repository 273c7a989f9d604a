package dchat.client.demo;

import static dchat.client.demo.DemoAccounts.newId;
import static dchat.client.demo.DemoAccounts.require;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.Call;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.messages.Command;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.fake.RealNodes;
import dchat.client.tui.model.Msg;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sample chat on a real node. Its bots are always idle, so only a check makes them post. */
@Tag("extended")
@Tag("operations")
class SampleChatIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir private Path data;
  private DemoCluster cluster;
  private ClusterClient client;
  private Traffic traffic;
  private DemoGuide guide;

  @BeforeEach
  void start() throws IOException {
    cluster = RealNodes.prepare(1, data, Optional.empty(), List.of(DemoAccounts.NODE_OPTION));
    client = new ClusterClient(cluster.clientSettings());
    traffic = new Traffic(cluster, Duration.ZERO);
    guide = new DemoGuide(cluster, client, traffic);
    cluster.start();
  }

  @AfterEach
  void stop() {
    traffic.close();
    client.close();
    cluster.close();
  }

  @Test
  void others_can_register_only_after_the_owner_even_if_the_typed_name_is_reserved()
      throws Exception {
    var accounts = client.accounts(TIMEOUT);
    assertThat(accounts.register("eve", "correct horse", newId()))
        .isInstanceOf(Outcome.Rejected.class);
    assertThat(guide.join("", told -> {})).isEmpty();

    Session owner = join("admin");

    assertThat(call(AccountCalls.me()).role()).isEqualTo("owner");
    assertThat(join("somebody else").name()).isEqualTo(owner.name());
    require(accounts.register("eve", "correct horse", newId()));
  }

  @Test
  void what_the_owner_does_to_the_bots_raises_no_alarm() throws Exception {
    Session owner = join("ops-bot");
    guide.beforeFailure();
    int before = traffic.receipts().size();
    assertThat(check()).contains("All " + (before + 3) + " confirmed messages are on node0");

    String message = traffic.receipts().getFirst().id();
    require(
        client.send(
            Command.Change.delete(newId(), owner.name(), Traffic.ROOM, message), TIMEOUT, p -> {}));
    assertThat(check()).contains("once and in order");
    call(RoomCalls.rename("traffic", "noise"));
    assertThat(check()).contains("once and in order");
    call(RoomCalls.setArchived("noise", true));
    assertThat(check()).contains("Nothing was checked");
    call(RoomCalls.setArchived("noise", false));
    assertThat(check()).contains("once and in order");
    require(
        client.send(
            Command.Change.deleteRoom(newId(), owner.name(), ConversationId.room("noise")),
            TIMEOUT,
            p -> {}));
    assertThat(check()).contains("Nothing was checked");
    call(RoomCalls.create("traffic", false));
    assertThat(check()).contains("once and in order");
    call(RoomCalls.makePrivate("traffic"));
    assertThat(check()).contains("checked").doesNotContain("Check failed", "All ");
  }

  private Session join(String name) throws Exception {
    client.use(
        guide.join(name, told -> assertThat(((Msg.Told) told).bad()).as("%s", told).isFalse()));
    return client.session().orElseThrow();
  }

  private String check() throws InterruptedException {
    guide.postNow(Optional.empty());
    return guide.check(System.nanoTime()).orElseThrow().text();
  }

  private <T> T call(Call<T> call) throws IOException {
    return require(client.call(call, TIMEOUT, progress -> {}));
  }
}
