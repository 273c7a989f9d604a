package dchat.chat.attention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How hours and time zones are read, and which moments they silence. */
class QuietHoursTest {
  private static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");
  private static final int DAY = 1440;

  /** Offsets are in minutes. These changes are in the past, so no JVM has other rules for them. */
  private record Change(String zone, String at, int before, int after) {}

  private static final List<Change> CHANGES =
      List.of(
          new Change("Europe/Berlin", "2023-03-26T01:00:00Z", 60, 120),
          new Change("Europe/Berlin", "2023-10-29T01:00:00Z", 120, 60),
          new Change("America/New_York", "2023-03-12T07:00:00Z", -300, -240),
          new Change("America/New_York", "2023-11-05T06:00:00Z", -240, -300),
          // By half an hour.
          new Change("Australia/Lord_Howe", "2023-04-01T15:00:00Z", 660, 630),
          // At midnight, forward and then back into the day before.
          new Change("America/Sao_Paulo", "2017-10-15T03:00:00Z", -180, -120),
          new Change("America/Sao_Paulo", "2018-02-18T02:00:00Z", -120, -180),
          // A whole Friday is missing.
          new Change("Pacific/Apia", "2011-12-30T10:00:00Z", -600, 840));

  private record Span(int day, int from, int to) {
    boolean covers(int weekday, int minute) {
      boolean isOnItsDay = weekday == day && minute >= from && (to < from || minute < to);
      return isOnItsDay || to < from && weekday == (day + 1) % 7 && minute < to;
    }

    @Override
    public String toString() {
      return "%s %02d:%02d-%02d:%02d"
          .formatted(DAYS.get(day), from / 60, from % 60, to / 60, to % 60);
    }
  }

  /** The model has neither the node's code nor a time zone database. */
  @Test
  void random_schedules_agree_with_a_model_in_each_minute_around_a_change_of_the_clocks() {
    for (int seed = 0; seed < 3 * CHANGES.size(); seed++) {
      Change change = CHANGES.get(seed % CHANGES.size());
      List<Span> spans = spans(new Random(seed));
      String typed = spans.stream().map(Span::toString).collect(Collectors.joining(", "));
      var quiet = new QuietHours(change.zone(), HoursSyntax.parse(typed).toString(), List.of());
      long at = Instant.parse(change.at()).getEpochSecond() / 60;
      Map<String, WeeklyHours> parsed = new HashMap<>();
      List<Instant> wrong = new ArrayList<>();
      for (long minute = at - DAY; minute < at + DAY + DAY / 2; minute++) {
        long local = minute + (minute < at ? change.before() : change.after());
        // 1970 began on a Thursday.
        int weekday = (int) (local / DAY + 3) % 7;
        boolean expected =
            spans.stream().anyMatch(span -> span.covers(weekday, (int) (local % DAY)));
        Instant time = Instant.ofEpochSecond(minute * 60 + seed % 2 * 59);
        if (quiet.silences(1, time, parsed) != expected) {
          wrong.add(time);
        }
      }
      assertThat(wrong).as("seed %d, %s, %s", seed, change, typed).isEmpty();
    }
  }

  /** Most begin or end in the hours in which clocks change, from Thursday to Sunday. */
  private static List<Span> spans(Random random) {
    List<Span> spans = new ArrayList<>();
    for (int day = 3; day < 7; day++) {
      int night = (23 * 60 + random.nextInt(4 * 60)) % DAY;
      int other = (night + 1 + random.nextInt(DAY - 1)) % DAY;
      spans.add(random.nextBoolean() ? new Span(day, night, other) : new Span(day, other, night));
    }
    return spans;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          22:00-7:00 | daily 22:00-07:00
          10pm-7am | daily 22:00-07:00
          From 10 P.M. to 7 | daily 22:00-07:00
          22 – 7 | daily 22:00-07:00
          2200-0630 | daily 22:00-06:30
          every day 21.30-midnight | daily 21:30-00:00
          12am-noon | daily 00:00-12:00
          11:00-10:00 | daily 11:00-10:00
          0:00-24:00 | daily all day
          Mon-Fri: 10:30pm-7am | mon-fri 22:30-07:00
          22:00-7:00 on weekdays | mon-fri 22:00-07:00
          sunday to thurs 23-6 | mon-thu sun 23:00-06:00
          mon, wed and Fridays 12-13 | mon wed fri 12:00-13:00
          12-13 mon, wed | mon wed 12:00-13:00
          tue 12-13, 18-24 | tue 12:00-13:00; tue 18:00-00:00
          tue 12-13; 18-20 | tue 12:00-13:00; daily 18:00-20:00
          mon-fri | mon-fri all day
          22-7, weekends | daily 22:00-07:00; sat-sun all day
          weekends all day, 22-7 | sat-sun all day; daily 22:00-07:00
          mon-fri 18-9, sat, sun | mon-fri 18:00-09:00; sat-sun all day
          """)
  void hours_are_read_as_people_type_them(String typed, String stored) {
    assertThat(HoursSyntax.parse(typed)).hasToString(stored);
    assertThat(HoursSyntax.parse(stored)).hasToString(stored);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10pm | needs a start and an end
          10-7 | ambiguous
          9-5pm | ambiguous
          1pm-3 | ambiguous
          22:00-25:00 | isn't a time
          22:60-7:00 | isn't a time
          13pm-7am | isn't a time
          24:00-7:00 | 0:00 of the next day
          7:00-7:00 | all day
          mon-fry 22-7 | "mon-fry" is neither
          t 22-7 | "t" is neither
          weekends, mon-fri 22-7 | to the weekend
          22-7 mon-fri, weekends | to the weekend
          mon-fri 22-7 sat-sun all day | semicolon
          22-7 weekends all day | semicolon
          ,; | Name days or times
          """)
  void unclear_hours_are_refused_with_the_reason(String typed, String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HoursSyntax.parse(typed))
        .withMessageContaining(reason);
  }

  @ParameterizedTest
  @CsvSource({"2027-01-02T06:59:00Z, true", "2027-01-04T06:59:00Z, false"})
  void the_nights_of_weekdays_include_saturday_morning_but_not_monday_morning(
      Instant time, boolean isQuiet) {
    var quiet = new QuietHours("UTC", "mon-fri 22:00-07:00", List.of());
    assertThat(quiet.silences(1, time, new HashMap<>())).isEqualTo(isQuiet);
  }

  @Test
  void the_night_of_sunday_ends_on_monday() {
    assertThat(HoursSyntax.parse("sun 22-7; mon 6-8").periods())
        .containsExactly(
            new WeeklyHours.Period(0, 8 * 60), new WeeklyHours.Period(7 * DAY - 120, 7 * DAY));
  }

  @ParameterizedTest
  @CsvSource({
    "europe/berlin, Europe/Berlin",
    "' America / new york ', America/New_York",
    "São Paulo, America/Sao_Paulo",
    "istanbul, Asia/Istanbul",
    "utc, UTC"
  })
  void zones_are_read_as_people_type_them(String typed, String name) {
    assertThat(TimeZones.typed(typed)).isEqualTo(name);
  }

  @ParameterizedTest
  @CsvSource({"GMT+2, Unknown", "+02:00, Unknown", "PST, Unknown", "west, Australia/West or"})
  void unclear_zones_are_refused_with_the_reason(String typed, String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TimeZones.typed(typed))
        .withMessageContaining(reason);
  }

  @Test
  void a_zone_that_only_another_node_knows_silences_nothing() {
    assertThat(
            new QuietHours("Mars/Olympus", "daily all day", List.of())
                .silences(1, Instant.EPOCH, new HashMap<>()))
        .isFalse();
  }
}
