package dchat.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.SharedFile;
import dchat.http.HttpFixture.Reply;
import dchat.storage.Statements;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.sql.DriverManager;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Files of messages, over HTTP. */
@Timeout(120)
class FilesTest extends HttpTest {
  private static final int PART = SharedFile.PART_BYTES;

  /** The first bytes of a picture with 640 times 480 pixels. */
  private static final byte[] PNG =
      HexFormat.of().parseHex("89504e470d0a1a0a0000000d4948445200000280000001e008");

  private final HttpClient client = HttpClient.newHttpClient();
  private PopulatedChat chat;
  private Person ann;
  private Person bob;

  @BeforeEach
  void open() throws Exception {
    start();
    chat = new PopulatedChat(node);
    policy("files.max-mib", "1");
    ann = Person.registered(node, "ann");
    bob = Person.registered(node, "bob");
  }

  private void policy(String setting, String value) {
    String change = "{\"%s\":\"%s\"}".formatted(setting, value);
    Reply changed = chat.ask("administrator", "PATCH", "/v1/policy", change);
    assertThat(changed.status()).as(changed.body()).isEqualTo(200);
  }

  private static byte[] bytes(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }

  private Reply send(Person sender, String method, String path, byte[] body) {
    return node.send(
        node.request(path)
            .headers("Authorization", "Bearer " + sender.token(), "Content-Type", "Text/CSV; a=b")
            .method(method, BodyPublishers.ofByteArray(body))
            .build());
  }

  private void upload(String id, String name, byte[] content) {
    Reply stored = send(ann, "PUT", "/v1/files/" + id + "?name=" + name, content);
    assertThat(stored.status()).as(stored.body()).isEqualTo(200);
    assertThat(stored.json().path("received").asInt()).isEqualTo(content.length);
  }

  private HttpResponse<byte[]> download(Person reader, String id, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        node.request("/v1/files/" + id).header("Authorization", "Bearer " + reader.token());
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  @Test
  void a_message_lists_its_files_and_its_readers_can_read_them() throws Exception {
    byte[] table = bytes(2 * PART + 7);
    upload("f1", "a%20%22cat%22.png", PNG);
    upload("f2", "..%2Fsales.csv", table);
    assertThat(bob.get("/v1/files/f2").code()).as("no message yet").isEqualTo("unknown-file");

    Reply posted = ann.put("/v1/rooms/general/messages/m1", "{\"files\":[\"f2\",\"f1\"]}");
    assertThat(posted.status()).as(posted.body()).isEqualTo(201);

    JsonNode message = bob.get("/v1/rooms/general/messages").json().at("/messages/0");
    assertThat(message.path("text").asText()).isEqualTo("sales.csv, a \"cat\".png");
    assertThat(message.path("files"))
        .hasToString(
            "[{\"id\":\"f2\",\"name\":\"sales.csv\",\"type\":\"text/csv\",\"size\":262151},{\"id\":\"f1\",\"name\":\"a"
                + " \\\"cat\\\".png\",\"type\":\"image/png\",\"size\":25,"
                + "\"width\":640,\"height\":480}]");
    assertThat(node.get("/messages").json().get(0).path("files")).isEqualTo(message.path("files"));

    HttpResponse<byte[]> saved = download(bob, "f2");
    assertThat(saved.body()).isEqualTo(table);
    assertThat(saved.headers().firstValue("Content-Type")).contains("application/octet-stream");
    assertThat(saved.headers().firstValue("Content-Disposition").orElseThrow())
        .startsWith("attachment; filename=\"sales.csv\"");
    assertThat(saved.headers().firstValue("X-Content-Type-Options")).contains("nosniff");
    assertThat(saved.headers().firstValue("Content-Security-Policy").orElseThrow())
        .contains("sandbox");
    HttpResponse<byte[]> shown = download(bob, "f1");
    assertThat(shown.headers().firstValue("Content-Type")).contains("image/png");
    assertThat(shown.headers().firstValue("Content-Disposition").orElseThrow())
        .startsWith("inline");
  }

  @Test
  void readers_get_a_part_of_a_file_and_nothing_if_they_have_it() throws Exception {
    byte[] content = bytes(3 * PART);
    upload("f1", "a.bin", content);

    HttpResponse<byte[]> part = download(ann, "f1", "Range", "bytes=131070-131080");
    assertThat(part.statusCode()).isEqualTo(206);
    assertThat(part.body()).isEqualTo(Arrays.copyOfRange(content, 131_070, 131_081));
    String tag = part.headers().firstValue("ETag").orElseThrow();
    assertThat(download(ann, "f1", "If-None-Match", tag).statusCode()).isEqualTo(304);
    String digest =
        Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-256").digest(content));
    HttpResponse<byte[]> rest =
        download(ann, "f1", "Range", "bytes=393215-", "Want-Repr-Digest", "sha-256=1");
    assertThat(rest.body()).containsExactly(content[content.length - 1]);
    assertThat(rest.headers().firstValue("Repr-Digest")).contains("sha-256=:" + digest + ":");
  }

  @Test
  void only_who_can_read_the_message_can_read_the_file() {
    assertThat(ann.put("/v1/rooms/secret", "{\"private\":true}").status()).isEqualTo(201);
    for (String id : new String[] {"f1", "f2", "f3"}) {
      upload(id, "a.txt", bytes(10));
    }
    assertThat(ann.put("/v1/rooms/secret/messages/m1", "{\"files\":[\"f1\"]}").status())
        .isEqualTo(201);
    assertThat(ann.put("/v1/dms/ann/messages/m1", "{\"files\":[\"f2\"]}").status()).isEqualTo(201);
    assertThat(ann.put("/v1/dms/bob/messages/m2", "{\"files\":[\"f3\"]}").status()).isEqualTo(201);

    assertThat(ann.get("/v1/files/f1").status()).isEqualTo(200);
    assertThat(bob.get("/v1/files/f1").code()).isEqualTo("unknown-file");
    assertThat(bob.get("/v1/files/f2").code()).isEqualTo("unknown-file");
    assertThat(bob.get("/v1/files/f3").status()).isEqualTo(200);
    var chat = new PopulatedChat(node);
    String ids = chat.ask("administrator", "GET", "/v1/accounts/ann/export", "").body();
    for (String id : new String[] {"f1", "f2", "f3"}) {
      assertThat(ids).contains("\"id\":\"" + id + "\"");
      assertThat(chat.ask("administrator", "GET", "/v1/files/" + id, "").status())
          .as("of an exported person")
          .isEqualTo(200);
    }
    assertThat(node.get("/v1/files/f3").code()).as("a guest").isEqualTo("unknown-file");
    assertThat(bob.get("/v1/dms/ann/messages").json().at("/messages/0/files/0/id").asText())
        .isEqualTo("f3");
  }

  @Test
  void a_repeated_upload_takes_effect_once() {
    byte[] content = bytes(2 * PART + 1);
    upload("f1", "a.txt", content);
    long entries = node.chat.lastAppliedIndex();
    upload("f1", "a.txt", content);
    assertThat(node.chat.lastAppliedIndex()).as("only the announcement").isEqualTo(entries + 1);

    content[PART]++;
    assertThat(send(ann, "PUT", "/v1/files/f1?name=a.txt", content).code()).isEqualTo("id-reused");
    assertThat(send(bob, "PUT", "/v1/files/f1?name=a.txt", content).code()).isEqualTo("id-reused");

    String message = "{\"text\":\"look\",\"files\":[\"f1\"]}";
    assertThat(ann.put("/v1/rooms/general/messages/m1", message).status()).isEqualTo(201);
    assertThat(ann.put("/v1/rooms/general/messages/m1", message).status()).isEqualTo(200);
    assertThat(ann.put("/v1/rooms/general/messages/m2", message).code())
        .as("a file has one message")
        .isEqualTo("unknown-file");
    assertThat(ann.put("/v1/rooms/general/messages/m1", "{\"text\":\"look\"}").code())
        .isEqualTo("id-reused");
  }

  @Test
  void an_interrupted_upload_continues_where_it_ended() throws Exception {
    byte[] content = bytes(2 * PART + 5);
    byte[] beginning = Arrays.copyOf(content, PART + 100);
    Reply first = send(ann, "PUT", "/v1/files/f1?name=a.txt&size=" + content.length, beginning);
    assertThat(first.json().path("received").asInt()).as(first.body()).isEqualTo(PART);
    assertThat(ann.put("/v1/rooms/general/messages/m1", "{\"files\":[\"f1\"]}").code())
        .isEqualTo("unknown-file");

    Reply progress = ann.ask("HEAD", "/v1/files/f1", "");
    assertThat(progress.status()).isEqualTo(204);
    assertThat(progress.header("Upload-Offset")).contains(Integer.toString(PART));
    assertThat(progress.header("Upload-Length")).contains(Integer.toString(content.length));

    byte[] rest = Arrays.copyOfRange(content, PART, content.length);
    assertThat(send(ann, "PATCH", "/v1/files/f1?offset=1", rest).code())
        .isEqualTo("invalid-parameter");
    assertThat(send(bob, "PATCH", "/v1/files/f1?offset=" + PART, rest).code())
        .isEqualTo("unknown-file");
    assertThat(send(ann, "PATCH", "/v1/files/f1?offset=" + PART, content).code())
        .as("too long")
        .isEqualTo("bad-request");
    Reply last = send(ann, "PATCH", "/v1/files/f1?offset=" + PART, rest);
    assertThat(last.json().path("received").asInt()).as(last.body()).isEqualTo(content.length);
    assertThat(download(ann, "f1").body()).isEqualTo(content);
  }

  @Test
  void what_cannot_be_stored_is_refused_in_plain_words_and_messages_still_work() {
    assertProblem(send(ann, "PUT", "/v1/files/f1?name=a", new byte[0]), 422, "empty-file");
    Reply large = send(ann, "PUT", "/v1/files/f1?name=a&size=1048577", PNG);
    assertProblem(large, 413, "file-too-large");
    assertThat(large.body()).contains("The limit here is 1 MiB.", "files.max-mib");
    assertProblem(
        node.send(node.request("/v1/files/f1").PUT(BodyPublishers.ofByteArray(PNG)).build()),
        401,
        "sign-in-required");

    node.diskIsAlmostFull = true;
    assertProblem(send(ann, "PUT", "/v1/files/f1?name=a", PNG), 507, "storage-full");
    assertThat(ann.put("/v1/rooms/general/messages/m1", "{\"text\":\"hi\"}").status())
        .isEqualTo(201);
  }

  @Test
  void a_members_message_does_not_wait_for_a_check_of_free_space() throws Exception {
    int checks = node.freeSpaceChecks.get();
    assertThat(ann.put("/v1/rooms/general/messages/m1", "{\"text\":\"hi\"}").status())
        .isEqualTo(201);
    assertThat(node.freeSpaceChecks).hasValue(checks);
  }

  @Test
  void the_policy_says_who_may_send_how_much() {
    policy("files.mib-per-day", "1");
    upload("f1", "a.bin", bytes(5 * PART));
    upload("f1", "a.bin", bytes(5 * PART));
    Reply more = send(ann, "PUT", "/v1/files/f2?name=b", bytes(4 * PART));
    assertProblem(more, 409, "file-limit");
    assertThat(more.body()).contains("1 MiB a day");
    upload("f2", "b.bin", bytes(3 * PART));
    assertThat(send(bob, "PUT", "/v1/files/f3?name=b", PNG).status()).isEqualTo(200);
    node.nowMillis += 25L * 60 * 60_000;
    upload("f4", "c.bin", bytes(8 * PART));

    policy("files.from", "moderators");
    assertProblem(send(bob, "PUT", "/v1/files/f5?name=b", PNG), 403, "not-allowed");
    upload("f5", "the%20owner%20may.png", PNG);
  }

  @Test
  void the_policy_can_limit_all_files_together() {
    policy("files.total-mib", "1");
    upload("f1", "a.bin", bytes(5 * PART));
    upload("f1", "a.bin", bytes(5 * PART));
    assertThat(ann.get("/v1/files").json().path("left").asLong()).isEqualTo(3L * PART);

    Reply more = send(bob, "PUT", "/v1/files/f2?name=b", bytes(3 * PART + 1));
    assertProblem(more, 507, "storage-full");
    assertThat(more.body()).contains("1 MiB", "files.total-mib");

    // A file that has begun counts in full, and can be finished.
    String begun = "/v1/files/f2?name=b&size=" + 3 * PART;
    assertThat(send(bob, "PUT", begun, bytes(PART)).status()).isEqualTo(200);
    assertProblem(send(ann, "PUT", "/v1/files/f3?name=c", PNG), 507, "storage-full");
    String rest = "/v1/files/f2?offset=" + PART;
    assertThat(send(bob, "PATCH", rest, bytes(2 * PART)).status()).isEqualTo(200);

    ann.put("/v1/rooms/general/messages/m1", "{\"files\":[\"f1\"]}");
    ann.delete("/v1/rooms/general/messages/m1");
    upload("f3", "c.bin", bytes(5 * PART));
    policy("files.total-mib", "unlimited");
    upload("f4", "d.bin", bytes(PART));
  }

  @Test
  void people_have_a_picture_until_they_or_a_moderator_remove_it() {
    upload("f1", "ann.png", PNG);
    upload("f2", "ann.txt", bytes(9));
    upload("f3", "ann2.png", PNG);
    String mine = "/v1/accounts/me/picture";
    assertThat(ann.put(mine, "{\"file\":\"f1\"}").status()).isEqualTo(200);
    assertThat(ann.put(mine, "{\"file\":\"f1\"}").status()).isEqualTo(200);
    assertProblem(ann.put(mine, "{\"file\":\"f2\"}"), 422, "not-a-picture");
    assertProblem(bob.put(mine, "{\"file\":\"f3\"}"), 404, "unknown-file");
    assertThat(node.get("/v1/people").json())
        .hasToString("{\"people\":[{\"name\":\"ann\",\"picture\":\"f1\"}]}");
    assertThat(node.get("/v1/files/f1").status()).isEqualTo(200);
    assertThat(ann.put("/v1/rooms/general/messages/m1", "{\"files\":[\"f1\"]}").code())
        .isEqualTo("unknown-file");

    assertThat(ann.put(mine, "{\"file\":\"f3\"}").status()).isEqualTo(200);
    assertThat(node.get("/v1/files/f1").code()).isEqualTo("unknown-file");
    assertProblem(bob.delete("/v1/accounts/ann/picture"), 403, "not-allowed");
    assertThat(send(bob, "PUT", "/v1/files/f4?name=b", PNG).status()).isEqualTo(200);
    assertThat(bob.put(mine, "{\"file\":\"f4\"}").status()).isEqualTo(200);
    assertThat(ann.delete("/v1/accounts/bob/picture").status()).as("the owner").isEqualTo(200);
    assertThat(ann.delete(mine).status()).isEqualTo(200);
    assertThat(node.get("/v1/people").json().path("people")).isEmpty();
  }

  @Test
  void a_late_copy_of_a_removal_leaves_a_newer_picture() {
    String mine = "/v1/accounts/me/picture";
    String[] headers = {"Authorization", "Bearer " + ann.token(), "Idempotency-Key", "k1"};
    assertThat(Person.ask(node, "DELETE", mine, "", headers).status()).isEqualTo(200);
    upload("f1", "ann.png", PNG);
    assertThat(ann.put(mine, "{\"file\":\"f1\"}").status()).isEqualTo(200);

    Reply late = Person.ask(node, "DELETE", mine, "", headers);
    assertThat(node.get("/v1/people").json().findValuesAsText("picture")).containsExactly("f1");
    assertThat(late.header("Idempotency-Replayed")).hasValue("true");
  }

  @Test
  void moderators_see_what_uses_the_space_but_not_what_they_cannot_read() {
    assertThat(bob.put("/v1/rooms/secret", "{\"private\":true}").status()).isEqualTo(201);
    upload("f1", "a.txt", bytes(10));
    upload("f2", "b.txt", bytes(200));
    send(bob, "PUT", "/v1/files/f3?name=plan.txt", bytes(30));
    send(bob, "PUT", "/v1/files/f4?name=gone.txt", bytes(400));
    ann.put("/v1/rooms/general/messages/m1", "{\"files\":[\"f1\"]}");
    ann.put("/v1/dms/bob/messages/m2", "{\"files\":[\"f2\"]}");
    bob.put("/v1/rooms/secret/messages/m3", "{\"files\":[\"f3\"]}");
    bob.put("/v1/rooms/general/messages/m4", "{\"files\":[\"f4\"]}");
    bob.delete("/v1/rooms/general/messages/m4");

    assertThat(bob.get("/v1/files").code()).isEqualTo("not-allowed");
    JsonNode usage = chat.ask("administrator", "GET", "/v1/files", "").json();
    assertThat(usage.path("files").asInt()).isEqualTo(3);
    assertThat(usage.path("bytes").asInt()).isEqualTo(240);
    assertThat(usage.path("left").asLong()).isEqualTo(1L << 40);
    assertThat(usage.path("people"))
        .hasToString(
            "[{\"user\":\"ann\",\"files\":2,\"bytes\":210},{\"user\":\"bob\",\"files\":1,\"bytes\":30}]");
    assertThat(usage.path("rooms"))
        .hasToString(
            "[{\"room\":\"\",\"files\":2,\"bytes\":230},{\"room\":\"general\",\"files\":1,\"bytes\":10}]");
    assertThat(usage.path("largest").findValuesAsText("name")).containsExactly("", "", "a.txt");
    assertThat(usage.path("largest").findValuesAsText("id")).containsExactly("", "", "f1");
  }

  @Test
  void a_file_disappears_with_its_message() {
    upload("f1", "a.txt", bytes(10));
    ann.put("/v1/rooms/general/messages/m1", "{\"files\":[\"f1\"]}");
    assertThat(ann.delete("/v1/rooms/general/messages/m1").status()).isEqualTo(200);

    assertThat(ann.get("/v1/files/f1").code()).isEqualTo("unknown-file");
    assertThat(ann.get("/v1/rooms/general/messages").json().at("/messages/0").has("files"))
        .isFalse();
  }

  @Test
  void a_damaged_file_is_refused_instead_of_being_sent() throws Exception {
    byte[] content = bytes(2 * PART + 7);
    upload("f1", "a.bin", bytes(10));
    upload("f2", "b.bin", content);
    try (var sql =
        new Statements(DriverManager.getConnection("jdbc:sqlite:" + folder + "/chat.db"))) {
      sql.execute(
          "UPDATE chat_file_part SET bytes = zeroblob(length(bytes)) WHERE length(bytes) < 99");
    }

    Reply small = ann.get("/v1/files/f1");
    assertThat(small.status()).isEqualTo(503);
    assertThat(small.body()).contains("The file is damaged");
    assertThat(download(ann, "f1", "Range", "bytes=2-5").statusCode()).isEqualTo(503);
    assertThat(download(ann, "f1", "Want-Repr-Digest", "sha-256=1").statusCode()).isEqualTo(503);
    assertThat(send(ann, "PUT", "/v1/files/f1?name=a.bin", bytes(10)).body())
        .contains("The file is damaged");

    assertThatThrownBy(() -> download(ann, "f2")).isInstanceOf(IOException.class);
    assertThat(ann.get("/v1/files/f2").body()).as("known by now").contains("The file is damaged");
  }

  @Test
  void a_range_after_the_end_is_answered_with_the_size() throws Exception {
    upload("f1", "a.bin", bytes(10));

    for (String range : List.of("bytes=10-", "bytes=11-20", "bytes=-0", "bytes=10-,12-")) {
      Reply refused =
          Person.ask(
              node,
              "GET",
              "/v1/files/f1",
              "",
              "Authorization",
              "Bearer " + ann.token(),
              "Range",
              range);
      assertProblem(refused, 416, "range-not-satisfiable");
      assertThat(refused.header("Content-Range")).hasValue("bytes */10");
    }
  }

  @Test
  void ranges_are_cut_to_the_file_and_ignored_if_they_make_no_sense() throws Exception {
    upload("f1", "a.txt", "0123456789".getBytes(US_ASCII));

    Map.of("-3", "789", "-30", "0123456789", "8-30", "89", "1-2,50-", "12")
        .forEach((range, text) -> assertThat(ranges(range, 206)).as(range).isEqualTo(text));
    assertThat(ranges("0-1,-2", 206))
        .containsSubsequence("bytes 0-1/10\r\n\r\n01\r\n--", "bytes 8-9/10\r\n\r\n89\r\n--")
        .endsWith("--\r\n");
    for (String ignored : List.of("5-2", "x", "0-0,".repeat(30) + "1-1")) {
      assertThat(ranges(ignored, 200)).isEqualTo("0123456789");
    }
    assertThat(download(ann, "f1", "Range", "bytes=2-", "If-Range", "\"another\"").statusCode())
        .isEqualTo(200);
  }

  private String ranges(String ranges, int status) {
    String[] headers = {"Authorization", "Bearer " + ann.token(), "Range", "bytes=" + ranges};
    Reply reply = Person.ask(node, "GET", "/v1/files/f1", "", headers);
    assertThat(reply.status()).as(ranges).isEqualTo(status);
    assertThat(reply.header("Accept-Ranges")).hasValue("bytes");
    return reply.body();
  }

  /** Reading a damaged part would fail, so an answer shows that the part wasn't read. */
  @Test
  void a_small_answer_does_not_read_the_whole_file() throws Exception {
    String[] wantsDigest = {"Want-Repr-Digest", "sha-256=1", "Range", "bytes=-1"};
    for (String id : List.of("f1", "f2", "f3")) {
      upload(id, "a.bin", bytes(PART + 7));
    }
    var digest = download(ann, "f1", wantsDigest).headers().firstValue("Repr-Digest");
    String tag = download(ann, "f2").headers().firstValue("ETag").orElseThrow();
    try (var sql =
        new Statements(DriverManager.getConnection("jdbc:sqlite:" + folder + "/chat.db"))) {
      sql.execute("UPDATE chat_file_part SET bytes = zeroblob(length(bytes)) WHERE number = 0");
    }

    assertThat(download(ann, "f1", wantsDigest).headers().firstValue("Repr-Digest"))
        .isPresent()
        .isEqualTo(digest);
    assertThat(
            download(ann, "f2", "Want-Repr-Digest", "sha-256=1", "If-None-Match", tag).statusCode())
        .isEqualTo(304);
    assertThat(download(ann, "f3", "Range", "bytes=-1").statusCode()).isEqualTo(206);
  }

  @Test
  void deleting_a_file_does_not_give_the_allowance_back() {
    policy("files.mib-per-day", "1");
    upload("f1", "a.bin", bytes(5 * PART));
    ann.put("/v1/rooms/general/messages/m1", "{\"files\":[\"f1\"]}");
    ann.delete("/v1/rooms/general/messages/m1");

    for (String id : List.of("f1", "f2")) {
      assertProblem(
          send(ann, "PUT", "/v1/files/" + id + "?name=b", bytes(4 * PART)), 409, "file-limit");
    }
    upload("f2", "b.bin", bytes(3 * PART));
    node.nowMillis += 25L * 60 * 60_000;
    upload("f3", "c.bin", bytes(8 * PART));
  }

  @Test
  void a_photo_with_much_metadata_has_its_size_however_it_is_sent() {
    ByteBuffer photo = ByteBuffer.allocate(3 * PART).putShort((short) 0xffd8);
    for (int i = 0; i < 5; i++) {
      photo.putInt(0xffe2_0000 | 60_002).put(bytes(60_000));
    }
    byte[] content = photo.put(HexFormat.of().parseHex("ffc000110801e0028003")).array();

    upload("f1", "a.jpg", content);
    upload("f1", "a.jpg", content);
    send(
        ann, "PUT", "/v1/files/f2?name=b.jpg&size=" + content.length, Arrays.copyOf(content, PART));
    send(ann, "PATCH", "/v1/files/f2?offset=" + PART, Arrays.copyOfRange(content, PART, 3 * PART));

    ann.put("/v1/rooms/general/messages/m1", "{\"files\":[\"f1\",\"f2\"]}");
    JsonNode files = bob.get("/v1/rooms/general/messages").json().at("/messages/0/files");
    assertThat(files.findValuesAsText("width")).containsExactly("640", "640");
    assertThat(files.findValuesAsText("height")).containsExactly("480", "480");
  }

  @Test
  void a_preview_loses_its_metadata_and_leaves_its_file_as_it_is() throws Exception {
    String comment = SamplePreview.text("fffe0006") + "home";
    String exif = SamplePreview.text("ffffe10005") + "GPS";
    String data = SamplePreview.text("01ff00ffd002");
    String sent = new StringBuilder(SamplePreview.with(data + comment)).insert(2, exif) + "tail";
    for (int attempt = 0; attempt < 2; attempt++) {
      upload("f1", "a.mp4", bytes(PART + 7));
      assertThat(ann.put("/v1/files/f1/preview", sent).status()).isEqualTo(200);
    }
    assertProblem(bob.get("/v1/files/f1/preview"), 404, "unknown-file");
    ann.put("/v1/rooms/general/messages/m1", "{\"files\":[\"f1\"]}");

    assertThat(bob.get("/v1/rooms/general/messages").json().at("/messages/0/files").toString())
        .endsWith("\"width\":4,\"height\":3,\"preview\":true}]");
    HttpResponse<byte[]> preview = download(bob, "f1/preview");
    assertThat(preview.body()).isEqualTo(SamplePreview.encode(SamplePreview.with(data)));
    assertThat(preview.headers().firstValue("Content-Type")).contains("image/jpeg");
    String tag = preview.headers().firstValue("ETag").orElseThrow();
    assertThat(download(bob, "f1/preview", "If-None-Match", tag).statusCode()).isEqualTo(304);
    assertThat(download(bob, "f1").body()).isEqualTo(bytes(PART + 7));
    ann.delete("/v1/rooms/general/messages/m1");
    assertThat(download(bob, "f1/preview", "If-None-Match", tag).statusCode()).isEqualTo(404);
  }

  @Test
  void a_preview_keeps_a_duration_but_no_other_comment() throws Exception {
    String plain = SamplePreview.with("x");
    for (String value : List.of("90", "9N")) {
      String comment = SamplePreview.text("fffe000d") + "duration=" + value;
      String sent = new StringBuilder(plain).insert(2, comment).toString();
      upload(value, "a.mp4", bytes(1000));
      ann.put("/v1/files/" + value + "/preview", sent);
      ann.put("/v1/rooms/general/messages/" + value, "{\"files\":[\"" + value + "\"]}");

      assertThat(download(bob, value + "/preview").body())
          .isEqualTo(SamplePreview.encode(value.equals("90") ? sent : plain));
    }
  }

  @Test
  void a_preview_is_a_whole_small_jpeg_and_does_not_make_its_file_a_picture() {
    upload("f1", "a.mp4", bytes(100));
    String path = "/v1/files/f1/preview";
    String good = SamplePreview.with("x");
    String wide = good.replace(SamplePreview.text("0004"), SamplePreview.text("0501"));
    for (String bad : List.of("<svg/>", wide, SamplePreview.with("x".repeat(100)))) {
      assertProblem(ann.put(path, bad), 400, "bad-request");
    }
    for (int length = 0; length < good.length(); length++) {
      assertProblem(ann.put(path, good.substring(0, length)), 400, "bad-request");
    }
    assertProblem(ann.put(path, SamplePreview.with("x".repeat(96 * 1024))), 413, "body-too-large");
    assertProblem(bob.put(path, good), 404, "unknown-file");
    assertProblem(ann.get(path), 404, "unknown-file");

    assertThat(ann.put(path, good).status()).isEqualTo(200);
    assertProblem(ann.put("/v1/accounts/me/picture", "{\"file\":\"f1\"}"), 422, "not-a-picture");
  }
}
