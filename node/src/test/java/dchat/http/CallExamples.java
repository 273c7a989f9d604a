package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.Role;
import dchat.chat.mail.LastAddress;
import dchat.chat.mail.MailAddress;
import dchat.http.HttpFixture.Reply;
import dchat.mail.TestMailServer;
import dchat.push.FakePushService;
import dchat.sso.FakeProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Sends the requests of {@code calls.txt}, and checks which role each call needs. */
final class CallExamples {
  private static final Path REQUESTS = Path.of("src/test/examples/calls.txt");

  /** The senders of requests, from the least role to the highest. */
  enum Sender {
    GUEST("guest"),
    MEMBER("bob"),
    ROOM_OWNER("rita"),
    MODERATOR("mona"),
    OWNER("olga"),
    ADMINISTRATOR("administrator");

    private final String account;

    Sender(String account) {
      this.account = account;
    }

    private static Sender of(String account) {
      return List.of(values()).stream()
          .filter(sender -> sender.account.equals(account))
          .findFirst()
          .orElse(MEMBER);
    }
  }

  record Example(Sender sender, String request, int status, String response) {}

  /**
   * @param examples the first is from the least role
   * @param emptyForOthers whether lower roles get an empty list instead of an error
   */
  record Call(String group, boolean emptyForOthers, List<Example> examples) {}

  private record Request(String account, String method, String path, String body) {
    String line() {
      return String.join(" ", account, method, path, body).strip();
    }
  }

  /** Sends each request that must succeed. It gets the line, with its variables. */
  BiFunction<String, Supplier<Reply>, Reply> around = (line, request) -> request.get();

  private final PopulatedChat chat;
  private final DescribedAnswers description;
  private final Transcript transcript;
  private final FakeProvider provider;
  private final Map<String, Call> calls = new LinkedHashMap<>();
  private String group = "";
  private long index;

  /**
   * @param subscription a browser's push subscription that the node accepts
   */
  CallExamples(
      HttpFixture node,
      DescribedAnswers description,
      JsonNode subscription,
      FakeProvider provider) {
    this.provider = provider;
    this.description = description;
    chat = new PopulatedChat(node);
    List.of("olga", "mona", "rita", "bob").forEach(chat::join);
    chat.promote("mona", Role.MODERATOR);
    transcript = new Transcript(node, description);
    transcript.define("$ENDPOINT", subscription.get("address").asText());
    transcript.define("$P256DH", subscription.get("key").asText());
    transcript.define("$AUTH", subscription.get("secret").asText());
    transcript.define("$CHUNK", "x".repeat(131_072));
    transcript.define("$JPEG", SamplePreview.with("pixels"));
    transcript.define("$PICTURE", "GIF89a@\0@\0\0\0\0;");
  }

  /** Prepares the servers that the calls need, and returns the settings of their node. */
  static String[] settings(
      FakePushService push, TestMailServer mail, FakeProvider provider, String more) {
    // A confirmation that was sent would add an entry to the log at some time.
    mail.refuse("bob@example.org", "451 4.3.0 Later");
    provider.signInAs("248", Map.of("email", "sam@example.org"));
    return new String[] {
      mail.settings(),
      "push.allowed-services = [\"" + push.origin() + "\"]",
      "hooks.allowed-targets = [\"https://help.example.org\"]",
      provider.settings(),
      more
    };
  }

  /** Returns the calls by their {@code operationId}, in the order of their first examples. */
  Map<String, Call> play() throws IOException {
    for (String line : Files.readAllLines(REQUESTS)) {
      if (line.startsWith("# ")) {
        group = line.substring(2);
      } else if (line.startsWith("- ")) {
        send(line.substring(2));
      } else if (!line.isEmpty() && !line.startsWith("//")) {
        show(request(line));
      }
    }
    return calls;
  }

  private Request request(String line) {
    String[] words =
        line.replace("{index}", Long.toString(index))
            .replace("{index-1}", Long.toString(index - 1))
            .split(" ", 4);
    return new Request(words[0], words[1], words[2], words.length == 4 ? words[3] : "");
  }

  private void show(Request request) {
    JsonNode operation = description.operation(request.method(), request.path());
    String id = operation.required("operationId").asText();
    if (!calls.containsKey(id)) {
      checkAdminToken(request, operation.path("security"));
      calls.put(id, new Call(group, checkLowerRoles(request), new ArrayList<>()));
    }
    calls.get(id).examples().add(send(request));
  }

  /** An unknown parameter keeps the request from having an effect if the token is accepted. */
  private void checkAdminToken(Request request, JsonNode security) {
    if (!security.isEmpty()) {
      String path = request.path() + (request.path().contains("?") ? "&" : "?") + "unknown=1";
      Reply reply = ask(new Request("administrator", request.method(), path, request.body()));
      assertThat(reply.status())
          .as("%s with the admin token: %s", request, reply.body())
          .isEqualTo(security.findValues("admin").isEmpty() ? 401 : 400);
    }
  }

  /**
   * Fails unless all lower roles are refused or get an empty list. Returns whether any gets one.
   */
  private boolean checkLowerRoles(Request request) {
    boolean empty = false;
    for (Sender lower : List.of(Sender.values()).subList(0, sender(request).ordinal())) {
      Reply reply =
          ask(new Request(lower.account, request.method(), request.path(), request.body()));
      if (reply.body().matches("\\{\"\\w+\":\\[]}")) {
        empty = true;
      } else {
        assertThat(reply.status()).as("%s as %s: %s", request, lower, reply.body()).isIn(401, 403);
      }
    }
    return empty;
  }

  /** Sends a line in the format of {@code calls.txt}. */
  void send(String line) {
    send(request(line));
  }

  private Example send(Request request) {
    Reply reply = around.apply(request.line(), () -> ask(request));
    assertThat(reply.status()).as("%s: %s", request, reply.body()).isBetween(200, 299);
    if (request.path().endsWith("/sso/authorization")) {
      String url = reply.json().path("url").asText();
      transcript.define("$PROVIDER", url);
      transcript.define("$GRANT", provider.authorize(url));
    }
    String response =
        transcript.record(
            request.method(),
            transcript.expand(request.path()),
            transcript.expand(request.body()),
            reply);
    if (reply.body().startsWith("{\"secret\"")) {
      transcript.supply("$OTP", TotpExamples.code(reply.json(), chat.node.nowMillis));
    } else if (request.path().contains("/totp") && reply.json().has("recoveryCodes")) {
      transcript.supply("$RECOVERY", reply.json().at("/recoveryCodes/0").asText());
    }
    if (reply.body().contains("\"unconfirmed\"")) {
      MailAddress to = LastAddress.of(chat.node.queries, chat.account("bob")).orElseThrow();
      transcript.supply("$LINK", to.confirmPath().substring("/mail/".length()));
    }
    if (reply.body().startsWith("{")) {
      index = reply.json().path("index").asLong(index);
    }
    String shown = request.method() + " " + request.path() + "\n" + request.body();
    return new Example(sender(request), shown.strip(), reply.status(), response);
  }

  private Reply ask(Request request) {
    String path = transcript.expand(request.path());
    String body = transcript.expand(request.body());
    if (path.startsWith("/v1/search")) {
      chat.node.awaitIndexed();
    }
    return request.account().equals("latest")
        ? new Person(chat.node, "latest", transcript.expand("$TOKEN"))
            .ask(request.method(), path, body)
        : chat.ask(request.account(), request.method(), path, body);
  }

  private static Sender sender(Request request) {
    return Sender.of(request.account());
  }
}
