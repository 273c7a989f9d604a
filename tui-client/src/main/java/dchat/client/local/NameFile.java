package dchat.client.local;

import dchat.client.api.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Stores the name that the reader entered at the first run. */
public final class NameFile {
  private static final Set<String> SYSTEM_ACCOUNTS =
      Set.of("root", "admin", "administrator", "system");

  private final Path file;

  public NameFile(Path file) {
    this.file = file;
  }

  /** Returns the file in the {@link StateFolder}. */
  public static NameFile of(Map<String, String> environment) {
    return new NameFile(StateFolder.of(environment).resolve("name"));
  }

  /** Returns the name, if a valid one is stored. */
  public Optional<String> read() {
    try {
      return Optional.of(Files.readString(file).strip()).filter(isName());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the name of the system's user as a default, except names of system accounts: clusters
   * reserve them, and in containers every user is root.
   */
  public static String ofSystemUser() {
    String user = System.getProperty("user.name", "");
    return isName().test(user) && !SYSTEM_ACCOUNTS.contains(user.toLowerCase(Locale.ROOT))
        ? user
        : "guest";
  }

  private static Predicate<String> isName() {
    return Names::isValid;
  }

  /** Stores the name if possible. Otherwise the next run asks again. */
  public void write(String name) {
    try {
      PrivateFile.createFolder(file.getParent());
      Files.writeString(file, name + "\n");
    } catch (IOException e) {
      // Ignore errors, for example from a read-only home directory.
    }
  }
}
