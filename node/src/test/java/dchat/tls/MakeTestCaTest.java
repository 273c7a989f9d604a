package dchat.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a node accepts the certificates of the script {@code make-test-ca}. */
@Tag("gate")
class MakeTestCaTest {
  private static final Path SCRIPT = Path.of("..", "conf", "tls", "make-test-ca");

  @TempDir Path folder;

  @Test
  void a_node_accepts_its_certificates_and_a_second_run_keeps_the_ca() throws Exception {
    OpenSsl.require();
    make("node0=10.1.2.3,chat.example.org", "node1");
    load("node0", "10.1.2.3");
    load("node0", "chat.example.org");
    load("node1", "127.0.0.1");
    byte[] before = Files.readAllBytes(folder.resolve("node1.pem"));
    byte[] authority = Files.readAllBytes(folder.resolve("ca.pem"));
    make("node1");
    load("node1", "localhost");
    assertThat(Files.readAllBytes(folder.resolve("node1.pem"))).isNotEqualTo(before);
    assertThat(Files.readAllBytes(folder.resolve("ca.pem"))).isEqualTo(authority);
    OpenSsl.verifyStrictly(folder, folder.resolve("ca.pem"), folder.resolve("node0.pem"));
  }

  private void load(String name, String host) {
    TlsFiles files =
        new TlsFiles(
            folder.resolve(name + ".pem"),
            folder.resolve(name + "-key.pem"),
            Optional.of(folder.resolve("ca.pem")));
    Credentials.load(files, Credentials.Use.PEERS, host, InstantSource.system());
  }

  private void make(String... names) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(SCRIPT.toString(), folder.toString()));
    command.addAll(List.of(names));
    OpenSsl.run(folder, command.toArray(String[]::new));
  }
}
