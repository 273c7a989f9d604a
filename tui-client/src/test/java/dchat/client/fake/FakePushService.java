package dchat.client.fake;

import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A push service on this machine. Browsers without a window have none, so pages get a subscription
 * from a script, and notifications reach the service worker through the DevTools protocol.
 */
public final class FakePushService implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** All browsers have the keys of the example in RFC 8291. */
  private static final String KEY =
      "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";

  private static final String SUBSCRIPTION =
      """
      {
        const subscription = {
          options: { applicationServerKey: null },
          unsubscribe: async () => true,
          toJSON: () => ({ endpoint: '%s', keys: { p256dh: '%s', auth: 'BTBZMqHH6r4Tts7J_aSIgg' } }),
        };
        PushManager.prototype.getSubscription = async () => null;
        PushManager.prototype.subscribe = async () => subscription;
      }
      """;

  private static final String DECRYPT =
      """
      async ([text, own]) => {
        const { subtle } = crypto;
        const bytes = (base64) => Uint8Array.from(atob(base64.replace(/-/g, '+').replace(/_/g, '/')), (c) => c.charCodeAt(0));
        const words = (ascii) => new TextEncoder().encode(ascii);
        const curve = { name: 'ECDH', namedCurve: 'P-256' };
        const body = bytes(text);
        const sender = body.slice(21, 86);
        const url = (part) => btoa(String.fromCharCode(...part)).replace(/\\+/g, '-').replace(/\\//g, '_').replace(/=/g, '');
        const point = bytes(own);
        const jwk = { kty: 'EC', crv: 'P-256', x: url(point.slice(1, 33)), y: url(point.slice(33)), d: 'q1dXpw3UpT5VOmu_cf_v6ih07Aems3njxI-JWgLcM94' };
        const mine = await subtle.importKey('jwk', jwk, curve, false, ['deriveBits']);
        const theirs = await subtle.importKey('raw', sender, curve, false, []);
        const derive = async (salt, secret, info, length) => new Uint8Array(await subtle.deriveBits(
          { name: 'HKDF', hash: 'SHA-256', salt, info }, await subtle.importKey('raw', secret, 'HKDF', false, ['deriveBits']), length * 8));
        const agreed = await subtle.deriveBits({ name: 'ECDH', public: theirs }, mine, 256);
        const info = new Uint8Array([...words('WebPush: info\\0'), ...point, ...sender]);
        const shared = await derive(bytes('BTBZMqHH6r4Tts7J_aSIgg'), agreed, info, 32);
        const salt = body.slice(0, 16);
        const key = await subtle.importKey('raw', await derive(salt, shared, words('Content-Encoding: aes128gcm\\0'), 16), 'AES-GCM', false, ['decrypt']);
        const iv = await derive(salt, shared, words('Content-Encoding: nonce\\0'), 12);
        const plain = new Uint8Array(await subtle.decrypt({ name: 'AES-GCM', iv }, key, body.slice(86)));
        return new TextDecoder().decode(plain.slice(0, -1));
      }
      """;

  private record Received(String device, String body) {}

  private final HttpServer server;
  private final List<Received> received = new CopyOnWriteArrayList<>();
  private final AtomicReference<String> refusal = new AtomicReference<>("");

  public FakePushService() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  /** Returns the address that nodes must allow. */
  public URI address() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** Refuses the next notification in the way of Edge's service. */
  public void refuseNext(String reason) {
    refusal.set(reason);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      boolean isPush = exchange.getRequestMethod().equals("POST");
      if (isPush && !refusal.get().isEmpty()) {
        exchange.getResponseHeaders().add("X-WNS-Error-Description", refusal.getAndSet(""));
        exchange.sendResponseHeaders(403, -1);
      } else if (isPush) {
        byte[] body = exchange.getRequestBody().readAllBytes();
        received.add(
            new Received(
                exchange.getRequestURI().getPath().substring(1),
                Base64.getEncoder().encodeToString(body)));
        exchange.sendResponseHeaders(201, -1);
      } else {
        byte[] page = "<title>A push service</title>".getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "text/html");
        exchange.sendResponseHeaders(200, page.length);
        exchange.getResponseBody().write(page);
      }
    }
  }

  /** Lets all pages of a browser profile subscribe here. */
  public void serve(BrowserContext profile, String device, URI chat) {
    profile.grantPermissions(
        List.of("notifications"),
        new BrowserContext.GrantPermissionsOptions().setOrigin(chat.toString()));
    profile.addInitScript(SUBSCRIPTION.formatted(address().resolve("/" + device), KEY));
  }

  /**
   * Waits for the first notification of a device, and delivers it to the service worker.
   *
   * @param page any page of the same profile that isn't the chat
   * @return the notification as the node has written it
   */
  public String deliver(String device, Page page, URI chat) {
    eventually(TIMEOUT, () -> assertThat(received).extracting(Received::device).contains(device));
    page.navigate(address().toString());
    String plain = notifications(device, page).getFirst();
    handOver(plain, page, chat);
    return plain;
  }

  /**
   * Returns the notifications for a device so far, as the node has written them.
   *
   * @param page decrypts them, so it must show {@link #address()} or the chat
   */
  public List<String> notifications(String device, Page page) {
    return received.stream()
        .filter(one -> one.device().equals(device))
        .map(one -> page.evaluate(DECRYPT, List.of(one.body(), KEY)).toString())
        .toList();
  }

  /** Delivers a decrypted notification to the service worker of the page's profile. */
  public static void handOver(String plain, Page page, URI chat) {
    CDPSession tools = page.context().newCDPSession(page);
    var registration = new AtomicReference<String>();
    tools.on(
        "ServiceWorker.workerRegistrationUpdated",
        event -> {
          for (JsonElement one : event.getAsJsonArray("registrations")) {
            JsonObject found = one.getAsJsonObject();
            if (found.get("scopeURL").getAsString().startsWith(chat.toString())) {
              registration.set(found.get("registrationId").getAsString());
            }
          }
        });
    tools.send("ServiceWorker.enable");
    page.waitForCondition(() -> registration.get() != null);
    var push = new JsonObject();
    push.addProperty("origin", chat.toString());
    push.addProperty("registrationId", registration.get());
    push.addProperty("data", plain);
    tools.send("ServiceWorker.deliverPushMessage", push);
  }

  /** Taps the notification that is shown, and returns the URL that the service worker opens. */
  public static String tap(Page page, URI chat) {
    String script =
        """
        (async () => {
          const opened = new Promise((resolve) => { clients.openWindow = async (url) => resolve(url); });
          const [notification] = await registration.getNotifications();
          const click = new NotificationEvent('notificationclick', { notification });
          // The real method throws for an event that a script has made.
          click.waitUntil = () => {};
          dispatchEvent(click);
          return opened;
        })()
        """;
    return inWorker(page, chat, script).getAsString();
  }

  /** Runs a script in the chat's service worker, and returns its result. */
  public static JsonElement inWorker(Page page, URI chat, String script) {
    CDPSession browser = page.context().browser().newBrowserCDPSession();
    var answer = new AtomicReference<JsonObject>();
    browser.on(
        "Target.receivedMessageFromTarget",
        event -> {
          JsonObject message =
              JsonParser.parseString(event.get("message").getAsString()).getAsJsonObject();
          if (message.has("id")) {
            answer.set(message);
          }
        });
    var attach = new JsonObject();
    attach.addProperty("targetId", worker(browser, profile(page), chat));
    attach.addProperty("flatten", false);
    var evaluate = new JsonObject();
    evaluate.addProperty("expression", script);
    evaluate.addProperty("awaitPromise", true);
    evaluate.addProperty("returnByValue", true);
    var call = new JsonObject();
    call.addProperty("id", 1);
    call.addProperty("method", "Runtime.evaluate");
    call.add("params", evaluate);
    var send = new JsonObject();
    send.add("sessionId", browser.send("Target.attachToTarget", attach).get("sessionId"));
    send.addProperty("message", call.toString());
    browser.send("Target.sendMessageToTarget", send);
    page.waitForCondition(() -> answer.get() != null);
    JsonObject result = answer.get().getAsJsonObject("result");
    assertThat(result.has("exceptionDetails")).as(result.toString()).isFalse();
    return result.getAsJsonObject("result").get("value");
  }

  private static String profile(Page page) {
    return page.context()
        .newCDPSession(page)
        .send("Target.getTargetInfo")
        .getAsJsonObject("targetInfo")
        .get("browserContextId")
        .getAsString();
  }

  private static String worker(CDPSession browser, String profile, URI chat) {
    JsonArray targets = browser.send("Target.getTargets").getAsJsonArray("targetInfos");
    for (JsonElement one : targets) {
      JsonObject target = one.getAsJsonObject();
      if (target.get("type").getAsString().equals("service_worker")
          && target.get("browserContextId").getAsString().equals(profile)
          && target.get("url").getAsString().startsWith(chat.toString())) {
        return target.get("targetId").getAsString();
      }
    }
    throw new AssertionError("no service worker of " + chat + " runs: " + targets);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
