package dchat.client.tui.model;

import dchat.client.api.accounts.GroupCalls.Group;
import dchat.client.api.accounts.GroupCalls.Paging;
import dchat.client.api.accounts.ProfileCalls.Status;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a writer should know about those whom a message can mention.
 *
 * @param statuses by account
 * @param groups empty for guests, and if the nodes know no groups
 */
public record Mentionable(Map<String, Status> statuses, Optional<List<Group>> groups) {
  static final Mentionable UNKNOWN = new Mentionable(Map.of(), Optional.empty());

  public Mentionable {
    statuses = Map.copyOf(statuses);
  }

  /** Returns the status of an account while it lasts. Ignores case, as mentions do. */
  public Optional<Status> status(String account, Instant now) {
    return statuses.entrySet().stream()
        .filter(status -> status.getKey().equalsIgnoreCase(account))
        .map(Map.Entry::getValue)
        .filter(status -> status.lastsAt(now))
        .findFirst();
  }

  /** Returns the group of this name. */
  public Optional<Group> group(String name) {
    return groups.stream()
        .flatMap(List::stream)
        .filter(group -> group.name().equalsIgnoreCase(name))
        .findFirst();
  }

  /** Returns the groups whose mention starts a page. */
  public List<Group> pagingGroups() {
    return groups.stream().flatMap(List::stream).filter(one -> one.paging().isPresent()).toList();
  }

  /** Returns whether an account is in a paging group, or in the second group of one. */
  public boolean isOnCall(String account) {
    return pagingGroups().stream()
        .flatMap(one -> Stream.of(one.name(), one.paging().flatMap(Paging::then).orElse("")))
        .flatMap(name -> group(name).stream())
        .anyMatch(one -> one.members().contains(account));
  }

  /** Returns the names of all groups. */
  Stream<String> groupNames() {
    return groups.stream().flatMap(List::stream).map(Group::name);
  }

  /** Returns the names that notify several people, the loudest last. */
  Stream<String> collectives() {
    return groups.isEmpty()
        ? Stream.empty()
        : Stream.concat(groupNames(), Stream.of("here", "channel"));
  }
}
