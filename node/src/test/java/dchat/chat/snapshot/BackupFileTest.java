package dchat.chat.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.backup.BackupHeader;
import dchat.backup.UnusableBackup;
import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.account.OneTimeCodes;
import dchat.chat.account.TwoFactorQueries;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AccountCommand.AddBot;
import dchat.chat.command.ChatResult;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MailCommand;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.Origin;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.Role;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SsoCommand;
import dchat.chat.command.TwoFactorCommand.Code;
import dchat.chat.command.TwoFactorCommand.OfferSecret;
import dchat.chat.command.TwoFactorCommand.Purpose;
import dchat.chat.command.TwoFactorCommand.Secret;
import dchat.chat.command.TwoFactorCommand.UseCode;
import dchat.chat.mail.LastAddress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup is restored completely or refused. */
@Tag("gate")
class BackupFileTest {
  private static final int LINES = 300;
  private static final String LONG = " ü ".repeat(300);

  @TempDir Path folder;
  private ChatFixture source;
  private ChatFixture target;
  private Path file;

  @BeforeEach
  void open() {
    source = new ChatFixture(folder.resolve("source"));
    target = new ChatFixture(folder.resolve("target"));
    file = folder.resolve("chat.backup");
    source.commit(
        ChatFixture.add("r1", "ops"), new AccountCommand.Register("a1", "carol", "$argon2id$..."));
    source.commit(
        new AccountCommand.LogIn(
            "s1", 2, 2, "token", false, 1_000_000, 1_000_000, Optional.empty()));
    source.commit(
        IntStream.range(0, LINES)
            .mapToObj(i -> ChatFixture.say("m" + i, "ops", "line " + i + LONG))
            .toArray(LogCommand[]::new));
  }

  @AfterEach
  void close() {
    source.close();
    target.close();
  }

  private byte[] backup() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Backup backup = new Backup(source.chat.openSnapshot(), "local", "node0", "5", 7)) {
      for (Optional<byte[]> next = backup.next(); next.isPresent(); next = backup.next()) {
        bytes.writeBytes(next.get());
      }
    }
    return bytes.toByteArray();
  }

  private void isUnusable(byte[] content, String why) throws IOException {
    Files.write(file, content);
    assertThatThrownBy(() -> BackupFile.check(file))
        .isInstanceOf(UnusableBackup.class)
        .hasMessageContaining(file.toString())
        .hasMessageContaining(why);
  }

  @Test
  void a_restored_backup_keeps_links_without_their_refresh_tokens() throws Exception {
    SessionRef carol = new SessionRef(2, 3);
    var identity = new SsoCommand.Identity("https://login.example.org", "subject", "carol");
    source.commit(new SsoCommand.SsoLink(Origin.member(carol, ""), "a", identity, "sealed"));
    Files.write(file, backup());

    target.chat.restore(BackupFile.check(file), RestoredAccess.Tokens.KEEP);

    assertThat(source.rows("chat_sso_link").toString()).contains("sealed");
    assertThat(target.rows("chat_sso_link").toString())
        .contains("subject")
        .doesNotContain("sealed");
  }

  @Test
  void a_restored_backup_keeps_second_factors_without_their_recovery_codes() throws Exception {
    var secret = new Secret("JBSWY3DPEHPK3PXP".repeat(2));
    var code = new Code(OneTimeCodes.at(secret, 7), 7);
    source.commit(
        new OfferSecret("a", 2, 2, secret, Optional.empty(), ""),
        new UseCode(Origin.member(new SessionRef(2, 3), ""), "b", Purpose.TURN_ON, code));
    Files.write(file, backup());

    target.chat.restore(BackupFile.check(file), RestoredAccess.Tokens.KEEP);

    assertThat(new TwoFactorQueries(source.queries).of(2).recovery()).hasSize(10);
    assertThat(new TwoFactorQueries(target.queries).of(2).recovery()).isEmpty();
    assertThat(new TwoFactorQueries(target.queries).of(2).secret()).contains(secret);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_restored_chat_mails_nothing_from_before_its_backup(boolean confirmed) throws Exception {
    source.commit(new MailCommand.SetAddress(new SessionRef(2, 3), "carol@example.org", "secret"));
    if (confirmed) {
      source.commit(new MailCommand.ConfirmAddress(2, source.chat.lastAppliedIndex()));
    }
    source.commit(new CleanUp());
    Files.write(file, backup());

    target.chat.restore(BackupFile.check(file), RestoredAccess.Tokens.KEEP);

    long end = source.chat.lastAppliedIndex();
    assertThat(LastAddress.of(source.queries, 2)).isPresent();
    assertThat(LastAddress.of(target.queries, 2).map(to -> to.mailedIndex()))
        .isEqualTo(confirmed ? Optional.of(end) : Optional.empty());
  }

  @Test
  void a_restore_revokes_the_token_of_a_promoted_bot() throws Exception {
    source.commit(new CleanUp());
    source.commit(new AddBot(People.ADMINISTRATOR, "bot", "inviter", "phc", "of the bot", 60_000));
    long bot = source.chat.accounts().named("inviter").orElseThrow().id();
    source.commit(new SetRole(People.ADMINISTRATOR, bot, Role.MODERATOR));
    Files.write(file, backup());

    target.chat.restore(BackupFile.check(file), RestoredAccess.Tokens.END);

    assertThat(source.queries.password(bot)).isPresent();
    assertThat(target.queries.password(bot)).isEmpty();
  }

  @Test
  void a_restored_backup_has_everything_except_sessions() throws Exception {
    assertThat(source.chat.accounts().named("carol").orElseThrow().sessions()).isNotEmpty();
    Files.write(file, backup());

    BackupFile checked = BackupFile.check(file);
    target.chat.restore(checked, RestoredAccess.Tokens.END);

    var last = source.chat.openSnapshot().position();
    assertThat(checked.header())
        .isEqualTo(
            new BackupHeader(
                "local", "node0", last.index(), last.term(), last.timestampMillis(), "5", 7));
    assertThat(target.chat.view())
        .usingRecursiveComparison()
        .ignoringFields("rooms.general.createdAtMillis", "roomsById.0.createdAtMillis")
        .isEqualTo(source.chat.view());
    assertThat(target.chat.view().clusterId())
        .as("the old chat may still exist")
        .isNotEqualTo(source.chat.view().clusterId());
    assertThat(target.chat.installedLabel()).isEmpty();
    assertThat(target.chat.accounts().named("carol").orElseThrow().sessions()).isEmpty();
    for (String table : SnapshotRows.TABLES) {
      if (!table.equals("chat_account") && !table.equals("chat_conversation")) {
        assertThat(target.rows(table)).as(table).isEqualTo(source.rows(table));
      }
    }
    assertThat(target.commit(ChatFixture.say("m7", "ops", "line 7" + LONG)))
        .as("a retry returns the first index")
        .singleElement()
        .isInstanceOfSatisfying(
            ChatResult.Accepted.class, accepted -> assertThat(accepted.replayed()).isTrue());
  }

  @Test
  void a_truncated_backup_is_refused_wherever_it_ends() throws Exception {
    byte[] whole = backup();
    assertThat(whole).hasSizeGreaterThan(2 * 128 * 1024);
    Random random = new Random(1);
    for (int i = 0; i < 60; i++) {
      int length = i < 30 ? i * 8 : random.nextInt(whole.length);
      isUnusable(Arrays.copyOf(whole, length), "is incomplete");
    }
    isUnusable(Arrays.copyOf(whole, whole.length - 1), "is incomplete");
  }

  @Test
  void a_damaged_backup_is_refused_wherever_the_damage_is() throws Exception {
    byte[] whole = backup();
    int headerEnd = new String(whole, StandardCharsets.ISO_8859_1).indexOf('\n', 20);
    Random random = new Random(1);
    for (int i = 0; i < 60; i++) {
      byte[] damaged = whole.clone();
      int at = i == 0 ? whole.length - 1 : headerEnd + random.nextInt(whole.length - headerEnd);
      damaged[at] ^= (byte) (1 << random.nextInt(8));
      Files.write(file, damaged);
      assertThatThrownBy(() -> BackupFile.check(file))
          .as("byte " + at)
          .isInstanceOf(UnusableBackup.class)
          .message()
          .containsPattern("is damaged|is incomplete");
    }
    byte[] renamed = whole.clone();
    renamed[new String(whole, StandardCharsets.ISO_8859_1).indexOf("local")] = 'L';
    isUnusable(renamed, "is damaged");
    isUnusable(Arrays.copyOf(whole, whole.length + 1), "is damaged");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PK\u0003\u0004 a zip, of all things", "DChat backup", "SQLite format 3"})
  void other_files_are_refused(String content) throws Exception {
    Files.writeString(file, content);
    assertThatThrownBy(() -> BackupFile.check(file))
        .isInstanceOf(UnusableBackup.class)
        .message()
        .containsPattern("isn't a DChat backup|is incomplete");
  }

  @Test
  void a_newer_format_a_missing_file_and_a_folder_are_refused() throws Exception {
    isUnusable("DChat backup 3\n{}\n".getBytes(StandardCharsets.UTF_8), "has backup format 3");
    Files.delete(file);
    assertThatThrownBy(() -> BackupFile.check(file)).hasMessage("there is no file " + file);
    assertThatThrownBy(() -> BackupFile.check(folder))
        .isInstanceOf(UnusableBackup.class)
        .hasMessageStartingWith("can't read " + folder);
  }
}
