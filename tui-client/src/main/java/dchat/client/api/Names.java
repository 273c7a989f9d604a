package dchat.client.api;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks names of users and rooms like the cluster does. */
public final class Names {
  private static final Pattern VALID = Pattern.compile("[A-Za-z0-9_.-]{1,32}");

  private Names() {}

  /** Returns an account name for a person's name: {@code ann.lee} for "Ann Lee". */
  public static Optional<String> accountFor(String name) {
    String plain =
        Normalizer.normalize(name.toLowerCase(Locale.ROOT), Normalizer.Form.NFKD)
            .replace("ß", "ss")
            .replaceAll("[\\p{M}'’]", "")
            .replaceAll("[^a-z0-9_-]+", ".")
            .replaceAll("^[._-]+|[._-]+$", "");
    return Optional.of(isValid(name) ? name : plain).filter(Names::isValid);
  }

  public static boolean isValid(String name) {
    return VALID.matcher(name).matches();
  }
}
