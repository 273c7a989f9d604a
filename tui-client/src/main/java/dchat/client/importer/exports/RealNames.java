package dchat.client.importer.exports;

import java.text.Normalizer;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;

/** Compares the real names of the other chat's users with those of accounts. */
final class RealNames {
  private final Map<String, Long> bearers;

  RealNames(Collection<Person> people) {
    bearers =
        people.stream()
            .collect(Collectors.groupingBy(one -> key(one.realName()), Collectors.counting()));
  }

  /** A real name proves nothing if two users share it, or if it only repeats the account's name. */
  boolean identify(Person person, String account, String displayName) {
    String name = key(displayName);
    return !name.isEmpty()
        && name.equals(key(person.realName()))
        && !name.equals(key(account))
        && bearers.get(name) == 1;
  }

  static boolean differ(String one, String other) {
    return !one.isBlank() && !other.isBlank() && !key(one).equals(key(other));
  }

  private static String key(String name) {
    return People.key(Normalizer.normalize(name, Normalizer.Form.NFC).replaceAll("(?U)\\s+", " "));
  }
}
