package dchat.service;

import dchat.chat.account.Account;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Restriction;
import dchat.chat.command.Restriction.Subject;
import dchat.chat.command.TwoFactorCommand;
import dchat.chat.moderation.Moderation;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Enforces bans of addresses, and explains bans and mutes to the people concerned. Commands in the
 * log contain no address, so each node checks the requests it receives. Requests from the node's
 * own machine can't be banned, so that an administrator can always lift a ban.
 */
final class Bans {
  private static final long MINUTE = Duration.ofMinutes(1).toMillis();

  private Bans() {}

  static Optional<Refusal> refusal(
      Moderation moderation, BannedRanges ranges, InetAddress address, long atMillis) {
    if (moderation.restrictions().isEmpty() || address.isLoopbackAddress()) {
      return Optional.empty();
    }
    Predicate<Subject> containsAddress =
        subject ->
            subject.type() == Subject.Type.ADDRESS
                && ranges.range(moderation.restrictions(), subject.value()).contains(address);
    return moderation
        .ban(containsAddress, Optional.empty(), atMillis)
        .filter(ban -> !isOfThisMachine(address))
        .map(ban -> new Refusal(Refusal.Reason.BANNED, explain(ban, atMillis)));
  }

  /** Returns the refusal for a guest whose name is banned everywhere. */
  static Optional<Refusal> refusalOfGuest(Moderation moderation, String name, long atMillis) {
    return moderation
        .ban(isGuest(name), Optional.empty(), atMillis)
        .map(ban -> new Refusal(Refusal.Reason.BANNED, explain(ban, atMillis)));
  }

  private static boolean isOfThisMachine(InetAddress address) {
    try {
      return NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException e) {
      return false;
    }
  }

  /** Returns the refusal for someone whose session has ended with a ban. */
  static Refusal refusal(Moderation moderation, long account, long atMillis) {
    return new Refusal(
        Refusal.Reason.BANNED,
        moderation
            .restriction(is(account), Optional.empty(), atMillis)
            .map(ban -> explain(ban, atMillis))
            .orElse("A moderator has removed you. You can sign in again."));
  }

  /** Returns why the author of a command may not write, if that is because of a ban or a mute. */
  static Optional<String> explanation(
      Moderation moderation, LogCommand command, Optional<String> room, long atMillis) {
    return switch (command) {
      case ChatCommand guest -> explanation(moderation, isGuest(guest.user()), room, atMillis);
      case AccountCommand.SignIn signIn ->
          explanation(moderation, is(signIn.logIn().account()), room, atMillis);
      case TwoFactorCommand.SignInWithCode withCode ->
          explanation(moderation, withCode.signIn(), room, atMillis);
      default ->
          command
              .sender()
              .flatMap(session -> explanation(moderation, is(session.account()), room, atMillis));
    };
  }

  private static Optional<String> explanation(
      Moderation moderation, Predicate<Subject> author, Optional<String> room, long atMillis) {
    return moderation
        .restriction(author, room, atMillis)
        .map(restriction -> explain(restriction, atMillis));
  }

  private static Predicate<Subject> is(long account) {
    return subject -> subject.type() == Subject.Type.ACCOUNT && subject.account() == account;
  }

  private static Predicate<Subject> isGuest(String name) {
    return subject ->
        subject.type() == Subject.Type.GUEST
            && Account.key(subject.value()).equals(Account.key(name));
  }

  /** Gives the time that is left, because people and nodes may be in different time zones. */
  private static String explain(Restriction restriction, long atMillis) {
    return "A moderator has "
        + (restriction.kind() == Restriction.Kind.BAN ? "banned" : "muted")
        + " you"
        + restriction.room().map(room -> " in " + room).orElse("")
        + left(restriction.untilMillis(), atMillis)
        + "."
        + (restriction.reason().isEmpty() ? "" : " Reason: " + restriction.reason());
  }

  private static String left(OptionalLong untilMillis, long atMillis) {
    if (untilMillis.isEmpty()) {
      return "";
    }
    // Rounded, because the clocks of the nodes differ a little.
    long minutes = Math.round((double) (untilMillis.getAsLong() - atMillis) / MINUTE);
    if (minutes < 120) {
      return minutes <= 1 ? " for 1 more minute" : " for " + minutes + " more minutes";
    }
    return minutes < 48 * 60
        ? " for " + Math.round(minutes / 60.0) + " more hours"
        : " for " + Math.round(minutes / 60.0 / 24) + " more days";
  }
}
