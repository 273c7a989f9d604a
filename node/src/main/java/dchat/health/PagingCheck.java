package dchat.health;

import dchat.chat.account.PeopleQueries;
import dchat.chat.health.StoredMatter;
import dchat.chat.paging.PageQueries;
import dchat.chat.paging.PageQueries.Paging;
import dchat.chat.push.PushHistory;
import dchat.chat.push.PushHistory.Device;
import dchat.health.Observations.Seen;
import dchat.service.Services;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A page got no answer, or a page to some group would reach no phone. */
final class PagingCheck implements Check {
  /** Owners can't take a page in a private room, so the warning must end by itself. */
  private static final Duration SHOWN = Duration.ofDays(1);

  /** Leaves room for other matters. */
  private static final int MAX_GROUPS = 5;

  /** What the tables said at an applied index, so that an idle node runs no query. */
  private record Read(
      long index,
      Map<String, Paging> paging,
      Map<String, Long> unanswered,
      Map<String, List<String>> members,
      List<Device> devices) {}

  private final Services services;
  private volatile Read last = new Read(-1, Map.of(), Map.of(), Map.of(), List.of());

  PagingCheck(Services services) {
    this.services = services;
  }

  @Override
  public String kind() {
    return "paging";
  }

  @Override
  public List<Finding> find(Facts facts) {
    Read read = read();
    Set<String> reached = services.namesWithPush(read.devices());
    Stream<Finding> unreachable =
        read.paging().entrySet().stream()
            .flatMap(one -> Stream.concat(Stream.of(one.getKey()), one.getValue().then().stream()))
            .distinct()
            .sorted()
            .filter(
                group ->
                    Collections.disjoint(read.members().getOrDefault(group, List.of()), reached))
            .map(this::unreachable);
    Stream<Finding> unanswered =
        read.unanswered().entrySet().stream()
            .filter(one -> facts.nowMillis() - one.getValue() < SHOWN.toMillis())
            .sorted(Map.Entry.comparingByKey())
            .map(one -> unanswered(one.getKey(), one.getValue()));
    return Stream.concat(unanswered.limit(MAX_GROUPS), unreachable.limit(MAX_GROUPS)).toList();
  }

  private Read read() {
    long index = services.chat().get().appliedIndex();
    if (index != last.index()) {
      var pages = new PageQueries(services.history());
      Map<String, Paging> paging =
          services.moderation().groups().isEmpty() ? Map.of() : pages.groups();
      last =
          paging.isEmpty()
              ? new Read(index, paging, Map.of(), Map.of(), List.of())
              : new Read(
                  index,
                  paging,
                  pages.unanswered(),
                  new PeopleQueries(services.history()).groups(),
                  new PushHistory(services.history()).all());
    }
    return last;
  }

  private Finding unreachable(String group) {
    return Finding.of(
        kind() + "/unreachable/" + group,
        "Nobody in @%s has a device that gets notifications, so a page reaches them only while the chat is open."
            .formatted(group),
        "Ask the people on call to turn notifications on. `dchat group list` shows who has no"
            + " device.",
        true);
  }

  /**
   * The name contains the hour, so that owners get one message for many pages, and another later.
   */
  private Finding unanswered(String group, long atMillis) {
    return Finding.of(
        kind() + "/unanswered/" + group + "/" + Duration.ofMillis(atMillis).toHours(),
        "Nobody has answered a page to @%s. Its rounds ended on %s."
            .formatted(group, Finding.time(atMillis)),
        "Reach the people on call another way. /pages lists the pages in your rooms.",
        true);
  }

  @Override
  public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
    return Optional.of("");
  }
}
