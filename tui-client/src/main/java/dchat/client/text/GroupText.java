package dchat.client.text;

import dchat.client.api.accounts.GroupCalls.Group;
import dchat.client.api.accounts.GroupCalls.Paging;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Describes the settings of groups, and reads the interval of paging. */
public final class GroupText {
  public static final String DEFAULT_INTERVAL = "5m";
  public static final String INTERVALS = "an interval from 10s to 24h, such as 90s, 5m or 1h";

  private static final Duration SHORTEST = Duration.ofSeconds(10);
  private static final Duration LONGEST = Duration.ofDays(1);
  private static final Pattern AMOUNT =
      Pattern.compile(
          "(\\d{1,5}) ?(s(?:ec(?:ond)?s?)?|m(?:in(?:ute)?s?)?|h(?:(?:ou)?rs?)?|d(?:ay)?) ?");

  private GroupText() {}

  /** Returns the seconds of an allowed interval. A number alone could mean minutes or seconds. */
  public static Optional<Long> interval(String typed) {
    String text = typed.strip().toLowerCase(Locale.ROOT);
    return AMOUNT
        .matcher(text)
        .results()
        .map(GroupText::duration)
        .reduce(Duration::plus)
        .filter(sum -> AMOUNT.matcher(text).replaceAll("").isEmpty())
        .filter(sum -> sum.compareTo(SHORTEST) >= 0 && sum.compareTo(LONGEST) <= 0)
        .map(Duration::toSeconds);
  }

  private static Duration duration(MatchResult amount) {
    char unit = amount.group(2).charAt(0);
    return Duration.parse((unit == 'd' ? "P" : "PT") + amount.group(1) + unit);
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
  public static List<String> started(String group, Paging paging) {
    return List.of(
        describe(group, paging),
        "pages notify at every notification level, and during pauses and quiet hours");
  }

  public static String stopped(String group) {
    return "@" + group + " no longer pages";
  }

  private static String describe(String group, Paging paging) {
    String every = Duration.ofSeconds(paging.every()).toString().substring("PT".length());
    return "@%s pages every %s until somebody takes the page; %s"
        .formatted(
            group,
            every.toLowerCase(Locale.ROOT),
            paging
                .then()
                .map(second -> "from the third round on, it also calls @" + second)
                .orElse("it has no second group"));
  }
}
