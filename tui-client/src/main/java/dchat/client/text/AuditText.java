package dchat.client.text;

import dchat.client.api.moderation.ModerationCalls.AuditEntry;
import dchat.client.api.moderation.ModerationCalls.AuditLog;
import java.util.List;

/** Turns entries of the audit log into sentences. */
public final class AuditText {
  private AuditText() {}

  public static List<String> of(AuditLog log) {
    return Formats.list(log.entries(), AuditText::line, "nothing yet");
  }

  private static String line(AuditEntry entry) {
    return Formats.time(entry.at())
        + "  "
        + sentence(entry.actor(), entry.action(), entry.target(), entry.reason())
        + (entry.address().isEmpty() ? "" : "  from " + entry.address());
  }

  /**
   * @param action its code in the API; those of later versions are shown as they are
   * @param target whom or what it concerned
   */
  private static String sentence(String actor, String action, String target, String reason) {
    return switch (action) {
      case "register" -> actor + " registered";
      case "sign-in" -> actor + " signed in";
      case "sign-in-failed" -> "wrong password for " + target;
      case "new-password" -> actor + " chose a new password";
      case "reset-password" -> actor + " let " + target + " choose a new password";
      case "role" -> actor + " made " + target + " " + reason;
      case "policy" -> actor + " changed the policy: " + target;
      case "confirm-time" -> actor + " confirmed the time " + target;
      case "invite" ->
          actor + " created an invitation " + target.replace("for 1 people", "for 1 person");
      case "revoke-invitation" -> actor + " revoked an invitation";
      case "bot-add" -> actor + " created the bot " + target;
      case "group-add" -> actor + " created the group " + target + ": " + reason;
      case "group-change" -> actor + " changed the group " + target + ": " + reason;
      case "group-delete" -> actor + " deleted the group " + target;
      case "remove-status" -> actor + " cleared the status of " + target;
      case "hook-add" -> actor + " created the webhook " + target;
      case "hook-renew" -> actor + " renewed the webhook " + target;
      case "hook-stop" -> "the webhook " + target + " stopped until somebody renews it";
      case "bot-exposed" -> "the bot " + target + " needs a new token" + because(reason);
      case "hook-remove" -> actor + " removed the webhook " + target;
      case "ban" -> actor + " banned " + target + because(reason);
      case "mute" -> actor + " muted " + target + because(reason);
      case "lift-ban" -> actor + " lifted the ban of " + target;
      case "lift-mute" -> actor + " lifted the mute of " + target;
      case "room" -> actor + " changed the room " + target;
      case "room-add" -> actor + " added " + target + " to " + reason;
      case "room-remove" -> actor + " removed " + target + " from " + reason;
      case "room-delete" -> actor + " deleted the room " + target;
      case "room-restore" -> actor + " restored the room " + target;
      case "import" -> actor + " imported the room " + target;
      case "import-account" -> actor + " gave the imported messages of " + reason + " to " + target;
      case "close-report" ->
          actor + " closed a report in " + (target.isEmpty() ? "a private or erased room" : target);
      case "erase-account" -> actor + " deleted the " + target;
      case "erase-guest" -> actor + " erased the messages of " + target;
      case "export" -> actor + " read all of " + target;
      case "backup" -> actor + " downloaded a backup from " + target;
      case "members" -> actor + " changed the nodes: " + target;
      default -> (actor + " " + action + " " + target).strip() + because(reason);
    };
  }

  private static String because(String reason) {
    return reason.isEmpty() ? "" : ", because: " + reason;
  }
}
