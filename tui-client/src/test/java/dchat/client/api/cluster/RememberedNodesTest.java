package dchat.client.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ClusterClient;
import dchat.client.api.cluster.RememberedNodes.Members;
import dchat.client.api.common.ClientSettings;
import dchat.client.fake.Eventually;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.PatientClient;
import dchat.client.local.MembersFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which remembered nodes a new client may use. */
class RememberedNodesTest {
  private final FakeCluster cluster = new FakeCluster(3);
  private final List<URI> urls = cluster.urls();
  private final List<ClusterClient> clients = new ArrayList<>();
  private URI given = urls.getFirst();
  @TempDir private Path state;

  @AfterEach
  void stop() {
    clients.forEach(ClusterClient::close);
    cluster.close();
  }

  @Test
  void the_others_get_no_request_while_the_given_node_is_ready() {
    start().refresh(given);
    assertThat(start().nodes()).containsExactly(given);
    assertThat(cluster.node(1).answeredWith(200)).isZero();
  }

  @Test
  void commands_start_at_a_ready_node_if_the_given_one_is_not() {
    start().refresh(given);
    cluster.node(0).catchUpAfter(1);
    cluster.node(1).catchUpAfter(1);
    ClusterClient client = start();
    assertThat(client.nodes()).isEqualTo(urls);
    assertThat(client.transport().addresses.leader()).hasValue(urls.get(2));
  }

  @Test
  void another_cluster_on_a_remembered_port_is_excluded_although_members_list_that_port() {
    try (var other = new FakeCluster(1)) {
      other.serveAnotherChat("other");
      List<URI> listed = List.of(given, other.node(0).url(), urls.get(1));
      file().write(new Members(cluster.chat(), listed));
      cluster.node(0).stop();
      ClusterClient client = start();
      assertThat(client.nodes()).containsExactly(given, urls.get(1));
      client.transport().addresses.learn(listed);
      assertThat(client.nodes()).containsExactly(given, urls.get(1));
      assertThat(client.transport().addresses.knows(other.node(0).url())).as("redirects").isFalse();
    }
  }

  @Test
  void a_new_chat_at_the_given_address_ends_the_fallback_to_the_old_one() {
    try (var old = new FakeCluster(1)) {
      file().write(new Members(old.chat(), old.urls()));
      cluster.serveAnotherChat("new");
      cluster.node(0).catchUpAfter(1);
      assertThat(start().nodes()).containsExactly(given);
      cluster.node(0).stop();
      assertThat(start().nodes()).containsExactly(given);
    }
  }

  @Test
  void a_slow_node_is_not_awaited_but_admitted_when_it_answers() throws IOException {
    try (var slow = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      URI url = URI.create("http://127.0.0.1:" + slow.getLocalPort());
      file().write(new Members(cluster.chat(), List.of(urls.get(1), url)));
      cluster.node(0).stop();
      ClusterClient client = start();
      assertThat(client.nodes()).containsExactly(given, urls.get(1));
      try (Socket probe = slow.accept()) {
        String answer = "HTTP/1.1 204 OK\r\nX-DChat-Cluster: " + cluster.chat() + "\r\n\r\n";
        probe.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
        Eventually.eventually(
            Duration.ofSeconds(20), () -> assertThat(client.nodes()).contains(url));
      }
    }
  }

  @Test
  void a_slow_node_is_not_reported_as_down_if_no_other_can_be_reached() throws IOException {
    try (var slow = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      given = URI.create("http://127.0.0.1:" + slow.getLocalPort());
      cluster.node(1).stop();
      var client = new ClusterClient(ClientSettings.of(List.of(given)));
      clients.add(client);
      List<String> notes = new ArrayList<>();
      RememberedNodes.attach(
          client, new Members(cluster.chat(), List.of(urls.get(1))), members -> {}, notes::add);
      client.transport().addresses.recall();
      assertThat(notes).isEmpty();
    }
  }

  @Test
  void https_never_falls_back_to_http() {
    cluster.node(0).stop();
    given = URI.create(given.toString().replace("http:", "https:"));
    file().write(new Members(cluster.chat(), urls));
    assertThat(start().nodes()).containsExactly(given);
  }

  @Test
  void removed_nodes_are_forgotten_even_while_the_given_node_is_down() {
    try (var removed = new FakeCluster(1)) {
      file().write(new Members(cluster.chat(), List.of(removed.node(0).url(), urls.get(1))));
      cluster.node(0).stop();
      start().refresh(urls.get(1));
      assertThat(start().nodes()).isEqualTo(urls);
    }
  }

  @Test
  void a_client_that_confirmed_no_node_can_still_recall_or_learn_them() {
    start().refresh(given);
    String chat = cluster.chat();
    cluster.node(0).stop();
    cluster.serveAnotherChat("other");
    ClusterClient recalling = start();
    ClusterClient learning = start();
    assertThat(recalling.transport().addresses.recall()).isFalse();
    cluster.serveAnotherChat(chat);
    assertThat(recalling.transport().addresses.recall()).isTrue();
    learning.transport().addresses.learn(urls);
    assertThat(learning.nodes()).isEqualTo(urls);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "[1]", "{\"URL\":", "{\"URL\":{\"nodes\":[\"://\",{}]}}"})
  void a_damaged_file_is_replaced(String content) throws IOException {
    Path folder = Files.createDirectory(state.resolve("dchat"));
    Files.writeString(folder.resolve("nodes.json"), content.replace("URL", given.toString()));
    start().refresh(given);
    assertThat(file().read()).isEqualTo(new Members(cluster.chat(), urls));
  }

  @Test
  void a_client_works_without_a_writable_folder() throws IOException {
    Files.createFile(state.resolve("dchat"));
    assertThat(start().refresh(given)).isPresent();
  }

  @Test
  void concurrent_writers_never_mix_their_entries() {
    List<Members> entries = urls.stream().map(u -> new Members("" + u, List.of(u))).toList();
    file().write(entries.getFirst());
    IntStream.range(0, 12)
        .<Runnable>mapToObj(i -> () -> file().write(entries.get(i % entries.size())))
        .map(write -> CompletableFuture.runAsync(write, task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
    assertThat(file().read()).isIn(entries);
  }

  private MembersFile file() {
    return new MembersFile(Map.of("XDG_STATE_HOME", state.toString()), List.of(given));
  }

  private ClusterClient start() {
    ClusterClient client = PatientClient.of(List.of(given));
    clients.add(client);
    RememberedNodes.attach(client, file().read(), file()::write, note -> {});
    client.transport().addresses.recall();
    return client;
  }
}
