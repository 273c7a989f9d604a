package dchat.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.mail.MailSearch.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Whoever should get a mail gets one, nobody gets too many, and none names a conversation that its
 * recipient can't read: also when leaders die, servers fail and backups are restored.
 */
@Tag("gate")
@Timeout(1_800)
class MailPromiseTest {
  private static final int FIRST = Integer.getInteger("dchat.mail.first", 0);
  private static final int SEEDS = Integer.getInteger("dchat.mail.seeds", 6);

  @TempDir Path folder;

  @Test
  void the_promise_holds() throws IOException, SQLException {
    assertThat(search(Fault.NONE))
        .contains("CONFIRMATION", "MESSAGES", "retried", "repeated after a kill")
        .contains("slow", "Refused", "Deferred", "Failed", "changed address")
        .contains("for MENTION", "for CHANNEL", "for DIRECT", "for REPLY", "for PAGE")
        .contains("again after reading", "again after a day", "without a lost room");
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void the_search_finds_a_mistake(Fault fault) {
    assertThatThrownBy(() -> search(fault)).isInstanceOf(MailPromise.Broken.class);
  }

  private Set<String> search(Fault fault) throws IOException, SQLException {
    Set<String> reached = new TreeSet<>();
    for (int seed = FIRST; seed < FIRST + SEEDS; seed++) {
      MailSearch.run(seed, fault, reached, folder);
    }
    return reached;
  }
}
