package dchat.client.local;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The folder for data that the client needs at its next start. */
public final class StateFolder {
  private StateFolder() {}

  /**
   * Returns its path by the XDG base directory specification: {@code $XDG_STATE_HOME/dchat}, or
   * {@code ~/.local/state/dchat} if that isn't set to an absolute path.
   */
  public static Path of(Map<String, String> environment) {
    return Optional.ofNullable(environment.get("XDG_STATE_HOME"))
        .filter(s -> s.startsWith("/"))
        .map(Path::of)
        .orElseGet(() -> home(environment).resolve(".local", "state"))
        .resolve("dchat");
  }

  /** Returns {@code $HOME}, or the account's home folder. Java itself ignores that variable. */
  public static Path home(Map<String, String> environment) {
    return Path.of(
        Optional.ofNullable(environment.get("HOME"))
            .filter(home -> home.startsWith("/") && !Shell.WINDOWS)
            .orElseGet(() -> System.getProperty("user.home")));
  }
}
