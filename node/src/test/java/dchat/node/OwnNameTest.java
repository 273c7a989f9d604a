package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.net.Subnet;
import dchat.node.config.NodeConfig;
import dchat.node.config.NodeSettings;
import dchat.service.NodeName;
import dchat.tls.CertificateAuthority;
import dchat.tls.Credentials;
import dchat.tls.TlsFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a node has a public name, and what it says if it has none. */
@Tag("gate")
class OwnNameTest {
  private static final String COMMON = "chat.example.org";
  private static final String OWN = "n1.chat.example.org";

  private final Map<String, String> dns =
      new HashMap<>(Map.of(COMMON, "192.0.2.1", OWN, "192.0.2.1"));
  @TempDir private Path folder;

  @Test
  void the_default_name_needs_a_record_and_the_certificate_of_the_common_name() throws Exception {
    assertThat(look(name("", COMMON, OWN)).url()).isEqualTo("https://n1.chat.example.org");

    NodeName uncovered = look(name("", COMMON));
    assertThat(uncovered.url()).isEmpty();
    assertThat(uncovered.origins()).containsExactly("https://chat.example.org");
    assertThat(uncovered.problem()).isEqualTo("its certificate doesn't include " + OWN);

    dns.remove(OWN);
    NodeName unknown = look(name("", COMMON, "*." + COMMON));
    assertThat(unknown.url()).isEmpty();
    assertThat(unknown.problem()).isEqualTo(OWN + " has no DNS record");
  }

  @Test
  void clients_keep_the_name_while_dns_is_away() throws Exception {
    OwnName name = name("", COMMON, OWN);
    assertThat(name.get().origins()).as("before any lookup").contains("https://" + OWN);
    look(name);
    dns.clear();

    assertThat(look(name).url()).isEqualTo("https://" + OWN);
  }

  @Test
  void a_chosen_name_replaces_the_default() throws Exception {
    dns.put("berlin.example.org", "192.0.2.1");
    OwnName name = name("node-host = \"Berlin.example.org:8443\"", COMMON, OWN, "*.example.org");

    assertThat(look(name).url()).isEqualTo("https://berlin.example.org:8443");
  }

  @Test
  void behind_a_proxy_a_node_has_neither_a_name_nor_a_problem() throws Exception {
    for (OwnName name :
        List.of(
            name("", "10.0.0.1"),
            name("trusted-proxies = [\"10.0.0.9\"]", COMMON, OWN),
            name("node-host = off", COMMON, OWN))) {
      NodeName report = look(name);
      assertThat(report.url() + report.problem()).isEmpty();
      assertThat(report.commonAddresses()).isEmpty();
    }
  }

  private static NodeName look(OwnName name) {
    name.look();
    return name.get();
  }

  private OwnName name(String setting, String... certified) throws Exception {
    var issued =
        CertificateAuthority.of("test", CertificateAuthority.newSecret())
            .issue("n1", List.of(certified));
    Path file = Files.writeString(folder.resolve("both.pem"), issued.key() + issued.certificate());
    var files = new TlsFiles(file, file, Optional.empty());
    Credentials keys =
        Credentials.load(files, Credentials.Use.CLIENTS, certified[0], InstantSource.system());
    String config = "dchat.node.id = N1, dchat.http { public-host = %s\n %s }";
    NodeSettings settings =
        NodeSettings.from(
            NodeConfig.load(
                Optional.empty(), ConfigFactory.parseString(config.formatted(COMMON, setting))));
    return new OwnName(
        settings,
        Optional.of(keys),
        Optional.empty(),
        host -> Optional.ofNullable(dns.get(host)).flatMap(Subnet::address).stream().toList());
  }
}
