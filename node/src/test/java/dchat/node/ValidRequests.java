package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.chat.account.OneTimeCodes;
import dchat.chat.command.TwoFactorCommand.Secret;
import dchat.http.SamplePreview;
import dchat.node.MixedCluster.Reply;
import dchat.push.FakePushService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Valid values for the fields of every route. Creates the rooms, accounts and messages that they
 * name when they are first needed.
 */
final class ValidRequests {
  static final byte[] PICTURE = HexFormat.of().parseHex("47494638396101000100f7");
  static final byte[] PREVIEW = SamplePreview.encode(SamplePreview.with("pixels"));
  private static final String PASSWORD = "seven blue herons";
  private static final Pattern THING = Pattern.compile("<(\\w+)>");

  /**
   * Each line has a pattern for routes, and values for their fields. The first value that fits is
   * used. A field with {@code !} is always sent, even if the description calls it optional. The
   * field {@code as} is the sender's token.
   */
  private static final String VALUES =
      """
      POST /chat | user=olga text!=hello
      .* /v1/cluster/messages/.* | room!=general
      POST /v1/cluster/message-lookup | messages!=one messages/id=<new> messages/from=olga
      PUT /v1/cluster/members/.id. | id=<new> raft=<address> http=http://<address> observer!=true
      DELETE /v1/cluster/members/.id. | id=<new>
      POST /v1/cluster/trust | node=<leader>
      .* /v1/cluster/(members/.*|leader) | id=node0 ip=127.0.0.1 to=<leader>
      POST /v1/(accounts|bots|hooks) | name=<new> to=<url>
      DELETE /v1/accounts/.name./sessions/.id. | id=1
      POST /v1/bots/.name. | name=<bot>
      PUT /v1/accounts/me/totp | code=<firstCode>
      POST /v1/accounts/me/totp/.* | code=<recoveryCode>
      .* /v1/accounts/me.*|.* /v1/session.* | as=<session> id=1 address=<url>
      PUT /v1/accounts/.name./(picture|status) | name=olga
      PUT /v1/accounts/.*/(status|pause) | until=<later>
      PUT /v1/accounts/me/quiet-hours | timeZone=UTC hours=22:00-07:00
      .* /v1/(device-codes.*|session/device) | code=<userCode> deviceCode=<deviceCode>
      .* /v1/groups/.name./paging | name=<group> every=300 then=<second>
      POST /v1/pages/take | pages=<page>
      PUT /v1/groups/.* | name=<new>
      .* /v1/groups/.* | name=<group> add=<account> remove=<account>
      .* /v1/hooks/.name./.token. | token=<token> thread_key=<new> thread_ts=<message>
      PATCH /v1/hooks/.name. | name=<hook> expect!=3600 pages=<group>
      .* /v1/hooks/.* | name=<hook>
      PUT /v1/imports/.id. | room=<new>
      POST /v1/imports/.id./messages | id=<import> messages!=one messages/id=<new> accounts!=<account>
      POST /v1/imports/.id./direct-messages | id=slack participants!=one participants/id=U1 account!=<account> user=olga messages!=one messages/id=<new> accounts!=<account>
      .* /v1/imports/.id./people | id=slack people!=one people/id=slack.U1 account!=<account>
      PATCH /v1/imports/.* | id=<imported> joined!=<account> notJoined=<account> admit=<account>
      POST /v1/imports/.* | id=<import>
      PUT /v1/restrictions/.* | kind=mute account!=<account> address=192.0.2.1
      PUT /v1/rooms/.room. | room=<new>
      POST /v1/rooms/.room./restore | room=<deleted>
      .* /v1/rooms/.room./members.* | room=<private>
      PATCH /v1/rooms/.room. | slowMode!=0
      PUT /v1/dms/.user./unread | index=<directIndex>
      .* /v1/(messages/.index.|rooms/.room./unread) | index=<index>
      PUT /v1/rooms/.room./typing | user=olga
      PUT /v1/dms/.user./messages/.id. | id=<new> text!=hello replyTo=<direct>
      PUT /v1/rooms/.room./messages/.id. | id=<new> text!=hello
      .* /v1/dms/.* | id=<direct>
      .* /v1/rooms/.room./messages/.* | id=<message>
      .* /v1/files/.id./preview | id=<previewed>
      PUT /v1/files/.* | name=a.gif size=11
      PATCH /v1/files/.* | id=<upload> offset!=131072
      GET /v1/files/.* | id=<file>
      GET /v1/accounts | after=a
      GET /v1/accounts/.name./preview | action=mute
      PUT /v1/accounts/.name./limited | rooms=<room>
      POST /v1/invitations/.code./acceptance | as=<limitedSession> code=<limitedInvitation>
      POST /v1/invitations | limited!=true rooms!=<room>
      POST /v1/mail/test | address=olga@example.org
      POST /v1/clock/confirm | time=<now>
      .* /v1/policy.* | sso.admit-domains=example.org sso.groups=oncall=sre
      .* /v1/policy.* | retention=forever rooms.max!=9999
      .* | id=<new> room=<room> name=<account> user=<account> account=<account> owner=<account>
      .* | to=<account> members=<account> accounts=<account> readers=<account> guest=visitor
      .* | password=<password> old=<password> new=<password> resetCode=<reset> token=<secret>
      .* | invitation=<invitation> code=<invitation> message=<message> replyTo=<message>
      .* | file=<file> files=<file> emoji=👍 key=<key> secret=<auth> retention=forever
      .* | expires=1d duration=1d rooms.keep-deleted=30d files.keep=forever after=1 before=1
      .* | Idempotency-Key=<new> Prefer=forward
      """;

  private final MixedCluster cluster;
  private final JsonNode browser;
  private final Map<String, String> things = new HashMap<>();
  private final String owner;
  private int names;

  ValidRequests(MixedCluster cluster) throws IOException, GeneralSecurityException {
    try (var service = new FakePushService()) {
      browser = new ObjectMapper().readTree(service.subscribe("phone"));
    }
    this.cluster = cluster;
    owner = signIn(register("olga"));
    ask("PATCH", "/v1/policy", "{'rooms.max':9999,'rooms.max-per-person':9999}");
  }

  /** Makes the next request use new things, because the last one may have changed them. */
  void startAfresh() {
    things.clear();
  }

  String token(DescribedRoute route) {
    return route.needsAdminToken() ? MixedCluster.ADMIN_TOKEN : value(route, "as").orElse(owner);
  }

  boolean isAlwaysSent(DescribedRoute route, String field) {
    return written(route, field + "!=").isPresent();
  }

  Optional<String> value(DescribedRoute route, String field) {
    return written(route, field + "!=").or(() -> written(route, field + "=")).map(this::filled);
  }

  private static Optional<String> written(DescribedRoute route, String start) {
    return VALUES
        .lines()
        .map(line -> line.split(" \\| "))
        .filter(line -> route.name().matches(line[0]))
        .flatMap(line -> Pattern.compile(" ").splitAsStream(line[1]))
        .filter(value -> value.startsWith(start))
        .map(value -> value.substring(start.length()))
        .findFirst();
  }

  String filled(String text) {
    return THING.matcher(text).replaceAll(found -> Matcher.quoteReplacement(thing(found.group(1))));
  }

  private String thing(String kind) {
    if (kind.equals("new")) {
      return "n" + ++names;
    }
    if (!things.containsKey(kind)) {
      things.put(kind, create(kind, thing("new")));
    }
    return things.get(kind);
  }

  private String create(String kind, String name) {
    return switch (kind) {
      case "now" -> Instant.now().toString();
      case "later" -> Instant.now().plusSeconds(3_600).toString();
      case "page" -> {
        ask("PUT", "/v1/groups/<group>/paging", "{}");
        yield ask("PUT", "/v1/rooms/<room>/messages/" + name, "{'text':'@<group> help'}")
            .path("index")
            .asText();
      }
      case "group", "second" -> put("/v1/groups/", name, "{'members':[]}");
      case "password" -> PASSWORD;
      case "secret" -> name + "s".repeat(32);
      case "address" -> cluster.programAddress();
      case "url" ->
          cluster.programUrl() + "/path-of-the-program-that-is-long-enough-to-be-changed".repeat(2);
      case "key" -> browser.path("key").asText();
      case "auth" -> browser.path("secret").asText();
      case "leader" -> ask("GET", "/v1/cluster", "").path("leader").asText();
      case "account" -> register(name);
      case "session" -> signIn(thing("account"));
      case "firstCode" -> {
        String secret = totp("POST", "{'password':'<password>'}").path("secret").asText();
        long step = System.currentTimeMillis() / OneTimeCodes.STEP_MILLIS;
        yield OneTimeCodes.at(new Secret(secret), step);
      }
      case "recoveryCode" -> totp("PUT", "{'code':'<firstCode>'}").at("/recoveryCodes/0").asText();
      case "reset" -> ask("POST", "/v1/accounts/<account>/reset", "").path("code").asText();
      case "invitation" -> ask("POST", "/v1/invitations", "{}").path("code").asText();
      case "limitedInvitation" ->
          ask("POST", "/v1/invitations", "{'limited':true,'rooms':['general']}")
              .path("code")
              .asText();
      case "limitedSession" -> {
        ask("PUT", "/v1/accounts/<account>/limited", "{}");
        yield thing("session");
      }
      case "userCode" -> ask("POST", "/v1/device-codes", "").path("code").asText();
      case "deviceCode" -> ask("POST", "/v1/device-codes", "").path("deviceCode").asText();
      case "room" -> put("/v1/rooms/", name, "");
      case "private" -> put("/v1/rooms/", name, "{'private':true}");
      case "deleted" -> {
        ask("DELETE", "/v1/rooms/" + put("/v1/rooms/", name, ""), "");
        yield name;
      }
      case "message" -> put("/v1/rooms/<room>/messages/", name, "{'text':'hello'}");
      case "direct" -> put("/v1/dms/<account>/messages/", name, "{'text':'hello'}");
      case "index" ->
          ask("PUT", "/v1/rooms/<room>/messages/" + name, "{'text':'hello'}")
              .path("index")
              .asText();
      case "directIndex" ->
          ask("PUT", "/v1/dms/<account>/messages/" + name, "{'text':'hello'}")
              .path("index")
              .asText();
      case "import" -> put("/v1/imports/", name, "{'room':'<new>'}");
      case "imported" -> {
        ask("POST", "/v1/imports/" + put("/v1/imports/", name, "{'room':'<new>'}") + "/end", "");
        yield name;
      }
      case "file" -> upload(name, PICTURE, PICTURE.length);
      case "previewed" -> {
        ask("PUT", "/v1/files/" + upload(name, new byte[100], 100) + "/preview", PREVIEW);
        yield name;
      }
      case "upload" -> upload(name, new byte[131_072], 131_072 + PICTURE.length);
      case "token" -> name + "t".repeat(32);
      case "bot" -> ask("POST", "/v1/bots", "{'name':'" + name + "'}").path("name").asText();
      case "hook" -> {
        ask("POST", "/v1/hooks", "{'name':'" + name + "','room':'<room>','token':'<token>'}");
        yield name;
      }
      default -> throw new IllegalArgumentException(kind);
    };
  }

  private JsonNode totp(String method, String body) {
    byte[] json = filled(body).replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    return ask(thing("session"), method, "/v1/accounts/me/totp", json);
  }

  private String register(String name) {
    ask("POST", "/v1/accounts", "{'name':'" + name + "','password':'<password>'}");
    return name;
  }

  private String signIn(String name) {
    return ask("POST", "/v1/session", "{'name':'" + name + "','password':'<password>'}")
        .path("token")
        .asText();
  }

  private String put(String path, String name, String body) {
    ask("PUT", path + name, body);
    return name;
  }

  private String upload(String id, byte[] content, int size) {
    ask("PUT", "/v1/files/" + id + "?name=a.gif&size=" + size, content);
    return id;
  }

  /** Posts a message as the owner. */
  Reply post(int node, String id) {
    return cluster.send(
        node,
        "PUT",
        "/v1/rooms/general/messages/" + id,
        Map.of("Authorization", "Bearer " + owner),
        "{\"text\":\"still there\"}".getBytes(StandardCharsets.UTF_8));
  }

  /** Sends a request as the owner, which has to succeed. Single quotes stand for double ones. */
  JsonNode ask(String method, String path, String body) {
    return ask(method, path, filled(body).replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  private JsonNode ask(String method, String path, byte[] body) {
    return ask(owner, method, path, body);
  }

  private JsonNode ask(String token, String method, String path, byte[] body) {
    Map<String, String> headers =
        token == null ? Map.of() : Map.of("Authorization", "Bearer " + token);
    Reply reply = cluster.send(0, method, filled(path), headers, body);
    assertThat(reply.status()).as("%s %s: %s", method, path, reply).isLessThan(300);
    if (!method.equals("GET")) {
      // The other node has to know the result, too.
      cluster.send(1, "GET", "/messages?limit=1&consistency=linearizable", Map.of(), new byte[0]);
    }
    try {
      return new ObjectMapper().readTree(reply.body());
    } catch (JsonProcessingException e) {
      throw new AssertionError(reply.body(), e);
    }
  }
}
