package dchat.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShellSupportTest {
  @TempDir private static Path share;

  @BeforeAll
  static void write() throws Exception {
    ShellSupport.write(share, "1.2.3", command -> "help of " + command + "\n.dot \\ --option\n");
  }

  private static String page(String title) throws IOException {
    Path file = share.resolve("man/man1/" + title + ".1.gz");
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void every_command_has_a_man_page() throws IOException {
    assertThat(Main.commandLine().getSubcommands()).containsKeys("hook", "import");
    for (String command : Main.commandLine().getSubcommands().keySet()) {
      assertThat(page("dchat-" + command)).contains(".SH NAME\ndchat\\-" + command + " \\- ");
      assertThat(page("dchat")).contains(".BR dchat\\-" + command + " (1)");
    }
    assertThat(page("dchat-cluster-status")).contains("Usage: dchat cluster status", "DChat 1.2.3");
  }

  @Test
  void the_pages_of_the_nodes_commands_show_the_nodes_help_as_text() throws IOException {
    assertThat(page("dchat-setup")).contains("help of setup\n\\&.dot \\e \\-\\-option\n");
  }

  @Test
  void bash_completes_commands_and_their_options() {
    assertThat(share.resolve("bash-completion/completions/dchat"))
        .content()
        .contains("_picocli_dchat_cluster_status", "--node");
  }
}
