package dchat.client.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.client.api.common.Survey;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a run tells the cluster about its folder. */
class LostFolderTest extends BackupNights {
  private JsonNode report() throws IOException {
    var reports =
        cluster.node(0).requests().stream().filter(one -> one.body().contains("\"backups\""));
    return new ObjectMapper().readTree(reports.toList().getLast().body());
  }

  @Test
  void a_run_lists_the_backups_that_it_is_about_to_delete_and_those_kept_for_good()
      throws Exception {
    succeed(1);
    JsonNode first = report().path("backups").get(0);
    succeed(1);
    assertThat(report().path("backups")).hasSize(2).contains(first);
    Path keep = Files.createDirectory(folder.resolve("keep"));
    Files.move(backups().getFirst(), keep.resolve("audit.incremental"));
    succeed(1);
    assertThat(report().path("backups")).hasSize(2).doesNotContain(first);
    assertThat(report().path("folder").asText()).isEqualTo(folder.toString());
    assertThat(report().path("newFolder").asBoolean()).isFalse();
  }

  @Test
  void nodes_that_refuse_the_report_do_not_disturb_the_backup() throws Exception {
    cluster.node(0).refuse(CONFIRM, "unknown-field", "Unknown field.");
    succeed(1);
    assertThat(output).doesNotContain("warning");
  }

  @Test
  void the_option_needs_a_folder_and_a_cluster_that_can_record_it() {
    assertThat(run("--new-folder", folder.resolve("one.backup").toString())).isEqualTo(2);
    assertThat(output).contains("--new-folder needs --into");
    assertThat(run("--new-folder", "--local", "--into=" + folder)).isEqualTo(2);
  }

  @Test
  void a_machine_is_named_after_its_own_node_or_the_address_that_it_asks() throws Exception {
    succeed(1);
    assertThat(report().path("machine").asText()).contains("node0");
    var nobody = new Survey(List.of());
    var service = URI.create("https://chat:9000");
    assertThat(FolderReport.machine(service, nobody, Optional.empty())).hasValue("chat");
    assertThat(FolderReport.machine(service, nobody, Optional.of("nas")))
        .hasValue("nas (via chat)");
    assertThat(FolderReport.machine(cluster.urls().getFirst(), nobody, Optional.empty())).isEmpty();
  }

  @Test
  void the_clusters_warning_is_printed_and_the_backup_stays() throws Exception {
    cluster.node(0).respond(CONFIRM, "{\"index\":7,\"warning\":\"All are lost.\"}");
    succeed(1);
    assertThat(output).contains("warning: All are lost.");
    assertThat(backups()).hasSize(1);
  }
}
