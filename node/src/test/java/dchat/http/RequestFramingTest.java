package dchat.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.stream.javadsl.Tcp;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@link RequestFramer} and Pekko's parser agree on each request, and refuse the same ones. */
class RequestFramingTest extends HttpTest {
  private static final String START = "POST /a HTTP/1.1\r\nHost: a\r\n";
  private static final String CHUNKED = START + "Transfer-Encoding: chunked\r\n\r\n";
  private static final String LAST = "GET /last HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";

  private final ServerSettings settings = HttpListener.settings(KIT.system());
  private Tcp.ServerBinding binding;

  @BeforeEach
  void listen() throws Exception {
    binding =
        new HttpListener(
                KIT.system(),
                settings,
                System::nanoTime,
                Optional.empty(),
                HttpListenerTest.wideGate(),
                RequestFramingTest::echo)
            .bind("127.0.0.1", 0)
            .toCompletableFuture()
            .get(30, TimeUnit.SECONDS);
  }

  @AfterEach
  void unbind() {
    binding.unbind();
  }

  private static CompletionStage<HttpResponse> echo(HttpRequest request) {
    String note = request.getHeader("X-Note").map(HttpHeader::value).orElse("");
    return request
        .entity()
        .toStrict(30_000, KIT.system())
        .thenApply(body -> body.getData().decodeString(ISO_8859_1))
        .thenApply(body -> "<%s %s %d>".formatted(request.getUri().path(), note, body.hashCode()))
        .exceptionally(failure -> "<broken>")
        .thenApply(text -> HttpResponse.create().withEntity(text));
  }

  /** Returns all that the server sends until it closes the connection. */
  private String exchange(String requests) throws IOException {
    try (var socket = new Socket("127.0.0.1", binding.localAddress().getPort())) {
      socket.setSoTimeout(30_000);
      Thread.startVirtualThread(() -> write(socket, requests));
      return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }
  }

  private static void write(Socket socket, String text) {
    try {
      socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    } catch (IOException e) {
      // The server has refused the beginning.
    }
  }

  private static List<String> echoes(String responses) {
    return Pattern.compile("<.*?>").matcher(responses).results().map(r -> r.group()).toList();
  }

  @Test
  void valid_requests_arrive_whole_wherever_the_network_splits_them() throws IOException {
    var random = new Random(1);
    var framer = new RequestFramer(settings.getParserSettings());
    var sent = new StringBuilder();
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      String body = ("\r\n0\r\n\r\n" + LAST + "\u00e9").repeat(random.nextInt(4));
      String end = random.nextBoolean() ? "\r\n" : "\n";
      sent.append("PUT /%d HTTP/1.1%sHost: a%sX-Note: n%d%s".formatted(i, end, end, i, end))
          .append(random.nextBoolean() ? "User-Agent: caf\u00e9" + end : "")
          .append(random.nextBoolean() ? withLength(body, end) : chunked(body, end, random))
          .append(random.nextInt(4) == 0 ? "\r\n" : "");
      expected.add("</%d n%d %d>".formatted(i, i, body.hashCode()));
    }
    var framed = new StringBuilder();
    for (int at = 0, next; at < sent.length(); at = next) {
      next = Math.min(sent.length(), at + 1 + random.nextInt(random.nextBoolean() ? 3 : 500));
      framer
          .add(ByteString.fromString(sent.substring(at, next), ISO_8859_1))
          .map(piece -> piece.decodeString(ISO_8859_1))
          .forEach(
              piece -> {
                assertThat(piece.lastIndexOf("PUT /")).as("the start of a request").isLessThan(1);
                framed.append(piece);
              });
    }
    expected.add("</last  0>");
    assertThat(echoes(exchange(framed + LAST))).isEqualTo(expected);
    assertThat(echoes(exchange(sent + LAST))).isEqualTo(expected);
  }

  private static String withLength(String body, String end) {
    return "content-LENGTH:  " + body.length() + " " + end + end + body;
  }

  private static String chunked(String body, String end, Random random) {
    var text = new StringBuilder("Transfer-Encoding: chunked" + end + end);
    for (int at = 0, size; at < body.length(); at += size) {
      size = 1 + random.nextInt(body.length() - at);
      text.append("%02X%s\r\n".formatted(size, random.nextBoolean() ? "" : " ;a=b"))
          .append(body, at, at + size)
          .append("\r\n");
    }
    return text + "0\r\n" + (random.nextBoolean() ? "" : "Digest: a\r\n") + "\r\n";
  }

  @Test
  void pipelined_requests_are_all_answered() throws IOException {
    assertThat(echoes(exchange((START + "\r\n").repeat(3_000) + LAST))).hasSize(3_001);
  }

  @Test
  void a_chunk_may_be_as_large_as_the_body() throws IOException {
    String body = "x".repeat(2 << 20);
    assertThat(echoes(exchange(CHUNKED + "200000\r\n" + body + "\r\n0\r\n\r\n" + LAST)))
        .containsExactly("</a  " + body.hashCode() + ">", "</last  0>");
  }

  static Stream<Named<String>> tooLarge() {
    return Stream.of(
        Named.of("an unfinished head", ("X-Long: " + "a".repeat(4_000) + "\r\n").repeat(9)),
        Named.of("one long list", "Connection: " + "a,".repeat(32) + "b\r\n\r\n"),
        Named.of("many lists", "Connection: a\r\n".repeat(33) + "\r\n"),
        Named.of("many charsets", "Content-Type: a/b" + ";charset=x".repeat(32) + "\r\n\r\n"));
  }

  @ParameterizedTest
  @MethodSource("tooLarge")
  void large_headers_are_refused_after_the_earlier_request_is_answered(String headers)
      throws IOException {
    assertThat(exchange(START + "\r\n" + START + headers))
        .containsSubsequence("</a  0>", "HTTP/1.1 431 ", "32768 bytes in all");
  }

  static Stream<Named<String>> malformed() {
    return Stream.of(
        Named.of("a TLS handshake", "\26\3\1"),
        Named.of("a folded line", START + "Connection: a\r\n ,b\r\n\r\n"),
        Named.of("a length with a gap", START + "Content-Length: 1 0\r\n\r\n"),
        Named.of("two lengths", START + "Content-Length: 1\r\nContent-Length: 2\r\n\r\n"),
        Named.of(
            "a length and chunks", CHUNKED.replace("\r\n\r\n", "\r\nContent-Length: 1\r\n\r\n")),
        Named.of("an unknown encoding", START + "Transfer-Encoding: gzip\r\n\r\n"));
  }

  @ParameterizedTest
  @MethodSource("malformed")
  void a_malformed_head_ends_the_connection(String request) throws IOException {
    String responses = exchange(request + LAST);
    assertThat(responses).startsWith("HTTP/1.1 400 ").contains("\"code\":\"bad-request\"");
    assertThat(echoes(responses)).isEmpty();
  }

  static Stream<Named<String>> brokenChunks() {
    return Stream.of(
        Named.of("an endless size", "0".repeat(70_000)),
        Named.of("an endless trailer", "0\r\nA: " + "a".repeat(70_000)),
        Named.of("no size", "x\r\n" + LAST),
        Named.of("a size with a gap", "0 1\r\na\r\n0\r\n\r\n" + LAST),
        Named.of("LF after a size", "1\na\r\n0\r\n\r\n" + LAST),
        Named.of("LF after an extension", "1;x\na\r\n0\r\n\r\n" + LAST),
        Named.of("LF after data that ends in CR", "1\r\n\r\n0\r\n\r\n" + LAST),
        Named.of("LF after a trailer", "0\r\nA: b\n\r\n" + LAST),
        Named.of("LF at the end", "0\r\n\n" + LAST),
        Named.of("a bare CR", "1\r\r\na\r\n0\r\n\r\n" + LAST),
        Named.of("a space after the data", "1\r\na \r\n0\r\n\r\n" + LAST),
        Named.of("too much data", "1\r\nab\r\n0\r\n\r\n" + LAST));
  }

  @ParameterizedTest
  @MethodSource("brokenChunks")
  void a_broken_chunk_is_not_taken_for_the_end_of_the_body(String chunks) throws IOException {
    assertThat(echoes(exchange(CHUNKED + "1\r\na\r\n" + chunks))).containsExactly("<broken>");
  }
}
