package dchat.client.text;

import dchat.client.api.admin.PolicyCalls.Policy;
import dchat.client.api.messages.ChatEvent.Standing;
import dchat.client.api.moderation.ModerationCalls.Active;
import dchat.client.api.moderation.ModerationCalls.Report;
import dchat.client.api.moderation.ModerationCalls.Reports;
import dchat.client.api.moderation.ModerationCalls.Restrictions;
import dchat.client.api.moderation.Restriction;
import java.util.List;

/** Formats the answers about bans, mutes, reports and the policy. */
public final class ModerationText {
  private ModerationText() {}

  public static List<String> policy(Policy policy) {
    return policy.settings().entrySet().stream()
        .map(setting -> setting.getKey() + "=" + setting.getValue())
        .toList();
  }

  public static List<String> restrictions(Restrictions all) {
    return Formats.list(
        all.restrictions(),
        one -> one.kind() + " " + subject(one) + terms(one),
        "nobody is banned or muted");
  }

  private static String subject(Active one) {
    return one.guest().isEmpty() ? one.account() + one.address() : "~" + one.guest();
  }

  /** Returns where, until when and why a restriction applies. */
  static String terms(Active one) {
    return one.room().map(room -> " in #" + room).orElse("")
        + one.until().map(end -> " until " + Formats.time(end)).orElse("")
        + reason(one.reason());
  }

  private static String reason(String reason) {
    return reason.isEmpty() ? "" : ", reason: " + reason;
  }

  public static String restricted(Restriction restriction) {
    String what =
        switch (restriction.kind()) {
          case "ban" -> "is banned";
          case "mute" -> "is muted";
          default -> "was sent out";
        };
    String unlimited = "kick".equals(restriction.kind()) ? "for a minute" : "permanently";
    return "%s %s %s, %s"
        .formatted(
            restriction.shownName(),
            what,
            restriction.duration().map(time -> "for " + time).orElse(unlimited),
            restriction.room().map(room -> "in #" + room).orElse("everywhere"));
  }

  public static String lifted(Restriction lifted) {
    return lifted.shownName() + (lifted.isBan() ? " may come back" : " may write again");
  }

  public static String nothingToLift(Restriction wanted) {
    return wanted.shownName()
        + (wanted.isBan() ? " isn't banned" : " isn't muted")
        + wanted.room().map(room -> " in #" + room).orElse("")
        + "; /mod lists who is";
  }

  public static List<String> reports(Reports open) {
    List<String> lines =
        Formats.list(open.reports(), ModerationText::report, "there are no reports");
    return open.reports().isEmpty()
        ? lines
        : Formats.join(lines, List.of("/reports ID closes a report"));
  }

  private static String report(Report one) {
    String room = one.room().isEmpty() ? "in a private or erased room" : "#" + one.room();
    String author =
        Standing.of(one.authorKind()).orElse(Standing.MEMBER).label(one.author(), one.author());
    return "%s  %s %s: %s  (reported by %s%s)%s"
        .formatted(
            one.id(), room, author, one.text(), one.by(), reason(one.reason()), handling(one));
  }

  private static String handling(Report one) {
    return (one.deleted() ? " [message deleted]" : "")
        + switch (one.restriction()) {
          case "ban" -> " [banned]";
          case "mute" -> " [muted]";
          default -> "";
        };
  }
}
