package dchat.http.access;

import dchat.chat.account.OneTimeCodes;
import dchat.chat.command.TwoFactorCommand.Secret;
import dchat.http.PlainClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** The model of one account's second factor. */
final class AccessFactor {
  static final long STEP = 30_000;
  private static final int FREE_FAILURES = 5;

  final List<String> recovery = new ArrayList<>();

  /** The recovery codes that were used or replaced. */
  final List<String> formerCodes = new ArrayList<>();

  /** Every secret that was ever offered. */
  final List<String> secrets = new ArrayList<>();

  Optional<String> secret = Optional.empty();
  Optional<String> offered = Optional.empty();
  long usedStep;
  int failures;
  private long failedAt;

  static String code(String secret, long step) {
    return OneTimeCodes.at(new Secret(secret), step);
  }

  boolean isOn() {
    return secret.isPresent();
  }

  long waitsUntil() {
    int doublings = Math.min(failures - FREE_FAILURES, 10);
    return doublings < 0 ? 0 : failedAt + Math.min(STEP << doublings, AccessModel.HOUR);
  }

  /**
   * Returns why a code is refused, and counts it if it is a guess.
   *
   * @param isFirst whether it has to confirm the offered secret
   */
  Optional<String> enter(String code, boolean isFirst, long now) {
    Optional<String> expected = isFirst ? offered : secret;
    if (code.isEmpty() || expected.isEmpty()) {
      return Optional.of(code.isEmpty() ? "no code" : "no secret");
    }
    if (!isFirst && recovery.contains(code)) {
      return Optional.empty();
    }
    if (now < waitsUntil()) {
      return Optional.of("too many codes");
    }
    OptionalLong step = stepOf(expected.get(), code, now);
    if (step.isEmpty()) {
      failures++;
      failedAt = now;
      return Optional.of(formerCodes.contains(code) ? "old recovery code" : "wrong code");
    }
    return Optional.of("used code").filter(used -> !isFirst && step.getAsLong() <= usedStep);
  }

  void useUp(String code, boolean isFirst, long now) {
    if (isFirst) {
      secret = offered;
      offered = Optional.empty();
    }
    failures = 0;
    if (recovery.remove(code)) {
      formerCodes.add(code);
    } else {
      usedStep = stepOf(secret.orElseThrow(), code, now).orElseThrow();
    }
  }

  void replaceRecoveryCodes(PlainClient.Answer answer) {
    formerCodes.addAll(recovery);
    recovery.clear();
    answer.json().path("recoveryCodes").forEach(code -> recovery.add(code.asText()));
  }

  void remove() {
    formerCodes.addAll(recovery);
    recovery.clear();
    secret = Optional.empty();
    offered = Optional.empty();
    failures = 0;
  }

  private static OptionalLong stepOf(String secret, String code, long now) {
    return LongStream.rangeClosed(now / STEP - 1, now / STEP + 1)
        .filter(step -> code(secret, step).equals(code))
        .max();
  }
}
