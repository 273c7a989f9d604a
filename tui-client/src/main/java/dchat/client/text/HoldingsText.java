package dchat.client.text;

import dchat.client.api.accounts.AccountCalls.PagesOnly;
import dchat.client.api.accounts.OffboardingCalls.Deactivation;
import dchat.client.api.accounts.OffboardingCalls.Device;
import dchat.client.api.accounts.OffboardingCalls.Holdings;
import dchat.client.api.accounts.OffboardingCalls.Invitation;
import dchat.client.api.accounts.OffboardingCalls.Program;
import dchat.client.api.accounts.OffboardingCalls.Reset;
import java.util.ArrayList;
import java.util.List;

/** What a person holds, with the commands that revoke it or take it over. */
public final class HoldingsText {
  private HoldingsText() {}

  /** Confirms a deactivation, and lists what is left to decide. */
  public static List<String> deactivated(String name, Deactivation done) {
    return Formats.join(
        List.of(name + " is deactivated; their messages stay"),
        done.holdings().map(held -> lines(name, held)).orElse(List.of()));
  }

  /** Lists everything. */
  public static List<String> list(String name, Holdings held) {
    return Formats.list(lines(name, held), line -> line, "nothing has access on behalf of " + name);
  }

  private static List<String> lines(String name, Holdings held) {
    List<String> lines = new ArrayList<>();
    for (Program bot : held.bots()) {
      lines.add("bot " + bot.name() + state(bot));
      lines.add("  dchat account renew %1$s, or dchat account delete %1$s".formatted(bot.name()));
    }
    held.hooks().forEach(hook -> lines.addAll(hook(hook)));
    if (held.hiddenHooks() > 0) {
      lines.add(Formats.count(held.hiddenHooks(), "webhook", "webhooks") + " in private rooms");
      lines.add("  a moderator who is in the room can renew or remove them");
    }
    for (Device one : held.sessions()) {
      lines.add(device(one));
      lines.add("  dchat account sign-out " + name + " " + one.id());
    }
    for (PagesOnly one : held.pagesOnly()) {
      lines.add(AccountText.pagesOnly(one));
      lines.add("  dchat account sign-out " + name + " " + one.id());
    }
    for (Invitation one : held.invitations()) {
      String uses = Formats.count(one.uses(), "person", "people");
      lines.add("invitation for %s, until %s".formatted(uses, Formats.time(one.expiresAt())));
      lines.add("  dchat invite --revoke " + one.code());
    }
    for (Reset one : held.resetCodes()) {
      lines.add("reset code for %s, until %s".formatted(one.name(), Formats.time(one.expiresAt())));
      lines.add("  dchat account reset " + one.name() + " replaces it");
    }
    return lines;
  }

  /** An outgoing webhook stays with its maker until it has stopped. */
  private static List<String> hook(Program hook) {
    String room = hook.room().map(name -> "#" + name).orElse("a deleted room");
    String job = hook.to().map(url -> " from " + room + " to " + url).orElse(" in " + room);
    boolean isFree = hook.stopped() || hook.to().isEmpty();
    String renew = isFree ? "dchat hook renew " + hook.name() + ", or " : "";
    return List.of(
        "webhook " + hook.name() + job + state(hook),
        "  " + renew + "dchat hook remove " + hook.name());
  }

  private static String state(Program program) {
    return program.stopped() ? ": stopped" : ": working";
  }

  private static String device(Device one) {
    return "session of %s, %s, last used %s%s"
        .formatted(
            one.device().isEmpty() ? "an unknown device" : one.device(),
            one.address(),
            Formats.time(one.lastUsed()),
            one.push() ? ", with push notifications" : "");
  }
}
