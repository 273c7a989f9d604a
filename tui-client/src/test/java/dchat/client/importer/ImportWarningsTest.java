package dchat.client.importer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ImportWarningsTest {
  @Test
  void the_expiry_of_old_files_is_announced() {
    assertThat(warningsWith("90d")).contains("keeps files for 90 days", "files.keep=forever");
    assertThat(warningsWith("forever")).isEmpty();
  }

  private static String warningsWith(String period) {
    var out = new StringWriter();
    var policy = new ImportPolicy(Map.of("files.keep", period));
    new ImportWarnings(new PrintWriter(out), policy, List.of()).printFiles(1, 1, 1);
    return out.toString();
  }
}
