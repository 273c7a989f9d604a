package dchat.client.bench;

/**
 * The browser client's times that the terminal doesn't share, in milliseconds. Its {@code
 * timings.js} explains them, and tests hold both to {@code examples/timings.json}.
 */
final class PageTimings {
  static final long CHANGE_TIMEOUT = 8_000;
  static final long OPEN_TIMEOUT = 10_000;
  static final long READY_TIMEOUT = 3_000;
  static final long LONGEST_TIMEOUT = 30_000;
  static final long PATIENCE = 8_000;
  static final long FIRST_PAUSE = 100;
  static final long LONGEST_PAUSE = 4_000;
  static final long FIRST_SEARCH_PAUSE = 200;
  static final long LONGEST_SEARCH_PAUSE = 6_500;
  static final long PROBE_HEAD_START = 300;
  static final long SETTLING = 5_000;
  static final long STANDBY_REFRESH = 45_000;
  static final long STANDBY_DELAY = 5_000;
  static final long STANDBY_WINDOW = 30_000;

  private PageTimings() {}
}
