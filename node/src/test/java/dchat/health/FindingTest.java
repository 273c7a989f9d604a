package dchat.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FindingTest {
  @ParameterizedTest
  @CsvSource({
    "backup, backup",
    "away:node2, away:node2",
    "certificate:node0:/etc/dchat/node.pem, certificate:node0",
    "paging/closed-room, paging/closed-room",
    "paging/unreachable/oncall, paging/unreachable",
    "paging/unanswered/oncall/499860, paging/unanswered",
    "push/push.example.org/8443, push/push.example.org",
    "holdings/17/1799500000000, holdings",
    "later-kind/ann, later-kind"
  })
  void metrics_name_no_group_person_file_or_time(String name, String kind) {
    assertThat(Finding.publicKind(name)).isEqualTo(kind);
  }
}
