package dchat.client.api.moderation;

import dchat.client.api.Names;
import dchat.time.Durations;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * A ban, a mute or a kick.
 *
 * @param room empty for all rooms
 * @param duration such as {@code 1h}; empty for no end
 */
public record Restriction(
    String kind,
    Subject subject,
    String name,
    Optional<String> room,
    Optional<String> duration,
    String reason) {
  /** An IPv4 or IPv6 address, or a range. The cluster checks it thoroughly. */
  private static final Pattern ADDRESS =
      Pattern.compile("(\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F]*:[0-9a-fA-F:.]*)(/\\d{1,3})?");

  /** Whom it concerns. */
  public enum Subject {
    ACCOUNT("account"),
    GUEST("guest"),
    ADDRESS("address");

    private final String field;

    Subject(String field) {
      this.field = field;
    }

    /** Returns its name in the API. */
    String field() {
      return field;
    }
  }

  /**
   * Reads {@code NAME [here] [TIME] [REASON]}, with {@code ~NAME} for a guest or an address in
   * place of the name. "here" and the time may come in any order.
   *
   * @param here the room that is meant by "here"
   */
  public static Restriction parse(String kind, String text, String here) {
    Deque<String> words = new ArrayDeque<>(List.of(text.strip().split("\\s+")));
    String name = words.pop();
    Subject subject =
        name.startsWith("~")
            ? Subject.GUEST
            : ADDRESS.matcher(name).matches() ? Subject.ADDRESS : Subject.ACCOUNT;
    boolean inRoom = false;
    Optional<String> duration = Optional.empty();
    while (!words.isEmpty()) {
      if (!inRoom && "here".equalsIgnoreCase(words.peek())) {
        inRoom = true;
      } else if (duration.isEmpty() && duration(words.peek()).isPresent()) {
        duration = duration(words.peek());
      } else {
        break;
      }
      words.pop();
    }
    return new Restriction(
        kind,
        subject,
        subject == Subject.GUEST ? name.substring(1) : name,
        inRoom ? Optional.of(here) : Optional.empty(),
        duration,
        String.join(" ", words));
  }

  /** Returns the word as a duration for the API, if it is one. */
  private static Optional<String> duration(String word) {
    return Durations.parse(word, ChronoUnit.SECONDS).filter(Duration::isPositive).map(_ -> word);
  }

  /**
   * Returns the first word of the reason if it was probably meant as a duration, such as {@code 1y}
   * or the {@code 2} of "2 hours". Taking it as the reason would restrict for ever.
   */
  public Optional<String> unknownDuration() {
    return Optional.of(reason.replaceFirst("(?i)^for (?=\\d)", "").split(" ")[0])
        .filter(word -> word.matches("[-+.]?\\d.*"));
  }

  /** Returns whether the cluster can understand it. Only bans concern addresses. */
  public boolean isValid() {
    return subject == Subject.ADDRESS
        ? isBan() && room.isEmpty()
        : Names.isValid(name) && room.stream().allMatch(Names::isValid);
  }

  /** Returns the same id for the same person and place, so that another time replaces the first. */
  String id() {
    String what = String.join(" ", kind, subject.field(), name, room.orElse(""));
    return UUID.nameUUIDFromBytes(what.getBytes(StandardCharsets.UTF_8)).toString();
  }

  /**
   * Returns whether lifting this includes a restriction of the cluster. Without a room, it includes
   * those of all rooms.
   */
  public boolean concerns(ModerationCalls.Active present) {
    String whom =
        switch (subject) {
          case ACCOUNT -> present.account();
          case GUEST -> present.guest();
          case ADDRESS -> present.address();
        };
    return present.kind().equals(kind)
        && whom.equalsIgnoreCase(name)
        && (room.isEmpty() || present.room().equals(room));
  }

  public boolean isBan() {
    return "ban".equals(kind);
  }

  public String shownName() {
    return (subject == Subject.GUEST ? "~" : "") + name;
  }
}
