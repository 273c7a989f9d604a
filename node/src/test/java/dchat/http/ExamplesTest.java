package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.AccountCommand.DeleteAccount;
import dchat.chat.command.MailCommand;
import dchat.http.HttpFixture.Reply;
import dchat.sso.FakeProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The protocol as JSON: {@code src/test/examples} contains an example of each event and of each
 * kind of answer. They are what a node sends and what {@code openapi.yaml} describes. The tests of
 * both clients read them.
 *
 * <p>With {@code -Ddchat.examples.write=true}, the examples are written again.
 */
@Timeout(60)
@Tag("gate")
class ExamplesTest extends HttpTest {
  private static final Path FOLDER = Path.of("src/test/examples");
  private static final boolean WRITES = Boolean.getBoolean("dchat.examples.write");
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

  /** The schemas of events that don't concern a message or a room. */
  private static final Map<String, String> SCHEMAS =
      Map.of(
          "snapshot", "Snapshot",
          "cluster", "ClusterState",
          "typing", "Typing",
          "read", "ReadMarker",
          "role", "RoleChange",
          "people", "PeopleChange",
          "session-ended", "SessionEnded");

  /**
   * Each line has the name of an example, who sends the request, its method, path and body. A
   * request without a name prepares later ones. "signed-in" uses the token of the last answer that
   * had one.
   */
  private static final String READING =
      """
      account              bob GET /v1/accounts/me
      accounts             bob GET /v1/accounts?prefix=an
      active               bob GET /v1/users/active
      cluster              bob GET /v1/cluster
      direct-conversations bob GET /v1/dms
      direct-messages      bob GET /v1/dms/ann/messages
      people               bob GET /v1/people
      policy               bob GET /v1/policy
      room-messages        bob GET /v1/rooms/ops/messages
      rooms                bob GET /v1/rooms
      search               bob GET /v1/search?q=first
      unread               bob GET /v1/unread
      """;

  /** Continues after the room was deleted and Bob has signed out. */
  private static final String MANAGING =
      """
      deleted-rooms       ann GET /v1/deleted-rooms
      index               ann POST /v1/rooms/ops/restore
      existing-room       ann PUT /v1/rooms/ops
      -                   ann PATCH /v1/rooms/ops {"slowMode":0,"retention":"90d"}
      -                   ann PUT /v1/rooms/ops/pinning {"restricted":true}
      pinning             ann GET /v1/rooms/ops/pinning
      -                   ann PUT /v1/rooms/board {"private":true}
      -                   ann PUT /v1/rooms/board/members/bob
      room-members        ann GET /v1/rooms/board/members
      rooms-of-owner      ann GET /v1/rooms
      rooms-of-guest      guest GET /v1/rooms
      versions            ann GET /v1/rooms/ops/messages/m1/versions
      room-preview        ann GET /v1/rooms/ops/preview?retention=7d
      policy-preview      ann GET /v1/policy/preview?retention=7d&rooms.keep-deleted=1d&files.keep=7d
      clock               ann GET /v1/clock
      file-usage          ann GET /v1/files
      -                   ann PUT /v1/files/f4?name=log.txt&size=131073 line
      -                   ann PATCH /v1/files/f4?offset=131072 !

      accepted            guest POST /chat {"type":"chat","user":"eve","room":"general","text":"hi","id":"c1"}
      results             guest POST /chat [{"type":"chat","user":"eve","room":"general","text":"hi","id":"c1"},\
      {"type":"room_add","user":"eve","room":"ops","id":"c2"}]
      public-events       guest GET /messages?room=general
      names               guest GET /v1/accounts?prefix=an
      problem             guest GET /v1/accounts/me
      problem-with-field  guest GET /v1/rooms/Ops/messages
      problem-with-file   guest GET /v1/cluster/backup
      -                   ann PUT /v1/rooms/launch
      -                   ann PATCH /v1/rooms/launch {"name":"launch-2026","archived":true}
      room                ann GET /v1/rooms/launch

      registered          guest POST /v1/accounts {"name":"dora","password":"correct horse","displayName":"Dora"}
      -                   ann PUT /v1/dms/dora/messages/d1 {"text":"welcome"}
      session             guest POST /v1/session {"name":"dora","password":"correct horse","device":"phone"}
      sessions            signed-in GET /v1/sessions
      push                signed-in GET /v1/session/push
      push-test           signed-in POST /v1/session/push/test
      password-changed    signed-in PUT /v1/accounts/me/password {"old":"correct horse","new":"battery staple"}
      -                   signed-in PUT /v1/reports/r1 {"room":"general","message":"c1","reason":"spam"}
      reports             ann GET /v1/reports
      -                   ann PUT /v1/restrictions/b1 {"kind":"mute","account":"dora","room":"ops","duration":"1h"}
      -                   ann PUT /v1/restrictions/b2 {"kind":"ban","guest":"eve","reason":"spam"}
      restrictions        ann GET /v1/restrictions
      reset-code          ann POST /v1/accounts/dora/reset
      -                   signed-in POST /v1/accounts/me/deletion {"password":"battery staple"}
      invitation          ann POST /v1/invitations {"uses":3,"expires":"1d"}
      invitations         ann GET /v1/invitations
      export              ann GET /v1/accounts/ann/export
      export-of-deleted   administrator GET /v1/accounts/dora/export
      export-of-guest     ann GET /v1/accounts/~eve/export
      erasure             ann GET /v1/accounts/~eve/erasure
      revoked-invitations ann DELETE /v1/invitations
      audit               ann GET /v1/audit?limit=8

      bot                 ann POST /v1/bots {"name":"builder"}
      hook                ann POST /v1/hooks {"name":"alerts","room":"ops"}
      outgoing-hook       ann POST /v1/hooks {"name":"deploy","room":"ops","to":"http://127.0.0.1:1/run","word":"!run"}
      hooks               ann GET /v1/hooks
      import              ann PUT /v1/imports/C1 {"room":"archive"}
      imported-messages   ann POST /v1/imports/C1/messages {"messages":[{"id":"i1","user":"ann","text":"old","at":1}]}
      -                   ann POST /v1/imports/C1/end
      imported-room       ann PATCH /v1/imports/C1 {"joined":["ann"],"preview":true}
      imported-people     ann GET /v1/imports/slack/people
      recovered-message   administrator PUT /v1/cluster/messages/l1 {"user":"eve","room":"ops","text":"lost","at":1}
      message-lookup      administrator POST /v1/cluster/message-lookup {"messages":[{"id":"l1"},{"id":"l2","from":"ann"}]}

      health              guest GET /live
      verification        administrator POST /v1/cluster/verification
      trust               administrator POST /v1/cluster/trust {"node":"node0"}
      backup-folder       administrator POST /v1/cluster/backup/stored {"machine":"node0","folder":"/backups","backups":[1]}
      cluster-health      administrator GET /v1/cluster/health
      shared-settings     administrator GET /v1/cluster/settings
      mail-test           administrator POST /v1/mail/test {"address":"ann@example.org"}
      cluster-change      administrator POST /v1/cluster/leader {"to":"node1"}
      -                   administrator PUT /v1/cluster/members/node2 {"raft":"127.0.0.1:19002"}
      -                   administrator DELETE /v1/cluster/members/node2
      announced-address   administrator PUT /v1/cluster/members/node1/address {"ip":"127.0.0.1"}

      -                   ann PUT /v1/accounts/me/status {"text":"away until Monday","until":"2023-11-20T08:00:00.000Z"}
      people-with-status  ann GET /v1/people
      -                   ann PUT /v1/accounts/me/pause {"until":"2023-11-20T08:00:00.000Z"}
      -                   ann PUT /v1/groups/oncall {"members":["ann"]}
      -                   ann PATCH /v1/groups/oncall {"add":["bob"]}
      groups              ann GET /v1/groups
      audience            ann POST /v1/rooms/board/audience {"text":"@oncall @builder"}
      -                   guest POST /chat {"type":"chat","user":"fred","room":"general","text":"@ann hi","id":"a1"}
      activity            ann GET /v1/activity?limit=1
      -                   ann PUT /v1/rooms/general/messages/a1/saved {"remindAt":"2023-11-20T08:00:00.000Z"}
      saved               ann GET /v1/saved
      message             ann GET /v1/messages/15
      unread-in-joined    ann GET /v1/unread?scope=joined
      -                   ann PUT /v1/rooms/general/messages/t1 {"text":"Who has the key?"}
      -                   guest POST /chat {"type":"chat","user":"fred","room":"general","text":"I do","id":"t2","thread":"t1"}
      replies             ann GET /v1/rooms/general/messages/t1/replies
      threads             ann GET /v1/threads
      device-code         guest POST /v1/device-codes {"device":"terminal"}
      waiting-device      ann GET /v1/device-codes/$code
      -                   ann PUT /v1/device-codes/$code/approval
      device-session      guest POST /v1/session/device {"deviceCode":"$deviceCode"}
      -                   ann DELETE /v1/accounts/bob/deactivation
      -                   guest POST /v1/accounts {"name":"tina","password":"seven blue herons"}
      -                   guest POST /v1/session {"name":"tina","password":"seven blue herons"}
      totp-secret         signed-in POST /v1/accounts/me/totp {"password":"seven blue herons"}
      recovery-codes      signed-in PUT /v1/accounts/me/totp {"code":"$OTP"}
      totp                signed-in GET /v1/accounts/me/totp
      holdings            ann GET /v1/accounts/ann/holdings
      account-preview     ann GET /v1/accounts/ann/preview?action=ban
      deactivation        ann PUT /v1/accounts/bob/deactivation
      -                   ann DELETE /v1/accounts/bob/deactivation
      quiet-hours         ann PUT /v1/accounts/me/quiet-hours {"timeZone":"europe/berlin","hours":"daily 10pm-7am; weekends"}
      -                   ann PUT /v1/rooms/general/breakthrough
      local-time          ann GET /v1/accounts/ann/local-time
      unread-when-quiet   ann GET /v1/unread?scope=joined
      limit               ann PUT /v1/accounts/tina/limited {"rooms":["general"]}
      limited-rooms       ann GET /v1/accounts/tina/limited
      limited-people      ann GET /v1/people
      limited-invitation  ann POST /v1/invitations {"limited":true,"rooms":["general"]}
      -                   ann DELETE /v1/accounts/tina/limited
      """;

  /** {@code $GRANT} is the code that the provider returns for the last URL. */
  private static final String SINGLE_SIGN_ON =
      """
      sso          guest GET /v1/sso
      -            guest POST /v1/accounts {"name":"sam","password":"seven blue herons"}
      -            guest POST /v1/session {"name":"sam","password":"seven blue herons"}
      sso-url      signed-in POST /v1/accounts/me/sso/authorization {$FLOW,"state":"af0ifjsldkj-2b7x","password":"seven blue herons"}
      sso-linked   signed-in POST /v1/accounts/me/sso {$FLOW,"code":"$GRANT"}
      sso-own-link signed-in GET /v1/accounts/me/sso
      sso-links    ann GET /v1/sso/links
      """
          .replace(
              "$FLOW",
              "\"origin\":\"http://127.0.0.1:9000\",\"verifier\":\"" + "v".repeat(43) + '"');

  private static final String ON_A_FOLLOWER =
      """
      not-leader guest POST /chat {"type":"room_add","user":"fay","room":"new"}
      """;

  private static final String PAGING =
      """
      -           ann PUT /v1/groups/oncall/paging {"every":300}
      -           ann PUT /v1/rooms/general/messages/p1 {"text":"@oncall the database is down"}
      pages       ann GET /v1/pages
      taken-pages ann POST /v1/pages/take {"pages":[$INDEX]}
      page-history ann GET /v1/pages/history
      """;

  private final DescribedAnswers api = new DescribedAnswers();
  private final Map<String, JsonNode> events = new TreeMap<>();
  private final Set<JsonNode> schemasWithExample = new HashSet<>();
  private final Set<Path> files = new HashSet<>();
  private PopulatedChat chat;
  private String lastToken = "";
  private String lastGrant = "";
  private String lastOtp = "";
  @AutoClose private FakeProvider provider;
  private JsonNode lastCode = JSON.missingNode();

  @Test
  void nodes_send_what_the_examples_show() throws Exception {
    provider = new FakeProvider(() -> Instant.ofEpochMilli(node.nowMillis));
    provider.signInAs("248", Map.of("email", "sam@example.org"));
    chat =
        new PopulatedChat(
            start(provider.settings(), "hooks.allowed-targets = [\"http://127.0.0.1:1\"]"));
    chat.join("ann");
    chat.join("bob");
    try (EventReader stream = node.events("/v1/events", "Authorization", "Bearer token-bob")) {
      done("ann", "PUT", "/v1/rooms/ops", "");
      done("ann", "PUT", "/v1/rooms/ops/topic", "{\"topic\":\"what breaks\"}");
      done("ann", "PATCH", "/v1/rooms/ops", "{\"slowMode\":1}");
      leave("carl", "ops");
      converse("/v1/rooms/ops/messages/");
      converse("/v1/dms/bob/messages/");
      done("ann", "PUT", "/v1/dms/bob/typing", "");
      done("bob", "PUT", "/v1/rooms/ops/read-marker", "{\"index\":3}");
      done("ann", "PUT", "/v1/accounts/bob/role", "{\"role\":\"moderator\"}");
      readUntil(stream, "role");
      portray("ann", "Ann Lee");
      readUntil(stream, "people");

      node.awaitIndexed();
      play(READING);

      try (EventReader later = node.events("/v1/events", "Authorization", "Bearer token-bob")) {
        readUntil(later, "snapshot");
      }

      done("ann", "DELETE", "/v1/rooms/ops", "");
      readUntil(stream, "room_delete");

      // Not earlier, because a stream whose session has ended gets no more events.
      done("bob", "DELETE", "/v1/session", "");
      readUntil(stream, "session-ended");
    }
    for (Map.Entry<String, JsonNode> event : events.entrySet()) {
      String schema = SCHEMAS.getOrDefault(event.getKey(), "Event");
      assertThat(api.mistakes(schema, event.getValue())).as(event.getKey()).isEmpty();
      compare("events", event.getKey(), event.getValue());
    }

    play(MANAGING);
    play(SINGLE_SIGN_ON);
    play(PAGING);
    chat.apply(new MailCommand.SetAddress(chat.session("ann"), "ann@example.org", "secret"));
    play("email ann GET /v1/accounts/me/email");
    node.status.set(HttpFixture.following(1, Optional.of(HttpFixture.NODE1)));
    play(ON_A_FOLLOWER);
    assertThat(api.answersExcept(schemasWithExample)).as("answers without an example").isEmpty();
    try (Stream<Path> written = Files.list(FOLDER.resolve("answers"))) {
      assertThat(written).as("examples that no request shows").isSubsetOf(files);
    }
  }

  private void play(String story) throws IOException {
    for (String line : story.lines().filter(line -> !line.isEmpty()).toList()) {
      String[] words =
          line.replace("$GRANT", lastGrant)
              .replace("$OTP", lastOtp)
              .replace("$INDEX", Long.toString(node.chat.lastAppliedIndex()))
              .replace("$code", lastCode.path("code").asText())
              .replace("$deviceCode", lastCode.path("deviceCode").asText())
              .split(" +", 5);
      step(words[0], words[1], words[2], words[3], words.length == 5 ? words[4] : "");
    }
  }

  private void step(String example, String who, String method, String path, String body)
      throws IOException {
    if (body.startsWith("{")) {
      checkRequest(who, method, path, (ObjectNode) JSON.readTree(body));
    }
    Reply reply = ask(who, method, path, body);
    String exchange = method + " " + path + " " + reply.body();
    assertThat(reply.status() >= 400).as(exchange).isEqualTo(example.startsWith("problem"));
    assertThat(api.mistakes(method, path, reply)).as(exchange).isEmpty();
    lastToken = reply.json().path("token").asText(lastToken);
    JsonNode answer = reply.json();
    if (example.equals("sso-url")) {
      lastGrant = provider.authorize(answer.path("url").asText());
      // The port and the nonce differ in each run.
      ((ObjectNode) answer).put("url", "https://login.example.org/authorize?client_id=dchat");
    }
    lastOtp = answer.has("qr") ? TotpExamples.code(answer, node.nowMillis) : lastOtp;
    lastCode = reply.json().has("deviceCode") ? reply.json() : lastCode;
    if (!example.equals("-")) {
      compare("answers", example, answer);
      schemasWithExample.addAll(api.schemasOf(method, path, reply));
    }
  }

  /** The body is as described, and the node misses each field that the description requires. */
  private void checkRequest(String who, String method, String path, ObjectNode body) {
    assertThat(api.mistakesOfRequest(method, path, body)).as(path).isEmpty();
    for (String field : api.requiredFields(method, path)) {
      Reply reply = ask(who, method, path, body.deepCopy().without(field).toString());
      assertThat(reply.code()).as(path + " without " + field).isEqualTo("missing-field");
    }
  }

  private Reply ask(String who, String method, String path, String body) {
    return who.equals("signed-in")
        ? new Person(node, who, lastToken).ask(method, path, body)
        : chat.ask(who, method, path, body);
  }

  /** Gives somebody a display name and a picture. */
  private void portray(String name, String displayName) throws IOException {
    // The header of a GIF with 64 by 64 pixels.
    String picture = "GIF89a@\0@\0\0\0\0;";
    step("upload", name, "PUT", "/v1/files/f3?name=me.gif", picture);
    done(name, "PUT", "/v1/accounts/me/picture", "{\"file\":\"f3\"}");
    done(name, "PUT", "/v1/accounts/me/display-name", "{\"displayName\":\"" + displayName + "\"}");
  }

  /** Lets somebody write a message and delete the account. */
  private void leave(String name, String room) {
    chat.join(name);
    chat.post(name, room, "bye");
    chat.apply(new DeleteAccount(chat.session(name), chat.account(name)));
  }

  /** Sends messages and changes each in every way. */
  private void converse(String place) {
    String reaction = place + "m1/reactions/%F0%9F%91%8D";
    done("ann", "PUT", place + "m0", "{\"text\":\"wrong window\"}");
    done("ann", "DELETE", place + "m0", "");
    done("ann", "PUT", place + "m1", "{\"text\":\"firts\"}");
    done("ann", "PATCH", place + "m1", "{\"text\":\"first\"}");
    done("ann", "PUT", reaction, "");
    done("ann", "PUT", place + "m1/pin", "");
    String file = "/v1/files/" + (place.contains("dms") ? "f2" : "f1");
    done("ann", "PUT", file + "?name=log.txt&size=4", "line");
    String answer = "{\"text\":\"second\",\"replyTo\":\"m1\",\"files\":[\"%s\"]}";
    done("ann", "PUT", place + "m2", answer.formatted(file.substring("/v1/files/".length())));
    done("ann", "PUT", reaction.replace("8D", "8E"), "");
    done("ann", "DELETE", reaction.replace("8D", "8E"), "");
  }

  /** Keeps the last event of each type. */
  private void readUntil(EventReader stream, String last) throws IOException {
    String type = "";
    while (!type.equals(last)) {
      EventReader.Event event = stream.next().orElseThrow(() -> new AssertionError("no " + last));
      type = event.type();
      events.put(type, event.data());
    }
  }

  private void done(String name, String method, String path, String body) {
    Reply reply = chat.ask(name, method, path, body);
    assertThat(reply.status()).as(path + " " + reply.body()).isBetween(200, 299);
  }

  /** Returns the file with the example of an event. */
  static Path event(String type) {
    return file("events", type);
  }

  private static Path file(String kind, String name) {
    return FOLDER.resolve(kind).resolve(name + ".json");
  }

  /** Compares texts, so that the order of the fields counts. */
  private void compare(String kind, String name, JsonNode sent) throws IOException {
    JsonNode stable = stable(sent);
    Path file = file(kind, name);
    files.add(file);
    if (WRITES) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, JSON.writeValueAsString(stable) + "\n");
    }
    assertThat(file).as("write it with -Ddchat.examples.write=true").exists();
    assertThat(stable).as(file.toString()).hasToString(JSON.readTree(file.toFile()).toString());
  }

  /** Replaces values that differ between two runs. */
  private JsonNode stable(JsonNode sent) throws IOException {
    return JSON.readTree(
        TotpExamples.stable(sent.toString())
            .replaceAll("\\w{8}(-\\w{4}){3}-\\w{12}", "an-id-chosen-by-the-node")
            .replaceAll("((commit|applied|lastLog|match)Index\":)\\d+", "$130")
            .replaceAll("(\"(token|secret|key)\":\"|/hooks/alerts/)[\\w-]+", "$1a-random-value")
            .replaceAll("(\"code\":\"|#invite=)[a-z2-9]{16}", "$1arandomcode23456")
            .replaceAll("(\"code\":\"|#code=)\\w{4}(-\\w{4}){2}\"", "$1ABCD-EFGH-JKLM\"")
            .replaceAll("(\"deviceCode\":\")[\\w.-]+", "$1a-random-value")
            .replace(node.uri("").toString(), "http://127.0.0.1:9000")
            .replace(folder.toString(), "/var/lib/dchat"));
  }
}
