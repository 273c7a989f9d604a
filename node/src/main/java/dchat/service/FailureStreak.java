package dchat.service;

/**
 * Failed deliveries without a success in between. One recipient may fail for its own reasons, so
 * the server is blamed only from the second account on.
 *
 * @param account the recipient of the first failure
 * @param isSerious whether the server is blamed
 */
record FailureStreak(long account, long sinceMillis, long lastMillis, boolean isSerious) {
  static FailureStreak begin(long account, long now) {
    return new FailureStreak(account, now, now, false);
  }

  /** Adds a failure, which may be serious whoever its recipient is. */
  FailureStreak with(long recipient, boolean isSeriousAlone, long now) {
    return new FailureStreak(
        account, sinceMillis, now, isSerious || isSeriousAlone || recipient != account);
  }
}
