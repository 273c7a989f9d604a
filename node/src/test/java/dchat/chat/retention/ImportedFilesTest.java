package dchat.chat.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.FileCommand.AddFile;
import dchat.chat.command.FileCommand.AddFilePart;
import dchat.chat.command.ImportCommand.AddPlaceholder;
import dchat.chat.command.ImportCommand.ImportDirect;
import dchat.chat.command.ImportCommand.ImportMessage;
import dchat.chat.command.ImportCommand.Participant;
import dchat.chat.command.ImportCommand.Post;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.SharedFile;
import dchat.chat.file.FileHistory;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An imported file is as old as its message. */
class ImportedFilesTest {
  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  @AfterEach
  void close() {
    node.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {LogCommand.RULES_OF_0_6_0, LogCommand.LATEST_FORMAT})
  void files_expire_by_the_dates_of_their_messages(int formatOfImport) throws SQLException {
    importFiles(formatOfImport);
    people.cleanUp();
    keepFilesForAYear();
    var policy = node.chat.view().moderation().founded().orElseThrow();
    assertThat(new Forecast(node.queries).of(policy, policy, people.now))
        .extracting(Forecast.Erasure::count)
        .containsExactly(2L);

    passThreeDays();

    assertThat(node.rows("chat_file")).singleElement().asString().contains("recent");
  }

  @Test
  void the_preview_of_a_retention_counts_the_files_that_go_with_the_messages() throws SQLException {
    importFiles(LogCommand.LATEST_FORMAT);
    people.cleanUp();
    people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of("retention", "365d")));
    var policy = node.chat.view().moderation().founded().orElseThrow();
    assertThat(new Forecast(node.queries).of(policy, policy, people.now))
        .extracting(Forecast.Erasure::attachments)
        .containsExactly(2L);
    passThreeDays();
    assertThat(node.rows("chat_file")).hasSize(1);
  }

  @Test
  void the_upgrade_itself_erases_no_file() throws SQLException {
    importFiles(LogCommand.RULES_OF_0_6_0);
    keepFilesForAYear();
    passThreeDays();
    assertThat(node.rows("chat_file")).hasSize(3);
  }

  @Test
  void files_count_only_towards_the_daily_limit_of_the_importer() {
    importFiles(LogCommand.LATEST_FORMAT);
    var files = new FileHistory(node.queries);
    assertThat(files.sent(people.account("ann"), ChatFixture.T0, "")).isEqualTo(3);
    assertThat(files.sent(people.account("bob"), 0, "")).isZero();
  }

  private void importFiles(int format) {
    node = new ChatFixture(folder);
    people = new People(node, format);
    List.of("ann", "bob").forEach(people::join);
    var owner = people.by("ann");
    long history = people.accepted(new AddPlaceholder(owner, "history", "history"));
    List<Participant> both =
        List.of(
            new Participant(people.account("ann"), 0), new Participant(people.account("bob"), 0));
    people.accepted(ImportMessage.of(owner, "general", 0, postWithFile("old", 400)));
    people.accepted(ImportMessage.of(owner, "general", 0, postWithFile("recent", 300)));
    people.accepted(new ImportDirect(owner, both, history, postWithFile("direct", 400)));
  }

  private Post postWithFile(String id, int daysAgo) {
    var session = people.session("ann");
    people.accepted(new AddFile(session, new SharedFile(id, id, "text/plain", 1, 0, 0)));
    people.accepted(new AddFilePart(session, id, 0, new byte[1]));
    return new Post(
        people.id(),
        "bob",
        Optional.of(people.account("bob")),
        "a file",
        Optional.empty(),
        Optional.empty(),
        people.now - Duration.ofDays(daysAgo).toMillis(),
        0,
        false,
        Map.of(),
        List.of(id));
  }

  private void keepFilesForAYear() {
    people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of("files.keep", "365d")));
  }

  private void passThreeDays() {
    for (int day = 0; day < 3; day++) {
      people.now += Duration.ofDays(1).toMillis();
      people.cleanUp();
    }
  }
}
