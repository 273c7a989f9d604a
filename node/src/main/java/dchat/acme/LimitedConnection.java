package dchat.acme;

import dchat.service.OutboundProxy;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodySubscribers;
import java.util.function.Consumer;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.HttpConnector;

/** Sends acme4j's requests. Its own connection would read and unpack an answer of any size. */
final class LimitedConnection extends DefaultConnection {
  /** A chain of certificates has about 5 KiB. */
  private static final int MAX_ANSWER_BYTES = 128 << 10;

  private final OutboundProxy proxy;

  LimitedConnection(HttpConnector connector, OutboundProxy proxy) {
    super(connector);
    this.proxy = proxy;
  }

  @Override
  protected void sendRequest(Session session, URL url, Consumer<HttpRequest.Builder> content)
      throws IOException {
    HttpRequest.Builder request = httpConnector.createRequestBuilder(url);
    content.accept(proxy.authorize(request, URI.create(url.toString())));
    try {
      lastResponse =
          httpClient.send(
              request.header("Accept-Encoding", "identity").build(),
              head ->
                  BodySubscribers.mapping(
                      BodySubscribers.ofInputStream(), BufferedInputStream::new));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
    InputStream body = lastResponse.body();
    body.mark(MAX_ANSWER_BYTES + 1);
    if (lastResponse
            .headers()
            .firstValue("Content-Encoding")
            .filter("gzip"::equalsIgnoreCase)
            .isPresent()
        || body.readNBytes(MAX_ANSWER_BYTES + 1).length > MAX_ANSWER_BYTES) {
      body.close();
      throw new IOException("its answer is compressed, or longer than 128 KiB");
    }
    body.reset();
  }
}
