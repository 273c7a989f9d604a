package dchat.chat.webhook;

import dchat.chat.account.Account;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A webhook: a program that knows its token can post messages in one room. It has no account.
 *
 * @param room the log index at which the room was created
 * @param tokenHash SHA-256 of the token in hexadecimal digits. If there is a target, it signs the
 *     requests: the program gets this hash, with which it can't post. Empty if the webhook has
 *     stopped
 * @param requestId the id of the request that made the token
 * @param madeBy the account that made it, or renewed it after it had stopped; 0 for an
 *     administrator
 * @param madeAtMillis milliseconds since 1970 by the leader's clock
 * @param usedAtMillis when it posted or was called last; 0 if never
 * @param target the program that gets messages of the room, if any
 */
public record Hook(
    String name,
    long room,
    String tokenHash,
    String requestId,
    long madeBy,
    long madeAtMillis,
    long usedAtMillis,
    Optional<Target> target,
    Alarm alarm) {

  /**
   * A program that gets the messages that begin with a word, and whose answers are posted.
   *
   * @param url the program's address
   * @param allowsLimited whether it also gets the messages of limited accounts
   * @param waiting messages that it hasn't answered yet, in log order
   */
  public record Target(String url, String word, boolean allowsLimited, List<Call> waiting) {
    public Target {
      waiting = List.copyOf(waiting);
    }

    /**
     * Returns whether a text begins with the word, and not with a longer one. Doesn't ask Java what
     * a letter is, because replicas may have different versions of it.
     */
    boolean isMeantBy(String text) {
      int end = word.length();
      if (text.length() < end) {
        return false;
      }
      for (int i = 0; i < end; i++) {
        if (lowerCase(text.charAt(i)) != lowerCase(word.charAt(i))) {
          return false;
        }
      }
      return text.length() == end || !isInWord(text.charAt(end)) || !isInWord(text.charAt(end - 1));
    }

    private static char lowerCase(char c) {
      return c >= 'A' && c <= 'Z' ? (char) (c - 'A' + 'a') : c;
    }

    private static boolean isInWord(char c) {
      return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c > 0x7f;
    }

    Target with(Call call) {
      List<Call> more = new ArrayList<>(waiting);
      more.add(call);
      return new Target(url, word, allowsLimited, more);
    }

    Target allowingLimited(boolean allowed) {
      return new Target(url, word, allowed, waiting);
    }

    Target without(Call call) {
      return new Target(
          url, word, allowsLimited, waiting.stream().filter(other -> !other.equals(call)).toList());
    }
  }

  /**
   * A message for a program.
   *
   * @param message its log index
   * @param account its author
   * @param atMillis milliseconds since 1970 by the leader's clock
   */
  public record Call(long message, long account, long atMillis) {}

  /** Returns whose permissions decide what it may read; empty for those of a guest. */
  public OptionalLong reader() {
    return madeBy == 0 ? OptionalLong.empty() : OptionalLong.of(madeBy);
  }

  public String key() {
    return Account.key(name);
  }

  /** Returns the message with this log index, if the program hasn't answered it yet. */
  Optional<Call> call(long message) {
    return target.stream()
        .flatMap(program -> program.waiting().stream())
        .filter(call -> call.message() == message)
        .findAny();
  }

  Hook withToken(String hash, String request) {
    return new Hook(name, room, hash, request, madeBy, madeAtMillis, usedAtMillis, target, alarm);
  }

  /** Returns whether it neither posts nor gets messages until somebody renews it. */
  public boolean isStopped() {
    return tokenHash.isEmpty();
  }

  public Hook stopped() {
    Optional<Target> idle =
        target.map(to -> new Target(to.url(), to.word(), to.allowsLimited(), List.of()));
    return new Hook(name, room, "", "", madeBy, madeAtMillis, usedAtMillis, idle, alarm);
  }

  Hook takenOverBy(long account) {
    return new Hook(
        name, room, tokenHash, requestId, account, madeAtMillis, usedAtMillis, target, alarm);
  }

  Hook usedAt(long millis) {
    return new Hook(name, room, tokenHash, requestId, madeBy, madeAtMillis, millis, target, alarm);
  }

  Hook with(Alarm changed) {
    return new Hook(
        name, room, tokenHash, requestId, madeBy, madeAtMillis, usedAtMillis, target, changed);
  }

  Hook to(Target changed) {
    return new Hook(
        name,
        room,
        tokenHash,
        requestId,
        madeBy,
        madeAtMillis,
        usedAtMillis,
        Optional.of(changed),
        alarm);
  }
}
