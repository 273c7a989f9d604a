package dchat.client.text;

import dchat.client.api.accounts.GroupCalls.Group;
import dchat.client.api.accounts.GroupCalls.Paging;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes the settings of groups, and reads the interval of paging. */
public final class GroupText {
  public static final String INTERVALS = "an interval from 10s to 24h, such as 90s, 5m or 1h";

  private static final Duration SHORTEST = Duration.ofSeconds(10);
  private static final Duration LONGEST = Duration.ofDays(1);

  private GroupText() {}

  /** Returns the seconds of an allowed interval. A number alone could mean minutes or seconds. */
  public static Optional<Long> interval(String typed) {
    return TypedTime.length(typed)
        .filter(sum -> sum.compareTo(SHORTEST) >= 0 && sum.compareTo(LONGEST) <= 0)
        .map(Duration::toSeconds);
  }

  /** Returns what there is to say about a group besides its members. */
  public static List<String> notes(Group group) {
    List<String> notes = new ArrayList<>();
    group.paging().ifPresent(paging -> notes.add(describe(group.name(), paging)));
    if (!group.withoutPush().isEmpty()) {
      notes.add(
          "in @%s, no device gets push notifications for: %s"
              .formatted(group.name(), String.join(", ", group.withoutPush())));
    }
    return notes;
  }

  /** Confirms that paging is on. */
  public static String started(String group, Paging paging) {
    return describe(group, paging) + ". Pages pass notification levels, pauses and quiet hours";
  }

  public static String stopped(String group) {
    return "@" + group + " no longer pages";
  }

  private static String describe(String group, Paging paging) {
    String every = paging.every() % 60 == 0 ? paging.every() / 60 + "m" : paging.every() + "s";
    String then =
        paging.then().map(name -> "; from the third round on, it also calls @" + name).orElse("");
    return "@" + group + " pages every " + every + " until somebody takes the page" + then;
  }
}
