package dchat.export;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.Conversation;
import dchat.chat.command.FileCommand;
import dchat.chat.command.InThread;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.PeopleCommand;
import dchat.chat.command.Restriction;
import dchat.chat.command.RetentionCommand;
import dchat.chat.command.RoomCommand;
import dchat.chat.command.SharedFile;
import dchat.chat.command.ThreadRef;
import dchat.chat.command.WebhookCommand;
import dchat.compat.OldData;
import dchat.node.config.CommandRunner;
import dchat.node.restore.RestoreCommand;
import dchat.storage.DataFolder;
import dchat.storage.Identity;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
class ExportCommandTest {
  private static final Conversation GENERAL = new Conversation.InRoom("general");

  @TempDir Path folder;
  @TempDir Path output;
  private ChatFixture chat;
  private People people;

  @BeforeEach
  void begin() {
    chat = new ChatFixture(folder.resolve("node"));
    people = new People(chat);
    people.join("ann");
    people.join("Bob");
  }

  @AfterEach
  void close() {
    chat.close();
  }

  private Path backup() throws IOException {
    return Exported.backUp(chat, folder.resolve("chat.backup"));
  }

  private Exported export() throws IOException {
    return Exported.of(backup(), output.resolve("chat.zip"));
  }

  private LogCommand message(String id, String room, String text) {
    return people.as("ann", new ChatCommand.Chat(id, "ann", text, room));
  }

  private LogCommand reply(String root, String room, String text) {
    return new InThread(new ThreadRef(root, false), message(people.id(), room, text).encoded());
  }

  private LogCommand makePublic(String room) {
    return new RoomCommand.ChangeRoom(
        people.by("ann"),
        room,
        Optional.of(false),
        OptionalInt.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private long share(String name, byte[] bytes) {
    var session = people.session("ann");
    var file = new SharedFile(people.id(), name, "text/plain", bytes.length, 0, 0);
    long index = people.accepted(new FileCommand.AddFile(session, file));
    for (int part = 0; part < file.parts(); part++) {
      int from = part * SharedFile.PART_BYTES;
      byte[] some = Arrays.copyOfRange(bytes, from, from + (int) file.bytesIn(part));
      people.accepted(new FileCommand.AddFilePart(session, file.id(), part, some));
    }
    people.accepted(new FileCommand.AddPreview(session, file.id(), 4, 3, new byte[] {7}));
    people.accepted(
        new FileCommand.PostFiles(
            session, people.id(), GENERAL, List.of(file.id()), name, Optional.empty()));
    return index;
  }

  private static List<String> texts(List<Exported.Post> posts) {
    return posts.stream().map(Exported.Post::text).toList();
  }

  @Test
  void what_was_written_or_edited_in_private_stays_with_the_members() throws IOException {
    for (String room : List.of("ops", "ops-private", "town-square", "gone")) {
      people.accepted(people.create("ann", room));
    }
    people.accepted(message("root", "ops", "before"));
    people.accepted(reply("root", "ops", "public reply"));
    people.accepted(people.makePrivate("ann", "ops"));
    people.accepted(people.post("ann", "ops", "secret"));
    people.accepted(
        new MessageCommand.EditMessage(
            people.session("ann"), new Conversation.InRoom("ops"), "root", "edited"));
    people.accepted(makePublic("ops"));
    people.accepted(people.post("ann", "ops", "after"));
    people.accepted(people.makePrivate("ann", "town-square"));
    people.accepted(people.post("ann", "town-square", "not for the town"));
    people.accepted(people.post("ann", "gone", "deleted with its room"));
    people.accepted(people.delete("ann", "gone"));

    Exported export = export();

    assertThat(texts(export.readBy("bob"))).containsExactly("public reply", "after");
    assertThat(texts(export.readBy("ann")))
        .containsExactlyInAnyOrder("edited", "public reply", "secret", "after", "not for the town");
    assertThat(export.count("changed/new-roots")).isOne();
    assertThat(export.screen())
        .contains("1  deleted rooms: gone", "1  messages in deleted rooms")
        .contains("private period: ops = ops-private-2", "town-square = town-square-2")
        .contains("Writing messages ... 20% 40% 60% 80% 100%");
  }

  @Test
  void names_fit_and_nobody_inherits_the_access_of_somebody_else() throws IOException {
    List<String> names = List.of("Bob", "channel", "channel-2", ".dot..", "e", "f", "gone", "out");
    names.stream().skip(1).forEach(people::join);
    var partners = names.stream().map(name -> new Conversation.With(people.account(name), name));
    var nine = new Conversation.Group(partners.toList());
    people.accepted(
        new MessageCommand.SendToGroup("g", people.session("ann"), nine, "nine", Optional.empty()));
    people.accepted(
        new MessageCommand.SendDirect("d", people.session("ann"), people.account("gone"), "two"));
    people.accepted(people.post("eve", "general", "by a guest"));
    people.accepted(people.post("spammer", "general", "spam"));
    people.accepted(new RetentionCommand.EraseGuest(people.by("ann"), "spammer"));
    people.accepted(
        new RetentionCommand.EraseAccount(people.by("ann"), people.account("gone"), true));
    people.accepted(
        new ModerationCommand.Restrict(
            people.by("ann"),
            "ban",
            Restriction.Kind.BAN,
            Restriction.Subject.account(people.account("out"), "out"),
            Optional.empty(),
            "=1+1",
            0));
    people.join("eve");
    List.of("A.b", "a-b", "x").forEach(room -> people.accepted(people.create("ann", room)));

    Exported export = export();

    assertThat(texts(export.readBy("channel-3"))).containsExactly("by a guest", "nine");
    assertThat(texts(export.readBy("eve"))).containsExactly("by a guest");
    assertThat(export.all("user").stream().filter(user -> user.has("delete_at")))
        .extracting(user -> user.get("username").asText())
        .containsExactly("out", "account-" + people.account("gone") + "-deleted", "eve-guest");
    assertThat(export.count("leftOut/messages-being-erased")).isOne();
    assertThat(export.screen()).contains("channel = channel-3", "A.b = a-b-2, x = room-x");
    assertThat(export.json("audit.json").findValuesAsText("action")).contains("ban");
  }

  @Test
  void guests_without_rooms_get_separate_empty_channels() throws Exception {
    people.accepted(people.create("ann", "no-rooms"));
    for (String name : List.of("carla", "carlos")) {
      people.join(name);
      people.accepted(
          new PeopleCommand.SetLimited(
              people.by("ann"), people.account(name), true, Optional.empty()));
    }
    people.accepted(people.post("eve", "no-rooms", "internal"));

    Exported export = export();

    assertThat(List.of("eve-guest", "carla", "carlos"))
        .flatMap(name -> export.user(name).at("/teams/0/channels").findValuesAsText("name"))
        .containsExactly("no-rooms-2", "no-rooms-3", "no-rooms-4");
    assertThat(export.all("channel"))
        .extracting(one -> one.get("type").asText())
        .containsExactly("O", "O", "P", "P", "P");
    assertThat(export.readBy("carla")).isEmpty();
    assertThat(export.count("changed/users-without-rooms")).isEqualTo(3);
  }

  @Test
  void an_erasure_that_is_under_way_also_covers_topics_and_the_audit_log() throws Exception {
    people.join("gone");
    people.accepted(people.create("gone", "ops"));
    people.accepted(new RoomCommand.SetTopic("t", people.session("gone"), "ops", "by gone"));
    people.accepted(new RoomCommand.SetTopic("u", people.session("ann"), "general", "by ann"));
    chat.sql(
        "INSERT INTO chat_audit VALUES (1000, 1, 0, 'new', 'register', 0, 'new',"
            + " 'invited by gone', '', NULL), (1001, 1, 0, 'new', 'accept-invitation', 0, 'new',"
            + " 'invited by gone', '', NULL)");
    long gone = people.account("gone");
    people.accepted(new RetentionCommand.EraseAccount(people.by("ann"), gone, true));

    Exported export = export();

    assertThat(export.all("channel"))
        .extracting(channel -> channel.get("header").asText())
        .containsExactly("by ann", "");
    assertThat(export.json("audit.json").toString()).contains("invited by account-" + gone);
    assertThat(export.entries().values())
        .noneMatch(bytes -> new String(bytes, UTF_8).contains("gone"));
  }

  @Test
  void a_later_export_continues_a_private_room_only_with_its_private_period() throws IOException {
    people.accepted(people.create("ann", "ops"));
    people.accepted(people.makePrivate("ann", "ops"));
    people.accepted(people.post("ann", "ops", "secret"));
    JsonNode before = export().all("channel").getLast().at("/dchat/id");
    people.accepted(makePublic("ops"));
    people.accepted(people.create("Bob", "ops-private"));
    people.accepted(people.makePrivate("Bob", "ops-private"));

    Exported later = Exported.of(backup(), output.resolve("later.zip"));

    assertThat(later.all("channel").stream().filter(one -> one.at("/dchat/id").equals(before)))
        .extracting(channel -> channel.get("name").asText())
        .containsExactly("ops-private-2");
    assertThat(later.all("user"))
        .extracting(user -> user.at("/dchat/id").asText())
        .doesNotHaveDuplicates();
  }

  @Test
  void files_reactions_and_pins_arrive_but_no_credentials() throws Exception {
    byte[] large = new byte[2 * SharedFile.PART_BYTES + 1];
    new Random(1).nextBytes(large);
    share("other.jsonl", large);
    share("..20°.txt", new byte[] {7});
    long damaged = share("damaged", new byte[] {1});
    chat.sql("UPDATE chat_file_part SET bytes = x'02' WHERE file = " + damaged);
    people.accepted(message("m", "general", "hello"));
    for (String emoji : List.of("👍🏽", "❤", "✁", "🤦", "🤩", "🥰", "🟢", "🫠", "🤝🏽")) {
      people.accepted(new MessageCommand.React(people.session("Bob"), GENERAL, "m", emoji, true));
    }
    people.accepted(new MessageCommand.Pin(people.session("ann"), GENERAL, "m", true));
    people.accepted(new AccountCommand.Register(people.id(), "carl", "CREDENTIAL"));
    people.accepted(new AccountCommand.Invite(people.by("ann"), "CREDENTIAL", 1, 1_000_000));
    people.accepted(
        new WebhookCommand.AddHook(
            people.by("ann"), "h", "alerts", "general", "CREDENTIAL", Optional.empty()));

    Exported export = export();

    assertThat(export.posts().stream().flatMap(post -> export.filesOf(post).stream()))
        .containsExactly(large, new byte[] {7});
    JsonNode last = export.posts().getLast().json();
    assertThat(last.findValuesAsText("emoji_name"))
        .containsExactly(
            "+1_medium_skin_tone",
            "heart",
            "2701",
            "face_palm",
            "star-struck",
            "smiling_face_with_3_hearts",
            "large_green_circle",
            "1fae0",
            "handshake");
    assertThat(export.count("changed/unnamed-emoji")).isEqualTo(2);
    assertThat(last.path("is_pinned").asBoolean()).isTrue();
    assertThat(export.screen()).contains("1  files that are incomplete in the backup: damaged");
    assertThat(export.entries().values())
        .noneMatch(bytes -> new String(bytes, ISO_8859_1).matches("(?s).*(CREDENTIAL|token id).*"));
    assertThat(output.toFile().list()).containsExactly("chat.zip");
    assertThat(Files.getPosixFilePermissions(output.resolve("chat.zip")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(BulkArchive.pathOf(1, "../../x")).isEqualTo("files/1/file");
  }

  @Test
  void equal_messages_stay_distinct_and_long_ones_complete() throws IOException {
    people.accepted(message("root", "general", "x".repeat(16_383) + "y"));
    String text = "z".repeat(16_000);
    people.acceptedTogether(
        IntStream.range(0, 300).mapToObj(i -> reply("root", "general", text)).toList());

    Exported export = export();

    assertThat(export.all("post")).hasSize(2);
    assertThat(texts(export.posts())).hasSize(302).startsWith("x".repeat(16_383), "y", text);
    assertThat(export.count("changed/split-threads")).isOne();
    assertThat(export.count("changed/moved-times")).isEqualTo(300);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "4f279f9", "3020de5", "224c263", "68bc6cf", "3b85a65", "44c0db0", "10201d4", "83c4353",
        "ed19a31", "1baaeef", "d384a2b"
      })
  void the_backups_of_earlier_releases_are_exported_like_their_restored_chats(String version)
      throws IOException {
    Path old = OldData.backup(version);
    Path data = folder.resolve("restored");
    String[] arguments = {old.toString(), "--data", data.toString()};
    var restore = new RestoreCommand(System.out);
    assertThat(CommandRunner.run("restore", restore, arguments, System.out)).isZero();
    Path present = folder.resolve("present.backup");
    try (var restored = DataFolder.open(data, new Identity("n", "new"));
        var fixture = new ChatFixture(restored)) {
      Exported.backUp(fixture, present);
    }

    Exported export = Exported.of(old, output.resolve("old.zip"));

    Exported expected = Exported.of(present, output.resolve("present.zip"));
    assertThat(export.posts()).isNotEmpty().isEqualTo(expected.posts());
    assertThat(export.entries().keySet()).isEqualTo(expected.entries().keySet());
  }

  @Test
  void a_failure_is_explained_and_leaves_no_file() throws IOException {
    people.accepted(people.post("ann", "general", "hello"));
    Path backup = backup();
    assertThat(failure(backup, ExportCommandTest::full))
        .endsWith("so nothing was exported: No space left on device");
    String whole = Files.readString(backup, ISO_8859_1);
    List<String> errors = new ArrayList<>();
    for (String changed :
        List.of(
            whole.replace("hello", "jello"),
            whole.substring(0, whole.length() - 1),
            whole.replace("\"schema\":\"", "\"schema\":\"9"),
            "something else")) {
      Files.writeString(backup, changed, ISO_8859_1);
      errors.add(failure(backup, disk -> disk).replace(backup + " ", ""));
    }
    assertThat(errors)
        .containsExactly(
            "dchat export: is damaged: part 1",
            "dchat export: is incomplete",
            "dchat export: is damaged: its checksum doesn't match",
            "dchat export: isn't a DChat backup");
    assertThat(output).isEmptyDirectory();
  }

  @Test
  void an_existing_file_stays_even_if_it_appears_meanwhile() throws IOException {
    Path zip = output.resolve("chat.zip");
    Path other = Files.writeString(folder.resolve("other"), "mine");
    UnaryOperator<OutputStream> race =
        disk -> {
          assertThat(other.toFile().renameTo(zip.toFile())).isTrue();
          return disk;
        };

    assertThat(failure(backup(), race)).endsWith("already exists; choose another name");
    assertThat(failure(backup(), disk -> disk)).endsWith("already exists; choose another name");

    assertThat(zip).hasContent("mine");
    assertThat(output.toFile().list()).containsExactly("chat.zip");
  }

  private static OutputStream full(OutputStream disk) {
    return new FilterOutputStream(disk) {
      @Override
      public void write(int b) throws IOException {
        throw new IOException("No space left on device");
      }
    };
  }

  /** Returns the last line on the screen. */
  private String failure(Path backup, UnaryOperator<OutputStream> disk) {
    var screen = new ByteArrayOutputStream();
    var out = new PrintStream(screen, true, UTF_8);
    String[] arguments = {backup.toString(), output.resolve("chat.zip").toString()};
    assertThat(CommandRunner.run("export", new ExportCommand(out, out, disk), arguments, out))
        .isOne();
    return screen.toString(UTF_8).lines().toList().getLast();
  }
}
