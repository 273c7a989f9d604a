package dchat.client.virtual;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** The disposable connection with which the client probes {@code /ready}. */
public final class ProbeSocket extends Socket {
  private int status;

  @Override
  public void connect(SocketAddress address, int millis) throws IOException {
    Duration timeout = Duration.ofMillis(millis);
    var http =
        new VirtualHttp(
            JdkStubs.CLUSTER.get(), ProxySelector.of((InetSocketAddress) address), timeout);
    var request = HttpRequest.newBuilder(URI.create("http://probe.test/ready")).timeout(timeout);
    try {
      status = http.send(request.build(), BodyHandlers.discarding()).statusCode();
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  @Override
  public void setSoTimeout(int millis) {}

  @Override
  public void setTcpNoDelay(boolean on) {}

  @Override
  public OutputStream getOutputStream() {
    return OutputStream.nullOutputStream();
  }

  @Override
  public InputStream getInputStream() {
    String head = "HTTP/1.1 " + status + "\r\nX-DChat-Node: node\r\n\r\n";
    return new ByteArrayInputStream(head.getBytes(StandardCharsets.US_ASCII));
  }
}
