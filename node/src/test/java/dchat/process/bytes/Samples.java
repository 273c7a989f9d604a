package dchat.process.bytes;

import java.util.List;

/** Valid messages and their parts, with the marks of {@link Stretched}. */
final class Samples {
  /**
   * @param start a request line or a status line
   * @param type of the body; empty if there is none
   */
  record Message(String start, String type, String body) {}

  private static final String JSON = "application/json";
  private static final String URL = "http://example.org/a/..«/»b?«c=d&»e";

  /** Two combining marks in UTF-8, in an order that normalizing has to change. */
  private static final String MARKS = "«\u00cc\u0081\u00cc\u0096»";

  private static final String ACCOUNT =
      """
      {"name":"eve","password":"correct horse%s","invitation":"a«-»b","displayName":"e%s« »ve"}\
      """
          .formatted(MARKS, MARKS);

  private static final String SESSION =
      """
      {"name":"ann","password":"«a»%s","code":"1%s","device":"«a»"}\
      """
          .formatted(MARKS, MARKS);

  private static final String SLACK =
      """
      {"text":"«*a* <http://a.b|c> @ann »",«"k§":1,»"blocks":[«{"type":"divider"},»\
      {"type":"rich_text","elements":[‹{"type":"rich_text_list","elements":[›\
      «{"type":"text","text":"a"},»{}‹]}›]}],\
      "attachments":[«{"color":"good","fields":[{"title":"a","value":"b"}]},»{}]}\
      """;

  private static final String ALERTS =
      """
      {"status":"firing","groupKey":"g","alerts":[«{},»«{"labels":{"instance":"i§"}},»\
      {"status":"firing","labels":{«"l§":"v",»"alertname":"Down"},\
      "annotations":{«"a§":"v",»"summary":"«no answer »"}}]}\
      """;

  private static final String PARTS =
      """
      «--b\r\nContent-Disposition: form-data; name=a\r\n\r\nx\r\n»\
      --b\r\nContent-Disposition: form-data«; a§=b»; name="text"\r\n\
      Content-Type: text/plain«; charset=x§»; charset=utf-8\r\n\
      «Content-Location: http://a/./b\r\n»\r\n«hello\r\n»--b--\r\n\
      """;

  /** {@code HOOK} stands for the path of a webhook. */
  static final List<Message> REQUESTS =
      List.of(
          get("/live"),
          get("/"),
          get("/metrics"),
          get("/web/«a/»./app.js"),
          get("/messages?«&»after=999999"),
          get("/v1/rooms/general/messages?«a§=b&»limit=1"),
          get("/v1/search?q=«a§+»from%3Aann"),
          get("/v1/files/f1"),
          get("/.well-known/acme-challenge/a"),
          get("http://chat.test/a/../live"),
          post("/chat", JSON, "[«{},»{\"type\":\"chat\",\"user\":\"eve\",\"text\":\"«hi »\"}]"),
          post("/chat", JSON, "{\"type\":\"chat\",\"user\":\"eve\",«\"a§\":1,»\"b\":‹[›«1»‹]›}"),
          post("/v1/session", JSON, SESSION),
          post("/v1/accounts", JSON, ACCOUNT),
          new Message("PUT /v1/files/f2?name=a.txt HTTP/1.1", "text/plain", "«hello\n»"),
          post("HOOK", JSON, SLACK),
          post("HOOK", JSON, ALERTS),
          post("HOOK?«a§=b&»thread=t", "text/plain", "«a\n»«```»"),
          post("HOOK", "application/x-www-form-urlencoded", "«a§=b&»«text=a&»text=«%41»"),
          post("HOOK", "multipart/form-data; boundary=b", PARTS));

  static final List<Message> WEBHOOK_ANSWERS =
      List.of(ok(SLACK), ok(ALERTS), new Message("HTTP/1.1 100 Continue", "", ""));

  static final List<Message> PUSH_ANSWERS =
      List.of(
          new Message("HTTP/1.1 201 Created", "", ""),
          new Message("HTTP/1.1 102 Processing", "", ""),
          new Message("HTTP/1.1 400 Bad Request", "text/html", "<p>«<b>no</b> »</p>"));

  /** {@code SELF} stands for the server's URL. */
  static final List<Message> PROVIDER_ANSWERS =
      List.of(
          ok(
              """
              {"issuer":"SELF","authorization_endpoint":"SELF/«a»","token_endpoint":"SELF/t",\
              "jwks_uri":"SELF/k","subject_types_supported":[«"public",»"public"],\
              "scopes_supported":[«"s§",»"openid"],«"k§":{},»"a":‹[›«1»‹]›}\
              """));

  static final List<Message> CA_ANSWERS =
      List.of(
          ok(
              """
              {"newNonce":"SELF/«n»","newAccount":"SELF/a","newOrder":"SELF/o",«"k§":{},»\
              "meta":{"a":‹[›«1»‹]›}}\
              """),
          new Message(
              "HTTP/1.1 400 Bad Request",
              "application/problem+json",
              """
              {"type":"urn:ietf:params:acme:error:malformed","detail":"«no »","subproblems":[\
              ‹{"type":"a:b","subproblems":[›«{"type":"a:b"},»{"type":"a:b"}‹]}›]}\
              """));

  /** Headers with a grammar, and those that a node reads. */
  static final List<String> HEADERS =
      List.of(
          "Accept: «text/html;q=0.9,»*/*",
          "Accept-Charset: «x§,»utf-8",
          "Accept-Encoding: «a,»gzip",
          "Accept-Language: «de-CH,»en",
          "Access-Control-Request-Headers: «a,»prefer",
          "Authorization: Bearer «a»",
          "Cache-Control: «no-cache,»max-age=1",
          "Connection: «a,»keep-alive",
          "Content-Disposition: attachment«; a§=b»",
          "Content-Encoding: «a,»gzip",
          "Content-Length: «0»",
          "Content-Location: " + URL,
          "Content-Type: text/plain«;charset=x§»",
          "Cookie: «a§=b; »c=d",
          "Expect: 100-continue",
          "Host: «a.»example.org:80",
          "Host: «a:»:1",
          "Idempotency-Key: «k»",
          "If-None-Match: «\"a\",»\"b\"",
          "Last-Event-ID: «1»",
          "Link: <" + URL + ">; rel=next",
          "Location: " + URL,
          "Origin: «http://a.b »http://example.org",
          "Prefer: «a,»dchat-not-leader=forward",
          "Range: bytes=«0-0,»1-",
          "Referer: " + URL,
          "Retry-After: «1»",
          "Sec-WebSocket-Protocol: «a,»b",
          "Transfer-Encoding: «a,»chunked",
          "Upgrade: «a/1,»websocket",
          "User-Agent: a/1 ‹(›b‹)›",
          "X-Folded: a«\r\n b»",
          "X-Forwarded-For: «10.0.0.1, »10.0.0.2",
          "X-Forwarded-Host: «a.»b",
          "«X»-Name: caf«\u00e9»");

  /** A chunked body. */
  static final String CHUNKS = "«1\r\na\r\n»«0»5«;a=b»\r\n«hello»\r\n0\r\n«A§: b\r\n»\r\n";

  /** What other programs send to a wrong port. */
  static final List<String> OTHER_PROTOCOLS =
      List.of(
          "SSH-2.0-«OpenSSH_9.2»\r\n",
          "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n«\0\0\0\4\0\0\0\0\0»",
          "PROXY TCP4 10.0.0.1 10.0.0.2 1 2\r\n«GET / HTTP/1.1\r\n»",
          "\0\0\0\10\4\u00d2\26/«\0»",
          "*1\r\n$4\r\n«PING»\r\n",
          "«\r\n»",
          "«\u00ff»",
          "AKKA\1\u00ff\u00ff\0\0«\0\1»",
          "«\26\3\3\0\1\1»",
          "«\25\3\3\0\2\1\132»",
          "«\27\3\3\0\0»");

  private Samples() {}

  private static Message get(String target) {
    return new Message("GET " + target + " HTTP/1.1", "", "");
  }

  private static Message post(String target, String type, String body) {
    return new Message("POST " + target + " HTTP/1.1", type, body);
  }

  private static Message ok(String body) {
    return new Message("HTTP/1.1 200 OK", JSON, body);
  }
}
