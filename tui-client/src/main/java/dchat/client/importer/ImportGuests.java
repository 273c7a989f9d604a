package dchat.client.importer;

import dchat.client.api.Outcome;
import dchat.client.api.accounts.AccountCalls.Account;
import dchat.client.api.accounts.LimitCalls;
import dchat.client.importer.exports.People;
import dchat.client.importer.exports.Room;
import dchat.client.text.Formats;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Limits the accounts of the other chat's guests, so that public channels can stay public. */
final class ImportGuests {
  private final PrintWriter out;
  private final ImportRequests requests;
  private final People people;
  private final List<String> unlimited;
  private final List<String> alreadyLimited;
  private final List<String> limitable;
  private Optional<List<String>> toLimit = Optional.empty();

  /** Creates the step. The owner has exempted the {@code unlimited} accounts. */
  ImportGuests(
      PrintWriter out,
      ImportRequests requests,
      People people,
      List<Account> accounts,
      List<String> unlimited) {
    this.out = out;
    this.requests = requests;
    this.people = people;
    this.unlimited = unlimited;
    alreadyLimited = accounts.stream().filter(Account::limited).map(Account::name).toList();
    limitable =
        accounts.stream()
            .filter(one -> !one.limited() && one.role().matches("member|bot"))
            .map(Account::name)
            .filter(name -> !unlimited.contains(name))
            .toList();
  }

  /** Returns whether a guest's account is limited, will be, or may read all public rooms. */
  boolean isSettled(String account) {
    return alreadyLimited.contains(account)
        || unlimited.contains(account)
        || toLimit().contains(account);
  }

  /** Computed on first use, when the export's users have been read. */
  private List<String> toLimit() {
    if (toLimit.isEmpty()) {
      List<String> names = people.guestAccounts().stream().filter(limitable::contains).toList();
      boolean isOldNode =
          !names.isEmpty()
              && requests.send(LimitCalls.get(names.getFirst())).isRejected("not-found");
      toLimit = Optional.of(isOldNode ? List.of() : names);
    }
    return toLimit.get();
  }

  void printPlan() {
    if (!toLimit().isEmpty()) {
      out.printf(
          "%nThese guests get limited accounts, and lose all public rooms but their channels:"
              + " %s%nTo exempt one, add --unlimited=ACCOUNT.%n",
          String.join(", ", toLimit()));
    }
    List<String> unconfirmed = new ArrayList<>(people.guestMatches());
    unconfirmed.removeAll(people.guestAccounts());
    if (!unconfirmed.isEmpty()) {
      out.printf(
          "%nGuests who registered after the first import get their channels when you add"
              + " --confirm=%s%n",
          String.join(",", unconfirmed));
    }
  }

  /** Has to succeed before any room appears. */
  void limit() {
    toLimit()
        .forEach(name -> requests.done(requests.send(LimitCalls.limit(name, Optional.empty()))));
  }

  /** Adds guests to a public room. A repeated import doesn't bring back those who were removed. */
  void admit(ImportTarget target) {
    Room room = target.contents().room();
    if (room.members().isPresent()) {
      return;
    }
    for (String name : people.guestAccounts()) {
      boolean isNew =
          target.state() != ImportTarget.State.VISIBLE || people.decisions().containsValue(name);
      if (room.joined().orElse(List.of()).contains(name)
          && (toLimit().contains(name) || isNew && alreadyLimited.contains(name))) {
        add(name, presentName(target));
      }
    }
  }

  /** Another room may have taken the planned name. */
  private String presentName(ImportTarget target) {
    var preview =
        ImportPlanner.withMembers(Optional.empty()).put("room", target.name()).put("preview", true);
    return requests
        .done(requests.begin(target.contents().room(), preview))
        .body()
        .path("room")
        .asText();
  }

  private void add(String name, String room) {
    List<String> rooms = requests.done(requests.send(LimitCalls.get(name))).rooms();
    if (!rooms.contains(room)
        && requests.send(LimitCalls.limit(name, Optional.of(Formats.join(rooms, List.of(room)))))
            instanceof Outcome.Failed<?> failed) {
      out.printf("%nCouldn't add %s to #%s: %s%n", name, room, failed.detail());
    }
  }
}
