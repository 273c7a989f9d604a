package dchat.audit;

import static java.util.Map.entry;

import java.util.Map;
import java.util.function.Function;

/** The sentence for each action of the audit log, for the browser and the terminal alike. */
public final class AuditSentences {
  private static final Map<String, Function<Entry, String>> SENTENCES =
      Map.ofEntries(
          entry("register", e -> e.did("registered") + e.remark()),
          entry("sign-in", e -> e.did("signed in") + e.remark()),
          entry("sign-in-failed", e -> "somebody entered a wrong password for " + e.target),
          entry("end-session", e -> e.didTo("signed out a device of")),
          entry("new-password", e -> e.did("chose a new password") + e.remark()),
          entry("reset-password", e -> e.didTo("created a reset code for")),
          entry("two-factor-on", e -> e.did("set up two-factor authentication")),
          entry("two-factor-off", e -> e.did("turned off two-factor authentication")),
          entry("two-factor-remove", e -> e.didTo("removed the second factor of")),
          entry("recovery-codes", e -> e.did("created new recovery codes")),
          entry("wrong-code", e -> "somebody entered a wrong two-factor code for " + e.target),
          entry("sso-groups", e -> "the provider's groups changed " + e.target + ": " + e.reason),
          entry("sso-link", e -> e.did("linked their account to single sign-on")),
          entry("sso-unlink", e -> e.didTo("unlinked") + " from single sign-on"),
          entry("sso-refused", e -> "the single sign-on provider ended the access of " + e.target),
          entry("role", e -> e.didTo("made") + " " + withArticle(e.reason)),
          entry("limit", e -> e.didTo("limited") + " to chosen rooms"),
          entry("accept-invitation", e -> e.did("accepted an invitation") + e.remark()),
          entry("lift-limit", e -> e.didTo("removed the limit of")),
          entry("deactivate", e -> e.didTo("deactivated") + e.because()),
          entry("reactivate", e -> e.didTo("reactivated")),
          entry("set-display-name", e -> e.didTo("changed the display name of")),
          entry("remove-display-name", e -> e.didTo("removed the display name of")),
          entry("remove-picture", e -> e.didTo("removed the avatar of")),
          entry("remove-status", e -> e.didTo("cleared the status of")),
          entry("policy", e -> e.did(PolicyChanges.inWords(e.target))),
          entry("confirm-time", e -> e.didTo("confirmed the time")),
          entry(
              "invite",
              e ->
                  e.didTo("created an invitation")
                      .replace("for 1 people", "for 1 person")
                      .replace("for 1 limited accounts", "for 1 limited account")),
          entry("revoke-invitation", e -> e.did("revoked an invitation")),
          entry("group-add", e -> e.didTo("created the group") + ": " + e.reason),
          entry("group-change", e -> e.didTo("changed the group") + ": " + e.reason),
          entry(
              "group-paging-on",
              e ->
                  e.didTo(
                          e.reason.contains("(was ")
                              ? "changed the paging of"
                              : "turned on paging for")
                      + e.values()),
          entry("group-paging-off", e -> e.didTo("turned off paging for")),
          entry("group-delete", e -> e.didTo("deleted the group")),
          entry("bot-add", e -> e.didTo("created the bot")),
          entry("bot-renew", e -> e.didTo("renewed the token of the bot")),
          entry("bot-stop", e -> "the bot " + e.target + " stopped until an owner renews it"),
          entry("bot-exposed", e -> "the bot " + e.target + " needs a new token" + e.because()),
          entry("hook-add", e -> e.did("created the webhook ") + e.withRoom(" for ") + e.values()),
          entry("hook-renew", e -> e.did("renewed the webhook ") + e.withRoom(" for ")),
          entry(
              "hook-allow-limited",
              e -> e.did("let limited accounts call the webhook ") + e.withRoom(" for ")),
          entry(
              "hook-deny-limited",
              e ->
                  e.did("stopped limited accounts from calling the webhook ")
                      + e.withRoom(" for ")),
          entry(
              "hook-alarm",
              e ->
                  e.did(e.reason.isEmpty() ? "changed the paging or the interval of" : "changed")
                      + " the webhook "
                      + e.withRoom(" for ")
                      + e.values()),
          entry("hook-remove", e -> e.did("removed the webhook ") + e.withRoom(" for ")),
          entry(
              "hook-stop",
              e -> "the webhook " + e.withRoom(" for ") + " stopped until somebody renews it"),
          entry("ban", e -> e.did("banned ") + e.withRoom(" in ") + e.because()),
          entry("mute", e -> e.did("muted ") + e.withRoom(" in ") + e.because()),
          entry("lift-ban", e -> e.did("lifted the ban of ") + e.withRoom(" in ")),
          entry("lift-mute", e -> e.did("lifted the mute of ") + e.withRoom(" in ")),
          entry("room", e -> e.did(RoomChanges.inWords(e.target))),
          entry("room-add", e -> e.didTo("added") + " to " + room(e.reason)),
          entry("room-remove", e -> e.didTo("removed") + " from " + room(e.reason)),
          entry("room-create", e -> e.did("created " + room(e.target))),
          entry("room-delete", e -> e.did("deleted " + room(e.target))),
          entry("room-restore", e -> e.did("restored #") + e.withRoom(" as ")),
          entry("import", e -> e.did("imported " + room(e.target))),
          entry(
              "import-account",
              e -> e.didTo("gave the imported messages of " + orErased(e.reason) + " to")),
          entry("delete-message", e -> e.didTo("deleted a message of") + " in " + room(e.reason)),
          entry("close-report", e -> e.did("closed a report in " + room(e.target))),
          entry(
              "erase-account",
              e ->
                  e.reason.isEmpty()
                      ? e.didTo("deleted the")
                      : e.didTo("erased the") + " " + e.reason),
          entry("erase-guest", e -> e.didTo("erased the messages of")),
          entry(
              "export",
              e -> e.didTo(e.target.endsWith(" data") ? "exported" : "exported the data of")),
          entry("backup", e -> e.didTo("downloaded a backup from")),
          entry("members", e -> e.didTo("changed the nodes:")));

  private record Entry(String actor, String target, String reason) {
    String did(String what) {
      return actor + " " + what;
    }

    String didTo(String what) {
      return did(what) + " " + target;
    }

    String because() {
      // A restriction without a reason has only its duration, in parentheses.
      return reason.isEmpty()
          ? ""
          : (reason.matches("\\([^()]*\\)") ? " " : ", because: ") + reason;
    }

    String values() {
      return reason.isEmpty() ? "" : ": " + reason;
    }

    String remark() {
      return reason.isEmpty() ? "" : " (" + reason + ")";
    }

    /** Returns a target such as {@code alerts for ops}, with its room marked as one. */
    String withRoom(String preposition) {
      return target.replace(preposition, preposition + "#");
    }
  }

  private AuditSentences() {}

  /**
   * Returns an entry in words, without a full stop.
   *
   * @param action its code in the API; that of a later version is named in the sentence
   * @param target whom or what it concerned
   */
  public static String of(String actor, String action, String target, String reason) {
    Function<Entry, String> unknown =
        e ->
            e.did("did '" + action.replace('-', ' ') + "'")
                + (target.isEmpty() ? "" : " to " + target)
                + e.remark();
    return SENTENCES.getOrDefault(action, unknown).apply(new Entry(actor, target, reason));
  }

  static boolean knows(String action) {
    return SENTENCES.containsKey(action);
  }

  private static String room(String name) {
    return name.isEmpty() ? "a private or erased room" : "#" + name;
  }

  /** The erasure of an account empties the reasons of the entries about it. */
  private static String orErased(String person) {
    return person.isEmpty() ? "somebody" : person;
  }

  private static String withArticle(String role) {
    return switch (role) {
      case "" -> "something else";
      case "owner" -> "an owner";
      default -> "a " + role;
    };
  }
}
