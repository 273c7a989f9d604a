package dchat.client.tui.update;

import dchat.client.api.accounts.AccountCalls.Expiry;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.rooms.QuietHours;
import dchat.client.text.AccountText;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.RoomChanges;
import dchat.client.tui.model.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Handles a session that the cluster has ended, and bans. Messages wait in the outbox meanwhile.
 */
final class SessionEnd {
  /** How often a banned guest's messages are tried again. */
  static final Duration BAN_PAUSE = Duration.ofMinutes(1);

  private SessionEnd() {}

  /** Records when the session of {@code asking} expires, unless another one has replaced it. */
  static Model onExpiry(Model asking, Model model, Optional<Expiry> expiry) {
    return model.identity() instanceof Identity.Member member
            && expiry.isPresent()
            && model.identity().signedIn().equals(asking.identity().signedIn())
        ? warnWhenDue(model.identity(member.expiry(expiry, member.isWarned())))
        : model;
  }

  /** Warns once for each session. */
  static Model warnWhenDue(Model model) {
    if (!(model.identity() instanceof Identity.Member member) || member.isWarned()) {
      return model;
    }
    String advice = "; to stay signed in, use /login, or /pair if you have no password";
    return member
        .expiry()
        .filter(expiry -> !expiry.warnAt().isAfter(model.now()))
        .map(expiry -> model.warning(AccountText.expires(expiry) + advice))
        .map(warned -> warned.identity(member.expiry(member.expiry(), true)))
        .orElse(model);
  }

  /** Handles the end of the stream because the session has ended, or because one is required. */
  static Step onSessionOver(Model model, StreamEvent.SessionOver over) {
    boolean current = over.reader().equals(model.identity().signedIn());
    Identity.Why code = Identity.Why.of(over.code()).orElse(Identity.Why.ENDED);
    Identity.Why why =
        code == Identity.Why.BANNED && over.reader().isEmpty() ? Identity.Why.GUEST_BANNED : code;
    // Keep the first reason: after the end of a session, "guests aren't allowed" would only
    // confuse.
    boolean known =
        model.identity().locked().filter(w -> w == why || why == Identity.Why.REQUIRED).isPresent();
    return current && !known
        ? lock(model, why, over.isSignOut() ? "" : over.detail())
        : Step.of(model);
  }

  /**
   * Stops sending until the reader signs in or chooses another name.
   *
   * @param detail the node's explanation, or empty if none is needed
   */
  static Step lock(Model model, Identity.Why why, String detail) {
    boolean mayBeRevoked = why == Identity.Why.ENDED && !detail.isEmpty();
    boolean isBan = why == Identity.Why.BANNED || why == Identity.Why.GUEST_BANNED;
    String words = mayBeRevoked || isBan ? detail.replaceFirst("\\.$", "") : why.words();
    // The old password may not work, and the detail says what to do.
    String advice = mayBeRevoked ? "Esc closes the prompt" : remedy(why);
    int waiting = model.outbox().waiting();
    String kept = waiting == 0 ? "" : "; your unsent messages are kept";
    QuietHours quiet = model.chat().attention().quietHours();
    // Somebody on call must learn that no more alerts arrive.
    boolean isQuiet = quiet.include(model.now()) && quiet.rooms().isEmpty();
    Model locked =
        model
            .chat(model.isLimited() ? RoomChanges.emptied(model.chat()) : model.chat())
            .identity(new Identity.Locked(why, asksForPassword(why)))
            .warning(words + kept + ". " + advice);
    return model
        .identity()
        .signedIn()
        .map(
            s ->
                Step.of(
                    locked,
                    new Cmd.Use(s.name(), Optional.empty()),
                    // The account may have been deleted.
                    FoundNames.check(s.name())))
        .map(step -> isQuiet ? step : step.then(m -> Step.of(m, new Cmd.Bell())))
        .orElseGet(() -> Step.of(locked));
  }

  /** Lets a guest go on whose ban is over, because the cluster accepts them again. */
  static Model admitted(Model model) {
    return model.identity().locked().equals(Optional.of(Identity.Why.GUEST_BANNED))
        ? model.identity(new Identity.Guest()).note("the ban is over; you can write again")
        : model;
  }

  private static boolean asksForPassword(Identity.Why why) {
    return why != Identity.Why.REQUIRED
        && why != Identity.Why.BANNED
        && why != Identity.Why.GUEST_BANNED;
  }

  static String remedy(Identity.Why why) {
    return switch (why) {
      case TAKEN_OVER, ENDED -> "Your password signs in here again; Esc closes the prompt";
      case REQUIRED -> "/login, or /register NAME CODE with the code of your invitation";
      case BANNED -> "When the ban has ended, /login signs in again";
      case GUEST_BANNED -> "When the ban has ended, you can continue";
      case DELETED -> "/register NAME creates a new one, /name NAME continues as a guest";
      case REGISTERED, SIGNED_OUT ->
          "If it is yours, enter its password; if not, Esc and /name another";
    };
  }

  /** Returns whether {@code then} was before the current session. */
  static boolean isOutdated(Model model, Instant then) {
    return model.identity() instanceof Identity.Member member && then.isBefore(member.since());
  }
}
