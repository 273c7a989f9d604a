package dchat.process.overload;

import java.nio.charset.StandardCharsets;

/**
 * An HTTP request. Many requests can share one body.
 *
 * @param line the method and the path
 * @param headers further headers, each with its line end
 */
record Request(String line, String headers, byte[] body) {
  /**
   * @param token empty for a guest
   */
  static Request of(String token, String line) {
    String headers = token.isEmpty() ? "" : "Authorization: Bearer " + token + "\r\n";
    return new Request(line, headers, new byte[0]);
  }

  Request withHeader(String name, String value) {
    return new Request(line, headers + name + ": " + value + "\r\n", body);
  }

  Request withBody(byte[] bytes) {
    return new Request(line, headers, bytes);
  }

  Request withJson(String json) {
    return withHeader("Content-Type", "application/json")
        .withBody(json.getBytes(StandardCharsets.UTF_8));
  }

  byte[] head() {
    String length = line.startsWith("GET") ? "" : "Content-Length: " + body.length + "\r\n";
    return (line + " HTTP/1.1\r\nHost: 127.0.0.1\r\n" + length + headers + "\r\n")
        .getBytes(StandardCharsets.UTF_8);
  }
}
