package dchat.client.importer.exports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports as people really have them. */
class ExportTest {
  private static final String USERS =
      """
      [{"id":"U1","name":"ann","profile":{"display_name":"Ann","real_name":"Ann Lee"}},
       {"id":"U2","name":"bob.k","real_name":"Bob K","profile":{"display_name":""}},
       {"id":"U3","name":"carol","deleted":true}]
      """;

  private static final String CHANNELS =
      """
      [{"id":"C1","name":"ops","topic":{"value":"On call: <@U2>"},"pins":[{"id":"1355517523.000005"}]},
       {"id":"C2","name":"café-größe"}]
      """;

  private static final String OPS =
      """
      [{"type":"message","user":"U1","text":"a &lt;b&gt; <@U2> <#C2|x> <https://x.org|docs> <!here> :tada:",
        "ts":"1355517523.000005","reactions":[{"name":"+1::skin-tone-3","users":["U1","U2"]},
        {"name":"ourlogo","users":["U1"]}]},
       {"type":"message","subtype":"channel_join","user":"U1","text":"joined","ts":"1355517524.000000"},
       {"type":"message","user":"U2","text":"re\\u0007ply\\r\\n","ts":"1355517525.000100",
        "thread_ts":"1355517523.000005","edited":{"user":"U2","ts":"1355517530.000000"}},
       {"type":"message","subtype":"bot_message","username":"Jenkins CI","text":"",
        "attachments":[{"title":"Build 7","text":"failed"}],"ts":1355517526.000000},
       {"type":"message","user":"U9","user_profile":{"display_name":"zoë"},"text":"external",
        "files":[{"name":"a.png","permalink":"https://x/a.png","url_private":"https://x?t=secret"}],
        "ts":"1355517527.000000"}]
      """;

  @TempDir private Path folder;
  private final People people =
      KnownPeople.confirmed(List.of("ANN", "caro"), Map.of("carol", "caro"));
  private final Readers readers = new Readers(people, true, Set.of(), account -> false, Set.of());
  private Spool spool;

  @BeforeEach
  void open() throws IOException {
    spool = new Spool();
  }

  @AfterEach
  void close() throws IOException {
    spool.close();
  }

  private static Map<String, String> slack(String prefix) {
    Map<String, String> files = new LinkedHashMap<>();
    files.put(prefix + "users.json", USERS);
    files.put(prefix + "channels.json", CHANNELS);
    files.put(prefix + "ops/2012-12-14.json", OPS);
    files.put(
        prefix + "café-größe/2012-12-15.json",
        "[{\"user\":\"U3\",\"text\":\"hi\",\"ts\":\"1355600000.000000\"}]");
    return files;
  }

  private static byte[] zip(Map<String, String> files, Charset names) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var zip = new ZipOutputStream(bytes, names)) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
    return bytes.toByteArray();
  }

  private Path file(byte[] content) throws IOException {
    return Files.write(folder.resolve("export.zip"), content);
  }

  private String read(Path path) throws IOException {
    try (Export export = Export.open(path, people, readers, spool, Optional.of("ann"))) {
      return export.chat();
    }
  }

  private List<String> messages(int room) throws IOException {
    List<String> messages = new ArrayList<>();
    spool
        .rooms()
        .get(room)
        .read(0, (position, parts) -> parts.forEach(part -> messages.add(part.toString())));
    return messages;
  }

  @Test
  void a_room_that_is_named_after_a_long_id_gets_a_valid_name() throws IOException {
    String channel = "[{\"id\":\"" + "C".repeat(40) + "\",\"name\":\"日本\"}]";
    read(file(zip(Map.of("channels.json", channel), StandardCharsets.UTF_8)));
    assertThat(spool.rooms().getFirst().room().name()).isEqualTo("room-" + "C".repeat(27));
  }

  @Test
  void a_zip_file_that_ends_before_its_comment_is_damaged() throws IOException {
    byte[] zip = zip(slack(""), StandardCharsets.UTF_8);
    zip[zip.length - 1] = 1;
    assertThatExceptionOfType(UnusableExportException.class)
        .isThrownBy(() -> read(file(zip)))
        .withMessageContaining("damaged or incomplete");
  }

  @Test
  void a_day_that_begins_with_zeros_counts_as_damaged() throws IOException {
    Map<String, String> files = slack("");
    files.put("ops/2012-12-15.json", "\0\0\0\0\"C1\",\"text\":\"hi\"}]");
    read(file(zip(files, StandardCharsets.UTF_8)));
    assertThat(spool.omitted()).containsEntry(Omitted.DAMAGED, 1L);
    assertThat(messages(0)).hasSize(4);
  }

  @Test
  void a_time_of_any_size_is_no_time() throws IOException {
    Map<String, String> files = slack("");
    files.put(
        "ops/2012-12-14.json",
        "[{\"text\":\"a\",\"ts\":\"1e999999999\"},{\"text\":\"b\",\"ts\":\"1e-999999999\"}]");
    read(file(zip(files, StandardCharsets.UTF_8)));
    assertThat(spool.omitted()).containsEntry(Omitted.EMPTY, 2L);
  }

  @Test
  void messages_of_slack_become_plain_text() throws IOException {
    assertThat(read(file(zip(slack(""), StandardCharsets.UTF_8)))).isEqualTo("Slack");

    assertThat(spool.rooms())
        .extracting(Spool.Contents::room)
        .containsExactly(
            new Room("slack.C1", "ops", "slack", "On call: @bob.k", Optional.empty()),
            new Room("slack.C2", "cafe-grosse", "slack", "café-größe", Optional.empty())
                .with("café-größe", Optional.empty(), false));
    assertThat(messages(0))
        .containsExactly(
            "{\"id\":\"slack.C1.1355517523.000005\",\"user\":\"ANN\",\"account\":\"ANN\",\"text\":\"a"
                + " <b> @bob.k #cafe-grosse docs (https://x.org) @here 🎉\",\"at\":1355517523000,"
                + "\"pinned\":true,\"reactions\":[{\"emoji\":\"👍🏼\",\"accounts\":[\"ANN\"]}]}",
            "{\"id\":\"slack.C1.1355517525.000100\",\"user\":\"bob.k\",\"text\":\"reply\","
                + "\"at\":1355517525000,\"thread\":\"slack.C1.1355517523.000005\","
                + "\"editedAt\":1355517530000}",
            "{\"id\":\"slack.C1.1355517526.000000\",\"user\":\"Jenkins-CI\",\"text\":\"Build"
                + " 7\\nfailed\",\"at\":1355517526000}",
            "{\"id\":\"slack.C1.1355517527.000000\",\"user\":\"zoe\",\"text\":\"external\\n📎 a.png"
                + " https://x/a.png\",\"at\":1355517527000}");
    assertThat(messages(1)).singleElement().asString().contains("\"account\":\"caro\"");
    assertThat(people.realNames()).isEqualTo(Map.of("ANN", "Ann Lee"));
    assertThat(spool.omitted())
        .isEqualTo(
            Map.of(
                Omitted.NOTICES, 1L,
                Omitted.REACTIONS, 1L,
                Omitted.CUSTOM_EMOJI, 1L,
                Omitted.FILES, 1L));
  }

  @Test
  void it_doesnt_matter_how_the_files_were_packed_again() throws IOException {
    Map<String, String> byMac = new LinkedHashMap<>();
    slack("My export/")
        .forEach((name, text) -> byMac.put(Normalizer.normalize(name, Normalizer.Form.NFD), text));
    byMac.put("__MACOSX/My export/._channels.json", "x");
    byMac.put("My export/.DS_Store", "x");
    Path unpacked = folder.resolve("unpacked");
    for (Map.Entry<String, String> file : slack("").entrySet()) {
      Path path = unpacked.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
    byte[] plain = zip(slack(""), StandardCharsets.UTF_8);
    var nested = new ByteArrayOutputStream();
    try (var zip = new ZipOutputStream(nested)) {
      zip.putNextEntry(new ZipEntry("Downloads/export.zip"));
      zip.write(plain);
    }
    List<Path> all =
        List.of(
            Files.write(folder.resolve("mac.zip"), zip(byMac, StandardCharsets.UTF_8)),
            Files.write(folder.resolve("dos.zip"), zip(slack("a/"), Charset.forName("IBM437"))),
            Files.write(folder.resolve("latin.zip"), zip(slack(""), StandardCharsets.ISO_8859_1)),
            Files.write(folder.resolve("nested.zip"), nested.toByteArray()),
            unpacked);
    for (Path path : all) {
      try (Spool each = new Spool()) {
        Export.open(path, people, readers, each, Optional.of("ann")).close();
        assertThat(each.rooms())
            .as(path.toString())
            .extracting(Spool.Contents::size)
            .containsExactly(4, 1);
      }
    }
  }

  @Test
  void posts_of_mattermost_are_sorted_by_their_times() throws IOException {
    String export =
        """
        {"type":"version","version":1}
        {"type":"channel","channel":{"team":"t","name":"town-square","display_name":"Town Square","type":"O","header":"Hi :wave:"}}
        {"type":"channel","channel":{"team":"t","name":"board","display_name":"Der Vorstand","type":"P"}}
        {"type":"user","user":{"username":"ann","first_name":"Ann","last_name":"Lee","teams":[{"name":"t","channels":[{"name":"board"}]}]}}
        {"type":"post","post":{"team":"t","channel":"town-square","user":"zoe","message":"second","create_at":2000,"is_pinned":true}}
        {"type":"post","post":{"team":"t","channel":"town-square","user":"ann","message":"first","create_at":1000,
        {"type":"post","post":{"team":"t","channel":"town-square","user":"ann","message":"first","create_at":1000,"edit_at":1500,"reactions":[{"user":"ann","emoji_name":"tada","create_at":1}],"replies":[{"user":"zoe","message":"third","create_at":3000}]}}
        {"type":"post","post":{"team":"t","channel":"town-square","user":"ann","type":"system_join_channel","message":"joined","create_at":1}}
        {"type":"post","post":{"team":"t","channel":"gone","user":"ann","message":"x","create_at":1}}
        {"type":"direct_post","direct_post":{"user":"ann","message":"x","create_at":1}}
        """;

    assertThat(read(file(zip(Map.of("import.jsonl", export), StandardCharsets.UTF_8))))
        .isEqualTo("Mattermost");

    assertThat(spool.rooms())
        .extracting(Spool.Contents::room)
        .extracting(Room::name, Room::topic, Room::members)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple("town-square", "Hi 👋", Optional.empty()),
            org.assertj.core.groups.Tuple.tuple("der-vorstand", "", Optional.of(List.of("ANN"))));
    List<String> messages = messages(0);
    assertThat(messages).hasSize(3);
    assertThat(messages.get(0)).contains("first", "\"editedAt\":1500", "🎉", "\"account\":\"ANN\"");
    assertThat(messages.get(1)).contains("second", "\"pinned\":true");
    assertThat(messages.get(2)).contains("third", "\"thread\":\"mattermost.");
    assertThat(spool.omitted())
        .isEqualTo(
            Map.of(
                Omitted.DAMAGED, 1L,
                Omitted.NOTICES, 1L,
                Omitted.UNKNOWN_CHANNELS, 1L,
                Omitted.UNKNOWN_PARTICIPANTS, 1L));
  }

  @Test
  void files_come_along_if_the_export_has_them() throws IOException {
    Map<String, String> files = new LinkedHashMap<>();
    files.put("channels.json", "[{\"id\":\"C1\",\"name\":\"ops\"}]");
    files.put(
        "ops/2020-01-01.json",
        "[{\"user\":\"U1\",\"text\":\"\",\"ts\":\"1\",\"files\":[{\"id\":\"F1\",\"name\":\"a.png\"},"
            + "{\"id\":\"F2\",\"name\":\"b.png\"}]},"
            + "{\"user\":\"U1\",\"text\":\"again\",\"ts\":\"2\","
            + "\"files\":[{\"id\":\"F1\",\"name\":\"a.png\"}]}]");
    files.put("__uploads/F1/a.png", "picture");
    Path zip = file(zip(files, StandardCharsets.UTF_8));

    try (Export export = Export.open(zip, people, readers, spool, Optional.of("ann"))) {
      assertThat(messages(0))
          .containsExactly(
              "{\"id\":\"slack.C1.1.000000\",\"user\":\"U1\",\"text\":\"📎 b.png\",\"at\":1000,"
                  + "\"files\":[\"slack.C1.1.F1.ann\"]}",
              "{\"id\":\"slack.C1.2.000000\",\"user\":\"U1\",\"text\":\"again\",\"at\":2000,"
                  + "\"files\":[\"slack.C1.2.F1.ann\"]}");
      assertThat(spool.omitted()).isEqualTo(Map.of(Omitted.FILES, 1L));
      assertThat(export.open(spool.files().get("slack.C1.1.F1.ann"))).hasContent("picture");
    }
    try (Spool other = new Spool()) {
      Export.open(zip, people, readers, other, Optional.empty()).close();
      assertThat(other.omitted()).containsEntry(Omitted.FILES_OF_NOBODY, 2L);
    }
  }

  private void assertRefused(byte[] content, String... reason) throws IOException {
    Path file = file(content);
    assertThatExceptionOfType(UnusableExportException.class)
        .isThrownBy(() -> read(file))
        .withMessageStartingWith(file.toString())
        .satisfies(e -> assertThat(e.getMessage()).contains(reason));
  }

  @Test
  void other_files_are_refused_with_advice() throws IOException {
    assertRefused(
        zip(Map.of("holiday.txt", "x"), StandardCharsets.UTF_8), "isn't an export", "Slack");
    assertRefused("<html>Sign in</html>".getBytes(StandardCharsets.UTF_8), "isn't an export");
    assertRefused(new byte[0], "isn't an export");
    Map<String, String> outside = slack("");
    outside.put("../../etc/cron.d/x", "x");
    assertRefused(zip(outside, StandardCharsets.UTF_8), "../../etc/cron.d/x", "leads outside");
    byte[] whole = zip(slack(""), StandardCharsets.UTF_8);
    assertRefused(java.util.Arrays.copyOf(whole, whole.length / 2), "damaged", "again");
    byte[] damaged = whole.clone();
    damaged[80] ^= 0x55;
    assertRefused(damaged, "damaged", "again");
    assertThatExceptionOfType(UnusableExportException.class)
        .isThrownBy(() -> read(folder.resolve("nothing.zip")))
        .withMessageContaining("there is no file");
  }

  /** The size in the archive's directory is enough to refuse it, so nothing is unpacked. */
  @Test
  void a_small_file_that_would_fill_the_disk_is_refused() throws IOException {
    byte[] zip =
        zip(Map.of("channels.json", "[" + " ".repeat(1_000) + "]"), StandardCharsets.UTF_8);
    int directory = zip.length - 22 - 46 - "channels.json".length();
    assertThat(zip[directory + 2]).isEqualTo((byte) 1);
    // The size after unpacking, 3 GB.
    zip[directory + 24 + 3] = (byte) 0xc0;

    assertRefused(zip, "would unpack to 3,072 MB");
  }
}
