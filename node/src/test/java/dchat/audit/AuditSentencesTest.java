package dchat.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditSentencesTest {
  private static final Pattern RECORDS =
      Pattern.compile("\\bAct\\.(of|on)\\(|new (AuditLog\\.)?Act\\(");
  private static final Pattern NOTE = Pattern.compile("auditNote\\([^;\"]*\"([^\"]+)\"");
  private static final Pattern CODE = Pattern.compile("\"([a-z]+(?:-[a-z]+)*)\"");

  /** Strings in the rules that look like the code of an action, but are none. */
  private static final Set<String> OTHER_WORDS =
      Set.of("everybody", "files", "some", "d", "h", "m", "added", "removed");

  /** Actions reach the log through parameters, so every string in such a rule is a suspect. */
  @Test
  void every_action_that_a_node_records_has_a_sentence() throws IOException {
    // These are put together from the kind of a restriction.
    Set<String> actions = new TreeSet<>(Set.of("ban", "mute", "lift-ban", "lift-mute"));
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String source = Files.readString(file);
        Pattern pattern = RECORDS.matcher(source).find() ? CODE : NOTE;
        pattern.matcher(source).results().forEach(found -> actions.add(found.group(1)));
      }
    }
    actions.removeAll(OTHER_WORDS);
    assertThat(actions).contains("set-display-name", "hook-renew", "backup", "members");
    assertThat(actions).filteredOn(action -> !AuditSentences.knows(action)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          register    | ann                 | invited by mia | ann registered (invited by mia)
          role        | bob                 | owner | ann made bob an owner
          invite      | for 1 people        | ""    | ann created an invitation for 1 person
          invite      | for 1 limited accounts | "" | ann created an invitation for 1 limited account
          hook-add    | alerts for ops      | ""    | ann created the webhook alerts for #ops
          ban         | ~gus in ops         | spam  | ann banned ~gus in #ops, because: spam
          room-create  | ops                | ""    | ann created #ops
          room-restore | ops as sre         | ""    | ann restored #ops as #sre
          room-add    | account 7           | ""    | ann added account 7 to a private or erased room
          room        | ops retention=1d    | ""    | ann let #ops keep messages for 1 day
          room        | ops name=sre owner changed | "" | ann renamed #ops to #sre and gave #ops another owner
          room        | ops colour=red      | ""    | ann changed #ops: colour=red
          policy      | retention=90d       | ""    | ann let the chat keep messages for 90 days
          policy      | guests=deny push=off | ""   | ann changed the policy: guests=deny push=off
          paint-walls | ops                 | dull  | ann did 'paint walls' to ops (dull)
          """)
  void an_entry_reads_as_a_sentence(String action, String target, String reason, String sentence) {
    assertThat(AuditSentences.of("ann", action, target, reason)).isEqualTo(sentence);
  }
}
