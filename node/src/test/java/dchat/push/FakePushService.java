package dchat.push;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** A push service on this machine, with its browsers. Reads what they get. */
public final class FakePushService implements AutoCloseable {
  /** A notification as it arrived. */
  public record Received(String device, Headers headers, byte[] body) {}

  /** A browser's keys. */
  public record Browser(String name, KeyPair keys, byte[] secret) {
    public String key() {
      return Curve.text(Curve.encoded((ECPublicKey) keys.getPublic()));
    }

    public String privateKey() {
      return Curve.text(Curve.encoded((ECPrivateKey) keys.getPrivate()));
    }

    public String secretText() {
      return Curve.text(secret);
    }
  }

  private final HttpServer server;
  private final Map<String, Browser> browsers = new ConcurrentHashMap<>();
  private final Map<String, int[]> statuses = new ConcurrentHashMap<>();
  private final Map<String, String> reasons = new ConcurrentHashMap<>();
  private final Map<String, Map<String, String>> headers = new ConcurrentHashMap<>();

  /** Everything that arrived, including what was refused. */
  public final List<Received> received = new CopyOnWriteArrayList<>();

  public FakePushService() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.setExecutor(Executors.newCachedThreadPool());
    server.start();
  }

  public String origin() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Returns the request body that subscribes a new browser. */
  public String subscribe(String name) throws GeneralSecurityException {
    byte[] secret = new byte[16];
    new SecureRandom().nextBytes(secret);
    var browser = new Browser(name, Curve.newKeys(), secret);
    browsers.put(name, browser);
    return """
    {"address":"%s/%s","key":"%s","secret":"%s"}
    """
        .formatted(origin(), name, browser.key(), browser.secretText());
  }

  public Browser browser(String name) {
    return browsers.get(name);
  }

  /** Sets how to answer the next requests for a browser, 0 for not at all. Later ones get 201. */
  public void answer(String name, int... next) {
    statuses.put(name, next);
  }

  /** Refuses the next request for a browser with this body. */
  public void refuse(String name, int status, String reason) {
    reasons.put(name, reason);
    answer(name, status);
  }

  /** Refuses the next request for a browser with these headers, and without a body. */
  public void refuse(String name, int status, Map<String, String> next) {
    headers.put(name, next);
    answer(name, status);
  }

  private synchronized void answer(HttpExchange exchange) throws IOException {
    String name = exchange.getRequestURI().getPath().substring(1);
    byte[] body = exchange.getRequestBody().readAllBytes();
    int[] next = statuses.getOrDefault(name, new int[0]);
    int status = next.length == 0 ? 201 : next[0];
    statuses.put(name, next.length == 0 ? next : Arrays.copyOfRange(next, 1, next.length));
    received.add(new Received(name, exchange.getRequestHeaders(), body));
    if (status > 0) {
      byte[] reason = reasons.getOrDefault(name, "").getBytes(StandardCharsets.UTF_8);
      reasons.remove(name);
      headers.getOrDefault(name, Map.of()).forEach(exchange.getResponseHeaders()::add);
      headers.remove(name);
      exchange.sendResponseHeaders(status, reason.length == 0 ? -1 : reason.length);
      exchange.getResponseBody().write(reason);
      exchange.close();
    }
  }

  /** Returns the decrypted notifications of a browser. */
  public List<JsonNode> notifications(String name) {
    return received.stream()
        .filter(request -> request.device().equals(name))
        .map(request -> read(browsers.get(name), request.body()))
        .toList();
  }

  private static JsonNode read(Browser browser, byte[] body) {
    try {
      return new ObjectMapper().readTree(decrypted(browser, body));
    } catch (GeneralSecurityException | IOException e) {
      throw new AssertionError("a browser can't read the notification", e);
    }
  }

  /** The receiver's side of RFC 8291. {@link OtherImplementationTest} uses one by others. */
  private static byte[] decrypted(Browser browser, byte[] body) throws GeneralSecurityException {
    byte[] salt = Arrays.copyOf(body, 16);
    byte[] sender = Arrays.copyOfRange(body, 21, 21 + 65);
    KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
    agreement.init(browser.keys().getPrivate());
    agreement.doPhase(Curve.publicKey(sender), true);
    Encryption.Derived derived =
        Encryption.derive(
            agreement.generateSecret(),
            browser.secret(),
            Curve.encoded((ECPublicKey) browser.keys().getPublic()),
            sender,
            salt);
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        Cipher.DECRYPT_MODE,
        new SecretKeySpec(derived.key(), "AES"),
        new GCMParameterSpec(128, derived.nonce()));
    byte[] padded = cipher.doFinal(body, 86, body.length - 86);
    return Arrays.copyOf(padded, padded.length - 1);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
