package dchat.chat.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AccountCommand.Register;
import dchat.chat.command.Conversation;
import dchat.chat.command.FileCommand.AddFile;
import dchat.chat.command.FileCommand.AddFilePart;
import dchat.chat.command.ImportCommand.EndImport;
import dchat.chat.command.ImportCommand.ImportMember;
import dchat.chat.command.ImportCommand.ImportMessage;
import dchat.chat.command.ImportCommand.ImportRoom;
import dchat.chat.command.MessageCommand.DeleteMessage;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.Origin;
import dchat.chat.command.Restriction;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RoomCommand.RestoreRoom;
import dchat.chat.command.SharedFile;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.PersonalEvent;
import dchat.chat.file.FileHistory;
import dchat.chat.message.ConversationHistory;
import dchat.chat.message.ConversationHistory.PageRequest;
import dchat.chat.message.ConversationHistory.RoomUnread;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rooms and messages of another chat. */
class ImportRulesTest {
  private static final long LONG_AGO = 1_355_517_523_000L;
  private static final long DAY = 24 * 60 * 60_000L;

  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder.resolve("node"));
    people = new People(node);
    people.join("ann");
    people.join("bob");
  }

  @AfterEach
  void close() {
    node.close();
  }

  private long begin(String room) {
    return people.accepted(
        new ImportRoom(people.by("ann"), "C-" + room, room, "about " + room, Optional.empty()));
  }

  private EndImport end(String room, Optional<List<Long>> members) {
    return new EndImport(people.by("ann"), "C-" + room, members);
  }

  private ImportMessage message(Origin by, String id, String room, Optional<Long> account) {
    return new ImportMessage(
        by,
        id,
        room,
        node.chat.view().rooms().get(room).createdIndex(),
        "carol",
        account,
        "text of " + id,
        id.equals("m2") ? Optional.of("m1") : Optional.empty(),
        LONG_AGO,
        id.equals("m2") ? LONG_AGO + 1 : 0,
        id.equals("m2"),
        account.<Map<String, List<Long>>>map(a -> Map.of("👍", List.of(a))).orElse(Map.of()),
        List.of());
  }

  private long add(String id, String room) {
    return people.accepted(message(people.by("ann"), id, room, Optional.empty()));
  }

  private Optional<List<ChatEvent>> read(String name, String room) {
    return new ConversationHistory(node.queries)
        .page(
            OptionalLong.of(people.account(name)),
            new Conversation.InRoom(room),
            new PageRequest(Long.MAX_VALUE, PageRequest.Direction.BEFORE, 100, ""))
        .map(page -> page.items());
  }

  private int unread(String name) {
    return new ConversationHistory(node.queries)
        .unread(people.account(name)).rooms().stream().mapToInt(RoomUnread::unread).sum();
  }

  @Test
  void a_room_appears_when_all_of_its_messages_are_there() {
    long before = node.chat.lastAppliedIndex();
    begin("ops");
    add("m1", "ops");
    add("m2", "ops");

    assertThat(read("ann", "ops")).as("during the import").isEmpty();
    assertThat(people.answer(people.post("bob", "ops", "hi"))).isEqualTo("unknown-room");

    people.accepted(end("ops", Optional.empty()));
    people.accepted(people.post("bob", "ops", "new"));

    List<ChatEvent> messages = read("bob", "ops").orElseThrow();
    assertThat(messages)
        .extracting(event -> event.user() + ": " + event.text().orElseThrow())
        .containsExactly("carol: text of m1", "carol: text of m2", "bob: new");
    assertThat(messages.get(1).atMillis()).isEqualTo(LONG_AGO);
    assertThat(messages.get(1).details().marks()).containsExactly("imported", "pinned");
    assertThat(messages.get(1).details().editedAtMillis()).hasValue(LONG_AGO + 1);
    assertThat(messages.get(1).details().about().orElseThrow().id()).isEqualTo("m1");
    assertThat(node.chat.view().rooms().get("ops").topic()).isEqualTo("about ops");

    assertThat(unread("ann")).as("only the new message").isEqualTo(1);
    assertThat(node.queries.eventsAfter(before, 100, OptionalLong.of(people.account("bob"))))
        .as("readers who resume learn of the room, but don't get its old messages")
        .hasSize(2)
        .anySatisfy(event -> assertThat(event.toString()).contains("ROOM_ADD", "ops"))
        .anySatisfy(event -> assertThat(event.toString()).contains("new"));
    assertThat(node.events.toString()).doesNotContain("text of");
    assertThat(node.queries.page(node.queries.history(0), 100).items().toString())
        .as("all messages include the old ones")
        .contains("text of m1");
  }

  @Test
  void a_room_can_become_private_later() {
    begin("ops");
    add("m1", "ops");
    people.accepted(end("ops", Optional.empty()));
    people.accepted(people.post("bob", "ops", "new"));
    people.join("cat");

    people.accepted(people.makePrivate("ann", "ops"));
    assertThat(read("cat", "ops")).isEmpty();
    people.accepted(people.post("ann", "ops", "secret"));
    people.accepted(new RestoreRoom(people.by("ann"), "ops"));

    assertThat(read("cat", "ops").orElseThrow())
        .extracting(event -> event.text().orElseThrow())
        .containsExactly("text of m1", "new");
  }

  @Test
  void only_members_see_a_private_room() {
    begin("board");
    add("m1", "board");
    assertThat(people.answer(end("board", Optional.of(List.of(999L)))))
        .isEqualTo("unknown-account");

    people.accepted(end("board", Optional.of(List.of(people.account("bob")))));

    assertThat(read("bob", "board").orElseThrow()).hasSize(1);
    assertThat(read("ann", "board")).isEmpty();
    people.accepted(end("board", Optional.empty()));
    assertThat(read("ann", "board")).as("a repetition doesn't publish it").isEmpty();
    node.reopen();
    assertThat(node.chat.view().rooms().get("board").settings().members().orElseThrow())
        .containsExactly(people.account("bob"));
  }

  @Test
  void a_late_admission_skips_a_person_who_is_banned_from_the_room() {
    long ann = people.account("ann");
    long bob = people.account("bob");
    long cat = people.join("cat").account();
    begin("board");
    people.accepted(end("board", Optional.of(List.of(ann))));
    var banned = Restriction.Subject.account(bob, "bob");
    people.accepted(
        new Restrict(
            people.by("ann"), "b1", Restriction.Kind.BAN, banned, Optional.of("board"), "", 0));

    people.accepted(new ImportMember(people.by("ann"), "C-board", bob));
    people.accepted(new ImportMember(people.by("ann"), "C-board", cat));

    assertThat(node.chat.view().rooms().get("board").settings().members().orElseThrow())
        .containsExactlyInAnyOrder(ann, cat);
  }

  @Test
  void a_repetition_doubles_nothing_and_finds_accounts_that_are_new() {
    long room = begin("ops");
    long first = add("m1", "ops");
    people.accepted(end("ops", Optional.empty()));
    begin("ops");
    assertThat(add("m1", "ops")).isEqualTo(first);
    long carol = people.accepted(new Register("r1", "Carol", "phc"));
    node.events.clear();
    assertThat(people.accepted(message(people.by("ann"), "m1", "ops", Optional.of(carol))))
        .isEqualTo(first);
    assertThat(node.events)
        .as("cached replies name the former author of their root")
        .hasAtLeastOneElementOfType(PersonalEvent.HistoryChanged.class);

    List<ChatEvent> messages = read("bob", "ops").orElseThrow();
    assertThat(messages).hasSize(1);
    assertThat(messages.getFirst().user()).isEqualTo("Carol");
    assertThat(messages.getFirst().standing()).isEqualTo(ChatEvent.Standing.MEMBER);
    assertThat(messages.getFirst().details().reactions()).containsEntry("👍", List.of("Carol"));
    assertThat(node.chat.view().rooms().get("ops").createdIndex()).isEqualTo(room);

    people.accepted(new DeleteMessage(people.session("ann"), "ops", "m1"));
    add("m1", "ops");
    assertThat(read("bob", "ops").orElseThrow().getFirst().text()).as("stays deleted").isEmpty();
  }

  @Test
  void a_deleted_message_gets_neither_its_files_nor_its_reactions_back() throws Exception {
    begin("ops");
    long ann = people.account("ann");
    ImportMessage message =
        new ImportMessage(
            people.by("ann"),
            "m1",
            "ops",
            node.chat.view().rooms().get("ops").createdIndex(),
            "ann",
            Optional.of(ann),
            "a file",
            Optional.empty(),
            LONG_AGO,
            0,
            false,
            Map.of("👍", List.of(ann)),
            List.of("f1"));
    var files = new FileHistory(node.queries);
    storeFile();
    people.accepted(message);
    people.accepted(end("ops", Optional.empty()));
    assertThat(files.find("f1")).isPresent();
    people.accepted(new DeleteMessage(people.session("ann"), "ops", "m1"));

    storeFile();
    people.accepted(message);

    assertThat(files.find("f1")).isEmpty();
    assertThat(node.rows("chat_reaction")).isEmpty();
  }

  private void storeFile() {
    var file = new SharedFile("f1", "a.txt", "text/plain", 1, 0, 0);
    people.accepted(new AddFile(people.session("ann"), file));
    people.accepted(new AddFilePart(people.session("ann"), "f1", 0, new byte[1]));
  }

  @Test
  void messages_of_another_person_are_never_taken_over() {
    begin("general");
    people.accepted(people.post("carol", "general", "I am a guest"));
    String id = read("bob", "general").orElseThrow().getFirst().id();

    assertThat(
            people.answer(
                message(people.by("ann"), id, "general", Optional.of(people.account("bob")))))
        .isEqualTo("id-reused");
    assertThat(read("bob", "general").orElseThrow().getFirst().user()).isEqualTo("carol");
  }

  @Test
  void the_first_room_takes_old_messages_only_while_it_has_no_others() {
    begin("general");
    add("m1", "general");
    people.accepted(end("general", Optional.empty()));

    assertThat(read("bob", "general").orElseThrow()).hasSize(1);
    assertThat(
            people.answer(new ImportRoom(people.by("ann"), "C2", "general", "", Optional.empty())))
        .isEqualTo("room-exists");
  }

  @Test
  void only_owners_and_administrators_import() {
    begin("ops");
    var by = people.by("bob");
    assertThat(people.answer(new ImportRoom(by, "C1", "dev", "", Optional.empty())))
        .isEqualTo("not-allowed");
    assertThat(people.answer(message(by, "m1", "ops", Optional.empty()))).isEqualTo("not-allowed");
    assertThat(people.answer(new EndImport(by, "C-ops", Optional.empty())))
        .isEqualTo("not-allowed");
    assertThat(people.answer(message(People.ADMINISTRATOR, "m1", "ops", Optional.empty())))
        .isEqualTo("ok");
  }

  @Test
  void a_room_can_keep_old_messages_although_the_policy_erases_them() {
    Origin by = People.ADMINISTRATOR;
    people.accepted(new ChangePolicy(by, Map.of("retention", "30d")));
    people.now += 10 * DAY;
    for (String room : List.of("old", "short", "late")) {
      people.accepted(
          new ImportRoom(
              by, room, room, "", Optional.of("forever").filter(kept -> room.equals("old"))));
    }
    // Somebody has changed their mind.
    people.accepted(new ImportRoom(by, "late", "late", "", Optional.of("forever")));
    for (String room : List.of("old", "short", "late")) {
      people.accepted(message(by, "m-" + room, room, Optional.empty()));
      people.accepted(new EndImport(by, room, Optional.empty()));
    }
    for (int i = 0; i < 20; i++) {
      people.accepted(new CleanUp());
      people.now += DAY / 10;
    }

    assertThat(read("bob", "old").orElseThrow()).hasSize(1);
    assertThat(read("bob", "late").orElseThrow()).hasSize(1);
    assertThat(read("bob", "short").orElseThrow()).isEmpty();
  }
}
