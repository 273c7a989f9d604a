package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.http.HttpFixture.Reply;
import dchat.http.message.Json;
import dchat.service.SingleSignOn;
import dchat.service.Tokens;
import dchat.sso.AccessChecks;
import dchat.sso.FakeProvider;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.slf4j.LoggerFactory;

/**
 * A test of a node with a provider. Olga owns the chat, and example.org is admitted. No test may
 * leave a secret in the node's log or in the replicated one.
 */
public abstract class SsoTest extends HttpTest {
  static final String ORIGIN = "http://127.0.0.1:9000";
  public static final String STATE = "state-of-the-page";

  final List<String> log = new CopyOnWriteArrayList<>();
  public FakeProvider provider;
  PopulatedChat chat;
  AccessChecks checks;

  private final Logger logger = (Logger) LoggerFactory.getLogger("dchat.sso");
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          log.add(event.getFormattedMessage());
        }
      };

  @BeforeEach
  void open() throws Exception {
    appender.start();
    logger.setLevel(Level.DEBUG);
    logger.setAdditive(false);
    logger.addAppender(appender);
    provider = new FakeProvider(() -> Instant.ofEpochMilli(node.nowMillis));
    restart("");
    chat = new PopulatedChat(node);
    chat.join("olga", Duration.ofDays(10).toMillis());
    policy("sso.admit-domains", "@Example.org, other.example");
  }

  @AfterEach
  void no_log_has_a_secret() {
    logger.detachAppender(appender);
    provider.close();
    List<String> written = new ArrayList<>(log);
    node.proposed.forEach(p -> written.add(new String(p.command(), StandardCharsets.ISO_8859_1)));
    assertThat(String.join("\n", written)).doesNotContain(provider.secrets());
  }

  protected final void restart(String settings) throws Exception {
    start(provider.settings(), settings);
    changeLeader();
  }

  /** Replaces the checks, so that they know only what is replicated. */
  final void changeLeader() {
    checks =
        new AccessChecks(
            node.services.accountSettings().oidc().orElseThrow(),
            node.services,
            ForkJoinPool.commonPool());
  }

  public final Person olga() {
    return new Person(node, "olga", "token-olga");
  }

  protected final void policy(String key, String value) {
    Reply reply = olga().patch("/v1/policy", Json.object().put(key, value).toString());
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
  }

  /** Lets time pass, and then runs the leader's checks. */
  public final void after(Duration time) {
    node.nowMillis += time.toMillis();
    node.logMillis += time.toMillis();
    checks.run();
  }

  /** Runs the checks every minute, as a leader does. */
  final void during(int minutes) {
    for (int i = 0; i < minutes; i++) {
      after(Duration.ofMinutes(1));
    }
  }

  final boolean isIn(Person person) {
    return new Person(node, person.name(), person.token()).get("/v1/accounts/me").status() == 200;
  }

  /** Returns the warning for owners; empty if there is none. */
  final String trouble() {
    return node.services.sso().trouble().map(SingleSignOn.Trouble::description).orElse("");
  }

  /** Returns what owners see about a person's link. */
  final JsonNode linkOf(String name) {
    return olga().get("/v1/sso/links").json().findParents("name").stream()
        .filter(link -> link.path("name").asText().equals(name))
        .findAny()
        .orElseThrow();
  }

  final String status(String name) {
    return linkOf(name).path("status").asText();
  }

  /** Makes this person the next one at the provider. */
  public final void atProvider(String name, String... groups) {
    provider.signInAs(
        "id-" + name,
        Map.of("email", name + "@example.org", "email_verified", true, "groups", List.of(groups)));
  }

  public static ObjectNode newFlow() {
    return Json.object().put("origin", ORIGIN).put("verifier", new Tokens().next());
  }

  final Reply begin(ObjectNode flow) {
    String body = flow.deepCopy().put("state", STATE).toString();
    return Person.ask(node, "POST", "/v1/sso/authorization", body);
  }

  /** Returns what the page sends after its return from the provider. */
  public final ObjectNode visit() {
    ObjectNode flow = newFlow();
    return withCode(flow, begin(flow));
  }

  final ObjectNode visitToLink(Person person) {
    ObjectNode flow = newFlow();
    ObjectNode body = flow.deepCopy().put("state", STATE).put("password", Person.PASSWORD);
    return withCode(flow, person.ask("POST", "/v1/accounts/me/sso/authorization", body.toString()));
  }

  private ObjectNode withCode(ObjectNode flow, Reply begun) {
    assertThat(begun.status()).as(begun.body()).isEqualTo(200);
    return flow.put("code", provider.authorize(begun.json().path("url").asText()));
  }

  final Reply finish(ObjectNode visit) {
    return Person.ask(node, "POST", "/v1/sso/session", visit.toString());
  }

  final Reply link(Person person, ObjectNode visit) {
    return person.ask("POST", "/v1/accounts/me/sso", visit.toString());
  }

  final Person signedIn(Reply reply) {
    assertThat(reply.status()).as(reply.body()).isEqualTo(201);
    return new Person(
        node, reply.json().path("name").asText(), reply.json().path("token").asText());
  }

  public final Person signIn(String name, String... groups) {
    atProvider(name, groups);
    return signedIn(finish(visit()));
  }

  /** Registers with a password, and links the account. */
  final Person linked(String name) {
    Person person = Person.registered(node, name);
    atProvider(name);
    assertThat(link(person, visitToLink(person)).status()).isEqualTo(200);
    return person;
  }

  static String role(Person person) {
    return person.get("/v1/accounts/me").json().path("role").asText();
  }

  final void assertLogged(String reason) {
    assertThat(log).anyMatch(line -> line.contains(reason));
  }
}
