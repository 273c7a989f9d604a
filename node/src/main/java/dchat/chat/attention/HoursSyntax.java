package dchat.chat.attention;

import static dchat.chat.attention.WeeklyHours.DAY;
import static dchat.chat.attention.WeeklyHours.DAYS;
import static dchat.chat.attention.WeeklyHours.EVERY_DAY;

import dchat.chat.attention.WeeklyHours.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads hours as people type them. What has two likely meanings is refused. */
public final class HoursSyntax {
  private static final int MAX_RULES = 21;
  private static final int WEEKEND = 0b110_0000;
  private static final String EXAMPLE = " Example: daily 18:00-9:00; sat-sun all day";
  private static final String TIME = "\\d{1,2}(?:[:.]?\\d\\d)?(?:am|pm)?";
  private static final Pattern TIMES = Pattern.compile("all-?day|(" + TIME + ")-(" + TIME + ")");

  private final List<Rule> rules = new ArrayList<>();

  /** Days that wait for their times, as in "mon, wed 12:00-13:00". */
  private int waiting;

  /** The days of times that have none, as in "mon 12:00-13:00, 18:00-20:00". */
  private int earlier = EVERY_DAY;

  /** Whether the last rule had its days after its times, as in "12:00-13:00 mon, wed". */
  private boolean daysFollow;

  private HoursSyntax() {}

  /**
   * Returns the hours of a text, and none for a blank one.
   *
   * @throws IllegalArgumentException with a reason for the person who typed it
   */
  public static WeeklyHours parse(String text) {
    List<Rule> rules = new ArrayList<>();
    for (String sentence : normalized(text).split("[;\n]")) {
      rules.addAll(new HoursSyntax().read(sentence));
    }
    if (rules.size() > MAX_RULES) {
      throw new IllegalArgumentException("At most " + MAX_RULES + " periods are allowed.");
    }
    if (rules.isEmpty() && !text.isBlank()) {
      throw new IllegalArgumentException("Name days or times." + EXAMPLE);
    }
    return new WeeklyHours(rules.stream().distinct().toList());
  }

  private static String normalized(String text) {
    return text.toLowerCase(Locale.ROOT)
        .replaceAll("[\\h\r]+", " ")
        .replaceAll("(?<=\\d) ?([ap])\\.?m\\b\\.?", "$1m")
        .replaceAll("\\b(12 )?noon\\b", "12pm")
        .replaceAll("\\b(12 )?midnight\\b", "00:00")
        .replaceAll(" ?(\\p{Pd}|\\b(to|until|till|through)\\b) ?", "-")
        .replaceAll("\\band\\b|&", ",")
        .replace("all day", "allday")
        .replaceAll("\\bevery ?(day|night)\\b", "daily")
        .replaceAll("\\b(from|on|every)\\b|(?<=[a-z]):", " ");
  }

  private List<Rule> read(String sentence) {
    for (String part : sentence.split(",")) {
      if (!part.isBlank()) {
        readPart(part.strip().split(" +"));
      }
    }
    if (waiting != 0) {
      rules.add(new Rule(waiting, 0, DAY));
    }
    return rules;
  }

  private void readPart(String[] words) {
    int days = 0;
    List<Matcher> times = new ArrayList<>();
    boolean timesCameFirst = TIMES.matcher(words[0]).matches();
    for (String word : words) {
      Matcher range = TIMES.matcher(word);
      boolean isTimes = range.matches();
      if (isTimes) {
        times.add(range);
      } else {
        days |= days(word);
      }
      if (isTimes == timesCameFirst && days != 0 && !times.isEmpty()) {
        throw new IllegalArgumentException("Put a semicolon between the periods." + EXAMPLE);
      }
    }
    if (!times.isEmpty()) {
      addTimes(times, days);
      daysFollow = timesCameFirst && days != 0;
    } else if (daysFollow) {
      requireNoWholeWeekend(days);
      Rule last = rules.removeLast();
      earlier = last.days() | days;
      rules.add(new Rule(earlier, last.from(), last.length()));
    } else {
      waiting |= days;
    }
  }

  private void addTimes(List<Matcher> times, int days) {
    if (days != 0) {
      requireNoWholeWeekend(waiting);
    }
    int all = (days | waiting) == 0 ? earlier : days | waiting;
    times.forEach(range -> rules.add(rule(all, range)));
    earlier = rules.getLast().length() == DAY ? EVERY_DAY : all;
    waiting = 0;
  }

  /** In "weekends, mon-fri 22:00-7:00", the times are hardly meant for the weekend. */
  private static void requireNoWholeWeekend(int days) {
    if (days == WEEKEND) {
      throw new IllegalArgumentException("Add times or \"all day\" to the weekend." + EXAMPLE);
    }
  }

  private static int days(String word) {
    if (word.matches(TIME)) {
      throw new IllegalArgumentException(word + " needs a start and an end, such as 10pm-7am.");
    }
    return switch (word) {
      case "daily" -> EVERY_DAY;
      case "weekday", "weekdays" -> EVERY_DAY - WEEKEND;
      case "weekend", "weekends" -> WEEKEND;
      default -> {
        String[] ends = word.split("-", 2);
        int last = day(ends[ends.length - 1], word);
        int days = 1 << last;
        for (int day = day(ends[0], word); day != last; day = (day + 1) % 7) {
          days |= 1 << day;
        }
        yield days;
      }
    };
  }

  private static int day(String name, String word) {
    for (int day = 0; day < 7; day++) {
      if (name.length() >= 2 && (DAYS.get(day) + "s").startsWith(name)) {
        return day;
      }
    }
    String shown = word.replaceAll("\\p{C}", "?").replaceFirst("(?s)(.{24}).+", "$1...");
    throw new IllegalArgumentException(
        "\"" + shown + "\" is neither a day nor a range of times." + EXAMPLE);
  }

  private static Rule rule(int days, Matcher range) {
    if (range.group(1) == null) {
      return new Rule(days, 0, DAY);
    }
    String start = range.group(1);
    String end = range.group(2);
    int from = minutes(start);
    int to = minutes(end);
    // "10pm-7" ends in the morning, but "1pm-3" and "10-7" probably aren't meant as they are read.
    boolean isInFull = range.group().matches("\\d\\d:\\d\\d-\\d\\d:\\d\\d");
    boolean isUnclear =
        start.endsWith("m")
            ? lacksHalf(end) && !(start.endsWith("pm") && to < from - DAY / 2)
            : lacksHalf(start) && (end.endsWith("m") || lacksHalf(end) && to < from && !isInFull);
    if (isUnclear) {
      throw new IllegalArgumentException(
          range.group() + " is ambiguous. Add am and pm, or write 24-hour times: 22:00-07:00.");
    }
    if (from == DAY) {
      throw new IllegalArgumentException("Nothing can start at 24:00. Use 0:00 of the next day.");
    }
    if (from == to) {
      throw new IllegalArgumentException(
          range.group() + " ends when it starts. For whole days, write \"all day\".");
    }
    return new Rule(days, from, to > from ? to - from : to + DAY - from);
  }

  /** Returns whether a time could be before or after noon. */
  private static boolean lacksHalf(String time) {
    return time.matches("([1-9]|1[0-2])([:.]\\d\\d)?");
  }

  private static int minutes(String time) {
    String digits = time.replaceAll("\\D", "");
    int number = Integer.parseInt(digits) * (digits.length() > 2 ? 1 : 100);
    int hour = number / 100;
    boolean hasHalf = time.endsWith("m");
    if (number % 100 > 59 || (hasHalf ? hour < 1 || hour > 12 : number > 2400)) {
      throw new IllegalArgumentException(time + " isn't a time of day.");
    }
    return (hasHalf ? hour % 12 + (time.endsWith("pm") ? 12 : 0) : hour) * 60 + number % 100;
  }
}
