package dchat.client.importer.exports;

import java.util.List;
import java.util.stream.Stream;

/**
 * A user of the other chat.
 *
 * @param login the name to sign in with; may be empty
 * @param aliases names that the user has chosen, the best one first. Others may have the same
 * @param realName may be empty
 */
record Person(String id, String login, List<String> aliases, String realName, Kind kind) {
  enum Kind {
    MEMBER,
    /** Could read only the channels to which somebody had added them. */
    GUEST,
    BOT,
    DEACTIVATED
  }

  /** Returns at least one name, the best one first. */
  List<String> names() {
    List<String> names =
        Stream.concat(aliases.stream(), Stream.of(login)).filter(name -> !name.isBlank()).toList();
    return names.isEmpty() ? List.of(id) : names;
  }

  boolean isActive() {
    return kind != Kind.DEACTIVATED;
  }

  /** Returns for example {@code alex.berg (Alex Berg)}. */
  String description() {
    return (login.isBlank() ? id : login) + (realName.isBlank() ? "" : " (" + realName + ")");
  }
}
