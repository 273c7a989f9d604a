package dchat.http.leak;

import static dchat.http.leak.LeakModel.OWNER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Random commands that change accounts and the policy, and the passing of time. */
final class LeakPeopleCommands extends LeakCommands {
  static final String GUEST_NAME = "gus";

  /** The URL of the ban or deactivation of each account that has one. */
  private final Map<String, String> lockedOut = new TreeMap<>();

  LeakPeopleCommands(LeakRun run) {
    super(run);
  }

  @Override
  List<Action> actions() {
    return List.of(
        new Action("role", 2, true, this::changeRole),
        new Action("guests", 1, true, this::setGuests),
        new Action("lock out", 1, true, this::lockOut),
        new Action("let in", 3, false, this::letIn),
        new Action("delete an account", 1, true, this::deleteAccount),
        new Action("erase", 2, true, this::erase),
        new Action("retention", 4, true, this::setRetention),
        new Action("a day passes", 6, true, this::passDay));
  }

  private void changeRole() {
    setRole(anybodyButTheOwner(), dice().of("member", "moderator", "owner", "bot"));
  }

  void setRole(String person, String role) {
    send(
        OWNER,
        "PUT",
        "/v1/accounts/" + person + "/role",
        "{'role':'%s'}".formatted(role),
        reply -> model.roles.put(person, role));
  }

  void setQuietHours(String person) {
    String body = "{'timeZone':'UTC','hours':'%s'}".formatted(LeakModel.quietHoursOf(person));
    assertThat(send(person, "PUT", "/v1/accounts/me/quiet-hours", body)).isTrue();
  }

  private void setGuests() {
    String guests = dice().of("allow", "read-only", "deny");
    setPolicy("guests", guests, () -> model.guestsRead = !guests.equals("deny"));
  }

  private void setRetention() {
    int days = dice().below(3);
    String value = days == 0 ? "forever" : days + "d";
    if (dice().percent(75)) {
      setPolicy("retention", value, () -> model.retention = days);
    } else {
      setPolicy("files.keep", value, () -> model.fileRetention = days);
    }
  }

  private void setPolicy(String name, String value, Runnable accepted) {
    send(OWNER, "PATCH", "/v1/policy", "{'%s':'%s'}".formatted(name, value), ok -> accepted.run());
  }

  private void lockOut() {
    String person = anybodyButTheOwner();
    boolean bans = dice().percent(50);
    String path =
        bans ? "/v1/restrictions/" + id("ban") : "/v1/accounts/" + person + "/deactivation";
    if (model.isLetIn(person)) {
      send(
          OWNER,
          "PUT",
          path,
          bans ? "{'kind':'ban','account':'%s'}".formatted(person) : "",
          reply -> {
            lockedOut.put(person, path);
            model.signedOut.add(person);
            if (bans) {
              model.bannedEverywhere.add(person);
            }
          });
    }
  }

  private void letIn() {
    dice()
        .any(lockedOut.keySet().stream().filter(one -> !model.deletedAccounts.contains(one)))
        .ifPresent(
            person ->
                send(
                    OWNER,
                    "DELETE",
                    lockedOut.remove(person),
                    "",
                    reply -> {
                      node.signIn(person);
                      model.signedOut.remove(person);
                      model.bannedEverywhere.remove(person);
                    }));
  }

  private void deleteAccount() {
    String person = anybodyButTheOwner();
    send(
        OWNER,
        "DELETE",
        "/v1/accounts/" + person,
        "",
        ok -> model.deleteAccount(person, node.now()));
  }

  /** The clean-ups of an erasure also apply the retention, so the model needs a day to pass. */
  private void erase() {
    String account = anybodyButTheOwner();
    boolean isGuest = dice().percent(20);
    String person = isGuest ? "~" + GUEST_NAME : account;
    if (send(OWNER, "DELETE", "/v1/accounts/" + person + "?messages=erase", "")) {
      if (!isGuest) {
        model.deleteAccount(person, node.now());
      }
      model.erase(person);
      passDay();
    }
  }
}
