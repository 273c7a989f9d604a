package dchat.health;

import dchat.chat.ChatView;
import dchat.chat.account.Account;
import dchat.chat.account.PeopleQueries;
import dchat.chat.command.Role;
import dchat.chat.conversation.Room;
import dchat.chat.health.StoredMatter;
import dchat.chat.paging.PageQueries;
import dchat.chat.paging.PageQueries.Paging;
import dchat.chat.push.PushHistory;
import dchat.chat.push.Subscriber;
import dchat.health.Observations.Seen;
import dchat.service.Services;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A page got no answer or calls nobody, or a future one would reach nobody. */
final class PagingCheck implements Check {
  /** Owners can't take a page in a private room, so the warning must end by itself. */
  private static final Duration SHOWN = Duration.ofDays(1);

  /** Leaves room for other matters. */
  private static final int MAX_GROUPS = 5;

  /** Begins the name of the matters that can't wait. */
  static final String URGENT = "paging/unreached/";

  /** The people whom a webhook's page calls, at once or as its second group. */
  private record Call(String group, List<String> people, boolean isFirst) {
    boolean reachesNobody() {
      return isFirst && people.isEmpty();
    }
  }

  /** What the tables said at an applied index, so that an idle node runs no query. */
  private record Read(
      long index,
      Map<String, Paging> paging,
      Map<String, Long> unanswered,
      Map<String, Long> unreached,
      List<Call> calls,
      Map<String, List<String>> members,
      List<Subscriber> devices) {
    static Read nothing(long index) {
      return new Read(index, Map.of(), Map.of(), Map.of(), List.of(), Map.of(), List.of());
    }
  }

  private final Services services;
  private volatile Read last = Read.nothing(-1);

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
    Set<String> subscribed = services.namesWithPush(read.devices(), device -> !device.isRefused());
    BiPredicate<String, Set<String>> hasNoneOf =
        (group, names) ->
            Collections.disjoint(read.members().getOrDefault(group, List.of()), names);
    Stream<Finding> unreachable =
        Paging.calledGroups(read.paging())
            .filter(group -> hasNoneOf.test(group, reached))
            .map(group -> hasNoneOf.test(group, subscribed) ? unreachable(group) : untested(group));
    return Stream.of(
            recent(read.unreached(), facts).map(one -> unreached(one.getKey(), one.getValue())),
            recent(read.unanswered(), facts).map(one -> unanswered(one.getKey(), one.getValue())),
            groups(read, Call::reachesNobody).map(this::withoutReader),
            groups(
                    read,
                    call -> !call.reachesNobody() && Collections.disjoint(call.people(), reached))
                .filter(group -> !hasNoneOf.test(group, reached))
                .map(this::withoutDeviceInRoom),
            unreachable,
            closedRoom().stream(),
            stoppedHook().stream())
        .flatMap(findings -> findings.limit(MAX_GROUPS))
        .toList();
  }

  private static Stream<Map.Entry<String, Long>> recent(Map<String, Long> times, Facts facts) {
    return times.entrySet().stream()
        .filter(one -> facts.nowMillis() - one.getValue() < SHOWN.toMillis())
        .sorted(Map.Entry.comparingByKey());
  }

  /** Returns whom each paging webhook would call in its room. */
  private List<Call> calls(PageQueries pages, Map<String, Paging> paging) {
    ChatView chat = services.chat().get();
    List<Call> calls = new ArrayList<>();
    for (String group : paging.keySet()) {
      Optional<String> second = paging.get(group).then();
      List<Room> rooms =
          chat.moderation().hooksPaging(group).stream()
              .flatMap(hook -> chat.room(hook.room()).stream())
              .distinct()
              .toList();
      for (Room room : rooms) {
        calls.add(
            new Call(group, people(pages.calledAtOnce(group, room, 0, chat.moderation())), true));
        if (second.isPresent()) {
          List<String> later = people(pages.calledLater(group, room, chat.moderation()));
          calls.add(new Call(second.get(), later, false));
        }
      }
    }
    return calls;
  }

  private List<String> people(List<Long> accounts) {
    return accounts.stream()
        .filter(id -> services.moderation().role(id) != Role.BOT)
        .flatMap(id -> services.accounts().withId(id).stream())
        .map(Account::name)
        .toList();
  }

  private static Stream<String> groups(Read read, Predicate<Call> which) {
    return read.calls().stream().filter(which).map(Call::group).distinct().sorted();
  }

  private Finding withoutDeviceInRoom(String group) {
    return Finding.of(
        kind() + "/unreachable/" + group + "/room",
        "A webhook pages @%s in a room that nobody in that group who has a device can read."
            .formatted(group),
        "Add the people on call to the room. `dchat group list` shows who has no device.",
        true);
  }

  /** Names no webhook and no room, because owners may not know of a private one. */
  private Finding withoutReader(String group) {
    return Finding.of(
        kind() + "/no-reader/" + group,
        "A webhook pages @%s in a room that nobody in that group or its second group can read."
            .formatted(group),
        "Add the people on call to the room. `dchat hook list` shows the webhooks of your rooms.",
        true);
  }

  private Optional<Finding> closedRoom() {
    ChatView chat = services.chat().get();
    return chat.moderation().hooks().values().stream()
        .filter(hook -> hook.alarm().expects() || !hook.alarm().pages().isEmpty())
        .filter(hook -> !chat.isOpen(hook.room()))
        .findAny()
        .map(
            hook ->
                Finding.of(
                    kind() + "/closed-room",
                    "A webhook that pages or expects requests can raise no alarm, because its room"
                        + " is archived or deleted.",
                    "Restore the room, or remove the webhook. Its room's members find it with"
                        + " `dchat hook list`.",
                    true));
  }

  private Optional<Finding> stoppedHook() {
    return services.moderation().hooks().values().stream()
        .filter(hook -> hook.isStopped() && !hook.alarm().pages().isEmpty())
        .findAny()
        .map(
            _ ->
                Finding.of(
                    kind() + "/stopped-webhook",
                    "A webhook that pages has stopped, so its alerts reach nobody.",
                    "Run `dchat hook renew NAME` and give the sender the new URL, or remove the"
                        + " webhook. Its room's members find it with `dchat hook list`.",
                    true));
  }

  private Finding unreached(String group, long atMillis) {
    return Finding.of(
        URGENT + group + "/" + Duration.ofMillis(atMillis).toHours(),
        "A page to @%s calls nobody, because nobody on call can read its room.".formatted(group),
        "Reach the people on call another way, and add them to the room. /pages lists the pages in"
            + " your rooms.",
        true);
  }

  private Read read() {
    long index = services.chat().get().appliedIndex();
    if (index != last.index()) {
      var pages = new PageQueries(services.history());
      Map<String, Paging> paging =
          services.moderation().groups().isEmpty() ? Map.of() : pages.groups();
      last =
          paging.isEmpty()
              ? Read.nothing(index)
              : new Read(
                  index,
                  paging,
                  pages.unanswered(),
                  pages.unreached(),
                  calls(pages, paging),
                  new PeopleQueries(services.history()).groups(),
                  new PushHistory(services.history()).subscribers());
    }
    return last;
  }

  private Finding unreachable(String group) {
    return Finding.of(
        kind() + "/unreachable/" + group,
        "Nobody in @%s has a device that gets notifications, so a page reaches them only while the chat is open."
            .formatted(group),
        services.policy().sendsPush()
            ? "Ask the people on call to turn notifications on. `dchat group list` shows who has no"
                + " device."
            : "The policy has turned notifications off. Run `dchat policy set push=names`.",
        true);
  }

  private Finding untested(String group) {
    return Finding.of(
        kind() + "/drill/" + group,
        "The devices that get pages for @%s have been signed out for %d days or more, and may no longer exist."
            .formatted(group, Subscriber.TRUSTED_FOR.toDays()),
        "Run a drill: page the group, and ask the people on call to sign in on the devices that"
            + " ring.",
        true);
  }

  /**
   * The name contains the hour, so that owners get one message for many pages, and another later.
   */
  private Finding unanswered(String group, long atMillis) {
    return Finding.of(
        kind() + "/unanswered/" + group + "/" + Duration.ofMillis(atMillis).toHours(),
        "Nobody has answered a page to @%s. Six rounds had passed on %s."
            .formatted(group, Finding.time(atMillis)),
        "Reach the people on call another way. /pages lists the pages in your rooms.",
        true);
  }

  @Override
  public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
    return Optional.of("");
  }
}
