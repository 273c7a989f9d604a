package dchat.http.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.OneTimeCodes;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.webhook.Hook;
import dchat.http.Person;
import dchat.http.PlainClient;
import dchat.http.PlainClient.Answer;
import dchat.http.SsoTest;
import dchat.http.TotpExamples;
import dchat.http.access.AccessHolder.Login;
import dchat.http.message.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One random history of {@link AccessModelTest}. Anybody tries anything, and the model follows the
 * answers. It never asks the node who is out.
 */
final class AccessHistory implements AutoCloseable {
  private static final int STEPS = 70;
  private static final Duration CHECK = Duration.ofMinutes(21);

  private final SsoTest test;
  private final Random random;
  private final List<AccessHolder> people =
      Stream.of("ann", "bob", "cyd").map(AccessHolder::new).toList();
  private final List<String> bots = new ArrayList<>();
  private final List<String> hooks = new ArrayList<>();

  /** The answers with the secrets of second factors, by account. */
  private final Map<String, JsonNode> factors = new HashMap<>();

  private final List<String> steps = new ArrayList<>();
  private final Set<String> findings = new TreeSet<>();
  private PlainClient client;
  private int numbers;

  AccessHistory(SsoTest test, long seed) {
    this.test = test;
    client = new PlainClient(test.node.server.address());
    // The first numbers of neighbouring seeds would be alike.
    random = new Random(new Random(seed).nextLong());
  }

  Set<String> findings() {
    return findings;
  }

  void play() {
    test.signIn("witness");
    people.forEach(this::join);
    List<Consumer<AccessHolder>> actions =
        List.of(
            this::signIn,
            this::signIn,
            this::signInAtProvider,
            this::signInAtProvider,
            this::pair,
            this::link,
            this::enrol,
            this::unlink,
            this::reset,
            this::changeRole,
            this::deactivate,
            this::restrict,
            this::delete,
            this::addBot,
            this::renewBot,
            this::resetBot,
            this::addHook,
            this::renewHook,
            this::askProvider,
            this::askProvider,
            this::changeChat,
            this::prepareCodes,
            this::recover);
    actions = actions.stream().filter(action -> random.nextInt(4) > 0).toList();
    for (int step = 0; step < STEPS && findings.isEmpty(); step++) {
      oneOf(actions).accept(oneOf(people));
      people.forEach(this::checkSessions);
      people.stream().filter(AccessHolder::hasNews).forEach(this::check);
    }
    people.forEach(this::check);
  }

  void recoverEverybody() {
    client.close();
    client = new PlainClient(test.node.server.address());
    steps.add("the node restarts without a provider");
    people.forEach(this::recover);
  }

  // --- signing in

  private void join(AccessHolder person) {
    if (random.nextBoolean()) {
      signInAtProvider(person);
    } else {
      person.account = Optional.of(person.id);
      person.choose(Person.PASSWORD);
      person.signedIn(Person.registered(test.node, person.id).token());
    }
    setRole(person, "owner");
    addBot(person);
    addHook(person);
    prepareCodes(person);
  }

  private void prepareCodes(AccessHolder person) {
    Answer invited = ask(sessionOf(person), "POST", "/v1/invitations", "expires", "7d");
    if (isOk(invited)) {
      person.invitations.put(invited.json().path("code").asText(), true);
      Answer allowed = ask(admin(), "POST", "/v1/accounts/" + person.name() + "/reset");
      person.resetCode =
          Optional.of(allowed.json().path("code").asText()).filter(code -> isOk(allowed));
    }
  }

  private void signIn(AccessHolder person) {
    token(signIn(new Login(person.name(), person.password))).ifPresent(person::signedIn);
  }

  private Answer signIn(Login login) {
    var body = Json.object().put("name", login.name()).put("password", login.password());
    return ask("", "POST", "/v1/session", withCode(body, login.name()));
  }

  private ObjectNode withCode(ObjectNode body, String account) {
    if (!factors.containsKey(account)) {
      return body;
    }
    // A code works once.
    test.node.nowMillis += OneTimeCodes.STEP_MILLIS;
    test.node.logMillis += OneTimeCodes.STEP_MILLIS;
    return body.put("code", TotpExamples.code(factors.get(account), test.node.nowMillis));
  }

  private void enrol(AccessHolder person) {
    String path = "/v1/accounts/me/totp";
    Answer offer = ask(sessionOf(person), "POST", path, "password", person.password);
    if (isOk(offer)) {
      String code = TotpExamples.code(offer.json(), test.node.nowMillis);
      if (isOk(ask(sessionOf(person), "PUT", path, "code", code))) {
        factors.put(person.name(), offer.json());
      }
    }
  }

  private void signInAtProvider(AccessHolder person) {
    // Nothing tells the chat that an account without a link is this person's.
    if (person.account.isPresent() && !person.linked) {
      return;
    }
    boolean isAdmin = random.nextBoolean();
    test.atProvider(person.id, isAdmin ? "admins" : "staff");
    person.roleAtProvider = isAdmin ? "owner" : "member";
    person.disabledAtProvider = false;
    Answer reply =
        send("", "POST", "/v1/sso/session", test.visit().put("newAccount", true).toString());
    steps.add(person.id + " signs in at the provider: " + reply.status());
    if (person.account.isPresent() && isOk(reply) == (person.banned || person.deactivated)) {
      findings.add(
          "the provider's sign-in gives %s although %s".formatted(reply.status(), person.whyOut()));
    }
    if (isOk(reply)) {
      person.followProvider();
      if (person.deactivated) {
        findings.add("a deactivated person signs in through the provider");
      }
      person.account = Optional.of(reply.json().path("name").asText());
      person.signedIn(token(reply).orElseThrow());
      person.linked = true;
      person.checkable = true;
      person.refused = false;
      person.deactivated = false;
      person.banned = false;
    }
  }

  private void pair(AccessHolder person) {
    Answer issued = ask("", "POST", "/v1/device-codes");
    String code = issued.json().path("code").asText();
    ask(sessionOf(person), "PUT", "/v1/device-codes/" + code + "/approval");
    String secret = issued.json().path("deviceCode").asText();
    Optional<String> token = token(ask("", "POST", "/v1/session/device", "deviceCode", secret));
    token.ifPresent(person::signedIn);
    String path = "/v1/accounts/me/password";
    if (token.isPresent()
        && isOk(ask(token.get(), "PUT", path, "old", person.name(), "new", newSecret()))) {
      findings.add("a paired device sets a first password");
    }
  }

  private void link(AccessHolder person) {
    if (person.linked || person.disabledAtProvider) {
      return;
    }
    test.atProvider(person.id);
    person.roleAtProvider = "member";
    var flow = SsoTest.newFlow();
    var body = flow.deepCopy().put("state", SsoTest.STATE).put("password", person.password);
    var unproven =
        factors.containsKey(person.name()) ? body : body.deepCopy().put("password", newSecret());
    if (isOk(ask(sessionOf(person), "POST", "/v1/accounts/me/sso/authorization", unproven))) {
      findings.add("linking begins without the password or the code");
    }
    Answer begun =
        send(
            person.token(),
            "POST",
            "/v1/accounts/me/sso/authorization",
            withCode(body, person.name()).toString());
    if (isOk(begun)) {
      flow.put("code", test.provider.authorize(begun.json().path("url").asText()));
      person.linked = isOk(send(person.token(), "POST", "/v1/accounts/me/sso", flow.toString()));
      person.checkable = true;
      steps.add(person.id + " links: " + person.linked);
    }
  }

  private void reset(AccessHolder person) {
    String password = newSecret();
    if (person.account.isPresent() && reset(test.olga().token(), person.name(), password)) {
      person.choose(password);
    }
  }

  private boolean reset(String sender, String name, String password) {
    return useCode(ask(sender, "POST", "/v1/accounts/" + name + "/reset"), name, password);
  }

  private boolean useCode(Answer allowed, String name, String password) {
    String code = allowed.json().path("code").asText();
    String path = "/v1/accounts/" + name + "/password";
    return isOk(allowed) && isOk(ask("", "PUT", path, "resetCode", code, "new", password));
  }

  // --- what owners decide

  private void unlink(AccessHolder person) {
    String sender = anybody();
    if (person.account.isPresent() && isOk(ask(sender, "DELETE", linkOf(person)))) {
      if (person.linked && !person.sessions.contains(sender)) {
        person.liveSessions.clear();
      }
      person.givenRole = "";
      // An owner has decided that the provider has no say any more.
      person.linked = false;
      person.refused = false;
    }
  }

  private static String linkOf(AccessHolder person) {
    return "/v1/sso/links/" + person.name();
  }

  private void changeRole(AccessHolder person) {
    setRole(person, oneOf(List.of("member", "moderator", "owner", "owner")));
  }

  private void setRole(AccessHolder person, String role) {
    if (isOk(ask(admin(), "PUT", "/v1/accounts/" + person.name() + "/role", "role", role))) {
      person.setRole(role);
    }
  }

  private void deactivate(AccessHolder person) {
    String path = "/v1/accounts/" + person.name() + "/deactivation";
    if (isOk(ask(anybody(), person.deactivated ? "DELETE" : "PUT", path))) {
      person.deactivated = !person.deactivated;
    }
  }

  private void restrict(AccessHolder person) {
    String kind = oneOf(List.of("mute", "mute", "ban"));
    String path = "/v1/restrictions/r" + ++numbers;
    if (person.account.isPresent()
        && isOk(ask(admin(), "PUT", path, "kind", kind, "account", person.name()))) {
      person.muted |= "mute".equals(kind);
      person.banned |= "ban".equals(kind);
    }
  }

  private void delete(AccessHolder person) {
    // Without a link, a person who comes back is a stranger.
    if (!person.linked) {
      return;
    }
    String proof = person.password.isEmpty() ? person.name() : person.password;
    Answer reply =
        random.nextBoolean()
            ? ask(sessionOf(person), "POST", "/v1/accounts/me/deletion", "password", proof)
            : ask(admin(), "DELETE", "/v1/accounts/" + person.name());
    if (isOk(reply)) {
      person.account = Optional.empty();
      person.password = "";
      person.setRole("member");
      person.linked = false;
    }
  }

  private void changeChat(AccessHolder person) {
    String users = oneOf(List.of("owners", "everybody"));
    ask(admin(), "PATCH", "/v1/policy", "passwords", users);
    for (int i = 0; i < 10; i++) {
      test.node.apply(new CleanUp().encoded());
    }
  }

  private void recover(AccessHolder person) {
    if (person.account.isEmpty()) {
      return;
    }
    String password = newSecret();
    String name = person.name();
    boolean isPlain = !person.deactivated && !person.banned && random.nextBoolean();
    if (isPlain) {
      setRole(person, "owner");
    }
    String route = isPlain ? "/reset" : "/recovery";
    var body = Json.object();
    if (!isPlain && factors.remove(name) != null) {
      steps.add(person.id + " loses the second factor");
      body.put("removeSecondFactor", true);
    }
    if (useCode(ask(admin(), "POST", "/v1/accounts/" + name + route, body), name, password)) {
      person.choose(password);
      person.setRole("owner");
      person.checkable &= !person.refused;
      person.refused = false;
      person.deactivated = false;
      person.banned = false;
    }
    signIn(person);
    if (!isOk(ask(sessionOf(person), "GET", "/v1/sso/links"))) {
      findings.add("the admin token doesn't get an owner in with " + route);
    }
  }

  // --- programs

  private void addBot(AccessHolder person) {
    String name = "bot" + ++numbers;
    String token = newSecret();
    if (isOk(ask(sessionOf(person), "POST", "/v1/bots", "name", name, "token", token))) {
      bots.add(name);
      person.botTokens.add(token);
      person.logins.add(new Login(name, token));
    }
  }

  private void renewBot(AccessHolder person) {
    String name = oneOf(bots);
    String token = newSecret();
    if (isOk(ask(sessionOf(person), "POST", "/v1/bots/" + name, "token", token))) {
      person.botTokens.add(token);
      person.logins.add(new Login(name, token));
      if (!reads(token)) {
        findings.add("a bot that was taken over doesn't work");
      }
    }
  }

  private void resetBot(AccessHolder person) {
    var login = new Login(oneOf(bots), newSecret());
    if (reset(sessionOf(person), login.name(), login.password())) {
      person.logins.add(login);
      token(signIn(login)).ifPresent(person.botTokens::add);
    }
  }

  private void addHook(AccessHolder person) {
    String name = "hook" + ++numbers;
    String to = test.provider.issuer() + "/program";
    String[] fields = {"name", name, "room", "general", "to", to, "word", "!go"};
    Answer reply = ask(sessionOf(person), "POST", "/v1/hooks", fields);
    if (isOk(reply)) {
      hooks.add(name);
      person.programs.put(name, reply.json().path("secret").asText());
    }
  }

  private void renewHook(AccessHolder person) {
    String name = oneOf(hooks);
    Answer reply = ask(sessionOf(person), "POST", "/v1/hooks/" + name);
    if (isOk(reply)) {
      person.programs.put(name, reply.json().path("secret").asText());
    }
  }

  // --- the provider

  private void askProvider(AccessHolder person) {
    if (random.nextBoolean()) {
      steps.add("the provider disables " + person.id);
      test.provider.disable("id-" + person.id);
      person.disabledAtProvider = true;
    }
    int outage = oneOf(List.of(0, 0, 0, 503, 429));
    steps.add("the leader checks; outage: " + outage);
    test.provider.answerWith(outage);
    test.after(CHECK);
    test.provider.answerWith(0);
    // A check may leave out a deactivated account, so only the node knows what became of it.
    for (AccessHolder one : people) {
      one.refused |= one.deactivated ? isListedAsRefused(one) : outage == 0 && isRejected(one);
      if (outage == 0 && one.linked && one.checkable && !one.refused && !one.deactivated) {
        one.followProvider();
      }
    }
  }

  private static boolean isRejected(AccessHolder person) {
    return person.linked && person.checkable && person.disabledAtProvider;
  }

  private boolean isListedAsRefused(AccessHolder person) {
    return test.olga().get("/v1/sso/links").json().findParents("status").stream()
        .filter(link -> link.path("name").asText().equals(person.name()))
        .anyMatch(link -> "refused".equals(link.path("status").asText()));
  }

  // --- invariants

  /** What has ended stays ended, and nothing else ends, for example in an outage. */
  private void checkSessions(AccessHolder person) {
    if (person.whyOut().isPresent()) {
      person.liveSessions.clear();
      person.invitations.replaceAll((code, valid) -> false);
    }
    var services = test.node.services;
    List<String> working =
        person.sessions.stream()
            .filter(
                token ->
                    services
                        .authenticator()
                        .member(Optional.of(token))
                        .handle((caller, refusal) -> refusal == null)
                        .toCompletableFuture()
                        .join())
            .toList();
    if (!person.liveSessions.containsAll(working)
        || working.size() != Math.min(person.liveSessions.size(), AccessModel.MAX_SESSIONS)) {
      findings.add(person.id + " has the wrong sessions");
    }
    if (!working.isEmpty()) {
      String role =
          services
              .moderation()
              .role(services.accounts().named(person.name()).orElseThrow().id())
              .code();
      if (!role.equals(person.role)) {
        findings.add("%s is %s instead of %s".formatted(person.id, role, person.role));
      }
    }
  }

  private void checkCodes(AccessHolder person) {
    String listed = send(admin(), "GET", "/v1/invitations", "").body();
    if (person.invitations.keySet().stream()
        .anyMatch(code -> listed.contains(code) != person.invitations.get(code))) {
      findings.add(person.id + " has the wrong invitations");
    }
    String path = "/v1/accounts/" + person.name() + "/password";
    if (person.refused
        && person.resetCode.isPresent()
        && isOk(ask("", "PUT", path, "resetCode", person.resetCode.get(), "new", newSecret()))) {
      findings.add("a refused person has a reset code");
    }
  }

  private void check(AccessHolder person) {
    int shown = steps.size();
    checkCodes(person);
    person.whyOut().ifPresent(why -> checkOut(person, why));
    String message = "/v1/rooms/general/messages/m" + ++numbers;
    if (person.muted
        && reads(person.token())
        && isOk(ask(person.token(), "PUT", message, "text", "hello"))) {
      findings.add("a muted person posts");
    }
    steps.subList(shown, steps.size()).clear();
  }

  private void checkOut(AccessHolder person, String why) {
    List<String> working = new ArrayList<>();
    if (person.sessions.stream().anyMatch(this::reads)) {
      working.add("a session");
    }
    if (person.botTokens.stream().anyMatch(this::reads)) {
      working.add("a bot's token");
    }
    if (person.logins.stream().map(this::signIn).anyMatch(AccessHistory::isOk)) {
      working.add("a password");
    }
    if (!person.programs.isEmpty() && callsProgramOf(person)) {
      working.add("an outgoing webhook");
    }
    working.forEach(what -> findings.add("a " + why + " person has " + what));
  }

  private boolean reads(String token) {
    return isOk(send(token, "GET", "/v1/accounts/me", ""));
  }

  private boolean callsProgramOf(AccessHolder person) {
    return test.node.services.moderation().hooks().values().stream()
        .filter(hook -> hook.tokenHash().equals(person.programs.get(hook.name())))
        .anyMatch(this::getsMessages);
  }

  private boolean getsMessages(Hook hook) {
    long index = test.olga().say("m" + ++numbers, "!go").json().path("index").asLong();
    return test.node.services.moderation().hook(hook.name()).flatMap(Hook::target).stream()
        .flatMap(target -> target.waiting().stream())
        .anyMatch(call -> call.message() == index);
  }

  // --- requests

  private Answer ask(String token, String method, String path, String... fields) {
    var body = Json.object();
    for (int i = 0; i < fields.length; i += 2) {
      body.put(fields[i], fields[i + 1]);
    }
    return ask(token, method, path, body);
  }

  private Answer ask(String token, String method, String path, ObjectNode body) {
    String text = body.isEmpty() ? "" : body.toString();
    Answer reply = send(token, method, path, text);
    String step = "%s: %s %s %s".formatted(sender(token), method, path, text);
    steps.add(step + " " + (isOk(reply) ? "ok" : reply.json().path("code").asText()));
    // A limit would hide a secret that works.
    if (reply.status() >= 500 || reply.status() == 429) {
      findings.add(method + " " + path + " answers " + reply.body());
    }
    return reply;
  }

  private Answer send(String token, String method, String path, String body) {
    return client.ask(method, path, Optional.of(token).filter(given -> !given.isEmpty()), body);
  }

  private String sender(String token) {
    return people.stream()
        .filter(person -> person.sessions.contains(token))
        .map(person -> person.id)
        .findAny()
        .orElse(token.equals(admin()) ? "administrator" : token);
  }

  private String admin() {
    return test.node.adminToken.orElseThrow().text();
  }

  private String anybody() {
    return random.nextBoolean() ? test.olga().token() : sessionOf(oneOf(people));
  }

  /** An unknown token would count as a guess of the admin token, and those are limited. */
  private String sessionOf(AccessHolder person) {
    return reads(person.token()) ? person.token() : "";
  }

  private static boolean isOk(Answer reply) {
    return reply.status() == 200 || reply.status() == 201;
  }

  private static Optional<String> token(Answer reply) {
    return isOk(reply) ? Optional.of(reply.json().path("token").asText()) : Optional.empty();
  }

  private String newSecret() {
    return "a-secret-that-is-long-enough-for-a-token-" + ++numbers;
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Override
  public void close() {
    client.close();
  }

  @Override
  public String toString() {
    return String.join("\n", steps);
  }
}
