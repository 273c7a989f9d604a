package dchat.chat.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AccountCommand.DeleteAccount;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.Conversation;
import dchat.chat.command.FileCommand.AddFile;
import dchat.chat.command.FileCommand.AddFilePart;
import dchat.chat.command.FileCommand.PostFiles;
import dchat.chat.command.InThread;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.DeleteDirect;
import dchat.chat.command.MessageCommand.DeleteMessage;
import dchat.chat.command.MessageCommand.SendDirect;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.PeopleCommand.SetStatus;
import dchat.chat.command.Restriction;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.RetentionCommand.EraseGuest;
import dchat.chat.command.RoomCommand.RestoreRoom;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SharedFile;
import dchat.chat.command.ThreadRef;
import dchat.chat.event.PersonalEvent.HistoryChanged;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The single steps of a clean-up. The hourly search for expired messages would hide a broken step,
 * so the tests of expiry check it before that search runs again.
 */
class CleanUpStepsTest {
  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final long DAY = 24 * HOUR;

  private ChatFixture node;
  private People people;
  private long ann;

  /** Streams and the search index have been told to drop their copies up to this index. */
  private long withdrawnUpTo;

  @BeforeEach
  void open(@TempDir Path folder) {
    node = new ChatFixture(folder);
    people = new People(node);
    List.of("olga", "ann").forEach(people::join);
    ann = people.account("ann");
    cleanUp();
    withdrawnUpTo = 0;
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void an_expired_root_in_a_room_goes_right_after_its_last_reply() throws SQLException {
    long root = people.accepted(people.as("ann", new Chat("root", "ann", "root", "general")));
    replyAndLetTheRootExpire(() -> people.as("ann", new Chat("reply", "ann", "hi", "general")));

    people.accepted(new DeleteMessage(people.session("ann"), "general", "reply"));
    cleanUp();

    assertThat(texts()).isEmpty();
    assertThat(withdrawnUpTo).isGreaterThanOrEqualTo(root);
  }

  @Test
  void an_expired_direct_root_goes_right_after_its_last_reply() throws SQLException {
    long olga = people.account("olga");
    long root = people.accepted(new SendDirect("root", people.session("ann"), olga, "root"));
    replyAndLetTheRootExpire(() -> new SendDirect("reply", people.session("ann"), olga, "hi"));

    people.accepted(new DeleteDirect(people.session("ann"), olga, "reply"));
    cleanUp();

    assertThat(texts()).isEmpty();
    assertThat(withdrawnUpTo).isGreaterThanOrEqualTo(root);
  }

  @Test
  void restored_rooms_lose_their_expired_messages_at_once_and_share_a_step() throws SQLException {
    List<String> rooms = List.of("first", "second");
    int each = ErasureTables.EXPIRY_PART * 2 / 3;
    keep("retention", "5d");
    for (String room : rooms) {
      people.accepted(people.create("ann", room));
      people.acceptedTogether(
          Stream.generate(() -> people.post("ann", room, "old")).limit(each).toList());
      people.accepted(people.delete("ann", room));
    }
    pass(10 * DAY);
    rooms.forEach(room -> people.accepted(new RestoreRoom(People.ADMINISTRATOR, room)));
    people.accepted(people.post("ann", "first", "new"));
    assertThat(texts()).hasSize(2 * each + 1);

    assertThat(step(0)).isTrue();
    assertThat(2 * each + 1 - texts().size()).isBetween(each + 1, ErasureTables.EXPIRY_PART);
    cleanUp();
    assertThat(texts()).singleElement().asString().contains("new");
  }

  @Test
  void a_step_erases_100_messages_while_a_node_of_0_6_0_may_apply_it(@TempDir Path old)
      throws SQLException {
    node.close();
    node = new ChatFixture(old);
    people = new People(node, LogCommand.RULES_OF_0_6_0);
    keep("retention", "5d");
    people.acceptedTogether(
        Stream.generate(() -> people.post("gus", "general", "old")).limit(150).toList());
    for (int day = 0; day < 20 && texts().size() == 150; day++) {
      people.now += DAY;
      people.apply(new CleanUp(LogCommand.RULES_OF_0_6_0, DAY));
    }
    assertThat(texts()).hasSize(50);
  }

  @Test
  void an_erased_room_takes_its_restrictions_and_the_copies_of_its_messages() throws SQLException {
    people.accepted(people.create("olga", "plans"));
    long message = people.accepted(people.post("olga", "plans", "secret"));
    muteAnn(Optional.of("plans"), 0);
    people.accepted(people.delete("olga", "plans"));

    pass(40 * DAY);

    assertThat(node.rows("chat_restriction")).isEmpty();
    assertThat(withdrawnUpTo).isGreaterThanOrEqualTo(message);
  }

  @Test
  void copies_of_a_message_are_dropped_when_its_file_expires() throws SQLException {
    SessionRef session = people.session("ann");
    var general = new Conversation.InRoom("general");
    people.accepted(new AddFile(session, new SharedFile("f1", "a.txt", "text/plain", 1, 0, 0)));
    people.accepted(new AddFilePart(session, "f1", 0, new byte[1]));
    long message =
        people.accepted(new PostFiles(session, "m1", general, List.of("f1"), "", Optional.empty()));
    keep("files.keep", "7d");

    pass(10 * DAY);

    assertThat(node.rows("chat_file_part")).isEmpty();
    assertThat(withdrawnUpTo).isGreaterThanOrEqualTo(message);
  }

  @Test
  void an_erasure_goes_on_after_a_restart_where_it_has_stopped() throws SQLException {
    long early = people.accepted(people.post("ann", "general", "early"));
    long entries = ErasureTaskTables.ENTRIES_PER_STEP;
    node.chat.apply(
        LongStream.rangeClosed(early + 1, early + entries).mapToObj(ChatFixture::noOp).toList());
    people.now += entries;
    long late = people.accepted(people.post("ann", "general", "late"));
    people.accepted(new EraseAccount(People.ADMINISTRATOR, ann, true));
    assertThat(step(0)).isTrue();
    assertThat(texts()).singleElement().asString().contains("late");

    node.reopen();
    cleanUp();

    assertThat(texts()).isEmpty();
    assertThat(withdrawnUpTo).isGreaterThanOrEqualTo(late);
  }

  @Test
  void the_audit_log_records_each_erasure() throws SQLException {
    people.accepted(new EraseAccount(People.ADMINISTRATOR, ann, false));
    people.accepted(new EraseAccount(People.ADMINISTRATOR, ann, true));
    people.accepted(new EraseGuest(People.ADMINISTRATOR, "gus"));

    assertThat(node.rows("chat_audit WHERE action = 'erase-account'")).hasSize(2);
    assertThat(node.rows("chat_audit WHERE action = 'erase-guest'")).hasSize(1);
  }

  @Test
  void an_expired_status_and_the_only_mute_are_forgotten() throws SQLException {
    people.accepted(
        new SetStatus(people.by("ann"), ann, "at the dentist", OptionalLong.of(people.now + HOUR)));
    muteAnn(Optional.empty(), HOUR);

    pass(DAY);

    assertThat(node.rows("chat_status")).isEmpty();
    assertThat(node.chat.view().moderation().restrictions()).isEmpty();
  }

  @Test
  void sessions_and_reserved_names_from_a_wrong_future_expire_in_time() throws SQLException {
    people.join("bob");
    pass(HOUR);
    long right = people.now;
    people.now += 400 * DAY;
    people.signIn("ann", ann);
    long bob = people.account("bob");
    people.accepted(new DeleteAccount(people.signIn("bob", bob), bob));
    long message = people.accepted(people.post("ann", "general", "from the future"));
    cleanUp();

    people.now = right;
    node.events.clear();
    people.accepted(people.post("guest", "general", "the clock is right again"));

    assertThat(announcedUpTo()).isGreaterThanOrEqualTo(message);
    assertThat(node.rows("chat_counted_time WHERE counted_at > " + people.now)).isEmpty();
    assertThat(node.chat.accounts().isReserved("bob", people.now + 89 * DAY)).isTrue();
    assertThat(node.chat.accounts().isReserved("bob", people.now + 91 * DAY)).isFalse();
    people.now += DAY;
    assertThat(people.answer(people.post("ann", "general", "hi"))).isEqualTo("session-ended");
  }

  /** Otherwise they would outlast the retention period. */
  @Test
  void the_first_clean_up_corrects_future_times_of_earlier_versions() throws SQLException {
    people.accepted(people.post("ann", "general", "hi"));
    node.sql("DELETE FROM chat_clock");
    node.sql("UPDATE chat_event SET at = at + " + 400 * DAY);

    cleanUp();

    assertThat(texts()).hasSize(1);
    assertThat(node.rows("chat_event WHERE at > " + people.now)).isEmpty();
  }

  private void replyAndLetTheRootExpire(Supplier<LogCommand> reply) throws SQLException {
    keep("retention", "25d");
    pass(20 * DAY);
    people.accepted(new InThread(new ThreadRef("root", false), reply.get().encoded()));
    pass(10 * DAY);
    assertThat(texts()).hasSize(2);
    assertThat(withdrawnUpTo).isZero();
  }

  private void muteAnn(Optional<String> room, long millis) {
    var subject = Restriction.Subject.account(ann, "ann");
    people.accepted(
        new Restrict(People.ADMINISTRATOR, "r1", Restriction.Kind.MUTE, subject, room, "", millis));
  }

  private void keep(String setting, String period) {
    people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of(setting, period)));
  }

  /** Lets time pass, cleans up until it is confirmed, and renews Ann's session. */
  private void pass(long millis) {
    people.now += millis;
    for (int hour = 0; hour < 3; hour++) {
      people.now += HOUR;
      cleanUp();
    }
    people.signIn("ann", ann);
  }

  private void cleanUp() {
    int number = 0;
    while (step(number)) {
      number++;
    }
  }

  /** Applies one clean-up, and returns whether the leader would propose the next one at once. */
  private boolean step(int number) {
    node.events.clear();
    boolean goesOn = People.cleanUpGoesOn(people.apply(new CleanUp()), number);
    if (announcedUpTo() > 0) {
      assertThat(goesOn).as("a step that has erased something reports progress").isTrue();
    }
    withdrawnUpTo = Math.max(withdrawnUpTo, announcedUpTo());
    return goesOn;
  }

  private long announcedUpTo() {
    return node.events.stream()
        .mapToLong(event -> event instanceof HistoryChanged changed ? changed.upTo() : 0)
        .max()
        .orElse(0);
  }

  /** Returns the rows of the messages that still have a text. */
  private List<String> texts() throws SQLException {
    return node.rows("chat_event WHERE type = 'chat' AND text IS NOT NULL");
  }
}
