package dchat.chat.file;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AccountCommand.LogIn;
import dchat.chat.command.AccountCommand.Register;
import dchat.chat.command.ChatResult;
import dchat.chat.command.Conversation;
import dchat.chat.command.Conversation.InRoom;
import dchat.chat.command.FileCommand.AddFile;
import dchat.chat.command.FileCommand.AddFilePart;
import dchat.chat.command.FileCommand.AddPreview;
import dchat.chat.command.FileCommand.PostFiles;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.DeleteDirect;
import dchat.chat.command.MessageCommand.DeleteMessage;
import dchat.chat.command.MessageCommand.Recover;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.Restriction;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.RoomCommand.RestoreRoom;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SharedFile;
import dchat.chat.message.AttachedFile;
import dchat.chat.snapshot.Backup;
import dchat.chat.snapshot.BackupFile;
import dchat.chat.snapshot.RestoredAccess;
import dchat.raft.StateMachine;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files of messages: how they are stored, copied to other replicas and erased. */
class FileRulesTest {
  private static final long DAY = 24 * 60 * 60_000L;
  private static final int PART = SharedFile.PART_BYTES;

  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  /** Opens the database of the first node. */
  ChatFixture fixture(Path data) {
    return new ChatFixture(data);
  }

  @BeforeEach
  void open() {
    node = fixture(folder.resolve("node"));
    people = new People(node);
    for (String name : List.of("ann", "bob")) {
      people.join(name);
    }
  }

  @AfterEach
  void close() {
    node.close();
  }

  private static byte[] bytes(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }

  private AddFile file(String name, String id, long size) {
    return new AddFile(
        people.session(name), new SharedFile(id, id + ".txt", "text/plain", size, 0, 0));
  }

  private AddFilePart part(String name, String id, long number, int size) {
    return new AddFilePart(people.session(name), id, number, bytes(size));
  }

  private void store(String name, String id) {
    people.accepted(file(name, id, PART + 9));
    people.accepted(part(name, id, 1, 9));
    people.accepted(part(name, id, 0, PART));
  }

  private AddPreview preview(String name, int size) {
    return new AddPreview(people.session(name), "f1", 4, 3, bytes(size));
  }

  private PostFiles post(String name, String id, Conversation where, String... files) {
    return new PostFiles(people.session(name), id, where, List.of(files), "", Optional.empty());
  }

  private boolean canRead(String name, String id) {
    return new FileHistory(node.queries)
        .find(id, OptionalLong.of(people.account(name)))
        .isPresent();
  }

  private void setPolicy(String setting, String value) {
    people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of(setting, value)));
  }

  @Test
  void files_can_be_erased_before_their_messages_and_that_can_be_cancelled_for_a_day()
      throws Exception {
    people.cleanUp();
    store("ann", "f1");
    people.accepted(post("ann", "m1", new InRoom("general"), "f1"));
    people.now += 10 * DAY;
    people.cleanUp();
    setPolicy("files.keep", "7d");
    people.now += DAY / 2;
    people.cleanUp();
    assertThat(canRead("ann", "f1")).isTrue();
    people.now += DAY;
    people.cleanUp();
    people.now += DAY;
    people.cleanUp();
    assertThat(canRead("ann", "f1")).isFalse();
    assertThat(node.rows("chat_file_part")).isEmpty();
    assertThat(node.queries.eventsAfter(0, 100, OptionalLong.empty()))
        .as("the message stays")
        .anyMatch(event -> event.toString().contains("f1.txt"));
  }

  @Test
  void settings_that_earlier_versions_do_not_know_are_stored_only_when_they_are_changed()
      throws Exception {
    setPolicy("retention", "90d");
    assertThat(node.rows("chat_policy").toString()).contains("90d").doesNotContain("files.");
    setPolicy("files.keep", "90d");
    assertThat(node.rows("chat_policy").toString()).contains("files.keep");
    setPolicy("files.keep", "forever");
    assertThat(node.rows("chat_policy").toString()).doesNotContain("files.");
  }

  @Test
  void a_message_gets_only_complete_files_of_its_author() throws Exception {
    people.accepted(file("ann", "f1", PART + 9));
    assertThat(people.answer(part("ann", "f1", 0, PART - 1))).isEqualTo("unknown-file");
    assertThat(people.answer(part("ann", "f1", 2, 9))).isEqualTo("unknown-file");
    assertThat(people.answer(part("bob", "f1", 1, 9))).isEqualTo("unknown-file");
    assertThat(people.answer(part("ann", "f1", 1, 9))).isEqualTo("ok");
    assertThat(people.answer(part("ann", "f1", 1, 9))).isEqualTo("ok");
    var general = new InRoom("general");
    assertThat(people.answer(post("ann", "m1", general, "f1"))).isEqualTo("unknown-file");
    people.accepted(part("ann", "f1", 0, PART));

    assertThat(people.answer(post("bob", "m1", general, "f1"))).isEqualTo("unknown-file");
    assertThat(people.answer(post("ann", "m1", general, "f1", "f1"))).isEqualTo("unknown-file");
    assertThat(people.answer(post("ann", "m1", general, "f1"))).isEqualTo("ok");
    assertThat(people.answer(post("ann", "m1", general, "f1"))).isEqualTo("ok");
    assertThat(people.answer(post("ann", "m2", general, "f1"))).isEqualTo("unknown-file");
    assertThat(node.rows("chat_file")).hasSize(1);
    assertThat(node.rows("chat_file_part")).hasSize(2);
    assertThat(node.queries.eventsAfter(0, 100, OptionalLong.empty()))
        .as("readers who resume get what was announced")
        .contains(node.chatEvents.getLast());
  }

  @Test
  void an_erased_file_counts_for_its_sender_until_a_day_has_passed() throws Exception {
    people.cleanUp();
    store("ann", "f1");
    store("bob", "f2");
    people.accepted(post("ann", "m1", new InRoom("general"), "f1"));
    people.accepted(new DeleteMessage(people.session("ann"), "general", "m1"));
    people.accepted(new EraseAccount(People.ADMINISTRATOR, people.account("bob"), true));
    people.cleanUp();

    assertThat(node.rows("chat_file")).isEmpty();
    assertThat(node.rows("chat_file_upload")).as("nothing of an erased person").hasSize(1);
    assertThat(new FileHistory(node.queries).sent(people.account("ann"), 0, "f1"))
        .isEqualTo(PART + 9);
    for (int i = 0; i < 2; i++) {
      people.now += 2 * DAY;
      people.cleanUp();
    }
    assertThat(node.rows("chat_file_upload")).isEmpty();
  }

  @Test
  void the_sender_of_a_picture_can_add_its_dimensions_once() {
    people.cleanUp();
    AddFile first = file("ann", "f1", 1);
    SharedFile measured = first.file().withDimensions(640, 480);
    people.accepted(first);

    assertThat(people.answer(new AddFile(people.session("bob"), measured))).isEqualTo("id-reused");
    assertThat(people.answer(new AddFile(first.session(), measured))).isEqualTo("ok");
    assertThat(people.answer(first)).isEqualTo("ok");
    assertThat(people.answer(new AddFile(first.session(), measured.withDimensions(1, 1))))
        .isEqualTo("id-reused");
    assertThat(new FileHistory(node.queries).find("f1", OptionalLong.of(people.account("ann"))))
        .map(FileHistory.Found::file)
        .hasValue(measured);
  }

  @Test
  void entries_of_the_previous_version_have_the_results_that_they_had_there() throws Exception {
    try (var old = new ChatFixture(folder.resolve("old"))) {
      old.commit(new FoundPolicy(Map.of(), 7), new Register("r1", "ann", "phc"));
      old.commit(new LogIn("s1", 2, 2, "token", false, DAY, DAY, Optional.empty()));
      var ann = new SessionRef(2, 3);
      var picture = new SharedFile("f1", "a.jpg", "image/jpeg", 1, 0, 0);
      long future = 4_102_444_800_000L;
      var lost =
          new Recover(
              People.ADMINISTRATOR,
              "m1",
              "una",
              false,
              Optional.of("general"),
              false,
              Optional.empty(),
              "lost",
              future,
              Optional.empty(),
              List.of());

      assertThat(
              old.commit(
                  new AddFile(ann, picture), new AddFile(ann, picture.withDimensions(9, 9)), lost))
          .containsExactly(
              new ChatResult.Accepted(4, false),
              new ChatResult.Rejected(ChatResult.Reason.ID_REUSED),
              new ChatResult.Accepted(6, false));
      assertThat(old.rows("chat_file_upload")).isEmpty();
      assertThat(old.rows("chat_event").toString()).contains(Long.toString(future));
    }
  }

  @Test
  void who_cannot_write_cannot_store_files() {
    people.accepted(
        new Restrict(
            People.ADMINISTRATOR,
            "r1",
            Restriction.Kind.MUTE,
            Restriction.Subject.account(people.account("bob"), "bob"),
            Optional.empty(),
            "",
            0));
    assertThat(people.answer(file("bob", "f1", 1))).isEqualTo("muted");
    assertThat(people.answer(file("ann", "f1", 1))).isEqualTo("ok");
  }

  @Test
  void files_are_erased_with_their_message() throws Exception {
    for (String id : List.of("f1", "f2", "f3", "kept")) {
      store("ann", id);
    }
    var bob = new Conversation.With(people.account("bob"), "bob");
    people.accepted(post("ann", "m1", new InRoom("general"), "f1"));
    people.accepted(post("ann", "m2", bob, "f2"));
    people.accepted(post("ann", "m3", new InRoom("general"), "kept"));
    assertThat(canRead("bob", "f1") && canRead("bob", "f2") && canRead("bob", "kept")).isTrue();

    people.accepted(new DeleteMessage(people.session("ann"), "general", "m1"));
    people.accepted(new DeleteDirect(people.session("ann"), people.account("bob"), "m2"));

    assertThat(canRead("ann", "f1") || canRead("bob", "f1") || canRead("bob", "f2")).isFalse();
    people.cleanUp();
    assertThat(node.rows("chat_file")).as("one without a message is kept for a day").hasSize(2);
    people.now += 2 * DAY;
    people.cleanUp();
    people.now += 2 * DAY;
    people.cleanUp();
    assertThat(node.rows("chat_file")).singleElement().asString().contains("kept.txt");
    assertThat(node.rows("chat_file_part")).hasSize(2);
  }

  @Test
  void files_are_erased_with_their_author_and_when_they_are_old() throws Exception {
    store("ann", "f1");
    store("bob", "f2");
    people.accepted(post("ann", "m1", new InRoom("general"), "f1"));
    people.accepted(post("bob", "m2", new InRoom("general"), "f2"));

    store("bob", "unsent");
    people.accepted(new EraseAccount(People.ADMINISTRATOR, people.account("bob"), true));
    people.cleanUp();
    assertThat(node.rows("chat_file")).singleElement().asString().contains("f1.txt");

    people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of("retention", "1d")));
    for (int i = 0; i < 5; i++) {
      people.now += 2 * DAY;
      people.cleanUp();
    }
    assertThat(node.rows("chat_file")).isEmpty();
    assertThat(node.rows("chat_file_part")).isEmpty();
  }

  @Test
  void a_file_is_as_private_as_its_room_and_returns_with_it() {
    people.accepted(people.create("ann", "plans"));
    store("ann", "f1");
    people.accepted(post("ann", "m1", new InRoom("plans"), "f1"));
    assertThat(canRead("bob", "f1")).isTrue();

    people.accepted(people.makePrivate("ann", "plans"));
    assertThat(canRead("ann", "f1")).isTrue();
    assertThat(canRead("bob", "f1")).isFalse();
    var usage = new FileUsage(node.queries);
    assertThat(usage.report(people.account("ann")).rooms())
        .containsExactly(new FileUsage.Share("plans", 1, PART + 9));
    assertThat(usage.report(people.account("bob")).rooms())
        .containsExactly(new FileUsage.Share("", 1, PART + 9));

    people.accepted(people.delete("ann", "plans"));
    assertThat(canRead("ann", "f1")).isFalse();
    people.accepted(new RestoreRoom(people.by("ann"), "plans"));
    assertThat(canRead("ann", "f1")).isTrue();
    assertThat(canRead("bob", "f1")).isFalse();
  }

  @Test
  void a_file_is_erased_with_its_room() throws Exception {
    people.accepted(people.create("ann", "plans"));
    store("ann", "f1");
    people.accepted(preview("ann", 5));
    people.accepted(post("ann", "m1", new InRoom("plans"), "f1"));
    people.accepted(people.delete("ann", "plans"));
    for (int i = 0; i < 35; i++) {
      people.now += DAY;
      people.cleanUp();
    }
    assertThat(node.rows("chat_file")).isEmpty();
    assertThat(node.rows("chat_file_part")).isEmpty();
  }

  @Tag("gate")
  @Test
  @Tag("heavy")
  void snapshots_and_backups_contain_files() throws Exception {
    store("ann", "f1");
    people.accepted(preview("ann", 5));
    people.accepted(preview("ann", 6));
    people.accepted(post("ann", "m1", new InRoom("general"), "f1"));

    try (ChatFixture other = new ChatFixture(folder.resolve("other"))) {
      try (StateMachine.SnapshotReader reader = node.chat.openSnapshot();
          StateMachine.SnapshotWriter writer = other.chat.receiveSnapshot()) {
        for (var chunk = reader.nextChunk(1_000);
            chunk.isPresent();
            chunk = reader.nextChunk(1_000)) {
          writer.write(chunk.get());
        }
        writer.install(new byte[0]);
      }
      assertThat(other.stateHash()).isEqualTo(node.stateHash());
    }

    Path file = folder.resolve("chat.backup");
    var bytes = new ByteArrayOutputStream();
    try (Backup backup = new Backup(node.chat.openSnapshot(), "local", "node0", "5", 7)) {
      for (var next = backup.next(); next.isPresent(); next = backup.next()) {
        bytes.writeBytes(next.get());
      }
    }
    Files.write(file, bytes.toByteArray());
    try (ChatFixture restored = new ChatFixture(folder.resolve("restored"))) {
      restored.chat.restore(BackupFile.check(file), RestoredAccess.Tokens.END);
      var files = new FileHistory(restored.queries);
      FileHistory.Found found = files.find("f1", OptionalLong.empty()).orElseThrow();
      try (var checked = new CheckedFiles(restored.data().chat(), PartRecovery.NONE, why -> {})) {
        assertThat(checked.read(found.part(0))).contains(bytes(PART));
        assertThat(checked.read(found.part(1))).contains(bytes(9));
        assertThat(checked.read(found.part(PartKey.PREVIEW))).contains(bytes(5));
      }
    }
  }

  @Test
  void only_the_sender_adds_a_preview_and_only_between_upload_and_message() {
    people.accepted(file("ann", "f1", 9));
    assertThat(people.answer(preview("ann", 5))).isEqualTo("unknown-file");
    people.accepted(part("ann", "f1", 0, 9));
    assertThat(people.answer(preview("bob", 5))).isEqualTo("unknown-file");
    assertThat(people.answer(part("ann", "f1", PartKey.PREVIEW, 9))).isEqualTo("unknown-file");
    people.accepted(preview("ann", 5));
    people.accepted(post("ann", "m1", new InRoom("general"), "f1"));

    assertThat(node.chatEvents.getLast().details().files())
        .extracting(AttachedFile::hasPreview)
        .containsExactly(true);
    assertThat(people.answer(preview("ann", 5))).isEqualTo("unknown-file");
  }

  @Test
  void one_step_erases_32_parts_of_several_files() throws Exception {
    people.cleanUp();
    deleteFilesOfTwoParts(20);
    people.apply(new CleanUp());
    assertThat(node.rows("chat_file_checksum")).hasSize(8);
    people.cleanUp();
    assertThat(node.rows("chat_file")).isEmpty();
    assertThat(node.rows("chat_file_part")).isEmpty();
  }

  @Test
  void one_step_erases_one_file_while_a_node_of_0_6_0_may_apply_it() throws Exception {
    node.close();
    node = new ChatFixture(folder.resolve("old"));
    people = new People(node, LogCommand.RULES_OF_0_6_0);
    people.join("ann");
    var cleanUp = new CleanUp(LogCommand.RULES_OF_0_6_0);
    int step = 0;
    while (People.cleanUpGoesOn(people.apply(cleanUp), step)) {
      step++;
    }
    deleteFilesOfTwoParts(3);
    people.apply(cleanUp);
    assertThat(node.rows("chat_file")).hasSize(2);
  }

  private void deleteFilesOfTwoParts(int count) {
    for (int i = 0; i < count; i++) {
      store("ann", "f" + i);
      people.accepted(post("ann", "m" + i, new InRoom("general"), "f" + i));
      people.accepted(new DeleteMessage(people.session("ann"), "general", "m" + i));
    }
  }
}
