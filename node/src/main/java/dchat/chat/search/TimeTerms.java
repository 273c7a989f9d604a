package dchat.chat.search;

import dchat.chat.search.Wanted.Term;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Times as terms for SQLite's FTS5, which can't compare numbers. A range of log indexes wouldn't
 * do, because imported messages aren't in the order of their times.
 *
 * <p>A message has one term: the number of its quarter of an hour, because days begin at a full
 * quarter in every time zone. A period is a union of prefixes of such terms, as in Lucene's former
 * numeric range queries. Each prefix has a length for which the table has a prefix index.
 */
final class TimeTerms {
  private static final long QUARTER_MILLIS = Duration.ofMinutes(15).toMillis();

  /** Nine digits reach the year 2257. A small radix keeps the number of prefixes small. */
  private static final int RADIX = 6;

  private static final int DIGITS = 9;
  private static final long QUARTERS = (long) Math.pow(RADIX, DIGITS);

  /** The table has a prefix index for every second length. */
  private static final int DIGITS_PER_STEP = 2;

  private static final int STEP = RADIX * RADIX;

  private TimeTerms() {}

  static String of(long atMillis) {
    return term(quarter(atMillis));
  }

  /** Returns terms of which every message in the period has one. */
  static List<Term> covering(Period period) {
    List<Term> terms = new ArrayList<>();
    long end = quarter(period.until() - 1) + 1;
    for (long next = quarter(period.from()); next < end; ) {
      long quarters = 1;
      int leftOut = 0;
      while (next % (quarters * STEP) == 0 && next + quarters * STEP <= end) {
        quarters *= STEP;
        leftOut += DIGITS_PER_STEP;
      }
      String term = term(next);
      terms.add(new Term(term.substring(0, term.length() - leftOut), leftOut > 0));
      next += quarters;
    }
    return terms;
  }

  private static long quarter(long millis) {
    return Math.clamp(millis / QUARTER_MILLIS, 0, QUARTERS - 1);
  }

  /** No word begins with a full stop. */
  private static String term(long quarter) {
    String digits = Long.toString(quarter, RADIX);
    return "." + "0".repeat(DIGITS - digits.length()) + digits;
  }
}
