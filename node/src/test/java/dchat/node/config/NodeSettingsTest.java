package dchat.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dchat.raft.cluster.NodeId;
import dchat.storage.DataPlace;
import dchat.storage.PostgresSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeSettingsTest {
  @TempDir Path temp;

  @Test
  void an_id_is_all_a_node_needs() throws Exception {
    NodeSettings settings = load("dchat.node.id = node0");

    assertThat(settings.id()).isEqualTo(new NodeId("node0"));
    assertThat(settings.clusterName()).isEqualTo("dchat");
    assertThat(settings.data()).isEqualTo(new DataPlace.Folder(Path.of("data", "node0")));
    assertThat(settings.peers()).isEmpty();
    assertThat(settings.clientUrl()).isEqualTo("http://127.0.0.1:9000");
    assertThat(settings.raftBind()).isEqualTo(settings.raft());
  }

  @ParameterizedTest
  @CsvSource({
    "host = 203.0.113.77, true",
    "host = 127.0.0.2, false",
    "host = chat-0, false",
    "'host = 203.0.113.77, nat = true', false",
    "'host = 203.0.113.77, bind-host = 127.0.0.1', false",
    "'host = 203.0.113.77, bind-port = 31000', false"
  })
  void an_address_that_the_machine_lacks_is_reported_unless_it_is_translated(
      String raft, boolean warns) throws Exception {
    String config = "dchat.raft { bind-host = 0.0.0.0, insecure = yes, " + raft + " }";
    assertThat(OwnAddress.warning(load(valid(config))).isPresent()).isEqualTo(warns);
  }

  @Test
  void peers_can_be_a_string_or_a_list_with_or_without_ids() throws Exception {
    assertThat(load(valid("dchat.node.peers = \"a:1, b:2,127.0.0.1:10000\"")).peers())
        .hasToString("[a:1, b:2]");
    assertThat(load(valid("dchat.node.peers = [\"node0=127.0.0.1:10000\", \"node2=c:3\"]")).peers())
        .hasToString("[node2=c:3]");
  }

  @Test
  void nodes_to_join_can_omit_the_scheme_and_include_the_node_itself() throws Exception {
    assertThat(load(valid("dchat.node.join = \"http://a:1/, b:2,http://127.0.0.1:9000\"")).join())
        .hasToString("[http://a:1, http://b:2]");
    assertThat(load(valid("dchat.node.join = [\"https://a\"]")).join()).hasToString("[https://a]");
  }

  @Test
  void a_node_listed_in_peers_forms_the_cluster_and_any_other_joins_it() throws Exception {
    String common = "\ndchat.node { peers = \"node0=a:1,node1=b:1\", join = \"http://chat:9000\" }";
    NodeSettings founder =
        load("dchat { node.id = node0, raft { host = a, port = 1, insecure = yes } }" + common);
    assertThat(founder.founder()).isTrue();
    assertThat(founder.peers()).hasToString("[node1=b:1]");

    NodeSettings later =
        load("dchat { node.id = node2, raft { host = c, port = 1, insecure = yes } }" + common);
    assertThat(later.founder()).isFalse();
    assertThat(later.peers()).isEmpty();
    assertThat(later.join()).hasToString("[http://chat:9000]");

    assertThat(load("dchat.node.id = node0").founder()).isTrue();
  }

  @Test
  void a_node_that_listens_on_every_interface_sends_clients_to_the_name_its_peers_use()
      throws Exception {
    NodeSettings settings =
        load(
            valid(
                "dchat { http.host = 0.0.0.0, raft.host = chat-0.chat, raft.bind-host = 0.0.0.0,"
                    + " raft.insecure = yes }"));
    assertThat(settings.clientUrl()).isEqualTo("http://chat-0.chat:9000");
    assertThat(settings.raft()).hasToString("chat-0.chat:10000");
    assertThat(settings.raftBind()).hasToString("0.0.0.0:10000");
  }

  @Test
  void the_presence_port_follows_the_raft_port_unless_it_is_set() throws Exception {
    assertThat(load(valid("dchat.raft.port = 10007")).presence()).hasToString("127.0.0.1:11007");
    assertThat(load(valid("dchat.presence.port = 7")).presence()).hasToString("127.0.0.1:7");
  }

  @Test
  void an_observer_joins_a_cluster_and_forwards_commands() throws Exception {
    NodeSettings observer =
        load(valid("dchat.node { observer = yes, join = \"http://other:9000\" }"));
    assertThat(observer.clients().forward()).isTrue();
  }

  @Test
  void the_bind_address_can_differ_from_the_address_for_peers() throws Exception {
    NodeSettings settings =
        load(
            valid(
                "dchat.raft { host = nat.example, port = 31000, bind-host = 0.0.0.0, bind-port ="
                    + " 10000, insecure = yes }"));
    assertThat(settings.raft()).hasToString("nat.example:31000");
    assertThat(settings.raftBind()).hasToString("0.0.0.0:10000");
  }

  @Test
  void the_announced_address_must_be_numeric() throws Exception {
    assertThat(load(valid("")).announced()).isEmpty();
    assertThat(load(valid("dchat.raft.announce-ip = 10.0.0.7")).announced())
        .hasValue(InetAddress.getByName("10.0.0.7"));
    assertThatExceptionOfType(StartException.BadSettings.class)
        .isThrownBy(() -> load(valid("dchat.raft.announce-ip = chat-0")))
        .withMessageContaining("dchat.raft.announce-ip: 'chat-0'");
  }

  @Test
  void a_node_can_take_its_own_address_from_the_list_of_peers() throws Exception {
    String all =
        "dchat.node.peers = \"node0=h0:1, node1=h1:2\", dchat.raft.host = from-peers\n"
            + "dchat.raft.insecure = yes";
    NodeSettings settings = load(valid(all));
    assertThat(settings.raft()).hasToString("h0:1");
    assertThat(settings.raftBind()).hasToString("h0:1");
    assertThat(settings.peers()).hasToString("[node1=h1:2]");
    assertThat(settings.clientUrl()).isEqualTo("http://127.0.0.1:9000");
    assertThatThrownBy(
            () ->
                load(
                    "dchat.node.peers = \"node1=h1:2\", dchat.raft.host = from-peers\n"
                        + "dchat.node.id = node0"))
        .hasMessage("dchat.raft.host is from-peers, but dchat.node.peers has no node0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"host = 10.0.0.1", "host = chat-0", "bind-host = 0.0.0.0"})
  void the_raft_port_is_open_to_other_machines_only_with_tls_or_explicitly_insecure(String raft)
      throws Exception {
    assertThatExceptionOfType(StartException.BadSettings.class)
        .isThrownBy(() -> load(valid("dchat.raft { " + raft + " }")))
        .withMessageContaining("dchat.raft.tls")
        .withMessageContaining("dchat.raft.insecure = yes");
    load(valid("dchat.raft { " + raft + ", insecure = yes }"));
    load(
        valid(
            "dchat.raft { "
                + raft
                + ", tls { enabled = true, certificate = a, key = b, ca = c } }"));
    load(valid("dchat.raft { host = chat-0, bind-host = 127.0.0.1 }"));
  }

  @Test
  void the_client_url_loses_its_trailing_slash() throws Exception {
    assertThat(load(valid("dchat.http.client-url = \"https://chat.example/\"")).clientUrl())
        .isEqualTo("https://chat.example");
  }

  @Test
  void the_command_line_overrides_the_file() throws Exception {
    Path file = write("dchat { node.id = node0, http.port = 9000 }");
    NodeSettings settings =
        NodeSettings.from(
            NodeConfig.load(
                Optional.of(file), ConfigFactory.parseString("dchat.http.port = 9100")));
    assertThat(settings.http().port()).isEqualTo(9100);
  }

  @Test
  void a_file_can_refer_to_defaults_and_to_its_own_keys() throws Exception {
    NodeSettings settings =
        load("dchat { node.id = node0, node.cluster-name = ${dchat.node.id}-${dchat.raft.port} }");
    assertThat(settings.clusterName()).isEqualTo("node0-10000");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "dchat.http.port = 9100 | the node needs an id: use --id node0, or set dchat.node.id",
        "dchat.node.id = 'a b' | dchat.node.id: node id 'a b' must be 1 to 64 characters",
        "dchat.node.cluster-name = 'a b' | dchat.node.cluster-name: 'a b' must be 1 to 64",
        "dchat.node.peers = 'node1' | dchat.node.peers: 'node1' isn't host:port",
        "dchat.node.peers = 'node1=host' | dchat.node.peers: 'host' isn't host:port",
        "dchat.node.peers = 'n 1=host:1' | dchat.node.peers: node id 'n 1' must be",
        "dchat.node.peers = 'host:0' | dchat.node.peers: port 0 isn't between 1 and 65535",
        "dchat.node.peers = 'host:70000' | dchat.node.peers: port 70000 isn't between",
        "dchat.node.peers = 'n1=a:1,n1=b:2' | dchat.node.peers has the id n1 twice",
        "dchat.node.peers = 'n1=a:1,n2=a:1' | dchat.node.peers has a:1 twice",
        "dchat.node.peers = 'a:1,a:1' | dchat.node.peers has a:1 twice",
        "dchat.node.peers = 'n1=a:1,b:2' | contains some members with ids and some without",
        "dchat.node.peers = 'node0=b:1' | has this node, node0, at b:1, but it is at"
            + " 127.0.0.1:10000",
        "dchat.node.peers = 'n1=127.0.0.1:10000' | but that is the address of this node, node0",
        "dchat.node.log-format = xml | must be text or json",
        "dchat.node { drain-for = 18 s } | stop-within must be longer",
        "dchat.node.tls-reload-every = 0 | dchat.node.tls-reload-every must be positive",
        "dchat.node.join = '127.0.0.1:9000' | dchat.node.join contains only this node itself",
        "dchat.node.join = 'ftp://a:1' | 'ftp://a:1' isn't the URL of a node",
        "dchat.node.join = 'http://a:1/chat' | 'http://a:1/chat' isn't the URL of a node",
        "dchat.node.join = 'http://a b' | 'http://a b' isn't the URL of a node",
        "dchat.http.port = 0 | dchat.http.host and dchat.http.port: port 0 isn't between",
        "dchat.http.port = many | dchat.http.port has type STRING rather than NUMBER",
        "dchat.http.host = 'a b' | 'a b' isn't a host name or IP address",
        "dchat.node.peers = 'node1=chat_node_1:1' | 'chat_node_1' can't be a host name, because it"
            + " contains '_'",
        "dchat.node.peers = 'node1=::1:10000' | '::1:10000' isn't host:port",
        "dchat.node.peers = 'node1=[::x]:1' | '[::x]' isn't a host name or IP address",
        "dchat.raft.port = 9000 | dchat.http.port and dchat.raft.port are both 9000",
        "dchat { raft { port = 9000, host = chat-0 }, http.host = 0.0.0.0 } | are both 9000",
        "dchat.raft.host = 0.0.0.0 | isn't an address that peers can reach",
        "dchat.http.client-url = 'ftp://x' | 'ftp://x' isn't an http or https URL",
        "dchat.http.client-url = 'x y' | 'x y' isn't a URL",
        "dchat.node.log-level = loud | 'loud' must be error, warn, info, debug or trace",
        "dchat.raft.hearbeat-interval = 1s | no key dchat.raft.hearbeat-interval; the closest is"
            + " dchat.raft.heartbeat-interval",
        "dchat.node.idd = node1 | no key dchat.node.idd; the closest is dchat.node.id",
        "dhcat.node.id = node1 | there is no key dhcat; the closest is dchat",
        "dchat.raft.election-timeout.min = 60ms | dchat.raft.election-timeout.min must be at least"
            + " twice heartbeat-interval",
        "dchat.raft.election-timeout.max = soon | No number in duration value",
        "dchat.http.propose-timeout = 6 | dchat.http.propose-timeout = 6 means 6 milliseconds;"
            + " write the unit, as in 6 s",
        "dchat.http.idle-timeout = '60' | write the unit, as in 60 s",
        "dchat.node.drain-for = 5 | write the unit, as in 5 s",
        "dchat.accounts.session-idle = 30 | write the unit, as in 30 days",
        "dchat.http.max-request-size = 64 | means 64 bytes; write the unit, as in 64 KiB",
        "dchat.raft.election-timeout = 1s | must be a group of keys { ... }: max, min",
        "dchat.raft = 5 | dchat.raft must be a group of keys { ... }",
        "dchat.presence.port = 9000 | dchat.presence.port is 9000, but dchat.http.port already"
            + " uses",
        "dchat.node.observer = yes | --observer needs --join",
        "dchat.node.id = ${nowhere} | nowhere",
        "dchat { node { | expecting",
      })
  void an_invalid_configuration_is_refused_with_one_line(String text, String line)
      throws Exception {
    String given = text.replace('\'', '"');
    String config = text.startsWith("dchat.http.port = 9100") ? given : valid(given);
    assertThatExceptionOfType(StartException.BadSettings.class)
        .isThrownBy(() -> load(config))
        .withMessageContaining(line)
        .satisfies(e -> assertThat(e.getMessage()).doesNotContain("\n"));
  }

  @Test
  void milliseconds_and_bytes_need_no_unit() throws Exception {
    NodeSettings settings =
        load(
            valid(
                "dchat { http { propose-timeout = 7000, max-request-size = 131072 },"
                    + " node.drain-for = 0, raft.heartbeat-interval = 50 }"));
    assertThat(settings.clients().proposeTimeout()).isEqualTo(Duration.ofSeconds(7));
    assertThat(settings.consensus().heartbeatInterval()).isEqualTo(Duration.ofMillis(50));
  }

  @Test
  void an_unknown_key_is_named_with_its_file_and_line() throws Exception {
    Path file = write("dchat {\n  node.id = node0\n  http.prot = 9000\n}");
    assertThatExceptionOfType(StartException.BadSettings.class)
        .isThrownBy(() -> NodeConfig.load(Optional.of(file), ConfigFactory.empty()))
        .withMessageContaining(file.getFileName() + ": 3: there is no key dchat.http.prot")
        .withMessageEndingWith("the closest is dchat.http.port");
  }

  @Test
  void an_included_file_is_found_beside_its_own_and_refused_if_it_is_missing() throws Exception {
    for (String include :
        List.of(
            "\"shared.conf\"", "required(\"shared.conf\")", "file(\"" + temp + "/shared.conf\")")) {
      Path file = write("include " + include + "\ndchat.node.id = node0");
      assertThatExceptionOfType(StartException.BadSettings.class)
          .isThrownBy(() -> NodeConfig.load(Optional.of(file), ConfigFactory.empty()))
          .withMessageMatching(".*node.conf includes [^ ]*shared.conf, which can't be read. .*");
      Path shared = Files.writeString(temp.resolve("shared.conf"), "dchat.node.peers = \"a:1\"");
      Path relative = Path.of("").toAbsolutePath().relativize(file);
      assertThat(
              NodeSettings.from(NodeConfig.load(Optional.of(relative), ConfigFactory.empty()))
                  .peers())
          .hasToString("[a:1]");
      Files.delete(shared);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"windows-1252", "UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "UTF-16BE"})
  void a_file_that_is_not_utf_8_is_refused_by_name(String encoding) throws Exception {
    Path other = temp.resolve("other.conf");
    String text = encoding.startsWith("UTF-16") ? "/srv/office" : "/srv/Büro";
    Files.write(other, "dchat.node.data = \"%s\"".formatted(text).getBytes(encoding));
    Files.writeString(temp.resolve("between.conf"), "include \"other.conf\"");

    assertIsNotUtf8(other, other);
    for (String include :
        List.of(
            "\"other.conf\"",
            "\"other\"",
            "\"between.conf\"",
            "required(\"other.conf\")",
            "\"" + other + "\"",
            "file(\"" + other + "\")",
            "file(\"" + temp + "/other\")")) {
      assertIsNotUtf8(write("include " + include), other);
    }
  }

  private static void assertIsNotUtf8(Path loaded, Path named) {
    assertThatExceptionOfType(StartException.BadSettings.class)
        .isThrownBy(() -> NodeConfig.load(Optional.of(loaded), ConfigFactory.empty()))
        .withMessage(named + " isn't UTF-8 text. Save it as UTF-8.");
  }

  @Test
  void files_in_utf_8_may_begin_with_a_byte_order_mark() throws Exception {
    Files.writeString(temp.resolve("other.conf"), "\uFEFFdchat.node.data = \"/srv/Büro\"");
    Path file = write("\uFEFFinclude \"other.conf\"");
    assertThat(
            NodeConfig.load(Optional.of(file), ConfigFactory.empty()).getString("dchat.node.data"))
        .isEqualTo("/srv/Büro");
  }

  @Test
  void addresses_can_be_written_in_capitals_and_be_ipv6() throws Exception {
    assertThat(load(valid("dchat.node.join = \"HTTP://10.0.0.1:9000\"")).join())
        .hasToString("[http://10.0.0.1:9000]");
    assertThat(load(valid("dchat.http.client-url = \"HTTPS://chat.example\"")).clientUrl())
        .isEqualTo("https://chat.example");
    NodeSettings settings =
        load(
            valid(
                "dchat { http.host = \"::1\", raft.host = \"[::1]\","
                    + " node.peers = \"node1=[FD00::1]:10000\", raft.bind-host = \"::1\" }"));
    assertThat(settings.clientUrl()).isEqualTo("http://[::1]:9000");
    assertThat(settings.raft()).hasToString("[::1]:10000");
    assertThat(settings.peers()).hasToString("[node1=[fd00::1]:10000]");
  }

  @Test
  void a_tilde_means_the_home_folder() throws Exception {
    assertThat(load(valid("dchat.node.data = \"~/dchat\"")).data())
        .isEqualTo(new DataPlace.Folder(Path.of(System.getProperty("user.home"), "dchat")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"'/srv/chat'", "“/srv/chat”", "‘/srv/chat’", "„/srv/chat“", "~", "~ann/c"})
  void a_data_folder_in_quotes_or_with_another_tilde_is_refused(String path) {
    assertThatExceptionOfType(StartException.BadSettings.class)
        .isThrownBy(() -> load(valid("dchat.node.data = " + path)))
        .withMessageContaining("straight double quotes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"$HOME/dchat", "${HOME}/dchat", "/home/$USER/dchat"})
  void a_data_folder_with_a_variable_of_the_shell_is_refused(String path) {
    assertThatExceptionOfType(StartException.BadSettings.class)
        .isThrownBy(() -> load(valid("dchat.node.data = \"" + path + "\"")))
        .withMessageContaining("Write the full path");
  }

  @Test
  void a_folder_with_a_quote_opens_if_it_is_in_use() throws Exception {
    Path folder = Files.createDirectory(temp.resolve("chat'"));
    String setting = "dchat.node.data = \"" + folder + "\"";
    assertThatExceptionOfType(StartException.BadSettings.class)
        .isThrownBy(() -> load(valid(setting)));
    Files.createFile(folder.resolve("journal.db"));
    assertThat(load(valid(setting)).data()).isEqualTo(new DataPlace.Folder(folder));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/var/run/postgresql", "@abstract", "postgres://db/chat"})
  void a_socket_or_url_as_the_database_host_is_refused(String host) {
    String settings = "dchat.storage { kind = postgres, postgres.host = \"" + host + "\" }";
    assertThatExceptionOfType(StartException.BadSettings.class)
        .isThrownBy(() -> load(valid(settings)))
        .withMessageContaining("Unix sockets and URLs");
  }

  @Test
  void a_missing_file_is_refused() {
    Path file = temp.resolve("none.conf");
    assertThatExceptionOfType(StartException.BadSettings.class)
        .isThrownBy(() -> NodeConfig.load(Optional.of(file), ConfigFactory.empty()))
        .withMessage("can't read configuration file " + file);
  }

  @ParameterizedTest
  @ValueSource(strings = {"local", "local-five", "tls", "balanced"})
  void each_shipped_configuration_describes_a_whole_cluster(String folder) throws Exception {
    Path conf = Path.of("..", "conf", folder);
    int nodes = folder.equals("local-five") ? 5 : 3;
    for (int i = 0; i < nodes; i++) {
      NodeSettings settings =
          NodeSettings.from(
              NodeConfig.load(
                  Optional.of(conf.resolve("node" + i + ".conf")), ConfigFactory.empty()));
      assertThat(settings.id()).isEqualTo(new NodeId("node" + i));
      assertThat(settings.http()).hasToString("127.0.0.1:900" + i);
      assertThat(settings.raft()).hasToString("127.0.0.1:1000" + i);
      assertThat(settings.peers()).hasSize(nodes - 1).allMatch(peer -> peer.id().isPresent());
      assertThat(settings.clusterName()).isEqualTo(folder);
    }
  }

  @Test
  void the_shared_file_for_several_hosts_gives_each_node_its_own_address() {
    for (int i = 0; i < 3; i++) {
      NodeSettings settings =
          NodeSettings.from(
              NodeConfig.load(
                  Optional.of(Path.of("..", "conf", "multi-host", "cluster.conf")),
                  ConfigFactory.parseString("dchat.node.id = node" + i)));
      assertThat(settings.raft()).hasToString("10.0.0.1" + i + ":10000");
      assertThat(settings.raftBind()).hasToString("0.0.0.0:10000");
      assertThat(settings.clientUrl()).isEqualTo("https://10.0.0.1" + i + ":9000");
      assertThat(settings.peerTls().orElseThrow().key()).hasFileName("node" + i + "-key.pem");
      assertThat(settings.peers()).hasSize(2);
    }
  }

  @Test
  void the_shared_file_for_postgresql_gives_each_node_its_own_database() {
    for (int i = 0; i < 3; i++) {
      NodeSettings settings =
          NodeSettings.from(
              NodeConfig.load(
                  Optional.of(Path.of("..", "conf", "postgres.conf")),
                  ConfigFactory.parseString("dchat.node.id = node" + i)));
      assertThat(settings.raft()).hasToString("127.0.0.1:1000" + i);
      assertThat(settings.data())
          .hasToString("PostgreSQL database dchat_node" + i + " at 127.0.0.1:5432");
    }
  }

  @Test
  void the_postgresql_password_can_be_in_a_file_and_is_never_printed() throws Exception {
    Path password = Files.writeString(temp.resolve("password"), "from a file\n");
    DataPlace place =
        load(valid("dchat.storage.kind = postgres\n" + postgres("password-file", password))).data();
    assertThat(place)
        .isEqualTo(
            new DataPlace.Postgres(
                new PostgresSettings(
                    "127.0.0.1",
                    5432,
                    "dchat_node0",
                    "dchat",
                    Optional.of("from a file"),
                    Optional.empty())));
    assertThat(place.toString()).doesNotContain("from a file");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "dchat.storage.kind = mysql | dchat.storage.kind: 'mysql' must be sqlite or postgres",
        "dchat { storage.kind = postgres, node.data = x } | dchat.node.data is set",
        "dchat.storage { kind = postgres, postgres.port = 0 } | port: 0 isn't 1 to 65535",
        "dchat.storage { kind = postgres, postgres.user = \"\" } | postgres.user is empty",
        "dchat.storage { kind = postgres, postgres.ca = none.pem } | ca: can't read none.pem",
        "dchat.storage { kind = postgres, postgres.password-file = none } | can't read none",
        "dchat.storage { kind = postgres, postgres { password = a, password-file = b } } | set one",
      })
  void invalid_storage_settings_are_refused_with_one_line(String text, String why) {
    assertThatExceptionOfType(StartException.BadSettings.class)
        .isThrownBy(() -> load(valid(text)))
        .satisfies(e -> assertThat(e.getMessage()).contains(why).doesNotContain("\n"));
  }

  private static String postgres(String key, Path value) {
    return "dchat.storage.postgres.%s = \"%s\"".formatted(key, value);
  }

  private static String valid(String more) {
    return "dchat.node.id = node0\n" + more;
  }

  private NodeSettings load(String text) throws IOException {
    return NodeSettings.from(NodeConfig.load(Optional.of(write(text)), ConfigFactory.empty()));
  }

  private Path write(String text) throws IOException {
    return Files.writeString(temp.resolve("node.conf"), text);
  }
}
