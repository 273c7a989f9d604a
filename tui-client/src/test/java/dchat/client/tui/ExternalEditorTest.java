package dchat.client.tui;

import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.tui.model.LentDraft;
import dchat.client.tui.model.Msg;
import dchat.client.tui.update.TestClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class ExternalEditorTest {
  private final LentDraft draft = LentDraft.of(TestClient.live(80, 24).type("one").model);

  private Msg edit(Map<String, String> environment) {
    var result = new CompletableFuture<Msg>();
    new ExternalEditor(draft, environment, result::complete);
    return result.join();
  }

  @Test
  void visual_comes_before_editor_and_may_have_arguments() {
    assertThat(edit(Map.of("VISUAL", "sh -c 'echo two >> \"$0\"'", "EDITOR", "false")))
        .isEqualTo(new Msg.Edited(draft, "one\ntwo"));
  }

  @Test
  void a_failure_names_the_editor() {
    assertThat(edit(Map.of("VISUAL", "", "EDITOR", "false")))
        .isEqualTo(new Msg.NotEdited("false exited with status 1"));
  }

  @Test
  void what_was_saved_before_a_failure_returns() {
    assertThat(edit(Map.of("EDITOR", "sh -c 'echo two >> \"$0\"; exit 1'")))
        .isEqualTo(new Msg.Edited(draft, "one\ntwo"));
  }

  @Test
  void what_was_saved_returns_when_the_client_stops(@TempDir Path folder) throws Exception {
    Path saved = folder.resolve("saved");
    String editor = "sh -c 'echo two >> \"$0\"; touch \"%s\"; exec tail -f /dev/null'";
    var running = new ExternalEditor(draft, Map.of("EDITOR", editor.formatted(saved)), _ -> {});
    eventually(Duration.ofMinutes(1), () -> assertThat(saved).exists());
    assertThat(running.stop()).isEqualTo(new Msg.Edited(draft, "one\ntwo"));
  }

  @Test
  void the_file_is_private_and_is_deleted_with_the_editors_backup() {
    String editor = "sh -c 'cp \"$0\" \"$0~\"; { echo \"$0\"; ls -l \"$0\"; } > \"$0\"'";
    var lines = ((Msg.Edited) edit(Map.of("EDITOR", editor))).text().lines().toList();
    assertThat(lines.getLast()).startsWith("-rw-------");
    assertThat(Path.of(lines.getFirst()).getParent()).doesNotExist();
  }
}
