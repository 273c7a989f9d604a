package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.HealthCommand.Matter;
import dchat.http.HttpFixture.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When owners learn that a folder has lost its backups. Small numbers stand for backups. */
class BackupFoldersTest extends HttpTest {
  private static final String LOST = "/mnt on a has lost all its earlier backups";

  @BeforeEach
  void open() throws Exception {
    start();
  }

  private Reply send(String body) {
    return node.send(
        node.request("/v1/cluster/backup/stored")
            .header("Authorization", "Bearer " + node.adminToken.orElseThrow().text())
            .POST(BodyPublishers.ofString(body))
            .build());
  }

  private String report(String machine, String path, boolean isNew, long... backups) {
    Reply reply =
        send(
            "{\"machine\":\"%s\",\"folder\":\"%s\",\"newFolder\":%s,\"backups\":%s}"
                .formatted(machine, path, isNew, Arrays.toString(backups)));
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    return reply.json().path("warning").asText();
  }

  private String night(String machine, long... backups) {
    return report(machine, "/mnt", false, backups);
  }

  private List<String> warnings() {
    return node.health().matters().stream()
        .filter(matter -> matter.name().startsWith("backup"))
        .map(Matter::text)
        .toList();
  }

  @Test
  void the_warning_lasts_until_the_disk_is_back() {
    assertThat(night("a", 1)).isEmpty();
    assertThat(night("a", 1, 2)).isEmpty();
    assertThat(night("a", 3)).startsWith(LOST);
    assertThat(night("a", 3, 4)).startsWith(LOST);
    assertThat(warnings()).singleElement().asString().startsWith(LOST);
    assertThat(night("a", 1, 2, 5)).isEmpty();
    assertThat(warnings()).isEmpty();
    assertThat(night("a", 3, 4, 6)).as("strays below the mount point").startsWith(LOST);
  }

  @Test
  void a_new_folder_replaces_the_old_one() {
    night("a", 1);
    assertThat(night("a", 2)).startsWith(LOST);
    assertThat(report("a", "/mnt", true, 2, 3)).isEmpty();
    assertThat(warnings()).isEmpty();
    assertThat(night("a", 3, 4)).isEmpty();
    assertThat(night("a", 1, 5)).as("the old folder lay below the mount point").startsWith(LOST);
  }

  @Test
  void other_folders_and_machines_neither_cause_nor_end_a_warning() {
    night("a", 1);
    assertThat(night("b", 2)).isEmpty();
    assertThat(report("a", "/weekly", false, 3)).isEmpty();
    assertThat(night("a", 4)).startsWith(LOST);
    assertThat(night("b", 2, 5)).isEmpty();
    assertThat(report("a", "/weekly", false, 3, 4, 6)).isEmpty();
    assertThat(warnings()).hasSize(1);
    assertThat(night("a", 4, 7)).startsWith(LOST);
  }

  @Test
  void servers_that_share_a_folder_may_delete_each_others_backups() {
    night("a", 1);
    night("b", 1, 2);
    night("b", 2, 3);
    assertThat(night("a", 3, 4)).isEmpty();
    report("b", "/mnt", true, 5);
    assertThat(night("a", 5, 6)).as("one server confirms a new disk for all").isEmpty();
  }

  @Test
  void a_run_under_another_name_does_not_approve_the_wrong_folder() {
    night("a", 1);
    night("a", 2);
    assertThat(night("by-hand", 2, 3)).isEmpty();
    assertThat(night("a", 2, 3, 4)).startsWith(LOST);
  }

  @Test
  void only_the_latest_folders_are_remembered() {
    night("gone", 1);
    night("a", 2);
    for (int day = 0; day < 99; day++) {
      report("a", "/dated/" + day, false, 10 + day);
    }
    assertThat(night("a", 3)).startsWith(LOST);
    assertThat(report("gone", "/mnt", false, 4)).isEmpty();
  }

  @Test
  void incomplete_and_oversized_reports_are_refused() {
    String many = Arrays.toString(LongStream.range(0, 51).toArray());
    assertThat(
            List.of(
                "{\"machine\":\"a\",\"backups\":[1]}",
                "{\"newFolder\":true}",
                "{\"machine\":\"a\",\"folder\":\"/mnt\",\"backups\":" + many + "}"))
        .allMatch(body -> send(body).status() == 400);
    assertThat(report("a", "😀".repeat(900), false, 1)).isEmpty();
  }
}
