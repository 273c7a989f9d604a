package dchat.client.fake;

import dchat.client.cli.Main;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds commands that run the client in a separate process. */
public final class Cli {
  private Cli() {}

  public static List<String> command(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
    command.addAll(List.of(arguments));
    return command;
  }
}
