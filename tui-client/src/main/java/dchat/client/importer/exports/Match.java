package dchat.client.importer.exports;

import java.util.Collection;
import java.util.HexFormat;
import java.util.stream.Collectors;

/**
 * A user of the other chat, and the account that may be theirs.
 *
 * @param id of the user in the export
 * @param person the user's login name and real name
 * @param displayName the account's real name; may be empty
 */
public record Match(String id, String person, String account, String displayName, Basis basis) {
  private static final int CODE_BYTES = 6;

  /** Why the account is taken to be the user's. */
  public enum Basis {
    /** An owner has chosen or confirmed it, or an earlier import has accepted it. */
    CHOSEN,
    SAME_REAL_NAME,
    NAME_ONLY,
    /** Registered after an import had shown everybody which names are worth taking. */
    LATE,
    /** Has the real name of a deactivated user, and gets only the public messages. */
    DEACTIVATED_USER,
    /** Has only the name of a deactivated user, or registered late, and gets no messages. */
    DEACTIVATED_NAMESAKE
  }

  /** Returns whether the account gets the user's direct messages and private rooms. */
  public boolean grantsAccess() {
    return basis == Basis.CHOSEN || basis == Basis.SAME_REAL_NAME;
  }

  public boolean needsConfirmation() {
    return basis == Basis.NAME_ONLY || basis == Basis.LATE;
  }

  /** Returns for example {@code alex (Alex Smith) = alex (Alex Kim)}. */
  public String description() {
    return person + " = " + account + (displayName.isEmpty() ? "" : " (" + displayName + ")");
  }

  /** Returns a code that changes with any match that no owner has decided yet. */
  public static String code(Collection<Match> all) {
    String undecided =
        all.stream()
            .filter(match -> match.basis != Basis.CHOSEN)
            .map(match -> match.id + " " + match.description())
            .sorted()
            .collect(Collectors.joining("\n"));
    return HexFormat.of().formatHex(Ids.sha256(undecided), 0, CODE_BYTES);
  }
}
