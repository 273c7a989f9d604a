package dchat.service;

import dchat.chat.command.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the quality of passwords and hashes them. Hashing is slow and needs much memory on
 * purpose, so only a few passwords are hashed at a time, and only a few more may wait. The rest are
 * refused, so that they can't overload the node.
 */
public final class Passwords {
  private static final int MIN_CHARACTERS = 8;
  private static final int MAX_CHARACTERS = 256;
  private static final int SALT_BYTES = 16;

  private final Argon2id parameters;
  private final ThreadPoolExecutor hashing;
  private final Set<String> common;

  /** The hash used for unknown names, so that checking them takes as long as for known names. */
  private final String decoyHash;

  Passwords(AccountSettings settings) {
    parameters = settings.argon2id();
    hashing =
        new ThreadPoolExecutor(
            settings.hashesAtATime(),
            settings.hashesAtATime(),
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(settings.hashesWaiting()),
            task -> {
              var thread = new Thread(task, "dchat-passwords");
              thread.setDaemon(true);
              return thread;
            });
    hashing.allowCoreThreadTimeOut(true);
    common = commonPasswords();
    decoyHash = parameters.unmatched(SALT_BYTES);
  }

  /** Returns why a new password is refused, or empty if it is good enough. */
  public Optional<Refusal> weakness(String typed, String name) {
    String password = normalized(typed);
    int characters = characters(password);
    if (characters < MIN_CHARACTERS) {
      return Optional.of(
          new Refusal(
              Refusal.Reason.PASSWORD_LENGTH,
              "Too short: use at least %d characters.".formatted(MIN_CHARACTERS)));
    }
    if (characters > MAX_CHARACTERS) {
      return Optional.of(
          new Refusal(
              Refusal.Reason.PASSWORD_LENGTH,
              "Too long: use at most %d characters.".formatted(MAX_CHARACTERS)));
    }
    String lower = password.toLowerCase(Locale.ROOT);
    boolean oneCharacter = password.chars().distinct().count() == 1;
    return oneCharacter || common.contains(lower) || lower.equals(name.toLowerCase(Locale.ROOT))
        ? Optional.of(
            new Refusal(
                Refusal.Reason.COMMON_PASSWORD, "This password is too common. Choose another."))
        : Optional.empty();
  }

  /**
   * Hashes a new password. The salt is derived from the name and the request's id, which are unique
   * together. So a repeated request gives the same hash and is recognised as a repetition.
   */
  public CompletionStage<String> hash(String password, String requestId, String name) {
    byte[] bytes = Argon2id.bytes(normalized(password));
    return slowly(() -> parameters.hash(bytes, salt(requestId, name)));
  }

  /**
   * Returns whether the password matches the hash. Without a hash, returns false after the same
   * time.
   */
  CompletionStage<Boolean> isRight(String password, Optional<String> phc) {
    if (characters(normalized(password)) > MAX_CHARACTERS) {
      return CompletableFuture.completedFuture(false);
    }
    return slowly(
        () -> {
          String hash = phc.orElse(decoyHash);
          return forms(password).anyMatch(form -> Argon2id.verify(Argon2id.bytes(form), hash))
              && phc.isPresent();
        });
  }

  /** Some systems write ü as one character, others as two (RFC 8265, section 4.2). */
  private static String normalized(String password) {
    // Normalizing can take quadratic time, and this much is too long in any form.
    return password.length() > 8 * MAX_CHARACTERS
        ? password
        : Normalizer.normalize(password, Normalizer.Form.NFC);
  }

  /**
   * Returns the forms in which the same password may have been hashed. Old stored hashes are of the
   * password as it was typed.
   */
  private static Stream<String> forms(String password) {
    return Stream.of(
            normalized(password), password, Normalizer.normalize(password, Normalizer.Form.NFD))
        .distinct();
  }

  /** Returns whether this hash was computed with parameters other than the current ones. */
  public boolean isOutdated(String phc) {
    return parameters.isOutdated(phc);
  }

  /** Counts code points, because to people an emoji is one character, not four bytes. */
  private static int characters(String password) {
    return password.codePointCount(0, password.length());
  }

  private <T> CompletionStage<T> slowly(Supplier<T> computing) {
    try {
      return CompletableFuture.supplyAsync(computing, hashing);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(
          new Refusal(
              Refusal.Reason.OVERLOADED,
              "Too many passwords are being checked.",
              Optional.of(Duration.ofSeconds(1))));
    }
  }

  private static byte[] salt(String requestId, String name) {
    String seed = "dchat salt\0" + requestId + '\0' + name;
    return Arrays.copyOf(Sha256.of(seed.getBytes(StandardCharsets.UTF_8)), SALT_BYTES);
  }

  private static Set<String> commonPasswords() {
    try (InputStream list = Passwords.class.getResourceAsStream("common-passwords.txt")) {
      return new String(list.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .collect(Collectors.toUnmodifiableSet());
    } catch (IOException e) {
      throw new UncheckedIOException("the list of common passwords can't be read", e);
    }
  }
}
