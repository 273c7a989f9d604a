package dchat.client.browser;

import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Sends requests to one server, and repeats them while it is starting or busy. Unlike the cluster's
 * client, it never asks another node instead.
 */
final class JsonClient implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration ATTEMPT = Duration.ofSeconds(30);

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /**
   * @param token of a session; empty for a guest
   */
  JsonNode get(URI url, String token) {
    return parsed(answer(request(url, token).build()));
  }

  /**
   * @param token of a session; empty for a guest
   * @param body maps and lists, which are sent as JSON
   */
  JsonNode send(String method, URI url, String token, Object body) {
    return parsed(answer(json(method, url, token, body)));
  }

  /** Returns nothing if the server refuses the request. */
  Optional<JsonNode> sendIfAllowed(String method, URI url, String token, Object body) {
    HttpResponse<String> answer = response(json(method, url, token, body));
    return answer.statusCode() < 300 ? Optional.of(parsed(answer.body())) : Optional.empty();
  }

  private static HttpRequest json(String method, URI url, String token, Object body) {
    return request(url, token)
        .header("Content-Type", "application/json")
        .header("Idempotency-Key", UUID.randomUUID().toString())
        .header("Prefer", "forward")
        .method(method, BodyPublishers.ofString(JSON.valueToTree(body).toString()))
        .build();
  }

  void put(URI url, String token, byte[] content) {
    answer(
        request(url, token)
            .header("Prefer", "forward")
            .PUT(BodyPublishers.ofByteArray(content))
            .build());
  }

  /** Posts a plain text, as a script does to a webhook. */
  void post(URI url, String text) {
    answer(request(url, "").POST(BodyPublishers.ofString(text)).build());
  }

  String text(URI url) {
    return answer(request(url, "").build());
  }

  private static HttpRequest.Builder request(URI url, String token) {
    HttpRequest.Builder request = HttpRequest.newBuilder(url).timeout(ATTEMPT);
    return token.isEmpty() ? request : request.header("Authorization", "Bearer " + token);
  }

  private HttpResponse<String> response(HttpRequest request) {
    var last = new AtomicReference<HttpResponse<String>>();
    eventually(DemoInBrowser.TIMEOUT, () -> last.set(attempt(request)));
    return last.get();
  }

  private String answer(HttpRequest request) {
    HttpResponse<String> answer = response(request);
    assertThat(answer.statusCode()).as("%s: %s", request, answer.body()).isBetween(200, 299);
    return answer.body();
  }

  private HttpResponse<String> attempt(HttpRequest request) throws InterruptedException {
    try {
      HttpResponse<String> answer = http.send(request, BodyHandlers.ofString());
      assertThat(answer.statusCode())
          .as("%s: %s", request, answer.body())
          .isLessThan(500)
          .isNotEqualTo(429);
      return answer;
    } catch (IOException e) {
      throw new AssertionError(request + " got no answer", e);
    }
  }

  private static JsonNode parsed(String body) {
    try {
      return JSON.readTree(body);
    } catch (JsonProcessingException e) {
      throw new AssertionError(body, e);
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
