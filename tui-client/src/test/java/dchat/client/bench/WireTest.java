package dchat.client.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.client.api.Trust;
import dchat.client.fake.TlsServer;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WireTest {
  @TempDir private Path folder;

  @Tag("gate")
  @Test
  void it_reads_records_that_arrive_in_parts_and_only_from_the_right_host() throws Exception {
    String body = Messages.text(300_000, 0);
    try (TlsServer server = new TlsServer(folder, body)) {
      var trust = Optional.of(Trust.in(server.certificate()));
      Target target = Target.of(server.at("127.0.0.1"), trust);
      assertThat(read(target)).endsWith("\r\n\r\n" + body);
      assertThat(read(target)).as("in a resumed session").endsWith("\r\n\r\n" + body);
      Target stranger = new Target(server.at("localhost"), target.address(), "x", target.tls());
      assertThatThrownBy(() -> read(stranger)).isInstanceOf(SSLHandshakeException.class);
    }
  }

  private static String read(Target target) throws IOException {
    var text = new StringBuilder();
    try (SocketChannel channel = SocketChannel.open(target.address())) {
      var wire = new Wire(channel, target, 1);
      ByteBuffer buffer = ByteBuffer.allocate(Wire.MIN_BUFFER_BYTES);
      wire.send("GET / HTTP/1.0\r\n\r\n", buffer);
      while (true) {
        text.append(wire.read(buffer));
      }
    } catch (EOFException e) {
      return text.toString();
    }
  }
}
