package dchat.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes executable shell scripts that stand in for other programs. */
final class Scripts {
  private Scripts() {}

  static void write(Path file, String body) throws IOException {
    Files.createDirectories(file.getParent());
    // Another test's child process could inherit a file that this JVM has open for writing, and
    // the script would then fail to start.
    String write = "printf '#!/bin/sh\\n%s\\n' \"$1\" > \"$0\" && chmod +x \"$0\"";
    Process writer = new ProcessBuilder("sh", "-c", write, file.toString(), body).start();
    assertThat(writer.onExit().join().exitValue()).isZero();
  }
}
